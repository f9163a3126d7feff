package dev.ordeal.workloads.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.lab.raft.sim.RaftTuning;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Register;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OverlappingStrikesTest {
    private static final long MILLI = 1_000_000L;
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Injection KILLED = new Injection.Killed(Set.of(N2));
    private static final Injection PAUSED = new Injection.Paused(Set.of(N2));
    private static final Injection CUT =
            new Injection.Cut(Set.of(new Link(N1, N2), new Link(N3, N2)));

    private static final RunSpec SPEC =
            new RunSpec(
                    new SystemSpec(RunSpec.DEFAULT_SYSTEM, ClusterKind.SIM, 3),
                    new LoadSpec(
                            new Register(), Duration.ofSeconds(4), 6, 50, 3, Duration.ofSeconds(1)),
                    Faults.parse("kill:one,kill:leader,pause:one,partition:one"),
                    /* seed= */ 1);

    @TempDir Path folder;

    private final VirtualTime time = new VirtualTime();
    private final HistoryInMemory history = new HistoryInMemory();

    private static Strike strike(int id, long atMillis, long lasts, String fault, Injection what) {
        Fault parsed = Faults.parse(fault).getFirst();
        return new Strike(id, atMillis * MILLI, lasts * MILLI, parsed, id, Course.of(what), null);
    }

    /// Runs these strikes, and returns the times at which `n2` did not answer, in steps of 100 ms since the load began.
    private Set<Long> silent(List<Strike> strikes) {
        Scenario scenario =
                Scenario.of(SPEC, Conditions.calm(RaftTuning.defaults())).withStrikes(strikes);
        Set<Long> silent = new TreeSet<>();
        try (Cluster cluster = Simulation.cluster(scenario, folder, time)) {
            Runner runner = new Runner(scenario, cluster, history, 0);
            time.runUntil(runner.start());
            for (long at = 50; at < 4_000; at += 100) {
                long asked = at - 50;
                time.after(at * MILLI, () -> ask(cluster, asked, silent));
            }
            time.runUntil(runner.run());
        }
        return silent;
    }

    private static void ask(Cluster cluster, long asked, Set<Long> silent) {
        var _ =
                cluster.status()
                        .thenAccept(status -> {
                            if (!status.containsKey(N2)) {
                                silent.add(asked);
                            }
                        });
    }

    @Test
    void aNodeStaysDownUntilTheLastStrikeIsLifted() {
        Set<Long> silent =
                silent(
                        List.of(
                                strike(1, 500, 1_000, "kill:one", KILLED),
                                strike(2, 1_000, 1_500, "kill:one", KILLED)));
        assertThat(silent).contains(600L, 1_400L, 1_600L, 2_400L).doesNotContain(400L, 2_600L);
        assertThat(unexpected()).isEmpty();
    }

    @Test
    void aNodeKilledDuringAPauseAndAPartitionReturnsPausedThenCutOffThenWell() {
        Set<Long> silent =
                silent(
                        List.of(
                                strike(1, 500, 2_500, "partition:one", CUT),
                                strike(2, 600, 1_400, "pause:one", PAUSED),
                                strike(3, 1_000, 500, "kill:one", KILLED)));
        assertThat(silent).contains(700L, 1_200L, 1_600L, 1_900L).doesNotContain(400L, 2_100L);
        assertThat(unexpected()).isEmpty();
    }

    @Test
    void aStrikeThatWaitsForAMomentHitsTheNodeThatReachesIt() {
        Fault kill = Faults.parse("kill:leader").getFirst();
        var _ =
                silent(
                        List.of(
                                new Strike(1, 500 * MILLI, 2_000 * MILLI, kill, 7)
                                        .at(Moment.ELECTED),
                                new Strike(2, 600 * MILLI, 1_500 * MILLI, kill, 7)));
        List<NemesisEvent.FaultInjected> injected =
                history.history().nemesis().stream()
                        .filter(NemesisEvent.FaultInjected.class::isInstance)
                        .map(NemesisEvent.FaultInjected.class::cast)
                        .toList();
        assertThat(injected).extracting(it -> it.fault().id()).containsExactly(2, 1);
        assertThat(injected.get(1).nodes())
                .as("the successor of the leader that was killed")
                .doesNotContainAnyElementsOf(injected.get(0).nodes());
        assertThat(unexpected()).isEmpty();
    }

    /// The evidence of probes that found a lifted fault still in force.
    private List<String> unexpected() {
        return history.history().nemesis().stream()
                .filter(NemesisEvent.LiftProbed.class::isInstance)
                .map(NemesisEvent.LiftProbed.class::cast)
                .filter(probed -> !probed.over())
                .map(NemesisEvent.LiftProbed::evidence)
                .toList();
    }
}
