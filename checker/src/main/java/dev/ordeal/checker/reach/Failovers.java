package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import java.util.Optional;

/// Tells from the leaders that a system has named whether it replaces its leader.
public final class Failovers {
    private Failovers() {}

    /// Whether the system has named two different leaders before this time.
    public static boolean wereSeenBefore(long nanos, History history) {
        return history.nemesis().stream()
                        .filter(event -> event.timeNanos() < nanos)
                        .flatMap(event -> findNamedLeader(event).stream())
                        .distinct()
                        .count()
                > 1;
    }

    private static Optional<String> findNamedLeader(NemesisEvent event) {
        return event instanceof LeaderSeen seen
                ? Optional.ofNullable(seen.leader())
                : StrikeStart.of(event).map(StrikeStart::leader);
    }
}
