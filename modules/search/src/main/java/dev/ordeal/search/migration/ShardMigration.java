package dev.ordeal.search.migration;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.migration.Trees;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.virtual.world.SyscallCounter;
import java.util.List;

/// Converts the result of a search in an older shard to today's format. Every version only added fields, so the result needs no version
/// of its own: what a shard did not record is empty.
public final class ShardMigration {
    private ShardMigration() {}

    /// Converts the JSON that one shard of a search has stored to today's format, in place.
    public static void migrate(ObjectNode search) {
        Trees.setDefault(search, "known", List.of());
        Trees.setDefault(search, "syscalls", SyscallCounter.Counts.NONE);
        completeBounds(search.withObjectProperty("bounds"));
    }

    private static void completeBounds(ObjectNode bounds) {
        for (String list : List.of("timers", "faultsOff", "grid")) {
            Trees.setDefault(bounds, list, List.of());
        }
        Trees.setDefault(bounds, "account", Account.EMPTY);
        Trees.setDefault(bounds, "busiestThread", "");
        if (bounds.path("serial") instanceof ObjectNode serial) {
            Trees.setDefault(serial, "suspected", List.of());
        }
        ObjectNode state = bounds.withObjectProperty("state");
        Trees.setDefault(state, "advice", "");
        Trees.setDefault(state, "acceptedSizes", List.of());
        Trees.setDefault(state, "refusedSizes", List.of());
    }
}
