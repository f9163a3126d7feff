package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.virtual.kernel.Requirements;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs `--cluster virtual`: programs as they are, in virtual time.
@Timeout(600)
final class VirtualRunIT {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    @BeforeEach
    void onLinux() {
        Requirements.whyNot().ifPresent(Assumptions::abort);
    }

    private int ordeal(String... arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    private int run(String... flags) {
        return runOn("virtual", flags);
    }

    private int runOn(String cluster, String... flags) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "run",
                                "register",
                                "--system",
                                folder.resolve("store/ordeal.yaml").toString(),
                                "--cluster",
                                cluster,
                                "--results",
                                folder.resolve("results").toString()));
        words.addAll(List.of(flags));
        return ordeal(words.toArray(String[]::new));
    }

    private byte[] history() throws IOException {
        return Files.readAllBytes(folder.resolve("results/latest/history.jsonl"));
    }

    /// The store and its client are in Python, and in a folder that each simulated machine has of its own.
    @Test
    void findsTheBugOfTheExampleAndRepeatsItByteForByte() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        String[] flags = {"--faults", "partition", "--time", "4s", "--seeds", "1..10"};

        assertThat(run(flags)).as("%s%s", out, err).isEqualTo(1);
        byte[] first = history();
        assertThat(run(flags)).as("%s%s", out, err).isEqualTo(1);

        assertThat(out.toString())
                .containsPattern("seed \\d+: violated: (.+; )?(data loss or )?stale read of k");
        assertThat(history()).isEqualTo(first);
    }

    /// A node of our service buffers its record of applied entries for 20 ms, and is killed at the end of a simulation.
    @Test
    void nodesGetTimeToWriteTheirLastEntries() throws IOException {
        String run =
                "run register --cluster virtual --nodes 3 --time 1s --rate 20 --seed 1 --results ";

        assertThat(ordeal((run + folder.resolve("results")).split(" ", -1)))
                .as("%s%s", out, err)
                .isZero();

        History history = Histories.read(folder.resolve("results/latest/history.jsonl"));
        long quietNanos =
                history.enteredNanos(RunPhase.END) - history.returnedNanos(history.size() - 1);
        assertThat(Duration.ofNanos(quietNanos)).isGreaterThan(Duration.ofMillis(200));
    }

    /// The client makes code that reads the processor's counter, and says that it has read this number.
    @Test
    void violationThatDoesNotRepeatIsUndecided() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        // As in a search, the JVM has carried out another run before.
        assertThat(run("--nodes", "1", "--time", "1s", "--seed", "1")).isZero();
        Files.writeString(
                folder.resolve("store/client.py"),
                """
                import ctypes, json, mmap, sys
                code = mmap.mmap(-1, 4096, prot=7)
                code.write(bytes.fromhex("0f31c3"))
                counter = ctypes.CFUNCTYPE(ctypes.c_uint)(ctypes.addressof(ctypes.c_char.from_buffer(code)))
                for line in sys.stdin:
                    asked = json.loads(line)
                    seen = {"value": f"at {counter()}"} if asked["f"] == "read" else {}
                    print(json.dumps({"id": asked["id"], "type": "ok", **seen}), flush=True)
                """);

        int exitCode = run("--nodes", "1", "--time", "1s", "--seed", "1");

        assertThat(exitCode).as("%s%s", out, err).isEqualTo(2);
        assertThat(out.toString()).contains("the same seed gave another run");
        assertThat(folder.resolve("results/latest/unrepeated.jsonl")).isNotEmptyFile();
    }

    /// The first run of a JVM initializes classes of Jackson, which look at the clock.
    @Test
    void aUsedJvmGivesTheRunOfANewOne() throws Exception {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        assertThat(run("--nodes", "1", "--time", "1s", "--seeds", "1..2")).isZero();
        assertThat(run("--nodes", "1", "--time", "1s", "--seed", "3")).isZero();
        byte[] inUsedJvm = history();

        String command =
                "run register --system store/ordeal.yaml --cluster virtual --nodes 1 --time 1s --seed 3";
        assertThat(NewJvm.ordeal(folder, List.of(command.split(" ")))).endsWith("exit code 0");

        assertThat(history()).isEqualTo(inUsedJvm);
    }

    @Test
    void aRunThatIsStoppedWhileItRepeatsKeepsItsViolation() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        beforeServer("print('panic: at once', flush=True)");
        assertThat(run("--nodes", "1", "--time", "1s", "--seed", "1")).isEqualTo(1);
        assertThat(out.toString())
                .contains("seed 1: found, repeating it: n1 wrote")
                .doesNotContain("not yet repeated");
        Scenario scenario =
                PlanJson.read(Files.readString(folder.resolve("results/latest/plan.json")));
        Cancellation interrupt = new Cancellation();
        Session session =
                Session.begin(
                        scenario,
                        folder.resolve("results"),
                        "stopped",
                        SessionOptions.DEFAULT.withNotes(found -> interrupt.cancel()));

        JudgedRun judged = Executor.of(scenario, interrupt).record(session);

        assertThat(judged.exitCode()).isEqualTo(1);
        assertThat(judged.text()).contains("panic: at once", "not yet repeated");
        assertThat(ordeal("check", session.directory().path().toString())).isEqualTo(1);
        assertThat(out.toString()).contains("not yet repeated");
    }

    /// The second run would never end.
    @Test
    void aLongStartShowsWhatItWaitsForAndItsLog() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        assertThat(run("--nodes", "1", "--time", "1s", "--seed", "1")).isZero();
        Scenario scenario =
                PlanJson.read(Files.readString(folder.resolve("results/latest/plan.json")));
        beforeServer("import time\nwhile True: print('warming up', flush=True); time.sleep(0.001)");
        CompletableFuture<Path> log = new CompletableFuture<>();
        List<String> lines = new CopyOnWriteArrayList<>();
        Cancellation interrupt = new Cancellation();
        Session session =
                Session.begin(
                        scenario.withRules(scenario.rules().withStartTimeout(Duration.ofDays(1))),
                        folder.resolve("results"),
                        "slow",
                        SessionOptions.DEFAULT.withProgress(line -> {
                            if (line.contains("waiting") && log.join().toFile().length() > 0) {
                                lines.add(line);
                                interrupt.cancel();
                            }
                        }));
        log.complete(session.directory().node("n1").resolve("node.log"));

        var _ = Executor.of(scenario, interrupt).record(session);

        assertThat(lines.getFirst()).matches("at [0-9.]+ s: waiting for n1 to serve .*");
    }

    @Test
    void aNodeThatFailsAfterARefusedCallIsToldWithIt() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        beforeServer("import socket; socket.socket(socket.AF_PACKET, socket.SOCK_RAW)");

        assertThat(run("--nodes", "1", "--time", "1s", "--seed", "1")).isEqualTo(255);

        assertThat(err.toString()).containsPattern("Error: .+ a limit of virtual time: .*socket");
    }

    /// The node checks its state at each start, and replaces it without an fsync of the new file.
    @Test
    void aViolationThatNeedsTheStrictDiskSaysSo() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        beforeServer(
                """
                import os
                if not os.path.exists("state"): os.system("printf whole > state; sync")
                if open("state").read() != "whole": print("panic: torn state", flush=True)
                os.system("printf whole > new; mv new state; sync .")
                """);

        int exitCode =
                run(
                        "--nodes=1",
                        "--time=5s",
                        "--rate=10",
                        "--seed=1",
                        "--faults=power:all",
                        "--disk=strict",
                        "--ignore=linearizable register");

        assertThat(exitCode).as("%s%s", out, err).isEqualTo(1);
        assertThat(out.toString())
                .contains(
                        "panic: torn state",
                        "the disks are strict",
                        "violation needs the strict disk")
                .containsPattern("n1: .* rename over state, .*XFS, btrfs");
    }

    @Test
    void aStartThatDaemonizesKeepsWorking() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        beforeServer("import os; os._exit(0) if os.fork() else os.setsid()");

        assertThat(run("--nodes=1", "--time=3s", "--rate=20", "--seed=1", "--faults=kill:all"))
                .as("%s%s", out, err)
                .isZero();
    }

    private void beforeServer(String python) throws IOException {
        Path server = folder.resolve("store/server.py");
        Files.writeString(server, python + "\n" + Files.readString(server));
    }

    /// As with processes of one machine, which the description was written for.
    @Test
    void nodesThatAreToldOnlyPortsFindEachOther() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        Path description = folder.resolve("store/ordeal.yaml");
        String told = Files.readString(description);
        String ports =
                told.replaceAll("\\{(?:listen|address):(\\w+)}", "127.0.0.1:{$1}")
                        .replace("{ip}", "127.0.0.1");
        assertThat(ports).isNotEqualTo(told);
        Files.writeString(description, ports);

        assertThat(run("--time", "2s", "--seed", "1")).as("%s%s", out, err).isZero();
    }

    /// A server alone has no links, but a client that tries again after a broken connection can make it apply a request twice.
    @Test
    void connectionsToSingleNodeBreak() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();

        int exitCode =
                run("--nodes", "1", "--faults", "network:reset", "--time", "3s", "--seed", "1");

        assertThat(exitCode).as("%s%s", out, err).isZero();
        assertThat(new String(history(), StandardCharsets.UTF_8))
                .contains("connections broke in the middle of a request");
    }

    /// The first process of a machine has the variables as they were before a shell added its own.
    @Test
    void clientHasNoVariablesOfTheSession() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        Files.writeString(
                folder.resolve("store/client.sh"),
                "xargs -0 -n1 < /proc/1/environ | grep -E '^(LANG|TZ|PWD|SHLVL)=' >&2; exec python3 client.py");
        Path description = folder.resolve("store/ordeal.yaml");
        Files.writeString(
                description,
                Files.readString(description)
                        .replaceFirst("(?m)^client:.*", "client: [sh, client.sh]"));

        assertThat(run("--nodes", "1", "--time", "1s", "--seed", "1"))
                .as("%s%s", out, err)
                .isZero();

        assertThat(folder.resolve("results/latest/nodes/client.log"))
                .hasContent("LANG=C.UTF-8\nTZ=UTC");
    }

    /// The folder in which the run took place is gone by then.
    @Test
    void nodeThatDoesNotStartHasItsLogInTheRecord() throws IOException {
        assertThat(ordeal("init", "--example", folder.resolve("store").toString())).isZero();
        Files.writeString(folder.resolve("store/server.py"), "raise SystemExit('broken')");

        assertThat(run("--time", "1s", "--seed", "1")).isEqualTo(255);

        Path record = folder.resolve("results/latest").toRealPath();
        assertThat(err.toString())
                .contains("ended while starting: exit code 1, broken")
                .contains(record.getFileName() + "/nodes/n");
    }

    /// One JVM for all nodes could not start the child process.
    @Test
    void nodesOfTheClusterJvmAreRealProcessesAndItsClientHasALog() throws IOException {
        Path store = folder.resolve("store");
        assertThat(ordeal("init", "--client", "java", "--example", store.toString())).isZero();
        Path server = store.resolve("Server.java");
        String child =
                "$0 new ProcessBuilder(\"/bin/echo\", \"a child\").inheritIO().start().waitFor();";
        Files.writeString(
                server, Files.readString(server).replaceFirst("void main\\(.*\\{", child));

        Path client = store.resolve("Client.java");
        String logs = "$0 System.err.println(\"the client starts\");";
        Files.writeString(client, Files.readString(client).replaceFirst("void main\\(.*\\{", logs));

        int exitCode = runOn("jvm", "--time", "1s", "--seed", "1");

        assertThat(exitCode).as("%s%s", out, err).isZero();
        assertThat(folder.resolve("results/latest/nodes/n1/node.log"))
                .content(StandardCharsets.UTF_8)
                .contains("a child");
        assertThat(folder.resolve("results/latest/nodes/client.log"))
                .hasContent("the client starts");
    }
}
