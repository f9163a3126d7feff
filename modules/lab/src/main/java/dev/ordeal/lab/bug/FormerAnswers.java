package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Counts late answers of a member that was removed and added again with an empty disk. The leader believes that the new server has what
/// the former one had stored.
final class FormerAnswers implements Hooks {
    static final Bug BUG =
            new Bug(
                    "former-answers",
                    "answers from before a member's disk was replaced still count",
                    "a classic",
                    "Rules.isSinceAdded (§5.3, \"matchIndex\")",
                    List.of(Check.INVARIANTS),
                    "remove a server, and add it again at once with an empty disk, over slow links",
                    FormerAnswers::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean isSinceAdded(long answerRound, long addedIn) {
                return true;
            }
        };
    }
}
