package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Absent;
import dev.ordeal.checker.model.Footprint;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Who will read and write each value of each key, for models whose calls have a [Footprint]. A search of several registers would otherwise notice
/// long after a write that it has replaced a value which somebody still reads.
final class ValuesAhead {
    private static final int BYTES_A_VALUE = 130;
    private static final int[] NOBODY = {};

    /// A value of a key, with the places in the part of its readers that must happen, and of its writers, ascending.
    private static final class Entry {
        final Object key;
        final Object value;
        int[] readers = NOBODY;
        int readerCount;
        int[] writers = NOBODY;
        int writerCount;

        /// The writers that may never have happened.
        int[] uncertain = NOBODY;

        Entry(Object key, Object value) {
            this.key = key;
            this.value = value;
        }

        /// The first of these places that is not before another one, or -1.
        static int from(int[] places, int count, int first) {
            int at = Arrays.binarySearch(places, 0, count, first);
            int index = at < 0 ? -1 - at : at;
            return index < count ? places[index] : -1;
        }
    }

    private static final Entry[] NONE = new Entry[0];

    private final List<Entry> entries = new ArrayList<>();
    private final Numbering numbers;

    /// The places of those that wrote alone what somebody read.
    private final BitSet needed = new BitSet();

    /// For each kind of call, what it reads and writes.
    private final Entry[][] reads;

    private final Entry[][] writes;

    /// For each kind of call, the keys that it reads and writes, as bits. Several keys may share one.
    private final long[] keysRead;

    private final long[] keysWritten;

    /// The same for all operations that are [tied][#tie].
    private long tiedRead;

    private long tiedWritten;
    private int due;

    private final Part part;
    private final Budget budget;
    private final Transitions<?> transitions;

    private ValuesAhead(Part part, Transitions<?> transitions, Budget budget) {
        this.budget = budget;
        numbers = new Numbering(budget);
        this.part = part;
        this.transitions = transitions;
        reads = new Entry[transitions.kinds()][];
        writes = new Entry[transitions.kinds()][];
        keysRead = new long[transitions.kinds()];
        keysWritten = new long[transitions.kinds()];
    }

    /// Null if the calls of this model have no footprints.
    static @Nullable ValuesAhead of(
            Part part, Model<?> model, Transitions<?> transitions, Budget budget) {
        ValuesAhead ahead = new ValuesAhead(part, transitions, budget);
        for (int i = 0; i < part.size(); i++) {
            int kind = transitions.kind(i);
            if (ahead.reads[kind] == null) {
                Optional<Footprint> footprint = model.footprint(transitions.call(kind));
                if (footprint.isEmpty()) {
                    return null;
                }
                ahead.add(kind, footprint.get());
            }
            for (Entry entry : part.required(i) ? ahead.reads[kind] : NONE) {
                entry.readers = with(entry.readers, entry.readerCount++, i);
            }
            for (Entry entry : ahead.writes[kind]) {
                entry.writers = with(entry.writers, entry.writerCount++, i);
                if (!part.required(i)) {
                    entry.uncertain = Arrays.copyOf(entry.uncertain, entry.uncertain.length + 1);
                    entry.uncertain[entry.uncertain.length - 1] = i;
                }
            }
        }
        for (Entry entry : ahead.entries) {
            if (entry.writerCount == 1 && entry.readerCount > 0) {
                ahead.needed.set(entry.writers[0]);
            }
        }
        return ahead;
    }

    private void add(int kind, Footprint footprint) {
        reads[kind] = entries(footprint.reads());
        writes[kind] = entries(footprint.writes());
        keysRead[kind] = bits(reads[kind]);
        keysWritten[kind] = bits(writes[kind]);
    }

    private static long bits(Entry[] entries) {
        long bits = 0;
        for (Entry entry : entries) {
            bits |= 1L << entry.key.hashCode();
        }
        return bits;
    }

    private Entry[] entries(Map<Object, Object> values) {
        List<Entry> found = new ArrayList<>(values.size());
        values.forEach((key, value) -> found.add(entry(key, value)));
        return found.toArray(NONE);
    }

