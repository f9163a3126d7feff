package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;

/// Holds the leader that a system named for a strike against what its clients saw and its nodes logged.
///
/// @param logged the nodes that logged that they lead, by the time of that line
record LeaderEvidence(Calls calls, List<LeaderSeen> seen, NavigableMap<Long, String> logged) {
    /// A line may be read this long after it was written.
    private static final long LOG_DELAY_NANOS = 2_000_000_000L;

    /// Why the strike did not hit the leader; empty if nothing speaks against it.
    Optional<String> whyMissed(StrikeRecord strike) {
        String leader = strike.leader();
        if (leader == null || !strike.hitLeader()) {
            return Optional.of("it hit a node that was not the leader");
        }
        return whyDoubted(leader, strike.beganNanos());
    }

    /// Why the node that the system named cannot have led at this time; empty if nothing speaks against it.
    Optional<String> whyDoubted(String leader, long nanos) {
        return byClients(leader, nanos)
                .or(() -> byLogs(leader, nanos))
                .map(why -> "the system named %s as its leader, but %s".formatted(leader, why));
    }

    /// It looks at the time since the system last named another leader. If it names none later, the rest of the run
    /// counts as well.
    private Optional<String> byClients(String leader, long nanos) {
        long since = nanos;
        long until = Long.MAX_VALUE;
        for (LeaderSeen event : seen) {
            if (leader.equals(event.leader())) {
                since = Math.min(since, event.timeNanos());
            } else if (event.leader() != null && event.timeNanos() <= nanos) {
                since = nanos;
            } else if (event.leader() != null) {
                until = nanos;
            }
        }
        Calls writes = calls.between(since, until).where(call -> call.kind().equals(Call.WRITE));
        Calls own = writes.where(call -> call.node().equals(leader));
        Calls served = writes.where(Call::isServed);
        return !own.any(Call::isServed) && own.any(Call::isAnswered) && served.size() > 1
                ? Optional.of(
                        "it declined the writes that %s served".formatted(served.last().node()))
                : Optional.empty();
    }

    private Optional<String> byLogs(String leader, long nanos) {
        long from =
                Objects.requireNonNullElse(
                        logged.floorKey(nanos - LOG_DELAY_NANOS), Long.MIN_VALUE);
        NavigableMap<Long, String> around =
                logged.subMap(from, true, nanos + LOG_DELAY_NANOS, true);
        return Optional.ofNullable(around.floorEntry(nanos))
                .filter(last -> !around.containsValue(leader))
                .map(last -> "the logs name " + last.getValue());
    }
}
