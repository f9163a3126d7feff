package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Replaces conflicting entries, but keeps the entries after them (copycat#265). The last entries of a deposed leader stay in the
/// log after those of the new leader, and are treated as the new leader's.
final class KeepStaleSuffix implements Hooks {
    static final Bug BUG =
            new Bug(
                    "keep-stale-suffix",
                    "a conflicting entry is replaced, but the entries after it are kept",
                    "copycat#265",
                    "Rules.toStore (§5.3)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "isolate a leader with several uncommitted entries, heal",
                    KeepStaleSuffix::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public Optional<StoreEntries> toStore(List<Entry> entries, Log log) {
            return super.toStore(entries, log)
                    .map(store -> {
                        var kept = new ArrayList<>(store.entries());
                        for (long i = store.lastIndex() + 1; i <= log.lastIndex(); i++)
                            kept.add(log.entry(i));
                        return new StoreEntries(store.afterIndex(), kept);
                    });
        }
    }
}
