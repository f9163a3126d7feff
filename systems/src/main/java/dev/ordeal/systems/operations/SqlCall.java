package dev.ordeal.systems.operations;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.systems.sql.Jdbc;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An operation as the statements of one transaction. Placeholders become parameters, and the columns of a statement's first row are variables for the later ones.
///
/// What fails before the commit has certainly not happened. A commit that fails is unknown, unless the database says that it has rolled back.
///
/// @param shape of the last rows that a statement returns
/// @param refused beginnings of SQLSTATEs, and [#NO_ROWS]
public record SqlCall(List<String> statements, Shape shape, List<String> refused) implements Call {
    /// A statement finds or changes no row.
    public static final String NO_ROWS = "no-rows";

    private static final Pattern CHANGES_ROWS =
            Pattern.compile("(?i)\\b(insert|update|delete|merge|replace)\\b");

    public enum Shape {
        /// A list with an object for each row.
        ROWS,
        /// The first column of the first row; absent without one.
        VALUE,
        /// The first column.
        LIST,
        /// The second column by the first.
        MAP
    }

    @Override
    public Set<String> variables() {
        Set<String> needed = new TreeSet<>();
        Set<String> possibleColumns = new HashSet<>();
        for (String statement : statements) {
            Variables.namesIn(statement).stream()
                    .filter(name -> name.equals(OwnLoad.VALUE) || !possibleColumns.contains(name))
                    .forEach(needed::add);
            possibleColumns.addAll(List.of(statement.split("\\W+")));
        }
        return needed;
    }

    Completion execute(Connection connection, Variables variables, long deadlineNanos) {
        Completion completion;
        try {
            completion = beforeCommit(connection, variables, deadlineNanos);
        } catch (SQLException e) {
            completion = notDone(e);
        }
        if (!(completion instanceof Completion.Ok)) {
            rollBack(connection);
            return completion;
        }
        try {
            connection.commit();
            return completion;
        } catch (SQLException e) {
            return Jdbc.isRolledBack(e)
                    ? notDone(e)
                    : new Completion.Unknown("the commit was not confirmed: " + e.getMessage());
        }
    }

    private Completion beforeCommit(Connection connection, Variables variables, long deadlineNanos)
            throws SQLException {
        Completion completion = Completion.done();
        for (String text : statements) {
            Jdbc.waitUntil(connection, deadlineNanos);
            List<@Nullable Object> parameters = new ArrayList<>();
            String sql =
                    variables.fill(
                            text,
                            value -> {
                                parameters.add(
                                        value == null
                                                        || value instanceof Number
                                                        || value instanceof Boolean
                                                ? value
                                                : Variables.text(value));
                                return "?";
                            });
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                for (int i = 0; i < parameters.size(); i++) {
                    statement.setObject(i + 1, parameters.get(i));
                }
                boolean hasNoRows;
                if (statement.execute()) {
                    Rows rows = Rows.read(statement.getResultSet());
                    rows.firstInto(variables);
                    completion = Completion.saw(rows.as(shape));
                    hasNoRows = rows.isEmpty();
                } else {
                    hasNoRows = statement.getUpdateCount() == 0 && CHANGES_ROWS.matcher(sql).find();
                }
                if (hasNoRows && refused.contains(NO_ROWS)) {
                    return new Completion.Refused(Completion.NO_VERSION);
                }
            }
        }
        return completion;
    }

    private Completion notDone(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return refused.stream().anyMatch(state::startsWith)
                ? new Completion.Refused(Completion.NO_VERSION)
                : new Completion.Failed(
                        "SQLSTATE "
                                + state
                                + " "
                                + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
    }

    private static void rollBack(Connection connection) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            Jdbc.close(connection); // So no later operation commits what this one did.
        }
    }
}
