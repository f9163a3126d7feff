package dev.ordeal.search.guided;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultProbed;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Try;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.execute.Outcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// On a busy machine, a violated try may be cancelled or overtake earlier ones. The summary must still say what it has tried.
final class ViolatedTriesTest {
    private final Space space = Specs.toSearchSpace(Specs.ofRegisters("etcd", 3));
    private final GuidedPlans plans = new GuidedPlans(space);

    /// Returns a try that is cancelled 30 s into a partition, which has not been probed. Its pause had no effect.
    private Observation cutDuringPartition(Verdict verdict) {
        FaultRef pause = new FaultRef(1, "pause", "pause one", "one", "");
        FaultRef partition = new FaultRef(2, "partition", "partition one", "one", "");
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(new PhaseEntered(0, RunPhase.LOAD));
        log.nemesis(
                new FaultInjected(
                        SECOND,
                        partition,
                        StrikeEffects.of(StrikeEffect.CUTS_LINKS),
                        List.of(),
                        List.of(),
                        List.of()));
        log.nemesis(
                new FaultInjected(
                        31 * SECOND,
                        pause,
                        StrikeEffects.of(StrikeEffect.PAUSES),
                        List.of("n1"),
                        List.of(),
                        List.of()));
        log.nemesis(new FaultProbed(31 * SECOND, pause, false, ""));
        Outcome empty = Outcome.empty(new Outcome.Cut(Outcome.Cause.CANCELLED, "cancelled"));
        return Observation.of(
                new Try(
                        plans.plan(0),
                        new Outcome(
                                empty.record().with(log.history()),
                                new Judgement(List.of(new Finding("set", verdict, Map.of()))),
                                List.of(),
                                empty.coverage(),
                                0,
                                empty.trace(),
                                empty.cut())));
    }

    private void learnAsUnlearned(Observation seen) {
        plans.learn(
                new Journal.Line(
                        plans.delta(seen.withOnlyFaults()),
                        List.of(),
                        0,
                        SyscallCounter.Counts.NONE,
                        List.of(),
                        List.of(),
                        false));
    }

    @Test
    void theFaultsOfAViolatedTryCountButDoNotGuideTheSearch() {
        learnAsUnlearned(
                cutDuringPartition(
                        new Verdict.Violated(
                                "lost", List.of(new Evidence("", "lost", List.of())))));

        assertThat(Reach.of(space, plans).faults())
                .containsEntry("partition", true)
                .containsEntry("pause", false);
        assertThat(plans.bounds().longestFaultNanos()).isEqualTo(30 * SECOND);
        assertThat(plans.behaviours()).isEmpty();
        assertThat(plans.tries()).isZero();
    }

    @Test
    void thoseOfACancelledTryWithoutAViolationDoNot() {
        learnAsUnlearned(cutDuringPartition(new Verdict.Valid("holds")));

        assertThat(Reach.of(space, plans).faults()).doesNotContainValue(true);
        assertThat(plans.bounds().longestFaultNanos()).isZero();
    }
}
