package dev.ordeal.search.triage;

import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;

/// The smallest plan that the shrinker has found.
///
/// @param runs how many runs that took
/// @param knowsFaults whether the shrinker has tried to leave out each strike, and to replace it by a milder one. Only then does the
///     bug have a class of fault
public record Shrunk(Violation violation, Outcome outcome, int runs, End end, boolean knowsFaults) {
    public enum End {
        /// Nothing more can be left out.
        MINIMAL("shrunk"),
        /// The limit of runs was reached. The result is the same on every machine.
        RUNS("shrunk partly (out of runs)"),
        /// The time limit, Ctrl-C or the caller ended it. Another machine may get further.
        STOPPED("shrunk partly (out of time, or interrupted)");

        private final String words;

        End(String words) {
            this.words = words;
        }

        public String inWords() {
            return words;
        }
    }

    public Scenario scenario() {
        return violation.plan();
    }

    /// The time of its history at which the violation was evident.
    long findEvidenceNanos() {
        return EvidenceTime.findInHistory(violation, outcome.history());
    }

    public int strikes() {
        return scenario().strikes().size();
    }

    /// The number of operations of the load, without demands and final reads.
    public int operations() {
        return scenario().plan().operationCount();
    }
}
