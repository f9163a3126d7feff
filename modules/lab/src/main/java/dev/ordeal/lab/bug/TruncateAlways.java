package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Rules;
import java.util.List;
import java.util.Optional;

/// Replaces entries even if they are equal, and removes all entries after them (akka-raft#66, openraft#511). An old message then
/// removes newer entries that were acknowledged and may be committed.
final class TruncateAlways implements Hooks {
    static final Bug BUG =
            new Bug(
                    "truncate-always",
                    "every message with entries removes all later entries, even without a conflict",
                    "akka-raft#66, openraft#511",
                    "Rules.toStore (§5.3)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.ACKNOWLEDGED_ELEMENTS),
                    "messages delayed and out of order",
                    TruncateAlways::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public Optional<StoreEntries> toStore(List<Entry> entries, Log log) {
            return entries.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new StoreEntries(entries.getFirst().index() - 1, entries));
        }
    }
}
