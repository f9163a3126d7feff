package dev.ordeal.applicationchecks.serial;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.checker.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The result of the operation that reads the rows: what has changed in the database since the previous one.
///
/// @param number from 0, which shows if a history lacks one
/// @param tooLarge the tables that have changed, but have more than [#MAX_ROWS]
/// @param spread the tables that this read has given ranges of ids, in the order of these ranges
/// @param hidden the tables of which row-level security may hide rows from the reader
/// @param partitions those of each partitioned table whose partitions have changed since the previous read
/// @param clockMillis the time of day when it ended; null if it was not recorded
public record RowsRead(
        int number,
        List<RowChange> changes,
        List<String> tooLarge,
        List<String> spread,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<String> hidden,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                Map<String, List<String>> partitions,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long clockMillis) {
    /// Begins the paths of the fields of tables.
    public static final String ROWS = "rows";

    public static final String OPERATION = Operation.OF_CHECK + "serial/" + ROWS;

    /// In the argument of that operation, the tables that the survey of a search takes for logs.
    public static final String LOGS = "logs";

    public static final int MAX_ROWS = 10_000;

    /// Ids have nine digits, which fits an `int`, and differs from keys, values and times.
    public static final long FIRST_ID = 100_000_001;

    public static final long IDS_PER_TABLE = 1_000_000;

    private static final Pattern PATH =
            Pattern.compile("rows/([^/]+)/(added|changed|removed)(?:/(?:\\*/)?([^/]+))?");

    /// A field of a table.
    ///
    /// @param kind `added`, `changed` or `removed`
    /// @param column empty for the list of these rows
    public record Place(String table, String kind, String column) {
        /// Empty if the field is that of another read.
        public static Optional<Place> of(String path) {
            Matcher parts = PATH.matcher(path);
            return parts.matches()
                    ? Optional.of(
                            new Place(
                                    unescaped(parts.group(1)),
                                    parts.group(2),
                                    parts.group(3) == null ? "" : unescaped(parts.group(3))))
                    : Optional.empty();
        }

        private static String unescaped(String name) {
            return name.replace("~1", "/").replace("~0", "~");
        }
    }

    /// `rows/orders`
    public static String pathOf(String table) {
        return ROWS + "/" + table.replace("~", "~0").replace("/", "~1");
    }

    /// Why the rows of a [hidden][#hidden] table could not be compared, and what to do.
    static String whyHidden(String table) {
        return "row-level security may hide rows of the table %s: give  database  a user with BYPASSRLS, or add a read that shows them, and  ignore: [%s]  under serial"
                .formatted(table, pathOf(table));
    }

    /// As a history stores it.
    public Object toValue() {
        return Anomaly.JSON.convertValue(this, Map.class);
    }

    static RowsRead of(Object value) {
        return Anomaly.JSON.convertValue(value, RowsRead.class);
    }
}
