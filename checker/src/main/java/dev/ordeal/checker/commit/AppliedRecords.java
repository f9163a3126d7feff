package dev.ordeal.checker.commit;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;

/// The records of one node's `applied.jsonl`, as an immutable list. A line with `replayedFrom` stands for several entries, which
/// the node applied again exactly as it had last recorded them. The list has a record for each of them, so that no rule needs to
/// know about such lines. It creates these records on demand, so that its memory does not grow with each replay.
final class AppliedRecords extends AbstractList<Applied> implements RandomAccess {
    /// Records that differ from `last` only in their entries, which are consecutive in [#entries]. Most have only `last`.
    ///
    /// @param end the position in the list after `last`
    /// @param lastEntry the position of the entry of `last` in [#entries]; unused if there are no other records
    private record Span(int end, Applied last, int lastEntry) {}

    private final List<Span> spans;

    /// The entries in the order of their lines, without snapshots and repetitions.
    private final List<Applied.Entry> entries;

    /// The span of the last lookup, which the next one probably needs too. Any value is correct, so threads may race for it.
    private int recentSpan;

    private AppliedRecords(List<Span> spans, List<Applied.Entry> entries) {
        this.spans = List.copyOf(spans);
        this.entries = List.copyOf(entries);
    }

    @Override
    public int size() {
        return spans.isEmpty() ? 0 : spans.getLast().end;
    }

    @Override
    public Applied get(int position) {
        Span span = findSpan(Objects.checkIndex(position, size()));
        int beforeLast = span.end - 1 - position;
        return beforeLast == 0
                ? span.last
                : withEntry(span.last, entries.get(span.lastEntry - beforeLast));
    }

    private Span findSpan(int position) {
        int recent = recentSpan;
        boolean isNear = recent == 0 || spans.get(recent - 1).end <= position;
        int low = isNear ? recent : 0;
        int high = spans.size() - 1;
        if (low < high && position < spans.get(low + 1).end) {
            high = low + 1;
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (spans.get(middle).end <= position) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        recentSpan = low;
        return spans.get(low);
    }

    private static Applied withEntry(Applied record, Applied.Entry entry) {
        return new Applied(
                record.node(), record.incarnation(), record.nanos(), entry, record.line());
    }

    /// Takes the lines of the file in their order.
    static final class Builder {
        private static final int NONE = -1;

        private final List<Span> spans = new ArrayList<>();
        private final List<Applied.Entry> entries = new ArrayList<>();

        /// For each index, the position in [#entries] of what the node last recorded.
        private final Map<Long, Integer> latest = new HashMap<>();

        private final Map<Applied.Entry, Applied.Entry> shared;
        private int size;

        /// @param shared the entries that were read so far, also from other nodes; equal ones share an object
        Builder(Map<Applied.Entry, Applied.Entry> shared) {
            this.shared = shared;
        }

        /// Adds the record of a line, preceded by those of the entries that were replayed up to it. These get its time.
        ///
        /// @param firstIndex of the replayed entries; the record's own index if there are none
        /// @throws IllegalArgumentException if the node has not recorded one of them before
        void add(Applied record, long firstIndex) {
            if (firstIndex > record.index()) {
                throw new IllegalArgumentException(
                        "a replay from index %s cannot end at index %s"
                                .formatted(firstIndex, record.index()));
            }
            addReplayed(record, firstIndex);
            Applied.Entry entry = shared.computeIfAbsent(record.entry(), first -> first);
            spans.add(new Span(++size, withEntry(record, entry), NONE));
            int known = latest.getOrDefault(record.index(), NONE);
            if (!record.isSnapshot() && (known == NONE || !entries.get(known).equals(entry))) {
                latest.put(record.index(), entries.size());
                entries.add(entry);
            }
        }

        private void addReplayed(Applied record, long firstIndex) {
            for (long index = firstIndex; index < record.index(); index++) {
                int position = latest.getOrDefault(index, NONE);
                if (position == NONE) {
                    throw new IllegalArgumentException(
                            "it replays index %s, which no earlier line has".formatted(index));
                }
                size = Math.incrementExact(size);
                if (index + 1 == record.index()
                        || latest.getOrDefault(index + 1, NONE) != position + 1) {
                    spans.add(new Span(size, withEntry(record, entries.get(position)), position));
                }
            }
        }

        AppliedRecords build() {
            return new AppliedRecords(spans, entries);
        }
    }
}
