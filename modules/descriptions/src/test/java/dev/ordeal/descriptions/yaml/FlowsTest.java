package dev.ordeal.descriptions.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Flows and sessions against a server on loopback. Its prepared responses are `STATUS BODY|HEADER|HEADER`, or `drop`.
final class FlowsTest {
    private static final String NODES = "ports: {client: 8000}\nstart: [app]\n";
    private static final String LOGIN =
            """
            http: {headers: {Authorization: "Token {token}"}}
            operations:
              login:
                at: session
                steps:
                  - {http: "POST /users/u{client}"}
                  - {http: POST /login, keep: {token: /token}}
            """;
    private static final int CLIENTS = 3;
    private static final Operation BUY = new Operation("buy", "k1", "5");

    @TempDir private Path directory;
    private HttpServer server;
    private final Queue<String> responses = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<Map<String, @Nullable Object>> events = new ArrayList<>();

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            List<String> words =
                    new ArrayList<>(
                            List.of(
                                    exchange.getRequestMethod(),
                                    exchange.getRequestURI().toString()));
            List.of("Authorization", "Cookie")
                    .forEach(name ->
                            words.addAll(
                                    exchange.getRequestHeaders().getOrDefault(name, List.of())));
            words.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            requests.add(String.join(" ", words).strip());
            String[] parts = responses.remove().split("\\|", -1);
            if (parts[0].equals("drop")) {
                return;
            }
            Stream.of(parts)
                    .skip(1)
                    .map(header -> header.split(": ", 2))
                    .forEach(header -> exchange.getResponseHeaders().add(header[0], header[1]));
            exchange.sendResponseHeaders(Integer.parseInt(parts[0].substring(0, 3)), 0);
            exchange.getResponseBody().write(parts[0].substring(3).strip().getBytes(UTF_8));
        }
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private YamlSystem read(String text) throws IOException {
        return new YamlSystem(
                Description.read(Files.writeString(directory.resolve("ordeal.yaml"), text)));
    }

    private YamlSystem system(String text) throws IOException {
        YamlSystem system = read(NODES + text);
        system.beginRun(CLIENTS, () -> List.of("k1"), events::add);
        return system;
    }

    private Placement place() {
        return Placements.placeSingleNode(server.getAddress().getPort(), directory);
    }

    private Completion invoke(
            YamlSystem system, long process, Operation operation, String... prepared)
            throws Exception {
        requests.clear();
        responses.addAll(List.of(prepared));
        try (Client client = system.open(place(), process)) {
            Completion completion = client.invoke(operation, Duration.ofMinutes(1));
            assertThat(requests).hasSameSizeAs(prepared);
            return completion;
        }
    }

    private static String token(String value) {
        return "200 {\"token\": \"" + value + "\"}";
    }

    @Test
    void requestsUseVariablesOfDotEnvAsData() throws Exception {
        Files.writeString(directory.resolve(".env"), "FLOWS_PASSWORD='a&b {key}'\r\n");
        String description =
                """
                http: {env: [FLOWS_PASSWORD]}
                operations:
                  login: {at: session, http: POST /login, form: {password: "{FLOWS_PASSWORD}"}}
                  buy: {http: POST /orders, body: {password: "{FLOWS_PASSWORD}"}}
                """;
        YamlSystem system = system(description);
        invoke(system, 1, BUY, "200", "200");

        assertThat(requests)
                .containsExactly(
                        "POST /login password=a%26b%20%7Bkey%7D",
                        "POST /orders {\"password\":\"a&b {key}\"}");
        assertThat(system.configuration()).contains(Map.entry("FLOWS_PASSWORD", "a&b {key}"));
        assertThatThrownBy(() -> system(description.replace("\"{", "\"${")))
                .hasMessageContaining("would send the dollar sign");
        assertThatThrownBy(() -> system(description.replace("FLOWS", "UNSET")))
                .hasMessageContaining("UNSET_PASSWORD is neither in the environment nor");
    }

    @Test
    void aSessionBelongsToAClientAndOutlivesItsProcesses() throws Exception {
        YamlSystem system = system(LOGIN + "  buy: {http: POST /orders}");
        invoke(system, 1, BUY, "201", token("a"), "drop");
        assertThat(requests)
                .containsExactly("POST /users/u1", "POST /login", "POST /orders Token a");
        invoke(system, 2, BUY, "201", token("b"), "200");
        invoke(system, 1 + CLIENTS, BUY, "200");
        assertThat(requests).containsExactly("POST /orders Token a");
    }

    @Test
    void anExpiredSessionLogsInAgainAndRepeatsNoChange() throws Exception {
        YamlSystem system =
                system(
                        LOGIN
                                + "  buy: {steps: [{http: POST /orders}, {http: GET /form}, {http: POST /pay, fail: 4xx}]}");
        assertThat(
                        invoke(
                                system,
                                0,
                                BUY,
                                "201",
                                token("a"),
                                "201",
                                "200",
                                "401",
                                "409",
                                token("b"),
                                "200",
                                "200"))
                .isEqualTo(Completion.done());
        assertThat(requests)
                .endsWith(
                        "POST /pay Token a",
                        "POST /users/u0",
                        "POST /login",
                        "GET /form Token b",
                        "POST /pay Token b");
        assertThat(events.toString()).contains("outcome=expired");
    }

    @Test
    void aFailedLoginFailsTheOperationAndQuotesNoSecret() throws Exception {
        YamlSystem system = system(LOGIN + "  buy: {http: POST /orders}");
        assertThat(invoke(system, 0, BUY, "400 too short"))
                .isEqualTo(
                        new Completion.Failed(
                                "not logged in: login: POST /users/u{client}: HTTP 400 too short"));
        assertThat(invoke(system, 0, BUY, "201", "200 {\"jwt\": \"secret\"}"))
                .isEqualTo(
                        new Completion.Failed(
                                "not logged in: login: POST /login: cannot keep token: no /token in HTTP 200"));
        assertThat(
                        invoke(
                                system,
                                0,
                                BUY,
                                "201",
                                token("a"),
                                "401",
                                "201",
                                token("0123456789abc"),
                                "401 bad 0123456789abc"))
                .isEqualTo(
                        new Completion.Failed("the session is not accepted: HTTP 401 bad {token}"));
    }

    @ParameterizedTest
    @CsvSource({
        "GET, 200 200, Ok",
        "GET, 200 409, Refused",
        "GET, 200 400, Failed",
        "GET, 200 drop, Unknown",
        "GET, drop, Failed",
        "POST, 409, Refused",
        "POST, drop, Unknown",
        "POST, 200 409, Unknown",
        "POST, 200 400, Unknown"
    })
    void aFlowIsNotDoneOnlyIfNoStepChangedAnything(String method, String prepared, String outcome)
            throws Exception {
        YamlSystem system =
                system(
                        "operations: {buy: {steps: [{http: %s /a, refused: 409}, {http: POST /b, refused: 409, fail: 400}]}}"
                                .formatted(method));
        assertThat(invoke(system, 0, BUY, prepared.split(" ", -1)).getClass().getSimpleName())
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "always, 200 409, Ok",
        "always, 409 200, Ok",
        "always, 200 drop, Ok",
        "always, 409 400, Refused",
        "always, 409 500, Unknown",
        "timeout, drop 409, Unknown",
        "timeout, 504 200, Ok",
        "timeout, 500, Unknown",
        "timeout, 200, Ok"
    })
    void aStepIsDoneIfEitherCopyIs(String twice, String prepared, String outcome) throws Exception {
        YamlSystem system =
                system(
                        "operations: {buy: {http: POST /, refused: 409, fail: 400, twice: %s}}"
                                .formatted(twice));
        for (String value : List.of("1", "2", "3", "4")) {
            assertThat(
                            invoke(system, 0, BUY.with(value), prepared.split(" ", -1))
                                    .getClass()
                                    .getSimpleName())
                    .isEqualTo(outcome);
        }
        assertThat(events.toString().contains("copy=2")).isEqualTo(requests.size() == 2);
    }

    @Test
    void keptValuesStayDataAndGoIntoTheHistory() throws Exception {
        YamlSystem system =
                system(
                        """
                        operations:
                          buy:
                            steps:
                              - {http: POST /, keep: {id: /id, n: /n, page: {header: Location, pattern: '(\\d+)'}}}
                              - {http: "POST /{id}/{page}", body: ["{id}", "{n}"], basic_auth: {user: "u{n}", password: pw}}
                        """);
        String created = "201 {\"id\": \"a/\\\"{n}\", \"n\": 7}|Location: /p/12";
        Map<String, Object> kept = Map.of("id", "a/\"{n}", "n", 7, "page", "12");
        assertThat(invoke(system, 0, BUY, created, "200")).isEqualTo(Completion.saw(kept));
        assertThat(requests).endsWith("POST /a%2F%22%7Bn%7D/12 Basic dTc6cHc= [\"a/\\\"{n}\",7]");
        invoke(system, 0, BUY, created, "500");
        assertThat(events.getFirst()).containsEntry("kept", kept);
        assertThat(invoke(system, 0, BUY, "201 {\"id\": null, \"n\": 7}|Location: 1"))
                .isInstanceOf(Completion.Unknown.class);
    }

    @Test
    void aRedirectIsMatchedByItsPathAndNotByItsQuery() throws Exception {
        YamlSystem system = system("operations: {buy: {http: POST /orders, ok: [302 /orders]}}");
        assertThat(invoke(system, 0, BUY, "302|Location: /orders/1?new=1"))
                .isInstanceOf(Completion.Ok.class);
        assertThat(
                        invoke(
                                system,
                                0,
                                BUY,
                                "302 see /login?next=/orders|Location: /login?next=/orders"))
                .isInstanceOf(Completion.Unknown.class);
    }

    @Test
    void aFormCarriesItsCookiesAndItsCsrfToken() throws Exception {
        YamlSystem system =
                system(
                        """
                        http: {expired: 302 /login}
                        operations:
                          login:
                            at: session
                            steps:
                              - {http: GET /login, keep: {csrf: {pattern: 'value="(.*?)"'}}}
                              - {http: POST /login, form: {csrf: "{csrf}", "a b": ["x&{client}", y]}, ok: 302}
                          buy: {http: POST /orders, ok: 302}
                        """);
        String page =
                "200 <input value=\"a&#43;b\">|Content-Type: text/html|Set-Cookie: first=1|Set-Cookie: other=2; Path=/order";
        String welcome =
                "302|Set-Cookie: first=; Expires=Thu, 01 Jan 1970 00:00:00 GMT|Set-Cookie: sid=\"a,b\"; Max-Age=9999; Secure";
        assertThat(
                        invoke(
                                system,
                                0,
                                BUY,
                                page,
                                welcome,
                                "302|Location: /login?next=/orders",
                                page,
                                welcome,
                                "302|Location: /orders/1"))
                .isEqualTo(Completion.done());
        assertThat(requests)
                .endsWith(
                        "GET /login",
                        "POST /login first=1 csrf=a%2Bb&a%20b=x%260&a%20b=y",
                        "POST /orders sid=\"a,b\"");
    }

    @Test
    void aResultCanComeFromAPattern() throws Exception {
        YamlSystem system =
                system(
                        "operations: {buy: {http: GET /, result: {pattern: 'FN:(.*);'}, absent: 404}}");
        assertThat(invoke(system, 0, BUY, "200 FN:7;")).isEqualTo(Completion.saw("7"));
        assertThat(invoke(system, 0, BUY, "404")).isEqualTo(Completion.saw(null));
        assertThat(invoke(system, 0, BUY, "200 other")).isInstanceOf(Completion.Unknown.class);
    }

    @Test
    void singleRequestsSendNoCookies() throws Exception {
        YamlSystem system = system("operations: {buy: {http: POST /}}");
        invoke(system, 0, BUY, "200|Set-Cookie: a=1");
        assertThat(invoke(system, 0, BUY, "401")).isInstanceOf(Completion.Unknown.class);
        assertThat(requests).containsExactly("POST /");
    }

    @Test
    void valuesOfTheStartBelongToTheirKey() throws Exception {
        YamlSystem system =
                system(
                        """
                        operations:
                          buy: {http: "POST /{id}/{to_id}", values: {to: key}}
                          open: {at: start, http: POST /, keep: {id: /id}}
                        """);
        Operation buy = BUY.with(Map.of("to", "k2"));
        invoke(system, 0, new Operation("open", "k1", null), "201 {\"id\": 11}");
        assertThat(invoke(system, 2, buy)).isInstanceOf(Completion.Failed.class);
        invoke(system, 1, new Operation("open", "k2", null), "201 {\"id\": 22}");
        invoke(system, 2, buy, "200");
        assertThat(requests).containsExactly("POST /11/22");
    }

    @Test
    void aRegisterCanBeBehindALoginAndAnIdOfTheServer() throws Exception {
        YamlSystem system =
                system(
                        LOGIN
                                + """
                                  setup: {http: POST /install, keep: {site: /site}}
                                  create: {at: start, http: "POST /{site}", keep: {id: /id}}
                                  read: {http: "GET /{id}", result: /text, keep: {unused: /text}}
                                  write: {http: "PUT /{id}", body: "{value}"}
                                claims: {register: linearizable}
                                lacks: [cas]
                                """);
        responses.addAll(
                List.of("200 {\"site\": \"s\"}", "201", token("a"), "503", "201 {\"id\": 9}"));
        try (Client client = system.open(place(), 0)) {
            assertThatThrownBy(() -> system.prepare(client)).hasMessage("create: HTTP 503");
            system.prepare(client);
        }
        assertThat(requests).startsWith("POST /install").endsWith("POST /s Token a");
        assertThat(invoke(system, 0, Operation.read("k1"), "200 {\"text\": 5}"))
                .isEqualTo(Completion.saw("5"));
        assertThat(requests).containsExactly("GET /9 Token a");
    }

    @Test
    void theTargetNamesTheClientPort() throws IOException {
        String services =
                "services: {db: {start: [db]}, api: {start: [api]}}\noperations: {buy: {http: POST /}}\n";
        assertThat(read(services + "http: {to: 'api:81'}").ports())
                .containsExactly(new TestedSystem.Port("client", 81));
        assertThatThrownBy(() -> read(services + "http: {to: web}"))
                .hasMessageEndingWith(
                        ":3: http.to: there is no service \"web\"; choose from db, api");
    }

    @Test
    void allMistakesComeAtOnceWithTheirLines() {
        assertThatThrownBy(() ->
                        system(
                                """
                                http: {headers: {A: "{tokn}"}}
                                operations:
                                  login: {at: session, http: "POST /{key}", keep: {token: $.token}}
                                  buy:
                                    ok: 200
                                    steps:
                                      - {http: "GET /{id}", absent: 404}
                                      - http: POST /
                                        body: ["{a}", "{b}"]
                                        keep: {id: {pattern: "("}, value: /v}
                                      - {htp: GET /, twice: often}
                                      - GET /
                                """))
                .hasMessageContainingAll(
                        ":3: http has no placeholder {tokn}",
                        ":5: login has no placeholder {key}",
                        ":5: a kept value must come from",
                        ":7: ok belongs to a request",
                        ":9: buy has no placeholder {id}",
                        ":9: absent would end",
                        ":11: buy has no placeholder {a}, {b}",
                        ":12: pattern is not a regular",
                        ":12: value is already a placeholder",
                        "steps.3.htp\": write http",
                        ":13: operations.buy.steps.3.twice must be one of",
                        ":14: operations.buy.steps.4 must be a map, not \"GET /\": write  - {http: POST /orders}");
    }
}
