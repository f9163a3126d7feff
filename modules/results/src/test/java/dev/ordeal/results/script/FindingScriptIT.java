package dev.ordeal.results.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Body;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Kept;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Part;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Reading;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Step;
import dev.ordeal.applicationchecks.declared.RequestTemplates.Template;
import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.applicationchecks.serial.Variant;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.Result;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.files.Markdown;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs scripts with `sh`, `curl` and `jq` against a server of the test.
final class FindingScriptIT {
    private static final Body NO_BODY = new Body("", false, List.of());

    @TempDir private Path folder;

    private final List<String> received = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> likes = new ConcurrentHashMap<>();
    private HttpServer server;
    private String draft = "";

    /// The server forgets the second like of the key that it sees as the one with this number.
    private int losingKey;

    /// It answers these methods with HTTP 401, unless the request has this header.
    private String protectedMethods = "";

    private String authorization = "";

    /// The beginning of each `Location`.
    private String redirectOrigin = "";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        received.add(
                String.join(
                        " ",
                        exchange.getRequestMethod(),
                        URLDecoder.decode(exchange.getRequestURI().toString(), UTF_8),
                        String.valueOf(exchange.getRequestHeaders().get("Cookie")),
                        String.valueOf(exchange.getRequestHeaders().get("Authorization")),
                        new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
        if (path.equals("/login")) {
            exchange.getResponseHeaders().add("Set-Cookie", "visit=1");
            exchange.getResponseHeaders().add("X-Ticket", "t-1");
        } else if (path.startsWith("/likes/") && exchange.getRequestMethod().equals("POST")) {
            likes.merge(path, 1, (count, one) -> likes.size() == losingKey ? count : count + one);
        }
        if (path.startsWith("/moved/")) {
            String[] statusAndRest = path.substring("/moved/".length()).split("/", 2);
            exchange.getResponseHeaders().add("Location", redirectOrigin + "/" + statusAndRest[1]);
            exchange.sendResponseHeaders(Integer.parseInt(statusAndRest[0]), -1);
            exchange.close();
            return;
        }
        byte[] body =
                StoredJson.JSON.writeValueAsBytes(
                        Map.of("id", 7, "text", draft, "likes", likes.getOrDefault(path, 0)));
        boolean isRefused =
                protectedMethods.contains(exchange.getRequestMethod())
                        && !authorization.equals(
                                exchange.getRequestHeaders().getFirst("Authorization"));
        exchange.sendResponseHeaders(isRefused ? 401 : 200, body.length);
        try (exchange) {
            exchange.getResponseBody().write(body);
        }
    }

    private static Step step(String line, Map<String, String> headers, Body body, Kept... kept) {
        String[] parts = line.split(" ", 2);
        return new Step(
                parts[0],
                parts[1],
                headers,
                "",
                body,
                new Reading(List.of(kept), "", List.of(), 0, ""));
    }

    private static Template template(Step... steps) {
        return new Template("web:8000", List.of(steps), List.of());
    }

    private static History history(String... names) {
        HistoryInMemory log = new HistoryInMemory();
        for (int i = 0; i < names.length; i++) {
            log.invoke(2L * i, i, names[i], "k700001", new Result.Unknown(), null, null, 0);
            log.ok(2L * i + 1, i, names[i], "k700001", new Result.Unknown(), History.NO_VERSION);
        }
        return log.history();
    }

    /// Runs it as `finding.md` has it, and returns its exit code and its output.
    private String run(FindingScript.Script script) throws IOException, InterruptedException {
        List<String> block = Markdown.block("sh", script.lines()).lines().toList();
        Path file = Files.write(folder.resolve("script.sh"), block.subList(1, block.size() - 1));
        ProcessBuilder shell = new ProcessBuilder("sh", file.toString()).redirectErrorStream(true);
        shell.environment()
                .putAll(
                        Map.of(
                                "BASE", "http://127.0.0.1:" + server.getAddress().getPort(),
                                "no_proxy", "*",
                                "SECRET_PASSWORD", "typed-in",
                                "ATTEMPTS", "3"));
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return "exit " + process.waitFor() + "\n" + output;
    }

    @Test
    void everyTextArrivesAsItIsAndNoneIsRun() throws IOException, InterruptedException {
        String command = "$(touch %1$s) `touch %1$s` ```".formatted(folder.resolve("ran"));
        draft = "@/no/file it's \"x\" & \\ " + command;
        String note = "a 'b'\r\n\t" + command + " é" + " word".repeat(600);
        Step login =
                step(
                        "POST /login",
                        Map.of(),
                        new Body("{\"password\":\"Canary-7f3k9q\"}", true, List.of()),
                        new Kept("ticket", "HEADER", "x-ticket", ""));
        Template post =
                template(
                        step(
                                "GET /draft",
                                Map.of(),
                                NO_BODY,
                                new Kept("id", "JSON", "/id", ""),
                                new Kept("text", "JSON", "/text", "")),
                        step(
                                "PUT /notes/{id}?q={text}",
                                Map.of("Authorization", "Bearer {ticket}"),
                                new Body(
                                        "{\"id\":\"{id}\",\"of\":\"{key}\",\"text\":\"re: {text}\"}",
                                        true,
                                        List.of())),
                        step("POST /plain", Map.of(), new Body(note, false, List.of())),
                        step(
                                "POST /files",
                                Map.of(),
                                new Body(
                                        "",
                                        false,
                                        List.of(
                                                new Part("title", "", "", "{text}", ""),
                                                new Part("password", "", "", "Canary-7f3k9q", ""),
                                                new Part(
                                                        "photo",
                                                        "a.png",
                                                        "image/png",
                                                        "",
                                                        "UE5HDQo=")))));
        History history = history("post");
        FindingScript.Script script =
                FindingScript.of(
                        new RequestTemplates(
                                Map.of("login", template(login), "post", post),
                                List.of("login"),
                                List.of(),
                                List.of(),
                                true,
                                0,
                                ""),
                        history,
                        1,
                        new FindingScript.Case(history.operations(), false, List.of(), null));

        assertThat(run(script)).startsWith("exit 0\npost: HTTP 200");
        assertThat(folder.resolve("ran")).doesNotExist();
        assertThat(script.lines()).noneMatch(line -> line.contains("Canary"));
        assertThat(received.subList(0, 4))
                .containsExactly(
                        "POST /login null null {\"password\":\"typed-in\"}",
                        "GET /draft [visit=1] null ",
                        "PUT /notes/7?q=%s [visit=1] [Bearer t-1] {\"id\":7,\"of\":\"k700001\",\"text\":%s}"
                                .formatted(
                                        draft, StoredJson.JSON.writeValueAsString("re: " + draft)),
                        "POST /plain [visit=1] null " + note);
        assertThat(received.getLast())
                .containsSubsequence(
                        "name=\"title\"\r\n\r\n" + draft + "\r\n",
                        "name=\"password\"\r\n\r\ntyped-in\r\n",
                        "filename=\"a.png\"\r\nContent-Type: image/png\r\n\r\nPNG\r\n\r\n");
    }

    @ParameterizedTest
    @CsvSource({
        "5, exit 1, Reproduced in attempt 2.",
        "0, exit 0, Not reproduced in 3 attempts.",
        "2, exit 0, The script cannot judge"
    })
    void aRaceIsRepeatedOnFreshKeysUntilItsResultIsLikeNoOrder(
            int losing, String exit, String verdict) throws IOException, InterruptedException {
        losingKey = losing;

        assertThat(run(raceOfLikes(step("POST /likes/{key}", Map.of(), NO_BODY))))
                .startsWith(exit)
                .contains("a, then b: done and done; item/likes: [2]", verdict);
    }

    @ParameterizedTest
    @CsvSource({"POST, like", "GET, item"})
    void aScriptWhoseSerialRequestsAreRefusedClaimsNothing(String method, String operation)
            throws IOException, InterruptedException {
        protectedMethods = method;

        assertThat(run(raceOfLikes(step("POST /likes/{key}", Map.of(), NO_BODY))))
                .startsWith("exit 2")
                .contains(operation + ": HTTP 401, but in the run: done")
                .doesNotContain("Not reproduced");
    }

    @ParameterizedTest
    @CsvSource({
        "PUT /moved/303/end, -H, false, GET /end null [Bearer] ",
        "DELETE /moved/303/end, '', false, GET /end null [Bearer] ",
        "POST /moved/302/end, '', false, GET /end null [Bearer] ",
        "PATCH /moved/307/moved/303/end, x, false, GET /end null [Bearer] ",
        "PUT /moved/301/moved/308/end, -u, false, PUT /end null [Bearer] -u",
        "PUT /moved/307/end, x, true, PUT /end null null x"
    })
    void aRedirectIsFollowedAsInTheRun(String line, String body, boolean isToOtherHost, String last)
            throws IOException, InterruptedException {
        redirectOrigin = isToOtherHost ? "http://localhost:" + server.getAddress().getPort() : "";
        String[] request = line.split(" ", 2);
        Step change =
                new Step(
                        request[0],
                        request[1],
                        Map.of("Authorization", "Bearer"),
                        "",
                        new Body(body, false, List.of()),
                        new Reading(List.of(), "", List.of(), 2, ""));
        History history = history("change");
        RequestTemplates templates =
                new RequestTemplates(
                        Map.of("change", template(change)),
                        List.of(),
                        List.of(),
                        List.of(),
                        true,
                        0,
                        "");

        assertThat(
                        run(
                                FindingScript.of(
                                        templates,
                                        history,
                                        1,
                                        new FindingScript.Case(
                                                history.operations(), false, List.of(), null))))
                .startsWith("exit 0\nchange: HTTP 200");
        assertThat(received.getLast().strip()).isEqualTo(last);
    }

    @Test
    void basicAuthIsNotOverriddenByItsEmptyHeader() throws IOException, InterruptedException {
        protectedMethods = "POST";
        authorization =
                "Basic " + Base64.getEncoder().encodeToString("ann:typed-in".getBytes(UTF_8));
        Step like =
                new Step(
                        "POST",
                        "/likes/{key}",
                        Map.of("Authorization", ""),
                        "ann:Canary-7f3k9q",
                        NO_BODY,
                        new Reading(List.of(), "", List.of(), 0, ""));

        assertThat(run(raceOfLikes(like))).startsWith("exit 0").contains("Not reproduced");
    }

    /// The history has the race, and then a reference.
    private static FindingScript.Script raceOfLikes(Step like) {
        HistoryInMemory log = new HistoryInMemory();
        List<String> names = List.of("like", "like", "item", "like", "like", "item");
        for (int i = 0; i < names.size(); i++) {
            String key = SerialKeys.key(i / 3);
            log.invoke(10L * i, i, names.get(i), key, new Result.Unknown(), null, null, 0);
            log.ok(10L * i + 1, i, names.get(i), key, new Result.Unknown(), History.NO_VERSION);
        }
        log.nemesis(
                new EpisodeRecord(
                                1,
                                Purpose.REFERENCE.label(),
                                SerialKeys.key(1),
                                "",
                                false,
                                EpisodeRecord.Ending.COMPLETED,
                                "",
                                30,
                                40,
                                45,
                                45,
                                50,
                                55,
                                false)
                        .event());
        History history = log.history();
        Anomaly anomaly =
                new Anomaly(
                        "like + like",
                        Variant.IDENTICAL,
                        "item/likes",
                        Anomaly.Kind.LOST_UPDATE,
                        true,
                        List.of(),
                        "",
                        List.of(),
                        List.of(),
                        List.of(new Anomaly.Row("item/likes", List.of("2", "2", "1"))),
                        new Anomaly.Contradiction("", List.of(), true));
        RequestTemplates templates =
                new RequestTemplates(
                        Map.of(
                                "like", template(like),
                                "item", template(step("GET /likes/{key}", Map.of(), NO_BODY))),
                        List.of(),
                        List.of(),
                        List.of(),
                        false,
                        0,
                        "");
        FindingScript.Case race =
                new FindingScript.Case(
                        history.operations().subList(0, 2), true, List.of(), anomaly);

        return FindingScript.of(templates, history, 1, race);
    }
}
