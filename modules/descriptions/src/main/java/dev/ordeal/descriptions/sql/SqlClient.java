package dev.ordeal.descriptions.sql;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.Operation.Step;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A client of a database with SQL, which does transactions over lists and registers. Both are rows with a key and a text; a list is
/// the text of its elements, each with a comma behind it.
///
/// Nothing has happened until the commit: what fails before it was rolled back, or will be, since nobody can commit it any more. Of a commit that
/// fails only the database can say that it was rolled back.
final class SqlClient implements Client {
    /// More than one, so that transactions meet in rows more often than in pages.
    private static final int TABLES = 3;

    /// Behind each element of a list.
    private static final String END = ",";

    /// The pause between two steps of a transaction, as in programs that work with what they read. Without it, few transactions would
    /// overlap on a fast machine.
    private static final Duration THINKING = Duration.ofMillis(5);

    private static final Duration CONNECTING = Duration.ofSeconds(10);

    /// The levels as JDBC knows them. Databases offer snapshot isolation as repeatable read.
    private static final Map<String, Integer> LEVELS =
            Map.of(
                    "serializable", Connection.TRANSACTION_SERIALIZABLE,
                    "repeatable-read", Connection.TRANSACTION_REPEATABLE_READ,
                    "snapshot-isolation", Connection.TRANSACTION_REPEATABLE_READ,
                    "read-committed", Connection.TRANSACTION_READ_COMMITTED);

    private final Connection connection;
    private final SqlSystem database;

    /// @param connection which is closed with the client
    SqlClient(Connection connection, SqlSystem database) throws SQLException {
        this.database = database;
        this.connection = connection;
        Jdbc.waitUntil(connection, System.nanoTime() + CONNECTING.toNanos());
        connection.setTransactionIsolation(Objects.requireNonNull(LEVELS.get(database.level())));
        connection.setAutoCommit(false);
    }

    void prepare() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (int table = 0; table < TABLES; table++) {
                statement.execute(
                        "create table if not exists ordeal%s (id varchar(100) not null primary key, val text)"
                                .formatted(table));
            }
        }
        connection.commit();
    }

    @Override
    public Completion invoke(Operation operation, Duration timeout) throws SQLException {
        List<List<@Nullable Object>> done = new ArrayList<>();
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            for (Step step : operation.steps()) {
                if (!done.isEmpty()) {
                    LockSupport.parkNanos(THINKING.toNanos());
                }
                Jdbc.waitUntil(connection, deadline);
                if (!step.reads()) {
                    change(step);
                }
                done.add(step.form(step.reads() ? read(step.key()) : null));
            }
            Jdbc.waitUntil(connection, deadline);
        } catch (SQLException e) {
            return rolledBack(e);
        }
        try {
            connection.commit();
        } catch (SQLException e) {
            return Jdbc.isRolledBack(e)
                    ? rolledBack(e)
                    : new Completion.Unknown("the commit was not confirmed: " + e.getMessage());
        }
        return Completion.saw(done, Completion.NO_VERSION);
    }

    private Completion rolledBack(SQLException why) {
        try {
            connection.rollback();
            if (database.isConflict(why)) {
                return new Completion.Refused(Completion.NO_VERSION);
            }
        } catch (SQLException e) {
            why.addSuppressed(e);
        }
        return new Completion.Failed(String.valueOf(why.getMessage()));
    }

    private @Nullable Object read(String key) throws SQLException {
        String text =
                Jdbc.select(connection, "select val from " + table(key) + " where id = ?", key);
        return text != null && text.endsWith(END) ? List.of(text.split(END)) : text;
    }

    private void change(Step step) throws SQLException {
        boolean appends = step.f().equals(Operation.APPEND);
        String text = step.value() + (appends ? END : "");
        Jdbc.change(connection, database.upsert(table(step.key()), appends), step.key(), text);
    }

    private static String table(String key) {
        return "ordeal" + Math.floorMod(key.hashCode(), TABLES);
    }

    @Override
    public void close() {
        Jdbc.close(connection);
    }
}
