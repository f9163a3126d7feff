package dev.ordeal.applicationchecks.serial;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What has happened to one row of a database.
///
/// @param id the values of its primary key; it begins with `#` if the table has none
/// @param before null if the row is new
/// @param after null if it is gone
public record RowChange(
        String table,
        String id,
        @Nullable Map<String, @Nullable Object> before,
        @Nullable Map<String, @Nullable Object> after) {
    static final String ADDED = "added";
    static final String CHANGED = "changed";
    static final String REMOVED = "removed";

    String kind() {
        if (before == null) {
            return ADDED;
        }
        return after == null ? REMOVED : CHANGED;
    }

    /// The field of the check that lists it: `rows/orders/added`.
    String path() {
        return RowsRead.pathOf(table) + "/" + kind();
    }

    /// This change and a later one of the same row as one.
    RowChange followedBy(RowChange later) {
        return new RowChange(table, id, before, later.after);
    }
}
