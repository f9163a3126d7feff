package dev.ordeal.nemesis.system;

import dev.ordeal.checker.data.LockExpiry;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The consistency that a system promises for each kind of data.
///
/// @param levels for each kind of data, which is the name of a workload: `register`
/// @param lacking operations that the system does not have, such as `cas`; plans replace them by a change
/// @param mayLoseCommits whether acknowledged transactions may vanish, so that their durability is not checked
/// @param lockExpiry when a lock may end without a release
public record Claims(
        SortedMap<String, String> levels,
        SortedSet<String> lacking,
        boolean mayLoseCommits,
        LockExpiry lockExpiry) {
    /// Every operation takes effect at one moment between its call and its return.
    public static final String LINEARIZABLE = "linearizable";

    /// For `register` and `kv`: changes are linearizable, a read may return any earlier committed state, and in the end
    /// all nodes have the latest one.
    public static final String STALE_READS = "stale-reads";

    /// For queues: each element is delivered once, in any order.
    public static final String UNORDERED = "unordered";

    /// For queues: each element is delivered, perhaps several times, in any order.
    public static final String AT_LEAST_ONCE = "at-least-once";

    /// For an [OwnLoad]: what the user's checks and tests demand.
    public static final String OWN = "own";

    public Claims {
        levels = Collections.unmodifiableSortedMap(new TreeMap<>(levels));
        lacking = Collections.unmodifiableSortedSet(new TreeSet<>(lacking));
    }

    public Claims(SortedMap<String, String> levels, SortedSet<String> lacking) {
        this(levels, lacking, false, LockExpiry.UNSTATED);
    }

    public Claims(SortedMap<String, String> levels) {
        this(levels, new TreeSet<>());
    }

    /// The same claims for a system without these operations.
    public Claims without(String... operations) {
        return new Claims(levels, new TreeSet<>(List.of(operations)), mayLoseCommits, lockExpiry);
    }

    /// The same claims for a system that may lose acknowledged transactions, as asynchronous replication does in a failover.
    public Claims losingCommits() {
        return new Claims(levels, lacking, true, lockExpiry);
    }

    /// The same claims for a system whose locks expire in this way.
    public Claims withLockExpiry(LockExpiry expiry) {
        return new Claims(levels, lacking, mayLoseCommits, expiry);
    }

    public static Claims linearizable(String... kinds) {
        SortedMap<String, String> levels = new TreeMap<>();
        for (String kind : kinds) {
            levels.put(kind, LINEARIZABLE);
        }
        return new Claims(levels);
    }

    /// The same claims, with another level for one kind of data.
    public Claims and(String kind, String level) {
        SortedMap<String, String> more = new TreeMap<>(levels);
        more.put(kind, level);
        return new Claims(more, lacking, mayLoseCommits, lockExpiry);
    }

    /// Whether [#STALE_READS] can be claimed for this kind of data.
    public static boolean readsMayLag(String kind) {
        return kind.equals("register") || kind.equals("kv");
    }

    /// The level for this kind of data; empty if the system does not have it.
    public Optional<String> of(String kind) {
        return Optional.ofNullable(levels.get(kind));
    }
}
