package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message.AppendAccepted;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Answers each response to a heartbeat with the same heartbeat. Messages go back and forth without end, and duplicated ones
/// multiply.
final class HeartbeatStorm implements Hooks {
    static final Bug BUG =
            new Bug(
                    "heartbeat-storm",
                    "a leader answers each response with another heartbeat",
                    "our own service: a leader sent all entries again for each rejection",
                    "nothing that is about safety: heartbeats are periodic (§5.2)",
                    List.of(Check.RESTLESSNESS),
                    "nothing: it always happens",
                    HeartbeatStorm::new);

    /// The last heartbeat for each follower.
    private final Map<NodeId, AppendEntries> last = new HashMap<>();

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        for (var effect : effects)
            if (effect instanceof Effect.Send(var to, AppendEntries heartbeat)
                    && heartbeat.entries().isEmpty()) last.put(to, heartbeat);
        if (!(event instanceof Event.Receive(var from, AppendAccepted accepted))) return effects;
        var heartbeat = last.get(from);
        if (heartbeat == null || heartbeat.term() != accepted.term()) return effects;
        var more = new ArrayList<>(effects);
        more.add(new Effect.Send(from, heartbeat));
        return more;
    }
}
