package dev.ordeal.checker.serial;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Brings a changed row into the form in which two episodes can be compared: without its ids and times.
///
/// @param ids the new rows of the whole run, by their ids
/// @param spread as in [RowsRead]
record ComparableRows(Map<String, RowOwners.Owned> ids, List<String> spread) {
    /// A date with a time of day, or the seconds since 1970 in any usual unit. Two equal references may fall into the same second, so noise
    /// alone would not reveal all times.
    private static final Pattern TIME =
            Pattern.compile(
                    "20\\d\\d-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?(Z|[+-]\\d\\d(:?\\d\\d)?)?"
                            + "|(?<![\\d.])(1[5-9]|2[01])\\d{8}(\\d{3}){0,3}(\\.\\d+)?(?!\\d)");

    /// A row that was there before has only the columns that changed, and for a number by how much.
    ///
    /// @return empty if nothing is left to compare
    Optional<Map<String, @Nullable Object>> of(RowChange change) {
        Map<String, @Nullable Object> before = plain(change.before());
        Map<String, @Nullable Object> after = plain(change.after());
        if (before.equals(after)) {
            return Optional.empty();
        }
        if (change.before() == null || change.after() == null) {
            return Optional.of(change.before() == null ? after : before);
        }
        after.replaceAll((column, value) -> difference(before.get(column), value));
        Object row = plain(change.id());
        after.replaceAll((column, value) -> value == null ? null : value + " in row " + row);
        return Optional.of(after);
    }

    /// Whether the change of a column is to a text that has times among other things.
    static boolean hasTimesInside(@Nullable Object change) {
        return change instanceof String text
                && text.contains("{time}")
                && !text.startsWith("{time} in row ");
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

    private Map<String, @Nullable Object> plain(@Nullable Map<String, @Nullable Object> row) {
        Map<String, @Nullable Object> plain = new LinkedHashMap<>();
        if (row != null) {
            row.forEach((column, value) -> plain.put(column, value == null ? null : plain(value)));
        }
        return plain;
    }

    private Object plain(Object value) {
        String text =
                value instanceof Double number
                        ? BigDecimal.valueOf(number).toPlainString()
                        : value.toString();
        String replaced =
                RowOwners.ID
                        .matcher(TIME.matcher(text).replaceAll("{time}"))
                        .replaceAll(id -> Matcher.quoteReplacement(withoutId(id.group())));
        return replaced.equals(text) ? value : replaced;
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
