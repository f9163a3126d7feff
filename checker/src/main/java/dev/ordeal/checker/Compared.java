package dev.ordeal.checker;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What a check has compared. It needed some of each unit: with a zero among its counts, it could not have failed.
public record Compared(SortedMap<Unit, Long> counts) {
    public enum Unit {
        OPERATION,
        READ,
        WRITE,
        KEY,
        ELEMENT,
        TRANSACTION,
        /// A lock from its acquisition to its release.
        HOLD,
        /// An index of the replicated log, at which the entries of different nodes were compared.
        INDEX,
        TERM,
        NODE,
        REPETITION,
        REVISION,
        COMMAND,
        REQUEST,
        ROW,
        FIELD,
        PAIR,
        /// A change of members.
        CHANGE
    }

    public Compared {
        counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
    }

    public static Compared of(long count, Unit unit) {
        return new Compared(new TreeMap<>(Map.of(unit, count)));
    }

    public Compared and(long count, Unit unit) {
        SortedMap<Unit, Long> more = new TreeMap<>(counts);
        more.put(unit, count);
        return new Compared(more);
    }

    public long count(Unit unit) {
        return counts.getOrDefault(unit, 0L);
    }

    public boolean isNothing() {
        return counts.isEmpty() || counts.containsValue(0L);
    }

    /// `3 nodes`.
    public String words(Unit unit) {
        String plural = unit == Unit.INDEX ? "es" : "s";
        return count(unit)
                + " "
                + unit.name().toLowerCase(Locale.ROOT)
                + (count(unit) == 1 ? "" : plural);
    }

    String words() {
        return counts.keySet().stream().map(this::words).collect(Collectors.joining(", "));
    }
}
