package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.BriefText;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.report.words.Descriptions;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shortens a call and its response for a row of [RequestLanes].
///
/// @param keyCalls those on which the page puts its emphasis. Of a wide row, it shows the columns that they set
record CallTexts(
        Traffic traffic, Damage damage, List<ServiceCall> keyCalls, List<Conflict> conflicts) {
    private static final int MAX_REQUEST = 110;
    private static final int MAX_RESPONSE = 50;

    /// What a client got is often the damage itself.
    private static final int MAX_RESPONSE_TO_CLIENT = 80;

    private static final Pattern UPDATE = Pattern.compile("(?is)update .*? set (.*)( where .*)");

    String request(ServiceCall call, List<ServiceCall> ofLane) {
        String brief = call.brief(MAX_REQUEST);
        if (brief.equals(call.brief(Integer.MAX_VALUE))) {
            return brief;
        }
        if (call.name().matches("(?i)(insert|replace) .*")) {
            return ofInsert(call, ofLane, brief);
        }
        return keyCalls.contains(call)
                        || conflicts.stream().anyMatch(conflict -> conflict.write().equals(call))
                ? ofUpdate(call, brief)
                : brief;
    }

    /// A long UPDATE is reduced to the columns of its conflict, or else to those about which the key calls disagree.
    private String ofUpdate(ServiceCall call, String brief) {
        Matcher parts = UPDATE.matcher(call.brief(Integer.MAX_VALUE));
        Set<String> columns = contestedColumns(call.target());
        List<RowValues.Cell> all = assignments(call);
        List<RowValues.Cell> shown =
                all.stream().filter(cell -> columns.contains(cell.column())).toList();
        // An expression would lose its meaning.
        if (!parts.matches()
                || shown.isEmpty()
                || parts.group(1).replaceAll("'[^']*'", "").matches("(?s).*[(+*/].*")) {
            return brief;
        }
        String assigned =
                shown.stream()
                        .map(cell ->
                                RowValues.inWords(
                                        List.of(asLiteral(cell, call)), " = ", call.request()))
                        .collect(Collectors.joining(", "));
        return "%s SET %s%s"
                .formatted(
                        call.name(),
                        BriefText.cutSql(
                                assigned + (shown.size() < all.size() ? ", …" : ""), MAX_REQUEST),
                        BriefText.cutSql(parts.group(2), MAX_RESPONSE));
    }

    /// With the quotes that its value has in the statement.
    private static RowValues.Cell asLiteral(RowValues.Cell cell, ServiceCall call) {
        String quoted = "'" + cell.value() + "'";
        return call.brief(Integer.MAX_VALUE).contains(quoted) || call.request().contains(quoted)
                ? new RowValues.Cell(cell.column(), quoted)
                : cell;
    }

    private static List<RowValues.Cell> assignments(ServiceCall call) {
        Matcher parts = UPDATE.matcher(call.brief(Integer.MAX_VALUE));
        return parts.matches() ? RowValues.ofStatement(parts.group(1)).cells() : List.of();
    }

    /// The columns of the conflicts in a table, and those that the key calls set differently. If there are none, all that these set.
    private Set<String> contestedColumns(String target) {
        Set<String> ofConflicts =
                conflicts.stream()
                        .filter(conflict -> conflict.write().target().equals(target))
                        .flatMap(conflict -> conflict.seen().stream())
                        .map(RowValues.Cell::column)
                        .collect(Collectors.toSet());
        List<List<RowValues.Cell>> updates =
                keyCalls.stream()
                        .filter(call -> call.target().equals(target))
                        .map(CallTexts::assignments)
                        .filter(cells -> !cells.isEmpty())
                        .toList();
        List<RowValues.Cell> all =
                updates.stream().flatMap(List::stream).filter(cell -> !cell.isTime()).toList();
        List<RowValues.Cell> contested =
                all.stream()
                        .filter(cell -> !updates.stream().allMatch(cells -> cells.contains(cell)))
                        .toList();
        Stream<RowValues.Cell> cells =
                (contested.isEmpty() && ofConflicts.isEmpty() ? all : contested).stream();
        return Stream.concat(ofConflicts.stream(), cells.map(RowValues.Cell::column))
                .collect(Collectors.toSet());
    }

    /// A long INSERT is reduced to the values of the damage, or else to those that its request had looked for in that table.
    private String ofInsert(ServiceCall call, List<ServiceCall> ofLane, String brief) {
        List<RowValues> wanted =
                damage.rows().isEmpty()
                        ? ofLane.reversed().stream()
                                .filter(read ->
                                        read.is(RecordedExchange::isRead)
                                                && read.sentNanos() < call.sentNanos()
                                                && read.target().equals(call.target()))
                                .limit(1)
                                .map(read -> RowValues.ofStatement(read.request()))
                                .toList()
                        : damage.rows().stream().map(RowValues::of).toList();
        List<RowValues.Cell> cells =
                wanted.stream()
                        .flatMap(row -> row.assignedIn(call.request()).stream())
                        .distinct()
                        .toList();
        if (cells.isEmpty()) {
            return brief;
        }
        String columns =
                cells.stream().map(RowValues.Cell::column).collect(Collectors.joining(", "));
        String values =
                cells.stream()
                        .map(cell -> asLiteral(cell, call).value())
                        .collect(Collectors.joining(", "));
        return BriefText.cutSql(
                "%s (%s, …) VALUES (%s, …)"
                        .formatted(call.name().replaceFirst(" ", " INTO "), columns, values),
                MAX_REQUEST);
    }

    /// What a read of one wide row got in the columns that the key calls set.
    private Optional<String> contestedValues(ServiceCall call) {
        if (!call.is(exchange -> exchange.isSql() && exchange.isRead())
                || call.response().length() <= MAX_RESPONSE) {
            return Optional.empty();
        }
        ServiceCall write =
                conflicts.stream()
                        .filter(conflict -> conflict.read().equals(call))
                        .map(Conflict::write)
                        .findFirst()
                        .orElse(call);
        RowValues got = RowValues.ofResponse(call.response());
        List<RowValues.Cell> cells =
                contestedColumns(write.target()).stream()
                        .flatMap(column -> got.cellOf(write.table(), column).stream())
                        .sorted(
                                Comparator.comparingInt(cell ->
                                        call.response()
                                                .toLowerCase(Locale.ROOT)
                                                .indexOf(cell.column() + "=")))
                        .toList();
        return cells.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "… "
                                + Descriptions.cut(
                                        RowValues.inWords(cells, "=", call.response()),
                                        MAX_RESPONSE_TO_CLIENT));
    }

    /// Empty for a disk call.
    String response(ServiceCall call) {
        int max = traffic.isFromClient(call) ? MAX_RESPONSE_TO_CLIENT : MAX_RESPONSE;
        if (call.reply() == null) {
            return call.decoded()
                    .map(exchange -> exchange.briefResponse(max))
                    .orElse("no response");
        }
        long took = call.lastNanos() - call.sentNanos();
        return contestedValues(call)
                        .or(() -> call.decoded().map(exchange -> exchange.briefResponse(max)))
                        .orElseGet(() -> Descriptions.cut(call.response(), max))
                + (call.isSlow() ? " (after " + Descriptions.span(took) + ")" : "")
                + (call.answeredNanos() == Operation.NEVER ? " (never received)" : "");
    }
}
