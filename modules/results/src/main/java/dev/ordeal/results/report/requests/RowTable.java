package dev.ordeal.results.report.requests;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.OffendingRows;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The rows that violate a check, as a small table.
///
/// @param more how many further rows there are
public record RowTable(List<String> columns, List<List<String>> rows, int more) {
    private static final int MAX_ROWS = 3;
    private static final int MAX_COLUMNS = 8;
    private static final int MAX_CELL = 60;

    /// Those of the chosen violation.
    public static Optional<RowTable> of(RequestTrail trail, ChosenViolation violation) {
        return trail.serialEpisode()
                .map(episode -> episode.anomaly().contradiction())
                .flatMap(contradiction ->
                        of(contradiction.elements(), contradiction.elements().size()))
                .or(() -> of(violation.evidence()));
    }

    public static Optional<RowTable> of(Evidence evidence) {
        return Optional.ofNullable(evidence.rows()).flatMap(rows -> of(rows.first(), rows.count()));
    }

    /// @param first some of the rows, each as a JSON text
    private static Optional<RowTable> of(List<String> first, int count) {
        List<JsonNode> rows = first.stream().limit(MAX_ROWS).map(RowTable::parsed).toList();
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        int more = count - rows.size();
        if (!rows.stream().allMatch(row -> row.isObject() && !row.isEmpty())) {
            return Optional.of(
                    new RowTable(
                            List.of("value"),
                            rows.stream().map(row -> List.of(cell(row))).toList(),
                            more));
        }
        List<String> columns =
                rows.stream()
                        .flatMap(JsonNode::propertyStream)
                        .map(Map.Entry::getKey)
                        .distinct()
                        .limit(MAX_COLUMNS)
                        .toList();
        return Optional.of(
                new RowTable(
                        columns.stream().map(Printable::line).toList(),
                        rows.stream()
                                .map(row ->
                                        columns.stream()
                                                .map(row::path)
                                                .map(RowTable::cell)
                                                .toList())
                                .toList(),
                        more));
    }

    /// For a terminal.
    public List<String> lines() {
        List<String> lines =
                new ArrayList<>(
                        TextTable.align(
                                "    ", Stream.concat(Stream.of(columns), rows.stream()).toList()));
        if (more > 0) {
            lines.add(lines.removeLast() + "  (and " + more + " more)");
        }
        return lines;
    }

    /// With their secrets masked, as the recorded requests are. In a table, a cell would lack the name that shows it to be one.
    static List<JsonNode> rowsOf(Evidence evidence) {
        OffendingRows offending = evidence.rows();
        return offending == null
                ? List.of()
                : offending.first().stream().map(RowTable::parsed).toList();
    }

    private static JsonNode parsed(String row) {
        String masked = Secrets.KNOWN.masked(row);
        try {
            return StoredJson.JSON.readTree(masked);
        } catch (JsonProcessingException e) {
            // A masked number is no JSON.
            return TextNode.valueOf(masked);
        }
    }

    private static String cell(JsonNode value) {
        return Descriptions.cut(
                Printable.line(value.isContainerNode() ? value.toString() : value.asText()),
                MAX_CELL);
    }
}
