package dev.ordeal.descriptions.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.outside.CertificateAuthority;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Described requests against the JDK's server of HTTPS on loopback, whose certificate is for `api`. Its admin port is plain.
final class HttpsTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final String TRUSTED = "{to: \"https://api:8443\", tls: {ca: ca.pem}}";
    private static final InetSocketAddress LOOPBACK =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @TempDir private Path directory;
    private HttpsServer api;
    private HttpServer admin;
    private int clientPort;
    private SSLContext context;

    /// The port of the client for each request that arrived.
    private final List<Integer> arrivals = new CopyOnWriteArrayList<>();

    @BeforeEach
    void serve() throws Exception {
        CertificateAuthority authority = new CertificateAuthority(1, List.of("api"));
        writePem("ca.pem", authority);
        writePem("other.pem", new CertificateAuthority(2, List.of("api")));
        api = HttpsServer.create(LOOPBACK, 0, "/", this::respond);
        context = authority.newServerContext();
        api.setHttpsConfigurator(new HttpsConfigurator(context));
        api.start();
        clientPort = api.getAddress().getPort();
        admin = HttpServer.create(LOOPBACK, 0, "/", this::respond);
        admin.start();
    }

    private void writePem(String name, CertificateAuthority authority) throws Exception {
        String base64 =
                Base64.getMimeEncoder().encodeToString(authority.certificate().getEncoded());
        Files.writeString(
                directory.resolve(name),
                "-----BEGIN CERTIFICATE-----\n" + base64 + "\n-----END CERTIFICATE-----\n");
    }

    /// Echoes the body, or redirects to the query.
    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            arrivals.add(exchange.getRemoteAddress().getPort());
            byte[] body = exchange.getRequestBody().readAllBytes();
            String location = exchange.getRequestURI().getQuery();
            if (location != null) {
                exchange.getResponseHeaders().add("Location", location);
            }
            if (!new String(body, UTF_8).equals("drop")) {
                exchange.sendResponseHeaders(location == null ? 200 : 307, 0);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @AfterEach
    void stop() {
        api.stop(0);
        admin.stop(0);
    }

    private Description read(String text) throws IOException {
        return Description.read(Files.writeString(directory.resolve("ordeal.yaml"), text));
    }

    private YamlSystem describe(String http, String operation) throws IOException {
        return new YamlSystem(
                read(
                        """
                        services: {api: {start: [api], ports: {admin: 9000}}}
                        http: %s
                        operations: {buy: %s}
                        """
                                .formatted(http, operation)));
    }

    private Placement place(NodeId node) {
        SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>();
        addresses.put(
                node,
                new TreeMap<>(
                        Map.of(
                                "client",
                                new Address("127.0.0.1", clientPort),
                                "admin",
                                new Address("127.0.0.1", admin.getAddress().getPort()))));
        return new Placement(
                node,
                new TreeSet<>(List.of(node)),
                addresses,
                new TreeMap<>(),
                directory,
                null,
                false,
                true);
    }

    private Client open(YamlSystem system) throws Exception {
        system.beginRun(1, List::of, flow -> {});
        return system.open(place(system.services(1).nodes().getFirst()), 0);
    }

    private Completion buy(String http, String operation, Duration timeout) throws Exception {
        try (Client client = open(describe(http, operation))) {
            return client.invoke(new Operation("buy", "k1", "5"), timeout);
        }
    }

    private static void assertNotSent(Completion completion, String... words) {
        assertThat(completion)
                .isInstanceOfSatisfying(
                        Completion.Failed.class,
                        failed -> assertThat(failed.why()).contains(words));
    }

    @Test
    void oneConnectionCarriesSeveralRequests() throws Exception {
        String value = "x".repeat(100_000);
        try (Client client = open(describe(TRUSTED, "{http: POST /, body: \"{value}\"}"))) {
            for (int i = 0; i < 3; i++) {
                assertThat(client.invoke(new Operation("buy", "k1", value), LONG))
                        .isEqualTo(Completion.saw(value));
            }
        }
        assertThat(arrivals).hasSize(3).containsOnly(arrivals.getFirst());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            commentCharacter = '%',
            textBlock =
                    """
                    {to: "https://api:8443"}                        # unable to find valid certification path
                    {to: "https://api:8443", tls: {ca: other.pem}}  # not accepted for api
                    {to: "api:8443", tls: {ca: ca.pem, name: shop}} # matching shop
                    """)
    void aServerThatIsNotVerifiedGetsNoRequest(String http, String why) throws Exception {
        assertNotSent(buy(http, "{http: POST /}", LONG), why, "http.tls.ca");
        assertThat(arrivals).isEmpty();
    }

    @Test
    void aHandshakeThatStallsHasSentNothing() throws Exception {
        try (ServerSocket paused = new ServerSocket(0, 1, LOOPBACK.getAddress())) {
            clientPort = paused.getLocalPort();
            assertNotSent(buy(TRUSTED, "{http: POST /}", Duration.ofMillis(200)), "timed out");
        }
    }

    @Test
    void aRequestWithoutAnAnswerIsUnknownAndIsNotRepeated() throws Exception {
        assertThat(buy(TRUSTED, "{http: PUT /, body: drop}", LONG))
                .isEqualTo(new Completion.Unknown("the node closed the connection"));
        assertThat(arrivals).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aResponseMayEndWithItsConnection(String protocol) throws Exception {
        try (SSLServerSocket server =
                (SSLServerSocket)
                        context.getServerSocketFactory()
                                .createServerSocket(0, 1, LOOPBACK.getAddress())) {
            server.setEnabledProtocols(new String[] {protocol});
            clientPort = server.getLocalPort();
            FutureTask<Integer> answer =
                    new FutureTask<>(() -> {
                        try (Socket socket = server.accept()) {
                            int read = socket.getInputStream().read(new byte[1000]);
                            socket.getOutputStream()
                                    .write("HTTP/1.0 200 OK\r\n\r\n7".getBytes(UTF_8));
                            return read;
                        }
                    });
            Thread.startVirtualThread(answer);

            assertThat(buy(TRUSTED, "{http: GET /}", LONG)).isEqualTo(Completion.saw(7));
            assertThat(answer.get()).isPositive();
        }
    }

    @ParameterizedTest
    @CsvSource({"https://localhost/next", "https://api:8443/next", "http://api:9000/next"})
    void aRedirectUsesTlsWhereItsPortSpeaksIt(String url) throws Exception {
        assertThat(buy(TRUSTED, "{http: \"POST /?" + url + "\", body: x, redirects: 1}", LONG))
                .isEqualTo(Completion.saw("x"));
        assertThat(arrivals).hasSize(2);
    }

    @Test
    void questionsAndChoresOfNumberedNodesUseTheSameTrust() throws Exception {
        Description description =
                read(
                        """
                        start: [api]
                        ports: {client: 8443, admin: 9000}
                        ready: "https://{address:client}/health"
                        http: {tls: {ca: [other.pem, ca.pem], name: api}}
                        chores: {compact: {http: POST /, body: a}, flush: {http: POST /, body: b, port: admin}}
                        operations: {buy: {http: POST /}}
                        """);
        Placement node = place(NodeId.first(1).getFirst());

        assertThat(description.services.getFirst().ready().holds(node, LONG)).isTrue();
        assertThat(description.chores.getFirst().work().run(node, LONG)).isEqualTo("a");
        assertThat(description.chores.getLast().work().run(node, LONG)).isEqualTo("b");
    }

    @Test
    void aScriptLearnsTheScheme() throws IOException {
        assertThat(describe(TRUSTED, "{http: POST /}").requestTemplates().operations().values())
                .singleElement()
                .satisfies(buy -> assertThat(buy.server()).isEqualTo("https://api:8443"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            commentCharacter = '%',
            textBlock =
                    """
                    to: "api:8443", tls: {ca: none.pem}            # GET /              # no readable file "none.pem"
                    to: "api:8443", tls: {ca: ordeal.yaml}         # GET /              # certificates in PEM format
                    to: "api:8443", tls: {ports: [admn]}           # GET /              # there is no port "admn"
                    to: "https://api:8443", tls: {ports: [admin]}  # GET /              # must include client
                    to: "api:8443", tls: {verify: false}           # GET /              # there is no key "http.tls.verify"
                    to: "api:8443"                                 # GET https://api/a  # For HTTPS, write
                    """)
    void aMistakeIsNamed(String http, String request, String message) {
        assertThatThrownBy(() -> describe("{" + http + "}", "{http: \"" + request + "\"}"))
                .hasMessageContaining(message);
    }
}
