package dev.ordeal.descriptions.rows;

import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.applicationchecks.serial.SerialKeys;
import dev.ordeal.applicationchecks.serial.VersionCheck;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Makes the result of [VersionCheck#COUNT_ROWS]. It keeps nothing between two reads, since a migration may change every table.
final class RowCounts {
    /// The values of a column with at most so many are counted each, because it may be a state.
    private static final int MAX_VALUES = 20;

    private RowCounts() {}

    /// A table of more than [RowsRead#MAX_ROWS] only gets the number of its rows. Values that differ only in their key count as one.
    static Map<String, Long> of(Catalog catalog, Predicate<String> isIgnored) throws SQLException {
        Map<String, Long> counts = new TreeMap<>();
        for (Catalog.Table table : catalog.tables(isIgnored)) {
            String path = RowsRead.pathOf(table.name());
            if (table.isHidden()) {
                counts.put(path + VersionCheck.IS_HIDDEN, 1L);
            }
            long rows = catalog.isReadable(table) ? catalog.countRows(table, Integer.MAX_VALUE) : 0;
            counts.put(path, rows);
            if (rows > 0 && rows <= RowsRead.MAX_ROWS) {
                countValues(catalog.rows(table, List.of()), path, counts);
            }
        }
        return counts;
    }

    private static void countValues(TableRows rows, String table, Map<String, Long> counts) {
        Map<String, Map<String, Long>> byColumn = new TreeMap<>();
        for (Map<String, @Nullable Object> row : rows.byId().values()) {
            row.forEach((column, value) -> {
                if (value != null) {
                    counts.merge("%s/%s is not null".formatted(table, column), 1L, Long::sum);
                    String counted = SerialKeys.withCommonKey(value.toString());
                    byColumn.computeIfAbsent(column, first -> new TreeMap<>())
                            .merge("%s/%s = %s".formatted(table, column, counted), 1L, Long::sum);
                }
            });
        }
        byColumn.values().stream()
                .filter(values -> values.size() <= MAX_VALUES)
                .forEach(counts::putAll);
    }
}
