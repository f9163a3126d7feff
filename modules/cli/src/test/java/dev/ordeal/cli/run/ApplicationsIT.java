package dev.ordeal.cli.run;

import static dev.ordeal.testing.Installed.assumePrograms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.netns.NetnsCluster;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whole applications from their descriptions: those of `examples`, and variants of them.
final class ApplicationsIT {
    private static final Path EXAMPLES = Path.of(System.getProperty("ordeal.home"), "examples");

    private static final String SESSIONS = "../modules/cli/src/test/resources/sessions";

    @TempDir private Path directory;

    private void copy(String example, String... programs) throws IOException {
        LinuxCluster.whyNot().ifPresent(Assumptions::abort);
        assumePrograms(programs);
        try (Stream<Path> files = Files.list(EXAMPLES.resolve(example))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        }
    }

    private Path description() {
        return directory.resolve("ordeal.yaml");
    }

    private void change(String old, String replacement) throws IOException {
        assertThat(description()).content().contains(old);
        Files.writeString(description(), Files.readString(description()).replace(old, replacement));
    }

    private String run(int exitCode, String arguments) {
        return ordeal(exitCode, "run " + arguments + " --verbose");
    }

    private String ordeal(int exitCode, String arguments) {
        List<String> words = new ArrayList<>(List.of(arguments.split(" ")));
        words.addAll(
                List.of(
                        "--system",
                        description().toString(),
                        "--results",
                        directory.resolve("results").toString()));
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        int code =
                VerboseOption.showingLists(Main.commandLine())
                        .setOut(out)
                        .setErr(out)
                        .execute(words.toArray(String[]::new));
        assertThat(code).as("%s", printed).isEqualTo(exitCode);
        return printed.toString();
    }

    private Path record() {
        return directory.resolve("results/latest");
    }

    @Test
    void theShopHasTwoBugsUntilTheyAreFixed() throws IOException {
        copy("shop", "node", "redis-server");
        // The run differs between environments, and only some kills fall into a payment.
        String load = "operations --time 20s --keys 3 --seed 3 --faults pause:api,kill:worker";
        assertThat(run(1, load))
                .contains("both got piece", "was paid 2 times")
                .containsPattern("on api-. +order k.*\\n.*on api-. +order k");
        change("FIXES: none", "FIXES: 'fence,dedupe'");
        assertThat(run(0, load)).contains("pieces have one buyer each");
    }

    @ParameterizedTest
    @ValueSource(strings = {"virtual", "netns"})
    void commandsRunAmongTheServices(String cluster) throws IOException {
        assumeTrue(
                !cluster.equals("netns") || NetnsCluster.whyNot().isEmpty(),
                "no network namespaces here");
        copy("shop", "node", "redis-server");
        change(
                "ports: [6379]",
                "ports: [6379]\n    ready: [redis-cli, ping]\n    leader: [redis-cli, ping]");
        change(
                "checks: {sales: [node, check.js]}",
                """
                tests:
                  first: [redis-cli, -h, redis, set, count, "100"]
                  load: {count: [redis-cli, -h, redis, incr, count], resolve: [bash, -c, "</dev/tcp/api/8000 && </dev/tcp/{id}/{client}"]}
                  last: [sh, -c, "test $(redis-cli -h redis get count) -gt 100"]
                """);
        assertThat(
                        run(
                                0,
                                "tests --time 4s --seed 1 --faults partition:one:worker,pause:leader --cluster "
                                        + cluster))
                .contains("passed, 0 could not tell");
    }

    @Test
    @Tag("docker")
    void theyDoSoInContainers() throws IOException {
        commandsRunAmongTheServices("docker");
    }

    @Test
    void aDoubleClickPaysTwiceWhileSessionsExpire() throws IOException {
        copy(SESSIONS, "python3");
        String load = "operations --time 3s --rate 15 --clients 3 --seed 1";
        assertThat(run(1, load)).contains("VIOLATED: paid once");
        change("twice: sometimes", "twice: timeout");
        run(0, load);
        assertThat(record().resolve("history.jsonl"))
                .content()
                .contains("\"outcome\":\"expired\"")
                .doesNotContain("token");
    }

    @Test
    void tryShowsWhereADescriptionIsWrong() throws IOException {
        copy(SESSIONS, "python3");
        change("order: /id", "order: /number");
        assertThat(ordeal(2, "try"))
                .containsSubsequence(
                        "kept token = \"***\"",
                        "> Authorization: Token ***",
                        "kept event = ",
                        "cannot keep order: no /number in HTTP 201",
                        "check:paid once",
                        "neither done nor refused: buy");
    }

