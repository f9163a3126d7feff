package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.codec.Logged;
import dev.ordeal.node.machine.Result;
import dev.ordeal.node.member.SessionLimits;
import java.util.LinkedHashMap;
import java.util.Optional;

/// Checks the sessions of clients. A session ends when it was idle for the session time-out, so that nodes do not remember it for
/// ever, or when more sessions than a node remembers were used since. Until then each of its commands takes effect once, also one
/// that was refused.
///
/// A service that breaks this rule gives a wrong answer only if a client repeats the right command at the right time.
final class Sessions {
    private final int maxSessions;
    private final long timeoutMillis;

    /// The sessions by name; the last one used is the last one here.
    private final LinkedHashMap<String, Used> used = new LinkedHashMap<>();

    private long time;

    /// The last command of a session.
    ///
    /// @param millis the time in the log
    private record Used(long millis, long sequence) {}

    Sessions(SessionLimits limits) {
        this.maxSessions = limits.most();
        this.timeoutMillis = limits.timeout().toMillis();
    }

    /// The newest time in the log.
    long time() {
        return time;
    }

    /// Observes a command that is applied for the first time. Returns a sentence if its session should have been remembered, or
    /// should have ended.
    Optional<String> applied(Logged command, Result result) {
        time = Math.max(time, command.time().millis());
        if (!command.id().inSession()) {
            return Optional.empty();
        }
        String session = command.id().session();
        long sequence = command.id().sequence();
        Used last = used.get(session);
        boolean ended = result instanceof Result.SessionEnded;
        boolean again =
                result instanceof Result.Answer && last != null && sequence <= last.sequence;
        if (last != null && !ended && sequence > 1 && isOver(time - last.millis)) {
            return Optional.of(
                    "finds its session %s after %s ms, and a session ends when it is idle for %s ms"
                            .formatted(session, time - last.millis, timeoutMillis));
        }
        if (last != null
                && !ended
                && sequence > 1
                && used.size() > maxSessions
                && othersSince(session) >= maxSessions) {
            return Optional.of(
                    "finds its session %s, though %s others were used since, and a node remembers %s"
                            .formatted(session, othersSince(session), maxSessions));
        }
        Optional<String> forgotten =
                last != null && (ended || again)
                        ? inUse(session, last)
                                .map(why ->
                                        (ended ? "is refused" : "takes effect again") + ": " + why)
                        : Optional.empty();
        if (!ended) {
            // A session that has ended may begin again.
            long latest = last == null || again ? sequence : Math.max(last.sequence, sequence);
            used.putLast(session, new Used(time, latest));
        }
        return forgotten;
    }

    /// The number of other sessions that were used after this one.
    private long othersSince(String session) {
        return used.sequencedKeySet().reversed().stream()
                .takeWhile(other -> !other.equals(session))
                .count();
    }

    private boolean isOver(long idleMillis) {
        return timeoutMillis > 0 && idleMillis >= timeoutMillis;
    }

    /// Why a session cannot have ended; empty if it can.
    private Optional<String> inUse(String session, Used last) {
        long idle = time - last.millis;
        if (isOver(idle)) {
            return Optional.empty();
        }
        long others = othersSince(session);
        return others >= maxSessions
                ? Optional.empty()
                : Optional.of(
                        "the last command of session %s was %s ms ago, with a time-out of %s ms, and %s other sessions of at most %s were used since"
                                .formatted(session, idle, timeoutMillis, others, maxSessions));
    }
}
