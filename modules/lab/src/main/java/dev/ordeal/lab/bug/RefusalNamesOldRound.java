package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.AppendRefused;
import java.util.List;

/// Rejects a message of an earlier term with the read round in that message. If the same leader has been elected again, its rounds
/// have begun again too, and it takes the old number for an answer to reads that are still to come.
final class RefusalNamesOldRound implements Hooks {
    static final Bug BUG =
            new Bug(
                    "refusal-names-old-round",
                    "a follower answers a message of an earlier term with its read round",
                    "a classic",
                    "Rules.isStillLeader (§8; thesis §6.4)",
                    List.of(Check.LINEARIZABILITY),
                    "delay a leader's message until it has been deposed and elected again",
                    RefusalNamesOldRound::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        if (!(event instanceof Event.Receive(var leader, AppendEntries old))) return effects;
        return effects.stream()
                .map(effect ->
                        effect instanceof Effect.Send(var to, AppendRefused refused)
                                        && refused.term() > old.term()
                                ? new Effect.Send(
                                        to,
                                        new AppendRefused(
                                                refused.term(),
                                                refused.previous(),
                                                refused.conflictTerm(),
                                                refused.conflictIndex(),
                                                old.round()))
                                : effect)
                .toList();
    }
}
