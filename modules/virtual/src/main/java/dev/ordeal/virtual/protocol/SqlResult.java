package dev.ordeal.virtual.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Collects the response to an SQL request: the first rows of each statement, or its status.
final class SqlResult {
    private static final int MAX_ROWS = 5;
    private static final int MAX_CELL = 200;

    private final List<String> statements = new ArrayList<>();
    private final List<String> rows = new ArrayList<>();
    private long rowCount;
    private boolean failed;

    /// Counts a row, and returns whether to [#addRow] it.
    boolean countRow() {
        return ++rowCount <= MAX_ROWS;
    }

    void addRow(List<String> columns, List<@Nullable String> values) {
        StringJoiner row = new StringJoiner(", ");
        for (int i = 0; i < values.size(); i++) {
            String value = Texts.cut(Objects.requireNonNullElse(values.get(i), "NULL"), MAX_CELL);
            row.add(i < columns.size() ? columns.get(i) + "=" + value : value);
        }
        rows.add(row.toString());
    }

    /// @param status is shown if the statement returned no rows
    void endStatement(String status) {
        String count = rowCount > 1 ? rowCount + " rows: " : "";
        statements.add(
                rowCount == 0
                        ? status
                        : count + String.join("; ", rows) + (rowCount > MAX_ROWS ? "; …" : ""));
        rows.clear();
        rowCount = 0;
    }

    void fail(String error) {
        failed = true;
        statements.add(error);
    }

    Decoded.Response take() {
        var response =
                new Decoded.Response(
                        statements.isEmpty() ? "OK" : String.join("; ", statements), failed);
        statements.clear();
        rows.clear();
        rowCount = 0;
        failed = false;
        return response;
    }
}
