package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the operations that a row is probably about. The value `order` belongs to the columns `order` and `order_id`, and to `id` if the
/// query selects from a table with `order` in its name. The unique `{value}` can be in any column of texts.
final class RowOrigins {
    private RowOrigins() {}

    /// Those that agree with the most columns, and contradict none.
    static Stream<Operation> of(JsonNode row, String query, History history) {
        TreeMap<Integer, List<Operation>> byAgreement = new TreeMap<>();
        for (Operation operation : history.operations()) {
            int columns =
                    operation.f().startsWith(DeclaredCheck.READ_PREFIX)
                            ? 0
                            : agreement(row, query, operation);
            if (columns > 0) {
                byAgreement.computeIfAbsent(columns, first -> new ArrayList<>()).add(operation);
            }
        }
        return byAgreement.isEmpty() ? Stream.empty() : byAgreement.lastEntry().getValue().stream();
    }

    private static int agreement(JsonNode row, String query, Operation operation) {
        int columns = 0;
        for (var value : Cells.of(operation).entrySet()) {
            String text = Cells.text(value.getValue());
            if (value.getKey().equals(Cells.VALUE)) {
                columns +=
                        Stream.concat(Stream.of(row), row.valueStream())
                                        .anyMatch(cell -> text.equals(cell.textValue()))
                                ? 1
                                : 0;
                continue;
            }
            JsonNode cell = column(row, query, value.getKey());
            if (!cell.isMissingNode()) {
                if (!Cells.text(cell).equals(text)) {
                    return 0;
                }
                columns++;
            }
        }
        return columns;
    }

    private static JsonNode column(JsonNode row, String query, String name) {
        if (row.has(name)) {
            return row.path(name);
        }
        boolean isOfTable = query.matches("(?is).*\\bfrom\\s+\\S*" + Pattern.quote(name) + ".*");
        return row.path(isOfTable && !row.has(name + "_id") ? "id" : name + "_id");
    }
}
