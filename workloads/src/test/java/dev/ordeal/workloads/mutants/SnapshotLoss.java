package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A generated mutant that loses a part of each snapshot that it gets. [#all] is the product of that part, and of whether the memory
/// or the disk lacks it.
///
/// @param isOnDisk whether only the stored snapshot is wrong, so that the loss shows after a restart. The node mends it when it next
///     stores a snapshot of its own
record SnapshotLoss(Part part, boolean isOnDisk) implements Flaw {
    static final String PREFIX = "snapshot-loss:";

    enum Part {
        FIRST_KEY,
        LAST_KEY,
        /// One of the keys that did not change while the node was away.
        UNCHANGED_KEY,
        /// One of the keys that were created meanwhile.
        NEW_KEY,
        /// The node keeps its old state.
        EVERYTHING
    }

    static List<SnapshotLoss> all() {
        List<SnapshotLoss> all = new ArrayList<>();
        for (Part part : Part.values()) {
            all.add(new SnapshotLoss(part, false));
            all.add(new SnapshotLoss(part, true));
        }
        return all;
    }

    /// Returns what is left of a snapshot at a node with this old state.
    StoreData damage(StoreData snapshot, StoreData old) {
        if (part == Part.EVERYTHING) {
            return old.copy();
        }
        List<String> keys =
                snapshot.listKeys().stream()
                        .filter(key -> part != Part.UNCHANGED_KEY || old.agreesOn(key, snapshot))
                        .filter(key -> part != Part.NEW_KEY || !old.has(key))
                        .toList();
        StoreData damaged = snapshot.copy();
        select(keys).ifPresent(damaged::remove);
        return damaged;
    }

    private Optional<String> select(List<String> keys) {
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (part) {
                    case FIRST_KEY -> keys.getFirst();
                    case LAST_KEY -> keys.getLast();
                    default -> keys.get(keys.size() / 2);
                });
    }

    static SnapshotLoss named(String name) {
        String[] parts = name.substring(PREFIX.length()).split(":", -1);
        return new SnapshotLoss(Part.valueOf(parts[0]), parts[1].equals("disk"));
    }

    @Override
    public Mistake mistake() {
        return Mistake.WRONG_SNAPSHOT;
    }

    @Override
    public String name() {
        return PREFIX + part + (isOnDisk ? ":disk" : ":memory");
    }

    @Override
    public String faults() {
        return "partition,kill";
    }

    @Override
    public List<String> workloads() {
        return List.of("register", "append", "kv");
    }
}
