package dev.ordeal.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Injection.Cut;
import dev.ordeal.nemesis.fault.Injection.Killed;
import dev.ordeal.nemesis.fault.Injection.Paused;
import dev.ordeal.nemesis.fault.Partition.Shape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InjectionTest {
    private static final int SEEDS = 50;

    @ParameterizedTest
    @CsvSource({
        // Links cut in a cluster of 1, 2, 3, 4, 5, 6, 7 nodes.
        "ONE,           0, 2, 4, 6,  8, 10, 12",
        "LEADER,        0, 2, 4, 6,  8, 10, 12",
        "HALVES,        0, 2, 4, 8, 12, 18, 24",
        "MAJORITY_RING, 0, 0, 2, 4, 10,  6, 14",
        "ONE_WAY,       0, 1, 2, 3,  4,  5,  6",
    })
    void aPartitionCutsAsManyLinksAsItsShapeSays(
            Shape shape, int of1, int of2, int of3, int of4, int of5, int of6, int of7) {
        List<Integer> expected = List.of(of1, of2, of3, of4, of5, of6, of7);
        for (int size = 1; size <= 7; size++) {
            int links = expected.get(size - 1);
            forEverySeed(
                    new Partition(shape),
                    size,
                    injection ->
                            assertThat(injection.map(w -> ((Cut) w).links().size()).orElse(0))
                                    .isEqualTo(links));
        }
    }

    @ParameterizedTest
    @CsvSource({
        // Victims in a cluster of 1, 2, 3, 4, 5, 6, 7 nodes.
        "ONE,      1, 1, 1, 1, 1, 1, 1",
        "LEADER,   1, 1, 1, 1, 1, 1, 1",
        "MINORITY, 0, 0, 1, 1, 2, 2, 3",
        "ALL,      1, 2, 3, 4, 5, 6, 7",
    })
    void aKillHitsAsManyAsItsTargetSays(
            Target target, int of1, int of2, int of3, int of4, int of5, int of6, int of7) {
        List<Integer> expected = List.of(of1, of2, of3, of4, of5, of6, of7);
        for (int size = 1; size <= 7; size++) {
            int victims = expected.get(size - 1);
            forEverySeed(
                    new Kill(target),
                    size,
                    injection ->
                            assertThat(injection.map(w -> ((Killed) w).nodes().size()).orElse(0))
                                    .isEqualTo(victims));
        }
    }

    @Test
    void theLeaderIsHitWhenTheLeaderIsAskedFor() {
        List<NodeId> nodes = nodes(5);
        NodeId n2 = nodes.get(1);
        assertThat(resolve(new Kill(Target.LEADER), nodes, Optional.of(n2), 1))
                .contains(new Killed(Set.of(n2)));
        assertThat(resolve(new Pause(Target.LEADER), nodes, Optional.of(n2), 1))
                .contains(new Paused(Set.of(n2)));
        assertThat(resolve(new Partition(Shape.LEADER), nodes, Optional.of(n2), 1))
                .hasValueSatisfying(injection ->
                        assertThat(((Cut) injection).links())
                                .hasSize(8)
                                .allMatch(l -> l.from().equals(n2) || l.to().equals(n2)));
    }

    @Test
    void aPartitionOfAFollowerLeavesTheLeaderItsMajority() {
        NodeId leader = new NodeId("n2");
        Set<NodeId> isolated = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Injection cut =
                    resolve(new Partition(Shape.FOLLOWER), nodes(3), Optional.of(leader), seed)
                            .orElseThrow();
            nodes(3).stream().filter(cut::centresOn).forEach(isolated::add);
        }

        assertThat(isolated).containsExactlyInAnyOrder(new NodeId("n1"), new NodeId("n3"));
    }

    @Test
    void aFollowerIsAnyNodeButTheLeader() {
        Set<NodeId> hit = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            resolve(new Kill(Target.FOLLOWER), nodes(3), Optional.of(new NodeId("n2")), seed)
                    .ifPresent(killed -> hit.addAll(killed.nodes()));
        }

        assertThat(hit).containsExactlyInAnyOrder(new NodeId("n1"), new NodeId("n3"));
        assertThat(resolve(new Kill(Target.FOLLOWER), nodes(3), Optional.empty(), 1)).isEmpty();
    }

    @Test
    void aBridgeReachesBothHalves() {
        Injection cut =
                resolve(new Partition(Partition.Shape.BRIDGE), nodes(5), Optional.empty(), 1)
                        .orElseThrow();

        assertThat(((Injection.Cut) cut).links()).hasSize(8);
        assertThat(cut.touched()).hasSize(4);
    }

    @Test
    void withoutAKnownLeaderNobodyIsHitInItsPlace() {
        List<Fault> atTheLeader = Faults.all().stream().filter(Fault::aimsAtTheLeader).toList();
        assertThat(atTheLeader).hasSize(18);
        for (Fault fault : atTheLeader) {
            assertThat(resolve(fault, nodes(5), Optional.empty(), 1)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7, 8, 9})
    void inAMajorityRingEveryNodeSeesAMajorityButNoTwoTheSame(int size) {
        forEverySeed(
                new Partition(Shape.MAJORITY_RING),
                size,
                injection -> {
                    Set<Link> cut = ((Cut) injection.orElseThrow()).links();
                    List<Set<NodeId>> seen = new ArrayList<>();
                    for (NodeId node : nodes(size)) {
                        Set<NodeId> view = new TreeSet<>(nodes(size));
                        cut.stream()
                                .filter(l -> l.from().equals(node))
                                .forEach(l -> view.remove(l.to()));
                        assertThat(view).hasSizeGreaterThan(size / 2);
                        seen.add(view);
                    }
                    assertThat(seen).doesNotHaveDuplicates();
                    assertThat(cut).allMatch(link -> cut.contains(link.reverse()));
                });
    }

    @Test
    void halvesAreTwoGroupsThatTalkAmongThemselvesOnly() {
        forEverySeed(
                new Partition(Shape.HALVES),
                5,
                injection -> {
                    Set<Link> cut = ((Cut) injection.orElseThrow()).links();
                    Set<Set<NodeId>> groups = new HashSet<>();
                    for (NodeId node : nodes(5)) {
                        Set<NodeId> group = new TreeSet<>(nodes(5));
                        cut.stream()
                                .filter(l -> l.from().equals(node))
                                .forEach(l -> group.remove(l.to()));
                        groups.add(group);
                    }
                    assertThat(groups).extracting(Set::size).containsExactlyInAnyOrder(2, 3);
                });
    }

    @Test
    void oneWayIsOneNodeThatEitherHearsNobodyOrIsHeardByNobody() {
        Set<Boolean> deafAndMute = new HashSet<>();
        forEverySeed(
                new Partition(Shape.ONE_WAY),
                4,
                injection -> {
                    Set<Link> cut = ((Cut) injection.orElseThrow()).links();
                    boolean mute = cut.stream().map(Link::from).distinct().count() == 1;
                    boolean deaf = cut.stream().map(Link::to).distinct().count() == 1;
                    assertThat(mute).isNotEqualTo(deaf);
                    deafAndMute.add(deaf);
                });
        assertThat(deafAndMute).containsExactlyInAnyOrder(true, false);
    }

    @ParameterizedTest
    @CsvSource({
        // The fewest and the most that are hit in a cluster of 1, 2, 3, 5 nodes.
        "SLOW, 1, 1, 1, 2, 1, 3, 1, 5",
        "FULL, 1, 1, 0, 0, 1, 1, 1, 2",
        "FLIP, 0, 0, 0, 0, 1, 1, 2, 2",
        "FAIL, 1, 1, 0, 0, 1, 1, 1, 2",
    })
    void aDiskThatTakesNothingMoreOrIsNotWhatItWasIsThatOfAMinorityOrOfTheOnlyNode(
            DiskFailure failure,
            int fewest1,
            int most1,
            int fewest2,
            int most2,
            int fewest3,
            int most3,
            int fewest5,
            int most5) {
        Map<Integer, List<Integer>> expected =
                Map.of(
                        1, List.of(fewest1, most1),
                        2, List.of(fewest2, most2),
                        3, List.of(fewest3, most3),
                        5, List.of(fewest5, most5));
        expected.forEach((size, bounds) -> {
            TreeSet<Integer> hit = new TreeSet<>();
            forEverySeed(
                    new Disk(failure),
                    size,
                    injection -> hit.add(injection.map(w -> w.nodes().size()).orElse(0)));
            assertThat(List.of(hit.first(), hit.last())).isEqualTo(bounds);
        });
    }

    @Test
    void theMembershipOfOneNodeDoesNotChangeAndOneNodeAtLeastStaysAMember() {
        for (MembershipChange change : MembershipChange.values()) {
            forEverySeed(new Membership(change), 1, injection -> assertThat(injection).isEmpty());
            forEverySeed(
                    new Membership(change),
                    4,
                    injection -> assertThat(injection.orElseThrow().nodes()).hasSizeLessThan(4));
        }
        forEverySeed(
                new Membership(MembershipChange.TRANSFER),
                3,
                injection ->
                        assertThat(injection.orElseThrow().nodes())
                                .hasSize(1)
                                .doesNotContain(nodes(3).getFirst()));
    }

    @Test
    void aSlowLinkIsBothWaysBetweenTwoNodesAndFlappingLinksAreThoseOfOne() {
        forEverySeed(
                new Network(Impairment.SLOW_LINK),
                5,
                injection -> {
                    Set<Link> slow = ((Injection.Impaired) injection.orElseThrow()).links();
                    assertThat(slow).hasSize(2).allMatch(link -> slow.contains(link.reverse()));
                });
        forEverySeed(
                new Network(Impairment.FLAPPING),
                5,
                injection ->
                        assertThat(((Injection.Impaired) injection.orElseThrow()).links())
                                .hasSize(8));
    }

    @Test
    void theSameSeedHitsTheSameNodesAndOtherSeedsHitOthers() {
        for (Fault fault : Faults.all()) {
            assertThat(resolve(fault, nodes(5), Optional.of(new NodeId("n3")), 7))
                    .isEqualTo(resolve(fault, nodes(5), Optional.of(new NodeId("n3")), 7));
        }
        Set<Optional<Injection>> victims = new HashSet<>();
        forEverySeed(new Kill(Target.ONE), 5, victims::add);
        assertThat(victims).hasSize(5);
    }

    /// Two of four followers fall behind. When the leader is killed, a majority is running, but needs the node that is behind.
    @ParameterizedTest
    @EnumSource
    void theRollingLaggardLeavesAMajorityAtEveryTime(RollingLaggard.Moment moment) {
        for (int size : new int[] {3, 4, 5, 7}) {
            for (long seed = 0; seed < SEEDS; seed++) {
                NodeId leader = new NodeId("n2");
                Course course =
                        new RollingLaggard(moment)
                                .aim(nodes(size), Optional.of(leader), new SplittableRandom(seed))
                                .orElseThrow();
                assertThat(course.steps().getLast().injection())
                        .isEqualTo(new Killed(List.of(leader)));
                for (int percent = 0; percent < 100; percent++) {
                    int now = percent;
                    long down =
                            course.steps().stream()
                                    .filter(step -> step.from() <= now && now < step.to())
                                    .count();
                    assertThat(down).isLessThanOrEqualTo((size - 1) / 2);
                }
            }
        }
        assertThat(
                        new RollingLaggard(moment)
                                .aim(
                                        nodes(2),
                                        Optional.of(new NodeId("n2")),
                                        new SplittableRandom(1)))
                .isEmpty();
    }

    @Test
    void aCollectorStallsOneNodeSeveralTimesAndLetsItWorkInBetween() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Course course =
                    new GcPause(Target.ONE)
                            .aim(nodes(3), Optional.empty(), new SplittableRandom(seed))
                            .orElseThrow();
            assertThat(course.steps()).hasSizeBetween(2, 4);
            assertThat(course.nodes()).hasSize(1);
            for (int i = 1; i < course.steps().size(); i++) {
                assertThat(course.steps().get(i).from())
                        .isGreaterThan(course.steps().get(i - 1).to());
            }
        }
    }

    private static void forEverySeed(Fault fault, int size, Consumer<Optional<Injection>> check) {
        for (int seed = 0; seed < SEEDS; seed++) {
            check.accept(resolve(fault, nodes(size), Optional.of(nodes(size).getFirst()), seed));
        }
    }

    private static Optional<Injection> resolve(
            Fault fault, List<NodeId> nodes, Optional<NodeId> leader, int seed) {
        return fault.aim(nodes, leader, new SplittableRandom(seed))
                .map(course -> course.steps().getFirst().injection());
    }

    private static List<NodeId> nodes(int size) {
        return IntStream.rangeClosed(1, size).mapToObj(i -> new NodeId("n" + i)).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "FAST, 100, 1000, 9000",
        "FAST, 1, 1000, 90",
        "SLOW, 100, 1000, -900",
        "FREEZE, 1, 1000, -1000",
        "JUMP, 50, 0, 1000",
        "JUMP, 50, 299, 1000",
        "JUMP, 50, 300, 2000",
        "JUMP, 1, 900, 80",
        "BACK, 50, 300, -2000",
        "FAR_AHEAD, 100, 900, 300000",
        "FAR_BACK, 50, 900, -180000"
    })
    void aClockGoesAsFarAstrayAsItsRateAndItsLeapsTakeIt(
            ClockError error, int strength, long lastedMillis, long aheadMillis) {
        Injection.ClockSkew injection =
                new Injection.ClockSkew(error, strength, new TreeSet<>(Set.of(new NodeId("n1"))));
        assertThat(injection.aheadNanos(lastedMillis * 1_000_000))
                .isCloseTo(aheadMillis * 1_000_000, within(1_000L));
    }
}
