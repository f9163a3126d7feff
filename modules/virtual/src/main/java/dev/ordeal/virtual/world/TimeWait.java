package dev.ordeal.virtual.world;

import java.util.ArrayDeque;

/// The closed connections of a machine that still hold their ports, for a minute. A server that restarts without `SO_REUSEADDR` meets them.
public final class TimeWait {
    private static final long NANOS = 60_000_000_000L;

    private record Entry(Endpoint connection, Binding at, boolean reuseAddr, long until) {}

    private final MachineClock clock;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();

    TimeWait(MachineClock clock) {
        this.clock = clock;
    }

    public void add(Endpoint closed, Binding at, boolean reuseAddr) {
        expire();
        if (closed.endsInTimeWait()) {
            entries.add(new Entry(closed, at, reuseAddr, clock.monotonicNanos() + NANOS));
        }
    }

    /// Whether one is in the way of a socket. `SO_REUSEADDR` and `SO_REUSEPORT` count if both have them.
    public boolean holds(Binding wanted, boolean reuseAddr) {
        expire();
        return entries.stream()
                .filter(entry -> entry.at.overlaps(wanted) && entry.connection.endsInTimeWait())
                .anyMatch(entry ->
                        !(entry.reuseAddr && reuseAddr) && !(entry.at.shared() && wanted.shared()));
    }

    /// The machine has lost its power.
    public void clear() {
        entries.clear();
    }

    private void expire() {
        while (!entries.isEmpty() && entries.element().until <= clock.monotonicNanos()) {
            entries.remove();
        }
    }
}
