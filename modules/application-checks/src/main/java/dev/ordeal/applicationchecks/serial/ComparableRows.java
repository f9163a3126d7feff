package dev.ordeal.applicationchecks.serial;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/// Brings a changed row into the form in which two episodes can be compared: without its ids and times.
///
/// @param ids the new rows of the whole run, by their ids
/// @param spread as in [RowsRead]
record ComparableRows(Map<String, RowOwners.Owned> ids, List<String> spread, RowTimes times) {
    /// A row that was there before has only the columns that changed, and for a number by how much.
    ///
    /// @return empty if nothing is left to compare
    Optional<Map<String, @Nullable Object>> of(RowChange change) {
        Map<String, @Nullable Object> before = plain(change.table(), change.before());
        Map<String, @Nullable Object> after = plain(change.table(), change.after());
        if (before.equals(after)) {
            return Optional.empty();
        }
        if (change.before() == null || change.after() == null) {
            return Optional.of(change.before() == null ? after : before);
        }
        after.replaceAll((column, value) -> difference(before.get(column), value));
        String row = withoutIds(RowTimes.withoutCandidates(change.id()));
        after.replaceAll((column, value) -> value == null ? null : value + " in row " + row);
        return Optional.of(after);
    }

    /// Whether the change of a column is to a text that has times among other things.
    static boolean hasTimesInside(@Nullable Object change) {
        return change instanceof String text
                && text.contains(RowTimes.PLACEHOLDER)
                && !text.startsWith(RowTimes.PLACEHOLDER + " in row ");
    }

    private static @Nullable Object difference(@Nullable Object before, @Nullable Object after) {
        if (before instanceof Number old && after instanceof Number current) {
            BigDecimal difference = Recounts.decimal(current).subtract(Recounts.decimal(old));
            return difference.signum() == 0
                    ? null
                    : (difference.signum() > 0 ? "+" : "")
                            + difference.stripTrailingZeros().toPlainString();
        }
        return Objects.equals(before, after) ? null : Objects.requireNonNullElse(after, "NULL");
    }

    private Map<String, @Nullable Object> plain(
            String table, @Nullable Map<String, @Nullable Object> row) {
        Map<String, @Nullable Object> plain = new LinkedHashMap<>();
        if (row != null) {
            row.forEach((column, value) ->
                    plain.put(column, value == null ? null : plain(table, column, value)));
        }
        return plain;
    }

    private Object plain(String table, String column, Object value) {
        String text = RowTimes.textOf(value);
        String replaced = withoutIds(times.masked(table, column, text));
        return replaced.equals(text) ? value : replaced;
    }

    private String withoutIds(String text) {
        return RowOwners.ID
                .matcher(text)
                .replaceAll(id -> Matcher.quoteReplacement(withoutId(id.group())));
    }

    /// A run uses only the beginning of each range, so a round amount is not taken for an id.
    private String withoutId(String id) {
        if (id.contains("-")) {
            return ids.containsKey(id) ? "{id}" : id;
        }
        long offset = Long.parseLong(id) - RowsRead.FIRST_ID;
        int range = (int) (offset / RowsRead.IDS_PER_TABLE);
        return offset >= 0
                        && range < spread.size()
                        && offset % RowsRead.IDS_PER_TABLE < RowsRead.IDS_PER_TABLE / 10
                ? "{id of " + spread.get(range) + "}"
                : id;
    }
}
