package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.RowOwners.Owned;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The rows that each episode of a history has changed, from the creation of its key on. Each table becomes a read, `rows/TABLE`, with the
/// lists `added` and `removed`, and with the columns that it has `changed` in older rows.
final class EpisodeRows {
    /// The tables that the search has named as logs.
    final Set<String> logs = new TreeSet<>();

    final Partitions partitions;

    /// Those that have changed, but could not be read.
    private final Set<String> tooLarge = new TreeSet<>();

    private final Set<String> hidden = new TreeSet<>();

    private final Map<String, String> flaws = new HashMap<>();
    private final Map<String, List<Owned>> byKey;
    private final ComparableRows comparable;
    private final Recounts recounts = new Recounts();

    private String flawOfAll = "";

    /// A row in the form that is compared.
    ///
    /// @param isCertain as in [Owned]
    record Row(RowChange change, boolean isCertain, Map<String, @Nullable Object> values) {}

    EpisodeRows(History history) {
        List<Operation> reads = history.operations().stream().filter(EpisodeRows::isRead).toList();
        List<EpisodeRecord> episodes = reads.isEmpty() ? List.of() : EpisodeRecord.allIn(history);
        RowOwners owners =
                new RowOwners(
                        episodes.stream().map(EpisodeRecord::key).collect(Collectors.toSet()),
                        episodes.stream()
                                .takeWhile(episode ->
                                        episode.purpose().equals(Purpose.WARM_UP.label()))
                                .map(EpisodeRecord::key)
                                .collect(Collectors.toSet()));
        List<String> spread = new ArrayList<>();
        List<RowsRead> results = new ArrayList<>();
        Map<String, List<String>> partitionsByTable = new TreeMap<>();
        for (Operation read : reads) {
            if (read.argument() instanceof Map<?, ?> argument
                    && argument.get(RowsRead.LOGS) instanceof List<?> names) {
                names.forEach(name -> logs.add(String.valueOf(name)));
            }
            if (read.result() instanceof Result.Value(Map<?, ?> value)) {
                RowsRead rows = RowsRead.of(value);
                if (rows.number() != results.size()) {
                    flawOfAll = "a read of the rows took too long, and its changes were lost";
                }
                results.add(rows);
                hidden.addAll(rows.hidden());
                partitionsByTable.putAll(rows.partitions());
                tooLarge.addAll(rows.tooLarge());
                spread.addAll(rows.spread());
                owners.add(rows.changes(), String.valueOf(read.key()), read.invokedNanos());
            }
        }
        partitions = new Partitions(partitionsByTable);
        findFlaws(episodes, reads);
        byKey = owners.all.stream().collect(Collectors.groupingBy(Owned::key));
        comparable = new ComparableRows(owners.byId, spread, new RowTimes(results));
    }

    static boolean isRead(Operation operation) {
        return operation.f().equals(RowsRead.OPERATION);
    }

    /// An episode needs a read at its end, and one at the end of the episode before it. Late work of any key may be in a later read.
    private void findFlaws(List<EpisodeRecord> episodes, List<Operation> reads) {
        Set<String> keys = new HashSet<>();
        String earlier = "the run has no episode before it";
        for (EpisodeRecord episode : episodes) {
            Optional<Operation> last =
                    reads.stream()
                            .filter(read ->
                                    read.invokedNanos() >= episode.readsNanos()
                                            && read.invokedNanos() <= episode.endNanos())
                            .reduce((one, next) -> next);
            String own =
                    last.map(read ->
                                    read.result() instanceof Result.Value
                                            ? ""
                                            : Objects.toString(read.error(), "no answer"))
                            .orElse("an episode ended before its reads");
            if (keys.add(episode.key())) {
                if (!own.isEmpty() || !earlier.isEmpty()) {
                    flaws.put(
                            episode.key(),
                            "the rows could not be read: " + (own.isEmpty() ? earlier : own));
                }
                earlier = own;
            } else if (last.isPresent() && !own.isEmpty()) {
                flawOfAll = "the rows could not be read after late work: " + own;
            }
        }
    }

    /// Empty if the rows of this key are known.
    String flawOf(String key) {
        return flaws.getOrDefault(key, flawOfAll);
    }

    /// Why some changes may be missing in all episodes; empty if every table could be read.
    Optional<String> whyIncomplete() {
        return tooLarge.stream()
                .findFirst()
                .map(table ->
                        "the table %s has changed, but has more than %s rows: add a read that shows what matters of it, and  ignore: [%s]  under serial"
                                .formatted(table, RowsRead.MAX_ROWS, RowsRead.pathOf(table)))
                .or(() -> hidden.stream().findFirst().map(RowsRead::whyHidden));
    }

