package dev.ordeal.descriptions.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.applicationchecks.serial.RowChange;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The rows of one table at one moment, with their secrets masked.
///
/// @param byId by their primary keys. In a table without one, a row is its own id, so a change is a removal and an addition
record TableRows(Map<String, Map<String, @Nullable Object>> byId) {
    static final TableRows NONE = new TableRows(Map.of());

    private static final int MAX_TEXT = 2_000;

    private static final Pattern SECRET_NAME =
            Pattern.compile(
                    "(?i).*(pass(word|wd|phrase)|(^|_)(pass|pwd?)$|secret|token|salt|credential|(api|access|private|activation|session)_?key).*");

    /// A table of settings names its secrets in one column, and has them in another.
    private static final Pattern NAME_COLUMN = Pattern.compile("(?i)(.*_)?(key|name)");

    private static final Pattern VALUE_COLUMN = Pattern.compile("(?i)(.*_)?value");

    static TableRows read(ResultSet result, List<String> primaryKey) throws SQLException {
        ResultSetMetaData columns = result.getMetaData();
        Map<String, Map<String, @Nullable Object>> byId = new LinkedHashMap<>();
        while (result.next()) {
            Map<String, @Nullable Object> row = new LinkedHashMap<>();
            for (int column = 1; column <= columns.getColumnCount(); column++) {
                row.put(
                        columns.getColumnLabel(column),
                        value(result, column, columns.getColumnType(column)));
            }
            mask(row);
            String id =
                    primaryKey.isEmpty()
                            ? "#" + digest(row.toString())
                            : primaryKey.stream()
                                    .map(name -> String.valueOf(row.get(name)))
                                    .collect(Collectors.joining(" "));
            String free = id;
            for (int copy = 2; byId.putIfAbsent(free, row) != null; copy++) {
                free = id + " #" + copy;
            }
        }
        return new TableRows(byId);
    }

    private static @Nullable Object value(ResultSet result, int column, int type)
            throws SQLException {
        if (type == Types.BINARY
                || type == Types.VARBINARY
                || type == Types.LONGVARBINARY
                || type == Types.BLOB) {
            byte[] bytes = result.getBytes(column);
            String text = bytes == null ? null : new String(bytes, UTF_8);
            return text == null
                    ? null
                    : cut(
                            text.matches("(?s)[^\\x00-\\x08\\ufffd]*")
                                    ? text
                                    : HexFormat.of().formatHex(bytes));
        }
        String text = result.getString(column);
        if (text == null) {
            return null;
        }
        return switch (type) {
            case Types.TINYINT,
                    Types.SMALLINT,
                    Types.INTEGER,
                    Types.BIGINT,
                    Types.NUMERIC,
                    Types.DECIMAL,
                    Types.REAL,
                    Types.FLOAT,
                    Types.DOUBLE ->
                    text.matches("-?\\d{1,18}") ? (Object) Long.valueOf(text) : number(text);
            case Types.BIT, Types.BOOLEAN ->
                    text.matches("[tf]") ? (Object) text.equals("t") : number(text);
            default -> cut(text);
        };
    }

    /// `NaN` and amounts with a currency stay texts.
    private static Object number(String text) {
        return text.matches("-?\\d+(\\.\\d+)?") ? new BigDecimal(text) : text;
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT
                ? text
                : text.substring(0, text.offsetByCodePoints(MAX_TEXT, -1)) + "… " + digest(text);
    }

    /// A few bits of a secret remain, which show that it has changed, but not what it is.
    private static void mask(Map<String, @Nullable Object> row) {
        boolean namesSecret =
                row.entrySet().stream()
                        .anyMatch(cell ->
                                NAME_COLUMN.matcher(cell.getKey()).matches()
                                        && cell.getValue() instanceof String name
                                        && SECRET_NAME.matcher(name).matches());
        row.replaceAll((column, value) ->
                value instanceof String text
                                && !text.isEmpty()
                                && (SECRET_NAME.matcher(column).matches()
                                        || (namesSecret && VALUE_COLUMN.matcher(column).matches()))
                        ? "*** " + digest(text).substring(0, 3)
                        : value);
    }

    private static String digest(String text) {
        return HexFormat.of().toHexDigits(text.hashCode() * 0x9E3779B9);
    }

    List<RowChange> changesSince(TableRows earlier, String table) {
        List<RowChange> changes = new ArrayList<>();
        byId.forEach((id, row) -> {
            if (!Objects.equals(row, earlier.byId.get(id))) {
                changes.add(new RowChange(table, id, earlier.byId.get(id), row));
            }
        });
        earlier.byId.forEach((id, row) -> {
            if (!byId.containsKey(id)) {
                changes.add(new RowChange(table, id, row, null));
            }
        });
        return changes;
    }
}
