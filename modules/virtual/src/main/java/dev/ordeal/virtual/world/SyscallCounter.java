package dev.ordeal.virtual.world;

import java.io.Serializable;

/// Counts the system calls of all programs. Unlike CPU time, the counts are the same in every run of a plan.
public final class SyscallCounter {
    /// The calls of a run by phase, or the sum of several runs.
    ///
    /// @param inLoad with the faults and the restarts
    /// @param afterLoad for healing, the final reads and the wait for late work
    public record Counts(long inStart, long inLoad, long afterLoad) implements Serializable {
        public static final Counts NONE = new Counts(0, 0, 0);

        public long total() {
            return inStart + inLoad + afterLoad;
        }

        public Counts plus(Counts other) {
            return new Counts(
                    inStart + other.inStart, inLoad + other.inLoad, afterLoad + other.afterLoad);
        }
    }

    private long total;
    private long untilLoad;
    private long untilHealing;

    public void count() {
        total++;
    }

    public void endStart() {
        untilLoad = total;
        untilHealing = total;
    }

    /// The last call counts, since a run may heal between its rounds of faults.
    public void endLoad() {
        untilHealing = total;
    }

    public Counts counts() {
        return new Counts(untilLoad, untilHealing - untilLoad, total - untilHealing);
    }
}
