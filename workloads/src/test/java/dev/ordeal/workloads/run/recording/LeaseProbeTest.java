package dev.ordeal.workloads.run.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.ClockError;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.sim.PrimaryBackup;
import dev.ordeal.workloads.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the clients of a real cluster against simulated nodes, which forward all requests to n1.
final class LeaseProbeTest {
    private static final long MILLI = 1_000_000L;
    private static final long CHOICE = 7;

    @TempDir Path folder;
    private long struckNanos;

    @Test
    void clientsAreLeftForANewLeader() {
        assertThat(changesAfterAnElection(run(ClusterKind.PROCESS, "n1", CHOICE))).isNotEmpty();
    }

    @Test
    void simulationsAndUnpairedStrikesKeepTheirLoad() {
        assertThat(changesAfterAnElection(run(ClusterKind.VIRTUAL, "n1", CHOICE))).isEmpty();
        assertThat(changesAfterAnElection(run(ClusterKind.PROCESS, "n1", CHOICE + 1))).isEmpty();
    }

    @Test
    void anAcknowledgedChangeIsReadAtTheIsolatedNode() {
        List<Operation> operations = run(ClusterKind.PROCESS, "n3", CHOICE);
        Operation change =
                operations.stream()
                        .filter(call -> !call.f().equals("read") && call.outcome() == Outcome.OK)
                        .min(Comparator.comparingLong(Operation::returnedNanos))
                        .orElseThrow();

        assertThat(operations)
                .filteredOn(call -> call.invokedNanos() == change.returnedNanos() + 1)
                .map(call -> call.f() + " " + call.key() + " at " + call.node())
                .containsExactly("read " + change.key() + " at n3");
    }

    @Test
    void theLoadReturnsWhenTheStrikesAreLifted() {
        assertThat(run(ClusterKind.PROCESS, "n1", CHOICE))
                .filteredOn(call -> isChangeAtFollower(call, 2_500, 3_500))
                .hasSizeGreaterThan((int) (1_000 * MILLI / LeaseProbe.INTERVAL_NANOS));
    }

    private List<Operation> changesAfterAnElection(List<Operation> operations) {
        return operations.stream().filter(call -> isChangeAtFollower(call, 250, 900)).toList();
    }

    private boolean isChangeAtFollower(Operation call, long fromMillis, long toMillis) {
        long millis = (call.invokedNanos() - struckNanos) / MILLI;
        return !call.f().equals("read")
                && !"n1".equals(call.node())
                && millis >= fromMillis
                && millis < toMillis;
    }

    /// The operations that began after the node was cut off.
    private List<Operation> run(ClusterKind kind, String isolated, long choiceOfClock) {
        NodeId node = new NodeId(isolated);
        Injection cut = Primary.cutOff(node, NodeId.first(5));
        Injection skew = new Injection.ClockSkew(ClockError.SLOW, 50, new TreeSet<>(List.of(node)));
        RunSpec simulated = spec(new PrimaryBackup().name(), ClusterKind.SIM);
        Scenario scenario =
                Scenario.of(simulated, Simulation.calm(simulated))
                        .withStrikes(
                                List.of(
                                        strike(1, "partition:one", CHOICE, cut),
                                        strike(2, "clock:slow", choiceOfClock, skew)));
        VirtualTime time = new VirtualTime();
        HistoryInMemory history = new HistoryInMemory();
        try (Cluster cluster = Simulation.cluster(scenario, folder, time)) {
            Runner runner =
                    new Runner(
                            scenario.with(spec(NeverStarted.NAME, kind), scenario.plan()),
                            cluster,
                            history,
                            0);
            time.runUntil(runner.start());
            time.runUntil(runner.run());
        }
        struckNanos =
                history.history().nemesis().stream()
                        .filter(NemesisEvent.FaultInjected.class::isInstance)
                        .findFirst()
                        .orElseThrow()
                        .timeNanos();
        return history.history().operations().stream()
                .filter(call -> call.invokedNanos() > struckNanos)
                .toList();
    }

    private static Strike strike(int id, String fault, long choice, Injection injection) {
        return new Strike(
                id,
                500 * MILLI,
                1_000 * MILLI,
                Faults.named(fault),
                choice,
                Course.of(injection),
                null);
    }

    private static RunSpec spec(String system, ClusterKind cluster) {
        return new TestSpec(system, cluster)
                .faults("partition:one,clock:slow")
                .time(Duration.ofSeconds(4))
                .nodes(5)
                .clients(RunDefaults.CLIENTS)
                .spec()
                .withClientPace(RunDefaults.RATE, Duration.ofSeconds(RunDefaults.TIMEOUT_SECONDS));
    }
}
