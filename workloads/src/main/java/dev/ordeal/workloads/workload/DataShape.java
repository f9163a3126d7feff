package dev.ordeal.workloads.workload;

/// What the operations of a workload read and change. It decides how much memory a run needs, and how long its values may be.
public enum DataShape {
    /// A register or a counter, whose checks need the least memory.
    REGISTER,

    /// Other data of which an operation carries one value or a few, such as a queue, a lock or a bank.
    OTHER_SINGLE_VALUE,

    /// Data of which a read returns all that was added, such as a set or a list.
    COLLECTION,

    TRANSACTIONS_ON_REGISTERS,
    TRANSACTIONS_ON_LISTS,

    /// The data of a user's workload.
    UNKNOWN;

    /// Whether the answer to a read is known not to grow with the number of writes.
    public boolean hasBoundedReads() {
        return switch (this) {
            case REGISTER, OTHER_SINGLE_VALUE, TRANSACTIONS_ON_REGISTERS -> true;
            case COLLECTION, TRANSACTIONS_ON_LISTS, UNKNOWN -> false;
        };
    }
}
