package dev.ordeal.workloads.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.lab.scoreboard.OurService;
import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.execute.SimulatedExecutor;
import dev.ordeal.workloads.plan.Disturbance;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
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

/// Tests that a plan repeats its simulated run exactly.
@Tag("nightly")
final class ReplayTest {
    private static final int SEEDS = 10;

    @TempDir Path folder;

    /// The contents of all files of a run, by their paths.
    private Map<String, String> record(Scenario scenario, String name) throws IOException {
        Path own = Files.createDirectory(folder.resolve(name));
        WrittenRun.write(
                scenario,
                own.resolve("history.jsonl"),
                Files.createDirectory(own.resolve("nodes")));
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> left = Files.walk(own)) {
            for (Path file : left.filter(Files::isRegularFile).toList()) {
                files.put(own.relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }

    @Test
    void replaysAPlanByteForByte() throws IOException {
        for (Workload workload : OurService.workloads()) {
            for (long seed = 1; seed <= SEEDS; seed++) {
                Scenario drawn = Draw.of(workload, seed, Duration.ofSeconds(2), null).scenario();
                Scenario read = PlanJson.read(PlanJson.write(drawn));
                Map<String, String> first = record(drawn, workload.name() + seed);
                assertThat(first).hasSizeGreaterThan(4);
                assertThat(record(read, workload.name() + seed + "-again")).isEqualTo(first);
            }
        }
    }

    /// With the recorded delivery of every message as planned deliveries, the run is the same on a network without disturbances.
    @Test
    void plannedDeliveriesRepeatTheRun() {
        int lost = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Scenario drawn =
                    Draw.of(OurService.workloads().getFirst(), seed, Duration.ofSeconds(2), null)
                            .scenario()
                            .withStrikes(List.of());
            List<Delivery> all = SimulatedExecutor.deliveries(drawn);
            lost += (int) all.stream().filter(it -> it.takesNanos().isEmpty()).count();
            Conditions calm = Simulation.calm(drawn.spec());
            List<Disturbance> others =
                    Disturbance.of(drawn.conditions(), calm).stream()
                            .filter(disturbance -> !disturbance.figure().equals("loss"))
                            .toList();
            Scenario planned = drawn.under(Disturbance.conditions(others, calm)).delivering(all);
            assertThat(operations(Simulated.run(planned)))
                    .isEqualTo(operations(Simulated.run(drawn)));
        }
        assertThat(lost).isGreaterThan(100);
    }

    private static List<Operation> operations(Outcome outcome) {
        return outcome.record().history().operations();
    }

    /// A plan with the strikes of a run, with their actual nodes and times, gives the same run.
    @Test
    void resolvedStrikesRepeatTheRun() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Scenario drawn =
                    Draw.of(
                                    OurService.workloads().getFirst(),
                                    seed,
                                    Duration.ofSeconds(4),
                                    "local-read")
                            .scenario();
            Outcome first = Simulated.run(drawn);
            Outcome again = Simulated.run(drawn.withStrikes(first.strikes()));
            assertThat(again.strikes()).isEqualTo(first.strikes());
            assertThat(again.verdict().sentence()).isEqualTo(first.verdict().sentence());
        }
    }
}
