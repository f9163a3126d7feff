package dev.ordeal.workloads.mutants;

import dev.ordeal.checker.reach.Mistake;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A variant of the [MutantStore] that makes one mistake whenever it can. The first ones are mistakes of replication that no [Shortcut]
/// covers, which [RaftNode] makes. The others are one wrong branch of an operation each, in [StoreData].
public enum Mutant implements Flaw {
    NONE(null, "", ""),

    /// Correct, too: the leader answers reads from its own state while it holds a lease (thesis §6.4.1).
    READS_BY_LEASE(null, "", ""),

    READ_RETURNS_PREVIOUS(Mistake.STALE_READ, "none", Names.LINEARIZABLE),
    FOLLOWER_READS_LOCALLY(Mistake.STALE_READ, "none", "register"),
    PAUSED_LEADER_READS_LOCALLY(Mistake.DEPOSED_READ, "pause", "register"),
    WRITES_LATE(Mistake.UNWRITTEN_WRITE, "kill", Names.DURABLE),
    NEVER_SYNCS(Mistake.UNSYNCED_WRITE, "power", Names.DURABLE),
    CATCH_UP_SKIPS_ENTRIES(Mistake.WRONG_AFTER_CATCH_UP, "kill", Names.LINEARIZABLE + " queue"),
    SNAPSHOT_KEEPS_DELETED_KEYS(Mistake.WRONG_SNAPSHOT, "partition", "kv"),
    // A key of sus never changes once it exists, so for that workload this store is correct.
    SNAPSHOT_ONLY_ADDS_KEYS(Mistake.WRONG_SNAPSHOT, "partition", Names.CHANGING + " queue"),
    SNAPSHOT_OMITS_NEW_KEYS(Mistake.WRONG_SNAPSHOT, "partition", "sus"),

    WRITE_KEEPS_OLD_VALUE(Mistake.STALE_READ, "none", "register"),
    // These two need a key without a value, which a run with --fixed-keys may not have. No mistake
    // claims that it has.
    READ_OF_ABSENT_KEY_INVENTS_VALUE(null, "none", "register"),
    CAS_OF_ABSENT_KEY_SUCCEEDS(null, "none", "register"),

    CAS_NEVER_COMPARES(Mistake.CAS_IGNORES_VALUE, "none", "register kv"),
    FORWARDED_CAS_LOSES_CONDITION(Mistake.CAS_IGNORES_VALUE, "none", "register"),
    CAS_FOR_ABSENT_REPLACES(Mistake.CAS_IGNORES_ABSENT, "none", "register kv"),
    CAS_ALWAYS_REFUSES(Mistake.CAS_IGNORES_VALUE, "none", "register"),
    REFUSED_CAS_WRITES(Mistake.CAS_IGNORES_VALUE, "none", "register"),
    ACCEPTED_CAS_WRITES_NOTHING(Mistake.CAS_IGNORES_VALUE, "none", "register"),
    DELETE_DOES_NOTHING(null, "none", "kv"),
    INCREMENT_ADDS_TWICE(null, "none", "kv counter"),
    INCREMENT_WRAPS_AROUND(null, "none", "kv"),
    APPEND_REPLACES_TEXT(null, "none", "kv"),
    APPEND_PREPENDS(null, "none", "append kv queue watch list-append"),
    APPEND_REPEATS_ELEMENT(null, "none", "append queue watch list-append"),
    APPEND_DROPS_OLDER_ELEMENTS(null, "none", "append set queue watch list-append"),
    DECLARE_REPLACES(Mistake.SECOND_DECLARATION, "none", "sus"),
    DECLARE_ALWAYS_SUCCEEDS(Mistake.SECOND_DECLARATION, "none", "sus"),
    DEQUEUE_KEEPS_ELEMENT(Mistake.ELEMENT_DELIVERED_TWICE, "none", "queue"),
    DEQUEUE_OF_EMPTY_QUEUE_REPEATS(Mistake.ELEMENT_DELIVERED_TWICE, "none", "queue"),
    GENERATE_REPEATS(Mistake.ID_GIVEN_TWICE, "none", "ids"),
    TRANSFER_OVERDRAWS(Mistake.OVERDRAFT, "none", "bank"),
    TRANSFER_ONLY_DEBITS(null, "none", "bank"),
    REFUSED_TRANSFER_CREDITS(Mistake.OVERDRAFT, "none", "bank"),
    ACQUIRE_ALWAYS_GRANTS(Mistake.LOCK_GRANTED_TWICE, "none", "lock"),

    /// It behaves like a lease of no length, so only the stated lease shows it.
    ACQUIRE_STEALS(Mistake.LOCK_GRANTED_TWICE, "none", "lock"),

    ACQUIRE_REPEATS_TOKEN(null, "none", "lock"),
    RELEASE_NEVER_COMPARES(null, "none", "lock"),
    TRANSACTION_READS_BEFORE_ITS_WRITES(Mistake.OWN_WRITE_UNSEEN, "none", Names.TRANSACTIONS),
    TRANSACTION_READS_ON_ARRIVAL(Mistake.LOST_UPDATE, "none", Names.TRANSACTIONS);

    private static final class Names {
        static final String TRANSACTIONS = "list-append rw-register";
        static final String LINEARIZABLE = "register kv append sus counter bank " + TRANSACTIONS;
        static final String CHANGING = "register kv append counter bank " + TRANSACTIONS;
        static final String DURABLE = LINEARIZABLE + " set queue ids watch";
    }

    private final @Nullable Mistake mistake;
    private final String faults;

    private final String workloads;

    Mutant(@Nullable Mistake mistake, String faults, String workloads) {
        this.mistake = mistake;
        this.faults = faults;
        this.workloads = workloads;
    }

    @Override
    public @Nullable Mistake mistake() {
        return mistake;
    }

    @Override
    public String faults() {
        return faults;
    }

    @Override
    public List<String> workloads() {
        return workloads.isEmpty() ? List.of() : List.of(workloads.split(" ", -1));
    }
}
