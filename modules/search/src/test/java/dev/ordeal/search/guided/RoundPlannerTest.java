package dev.ordeal.search.guided;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.planning.Measurements;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StartCost;
import dev.ordeal.search.planning.TestMeasurements;
import dev.ordeal.search.strategy.RestartBudget;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("landing")
final class RoundPlannerTest {
    private static final StartCost EXPENSIVE = new StartCost(13_000, 2_000);

    private static List<Scenario> tries(int count, @Nullable StartCost cost, Space.Part... fixed) {
        RunSpec calm = Specs.ofRegisters("etcd", 3);
        GuidedPlans search =
                new GuidedPlans(
                        new Space(
                                calm.with(Tolerance.faults(calm)),
                                RunRules.DEFAULT,
                                Set.of(fixed),
                                null,
                                null,
                                null));
        Measurements measured = TestMeasurements.withStartCost(cost);
        List<Scenario> plans = new ArrayList<>();
        while (plans.size() < count) {
            Scenario plan = search.plan(search.tries());
            plans.add(plan);
            Map<Feature, Long> seen =
                    Map.of(
                            Feature.Kind.EVENT.of("fsync " + plans.size()),
                            plan.spec().time().toNanos() - 1);
            search.learn(
                    search.delta(
                            new Observation(ExitCode.VALID, "", "", 1, SECOND, seen, measured)),
                    /* syscalls= */ 0);
        }
        return plans;
    }

    /// The rounds of the first pass have a purpose, and that of a brief try is only its recovery.
    private static boolean hasDrawnRounds(Scenario plan) {
        return !endsAtRecovery(plan)
                && plan.laterRounds().stream().anyMatch(round -> round.purpose().isEmpty());
    }

    private static boolean endsAtRecovery(Scenario plan) {
        return plan.timing() != null && plan.timing().endsAtRecovery();
    }

    private static long restarts(Scenario plan) {
        return plan.plan().strikes().stream()
                .map(Strike::fault)
                .filter(RestartBudget::restarts)
                .count();
    }

    @Test
    void aCheapStartOrAGivenTimeKeepsOneRound() {
        assertThat(tries(10, null)).allMatch(plan -> !hasDrawnRounds(plan));
        assertThat(tries(10, EXPENSIVE, Space.Part.TIME)).allMatch(plan -> !hasDrawnRounds(plan));
    }

    @Test
    void aBriefTryEndsWithARecoveryWithoutStrikes() {
        assertThat(tries(16, null))
                .filteredOn(RoundPlannerTest::endsAtRecovery)
                .hasSizeGreaterThan(2)
                .allSatisfy(plan -> {
                    assertThat(plan.laterRounds())
                            .extracting(Timing.Round::atNanos)
                            .containsExactly(4 * SECOND);
                    assertThat(plan.strikes()).allMatch(strike -> strike.atNanos() < 4 * SECOND);
                    assertThat(plan.plan().arrivals().getLast().atNanos())
                            .isGreaterThan(7 * SECOND);
                });
        assertThat(tries(16, null, Space.Part.TIME)).noneMatch(RoundPlannerTest::endsAtRecovery);
    }

    @Test
    void mostTriesHaveRoundsAndABudgetOfRestartsOrNone() {
        List<Scenario> plans = tries(60, EXPENSIVE, Space.Part.NODES, Space.Part.KEYS);
        List<Scenario> withRounds =
                IntStream.range(1, plans.size())
                        .filter(index -> index % 6 != 1) // These may be kept plans with new tails.
                        .mapToObj(plans::get)
                        .filter(RoundPlannerTest::hasDrawnRounds)
                        .toList();

        assertThat(plans.subList(0, 3)).allMatch(plan -> !hasDrawnRounds(plan));
        assertThat(plans.get(4)).matches(RoundPlannerTest::hasDrawnRounds);
        assertThat(plans.get(7)).matches(plan -> !hasDrawnRounds(plan));
        assertThat(withRounds)
                .hasSizeBetween(25, 48)
                .allMatch(plan -> restarts(plan) <= 30)
                .anyMatch(plan -> restarts(plan) > 10);
        assertThat(withRounds)
                .filteredOn(plan -> restarts(plan) == 0)
                .hasSizeBetween(1, withRounds.size() / 4);
    }

