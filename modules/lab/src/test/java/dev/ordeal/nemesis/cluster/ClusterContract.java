package dev.ordeal.nemesis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.checker.history.Result;
import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.disks.LoopDisk;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.ClockError;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Disk;
import dev.ordeal.nemesis.fault.DiskFailure;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Injection.Cut;
import dev.ordeal.nemesis.fault.Injection.Killed;
import dev.ordeal.nemesis.fault.Injection.Paused;
import dev.ordeal.nemesis.fault.MembershipChange;
import dev.ordeal.nemesis.fault.Network;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ClockReading;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.raft.Addresses;
import dev.ordeal.node.rpc.ServiceClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The contract of all clusters. The nodes are the real service. One cluster of three nodes is shared by all tests that do not
/// change it.
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ClusterContract extends NodeLifeContract {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final NodeId N4 = new NodeId("n4");
    private static final long SECOND = 1_000_000_000;
    private static final long CLOCK_LATENESS = SECOND / 10;

    /// A node reads its two clocks one after the other, so their difference is never exact.
    private static final long READING_ERROR = SECOND / 200;

    /// The time for probing six links one after the other, each for 300 ms.
    private static final Duration ONE_BY_ONE = Duration.ofMillis(1_800);

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Fault FLIP = new Disk(DiskFailure.FLIP);
    private static final Fault DUPLICATE = new Network(Impairment.DUPLICATE);

    private Path folder;

    private final EventLoop loop = new EventLoop();
    private final List<Injection> struck = new ArrayList<>();
    private LiveCluster cluster;

    /// The processes or containers of the cluster with this folder, from the operating system or the engine.
    protected abstract List<String> remains(Path directory);

    /// The service that the nodes run.
    protected abstract OrdealRaft system();

    @BeforeAll
    void startTheClusterThatTheTestsShare(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path forAllTests) {
        folder = forAllTests;
        ClusterSpec spec = new ClusterSpec(3, folder.resolve("shared"), system());
        spec = clocks() ? spec.withClocks() : spec;
        cluster = create(disks() ? spec.withDisks() : spec, loop);
        loop.runUntil(cluster.start());
    }

    @AfterEach
    void healWhatATestLeft() {
        for (Injection injection : List.copyOf(struck)) {
            heal(injection);
        }
    }

    @AfterAll
    void closeTheClusterThatTheTestsShare() {
        cluster.close();
        assertThat(remains(folder.resolve("shared"))).isEmpty();
    }

    @Test
    void everyNodeSaysHowItIsAndSoonOneOfThemLeads() {
        assertThat(statusOfAll().keySet()).containsExactly(N1, N2, N3);
        NodeId leader = awaitLeader(Set.of());
        await(
                "all follow " + leader,
                () ->
                        status().values().stream()
                                .allMatch(s -> s.leader().equals(Optional.of(leader))));
    }

    /// The impairments that links between nodes of this kind can have.
    protected abstract Set<Impairment> troubles();

    /// Whether clocks can be set here.
    protected abstract boolean clocks();

    /// Whether each node can have a disk of its own here.
    private static boolean disks() {
        return LoopDisk.whyNot().isEmpty();
    }

    /// The faults that leave the cluster unchanged and need no clients: all of them at night, otherwise one of each group that
    /// needs the same controls.
    List<Fault> faults() {
        Set<String> asked = new HashSet<>();
        return Faults.all().stream()
                .filter(this::canBeDoneToRealNodes)
                .filter(fault -> !fault.needs().contains(Control.DAMAGE_FILES))
                .filter(fault -> !fault.needs().contains(Control.REPLACE_DISK))
                // Its two steps work only together, and the test takes one at a time.
                .filter(fault -> !fault.needs().contains(Control.NO_ROUTE))
                .filter(fault -> !fault.equals(FLIP) && !fault.equals(DUPLICATE))
                .filter(fault -> Boolean.getBoolean("ordeal.nightly") || asked.add(verb(fault)))
                .toList();
    }

    /// The fault chooses its nodes; the cluster does not.
    private static String verb(Fault fault) {
        return Set.of("network", "membership", "disk").contains(fault.kind())
                ? fault.toString()
                : fault.kind();
    }

    private boolean canBeDoneToRealNodes(Fault fault) {
        return controls().containsAll(fault.needs());
    }

    private Set<Control> controls() {
        Set<Control> controls =
                EnumSet.of(
                        Control.CUT,
                        Control.KILL,
                        Control.STOP,
                        Control.PAUSE,
                        Control.LEADER,
                        Control.DAMAGE_DISK,
                        Control.DAMAGE_FILES,
                        Control.MEMBERSHIP,
                        Control.TRANSFER,
                        Control.REPLACE_DISK,
                        Control.STEPS,
                        Control.ELECTION_TIMEOUT,
                        Control.REPEAT);
        if (clocks()) {
            controls.addAll(Set.of(Control.CLOCK, Control.WALL_CLOCK));
        }
        if (disks()) {
            controls.addAll(
                    Set.of(Control.POWER, Control.FILL_DISK, Control.FAIL_SYNC, Control.SLOW_DISK));
        }
        if (troubles().contains(Impairment.LOSSY)) {
            controls.add(Control.NO_ROUTE);
        }
        for (Impairment impairment : troubles()) {
            controls.addAll(new Network(impairment).needs());
        }
        return controls;
    }

    @Test
    void whatCannotBeDoneToRealNodesIsTurnedDownWithAWayOut() {
        List<Fault> others =
                Faults.all().stream()
                        .filter(fault -> !canBeDoneToRealNodes(fault))
                        // The service lacks it, on every cluster.
                        .filter(fault -> !fault.needs().contains(Control.DEMOTION))
                        .toList();
        assumeFalse(others.isEmpty(), "everything can be done to these nodes");
        for (Fault fault : others) {
            assertThat(cluster.whyUnsupported(fault))
                    .as(fault.toString())
                    .hasValueSatisfying(why ->
                            assertThat(why)
                                    .containsPattern("use .*--cluster (sim|netns|virtual)$"));
        }
    }

    @ParameterizedTest
    @MethodSource("faults")
    void everyFaultIsEffectiveWhileItLastsAndNoLongerAfterwards(Fault fault) {
        assertThat(cluster.whyUnsupported(fault)).isEmpty();
        Course course =
                fault.aim(
                                cluster.nodes(),
                                Optional.of(awaitLeader(Set.of())),
                                new SplittableRandom(7))
                        .orElseThrow();
        for (Course.Step step : course.steps()) {
            strike(step.injection());
            expectEffect(step.injection());
            heal(step.injection());
            expectHealed(step.injection());
        }
    }

    @Test
    void aProbeSaysSoWhenNothingIsInForce() {
        Injection cut = alone(N1);
        // Nodes without recent messages may first have to connect again.
        expectHealed(cut);
        assertThat(probe(cut, true))
                .satisfies(probe -> assertThat(probe.asExpected()).isFalse())
                .satisfies(probe ->
                        assertThat(probe.evidence())
                                .startsWith("unexpected: ping answered: n1→n2"));
        assertThat(probe(new Killed(Set.of(N2)), true))
                .satisfies(probe -> assertThat(probe.asExpected()).isFalse())
                .satisfies(probe -> assertThat(probe.evidence()).contains("runs and answers: n2"));
        assertThat(probe(new Paused(Set.of(N2)), true))
                .satisfies(probe -> assertThat(probe.asExpected()).isFalse())
                .satisfies(probe -> assertThat(probe.evidence()).contains("runs and answers: n2"));
    }

    @Test
    void aLookSaysSoWhenSomethingHurtsThatShouldNot() {
        for (Injection injection :
                List.of(alone(N1), new Killed(Set.of(N1)), new Paused(Set.of(N1)))) {
            strike(injection);
            ProbeResult probe = probe(injection, false);
            assertThat(probe.asExpected()).as(probe.evidence()).isFalse();
            heal(injection);
        }
    }

    @Test
    void aLinkCutOneWayCarriesTheOtherWay() {
        Injection deaf = new Cut(Set.of(new Link(N2, N1), new Link(N3, N1)));
        // Over existing connections, because new ones need both directions.
        expectHealed(deaf);
        strike(deaf);
        ProbeResult probe = expectEffect(deaf);
        if (carriesWithoutAcknowledgement()) {
            assertThat(probe.evidence())
                    .contains("ping seen but not answered within 300 ms: n1→n2, n1→n3")
                    .contains("ping neither seen nor answered within 300 ms: n2→n1, n3→n1");
        } else {
            assertThat(probe.evidence())
                    .contains("ping neither seen nor answered within 300 ms: ")
                    .contains("n2→n1, n3→n1")
                    .doesNotContain("ping answered");
        }
        heal(deaf);
        expectHealed(deaf);
    }

    @Test
    void aHealIsConfirmedAlthoughAnotherCutEndsDuringItsProbe() {
        Injection forth = new Cut(Set.of(new Link(N2, N3)));
        Injection back = new Cut(Set.of(new Link(N3, N2)));
        strike(forth);
        strike(back);
        heal(forth);

        CompletableFuture<ProbeResult> probing = cluster.probe(forth, false);
        heal(back);

        ProbeResult probe = loop.runUntil(probing);
        assertThat(probe.asExpected()).as(probe.evidence()).isTrue();
        expectHealed(back);
    }

    /// Whether data from a node arrives if no acknowledgement returns. TCP sends nothing new after its retransmission time-out of
    /// 200 ms, so with real packets it depends on the speed of the machine whether a ping is earlier.
    protected boolean carriesWithoutAcknowledgement() {
        return true;
    }

    @Test
    void manyLinksAreProbedAtOnce() {
        Injection everyLink =
                new Cut(
                        Set.of(
                                new Link(N1, N2),
                                new Link(N2, N1),
                                new Link(N1, N3),
                                new Link(N3, N1),
                                new Link(N2, N3),
                                new Link(N3, N2)));
        strike(everyLink);
        // The fastest of several attempts, because a busy machine adds delays that do not come from
        // the probe.
        Duration quickest = Duration.ofDays(1);
        for (int i = 0; i < 5 && quickest.compareTo(ONE_BY_ONE) >= 0; i++) {
            long began = System.nanoTime();
            expectEffect(everyLink);
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            quickest = took.compareTo(quickest) < 0 ? took : quickest;
        }
        assertThat(quickest).isLessThan(ONE_BY_ONE);
    }

    @Test
    void aLeaderThatIsAloneIsReplacedAndComesBackAsAFollower() {
        NodeId leader = awaitLeader(Set.of());
        long term = of(statusOfAll(), leader).term();
        Injection cut = alone(leader);
        strike(cut);
        NodeId next = awaitLeader(Set.of(leader));
        assertThat(of(statusOfAll(), next).term()).isGreaterThan(term);
        heal(cut);
        await(
                leader + " follows a leader of a later term",
                () -> {
                    NodeStatus back = status().get(leader);
                    return back != null && back.term() > term && back.leader().isPresent();
                });
    }

    /// Which injections are in force on a node is decided by what all kinds share. So processes are asked everything, and the others
    /// one of these; at night all.
    @TestFactory
    Stream<DynamicTest> injectionsThatOverlap() {
        Map<String, Executable> overlaps = new LinkedHashMap<>();
        overlaps.put(
                "overlappingInjectionsHoldUntilTheLastOfThemIsLifted",
                this::overlappingInjectionsHoldUntilTheLastOfThemIsLifted);
        overlaps.put(
                "deathOutranksStandingStillAndTheNodeComesBackAsTheRestAsks",
                this::deathOutranksStandingStillAndTheNodeComesBackAsTheRestAsks);
        overlaps.put(
                "aNodeKilledWhileItIsCutOffComesBackCutOff",
                this::aNodeKilledWhileItIsCutOffComesBackCutOff);
        overlaps.put(
                "aCutMadeWhileANodeIsDeadHoldsWhenItComesBack",
                this::aCutMadeWhileANodeIsDeadHoldsWhenItComesBack);
        overlaps.put(
                "strikingTwiceIsStrikingOnceAndHealingTwiceIsHealingOnce",
                this::strikingTwiceIsStrikingOnceAndHealingTwiceIsHealingOnce);
        if (clocks()) {
            overlaps.put(
                    "aClockCanBeSetWrongAndRightWhileItsNodeIsDead",
                    this::aClockCanBeSetWrongAndRightWhileItsNodeIsDead);
        }
        overlaps.put(
                "aNodeThatWasRemovedAndThenKilledComesBackAsAMember",
                this::aNodeThatWasRemovedAndThenKilledComesBackAsAMember);
        return overlaps.entrySet().stream()
                .limit(asksEverything() ? overlaps.size() : 1)
                .map(overlap ->
                        DynamicTest.dynamicTest(
                                overlap.getKey(),
                                () -> {
                                    try {
                                        overlap.getValue().execute();
                                    } finally {
                                        healWhatATestLeft();
                                    }
                                }));
    }

    protected boolean asksEverything() {
        return Boolean.getBoolean("ordeal.nightly");
    }

    private void overlappingInjectionsHoldUntilTheLastOfThemIsLifted() {
        Injection alone = alone(N1);
        Injection oneLink = new Cut(Set.of(new Link(N1, N2), new Link(N2, N3)));
        Injection paused = new Paused(Set.of(N3));
        strike(alone);
        strike(oneLink);
        strike(paused);
        heal(alone);
        // n2→n3 cannot be probed while n3 is paused, but n1→n2 can.
        assertThat(expectEffect(oneLink).evidence())
                .contains("ping neither seen nor answered within 300 ms: n1→n2");
        expectEffect(paused);
        heal(paused);
        expectHealed(paused);
        assertThat(expectEffect(oneLink).evidence())
                .contains("n1→n2", "n2→n3")
                .doesNotContain("not probed");
        heal(oneLink);
        expectHealed(oneLink);
        expectHealed(alone);
    }

    private void deathOutranksStandingStillAndTheNodeComesBackAsTheRestAsks() {
        Injection paused = new Paused(Set.of(N2, N3));
        Injection killed = new Killed(Set.of(N2));
        strike(paused);
        strike(killed);
        expectEffect(killed);
        assertThat(probe(paused, true).asExpected()).isFalse();
        heal(killed);
        expectEffect(paused);
        heal(paused);
        expectHealed(paused);
    }

    private void aNodeKilledWhileItIsCutOffComesBackCutOff() {
        Injection alone = alone(N2);
        Injection killed = new Killed(Set.of(N2));
        strike(alone);
        strike(killed);
        expectEffect(killed);
        heal(killed);
        expectHealed(killed);
        expectEffect(alone);
        heal(alone);
        expectHealed(alone);
    }

    private void aCutMadeWhileANodeIsDeadHoldsWhenItComesBack() {
        Injection alone = alone(N2);
        Injection killed = new Killed(Set.of(N1, N2));
        strike(killed);
        strike(alone);
        heal(killed);
        expectEffect(alone);
        heal(alone);
        expectHealed(alone);
    }

    private void strikingTwiceIsStrikingOnceAndHealingTwiceIsHealingOnce() {
        Injection killed = new Killed(Set.of(N3));
        strike(killed);
        strike(killed);
        heal(killed);
        expectHealed(killed);
        heal(killed);
        expectHealed(killed);
        heal(alone(N1));
        expectHealed(alone(N1));
    }

    @Test
    void killedNodesComeBackWithTheirDataAsTheNextIncarnation() {
        awaitLeader(Set.of());
        Map<NodeId, NodeStatus> before = statusOfAll();
        Injection all = new Killed(Set.of(N1, N2, N3));
        strike(all);
        assertThat(status()).isEmpty();
        heal(all);
        Map<NodeId, NodeStatus> after = statusOfAll();
        for (NodeId node : cluster.nodes()) {
            assertThat(of(after, node).incarnation()).isEqualTo(of(before, node).incarnation() + 1);
            assertThat(of(after, node).lastIndex())
                    .isGreaterThanOrEqualTo(of(before, node).lastIndex());
            assertThat(of(after, node).term()).isGreaterThanOrEqualTo(of(before, node).term());
        }
        awaitLeader(Set.of());
    }

    @ParameterizedTest
    @EnumSource(ClockError.class)
    void onlyTheWallClockFollowsAFaultOfTheClock(ClockError error) {
        assumeTrue(clocks());
        awaitLeader(Set.of());
        Injection.ClockSkew injection =
                new Injection.ClockSkew(error, 50, new TreeSet<>(Set.of(N2)));
        long beforeReading = loop.nanos();
        ClockReading before = clock(N2);
        long beforeStrike = loop.nanos();
        strike(injection);
        long struck = loop.nanos();
        await(
                "the clock of n2 is as wrong as it should be after a second",
                () -> {
                    long asked = loop.nanos();
                    ClockReading now = clock(N2);
                    long answered = loop.nanos();
                    long elapsed = now.monotonicNanos() - before.monotonicNanos();
                    assertThat(elapsed).isBetween(asked - beforeStrike, answered - beforeReading);
                    // It was set some time before it was read, which can be long on a busy machine.
                    List<Long> bounds =
                            Stream.of(asked - struck - CLOCK_LATENESS, answered - beforeStrike)
                                    .map(injection::aheadNanos)
                                    .sorted()
                                    .toList();
                    long gained = now.wallGainedNanos(before);
                    return asked - struck > SECOND
                            && gained >= bounds.getFirst() - READING_ERROR
                            && gained <= bounds.getLast() + READING_ERROR;
                });
        awaitLeader(Set.of());
        heal(injection);
        await(
                "the clock of n2 is right again",
                () -> Math.abs(clock(N2).wallGainedNanos(before)) <= CLOCK_LATENESS);
        assertThat(statusOfAll().keySet()).containsExactly(N1, N2, N3);
    }

    private void aClockCanBeSetWrongAndRightWhileItsNodeIsDead() {
        Injection killed = new Killed(Set.of(N2));
        Injection wrong =
                new Injection.ClockSkew(ClockError.JUMP, 100, new TreeSet<>(Set.of(N2, N3)));
        strike(killed);
        strike(wrong);
        assertThat(expectEffect(wrong).evidence())
                .contains(
                        "later than it is: n3", "not probed, another fault is in force on it: n2");
        heal(killed);
        expectEffect(wrong);
        strike(killed);
        heal(wrong);
        heal(killed);
        expectHealed(wrong);
    }

    private ClockReading clock(NodeId node) {
        try {
            return system().clock(cluster.placement(node), Duration.ofSeconds(10));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// It receives the entries that it missed before it votes again.
    private void aNodeThatWasRemovedAndThenKilledComesBackAsAMember() {
        Injection removed =
                new Injection.Reconfigured(MembershipChange.REMOVE_ONE, new TreeSet<>(Set.of(N3)));
        Injection killed = new Killed(Set.of(N3));
        strike(removed);
        assertThat(expectEffect(removed).evidence())
                .contains("is the leader, with the voters [n1, n2]");
        strike(killed);
        heal(killed);
        expectHealed(killed);
        assertThat(expectEffect(removed).evidence())
                .contains("is the leader, with the voters [n1, n2]");
        heal(removed);
        expectHealed(removed);
        await("n3 knows that it votes", () -> of(statusOfAll(), N3).voters().contains(N3));
    }

    /// It is isolated before it starts, so it cannot become a member. After it has become one, its links can be cut in both
    /// directions, like those of the first nodes.
    @Test
    void aNodeThatJoinsIsHurtAndHealedLikeTheFirstAndItsProcessEndsWhenItLeaves() {
        NodeId leader = awaitLeader(Set.of());
        Injection alone = alone(N4, List.of(N1, N2, N3, N4));
        strike(alone);
        loop.runUntil(cluster.join(N4));
        assertThat(cluster.nodes()).containsExactly(N1, N2, N3, N4);
        CompletableFuture<Response> added =
                administer(
                        leader,
                        new AdminRequest.AddMember(
                                N4.name(), new Addresses(cluster.peerAddress(N4).toString(), "")));
        await(
                "all know where n4 is, and do not reach it",
                () ->
                        probe(alone, true)
                                .evidence()
                                .contains(
                                        "ping neither seen nor answered within 300 ms: n1→n4, n2→n4, n3→n4"));
        assertThat(added).isNotDone();
        heal(alone);
        await("n4 is a member", added::isDone);
        assertThat(added.join()).isInstanceOf(Response.Done.class);
        expectHealed(alone);

        strike(alone);
        expectEffect(alone);
        Injection killed = new Killed(Set.of(N4));
        strike(killed);
        expectEffect(killed);
        heal(killed);
        expectEffect(alone);
        heal(alone);
        expectHealed(alone);

        CompletableFuture<Response> removed =
                administer(awaitLeader(Set.of()), new AdminRequest.RemoveMember(N4.name()));
        await("n4 is no member any more", removed::isDone);
        assertThat(removed.join()).isInstanceOf(Response.Done.class);
        assertThat(probe(killed, false).asExpected()).as("n4 still runs").isTrue();
        loop.runUntil(cluster.leave(N4));
        assertThat(probe(killed, true).asExpected()).as("n4 has ended").isTrue();
        assertThat(cluster.nodes()).containsExactly(N1, N2, N3);
    }

    private CompletableFuture<Response> administer(NodeId node, AdminRequest request) {
        Address address = cluster.clientAddress(node);
        ServiceClient client = new ServiceClient(address.host(), address.port());
        CompletableFuture<Response> answer = new CompletableFuture<>();
        client.administer(request, Duration.ofSeconds(60), answer::complete);
        return answer.whenComplete((response, failure) -> client.close());
    }

    @Test
    void whatClientsSendTwiceIsDoneOnce() {
        assertThat(cluster.whyUnsupported(DUPLICATE)).isEmpty();
        Injection injection =
                DUPLICATE
                        .aim(cluster.nodes(), Optional.empty(), new SplittableRandom(7))
                        .orElseThrow()
                        .steps()
                        .getFirst()
                        .injection();
        awaitLeader(Set.of());
        try (Appender appender = new Appender()) {
            appender.append();
            strike(injection);
            ProbeResult probe;
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            do {
                CompletableFuture<ProbeResult> probing = cluster.probe(injection, true);
                while (!probing.isDone()) {
                    appender.append();
                }
                probe = probing.join();
                assertThat(System.nanoTime()).as(probe.evidence()).isLessThan(deadline);
            } while (!probe.asExpected());
            heal(injection);
            expectHealed(injection);
            appender.append();
            assertThat(appender.acknowledged).hasSizeGreaterThan(2);
            await("the list can be read", appender::hasEachElementOnce);
        }
    }

    /// Appends numbers to a list, one after the other. While leadership changes, a response may be missing. Then, as in a run, its
    /// session ends and the next process continues.
    private final class Appender implements AutoCloseable {
        private final List<String> acknowledged = new ArrayList<>();
        private long process = 77;
        private Connection client = cluster.connect(N1, process);
        private int last;

        void append() {
            String element = Integer.toString(++last);
            if (done(Operation.append("twice", element)) instanceof Completion.Ok) {
                acknowledged.add(element);
            }
        }

        private Completion done(Operation operation) {
            Completion completion = call(client, operation);
            if (!(completion instanceof Completion.Ok)) {
                client.close();
                client = cluster.connect(N1, ++process);
            }
            return completion;
        }

        boolean hasEachElementOnce() {
            if (!(done(Operation.read("twice")) instanceof Completion.Ok ok
                    && ok.seen() instanceof Result.Value(List<?> list))) {
                return false;
            }
            assertThat(list.stream().map(String::valueOf))
                    .doesNotHaveDuplicates()
                    .containsSubsequence(acknowledged);
            return true;
        }

        @Override
        public void close() {
            client.close();
        }
    }

    private Completion call(Connection client, Operation operation) {
        CompletableFuture<Completion> answer = new CompletableFuture<>();
        client.call(
                operation,
                Duration.ofSeconds(20),
                completion -> loop.after(0, () -> answer.complete(completion)));
        return loop.runUntil(answer);
    }

    /// A minority can be lost: one of three nodes. The others return, whatever happens to their disks.
    @Test
    void aNodeWhoseDiskChangedStaysDownAndTheOthersGoOn() {
        try (LiveCluster own =
                create(new ClusterSpec(3, folder.resolve("damaged"), system(), 7), loop)) {
            loop.runUntil(own.start());
            Injection first = flip(N2);
            loop.runUntil(own.strike(first));
            ProbeResult struck = loop.runUntil(own.probe(first, true));
            assertThat(struck.asExpected()).as(struck.evidence()).isTrue();
            assertThat(struck.evidence()).contains("of n2 has changed");
            assertThat(own.lost()).isEmpty();
            loop.runUntil(own.heal(first));
            ProbeResult healed = loop.runUntil(own.probe(first, false));
            assertThat(healed.asExpected()).as(healed.evidence()).isTrue();
            assertThat(healed.evidence())
                    .as(struck.evidence())
                    .contains("n2 stays down: exit code 3, ");
            assertThat(own.lost()).containsExactly(N2);

            Injection second = flip(N3);
            loop.runUntil(own.strike(second));
            assertThat(loop.runUntil(own.probe(second, true)))
                    .satisfies(probe -> assertThat(probe.asExpected()).isFalse())
                    .satisfies(probe ->
                            assertThat(probe.evidence()).endsWith("no bit of them has changed"));
            loop.runUntil(own.heal(second));
            Injection all = new Killed(Set.of(N1, N2, N3));
            loop.runUntil(own.strike(all));
            loop.runUntil(own.heal(all));
            assertThat(loop.runUntil(own.probe(all, false)))
                    .satisfies(
                            probe -> assertThat(probe.asExpected()).as(probe.evidence()).isTrue());
            assertThat(own.lost()).containsExactly(N2);
            assertThat(loop.runUntil(own.status()).keySet()).containsExactly(N1, N3);
        }
    }

    private static Injection flip(NodeId node) {
        return new Injection.DiskFailed(DiskFailure.FLIP, 1, new TreeSet<>(Set.of(node)));
    }

    @Test
    void aClosedClusterLeavesItsFilesAndNothingElse() throws IOException {
        Path directory = folder.resolve("closed");
        Cluster closed = create(new ClusterSpec(3, directory, system()), loop);
        loop.runUntil(closed.start());
        assertThat(remains(directory)).hasSizeGreaterThanOrEqualTo(3);
        loop.runUntil(closed.strike(new Paused(Set.of(N1))));
        loop.runUntil(closed.strike(new Killed(Set.of(N2))));
        closed.close();
        assertThat(remains(directory)).isEmpty();
        for (NodeId node : closed.nodes()) {
            Path left = closed.nodeDirectory(node);
            assertThat(left).isEqualTo(directory.resolve(node.name()));
            assertThat(Files.readString(left.resolve("events.jsonl"))).contains("\"started\"");
            assertThat(left.resolve("applied.jsonl")).exists();
            assertThat(Files.readString(left.resolve("node.log"))).contains("ready " + node);
            assertThat(left.resolve("data")).isNotEmptyDirectory();
        }
    }

    @Test
    void aClusterClosedWhileItStartsLeavesNothing() {
        Path directory = folder.resolve("hasty");
        Cluster hasty = create(new ClusterSpec(3, directory, system()), loop);
        CompletableFuture<Void> started = hasty.start();
        await("something runs", () -> !remains(directory).isEmpty() || started.isDone());
        hasty.close();
        assertThat(remains(directory)).isEmpty();
    }

    @Test
    void whenTheToolIsKilledItsNodesDoNotOutliveIt() throws IOException {
        Path directory = folder.resolve("orphans");
        Process tool = toolWithACluster(directory);
        assertThat(remains(directory)).hasSizeGreaterThanOrEqualTo(3);
        tool.destroyForcibly();
        await("nothing is left of the killed tool's cluster", () -> remains(directory).isEmpty());
    }

    /// For clusters with a watchdog. After the others, the kernel cleans up.
    protected final void assertThatTheNextStartCleansUpAfterToolAndWatchdog() throws IOException {
        Path directory = folder.resolve("left");
        Process tool = toolWithACluster(directory);
        Map<Long, String> commandLines = commandLines();
        List<ProcessHandle> watchdogs =
                tool.children()
                        .filter(child ->
                                commandLines
                                        .getOrDefault(child.pid(), "")
                                        .matches(".*\\.(ChildProcesses|LabelledResources) .*"))
                        .toList();
        assertThat(watchdogs).hasSize(1);
        watchdogs.forEach(ProcessHandle::destroyForcibly);
        watchdogs.forEach(watchdog -> watchdog.onExit().join());
        tool.destroyForcibly().onExit().join();
        assertThat(remains(directory)).hasSizeGreaterThanOrEqualTo(3);
        try (Cluster next = create(new ClusterSpec(1, folder.resolve("next"), system()), loop)) {
            loop.runUntil(next.start());
            assertThat(remains(directory)).isEmpty();
        }
    }

    /// The main class of a process that starts a cluster of this kind in the folder that is its argument, pauses n1, isolates n2,
    /// prints `up`, and waits until it is killed.
    protected abstract Class<?> tool();

    /// The code of such a main class.
    protected static void holdACluster(ClusterContract kind, Path directory) {
        EventLoop loop = new EventLoop();
        Cluster cluster = kind.create(new ClusterSpec(3, directory, kind.system()), loop);
        loop.runUntil(cluster.start());
        loop.runUntil(cluster.strike(new Paused(Set.of(N1))));
        loop.runUntil(cluster.strike(new Cut(Set.of(new Link(N2, N3), new Link(N3, N2)))));
        System.out.println("up");
        loop.run();
    }

    /// Runs the main class of such a tool.
    protected static Process start(Class<?> tool, Path directory, Path log) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of("-Dordeal.home=" + System.getProperty("ordeal.home", "")));
        command.addAll(
                List.of(
                        "-cp",
                        System.getProperty("java.class.path"),
                        tool.getName(),
                        directory.toString()));
        return new ProcessBuilder(command).redirectError(log.toFile()).start();
    }

    private Process toolWithACluster(Path directory) throws IOException {
        Path log = folder.resolve(directory.getFileName() + ".log");
        Process tool = start(tool(), directory, log);
        BufferedReader output = tool.inputReader();
        for (String line = output.readLine(); ; line = output.readLine()) {
            assertThat(line)
                    .as(() -> "the tool ended before it was up: " + contents(log))
                    .isNotNull();
            if (line.equals("up")) {
                return tool;
            }
        }
    }

    /// The command lines of all processes on this machine, by process id. The JDK reports only short ones.
    protected static Map<Long, String> commandLines() {
        Map<Long, String> commandLines = new TreeMap<>();
        try {
            Process ps = new ProcessBuilder("ps", "axww", "-o", "pid=,args=").start();
            for (String line : ps.inputReader().lines().map(String::strip).toList()) {
                int space = line.indexOf(' ');
                commandLines.put(
                        Long.parseLong(line.substring(0, space)), line.substring(space + 1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return commandLines;
    }

    private static String contents(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static Injection alone(NodeId node) {
        return alone(node, List.of(N1, N2, N3));
    }

    private static Injection alone(NodeId node, List<NodeId> all) {
        List<Link> links = new ArrayList<>();
        for (NodeId other : all) {
            if (!other.equals(node)) {
                links.add(new Link(node, other));
                links.add(new Link(other, node));
            }
        }
        return new Cut(links);
    }

    private void strike(Injection injection) {
        struck.add(injection);
        loop.runUntil(cluster.strike(injection));
    }

    private void heal(Injection injection) {
        loop.runUntil(cluster.heal(injection));
        struck.removeIf(injection::equals);
    }

    /// Faults that take something away are in force as soon as they are injected. Slow or wrong behaviour shows only after some
    /// activity of the nodes, which can take longer than one probe on a busy machine.
    private ProbeResult expectEffect(Injection injection) {
        ProbeResult probe = probe(injection, true);
        boolean atOnce =
                injection instanceof Cut
                        || injection instanceof Killed
                        || injection instanceof Paused;
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!atOnce && !probe.asExpected() && System.nanoTime() < deadline) {
            probe = probe(injection, true);
        }
        assertThat(probe.asExpected()).as(injection + ": " + probe.evidence()).isTrue();
        return probe;
    }

    /// A link may need several probes until it works again, because TCP repeats lost data at increasing intervals.
    private void expectHealed(Injection injection) {
        ProbeResult probe = probe(injection, false);
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!probe.asExpected() && System.nanoTime() < deadline) {
            probe = probe(injection, false);
        }
        assertThat(probe.asExpected())
                .as("%s has healed: %s", injection, probe.evidence())
                .isTrue();
        assertThat(probe.evidence()).isNotEmpty();
    }

    private ProbeResult probe(Injection injection, boolean expectEffect) {
        return loop.runUntil(cluster.probe(injection, expectEffect));
    }

    private Map<NodeId, NodeStatus> status() {
        return loop.runUntil(cluster.status());
    }

    /// The status of every node. A busy one may not answer the first time.
    private Map<NodeId, NodeStatus> statusOfAll() {
        List<Map<NodeId, NodeStatus>> seen = new ArrayList<>();
        await(
                "every node answers",
                () -> {
                    seen.add(status());
                    return seen.getLast().keySet().containsAll(cluster.nodes());
                });
        return seen.getLast();
    }

    private static NodeStatus of(Map<NodeId, NodeStatus> status, NodeId node) {
        return Objects.requireNonNull(status.get(node), () -> node + " is not in " + status);
    }

    /// Waits for a leader that a majority follows, and that is not one of `not`.
    private NodeId awaitLeader(Set<NodeId> not) {
        List<NodeId> leaders = new ArrayList<>();
        await(
                "a leader other than " + not,
                () -> {
                    Map<NodeId, NodeStatus> status = status();
                    status.values().stream()
                            .filter(NodeStatus::leads)
                            .map(NodeStatus::node)
                            .filter(node -> !not.contains(node))
                            .filter(node ->
                                    status.values().stream()
                                                    .filter(s ->
                                                            s.leader().equals(Optional.of(node)))
                                                    .count()
                                            >= 2)
                            .forEach(leaders::add);
                    return !leaders.isEmpty();
                });
        return leaders.getFirst();
    }

    protected final void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime())
                    .as("waited 60 s, and not yet: " + what)
                    .isLessThan(deadline);
            CompletableFuture<Boolean> aMoment = new CompletableFuture<>();
            loop.after(20_000_000, () -> aMoment.complete(true));
            loop.runUntil(aMoment);
        }
    }
}
