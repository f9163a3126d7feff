package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.events.MembersSeen;
import dev.ordeal.checker.reach.MemberComparison;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Scheduler;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Notices when a leader lacks a change of members that the system has confirmed and listed before. To request it again at once would
/// repair the system before the record shows the loss.
final class UndoneChanges {
    private static final long WAIT_NANOS = 3 * MemberComparison.MIN_LOSS_NANOS;

    private static final class Change {
        private final Role role;
        private boolean wasListed;

        /// The leader that lacks it, and since when; null if the latest leader has it.
        private @Nullable String lackedBy;

        private long lackedSinceNanos;

        Change(Role role) {
            this.role = role;
        }
    }

    private final Scheduler time;
    private final Map<NodeId, Change> confirmed = new HashMap<>();

    UndoneChanges(Scheduler time) {
        this.time = time;
    }

    void noteConfirmed(NodeId node, Role role) {
        confirmed.putIfAbsent(node, new Change(role));
    }

    void forget(NodeId node) {
        confirmed.remove(node);
    }

    void noteList(MembersSeen list) {
        String leader = list.leader();
        if (leader == null) {
            return;
        }
        confirmed.forEach((node, change) -> {
            if (list.roleOf(node.name()) == change.role) {
                change.wasListed = true;
                change.lackedBy = null;
            } else if (change.wasListed && !leader.equals(change.lackedBy)) {
                change.lackedBy = leader;
                change.lackedSinceNanos = time.nanos();
            }
        });
    }

    boolean isUndone(NodeId node) {
        Change change = confirmed.get(node);
        return change != null && change.lackedBy != null;
    }

    /// Whether a request for this role must wait, because it would repair a change that was undone a moment ago.
    boolean mustWait(NodeId node, Role role) {
        Change change = confirmed.get(node);
        return change != null
                && change.role == role
                && change.lackedBy != null
                && time.nanos() - change.lackedSinceNanos < WAIT_NANOS;
    }
}