    @Test
    void upToFifteenRoundsFillTheTimeThatThePriceOfTheStartJustifies() {
        StartCost busy = new StartCost(4_000, 8_000);
        StartCost quiet = new StartCost(13_000, 100);
        long justifiedNanos = 8 * busy.inCallsOfLoad() * SECOND / busy.callsPerSecond();
        Scenario plan = tries(5, busy, Space.Part.NODES).getLast();

        assertThat(plan.laterRounds().getLast().atNanos()).isLessThan(justifiedNanos);
        // No further round could begin in time, after the longest pause for a recovery.
        assertThat(plan.spec().time().toNanos() + 4 * SECOND).isGreaterThan(justifiedNanos);
        assertThat(tries(5, quiet, Space.Part.NODES).getLast().laterRounds()).hasSize(14);
    }

    /// The numbers of the rounds in which each key has such operations. The pause before a round belongs to that round.
    private static Map<String, Set<Long>> groupRoundsByKey(Scenario plan, boolean ofReads) {
        Map<String, Set<Long>> roundsByKey = new HashMap<>();
        for (Arrival arrival : plan.plan().arrivals()) {
            if (arrival.operation().reads() == ofReads) {
                roundsByKey
                        .computeIfAbsent(arrival.operation().requiredKey(), key -> new HashSet<>())
                        .add(
                                plan.laterRounds().stream()
                                        .filter(round -> round.atNanos() < arrival.atNanos())
                                        .count());
            }
        }
        return roundsByKey;
    }

    @Test
    void eachRoundChangesItsOwnKeysAndIsStoredInThePlan() {
        Scenario plan = tries(5, EXPENSIVE, Space.Part.NODES).getLast();
        Map<String, Set<Long>> roundsByKey = groupRoundsByKey(plan, false);

        assertThat(roundsByKey.values()).allMatch(rounds -> rounds.size() == 1);
        assertThat(Set.copyOf(roundsByKey.values())).hasSize(1 + plan.laterRounds().size());
        assertThat(plan.plan().finalReads())
                .extracting(read -> read.key())
                .containsAll(roundsByKey.keySet());
        assertThat(PlanJson.read(PlanJson.write(plan))).isEqualTo(plan);
    }

    @Test
    void thePauseAfterARoundReadsItsKeys() {
        Scenario plan = tries(5, EXPENSIVE, Space.Part.NODES).getLast();
        Map<String, Set<Long>> changed = groupRoundsByKey(plan, false);
        Map<String, Set<Long>> read = groupRoundsByKey(plan, true);

        for (long round = 0; round < plan.laterRounds().size(); round++) {
            long own = round;
            assertThat(changed.keySet())
                    .filteredOn(key -> Set.of(own).equals(changed.get(key)))
                    .anyMatch(key -> read.getOrDefault(key, Set.of()).contains(own + 1));
        }
    }

    @Test
    void restartsGoToCrashesAtEventsFirst() {
        Strike timed = at("fsync wal", "kill one").triggeredBy(null);
        Strike atRename = at("rename snapshot", "kill one");
        Strike pause = at("fsync wal", "pause one");
        Strike blackout = at("fsync wal", "power all");
        RestartBudget budget = new RestartBudget(4);

        assertThat(budget.spend(List.of(timed, pause, blackout, atRename), 3))
                .containsExactly(pause, blackout, atRename);
        assertThat(budget.spend(List.of(timed), 3)).isEmpty();
    }

    private static Strike at(String event, String fault) {
        return new Strike(0, 0, 1, Faults.named(fault), 1).triggeredBy(new Trigger(event, 1, true));
    }
}
