package dev.ordeal.checker.commit;

import org.jspecify.annotations.Nullable;

/// A kind of fact about nodes. Their own records have all kinds, and their logs those that the description has patterns for.
enum FactKind {
    ENTRIES("applied: 'applies (?<index>\\d+): (?<key>[^=]*)=(?<value>.*)'"),
    /// The term of each entry.
    ENTRY_TERMS("a group (?<term>\\d+) in applied"),
    /// Which write of a client an entry holds.
    WRITES("a group (?<value>…) in applied that is exactly the written value"),
    /// Whether an entry took effect, or was dropped as a duplicate.
    EFFECTS("once: true beside applied"),
    LEADERS("leads: 'leads in term (\\d+)'"),
    /// The terms of nodes that do not lead.
    TERMS("term: 'is in term (\\d+)'"),
    VOTES("votes: 'votes for (?<candidate>\\S+) in term (?<term>\\d+)'"),
    /// The term and the vote that a node found on its disk.
    STARTS("starts: 'starts in term (?<term>\\d+) with vote (?<candidate>\\S*)'"),
    /// Every entry, snapshot, configuration and vote is recorded, with the ids of commands. No log can promise that.
    COMPLETE(null);

    /// What gives this kind under `invariants`; null if nothing does.
    final @Nullable String example;

    FactKind(@Nullable String example) {
        this.example = example;
    }
}
