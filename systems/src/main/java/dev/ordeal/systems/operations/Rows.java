package dev.ordeal.systems.operations;

import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a statement has returned, in the values of a history.
record Rows(List<String> columns, List<List<@Nullable Object>> rows) {
    static Rows read(ResultSet result) throws SQLException {
        List<String> columns = new ArrayList<>();
        for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
            columns.add(result.getMetaData().getColumnLabel(column));
        }
        List<List<@Nullable Object>> rows = new ArrayList<>();
        while (result.next()) {
            List<@Nullable Object> row = new ArrayList<>();
            for (int column = 1; column <= columns.size(); column++) {
                row.add(value(result, column));
            }
            rows.add(row);
        }
        return new Rows(columns, rows);
    }

    private static @Nullable Object value(ResultSet result, int column) throws SQLException {
        return switch (result.getObject(column)) {
            case null -> null;
            case Number number -> number;
            case Boolean truth -> truth;
            case Array array -> Variables.JSON.convertValue(array.getArray(), List.class);
            default -> result.getString(column);
        };
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    void firstInto(Variables variables) {
        for (int column = 0; column < columns.size(); column++) {
            variables.put(columns.get(column), isEmpty() ? null : rows.getFirst().get(column));
        }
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
