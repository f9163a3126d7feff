package dev.ordeal.search.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.workloads.plan.Disruptions;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FaultStrategyTest {
    private static Stream<List<Strike>> draws(FaultStrategy strategy, int nodes) {
        RunSpec calm = Specs.ofRegisters("etcd", nodes);
        RunSpec spec = calm.with(Tolerance.faults(calm));
        EventCatalog events = new EventCatalog();
        events.addOfFailover("log asks for votes");
        events.add("send append <64");
        events.add("send vote <32");
        events.addOfFailover("send vote <32");
        events.addOfFailover("log leads");
        return IntStream.range(0, 30)
                .mapToObj(index ->
                        new Window(
                                spec,
                                0,
                                10_000 * Window.MILLI,
                                1_000 * Window.MILLI,
                                Timing.CALM,
                                null,
                                events,
                                Rng.of(1, index)))
                .map(strategy::strikes);
    }

    private static long mostAtOnce(List<Strike> strikes) {
        return strikes.stream()
                .mapToLong(Strike::atNanos)
                .map(at ->
                        strikes.stream()
                                .filter(it -> it.atNanos() <= at && at <= it.endNanos())
                                .count())
                .max()
                .orElse(0);
    }

    @Test
    void rollingAbsencesOverlapButLeaveAMajority() {
        assertThat(draws(new RollingAbsences(), 5).map(FaultStrategyTest::mostAtOnce))
                .containsOnly(2L);
        assertThat(draws(new RollingAbsences(), 7).map(FaultStrategyTest::mostAtOnce))
                .containsOnly(3L);
    }

    @Test
    void aLearnerLastsThroughItsWindowAndIsCutOffWithAVoterThatWasMadeTheLeader() {
        assertThat(draws(new MemberChanges(), 4))
                .filteredOn(strikes -> strikes.size() > 3)
                .anySatisfy(strikes -> {
                    Strike demotion = strikes.getFirst();
                    Strike transfer = strikes.get(1);
                    Strike cut =
                            strikes.stream()
                                    .filter(it -> it.fault().kind().equals("partition"))
                                    .findFirst()
                                    .orElse(demotion);
                    assertThat(demotion.fault()).isEqualTo(Membership.DEMOTION);
                    assertThat(demotion.durationNanos()).isEqualTo(10 * Window.SECOND);
                    assertThat(transfer.fault()).isEqualTo(Membership.TRANSFER);
                    List<NodeId> side =
                            List.of(
                                    findInjection(transfer).nodes().first(),
                                    findInjection(demotion).nodes().first());
                    assertThat(cut.course())
                            .isEqualTo(new Disruptions(NodeId.first(4)).cutOff(side));
                });
    }

    @Test
    void theSideOfALearnerMayHearNothingWhileItsLeaderHandsOverToTheOtherSide() {
        assertThat(draws(new MemberChanges(), 4))
                .filteredOn(strikes -> strikes.size() > 3)
                .anySatisfy(strikes -> {
                    List<NodeId> side =
                            List.of(
                                    findInjection(strikes.get(0)).nodes().first(),
                                    findInjection(strikes.get(1)).nodes().first());
                    Strike handOver = strikes.get(2);
                    Strike cut = strikes.get(3);
                    assertThat(handOver.fault()).isEqualTo(Membership.TRANSFER);
                    assertThat(handOver.atNanos()).isEqualTo(cut.atNanos() + Window.MILLI);
                    assertThat(findInjection(handOver).nodes()).doesNotContainAnyElementsOf(side);
                    assertThat(findInjection(cut))
                            .isInstanceOfSatisfying(
                                    Injection.Cut.class,
                                    injection ->
                                            assertThat(injection.links())
                                                    .hasSize(4)
                                                    .allMatch(link -> side.contains(link.to())));
                });
    }

    private static Injection findInjection(Strike strike) {
        return Objects.requireNonNull(strike.course()).steps().getFirst().injection();
    }

    @Test
    void lateMessagesAreOfAllKindsOrOfOneAndLastUpToThreeFailovers() {
        List<Injection.Late> injections =
                draws(new LateDeliveries(), 3)
                        .flatMap(List::stream)
                        .map(strike ->
                                Objects.requireNonNull(strike.course())
                                        .steps()
                                        .getFirst()
                                        .injection())
                        .map(Injection.Late.class::cast)
                        .toList();

        assertThat(injections)
                .extracting(Injection.Late::messageKind)
                .containsOnly("", "append", "vote");
        assertThat(injections)
                .hasSize(30)
                .allMatch(late -> late.percent() <= 60 || !late.messageKind().isEmpty())
                .allMatch(late ->
                        late.maxNanos() >= Window.SECOND && late.maxNanos() <= 3 * Window.SECOND);
    }

    @Test
    void someTriesCutOneFailoverAfterTheOtherShortAtItsEnd() {
        assertThat(draws(new BareQuorums(), 3))
                .anySatisfy(strikes ->
                        assertThat(strikes.subList(1, strikes.size()))
                                .hasSizeGreaterThan(4)
                                .allMatch(strike ->
                                        strike.fault().kind().equals("partition")
                                                && strike.trigger() != null
                                                && strike.trigger().event().equals("log leads")));
    }
}
