package dev.ordeal.systems.rows;

import dev.ordeal.checker.serial.RowsRead;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.systems.operations.Database;
import dev.ordeal.systems.sql.Jdbc;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Carries out [VersionCheck#COUNT_ROWS]. It keeps nothing between two reads, since a migration may change every table.
public final class RowCounts {
    /// The values of a column with at most so many are counted each, because it may be a state.
    private static final int MAX_VALUES = 20;

    private RowCounts() {}

    /// A table of more than [RowsRead#MAX_ROWS] only gets the number of its rows.
    public static Completion read(
            RowReader.Connector connector, Database.Driver driver, Duration timeout) {
        try (Connection connection = connector.connect();
                Statement select = connection.createStatement()) {
            Jdbc.waitUntil(connection, System.nanoTime() + timeout.toNanos());
            Catalog catalog = new Catalog(connection, driver);
            catalog.configure();
            Map<String, Long> counts = new TreeMap<>();
            for (Catalog.Table table : catalog.tables()) {
                long rows = catalog.countRows(table, Integer.MAX_VALUE);
                String path = RowsRead.pathOf(table.name());
                counts.put(path, rows);
                if (rows > 0 && rows <= RowsRead.MAX_ROWS) {
                    countValues(
                            TableRows.read(
                                    select.executeQuery(catalog.selectAll(table)), List.of()),
                            path,
                            counts);
                }
            }
            return Completion.saw(counts);
        } catch (SQLException | IOException e) {
            return new Completion.Failed(String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        }
    }

    private static void countValues(TableRows rows, String table, Map<String, Long> counts) {
        Map<String, Map<String, Long>> byColumn = new TreeMap<>();
        for (Map<String, @Nullable Object> row : rows.byId().values()) {
            row.forEach((column, value) -> {
                if (value != null) {
                    counts.merge("%s/%s is not null".formatted(table, column), 1L, Long::sum);
                    byColumn.computeIfAbsent(column, first -> new TreeMap<>())
                            .merge("%s/%s = %s".formatted(table, column, value), 1L, Long::sum);
                }
            });
        }
        byColumn.values().stream()
                .filter(values -> values.size() <= MAX_VALUES)
                .forEach(counts::putAll);
    }
}
