package dev.ordeal.checker.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// No two rows of an answer have the same values at these JSON pointers. As in SQL, a row with a null among them equals no other.
///
/// @param resultsOf the operation whose results together are the rows; empty: the check reads them
public record Unique(List<String> pointers, String resultsOf) implements Promise {
    private record Seen(JsonNode row, Operation read) {}

    public Unique {
        pointers = List.copyOf(pointers);
    }

    @Override
    public Set<String> operations() {
        return resultsOf.isEmpty() ? Set.of() : Set.of(resultsOf);
    }

    @Override
    public Stream<DeclaredCheck.Read> reads(DeclaredCheck check, History history) {
        return resultsOf.isEmpty() ? check.wholeReads(history) : Stream.empty();
    }

    @Override
    public String inspect(Inspection inspection) {
        List<Inspection.Answer> answers;
        if (resultsOf.isEmpty()) {
            answers = inspection.answers();
            answers.forEach(answer -> compare(List.of(answer), inspection));
        } else {
            answers =
                    Inspection.named(inspection.history, resultsOf).stream()
                            .filter(call -> call.outcome() == Outcome.OK)
                            .map(call ->
                                    inspection.selected(
                                            new Inspection.Answer(call, Cells.rows(call.result()))))
                            .toList();
            compare(answers, inspection);
        }
        int rows = answers.stream().mapToInt(answer -> answer.rows().size()).sum();
        if (rows == 0) {
            inspection.nothingToCheck("there was no row to compare");
        }
        return "no duplicate in " + Cells.rowCount(rows);
    }

    private void compare(List<Inspection.Answer> answers, Inspection inspection) {
        Map<List<String>, List<Seen>> byValues = new LinkedHashMap<>();
        for (Inspection.Answer answer : answers) {
            for (JsonNode row : answer.rows()) {
                List<JsonNode> cells = pointers.stream().map(row::at).toList();
                if (cells.stream().anyMatch(JsonNode::isMissingNode)) {
                    inspection.undecided(
                            "there is no %s in %s"
                                    .formatted(String.join(" or ", pointers), Cells.shown(row)));
                } else if (cells.stream().noneMatch(JsonNode::isNull)) {
                    byValues.computeIfAbsent(
                                    cells.stream().map(Cells::text).toList(),
                                    first -> new ArrayList<>())
                            .add(new Seen(row, answer.read()));
                }
            }
        }
        byValues.forEach((values, equal) -> {
            if (equal.size() > 1) {
                report(values, equal, inspection);
            }
        });
    }

    private void report(List<String> values, List<Seen> equal, Inspection inspection) {
        String what =
                IntStream.range(0, values.size())
                        .mapToObj(i ->
                                (pointers.get(i).replaceFirst("^/", "") + " " + values.get(i))
                                        .strip())
                        .collect(Collectors.joining(", "));
        List<Seen> pair = equal.subList(0, 2);
        inspection.wrong(
                "duplicate",
                "%s is there %s times: %s"
                        .formatted(
                                what,
                                equal.size(),
                                Cells.shown(equal.stream().map(Seen::row).toList())),
                () ->
                        Stream.concat(
                                pair.stream().flatMap(seen -> inspection.originsOf(seen.row, "")),
                                pair.stream().map(Seen::read)));
    }
}
