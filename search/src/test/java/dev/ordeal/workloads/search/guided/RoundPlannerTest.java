package dev.ordeal.workloads.search.guided;

import static dev.ordeal.workloads.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Specs;
import dev.ordeal.workloads.search.Tolerance;
import dev.ordeal.workloads.search.application.Measurements;
import dev.ordeal.workloads.search.application.StartCost;
import dev.ordeal.workloads.search.coverage.Feature;
import dev.ordeal.workloads.search.strategy.RestartBudget;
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
    private static final StartCost EXPENSIVE = new StartCost(13_000, 2_000, List.of());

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
        Measurements measured =
                new Measurements(
                        1, 1, 1, List.of(), List.of(), List.of(), null, cost, null, null, null,
                        null, List.of(), null, null);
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
                            new Observation(ExitCode.VALID, "", "", 1, SECOND, seen, measured)));
        }
        return plans;
    }

    private static long restarts(Scenario plan) {
        return plan.plan().strikes().stream()
                .map(Strike::fault)
                .filter(RestartBudget::restarts)
                .count();
    }

    @Test
    void aCheapStartOrAGivenTimeKeepsOneRound() {
        assertThat(tries(10, null)).allMatch(plan -> plan.laterRounds().isEmpty());
        assertThat(tries(10, EXPENSIVE, Space.Part.TIME))
                .allMatch(plan -> plan.laterRounds().isEmpty());
    }

    @Test
    void mostTriesHaveRoundsAndABudgetOfRestartsOrNone() {
        List<Scenario> plans = tries(60, EXPENSIVE, Space.Part.NODES, Space.Part.KEYS);
        List<Scenario> withRounds =
                IntStream.range(1, plans.size())
                        .filter(index -> index % 6 != 1) // These may be kept plans with new tails.
                        .mapToObj(plans::get)
                        .filter(plan -> plan.laterRounds().size() > 1)
                        .toList();

        assertThat(plans.subList(0, 3)).allMatch(plan -> plan.laterRounds().isEmpty());
        assertThat(withRounds)
                .hasSizeBetween(25, 48)
                .allMatch(plan -> restarts(plan) <= 30)
                .anyMatch(plan -> restarts(plan) == 0)
                .anyMatch(plan -> restarts(plan) > 10);
    }

    @Test
    void eachRoundHasItsOwnKeysAndIsStoredInThePlan() {
        Scenario plan = tries(5, EXPENSIVE, Space.Part.NODES).getLast();
        Map<String, Set<Long>> roundsByKey = new HashMap<>();
        plan.plan()
                .arrivals()
                .forEach(arrival ->
                        roundsByKey
                                .computeIfAbsent(
                                        String.valueOf(arrival.operation().key()),
                                        key -> new HashSet<>())
                                .add(
                                        plan.laterRounds().stream()
                                                .filter(round ->
                                                        round.atNanos() < arrival.atNanos())
                                                .count()));

        assertThat(roundsByKey.values())
                .hasSizeGreaterThan(6)
                .allMatch(rounds -> rounds.size() == 1);
        assertThat(plan.plan().finalReads())
                .extracting(read -> read.key())
                .containsAll(roundsByKey.keySet());
        assertThat(PlanJson.read(PlanJson.write(plan))).isEqualTo(plan);
    }

    @Test
    void restartsGoToUntriedCrashPointsFirst() {
        Strike tried = at("fsync wal", "kill one");
        Strike untried = at("rename snapshot", "kill one");
        Strike pause = at("fsync wal", "pause one");
        Strike blackout = at("fsync wal", "power all");
        RestartBudget budget =
                new RestartBudget(4, Set.of(RestartBudget.crashPoint(tried).orElseThrow()));

        assertThat(budget.spend(List.of(tried, pause, blackout, untried), 3))
                .containsExactly(pause, blackout, untried);
        assertThat(budget.spend(List.of(tried), 3)).isEmpty();
    }

    private static Strike at(String event, String fault) {
        return new Strike(0, 0, 1, Faults.named(fault), 1).triggeredBy(new Trigger(event, 1, true));
    }
}
