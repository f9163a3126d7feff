package dev.ordeal.results.report.requests;

import static dev.ordeal.results.report.words.Descriptions.code;

import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.report.requests.RowValues.Cell;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One request has read data before a write of another request to that data took effect.
///
/// @param seen the columns that matter, as the read got them; for a row that it missed, as it asked for them
/// @param written the same columns as the write set them. Both are empty if the calls name no columns, or the record lacks them
record Conflict(ServiceCall read, ServiceCall write, List<Cell> seen, List<Cell> written) {
    private static final int MAX_COLUMNS = 3;
    private static final int MAX_TEXT = 100;
    private static final Pattern WHERE = Pattern.compile("(?i) where ");

    /// Empty unless both calls are about the same row or key, as far as their texts tell.
    static Optional<Conflict> of(ServiceCall read, ServiceCall write) {
        if (!read.readsFrom(write)) {
            return Optional.empty();
        }
        if (!write.is(RecordedExchange::isSql)) {
            return Optional.of(new Conflict(read, write, List.of(), List.of()))
                    .filter(any -> subject(read).equals(subject(write)));
        }
        String[] parts = WHERE.split(write.brief(Integer.MAX_VALUE), -1);
        List<Cell> set = cells(parts[0]);
        String[] query = WHERE.split(read.brief(Integer.MAX_VALUE), 2);
        List<Cell> asked = query.length < 2 ? List.of() : cells(query[1]);
        if (write.name().matches("(?i)(insert|replace) .*")) {
            return ofNewRow(read, write, asked, set);
        }
        List<Cell> row = parts.length < 2 ? List.of() : cells(parts[parts.length - 1]);
        RowValues got = rowOf(read, row);
        List<Cell> seen = new ArrayList<>();
        List<Cell> written = new ArrayList<>();
        for (Cell cell : set) {
            Cell earlier = got.cellOf(write.table(), cell.column()).orElse(null);
            if (earlier != null && !isSame(earlier.value(), cell.value()) && !cell.isTime()) {
                seen.add(earlier);
                written.add(
                        cell.value().equalsIgnoreCase(cell.column())
                                ? new Cell(cell.column(), "…")
                                : cell);
            }
        }
        if (written.isEmpty() && set.stream().anyMatch(asked::contains)) {
            return ofNewRow(read, write, asked, set);
        }
        boolean isOtherRow =
                row.stream()
                        .filter(cell ->
                                !Mentions.hasWord(
                                        query[query.length - 1] + " " + response(read),
                                        cell.value()))
                        .anyMatch(cell ->
                                got.cellOf(write.table(), cell.column()).isPresent()
                                        || asked.stream()
                                                .anyMatch(other ->
                                                        other.column().equals(cell.column())));
        return isOtherRow
                ? Optional.empty()
                : Optional.of(new Conflict(read, write, seen, written));
    }

    /// With its UUIDs shortened like those of a brief request.
    private static String response(ServiceCall read) {
        return read.decoded().map(exchange -> exchange.briefResponse(Integer.MAX_VALUE)).orElse("");
    }

    /// Of the rows that a read has returned, the first one with the values of a condition; all if none has them.
    private static RowValues rowOf(ServiceCall read, List<Cell> condition) {
        return RowValues.ofResponse(
                Stream.of(response(read).split("; (?=\\w+=)", -1))
                        .filter(row ->
                                condition.stream()
                                        .allMatch(cell -> Mentions.hasWord(row, cell.value())))
                        .findFirst()
                        .orElse(response(read)));
    }

    /// The read has asked for values that the row gets.
    private static Optional<Conflict> ofNewRow(
            ServiceCall read, ServiceCall write, List<Cell> asked, List<Cell> set) {
        List<Cell> wanted = asked.stream().filter(set::contains).toList();
        boolean asksForOthers =
                asked.stream()
                        .filter(cell ->
                                wanted.stream()
                                        .noneMatch(found -> found.column().equals(cell.column())))
                        .anyMatch(cell ->
                                set.stream()
                                        .anyMatch(other ->
                                                other.column().equals(cell.column())
                                                        && isLiteral(cell)
                                                        && isLiteral(other)));
        return asksForOthers
                ? Optional.empty()
                : Optional.of(new Conflict(read, write, List.of(), wanted));
    }

    /// A join compares with a column, and an insert may leave a value to the database.
    private static boolean isLiteral(Cell cell) {
        return cell.value().matches(".*\\d.*");
    }

    private static List<Cell> cells(String text) {
        return RowValues.ofStatement(text).cells();
    }

    /// The key, path or collection.
    private static String subject(ServiceCall call) {
        String[] words = call.request().split("[ ?]", 3);
        return words.length < 2 ? "" : words[1];
    }

    /// PostgreSQL returns a boolean as one letter, and the record has only the beginning of a long value.
    private static boolean isSame(String got, String set) {
        return got.equalsIgnoreCase(set)
                || (got.endsWith("…") && set.startsWith(got.replace("…", "")))
                || (set.matches("(?i)true|false") && set.regionMatches(true, 0, got, 0, 1));
    }

    /// Whether the texts show in which values the two calls meet.
    boolean hasColumns() {
        return !written.isEmpty();
    }

    String readInWords() {
        String subject = code(write.is(RecordedExchange::isSql) ? write.table() : subject(read));
        if (seen.isEmpty() && hasColumns()) {
            return "searched %s for %s".formatted(subject, code(inWords(written)));
        }
        return "read " + subject + (seen.isEmpty() ? "" : " with " + code(inWords(seen)));
    }

    String writeInWords() {
        if (seen.isEmpty()) {
            return hasColumns() ? "write of such a row" : code(write.name());
        }
        return "write of " + code(inWords(written));
    }

    private String inWords(List<Cell> cells) {
        return Descriptions.cut(
                RowValues.inWords(Lists.first(cells, MAX_COLUMNS), " = ", write.request()),
                MAX_TEXT);
    }
}
