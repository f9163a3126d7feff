package dev.ordeal.workloads.run.clients;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.recording.CallResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The clients that go on to the leader when a node turns them away, as real clients do. The leader is the node that
/// last acknowledged a change, so this needs no leader query. The refused operation itself is not repeated.
final class LeaderSeekers {
    private final List<ClientSlot> seekers;
    private @Nullable NodeId leader;

    /// Each node keeps a writer, and its client that only reads if it has one, so that a deposed leader is still
    /// asked, and a new one is found.
    ///
    /// @param clients spread over the nodes in turn
    LeaderSeekers(List<ClientSlot> clients, int nodes) {
        int staying = clients.size() >= 2 * nodes ? 2 * nodes : nodes;
        seekers = clients.stream().skip(staying).toList();
    }

    /// Call it after the client's operation has [ended][ClientSlot#end].
    void noteResult(ClientSlot client, Operation operation, CallResult result) {
        if (result.error() == null) {
            if (result.completion() instanceof Completion.Ok
                    && !operation.reads()
                    && operation.argument() != null) {
                noteLeader(client.node());
            }
        } else if (seekers.contains(client)) {
            boolean isTurnedAway = result.responses().status() != 0 || result.saysNotLeader();
            NodeId known = leader;
            client.moveTo(
                    isTurnedAway && known != null && !known.equals(client.node())
                            ? known
                            : client.home());
        }
    }

    /// Moves any client that is between two operations to the leader, if that is known.
    void moveToLeader(ClientSlot client) {
        if (leader != null && !leader.equals(client.node())) {
            client.moveTo(leader);
        }
    }

    /// A node that accepts changes gets its own clients back, so they spread again where every node does.
    private void noteLeader(NodeId node) {
        leader = node;
        seekers.stream()
                .filter(client ->
                        client.free() && client.home().equals(node) && !client.node().equals(node))
                .forEach(client -> client.moveTo(node));
    }
}
