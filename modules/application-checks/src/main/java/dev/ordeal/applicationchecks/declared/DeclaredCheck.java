package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A check without code: what to read at the end of a run, and what must hold of it. Its reads are operations of the history, so it judges
/// a record anywhere.
///
/// @param where only rows count that have these texts at these JSON pointers
/// @param waits whether missing work may still be done later
/// @param statesWait whether the description says so; otherwise `waits` is the default
public record DeclaredCheck(
        String name,
        Promise promise,
        Source source,
        SortedMap<String, String> where,
        boolean waits,
        boolean statesWait) {
    /// Begins the `f` of a check's reads.
    public static final String READ_PREFIX = Operation.OF_CHECK;

    /// In the argument of a read, the process whose client has to send it.
    private static final String FOR_PROCESS = "for-process";

    public DeclaredCheck {
        where = Collections.unmodifiableSortedMap(new TreeMap<>(where));
    }

    /// A check whose description states `wait:`.
    public DeclaredCheck(
            String name,
            Promise promise,
            Source source,
            SortedMap<String, String> where,
            boolean waits) {
        this(name, promise, source, where, waits, true);
    }

    /// What the answer to the check's query or request depends on.
    ///
    /// @param values the names of values of the checked operation
    public record Source(boolean isPerKey, boolean isPerClient, List<String> values) {
        public Source {
            values = List.copyOf(values);
        }
    }

    /// One query or request.
    public record Read(String f, @Nullable String key, Map<String, Object> values) {
        /// The process whose client has to send it; empty: any client.
        public OptionalLong process() {
            return values.get(FOR_PROCESS) instanceof String process
                    ? OptionalLong.of(Long.parseLong(process))
                    : OptionalLong.empty();
        }
    }

    /// The reads of one round.
    ///
    /// @param optional read afterwards, with one attempt each: values that nobody sent, and those of interrupted flows and second copies
    public record Reads(List<Read> required, List<Read> optional) {
        static Reads of(Stream<Read> required, Stream<Read> optional) {
            Set<Read> distinct = required.collect(Collectors.toCollection(LinkedHashSet::new));
            return new Reads(
                    List.copyOf(distinct),
                    optional.distinct().filter(read -> !distinct.contains(read)).toList());
        }
    }

    /// What has to be read after these operations.
    public List<Read> reads(History history) {
        return promise.reads(this, history).distinct().toList();
    }

    public Reads allReads(History history) {
        return promise.allReads(this, history);
    }

    /// Judges a history that has the reads, and [exact values][History#hasStrictTypes].
    ///
    /// @param patience how long after healing work may be late; zero: it may not
    public Finding judge(History history, Duration patience) {
        return judge(history, patience, EarlierResult.NONE);
    }

    public Finding judge(History history, Duration patience, EarlierResult earlier) {
        return new ReadRounds(this, history, earlier).finding(patience);
    }

    /// What the check expected of its last reads, and what it got, in a few sentences.
    public List<String> comparisons(History history) {
        return new ReadRounds(this, history, EarlierResult.NONE).comparisons();
    }

    /// `with /state = "paid"`, after a space; empty without `where`.
    String conditionText(Map<String, Object> values) {
        return where.entrySet().stream()
                .map(condition ->
                        "%s = %s"
                                .formatted(
                                        condition.getKey().isEmpty() ? "/" : condition.getKey(),
                                        Cells.shown(Cells.fill(condition.getValue(), values))))
                .collect(Collectors.joining(" and ", where.isEmpty() ? "" : " with ", ""));
    }

    /// A single read, or one for each key.
    Stream<Read> wholeReads(History history) {
        if (!source.isPerKey) {
            return Stream.of(new Read(READ_PREFIX + name, null, Map.of()));
        }
        return history.operations().stream()
                .map(Operation::key)
                .filter(Objects::nonNull)
                .distinct()
                .map(key -> new Read(READ_PREFIX + name, key.toString(), Map.of()));
    }

    /// The read for an operation, which has all values of the source.
    Read readFor(Operation operation, Map<String, Object> known) {
        Map<String, Object> values = new TreeMap<>(known);
        values.keySet()
                .removeIf(
                        name -> !source.values.contains(name) && !name.equals(UnsentLookups.MARK));
        if (source.isPerClient) {
            values.put(FOR_PROCESS, operation.process());
        }
        return new Read(
                READ_PREFIX + name,
                source.isPerKey ? String.valueOf(known.get(Cells.KEY)) : null,
                values);
    }

    /// The texts that `where` asks for, with the values of an operation.
    List<String> wanted(Map<String, Object> values) {
        return where.values().stream()
                .map(template -> Cells.withoutTrailingZeros(Cells.fill(template, values)))
                .toList();
    }

    /// The texts of a row that `where` compares.
    List<String> compared(JsonNode row) {
        return where.keySet().stream()
                .map(pointer -> Cells.withoutTrailingZeros(Cells.text(row.at(pointer))))
                .toList();
    }
}
