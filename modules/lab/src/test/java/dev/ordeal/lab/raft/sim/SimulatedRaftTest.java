package dev.ordeal.lab.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Disk;
import dev.ordeal.nemesis.fault.DiskFailure;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.MembershipChange;
import dev.ordeal.nemesis.sim.Deliveries;
import dev.ordeal.nemesis.sim.SimulatedCluster;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.system.NodeStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the contract of all clusters for the simulated one, in virtual time.
final class SimulatedRaftTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long MILLI = 1_000_000;

    private final VirtualTime time = new VirtualTime();
    private final SimulatedCluster cluster = cluster(new Deliveries(List.of(), null));

    private SimulatedCluster cluster(Deliveries deliveries) {
        return new SimulatedCluster(
                new SimulatedRaft(),
                NodeId.first(5),
                Path.of("simulated"),
                time,
                Conditions.calm(RaftTuning.defaults()),
                7,
                deliveries,
                Optional.empty(),
                false);
    }

    @BeforeEach
    void start() {
        time.runUntil(cluster.start());
        awaitLeader();
    }

    @Test
    void deliveriesThatArePlannedAreCarriedOutAndTold() {
        List<Delivery> planned = new ArrayList<>();
        for (NodeId from : cluster.nodes()) {
            for (NodeId to : cluster.nodes()) {
                if (!from.equals(to)) {
                    Link link = new Link(from, to);
                    planned.add(new Delivery(link, 1, List.of()));
                    planned.add(new Delivery(link, 3, List.of(MILLI, 5 * MILLI)));
                }
            }
        }
        List<String> told = new ArrayList<>();
        List<Delivery> carried = new ArrayList<>();
        try (SimulatedCluster disturbed = cluster(new Deliveries(planned, carried::add))) {
            disturbed.onPlannedDelivery((delivery, what) -> told.add(what + ": " + delivery));
            time.runUntil(disturbed.start());
            sleep(SECOND);
        }
        assertThat(told)
                .hasSizeGreaterThan(8)
                .allMatch(line ->
                        line.matches(
                                "[A-Z]\\w+ of term \\d+.*: message (1 of n\\d→n\\d is lost|3 of n\\d→n\\d arrives 2 times, after 1.0 ms and .*)"));
        assertThat(carried)
                .allSatisfy(it ->
                        assertThat(it.takesNanos())
                                .hasSize(it.number() == 1 ? 0 : it.number() == 3 ? 2 : 1));
        assertThat(carried).extracting(Delivery::number).contains(1, 2, 3, 4);
    }

    /// All but those that need messages with a size, connections, syncs that fail, a wall clock, real files, or demotions.
    static List<Fault> faults() {
        return Faults.all().stream()
                .filter(fault -> !fault.needs().contains(Control.STEPS))
                .filter(fault -> !fault.needs().contains(Control.NO_ROUTE))
                .filter(fault -> !fault.needs().contains(Control.DEMOTION))
                .filter(fault -> !fault.needs().contains(Control.THROTTLE))
                .filter(fault -> !fault.needs().contains(Control.RESET))
                .filter(fault -> !fault.needs().contains(Control.TCP))
                .filter(fault -> !fault.needs().contains(Control.DELAY_MESSAGES))
                .filter(fault -> !fault.needs().contains(Control.FAIL_SYNC))
                .filter(fault -> !fault.needs().contains(Control.WALL_CLOCK))
                .filter(fault -> !fault.needs().contains(Control.DAMAGE_FILES))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("faults")
    void everyFaultIsEffectiveWhileItLastsAndNoLongerAfterwards(Fault fault) {
        assertThat(cluster.whyUnsupported(fault)).isEmpty();
        Course course =
                fault.aim(cluster.nodes(), Optional.of(awaitLeader()), new SplittableRandom(7))
                        .orElseThrow();
        for (Course.Step step : course.steps()) {
            Injection injection = step.injection();
            time.runUntil(cluster.strike(injection));
            ProbeResult struck = time.runUntil(cluster.probe(injection, true));
            assertThat(struck.asExpected()).as(injection + ": " + struck.evidence()).isTrue();
            sleep(SECOND);
            time.runUntil(cluster.heal(injection));
            ProbeResult healed = time.runUntil(cluster.probe(injection, false));
            assertThat(healed.asExpected()).as(injection + ": " + healed.evidence()).isTrue();
        }
        awaitLeader();
        assertThat(cluster.breach()).isNotDone();
    }

    @Test
    void aProbeSaysSoWhenNothingIsInForce() {
        for (Fault fault : Faults.all()) {
            Injection injection = aimed(fault, Optional.of(awaitLeader()), 7);
            boolean transferred =
                    injection instanceof Injection.Reconfigured(var change, var nodes)
                            && change == MembershipChange.TRANSFER;
            if (!transferred) {
                ProbeResult probe = time.runUntil(cluster.probe(injection, true));
                assertThat(probe.asExpected()).as(injection + ": " + probe.evidence()).isFalse();
            }
        }
    }

    @Test
    void overlappingInjectionsHoldUntilTheLastOfThemIsLifted() {
        Injection killed = new Injection.Killed(Set.of(new NodeId("n1"), new NodeId("n2")));
        Injection unpowered = new Injection.PowerLoss(new TreeSet<>(Set.of(new NodeId("n2"))));
        time.runUntil(cluster.strike(killed));
        time.runUntil(cluster.strike(unpowered));
        time.runUntil(cluster.heal(killed));
        assertThat(status()).containsKey(new NodeId("n1")).doesNotContainKey(new NodeId("n2"));
        time.runUntil(cluster.heal(unpowered));
        assertThat(status()).hasSize(5);
    }

    /// A node that is already down can still lose power.
    @Test
    void killedNodesComeBackAsTheNextIncarnation() {
        Map<NodeId, NodeStatus> before = status();
        Injection all = new Injection.PowerLoss(new TreeSet<>(cluster.nodes()));
        time.runUntil(cluster.strike(all));
        assertThat(status()).isEmpty();
        time.runUntil(cluster.heal(all));
        Map<NodeId, NodeStatus> after = status();
        assertThat(after).hasSize(5);
        before.forEach((node, then) ->
                assertThat(after.get(node))
                        .extracting(NodeStatus::incarnation)
                        .isEqualTo(then.incarnation() + 1));
        awaitLeader();
    }

    private NodeStatus status(NodeId node) {
        return Objects.requireNonNull(status().get(node));
    }

    @Test
    void aReplacedNodeBeginsWithAnEmptyDiskAndVotesAgain() {
        NodeId n3 = new NodeId("n3");
        Injection killed = new Injection.Killed(Set.of(n3));
        time.runUntil(cluster.strike(killed));
        time.runUntil(cluster.heal(killed));
        assertThat(status().get(n3)).extracting(NodeStatus::incarnation).isEqualTo(2L);

        Injection replaced =
                new Injection.Reconfigured(MembershipChange.REPLACE, new TreeSet<>(Set.of(n3)));
        time.runUntil(cluster.strike(replaced));
        assertThat(status().get(n3)).extracting(NodeStatus::incarnation).isEqualTo(1L);

        time.runUntil(cluster.heal(replaced));
        NodeId leader = awaitLeader();
        assertThat(status(leader).voters()).hasSize(5);
        await(() -> status(n3).appliedIndex() == status(leader).appliedIndex());
        assertThat(cluster.breach()).isNotDone();
    }

    /// Whichever nodes are hit, at most two of five may be lost for good.
    @Test
    void noMoreThanAMinorityIsEverLost() {
        for (int seed = 0; seed < 20; seed++) {
            Injection flips = aimed(new Disk(DiskFailure.FLIP), Optional.empty(), seed);
            time.runUntil(cluster.strike(flips));
            time.runUntil(cluster.heal(flips));
            awaitLeader();
        }
        assertThat(cluster.lost()).hasSize(2);
        assertThat(cluster.breach()).isNotDone();
    }

    private Map<NodeId, NodeStatus> status() {
        return time.runUntil(cluster.status());
    }

    private NodeId awaitLeader() {
        await(() ->
                status().values().stream().filter(status -> status.leader().isPresent()).count()
                                >= 3
                        && status().values().stream().anyMatch(NodeStatus::leads));
        return status().values().stream()
                .filter(NodeStatus::leads)
                .map(NodeStatus::node)
                .findFirst()
                .orElseThrow();
    }

    private void await(BooleanSupplier holds) {
        long until = time.nanos() + 30 * SECOND;
        while (!holds.getAsBoolean()) {
            assertThat(time.nanos()).isLessThan(until);
            sleep(SECOND / 100);
        }
    }

    private void sleep(long nanos) {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        time.after(nanos, () -> over.complete(true));
        time.runUntil(over);
    }

    /// The first injection of the fault.
    private Injection aimed(Fault fault, Optional<NodeId> leader, long seed) {
        return fault.aim(cluster.nodes(), leader, new SplittableRandom(seed))
                .orElseThrow()
                .steps()
                .getFirst()
                .injection();
    }
}
