package dev.ordeal.node.raft;

import java.util.List;

/// An input of [Raft#step].
public sealed interface Event {
    /// `passed` ticks have gone by. A driver may combine several ticks only if none of them has an effect ([Raft#quietTicks]).
    record Tick(int passed) implements Event {}

    /// A message has arrived. Messages may be lost, late, duplicated or out of order.
    record Receive(NodeId from, Message message) implements Event {}

    /// Clients ask to append these commands to the log, in this order. The same step answers each with [Effect.Accepted] or
    /// [Effect.Refused].
    record Propose(List<Proposal> proposals) implements Event {
        public Propose {
            proposals = List.copyOf(proposals);
        }
    }

    /// Clients ask to read the committed state. This step or a later one answers each request with [Effect.ReadReady] or
    /// [Effect.Refused]. There is no answer as long as the node remains a leader without contact to a majority.
    record Read(List<Long> requestIds) implements Event {
        public Read {
            requestIds = List.copyOf(requestIds);
        }
    }

    /// An operator asks the leader to transfer its leadership to `target` (thesis §3.10). The answer is [Effect.Refused] in the
    /// same step, or [Effect.TransferEnded] after at most a few election time-outs, also when this node no longer leads.
    record TransferLeadership(long requestId, NodeId target) implements Event {}

    /// An operator asks for a membership change. The leader makes changes one at a time: each begins when the one before is
    /// committed. The answer is [Effect.Refused] or [Effect.MembershipRefused] (nothing changes), [Effect.MembershipChanged] or
    /// [Effect.MembershipUnknown]. If an added server never catches up, there is no answer until the leader steps down or the
    /// server is removed.
    record ChangeMembership(long requestId, Change change) implements Event {}

    /// The snapshot that [Effect.TakeSnapshot] requested is durable. This event may come many steps after the request, but never
    /// after a restart of the node.
    record SnapshotTaken(Snapshot snapshot) implements Event {}

    /// A command to append. `requestId` identifies it in the answer; it is meaningful on this node only.
    record Proposal(long requestId, Bytes payload) {}
}
