package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.EpisodeRows.Row;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The tables that accuse nobody: those that look like logs, and those that change by themselves. A ledger can look like a log, so a pair
/// that differs only there does not pass either.
final class QuietTables {
    private static final Pattern NAME_OF_LOG =
            Pattern.compile("(?i)(.*[_.])?(logs?|audits?|history|histories)(_.*)?");

    private static final String LOG = "looks like a log";
    private static final String RESTLESS = "changes by itself";

    private final EpisodeRows rows;

    /// By the path of a table or of its new rows, why it is quiet.
    private final Map<String, String> reasons = new TreeMap<>();

    /// The lists in which the rows that lead to no key are left out, since they come and go without a request.
    private final Set<String> unattributed = new TreeSet<>();

    /// @param references in groups of equal ones
    /// @param compared the tables that count in any case
    QuietTables(
            EpisodeRows rows,
            List<KeyHistory> episodes,
            Collection<List<KeyHistory>> references,
            List<String> compared) {
        this.rows = rows;
        Set<String> usual = new HashSet<>();
        for (List<KeyHistory> group : references) {
            List<List<Row>> equal =
                    group.stream()
                            .filter(episode -> episode.flaw().isEmpty())
                            .map(rows::of)
                            .toList();
            varying(equal, row -> !row.isCertain()).forEach(unattributed::add);
            varying(equal, row -> true).forEach(path -> reasons.put(tableOf(path), RESTLESS));
            equal.forEach(own -> usual.addAll(counts(own, row -> !row.isCertain()).keySet()));
        }
        for (KeyHistory episode : episodes) {
            for (Row row : rows.of(episode)) {
                RowChange change = row.change();
                if (rows.logs.contains(change.table())
                        || NAME_OF_LOG.matcher(change.table()).matches()) {
                    reasons.put(RowsRead.pathOf(change.table()) + "/" + RowChange.ADDED, LOG);
                }
                // What a request adds to a schedule in a shared row depends on what is due from
                // earlier keys.
                if (change.kind().equals(RowChange.CHANGED)
                        && !row.isCertain()
                        && row.values().values().stream()
                                .anyMatch(ComparableRows::hasTimesInside)) {
                    unattributed.add(change.path());
                    reasons.put(tableOf(change.path()), RESTLESS);
                }
                // A service that starts again may register itself, or take a lock for its
                // migrations.
                if (episode.purpose().needsRecovery()
                        && !row.isCertain()
                        && !usual.contains(change.path())) {
                    unattributed.add(change.path());
                }
            }
        }
        reasons.keySet()
                .removeIf(path ->
                        compared.stream()
                                .anyMatch(table -> Field.isWithin(path, RowsRead.pathOf(table))));
    }

    private static String tableOf(String list) {
        return list.substring(0, list.lastIndexOf('/'));
    }

    /// The lists of which equal references have different numbers of such rows.
    private static Stream<String> varying(List<List<Row>> equal, Predicate<Row> counted) {
        List<Map<String, Long>> counts = equal.stream().map(own -> counts(own, counted)).toList();
        return counts.stream()
                .flatMap(own -> own.keySet().stream())
                .filter(path ->
                        counts.stream().map(own -> own.getOrDefault(path, 0L)).distinct().count()
                                > 1);
    }

    private static Map<String, Long> counts(List<Row> own, Predicate<Row> counted) {
        return own.stream()
                .filter(counted)
                .collect(Collectors.groupingBy(row -> row.change().path(), Collectors.counting()));
    }

    boolean drops(Row row) {
        return !row.isCertain() && unattributed.contains(row.change().path());
    }

    /// @param judge judges a pair without the fields that it is given
    PairResult judge(Function<List<String>, PairResult> judge) {
        PairResult whole = judge.apply(List.of());
        PairResult result =
                reasons.isEmpty() || whole.hasPassed()
                        ? whole
                        : judge.apply(List.copyOf(reasons.keySet()));
        String doubt = result.doubt();
        if (result.anomalies().isEmpty() && !whole.anomalies().isEmpty()) {
            doubt = onlyQuiet(whole.anomalies().getFirst());
        } else if (doubt.isEmpty()) {
            doubt = rows.whyIncomplete().orElse("");
        }
        Stream<String> leftOut =
                whole.hasPassed()
                        ? Stream.empty()
                        : reasons.keySet().stream()
                                .filter(path -> RESTLESS.equals(reasons.get(path)));
        return result.with(
                doubt,
                Stream.of(
                                unattributed.stream().map(QuietTables::tableOf),
                                leftOut,
                                rows.timesLeftOut().stream())
                        .flatMap(names -> names)
                        .toList());
    }

    private String onlyQuiet(Anomaly anomaly) {
        Anomaly.Row row =
                anomaly.rows().stream()
                        .filter(each -> RowsRead.Place.of(each.field()).isPresent())
                        .findFirst()
                        .orElse(anomaly.rows().getFirst());
        String table =
                RowsRead.Place.of(row.field()).map(RowsRead.Place::table).orElse(row.field());
        String reason =
                reasons.entrySet().stream()
                        .filter(quiet -> Field.isWithin(row.field(), quiet.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(LOG);
        return "it differs only in the table %s, which %s: %s is %s, and not %s. If that matters, add  rows: {compare: [%s]}  under serial"
                .formatted(
                        table,
                        reason,
                        row.field(),
                        row.cells().getLast(),
                        row.cells().getFirst(),
                        table);
    }
}
