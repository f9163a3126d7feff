package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.reach.Goal;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// What the record shows about the reasons for its gaps, so that a verdict gives the advice that can help.
///
/// @param overload null unless the machine was overloaded
/// @param hasSlowAnswers whether many answers took more than half of the clients' timeout
/// @param hasMostlyFailures whether most operations failed or got no answer
record Circumstances(
        LoadEnd loadEnd,
        @Nullable Overload overload,
        boolean hasSlowAnswers,
        boolean hasMostlyFailures) {
    /// Answers are slow if more than one in this many is.
    private static final int ANSWERS_PER_SLOW_ONE = 20;

    enum LoadEnd {
        /// The load had all the time that it needed.
        COMPLETE,

        /// The run was interrupted or killed.
        ABORTED,

        /// Something else ended the load early, which another finding reports.
        STOPPED,

        /// The load reached its limit before its required strikes were over.
        TOO_SLOW
    }

    static Circumstances of(History history) {
        long timeoutNanos = Goal.in(history).map(Goal::timeoutNanos).orElse(Long.MAX_VALUE);
        long answers = selectAnswered(history).count();
        long slowAnswers =
                selectAnswered(history)
                        .filter(i ->
                                history.returnedNanos(i) - history.invokedNanos(i)
                                        > timeoutNanos / 2)
                        .count();
        return new Circumstances(
                findLoadEnd(history),
                Overload.in(history).orElse(null),
                ANSWERS_PER_SLOW_ONE * slowAnswers > answers,
                2 * answers < history.size());
    }

    private static IntStream selectAnswered(History history) {
        return IntStream.range(0, history.size()).filter(i -> history.outcome(i) == Outcome.OK);
    }

    private static LoadEnd findLoadEnd(History history) {
        Optional<LoadEnded> ended = history.nemesis(LoadEnded.class).findFirst();
        if (ended.isEmpty()) {
            boolean isWhole =
                    history.hasEnded() || history.enteredNanos(RunPhase.HEAL) != Long.MAX_VALUE;
            return isWhole ? LoadEnd.COMPLETE : LoadEnd.ABORTED;
        }
        if (ended.get().isEarly()) {
            return ended.get().wasInterrupted() ? LoadEnd.ABORTED : LoadEnd.STOPPED;
        }
        return ended.get().reason().equals(LoadEnded.TOO_SLOW)
                ? LoadEnd.TOO_SLOW
                : LoadEnd.COMPLETE;
    }

    /// Whether the load ended before it had done what it was to do.
    boolean isLoadCut() {
        return loadEnd != LoadEnd.COMPLETE;
    }
}
