package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A system whose nodes report the leader and their progress. Faults that aim at the leader need it.
public interface Leadership {
    /// The status that the node reports. Unknown parts are 0 or empty.
    NodeStatus status(Placement node, Duration timeout) throws IOException;

    /// Asks the node once more after no node has claimed to lead, and returns the text of its answer for the user. Returns empty if
    /// there is no such text.
    ///
    /// @throws IOException if the query fails, with the reason
    default Optional<String> quoteStatus(Placement node, Duration timeout) throws IOException {
        var _ = status(node, timeout);
        return Optional.empty();
    }

    /// The lines that a node logs when it becomes the leader. If there are any, the cluster finds the leader in the
    /// logs, and never calls [#status]. The term is the group `term` or the only group, if the pattern has one.
    default List<Pattern> leaderLines() {
        return List.of();
    }

    /// The nodes that vote, but never become the leader, such as those with the priority 0. Ordeal never tries to make one lead, and
    /// expects no election among voters that are a majority only with them.
    default List<NodeId> neverElected() {
        return List.of();
    }
}