    private Entry entry(Object key, Object value) {
        int number =
                numbers.of(
                        31 * value.hashCode() + key.hashCode() * 0x85EBCA6B,
                        known ->
                                key.equals(entries.get(known).key)
                                        && value.equals(entries.get(known).value));
        if (number == entries.size()) {
            budget.take(BYTES_A_VALUE);
            entries.add(new Entry(key, value));
        }
        return entries.get(number);
    }

    private static int[] with(int[] places, int count, int place) {
        int[] all = count == places.length ? Arrays.copyOf(places, 2 * count + 2) : places;
        all[count] = place;
        return all;
    }

    /// Finds the open operations that are tied to the one that must return now: one writes a key that the other reads or writes, or both are
    /// tied to a third. The others have the same effect and the same response after these as before them, so they can wait.
    ///
    /// @param open the operations that must happen and are open, without those that have their place
    /// @param unused whether the uncertain operation at an index of `uncertain` has no place yet
    void tie(
            int returning,
            int[] open,
            int openCount,
            int[] uncertain,
            int uncertainCount,
            IntPredicate unused) {
        due = returning;
        tiedRead = 0;
        tiedWritten = 0;
        boolean grown = true;
        while (grown) {
            grown = false;
            for (int o = 0; o < openCount; o++) {
                grown |= addsKeys(open[o]);
            }
            for (int u = 0; u < uncertainCount; u++) {
                grown |= unused.test(u) && addsKeys(uncertain[u]);
            }
        }
    }

    private boolean addsKeys(int i) {
        int kind = transitions.kind(i);
        long more = (keysRead[kind] & ~tiedRead) | (keysWritten[kind] & ~tiedWritten);
        if (more == 0 || !isTied(i)) {
            return false;
        }
        tiedRead |= keysRead[kind];
        tiedWritten |= keysWritten[kind];
        return true;
    }

    /// As the last call of [#tie] found.
    boolean isTied(int i) {
        int kind = transitions.kind(i);
        return i == due
                || (keysWritten[kind] & (tiedRead | tiedWritten)) != 0
                || (keysRead[kind] & tiedWritten) != 0;
    }

    /// Whether an operation writes what another one reads.
    boolean helps(int i, int reader) {
        for (Entry entry : writes[transitions.kind(i)]) {
            if (contains(reads[transitions.kind(reader)], entry)) {
                return true;
            }
        }
        return false;
    }

    /// Whether somebody read a value that only this operation wrote, so that it certainly happened.
    boolean isNeeded(int i) {
        return needed.get(i);
    }

    /// A reader of a value that this operation would replace, if nobody could write it again before that reader returns; -1 if there is none.
    ///
    /// @param open the operations that must happen and are open, without those that have their place
    /// @param next the place of the first operation that is not invoked yet
    /// @param unused whether an uncertain operation has no place yet
    int robbed(int i, Map<?, ?> state, int[] open, int openCount, int next, IntPredicate unused) {
        for (Entry written : writes[transitions.kind(i)]) {
            Object value = state.get(written.key);
            Entry held = entry(written.key, value == null ? Absent.ABSENT : value);
            if (held == written) {
                continue;
            }
            int reader = -1;
            boolean writable = false;
            for (int o = 0; o < openCount; o++) {
                int other = transitions.kind(open[o]);
                writable |= contains(writes[other], held);
                reader = open[o] != i && contains(reads[other], held) ? open[o] : reader;
            }
            for (int o = 0; o < held.uncertain.length && held.uncertain[o] < next; o++) {
                writable |= unused.test(held.uncertain[o]);
            }
            reader = reader >= 0 ? reader : Entry.from(held.readers, held.readerCount, next);
            if (reader < 0 || writable) {
                continue;
            }
            int writer = Entry.from(held.writers, held.writerCount, next);
            if (writer < 0 || part.invokeRank(writer) > part.returnRank(reader)) {
                return reader;
            }
        }
        return -1;
    }

    private static boolean contains(Entry[] entries, Entry one) {
        for (Entry entry : entries) {
            if (entry == one) {
                return true;
            }
        }
        return false;
    }
}
