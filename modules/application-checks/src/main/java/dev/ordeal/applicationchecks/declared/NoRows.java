package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.OffendingRows;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A query finds no rows.
public record NoRows(String query) implements Promise {
    @Override
    public Set<String> operations() {
        return Set.of();
    }

    @Override
    public String inspect(Inspection inspection) {
        for (Inspection.Answer answer : inspection.answers()) {
            List<JsonNode> rows = answer.rows();
            inspection.compared(() ->
                    "expected no rows%s%s, and got %s"
                            .formatted(
                                    inspection.check.conditionText(Map.of()),
                                    answer.ofKey(),
                                    Cells.shown(rows)));
            if (!rows.isEmpty()) {
                String seen = "the query found " + Cells.rowCount(rows.size()) + answer.ofKey();
                inspection.missing(
                        inspection.check.name(),
                        () -> seen + ": " + Cells.shown(rows),
                        OffendingRows.of(
                                "no rows" + inspection.check.conditionText(Map.of()),
                                seen + ", but should find none",
                                rows),
                        () ->
                                Stream.concat(
                                        inspection.originsOf(rows.getFirst(), query),
                                        Stream.of(answer.read())));
            }
        }
        return "the query found no rows in " + inspection.compared().words(Compared.Unit.READ);
    }
}
