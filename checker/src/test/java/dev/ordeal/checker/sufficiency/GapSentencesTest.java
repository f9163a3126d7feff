package dev.ordeal.checker.sufficiency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.NemesisEvent.PhaseEntered;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.reach.Gap;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.sufficiency.Circumstances.LoadEnd;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests that the advice of an undecided run comes from its cause.
final class GapSentencesTest {
    private static final Gap NO_CATCH_UP =
            new Gap.NoOpportunity(
                    Mistake.WRONG_AFTER_CATCH_UP, Gap.NoOpportunity.Reason.PROBE_FAILED);
    private static final Gap FEW_OPERATIONS = new Gap.TooFewOperations(2, 10);

    /// @param reason for the end of the load; null: the record ends during the load
    private static Circumstances endingWith(@Nullable String reason) {
        HistoryInMemory log = new HistoryInMemory();
        log.nemesis(new PhaseEntered(1, RunPhase.LOAD));
        if (reason != null) {
            log.nemesis(new LoadEnded(2, 1, 1, 0, 0, reason));
        }
        return Circumstances.of(log.history());
    }

    @Test
    void aKilledOrInterruptedRunIsToBeRunAgain() {
        for (Gap gap : new Gap[] {NO_CATCH_UP, FEW_OPERATIONS}) {
            assertThat(GapSentences.describe(gap, endingWith(null)))
                    .endsWith("and the run was cut short: run it again, to its end");
            assertThat(GapSentences.describe(gap, endingWith(LoadEnded.INTERRUPTED)))
                    .endsWith("run it again, to its end");
        }
    }

    @Test
    void aLoadThatWasStoppedForAnotherReasonGetsNoAdvice() {
        assertThat(GapSentences.describe(NO_CATCH_UP, endingWith("the cluster failed")))
                .endsWith("and the load was stopped early");
    }

    @Test
    void aLoadThatReachedItsLimitNamesTheOptionThatRaisesIt() {
        assertThat(GapSentences.describe(NO_CATCH_UP, endingWith(LoadEnded.TOO_SLOW)))
                .contains("--start-timeout");
    }

    @Test
    void aFailedProbeBlamesTheTimeoutOnlyIfAnswersWereSlow() {
        Circumstances slowAnswers = new Circumstances(LoadEnd.COMPLETE, null, true, false);

        assertThat(GapSentences.describe(NO_CATCH_UP, endingWith(LoadEnded.LATE)))
                .endsWith("read the nodes' logs");
        assertThat(GapSentences.describe(NO_CATCH_UP, slowAnswers))
                .endsWith("use a longer --timeout");
    }

    @Test
    void aLongerTimeIsAdvisedOnlyIfOperationsSucceed() {
        Circumstances failing = new Circumstances(LoadEnd.COMPLETE, null, false, true);

        assertThat(GapSentences.describe(FEW_OPERATIONS, endingWith(LoadEnded.ON_TIME)))
                .endsWith("use a longer --time or a higher --rate");
        assertThat(GapSentences.describe(FEW_OPERATIONS, failing)).doesNotContain("--time");
    }
}
