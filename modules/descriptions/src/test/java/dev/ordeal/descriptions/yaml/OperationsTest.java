package dev.ordeal.descriptions.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Described operations against a server on loopback that gives prepared responses.
final class OperationsTest {
    private static final String NODES = "name: app\nports: {client: 8000}\nstart: [app]\n";
    private static final String REGISTER =
            """
            claims: {register: linearizable}
            operations:
              read: {http: "GET /{key}", absent: 404, version: ETag}
              write: {http: "PUT /{key}", body: "{value}"}
            """;
    private static final Operation ORDER = new Operation("order", "k7", "5");
    private static final Completion REFUSED = new Completion.Refused(Completion.NO_VERSION);

    @TempDir private Path directory;
    private HttpServer server;
    private final Queue<String> responses = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        String header =
                                exchange.getRequestHeaders()
                                        .getOrDefault("X", List.of())
                                        .toString();
                        requests.add(
                                String.join(
                                                " ",
                                                exchange.getRequestMethod(),
                                                exchange.getRequestURI().toString(),
                                                header,
                                                new String(
                                                        exchange.getRequestBody().readAllBytes(),
                                                        UTF_8))
                                        .strip());
                        String response = responses.remove();
                        exchange.getResponseHeaders().add("etag", "\"V9\"");
                        exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), 0);
                        exchange.getResponseBody()
                                .write(response.substring(3).strip().getBytes(UTF_8));
                    }
                });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private TestedSystem system(String text) throws IOException {
        return Systems.named(
                        Files.writeString(directory.resolve("ordeal.yaml"), NODES + text)
                                .toString())
                .orElseThrow();
    }

    private Completion invoke(String text, Operation operation, String... prepared)
            throws Exception {
        responses.addAll(List.of(prepared));
        Placement place = Placements.placeSingleNode(server.getAddress().getPort(), directory);
        try (Client client = system(text).open(place, 0)) {
            return client.invoke(operation, Duration.ofMinutes(1));
        }
    }

    @Test
    void valuesGoIntoRequestsAsData() throws Exception {
        Operation odd = new Operation("order", "a/b c7", "\"$1\r\n{key}");
        invoke(
                "operations: {order: {http: 'post /{key}', headers: {X: '{value}'}, body: {id: '{value}', n: ['{key:number}', 1, '1', '{{key}}']}}}",
                odd,
                "200");
        invoke("operations: {order: {http: POST /, body: '{\"id\": \"{value}\"}'}}", odd, "200");
        invoke(
                "operations: {order: {http: POST /, body: 'k={key}', headers: {content-type: application/x-www-form-urlencoded}}}",
                odd,
                "200");
        assertThat(requests)
                .containsExactly(
                        "POST /a%2Fb%20c7 [%22%241%0D%0A%7Bkey%7D] {\"id\":\"\\\"$1\\r\\n{key}\",\"n\":[7,1,\"1\",\"{key}\"]}",
                        "POST / [] {\"id\": \"\\\"$1\\r\\n{key}\"}", "POST / [] k=a%2Fb%20c7");
    }

    @ParameterizedTest
    @CsvSource({
        "201, Ok",
        "202, Unknown",
        "302, Unknown",
        "500, Unknown",
        "400, Failed",
        "409, Refused",
        "200 sold out, Refused",
        "200 error, Failed",
        "200 error: sold out, Unknown"
    })
    void onlyListedResponsesAreCertain(String response, String outcome) throws Exception {
        assertThat(
                        invoke(
                                        "operations: {order: {http: POST /, fail: [4xx, 200 error], refused: [409, 200 sold out]}}",
                                        ORDER,
                                        response)
                                .getClass()
                                .getSimpleName())
                .isEqualTo(outcome);
    }

    @Test
    void aBrokenConnectionIsNeitherAFailureNorRetried() throws Exception {
        String order = "operations: {order: {http: POST /}}";
        assertThat(invoke(order, ORDER)).isInstanceOf(Completion.Unknown.class);
        assertThat(requests).hasSize(1);
        server.stop(0);
        assertThat(invoke(order, ORDER)).isInstanceOf(Completion.Failed.class);
    }

    @Test
    void aResponseThatMatchesTwoEntriesNamesBoth() throws Exception {
        String order =
                "operations: {order: {http: POST /, ok: [200 changed], refused: [200 rows], fail: [2xx]}}";

        assertThat(invoke(order, ORDER, "200 rows changed"))
                .isInstanceOfSatisfying(
                        Completion.Unknown.class,
                        unknown ->
                                assertThat(unknown.toString())
                                        .contains(
                                                "ok: [200 changed]",
                                                "refused: [200 rows]",
                                                "HTTP 200 rows changed")
                                        .doesNotContain("fail"));
        assertThat(invoke(order, ORDER, "200 rows")).isEqualTo(REFUSED);
    }

    @Test
    void answersOfOwnOperationsStayAsTheyAre() throws Exception {
        String order = "operations: {order: {http: POST /, result: /data}}";
        assertThat(invoke(order, ORDER, "200 {\"data\": {\"piece\": 3, \"paid\": true}}"))
                .isEqualTo(Completion.saw(Map.of("piece", 3, "paid", true)));
        assertThat(invoke(order, ORDER, "200 {}"))
                .isEqualTo(new Completion.Unknown("no /data in HTTP 200 {}"));
    }

    @Test
    void aRegisterReadsTheTextsThatItWrote() throws Exception {
        String register = REGISTER + "lacks: [cas]";
        Operation read = Operation.read("k1");
        assertThat(invoke(register, Operation.write("k1", "5"), "200 {}"))
                .isEqualTo(Completion.done());
        assertThat(invoke(register, read, "200 5")).isEqualTo(Completion.saw("5"));
        assertThat(invoke(register, read, "200 100.0")).isEqualTo(Completion.saw("100"));
        assertThat(invoke(register, Operation.read("bank1"), "200 {\"a\": 100.00}"))
                .isEqualTo(Completion.saw(Map.of("a", 100L)));
        assertThat(invoke(register, read, "404")).isEqualTo(Completion.saw(null));
        assertThat(invoke(register, read, "200")).isInstanceOf(Completion.Unknown.class);
        assertThatThrownBy(() -> invoke(register, read, "200 {\"v\": 5}"))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("result: /value");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {}                          | true
                    null                        | true
                    {"data": {}, "kvs": []}     | true
                    {"data": null}              | true
                    {"data": {"vaule": "5"}}    | false
                    {"error": "busy"}           | false
                    ''                          | false
                    """)
    void aReadWithoutAnyDataFoundNoValue(String body, boolean isAbsent) throws Exception {
        String register = REGISTER.replace("absent: 404", "result: /data/value") + "lacks: [cas]";

        Completion read = invoke(register, Operation.read("k1"), "200 " + body);

        if (isAbsent) {
            assertThat(read).isEqualTo(Completion.saw(null));
        } else {
            assertThat(read).isInstanceOf(Completion.Unknown.class);
        }
    }

    @Test
    void aCasByVersionIsRefusedOnlyIfItReadAnotherValue() throws Exception {
        String register =
                REGISTER
                        + "  cas: {http: 'PUT /{key}', headers: {X: '{version}'}, body: '{value}', refused: 412}";
        Operation cas = Operation.cas("k1", "5", "6");
        assertThat(invoke(register, cas, "200 5", "200")).isEqualTo(Completion.done());
        assertThat(requests).containsExactly("GET /k1 []", "PUT /k1 [\"V9\"] 6");
        assertThat(invoke(register, cas, "200 4")).isEqualTo(REFUSED);
        assertThat(invoke(register, cas, "200 5", "412")).isInstanceOf(Completion.Failed.class);
        assertThat(invoke(register, cas, "500")).isInstanceOf(Completion.Failed.class);
    }

    @Test
    void aCasThatExpectsNoValueNeedsItsOwnRequest() throws Exception {
        String register = REGISTER + "  cas:\n    http: PUT /{key}?was={expected}\n";
        Operation cas = Operation.cas("k1", null, "6");
        assertThat(invoke(register, cas)).isInstanceOf(Completion.Failed.class);
        assertThat(
                        invoke(
                                register + "    if_absent: {http: 'POST /{key}', refused: 409}",
                                cas,
                                "409"))
                .isEqualTo(REFUSED);
        assertThat(requests).containsExactly("POST /k1 []");
    }

    @Test
    void theExitCodeOfATestIsItsOutcome() throws Exception {
        String tests =
                "tests: {load: [sh, -c, 'echo at {id}; echo why >&2; exit $ORDEAL_VALUE'], unknown: 75}";
        assertThat(invoke(tests, new Operation("load", null, "0"))).isEqualTo(Completion.done());
        assertThat(invoke(tests, new Operation("load", null, "1")))
                .isEqualTo(new Completion.Failed("exit code 1\nat n1\nwhy"));
        assertThat(invoke(tests, new Operation("load", null, "75")))
                .isInstanceOf(Completion.Unknown.class);
        assertThat(directory.resolve("tests.log")).content().contains("exit code 75\nat n1");
        Operation load = new Operation("load", null, "0");
        assertThat(invoke("tests: {load: [tail, -f, /dev/null], timeout: 1ms}", load))
                .isInstanceOf(Completion.Unknown.class);
        assertThatThrownBy(() -> invoke("tests: {load: [no-such-program]}", load))
                .isInstanceOf(ClusterException.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    operations: {a: {http: /orders}}                      | http must be a method and a path
                    operations: {a: {http: "GET /{sku}"}}                 | a has no placeholder {sku}
                    operations: {a: {http: GET /, body: {id: {value}}}}   | a placeholder needs quotes
                    operations: {a: {http: GET /, ok: 200, fail: 200}}    | the status 200 is listed twice
                    operations: {a: {http: GET /, fail: [conflict]}}      | fail must list statuses such as
                    operations: {a: {http: GET /, wieght: 2}}             | write weight
                    operations: {a: {http: GET /, at: end}}               | no operation runs during the load
                    operations: {a: {http: GET /, service: web}}          | there is no service "web"
                    operations: {a: {http: GET /, values: {n: 5..1}}}     | n must be a range such as
                    operations: {a: {weight: 1}}                          | a needs http or sql
                    operations: {a: {sql: select 1}}                      | database is missing
                    operations: {a: {sql: "select '{key}'"}}              | remove the quotes
                    operations: {a: {sql: [delete from t, COMMIT]}}       | already run in one transaction
                    operations: {a: {sql: select 1}, b: {http: GET /}}    | set service on each of them
                    tests: {last: [audit]}                                | tests.load is missing
                    tests: {load: pytest -q}                              | write  load: [pytest, -q]
                    tests: {load: [pytest], timeout: 5}                   | must be a duration such as
                    tests: {load: {a: [x]}, last: {a: [y]}}               | needs a name of its own
                    """)
    void aMistakeIsNamed(String text, String message) {
        assertThatThrownBy(() -> system(text))
                .isInstanceOf(InvalidSystemException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aClaimNeedsItsOperations() {
        assertThatThrownBy(() -> system(REGISTER))
                .hasMessageEndingWith(
                        ":4: register needs cas under operations; if the system has no cas, add  lacks: [cas]");
    }

    @Test
    void aDurationCanBeInHours() throws IOException {
        TestedSystem system = system("settle: 2h\noperations: {order: {http: POST /orders}}");
        assertThat(system.ownLoad("operations").orElseThrow().settle()).hasHours(2);
    }
}
