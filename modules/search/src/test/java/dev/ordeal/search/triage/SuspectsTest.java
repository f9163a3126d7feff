package dev.ordeal.search.triage;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.HistoryBuilder;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.migration.EffectsMigration;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Specs;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Each strike has its second of the load as its id.
final class SuspectsTest {
    private final HistoryBuilder history = new HistoryBuilder();
    private final List<Strike> strikes = new ArrayList<>();

    @BeforeEach
    void beginLoad() {
        history.nemesis(new NemesisEvent.PhaseEntered(0, RunPhase.LOAD));
        history.nemesis(new NemesisEvent.LeaderSeen(1, "n1", 1));
    }

    private void strike(int second, String kind, String node) {
        strike(
                new Strike(
                        second, second * SECOND, SECOND / 2, Faults.named(kind + " one"), second),
                node);
    }

    private void preempt(int second) {
        strike(
                new Strike(second, second * SECOND, SECOND / 2, CallFault.PREEMPT, second)
                        .triggeredBy(new Trigger("place update: atomic #1", 1, false)),
                "n2");
    }

    private void strike(Strike strike, String node) {
        strikes.add(strike);
        Fault planned = strike.fault();
        FaultRef fault =
                new FaultRef(strike.id(), planned.kind(), planned.text(), planned.variant(), "");
        history.nemesis(
                new NemesisEvent.FaultInjected(
                        strike.atNanos(),
                        fault,
                        StrikeEffects.parse(
                                EffectsMigration.findEffects(fault.kind(), fault.variant(), false)),
                        List.of(node),
                        List.of(),
                        List.of()));
        history.nemesis(new NemesisEvent.FaultLifted(strike.endNanos(), fault, List.of(node)));
    }

    /// Returns the plans to try, for evidence at n2 after 20 s.
    private List<Scenario> listPlans(Timing timing, Integer... operations) {
        history.nemesis(new NemesisEvent.PhaseEntered(60 * SECOND, RunPhase.HEAL));
        RunSpec spec = Specs.ofRegisters("etcd", 3).withTime(Duration.ofSeconds(60));
        Scenario plan =
                Scenario.of(spec, Simulation.calm(spec)).withTiming(timing).withStrikes(strikes);
        NodeFact fact = new NodeFact("n2", 1, 7, 0, "applied", 20 * SECOND);
        Evidence evidence =
                new Evidence(
                        "wrong entry",
                        "",
                        List.of(operations),
                        List.of(fact),
                        List.of(),
                        List.of());
        Judgement judgement =
                new Judgement(
                        List.of(
                                new Finding(
                                        "commit",
                                        new Verdict.Violated("wrong", List.of(evidence)),
                                        Map.of())));
        Violation violation =
                new Violation(BugId.of(plan, "commit", "wrong entry"), plan, judgement);
        return Suspects.of(violation, history.build()).listPlans(plan);
    }

    private static List<String> describe(Scenario plan) {
        return plan.strikes().stream()
                .map(strike ->
                        "%s at %s s"
                                .formatted(
                                        Objects.requireNonNull(strike.course()).nodes(),
                                        strike.atNanos() / SECOND))
                .toList();
    }

    @Test
    void theFirstPlanHasOnlyTheLastStrikeOfEachKindAtTheNodeOfTheEvidence() {
        strike(1, "kill", "n2");
        strike(9, "pause", "n2");
        strike(10, "pause", "n2");
        strike(12, "kill", "n2");
        strike(15, "kill", "n3");
        strike(30, "kill", "n2");

        List<Scenario> plans = listPlans(Timing.CALM);

        assertThat(describe(plans.getFirst())).containsExactly("[n2] at 2 s", "[n2] at 4 s");
        assertThat(plans.getFirst().spec().time()).hasSeconds(14);
        assertThat(plans)
                .anySatisfy(
                        plan -> assertThat(plan.strikes()).extracting(Strike::id).contains(1, 15));
        assertThat(plans)
                .allSatisfy(plan ->
                        assertThat(plan.strikes()).extracting(Strike::id).doesNotContain(30));
    }

    @Test
    void strikesAtALaterLeaderHitTheFirstOneInstead() {
        strike(1, "kill", "n1");
        history.nemesis(new NemesisEvent.LeaderSeen(2 * SECOND, "n2", 2));
        strike(3, "kill", "n3");
        strike(4, "pause", "n3");
        strike(10, "pause", "n2");

        assertThat(describe(listPlans(Timing.CALM).getFirst())).containsExactly("[n1] at 2 s");
    }

    @Test
    void thePreemptionsThatAreClosestToAnOperationOfTheEvidenceAreTriedFirst() {
        preempt(1);
        int held = history.invoke(3 * SECOND - 1, 0, "read", "key");
        preempt(3);
        var _ = history.returned(4 * SECOND, 0, 1L);
        preempt(5);
        preempt(9);

        assertThat(listPlans(Timing.CALM, held).getFirst().strikes())
                .extracting(Strike::id)
                .containsExactly(3, 5);
    }

    @Test
    void theLastOfSeveralRoundsIsTriedFirst() {
        strike(1, "kill", "n2");
        strike(3, "pause", "n2");
        strike(11, "kill", "n1");
        strike(12, "kill", "n3");

        Timing rounds = Timing.CALM.withLaterRounds(List.of(new Timing.Round(10 * SECOND, 10, 20)));

        assertThat(describe(listPlans(rounds).getFirst()))
                .containsExactly("[n1] at 2 s", "[n3] at 3 s");
    }
}
