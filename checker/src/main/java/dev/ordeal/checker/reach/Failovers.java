package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.MemberRequest;
import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Tells from the leaders that a system has named whether it replaces its leader.
public final class Failovers {
    private Failovers() {}

    /// Whether the system has replaced its leader by itself before this time. A transfer to the new leader, or a removal of the old one,
    /// does not show that: an operator can also replace a fixed primary.
    public static boolean wereSeenBefore(long nanos, History history) {
        String leader = null;
        Set<String> transferTargets = new HashSet<>();
        Set<String> leaving = new HashSet<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event.timeNanos() >= nanos) {
                break;
            }
            MemberRequest.of(event)
                    .filter(request -> request.role() != Role.VOTER)
                    .ifPresent(request ->
                            (request.role() == Role.LEADER ? transferTargets : leaving)
                                    .add(request.node()));
            String named = findNamedLeader(event).orElse(leader);
            if (leader != null && !leader.equals(named)) {
                boolean wasAskedFor = transferTargets.remove(named) || leaving.remove(leader);
                if (!wasAskedFor) {
                    return true;
                }
            }
            leader = named;
        }
        return false;
    }

    private static Optional<String> findNamedLeader(NemesisEvent event) {
        return event instanceof LeaderSeen seen
                ? Optional.ofNullable(seen.leader())
                : StrikeStart.of(event).map(StrikeStart::leader);
    }
}
