package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.Output;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.nemesis.process.ProcessClocks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests whole runs on real processes: run, judge, report, and judge the record again.
final class RunIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir Path results;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int ordeal(String... arguments) {
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    private int registerUnder(String faults) {
        return ordeal(
                "run",
                "register",
                "--nodes",
                "3",
                "--time",
                "8s",
                "--seed",
                "3",
                "--faults",
                faults,
                "--results",
                results.toString());
    }

    private Path latest() {
        return results.resolve("latest");
    }

    @Test
    @Tag("smoke")
    void correctClusterIsValidUnderFaultsAndStillValidWhenCheckedAgain() throws IOException {
        int code = registerUnder("partition:leader,kill:leader,pause:one");
        assertThat(code).as(out + "\n" + err).isZero();
        assertThat(out.toString()).contains("VALID: ", "report: ", "--seed 3");
        assertThat(err.toString()).isEmpty();
        assertThat(latest().resolve("report.html")).isNotEmptyFile();
        assertThat(latest().resolve("junit.xml")).isNotEmptyFile();
        assertThat(latest().resolve("nodes/n1/applied.jsonl")).isNotEmptyFile();
        assertThat(latest().resolve("nodes/n1/data")).doesNotExist();

        History history = Histories.read(latest().resolve("history.jsonl"));
        assertThat(history.size()).isGreaterThan(100);
        assertThat(history.nemesis())
                .hasAtLeastOneElementOfType(NemesisEvent.FaultInjected.class)
                .hasAtLeastOneElementOfType(NemesisEvent.FaultProbed.class)
                .hasAtLeastOneElementOfType(NemesisEvent.LiftProbed.class);
        assertThat(at(history, RunPhase.LOAD)).isLessThan(at(history, RunPhase.FINAL));
        assertThat(at(history, RunPhase.FINAL)).isLessThan(at(history, RunPhase.END));
        JsonNode verdict = JSON.readTree(latest().resolve("verdict.json").toFile());
        assertThat(verdict.findValuesAsText("check"))
                .containsExactly(
                        "assumptions",
                        "linearizable register",
                        "commit",
                        "election",
                        "repeated answers",
                        "nodes",
                        "progress");

        assertThat(ordeal("check", latest().toString())).isZero();

        out.getBuffer().setLength(0);
        assertThat(ordeal("timing", latest().toString(), "--node", "n1,n3")).isZero();
        assertThat(out.toString())
                .contains("time  n1", "LEADER t", "fault 1,", "phase heal")
                .doesNotContain("  n2");
        assertThat(out.toString().lines()).allMatch(line -> line.length() <= Output.WIDTH);
        assertThat(ordeal("timing", latest().toString(), "--node", "n4")).isEqualTo(254);
        assertThat(err.toString())
                .contains("there is no node \"n4\" in this run, only n1, n2, n3.");
    }

    /// The service must not depend on wall clocks.
    @Test
    void correctClusterIsValidWithWrongWallClocks() {
        assumeTrue(ProcessClocks.whyNot().isEmpty() || FakeTime.library().isPresent());
        int code = registerUnder("clock,partition:leader");
        assertThat(code).as(out + "\n" + err).isZero();
        assertThat(out.toString())
                .contains("VALID: ")
                .containsPattern("clock: \\d+ of \\d+ effective");
    }

    /// With this bug, followers answer reads. The partition makes them stale, whatever the speed of the machine.
    @Test
    void plantedBugIsReportedAsOneJsonObjectWithEvidence() throws IOException {
        int code =
                ordeal(
                        "run",
                        "append",
                        "--nodes",
                        "3",
                        "--time",
                        "15s",
                        "--rate",
                        "300",
                        "--keys",
                        "3",
                        "--seed",
                        "5",
                        "--json",
                        "--bug",
                        "follower-read",
                        "--faults",
                        "partition:one",
                        "--results",
                        results.toString());
        assertThat(code).as(out + "\n" + err).isEqualTo(1);
        JsonNode verdict = JSON.readTree(out.toString());
        assertThat(verdict.path("verdict").asText()).isEqualTo("violated");
        assertThat(verdict.path("exitCode").asInt()).isEqualTo(1);
        assertThat(out.toString().strip().lines()).hasSize(1);
        List<String> accusers = new ArrayList<>();
        for (JsonNode finding : verdict.path("findings")) {
            if (finding.path("verdict").asText().equals("violated")) {
                accusers.add(finding.path("check").asText());
                assertThat(finding.path("evidence")).isNotEmpty();
            }
        }
        assertThat(accusers).contains("list-append");
        assertThat(latest().resolve("nodes/n1/data")).isDirectory();

        assertThat(ordeal("check", latest().toString())).isEqualTo(1);
    }

