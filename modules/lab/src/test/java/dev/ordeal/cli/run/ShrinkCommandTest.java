package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `./ordeal shrink`, and that `./ordeal replay` repeats its result.
@Tag("landing")
final class ShrinkCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir Path results;

    private int ordeal(String... arguments) {
        out.getBuffer().setLength(0);
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    private RunDirectory latest() {
        return RunDirectory.open(results.resolve("latest"));
    }

    /// The contents of the history and of the streams of the nodes, by their paths.
    private static Map<String, String> recorded(RunDirectory run) throws IOException {
        Map<String, String> files = new TreeMap<>();
        files.put("history", Files.readString(run.history()));
        try (Stream<Path> streams = Files.walk(run.nodes())) {
            for (Path file : streams.filter(Files::isRegularFile).toList()) {
                files.put(run.nodes().relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }

    @Test
    void shrinksASeedAndReplaysItByteForByte() throws IOException {
        String to = results.toString();
        // This is the first seed with a violation.
        assertThat(ordeal("sim", "register", "--bug", "follower-read", "--results", to))
                .isEqualTo(1);
        RunDirectory found = latest();
        assertThat(ordeal("shrink", found.path().toString(), "--results", to)).isEqualTo(1);
        RunDirectory small = latest();
        assertThat(small.path()).isNotEqualTo(found.path());
        assertThat(out.toString().lines())
                .anyMatch(line -> line.startsWith("shrunk in "))
                .anyMatch(line -> line.contains("what each node believed:"))
                .anyMatch(line -> line.startsWith("VIOLATED: "))
                .contains("replay: ./ordeal replay " + small.plan());
        assertThat(Files.readAllLines(small.story()))
                .hasSizeBetween(5, 20)
                .allMatch(line -> out.toString().contains(line));
        Scenario scenario = PlanJson.read(Files.readString(small.plan()));
        assertThat(scenario.plan().strikes()).hasSizeLessThanOrEqualTo(8);

        assertThat(ordeal("replay", small.plan().toString(), "--results", to)).isEqualTo(1);
        RunDirectory again = latest();
        assertThat(again.path()).isNotEqualTo(small.path());
        assertThat(recorded(again)).isEqualTo(recorded(small));
        assertThat(out.toString()).contains("the replay is the same as the recorded run");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void validRunIsNotShrunk() {
        assertThat(ordeal("shrink", "--seed", "1", "--time", "1s", "--results", results.toString()))
                .isZero();
        assertThat(out.toString()).contains("there is nothing to shrink");
        assertThat(results).isEmptyDirectory();
    }

    /// The output must say that faults may have other effects in simulation.
    @Test
    void planForProcessesIsShrunkInSimulationWithANote() throws IOException {
        String to = results.toString();
        assertThat(
                        ordeal(
                                "run",
                                "register",
                                "--cluster",
                                "sim",
                                "--time",
                                "1s",
                                "--seed",
                                "1",
                                "--results",
                                to))
                .isIn(0, 2);
        Path plan = results.resolve("process.json");
        Files.writeString(
                plan,
                Files.readString(latest().plan())
                        .replace("\"cluster\": \"sim\"", "\"cluster\": \"process\""));
        assertThat(ordeal("shrink", plan.toString(), "--results", to)).isZero();
        assertThat(out.toString())
                .contains("this run was on a process cluster", "is not violated in simulation");
    }

    @Test
    void aRunOnAttachedNodesIsRefusedWithTheWayToShrinkIt() throws IOException {
        Workload workload = Workload.named("register").orElseThrow();
        Duration second = Duration.ofSeconds(1);
        RunSpec spec =
                new RunSpec(
                        new SystemSpec(
                                "src/test/resources/released/a182eaa1/yaml/running.yaml",
                                ClusterKind.ATTACH,
                                3),
                        new LoadSpec(workload, second, 3, 10, 2, second),
                        List.of(),
                        /* seed= */ 1);
        Scenario scenario = Scenario.of(spec, Conditions.calm(Simulation.tuning(spec)));
        Path plan = Files.writeString(results.resolve("plan.json"), PlanJson.write(scenario));
        assertThat(ordeal("shrink", plan.toString())).isEqualTo(254);
        assertThat(err.toString()).contains("a run on attached nodes cannot be shrunk");
    }

    @Test
    void theBestPlanIsInAFileUntilItIsRecorded() throws IOException {
        Scenario scenario =
                Draw.of(Workload.named("register").orElseThrow(), 1, null, null).scenario();
        BestPlan best = new BestPlan(results, new PrintWriter(out, true));

        best.keep(scenario);
        best.keep(scenario.withStrikes(List.of()));

        Path file = Folders.list(results).getFirst().resolve("plan.json");
        assertThat(out.toString()).containsOnlyOnce(file.toString());
        assertThat(Plans.read(file).plan().strikes()).isEmpty();
        best.delete();
        assertThat(results).isEmptyDirectory();
    }
}
