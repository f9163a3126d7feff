package dev.ordeal.nemesis.cluster.logs;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Follows [the lines][Leadership#leaderLines] with which nodes announce that they lead. A node counts as the leader
/// until it restarts, or until another one announces a term that is not older. Thread-safe.
public final class LoggedLeader {
    private final List<Pattern> patterns;
    private volatile @Nullable NodeStatus leader;

    /// Stands in for the term where the line has none.
    private long elections;

    public LoggedLeader(List<Pattern> patterns) {
        this.patterns = patterns;
    }

    /// Notes that the node has become the leader, if a line of its log says so.
    ///
    /// @param finder searches one line of the node's log for a pattern
    public void read(NodeId node, Function<Pattern, Optional<MatchResult>> finder) {
        for (Pattern pattern : patterns) {
            finder.apply(pattern)
                    .ifPresent(groups -> noteElected(node, termIn(pattern, groups).orElse(null)));
        }
    }

    private static Optional<Long> termIn(Pattern pattern, MatchResult groups) {
        return Optional.ofNullable(pattern.namedGroups().get("term"))
                .or(() -> Optional.of(1).filter(only -> groups.groupCount() == 1))
                .map(groups::group)
                .flatMap(LogInvariants::number)
                .map(Number::longValue);
    }

    private synchronized void noteElected(NodeId node, @Nullable Long loggedTerm) {
        long term = loggedTerm == null ? ++elections : loggedTerm;
        NodeStatus known = leader;
        if (known == null || term >= known.term()) {
            leader = NodeStatus.of(node, true, term, 0);
        }
    }

    public synchronized void noteStart(NodeId node) {
        if (statusOf(node).leads()) {
            leader = null;
        }
    }

    public NodeStatus statusOf(NodeId node) {
        NodeStatus known = leader;
        return known != null && known.node().equals(node)
                ? known
                : NodeStatus.of(node, false, 0, 0);
    }
}
