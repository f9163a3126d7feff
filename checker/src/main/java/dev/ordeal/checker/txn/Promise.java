package dev.ordeal.checker.txn;

import static dev.ordeal.checker.txn.Promise.Behind.CAUSES;
import static dev.ordeal.checker.txn.Promise.Behind.NOTHING;
import static dev.ordeal.checker.txn.Promise.Behind.ORDER;
import static dev.ordeal.checker.txn.Promise.Behind.SEEN;
import static dev.ordeal.checker.txn.Promise.Looks.AT_COMMIT;
import static dev.ordeal.checker.txn.Promise.Looks.EACH_READ;
import static dev.ordeal.checker.txn.Promise.Looks.ONE;
import static dev.ordeal.checker.txn.Promise.Missing.ORDERED;
import static dev.ordeal.checker.txn.Promise.Missing.ORDERED_FOR_UPDATES;
import static dev.ordeal.checker.txn.Promise.Missing.UNORDERED;

import java.util.Optional;

/// What a level promises about the moments at which a transaction looks at the state and commits. A history keeps it if the commits
/// have an order in which each look shows, of every key that it reads, the last write *behind* it.
///
/// @param looks how many looks a transaction has
/// @param behind which writes are behind a look
/// @param missing whether a look comes before the writes that it missed in everybody's order
/// @param exclusive whether of two transactions that write one key, one commits before the other looks
/// @param adjacent whether nobody writes a key between the write that a transaction read and its own
/// @param time which order is given besides
record Promise(
        Looks looks,
        Behind behind,
        Missing missing,
        boolean exclusive,
        boolean adjacent,
        Time time) {

    enum Looks {
        EACH_READ,
        ONE,
        AT_COMMIT
    }

    enum Behind {
        NOTHING,
        /// The transactions from which this look, or an earlier one of the same transaction, read.
        SEEN,
        /// Also those from which these read, and so on.
        CAUSES,
        /// All that come before it in the order.
        ORDER
    }

    enum Missing {
        UNORDERED,
        /// Only for transactions that also write: each of the others has an order of its own.
        ORDERED_FOR_UPDATES,
        ORDERED
    }

    enum Time {
        NONE,
        PROCESS,
        REAL
    }

    private Promise(Looks looks, Behind behind, Missing missing) {
        this(looks, behind, missing, false, false, Time.NONE);
    }

    /// What a level promises beyond read committed, which allows every order without a cycle.
    static Optional<Promise> of(ConsistencyModel level) {
        return switch (level) {
            case READ_UNCOMMITTED,
                    READ_COMMITTED,
                    STRONG_SESSION_READ_UNCOMMITTED,
                    STRONG_SESSION_READ_COMMITTED,
                    STRONG_READ_UNCOMMITTED,
                    STRONG_READ_COMMITTED ->
                    Optional.empty();
            case MONOTONIC_ATOMIC_VIEW -> Optional.of(new Promise(EACH_READ, SEEN, UNORDERED));
            case MONOTONIC_VIEW -> Optional.of(new Promise(EACH_READ, ORDER, UNORDERED));
            case MONOTONIC_SNAPSHOT_READ -> Optional.of(new Promise(EACH_READ, ORDER, ORDERED));
            case READ_ATOMIC -> Optional.of(new Promise(ONE, SEEN, UNORDERED));
            case CAUSAL_CERONE -> Optional.of(new Promise(ONE, CAUSES, UNORDERED));
            case PREFIX -> Optional.of(new Promise(ONE, ORDER, ORDERED));
            case ROLA -> Optional.of(new Promise(ONE, SEEN, UNORDERED, false, true, Time.NONE));
            case CURSOR_STABILITY ->
                    Optional.of(new Promise(EACH_READ, NOTHING, UNORDERED, false, true, Time.NONE));
            case CONSISTENT_VIEW, FORWARD_CONSISTENT_VIEW, PARALLEL_SNAPSHOT_ISOLATION ->
                    Optional.of(new Promise(ONE, ORDER, UNORDERED, true, false, Time.NONE));
            case UPDATE_SERIALIZABLE ->
                    Optional.of(new Promise(AT_COMMIT, ORDER, ORDERED_FOR_UPDATES));
            case SNAPSHOT_ISOLATION -> Optional.of(snapshots(Time.NONE));
            case STRONG_SESSION_SNAPSHOT_ISOLATION -> Optional.of(snapshots(Time.PROCESS));
            case STRONG_SNAPSHOT_ISOLATION -> Optional.of(snapshots(Time.REAL));
            // They differ in reads by predicates, which these transactions do not have.
            case REPEATABLE_READ, SERIALIZABLE -> Optional.of(serial(Time.NONE));
            case STRONG_SESSION_SERIALIZABLE -> Optional.of(serial(Time.PROCESS));
            case STRICT_SERIALIZABLE -> Optional.of(serial(Time.REAL));
        };
    }

    private static Promise snapshots(Time time) {
        return new Promise(ONE, ORDER, ORDERED, true, false, time);
    }

    private static Promise serial(Time time) {
        return new Promise(AT_COMMIT, ORDER, ORDERED, false, false, time);
    }
}
