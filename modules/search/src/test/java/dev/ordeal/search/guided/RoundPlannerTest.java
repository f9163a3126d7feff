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
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StartCost;
import dev.ordeal.search.planning.TestMeasurements;
import dev.ordeal.search.store.StorePlanner;
import dev.ordeal.search.store.TryKind;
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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("landing")
final class RoundPlannerTest {
    private static final StartCost EXPENSIVE = new StartCost(13_000, 2_000);

    /// Plans the tries of one kind among the first so many.
    private static List<Scenario> tries(
            Class<? extends TryKind> kind,
            int count,
            @Nullable StartCost cost,
            Space.Part... fixed) {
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
        Observation seen =
                new Observation(
                        ExitCode.VALID,
                        "",
                        "",
                        1,
                        SECOND,
                        Map.of(Feature.Kind.EVENT.of("fsync wal"), 5L),
                        TestMeasurements.withStartCost(cost));
        List<Scenario> plans = new ArrayList<>();
        while (search.tries() < count) {
            if (kind.isInstance(((StorePlanner) search.planner).kindOf(search.tries()))) {
                plans.add(search.plan(search.tries()));
            }
            search.learn(search.delta(seen), /* syscalls= */ 0);
        }
        return plans;
    }

    private static Scenario planFirstReactive(StartCost cost) {
        return tries(TryKind.Reactive.class, 5, cost, Space.Part.NODES).getFirst();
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
    void aCheapStartHasAFewRoundsAndAGivenTimeOnlyOne() {
        assertThat(tries(TryKind.Reactive.class, 12, null))
                .isNotEmpty()
                .allSatisfy(plan -> assertThat(plan.laterRounds()).hasSizeBetween(1, 4));
        assertThat(tries(TryKind.Reactive.class, 10, EXPENSIVE, Space.Part.TIME))
                .isNotEmpty()
                .allMatch(plan -> plan.laterRounds().isEmpty());
    }

    @Test
    void aBriefTryEndsWithARecoveryWithoutStrikes() {
        assertThat(tries(TryKind.Drawn.class, 16, null))
                .filteredOn(RoundPlannerTest::endsAtRecovery)
                .hasSizeGreaterThan(1)
                .allSatisfy(plan -> {
                    assertThat(plan.laterRounds())
                            .extracting(Timing.Round::atNanos)
                            .containsExactly(4 * SECOND);
                    assertThat(plan.strikes()).allMatch(strike -> strike.atNanos() < 4 * SECOND);
                    assertThat(plan.plan().arrivals().getLast().atNanos())
                            .isGreaterThan(7 * SECOND);
                });
        assertThat(tries(TryKind.Drawn.class, 16, null, Space.Part.TIME))
                .noneMatch(RoundPlannerTest::endsAtRecovery);
    }

    @Test
    void aTryWithRoundsHasABudgetOfRestartsOrNone() {
        List<Scenario> withRounds =
                tries(TryKind.Reactive.class, 70, EXPENSIVE, Space.Part.NODES, Space.Part.KEYS);

        // Each round also has a reaction, which is not paid from the budget.
        assertThat(withRounds)
                .hasSizeBetween(20, 35)
                .allMatch(plan -> restarts(plan) <= 30 + plan.laterRounds().size() + 1)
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
        Scenario plan = planFirstReactive(busy);

        assertThat(plan.laterRounds().getLast().atNanos()).isLessThan(justifiedNanos);
        // No further round could begin in time, after the longest pause for a recovery.
        assertThat(plan.spec().time().toNanos() + 4 * SECOND).isGreaterThan(justifiedNanos);
        assertThat(planFirstReactive(quiet).laterRounds()).hasSize(14);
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
        Scenario plan = planFirstReactive(EXPENSIVE);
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
        Scenario plan = planFirstReactive(EXPENSIVE);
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
