package dev.ordeal.descriptions.operations;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.descriptions.sql.Jdbc;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.ResponseLog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One execution of a [SqlCall]. What fails before the commit has certainly not happened, unless a statement may have committed by itself.
/// A commit that fails is unknown, unless the database says that it has rolled back.
final class Transaction {
    /// The classes of SQLSTATE with which a deferred constraint or trigger aborts a commit.
    private static final List<String> DEFERRED_CHECKS = List.of("22", "23", "P0");

    private final SqlCall call;
    private final Connection connection;
    private final Database.Driver driver;
    private final Variables variables;
    private final ResponseLog log;

    private Completion result = Completion.done();
    private boolean mayHaveCommitted;

    Transaction(
            SqlCall call,
            Connection connection,
            Database.Driver driver,
            Variables variables,
            ResponseLog log) {
        this.call = call;
        this.connection = connection;
        this.driver = driver;
        this.variables = variables;
        this.log = log;
    }

    Completion run(long deadlineNanos) {
        try {
            mayHaveCommitted = connection.getAutoCommit();
            for (String text : call.statements()) {
                Jdbc.waitUntil(connection, deadlineNanos);
                boolean hadRows = execute(new SqlText(text, driver));
                if (!hadRows && call.refused().contains(SqlCall.NO_ROWS)) {
                    return abort(SqlCall.NO_ROWS, "a statement found or changed no row");
                }
            }
        } catch (SQLException e) {
            return abort(e);
        }
        try {
            connection.commit();
            return result;
        } catch (SQLException e) {
            return Jdbc.isRolledBack(e)
                            || DEFERRED_CHECKS.stream()
                                    .anyMatch(String.valueOf(e.getSQLState())::startsWith)
                    ? abort(e)
                    : new Completion.Unknown("the commit was not confirmed: " + e.getMessage());
        }
    }

    /// Returns false if a statement found or changed no row.
    private boolean execute(SqlText text) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>();
        String sql =
                variables.fill(
                        text.forJdbc(),
                        value -> {
                            values.add(value);
                            return "?";
                        });
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.size(); i++) {
                statement.setObject(i + 1, parameter(values.get(i), text, i));
            }
            mayHaveCommitted |= text.mayCommit();
            boolean hadRows = true;
            boolean isResultSet = statement.execute();
            for (int i = 0; isResultSet || statement.getUpdateCount() >= 0; i++) {
                if (isResultSet) {
                    Rows rows = Rows.read(statement.getResultSet());
                    rows.parameters().forEach(variables::put);
                    result = Completion.saw(rows.as(call.shape()));
                    hadRows &= !rows.isEmpty();
                } else {
                    hadRows &= statement.getUpdateCount() > 0 || !text.changesRows(i);
                }
                isResultSet = statement.getMoreResults();
            }
            return hadRows;
        }
    }

    private static @Nullable Object parameter(@Nullable Object value, SqlText text, int index) {
        return switch (value) {
            case null -> null;
            case Number number -> number;
            case Boolean truth -> truth;
            case Rows.SqlArray column when !text.castsToJson(index) -> column.array();
            default -> Variables.text(value);
        };
    }

    private Completion abort(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        log.failedWith(ErrorKind.ofSqlState(state));
        return abort(
                state,
                "SQLSTATE " + state + " " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
    }

    private Completion abort(String state, String reason) {
        // A refused setup was done before, so it does not matter what it has committed.
        if (mayHaveCommitted && !variables.areOfSetup()) {
            Jdbc.close(connection); // A rollback would keep the locks of LOCK TABLES.
            return new Completion.Unknown(reason + "; a statement may have committed before");
        }
        try {
            connection.rollback();
        } catch (SQLException e) {
            Jdbc.close(connection); // So no later operation commits what this one did.
        }
        return call.refused().stream().anyMatch(state::startsWith)
                ? new Completion.Refused(Completion.NO_VERSION)
                : new Completion.Failed(reason);
    }
}
