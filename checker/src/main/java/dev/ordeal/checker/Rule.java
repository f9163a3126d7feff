package dev.ordeal.checker;

import java.util.Collection;
import java.util.List;

/// A rule that a record broke. Two runs with the same broken rule have the same kind of violation.
///
/// @param name in the usual terms: `election safety`, `one entry for each index`, `lost update`
public record Rule(Kind kind, String name) {
    public static List<Rule> of(Kind kind, Collection<String> names) {
        return names.stream().map(name -> new Rule(kind, name)).toList();
    }

    /// The kind of data or behaviour that a rule is about.
    public enum Kind {
        /// The algorithm, as observed in the nodes or recorded by them.
        ALGORITHM,
        /// Lists to which clients append.
        LIST,
        /// Sets to which clients add.
        SET,
        /// Other data of clients: queues, locks, banks.
        DATA,
        /// Transactions: an anomaly (Adya).
        ANOMALY
    }
}