    /// The planned load is two minutes long, but must end within seconds.
    @Test
    void stopsAtTheFirstViolation() throws IOException {
        int code =
                ordeal(
                        "run",
                        "register",
                        "--nodes",
                        "3",
                        "--keys",
                        "1",
                        "--rate",
                        "300",
                        "--time",
                        "2m",
                        "--seed",
                        "7",
                        "--bug",
                        "follower-read",
                        "--faults",
                        "partition:one",
                        "--stop-on-violation",
                        "--results",
                        results.toString());
        assertThat(code).as(out + "\n" + err).isEqualTo(1);
        assertThat(out.toString())
                .contains("VIOLATED: ", "Note: The run stopped at the first violation, seen at ");
        assertThat(JSON.readTree(latest().resolve("spec.json").toFile()).path("stopOnViolation"))
                .isEqualTo(BooleanNode.TRUE);

        History history = Histories.read(latest().resolve("history.jsonl"));
        assertThat(at(history, RunPhase.HEAL) - at(history, RunPhase.LOAD))
                .as("the load ended before its time")
                .isLessThan(Duration.ofMinutes(2).toNanos());
        assertThat(history.nemesis())
                .filteredOn(event -> event instanceof NemesisEvent.ViolationSeen)
                .singleElement()
                .satisfies(event ->
                        assertThat(event.timeNanos()).isLessThan(at(history, RunPhase.HEAL)));
        assertThat(at(history, RunPhase.END))
                .as("the phases follow")
                .isGreaterThan(at(history, RunPhase.FINAL));
        assertThat(ordeal("check", latest().toString())).isEqualTo(1);
    }

