package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Confirms the entry before the new ones. The leader commits them with its next message.
final class ConfirmsLess implements Hooks {
    static final Bug BUG =
            new Bug(
                    "confirms-less",
                    "a follower confirms only what came before a message, not the message",
                    "a classic",
                    "Rules.match (Figure 2, matchIndex)",
                    List.of(Check.INVARIANTS),
                    "nothing: it always happens",
                    ConfirmsLess::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public long match(AppendEntries message, Log log) {
                return Math.max(message.previous().index(), message.lastIndex() - 1);
            }
        };
    }
}