    /// The columns whose times are left out, in words.
    List<String> timesLeftOut() {
        return comparable.times().leftOut();
    }

    /// Call it once, before the rows are compared.
    void discountRepairs(List<KeyHistory> episodes) {
        recounts.find(episodes, episode -> of(episode).stream().map(Row::change).toList());
    }

    /// With the late work of its key.
    List<Row> of(KeyHistory episode) {
        return of(episode.key(), Long.MAX_VALUE);
    }

    private List<Row> of(String key, long untilNanos) {
        Map<List<String>, Owned> net = new LinkedHashMap<>();
        for (Owned owned : byKey.getOrDefault(key, List.of())) {
            if (owned.nanos() <= untilNanos) {
                net.merge(
                        List.of(owned.change().table(), owned.change().id()),
                        owned,
                        (first, next) ->
                                new Owned(
                                        first.change().followedBy(next.change()),
                                        key,
                                        first.isCertain() || next.isCertain(),
                                        next.nanos()));
            }
        }
        List<Row> rows = new ArrayList<>();
        net.values()
                .forEach(owned ->
                        comparable
                                .of(recounts.withoutRepair(key, owned.change()))
                                .ifPresent(values ->
                                        rows.add(
                                                new Row(
                                                        owned.change(),
                                                        owned.isCertain(),
                                                        values))));
        return rows;
    }

    /// Adds the tables to the results of all rounds of an episode.
    void addTo(KeyHistory episode, QuietTables quiet, SharedTrees trees) {
        List<KeyHistory.Reads> rounds = new ArrayList<>(episode.rounds());
        KeyHistory.Reads afterLateRetry = episode.circumstances().afterLateRetry();
        if (afterLateRetry != null) {
            rounds.add(afterLateRetry);
        }
        for (int i = 0; i < rounds.size(); i++) {
            KeyHistory.Reads round = rounds.get(i);
            long untilNanos =
                    i == rounds.size() - 1
                            ? Long.MAX_VALUE
                            : lastNanosOf(
                                    round,
                                    rounds.get(i + 1).equals(afterLateRetry)
                                            ? afterLateRetry
                                            : null);
            of(episode.key(), untilNanos).stream()
                    .filter(row -> !quiet.drops(row))
                    .collect(Collectors.groupingBy(row -> RowsRead.pathOf(row.change.table())))
                    .forEach((path, rows) -> round.results().put(path, trees.of(asResult(rows))));
        }
    }

    /// What a late retry changes is only read after it.
    private static long lastNanosOf(
            KeyHistory.Reads round, KeyHistory.@Nullable Reads afterLateRetry) {
        return afterLateRetry != null
                ? afterLateRetry.nanos() - 1
                : round.operations().stream()
                        .mapToLong(Operation::invokedNanos)
                        .max()
                        .orElse(round.nanos());
    }

    /// A column that has not changed is null, so that its name is known.
    private static Map<String, Object> asResult(List<Row> rows) {
        Map<String, @Nullable Object> columns = new TreeMap<>();
        Map<String, Object> result = new TreeMap<>(Map.of(RowChange.CHANGED, columns));
        for (String kind : List.of(RowChange.ADDED, RowChange.REMOVED)) {
            result.put(kind, valuesOf(rows, kind));
        }
        List<Map<String, @Nullable Object>> changed = valuesOf(rows, RowChange.CHANGED);
        for (String column : changed.isEmpty() ? Set.<String>of() : changed.getFirst().keySet()) {
            String changes =
                    changed.stream()
                            .map(row -> row.get(column))
                            .filter(Objects::nonNull)
                            .map(String::valueOf)
                            .sorted()
                            .collect(Collectors.joining(", "));
            columns.put(column, changes.isEmpty() ? null : changes);
        }
        return result;
    }

    private static List<Map<String, @Nullable Object>> valuesOf(List<Row> rows, String kind) {
        return rows.stream()
                .filter(row -> row.change.kind().equals(kind))
                .map(Row::values)
                .toList();
    }

    /// The tables in which one episode has more new rows than another.
    List<String> grownTables(KeyHistory with, KeyHistory without) {
        Map<String, Integer> more = new TreeMap<>();
        Map.of(1, with, -1, without)
                .forEach((sign, episode) ->
                        of(episode).stream()
                                .filter(row -> row.change.before() == null)
                                .forEach(
                                        row -> more.merge(row.change.table(), sign, Integer::sum)));
        more.values().removeIf(count -> count <= 0);
        return List.copyOf(more.keySet());
    }
}
