package dev.ordeal.virtual.world;

/// Counts the system calls of all programs. Unlike CPU time, the counts are the same in every run of a plan.
public final class SyscallCounter {
    /// The calls until the load began, and those of the rest of the run.
    public record Counts(long inStart, long afterStart) {}

    private long total;
    private long inStart;

    public void count() {
        total++;
    }

    public void endStart() {
        inStart = total;
    }

    public Counts counts() {
        return new Counts(inStart, total - inStart);
    }
}
