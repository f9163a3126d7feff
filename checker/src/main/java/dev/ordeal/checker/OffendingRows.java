package dev.ordeal.checker;

import java.util.List;

/// The rows that violate a check, for a report that shows them as a table and traces their values.
///
/// @param expected what the check demands, such as `no rows`
/// @param seen what it got, without the rows: `the query found 2 rows`
/// @param first the first few rows, each as a JSON text; none if a row is missing
/// @param count the number of all of them
public record OffendingRows(String expected, String seen, List<String> first, int count) {
    private static final int MAX_KEPT = 5;

    public OffendingRows {
        first = List.copyOf(first);
    }

    /// Keeps the first few rows, each of which prints itself as JSON.
    public static OffendingRows of(String expected, String seen, List<?> rows) {
        return new OffendingRows(
                expected,
                seen,
                rows.stream().limit(MAX_KEPT).map(String::valueOf).toList(),
                rows.size());
    }
}
