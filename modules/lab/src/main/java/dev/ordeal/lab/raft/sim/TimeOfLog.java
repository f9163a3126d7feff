package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.codec.Logged;
import dev.ordeal.node.machine.LogTime;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Event;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Checks the time that a leader writes into commands. It goes on from the last time in the log by the leader's own clock, as soon as the
/// leader has applied its first own entry; before that there is none. If it leaps, sessions in use end, and if it stands, idle ones never
/// do. Only a client that comes back at the right time would notice.
final class TimeOfLog {
    private static final long NANOS = 1_000_000;

    /// The parts of a millisecond that two roundings lose.
    private static final long ROUNDING = 1;

    private final Server server;
    private final SessionLimits limits;
    private final Function<Entry, Logged> reading;
    private final LongSupplier clock;

    /// The term whose first own entry the leader has applied last, the time of the log at that moment, and that of its clock.
    private long began = -1;

    private long beganMillis;
    private long beganNanos;

    /// @param clock the node's own clock in nanoseconds
    TimeOfLog(
            Server server,
            SessionLimits limits,
            Function<Entry, Logged> reading,
            LongSupplier clock) {
        this.server = server;
        this.limits = limits;
        this.reading = reading;
        this.clock = clock;
    }

    /// Observes that the node applies an entry of the term that it leads. The first one counts.
    ///
    /// @param millis the newest time in the log up to there
    void begins(long term, long millis) {
        if (began == term) {
            return;
        }
        began = term;
        beganMillis = millis;
        beganNanos = clock.getAsLong();
    }

    void stepped(Event event, Effect[] effects) {
        if (!(event instanceof Event.Propose) || !server.leads()) {
            return;
        }
        for (Effect effect : effects) {
            if (effect instanceof StoreEntries(long after, var entries)) {
                entries.stream()
                        .filter(entry -> entry.kind() == Entry.Kind.COMMAND)
                        .forEach(this::isOnTime);
            }
        }
    }

    private void isOnTime(Entry entry) {
        LogTime time = reading.apply(entry).time();
        long term = server.core.term();
        long nanos = clock.getAsLong() - beganNanos;
        // A command of the same batch may have been written just before.
        boolean mayLackTime = began != term || nanos == 0;
        if (time.millis() == 0 && mayLackTime) {
            return;
        }
        long expected = beganMillis + nanos / NANOS;
        boolean isRight =
                began == term
                        && Math.abs(time.millis() - expected) <= ROUNDING
                        && time.sessionTimeoutMillis() == limits.timeout().toMillis();
        if (!isRight) {
            server.broken(
                    "the time of the log is that of its leader",
                    began == term
                            ? "%s leads term %s and writes %s ms with a session time-out of %s ms at index %s, and it is %s ms with %s ms"
                                    .formatted(
                                            server.node,
                                            term,
                                            time.millis(),
                                            time.sessionTimeoutMillis(),
                                            entry.index(),
                                            expected,
                                            limits.timeout().toMillis())
                            : "%s leads term %s and writes %s ms at index %s, before it has applied an entry of its own and can know the time"
                                    .formatted(server.node, term, time.millis(), entry.index()));
        }
    }
}