    @Test
    void anOperationGoesToItsService() throws IOException {
        copy("shop", "node", "redis-server");
        change(
                "  worker:\n",
                "  office: {start: [node, api.js], ports: {client: 8000}}\n  worker:\n");
        change("fail: [409]", "fail: [409]\n    service: api");
        change("at: end", "at: end\n    service: office");
        run(0, "operations --time 1s --seed 1");
        assertThat(Histories.readWritten(record().resolve("history.jsonl")).operations())
                .extracting(it -> it.f() + " " + it.node())
                .containsOnly("order api-1", "order api-2", "payments office");
    }

    @Test
    void pytestFindsTheLostUpdateOfTheWallet() throws IOException {
        copy("wallet", "pg_lsclusters", "pytest-3");
        String load = "tests --time 4s --seed 1 --faults pause:api";
        assertThat(run(1, load))
                .contains(
                        "the test command \"load\" failed with exit code 1", "the books are wrong");
        change("ROW_LOCKS: \"off\"", "ROW_LOCKS: \"on\"");
        run(0, load + ",kill:db");
    }

    @Test
    void aTestCommandStaysAliveUntilItHangsOrExits() throws IOException {
        LinuxCluster.whyNot().ifPresent(Assumptions::abort);
        Files.writeString(
                description(),
                """
                name: kept
                nodes: 1
                ports: {client: 8000}
                start: [python3, -S, -c, "import socket\\ns = socket.create_server(('', 8000))\\nwhile True: s.accept()"]
                tests: {load: [sh, tests.sh], keep_alive: true, unknown: 75, timeout: 300ms}
                """);
        Files.writeString(
                directory.resolve("tests.sh"),
                """
                while read value; do
                  echo >> /tmp/runs; run=$(wc -l < /tmp/runs); own=$((own + 1))
                  printf "run $run is number $own of its process"
                  case $run in
                    2) echo ordeal-exit 75;;
                    3) sleep 9;;
                    5) exit 0;;
                    7) echo ordeal-exit 3;;
                    *) echo ordeal-exit 0;;
                  esac
                done
                """);
        assertThat(run(1, "tests --cluster virtual --faults none --time 4s --seed 1"))
                .contains("failed with exit code 3: run 7 is number 2 of its process");
        assertThat(Histories.readWritten(record().resolve("history.jsonl")).operations())
                .extracting(operation -> operation.outcome().name())
                .startsWith("OK", "UNKNOWN", "UNKNOWN", "OK", "UNKNOWN", "OK", "FAILED", "OK");
    }

    @Test
    void statementsGiveACounterAndARegister() throws IOException {
        copy("wallet", "pg_lsclusters");
        Files.writeString(
                description(),
                """
                name: sql
                services: {db: {start: [sh, postgres.sh, "{data}"], ports: {client: 5432}}}
                database: {driver: postgresql, name: postgres, user: postgres}
                log: {allowed: [FATAL]}
                claims: {counter: linearizable, register: linearizable}
                operations:
                  setup: {sql: "create table if not exists t (key text primary key, n bigint)"}
                  read: {sql: "select n from t where key = {key}"}
                  write: {sql: "insert into t values ({key}, {value}) on conflict (key) do update set n = {value}"}
                  cas:
                    sql: update t set n = {value} where key = {key} and n = {expected}
                    if_absent: {sql: "insert into t values ({key}, {value})", refused: 23505}
                  increment:
                    sql:
                      - insert into t values ({key}, 0) on conflict do nothing
                      - select n as old from t where key = {key}
                      - update t set n = {old} + {value} where key = {key}
                """);
        assertThat(
                        run(
                                0,
                                "register --time 3s --keys 2 --clients 5 --seed 1 --faults network:reset"))
                .containsPattern("cas +[1-9]");
        assertThat(run(1, "counter --time 1s --keys 1 --clients 5 --seed 1"))
                .containsPattern("violated +linearizable counter");
    }

    @Test
    void consulNeedsNoClientProgram() throws IOException {
        copy("consul", "consul");
        String load =
                "register --cluster virtual --time 30s --rate 20 --keys 2 --seed 1 --faults partition:one";
        assertThat(run(0, load)).containsPattern("cas +[1-9]");
        // Release 0.5.0 described a mismatch in this way.
        change("refused: [200 false]", "fail: [200 false]");
        assertThat(run(0, load)).containsPattern("cas +[1-9]");
        change("?consistent", "?stale");
        assertThat(run(1, load)).containsPattern("violated +linearizable register");
    }
}
