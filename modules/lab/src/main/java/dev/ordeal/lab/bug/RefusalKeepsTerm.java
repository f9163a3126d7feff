package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Ignores the later term in a refusal. A deposed leader goes on leading until it hears from its successor.
final class RefusalKeepsTerm implements Hooks {
    static final Bug BUG =
            new Bug(
                    "refusal-keeps-term",
                    "a leader that is refused in a later term stays in its own",
                    "a classic",
                    "Rules.movesTerm (§5.1)",
                    List.of(Check.INVARIANTS),
                    "isolate a leader, heal",
                    RefusalKeepsTerm::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean movesTerm(Message message) {
                return super.movesTerm(message) && !(message instanceof Message.AppendRefused);
            }
        };
    }
}
