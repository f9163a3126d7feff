package dev.ordeal.descriptions.rows;

import dev.ordeal.applicationchecks.serial.RowChange;
import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.descriptions.operations.Database;
import dev.ordeal.descriptions.rows.Catalog.Table;
import dev.ordeal.descriptions.sql.Jdbc;
import dev.ordeal.nemesis.client.Completion;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Tells which rows have changed since it was last asked. All clients of a run share one, and ask in turn.
///
/// It keeps a copy of each table, and reads one again only if its checksum has changed. A large table has no copy, and even its checksum
/// is computed only after the server has counted a write to it.
public final class RowReader implements AutoCloseable {
    /// Opens a connection to the database.
    public interface Connector {
        Connection connect() throws IOException, SQLException;
    }

    /// @param rows null if the table is too large
    private record Seen(
            String activity, String checksum, List<String> primaryKey, @Nullable TableRows rows) {}

    private final Predicate<String> isIgnored;
    private final boolean ownsDatabase;
    private final AtomicBoolean isReading = new AtomicBoolean();
    private final Map<String, Seen> seen = new HashMap<>();
    private final Map<String, List<String>> partitions = new HashMap<>();
    private volatile @Nullable Connection connection;
    private @Nullable List<String> spread;
    private int reads;

    /// @param isIgnored by the name of a table
    /// @param ownsDatabase whether the database certainly ends with the run. Otherwise this only reads
    public RowReader(Predicate<String> isIgnored, boolean ownsDatabase) {
        this.isIgnored = isIgnored;
        this.ownsDatabase = ownsDatabase;
    }

    /// Returns a [RowsRead]. The first one has no changes. After a failure, the next one has those of both.
    public Completion read(Connector connector, Database.Driver driver, Duration timeout) {
        if (!isReading.compareAndSet(false, true)) {
            return new Completion.Failed("the previous read is still running");
        }
        try {
            Catalog catalog = connect(connector, driver, System.nanoTime() + timeout.toNanos());
            if (spread == null) {
                spread = ownsDatabase ? catalog.spreadIds() : List.of();
            }
            return Completion.saw(changes(catalog, reads == 0 ? spread : List.of()).toValue());
        } catch (SQLException | IOException e) {
            close();
            return failure(e);
        } finally {
            isReading.set(false);
        }
    }

    /// Carries out [VersionCheck#COUNT_ROWS], on a connection of its own.
    public Completion count(Connector connector, Database.Driver driver, Duration timeout) {
        try (Connection own = connector.connect()) {
            Jdbc.waitUntil(own, System.nanoTime() + timeout.toNanos());
            Catalog catalog = new Catalog(own, driver);
            catalog.configure();
            return Completion.saw(RowCounts.of(catalog, isIgnored));
        } catch (SQLException | IOException e) {
            return failure(e);
        }
    }

    private static Completion failure(Exception e) {
        return new Completion.Failed(String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
    }

    private Catalog connect(Connector connector, Database.Driver driver, long deadline)
            throws IOException, SQLException {
        Connection open = connection;
        if (open == null || !open.isValid(1)) {
            close();
            open = connector.connect();
            connection = open;
            new Catalog(open, driver).configure();
        }
        Jdbc.waitUntil(open, deadline);
        return new Catalog(open, driver);
    }

    private RowsRead changes(Catalog catalog, List<String> newRanges) throws SQLException {
        List<Table> all = catalog.tables(isIgnored);
        List<Table> tables = new ArrayList<>();
        for (Table table : all) {
            if (mayHaveChanged(table) && catalog.isReadable(table)) {
                tables.add(table);
            }
        }
        // A write between the checksum and the rows is seen at once, and only causes another read
        // later.
        List<String> checksums = catalog.checksums(tables);
        Map<String, Seen> current = new HashMap<>();
        List<RowChange> changes = new ArrayList<>();
        List<String> tooLarge = new ArrayList<>();
        for (int i = 0; i < tables.size(); i++) {
            Table table = tables.get(i);
            Seen earlier = seen.get(table.name());
            if (earlier != null && earlier.checksum.equals(checksums.get(i))) {
                current.put(
                        table.name(),
                        new Seen(
                                table.activity(),
                                earlier.checksum,
                                earlier.primaryKey,
                                earlier.rows));
                continue;
            }
            Seen now = read(catalog, table, checksums.get(i), earlier);
            current.put(table.name(), now);
            TableRows before = earlier == null ? TableRows.NONE : earlier.rows;
            if (reads > 0 && (now.rows == null || before == null)) {
                tooLarge.add(table.name());
            } else if (reads > 0 && now.rows != null && before != null) {
                changes.addAll(now.rows.changesSince(before, table.name()));
            }
        }
        seen.putAll(current);
        Map<String, List<String>> newPartitions = new TreeMap<>();
        for (Table table : all) {
            if (!table.partitions().equals(partitions.getOrDefault(table.name(), List.of()))) {
                newPartitions.put(table.name(), table.partitions());
            }
        }
        partitions.putAll(newPartitions);
        return new RowsRead(
                reads++,
                changes,
                tooLarge,
                newRanges,
                all.stream().filter(Table::isHidden).map(Table::name).toList(),
                newPartitions,
                System.currentTimeMillis());
    }

    private boolean mayHaveChanged(Table table) {
        Seen earlier = seen.get(table.name());
        return earlier == null
                || earlier.rows != null
                || !earlier.activity.equals(table.activity());
    }

    private static Seen read(Catalog catalog, Table table, String checksum, @Nullable Seen earlier)
            throws SQLException {
        int count = catalog.countRows(table, RowsRead.MAX_ROWS + 1);
        if (count == 0 || count > RowsRead.MAX_ROWS) {
            return new Seen(
                    table.activity(), checksum, List.of(), count == 0 ? TableRows.NONE : null);
        }
        List<String> primaryKey =
                earlier == null || earlier.primaryKey.isEmpty()
                        ? catalog.primaryKey(table)
                        : earlier.primaryKey;
        return new Seen(table.activity(), checksum, primaryKey, catalog.rows(table, primaryKey));
    }

    @Override
    public void close() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            Jdbc.close(open);
        }
    }
}