    private static long at(History history, RunPhase phase) {
        return history.nemesis().stream()
                .filter(event ->
                        event instanceof NemesisEvent.PhaseEntered entered
                                && entered.phase() == phase)
                .mapToLong(NemesisEvent::timeNanos)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void judgesTheRecordOfAKilledRun() throws Exception {
        Process tool = tool("--time", "60s", "--faults", "kill:one");
        List<ProcessHandle> itsOwn = List.of();
        try {
            await(
                    () -> Files.exists(latest().resolve("history.jsonl")) && operations() > 200,
                    tool);
            // Stop the process first, so that it starts no node between this query and its end.
            signal("STOP", List.of(tool.toHandle()));
            itsOwn = tool.descendants().toList();
        } finally {
            tool.destroyForcibly().waitFor();
        }
        assertThat(itsOwn).as("two nodes and the watchdog").hasSizeGreaterThanOrEqualTo(3);
        for (ProcessHandle process : itsOwn) {
            process.onExit().get(30, TimeUnit.SECONDS);
        }
        int code = ordeal("check", latest().toString());
        assertThat(code).as(out + "\n" + err).isEqualTo(2);
        assertThat(out.toString()).contains("linearizable register");
        JsonNode verdict = JSON.readTree(latest().resolve("verdict.json").toFile());
        for (JsonNode finding : verdict.path("findings")) {
            // A leader may have been killed after its answer, and before others applied the write.
            boolean aboutTheEnd =
                    List.of("record", "progress", "assumptions", "commit")
                            .contains(finding.path("check").asText());
            assertThat(finding.path("verdict").asText())
                    .as(finding.toString())
                    .isIn(aboutTheEnd ? List.of("valid", "undecided") : List.of("valid"));
        }
    }

    /// A terminal sends the interrupt to Ordeal and to all processes that it started.
    @Test
    void interruptEndsTheLoadAndTheRunIsJudged() throws Exception {
        Process tool = tool("--time", "10m", "--faults", "none");
        try {
            await(
                    () -> Files.exists(latest().resolve("history.jsonl")) && operations() > 200,
                    tool);
            List<ProcessHandle> all =
                    Stream.concat(Stream.of(tool.toHandle()), tool.descendants()).toList();
            assertThat(all)
                    .as("the tool, its nodes and its watchdog")
                    .hasSizeGreaterThanOrEqualTo(5);
            signal("INT", all);
            // As `timeout` does, which signals the process and then its group.
            signal("TERM", List.of(tool.toHandle()));
            assertThat(tool.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            tool.destroyForcibly().waitFor();
        }
        String said = Files.readString(results.resolve("said"));
        assertThat(tool.exitValue()).as(said).isEqualTo(2);
        assertThat(said)
                .contains("stopping", "are linearizable", "UNDECIDED: the run was interrupted");
        assertThat(ordeal("check", latest().toString())).as(out + "\n" + err).isEqualTo(2);
    }

    @Test
    void interruptEndsARunInVirtualTimeWithAVerdict() throws Exception {
        Path store = results.resolve("store");
        assertThat(ordeal("init", "--client", "java", "--example", store.toString())).isZero();
        List<String> arguments = new ArrayList<>(List.of("run", "register", "--time", "9999s"));
        arguments.addAll(List.of("--cluster", "jvm", "--faults", "none", "--system"));
        arguments.add(store.resolve("ordeal.yaml").toString());
        Process tool = tool(arguments);
        try {
            await(() -> Files.exists(latest().resolve("plan.json")), tool);
            signal("TERM", List.of(tool.toHandle()));
            assertThat(tool.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            tool.destroyForcibly().waitFor();
        }
        assertThat(said()).containsPattern("UNDECIDED: |interrupted before the first node");
    }

    @Test
    @Tag("nightly")
    void interruptEndsSeveralRuns() throws Exception {
        Process tool = tool("--time", "10m", "--faults", "none", "--seeds", "1..9");
        try {
            await(
                    () -> Files.exists(latest().resolve("history.jsonl")) && operations() > 200,
                    tool);
            signal("INT", List.of(tool.toHandle()));
            assertThat(tool.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            tool.destroyForcibly().waitFor();
        }
        String said = Files.readString(results.resolve("said"));
        assertThat(tool.exitValue()).as(said).isEqualTo(2);
        assertThat(said)
                .contains("8 not run: interrupted")
                .contains("UNDECIDED: 0 valid, 0 violated, 1 undecided, 8 not run");
    }

    @Test
    @Tag("nightly")
    void interruptEndsASwarmWithItsVerdictSoFar() throws Exception {
        Process tool = tool(List.of("sim", "register", "--seeds", "1..10000000"));
        try {
            await(() -> said().contains("simulated hours"), tool);
            signal("TERM", List.of(tool.toHandle()));
            assertThat(tool.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            tool.destroyForcibly().waitFor();
        }
        assertThat(tool.exitValue()).as(said()).isEqualTo(2);
        assertThat(said())
                .containsPattern("VALID: ([\\d,]+) of \\1 seeds")
                .containsPattern("UNDECIDED: interrupted after [\\d,]+ of 10,000,000 seeds");
    }

    private String said() {
        try {
            return Files.readString(results.resolve("said"));
        } catch (IOException e) {
            return "";
        }
    }

    private Process tool(String... arguments) throws IOException {
        return tool(
                Stream.concat(Stream.of("run", "register", "--nodes", "3"), Stream.of(arguments))
                        .toList());
    }

    private Process tool(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (Files.exists(Path.of("/proc"))) {
            // A background job of a shell ignores interrupts, and so do its child processes.
            command.addAll(List.of("env", "--default-signal=INT"));
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(Main.class.getName());
        command.addAll(arguments);
        command.addAll(List.of("--results", results.toString()));
        ProcessBuilder tool = new ProcessBuilder(command);
        tool.environment().put("ORDEAL_VERBOSE", "1");
        return tool.redirectErrorStream(true)
                .redirectOutput(results.resolve("said").toFile())
                .start();
    }

    private static void signal(String name, List<ProcessHandle> processes)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("kill", "-" + name));
        processes.forEach(process -> command.add(Long.toString(process.pid())));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }

    private long operations() {
        try (var lines = Files.lines(latest().resolve("history.jsonl"))) {
            return lines.count() / 2;
        } catch (IOException e) {
            return 0;
        }
    }

    /// Waits for a condition while Ordeal runs, up to a time limit.
    private static void await(BooleanSupplier holds, Process tool) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (!holds.getAsBoolean()) {
            assertThat(System.nanoTime()).as("the condition did not come to hold").isLessThan(end);
            assertThat(tool.waitFor(50, TimeUnit.MILLISECONDS))
                    .as("the tool ended early")
                    .isFalse();
        }
    }
}
