package dev.ordeal.checker.commit;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/// Two records of one index that contradict each other.
///
/// @param one the record with which the other one is compared
public record Divergence(Applied one, Applied other) {
    static final String ENTRIES = "one entry for each index";
    static final String LIVES = "a restarted node agrees with its former life";
    static final String STATES = "digests agree";
    static final String EFFECTS = "an entry takes effect on all nodes or on none";
    static final String SNAPSHOTS = "a snapshot is what the log made";

    /// The rules that a divergence can break.
    public static final Set<String> RULES = Set.of(ENTRIES, LIVES, STATES, EFFECTS, SNAPSHOTS);

    /// Empty if these records of one index agree.
    public static Optional<Divergence> of(Applied one, Applied other) {
        if (one.entry().equals(other.entry())) {
            return Optional.empty();
        }
        Divergence pair = new Divergence(one, other);
        boolean agree =
                pair.hasSameEntry()
                        && one.entry().sameState(other.entry())
                        && (pair.hasSnapshot() || one.applied() == other.applied());
        return agree ? Optional.empty() : Optional.of(pair);
    }

    /// At the lowest index where records differ, the earliest record and the earliest that contradicts it.
    public static Optional<Divergence> first(List<NodeStreams> nodes) {
        Comparator<Applied> order =
                Comparator.comparingLong(Applied::index).thenComparingLong(Applied::nanos);
        BinaryOperator<Applied> earlier = BinaryOperator.minBy(order);
        Map<Long, Applied> earliest = new HashMap<>();
        for (NodeStreams node : nodes) {
            node.applied().forEach(record -> earliest.merge(record.index(), record, earlier));
        }
        Function<Applied, Optional<Divergence>> compare =
                record -> of(earliest.getOrDefault(record.index(), record), record);
        return nodes.stream()
                .flatMap(node -> node.applied().stream())
                .filter(record -> compare.apply(record).isPresent())
                .min(order)
                .flatMap(compare);
    }

    public long index() {
        return one.index();
    }

    /// Whether only the results of the entry differ. A snapshot tells only the term of its last entry.
    public boolean hasSameEntry() {
        return hasSnapshot()
                ? one.term() == other.term()
                : one.entry().content().equals(other.entry().content());
    }

    private boolean hasSnapshot() {
        return one.isSnapshot() || other.isSnapshot();
    }

    private boolean isOfOneNode() {
        return one.node().equals(other.node());
    }

    String rule() {
        if (hasSnapshot()) {
            return SNAPSHOTS;
        }
        if (!hasSameEntry()) {
            return isOfOneNode() ? LIVES : ENTRIES;
        }
        return one.entry().sameState(other.entry()) ? EFFECTS : STATES;
    }

    String sentence() {
        return "at index %s, %s, but %s".formatted(index(), inWords(one), inWords(other));
    }

    private String inWords(Applied record) {
        String who = record.node() + (isOfOneNode() ? " in its life " + record.incarnation() : "");
        String what =
                record.isSnapshot() ? "loaded a snapshot" : "applied " + record.entry().request();
        String result =
                hasSameEntry() && !rule().equals(EFFECTS)
                        ? " and had the state " + record.digest()
                        : "";
        String effect =
                hasSameEntry() && !record.isSnapshot() && !record.applied()
                        ? " without effect"
                        : "";
        String term = record.hasTerm() ? " of term " + record.term() : "";
        return who + " " + what + term + effect + result;
    }
}
