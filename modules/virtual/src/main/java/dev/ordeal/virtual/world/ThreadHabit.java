package dev.ordeal.virtual.world;

/// What the threads of one name have done so far, on all machines and in all their lives: how many calls they make, and whether they
/// may count their timeouts. Such a thread, say one that sends a heartbeat after every 50th sleep, must never sleep longer than it asks.
public final class ThreadHabit {
    private static final int MAX_EVIDENCE = 6;

    /// Random timeouts make a counting thread look irregular now and then, so a few differences prove nothing.
    private static final int PROVEN_IRREGULAR = -3;

    final String name;
    long calls;
    long idleCalls;

    /// Rises when a thread begins to work after as many timeouts as the time before, and falls when the numbers differ.
    private int regularity;

    private boolean hasIdledLong;

    ThreadHabit(String name) {
        this.name = name;
    }

    public void countCall() {
        calls++;
    }

    /// Notes that a thread woke by a timeout, and waited again after these calls without having done anything.
    public void countIdleCalls(long count) {
        idleCalls += count;
    }

    /// Notes that a timeout has led to work.
    ///
    /// @param isRegular whether as many timeouts came before it as before the thread's previous work
    public void noteTimedWork(boolean isRegular) {
        regularity = Math.clamp(regularity + (isRegular ? 1 : -1), -MAX_EVIDENCE, MAX_EVIDENCE);
    }

    /// Notes that no timeout of a thread has led to work for longer than heartbeats are apart.
    public void noteLongIdleness() {
        hasIdledLong = true;
    }

    /// Whether the threads have shown that they only poll for work, and do not count their timeouts.
    public boolean onlyPolls() {
        return regularity <= PROVEN_IRREGULAR || (regularity <= 0 && hasIdledLong);
    }
}
