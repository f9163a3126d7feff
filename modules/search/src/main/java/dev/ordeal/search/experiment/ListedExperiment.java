package dev.ordeal.search.experiment;

import java.util.List;
import java.util.Locale;

/// An experiment, and what has become of it. The files of shards store these components.
///
/// @param id the same in every search of one build
/// @param subject the name of its pair, of its fault, or of the activity of a store
/// @param operations those that it races or retries
/// @param reason why it is not comparable; otherwise empty
/// @param runs how often this search has compared its result. It is 0 for a pass of an earlier search
/// @param violations how many of these runs were part of a violated try
/// @param misses how often it was attempted without a result, because its fault did not come or its try had no verdict
public record ListedExperiment(
        String id,
        Kind kind,
        String subject,
        List<String> operations,
        State state,
        String reason,
        int runs,
        int violations,
        int misses) {
    public enum Kind {
        RACE,
        RETRY,

        /// A fault after which the serial check compares the data of a request that was acknowledged.
        COMPARED_FAULT,

        /// A fault in the first pass, mostly at an event.
        FAULT,
        /// The same for the less promising combinations.
        FURTHER_FAULT,
        /// A variant of the upgrade in one order, in which the two versions are compared.
        UPGRADE
    }

    /// Several experiments together, or the results of two shards for one, have the last of their states in this order.
    public enum State {
        PASSED,
        PENDING,
        NOT_COMPARABLE,
        SUSPECTED,
        /// A fault has this state if its try was violated, which another episode of that try may have caused.
        VIOLATED;

        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public boolean hasResult() {
        return state == State.PASSED || state == State.VIOLATED;
    }

    public boolean belongsToSerialCheck() {
        return kind == Kind.RACE || kind == Kind.RETRY || kind == Kind.COMPARED_FAULT;
    }

    ListedExperiment in(State other, String why) {
        return new ListedExperiment(
                id, kind, subject, operations, other, why, runs, violations, misses);
    }

    ListedExperiment afterRun(boolean isViolated) {
        int violated = violations + (isViolated ? 1 : 0);
        return new ListedExperiment(
                id,
                kind,
                subject,
                operations,
                violated > 0 ? State.VIOLATED : State.PASSED,
                "",
                runs + 1,
                violated,
                misses);
    }

    ListedExperiment afterMiss() {
        return new ListedExperiment(
                id, kind, subject, operations, state, reason, runs, violations, misses + 1);
    }
}
