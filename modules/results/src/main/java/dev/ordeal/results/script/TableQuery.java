package dev.ordeal.results.script;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.RowsRead;
import dev.ordeal.results.record.Secrets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A query that shows a wrong field of a table. A script runs it before and after the requests, and prints the difference.
///
/// @param isNumber whether it returns a count or a sum, and not values
/// @param file has its earlier result
record TableQuery(String path, String statement, boolean isNumber, String file) {
    /// Empty if the field is that of another read.
    static Optional<TableQuery> of(Anomaly.Row field, boolean isPostgresql, Commands commands) {
        String quote = isPostgresql ? "\"" : "`";
        return RowsRead.Place.of(field.field())
                .map(place -> {
                    String table =
                            Stream.of(place.table().split("\\.", isPostgresql ? 2 : 1))
                                    .map(name -> quoted(name, quote))
                                    .collect(Collectors.joining("."));
                    boolean isSum =
                            place.kind().equals("changed")
                                    && field.cells().stream()
                                            .anyMatch(cell -> cell.matches("\"[+-]\\d.*"));
                    String column = quoted(place.column(), quote);
                    String selected = isSum ? "coalesce(sum(%s), 0)".formatted(column) : column;
                    return new TableQuery(
                            field.field(),
                            "select %s from %s"
                                    .formatted(
                                            place.column().isEmpty() ? "count(*)" : selected,
                                            table),
                            isSum || place.column().isEmpty(),
                            commands.newFile("before"));
                });
    }

    private static String quoted(String name, String quote) {
        return quote + Secrets.KNOWN.withoutKnownValues(name).replace(quote, quote + quote) + quote;
    }

    String before() {
        return "sql %s | sort > %s".formatted(Word.of(statement), file);
    }

    /// A command that prints what has changed since.
    String difference() {
        return "sql %s | %s %s"
                .formatted(Word.of(statement), isNumber ? "growth" : "changes", file);
    }
}
