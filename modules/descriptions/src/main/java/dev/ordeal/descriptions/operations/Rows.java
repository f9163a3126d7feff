package dev.ordeal.descriptions.operations;

import static dev.ordeal.checker.io.Json.EXACT_JSON;

import com.fasterxml.jackson.annotation.JsonValue;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a statement has returned, in the values of a history.
///
/// @param parameters the first row, as later statements get it; all null if there is none
record Rows(
        List<String> columns,
        List<List<@Nullable Object>> rows,
        Map<String, @Nullable Object> parameters) {
    /// An array as the driver has it, and as JSON has it.
    record SqlArray(Array array, @JsonValue @Nullable Object elements) {}

    static Rows read(ResultSet result) throws SQLException {
        List<String> columns = new ArrayList<>();
        for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
            columns.add(result.getMetaData().getColumnLabel(column));
        }
        List<List<@Nullable Object>> rows = new ArrayList<>();
        Map<String, @Nullable Object> parameters = new LinkedHashMap<>();
        columns.forEach(name -> parameters.put(name, null));
        while (result.next()) {
            List<@Nullable Object> row = new ArrayList<>();
            for (int column = 1; column <= columns.size(); column++) {
                Object value = value(result, column);
                row.add(value);
                if (rows.isEmpty()) {
                    parameters.put(
                            columns.get(column - 1),
                            value instanceof List
                                    ? new SqlArray(result.getArray(column), value)
                                    : value);
                }
            }
            rows.add(row);
        }
        return new Rows(columns, rows, parameters);
    }

    private static @Nullable Object value(ResultSet result, int column) throws SQLException {
        return switch (result.getObject(column)) {
            case null -> null;
            case Number number -> number;
            case Boolean truth -> truth;
            case Array array -> EXACT_JSON.convertValue(array.getArray(), List.class);
            default -> result.getString(column);
        };
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    @Nullable Object as(SqlCall.Shape shape) {
        return switch (shape) {
            case ROWS -> rows.stream().map(this::object).toList();
            case VALUE -> isEmpty() ? null : rows.getFirst().getFirst();
            case LIST -> rows.stream().<@Nullable Object>map(List::getFirst).toList();
            case MAP -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                rows.forEach(row -> map.put(Variables.text(row.getFirst()), row.getLast()));
                yield map;
            }
        };
    }

    private Map<String, @Nullable Object> object(List<@Nullable Object> row) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int column = 0; column < columns.size(); column++) {
            object.put(columns.get(column), row.get(column));
        }
        return object;
    }
}
