package dev.ordeal.checker.reach;

import java.util.List;

/// Something that a run lacks to be valid. `Sufficiency` finds the gaps of a record, and `GapSentences` puts them into words.
public sealed interface Gap {
    /// The history is empty.
    record NoOperations() implements Gap {}

    /// The load as a whole, or one kind of its operations, has failed.
    record LoadFailed(String problem) implements Gap {}

    record TooFewOperations(int completed, int minimum) implements Gap {}

    /// No operation of one kind has succeeded.
    ///
    /// @param mayBeUnsupported whether the system answered everything but these operations
    /// @param firstError the response of a server to one of them; empty if there was none
    record KindNeverSucceeded(String f, int tried, boolean mayBeUnsupported, String firstError)
            implements Gap {
        public boolean hasKnownCause() {
            return mayBeUnsupported || !firstError.isEmpty();
        }
    }

    /// The clients got too few answers at times when no fault excuses that.
    record Unanswered(Obstacle obstacle) implements Gap {}

    /// No strike of these entries of `--faults` counts, for the same reason.
    record FaultsMissed(List<RequestedFault> faults, Obstacle obstacle) implements Gap {
        public FaultsMissed {
            faults = List.copyOf(faults);
        }
    }

    /// The strikes of a fault worked at first, but the last ones had no effect.
    ///
    /// @param duds how many strikes at the end had no effect
    /// @param probe what the check of a strike's effect found instead, in words for the user
    record StrikesStoppedWorking(RequestedFault fault, int duds, String probe) implements Gap {}

    /// No strike of a kind took effect, in a plan that does not say which faults the user has requested.
    record KindWithoutEffect(String kind, String counts) implements Gap {}

    record UpgradeUnfinished() implements Gap {}

    /// The run did not read all its keys at the end.
    ///
    /// @param keys whose final reads got no answer; 0 if the run has no final reads at all
    record FinalReadsMissing(int keys) implements Gap {}

    record RetiredKeysUnread(long read, long retired) implements Gap {}

    /// A system that makes this mistake would have gone unnoticed.
    record NoOpportunity(Mistake mistake, Reason reason) implements Gap {
        public enum Reason {
            /// The probe, or its strike, did not get far enough. Another one may.
            PROBE_FAILED,

            /// The user's pace ended each fault before its probe was done.
            FAULTS_TOO_SHORT,

            /// A system that elects had no failover, however long the fault lasted.
            NO_FAILOVER,

            /// The other nodes did not serve while one was isolated, although the run has seen a failover at another time.
            NO_SERVICE,

            /// An isolated node kept serving, and the nodes sent nothing into most cuts, so they seem to have another way to each other.
            LEAKY_CUTS
        }
    }
}
