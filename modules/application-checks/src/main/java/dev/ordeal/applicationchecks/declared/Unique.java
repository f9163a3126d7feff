package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.OffendingRows;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// No two rows of an answer have the same values at these JSON pointers. As in SQL, a row with a null among them equals no other.
///
/// @param resultsOf the operation whose results together are the rows; empty: the check reads them
/// @param afterStep the step from which an interrupted flow of that operation has a result; 0 if the description does not say
public record Unique(List<String> pointers, String resultsOf, int afterStep) implements Promise {
    /// @param isCertain false for what an interrupted flow has kept, which it may have given back
    private record Seen(JsonNode row, Operation read, boolean isCertain) {}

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
        List<List<Seen>> groups =
                resultsOf.isEmpty()
                        ? inspection.answers().stream()
                                .map(answer -> read(answer, inspection))
                                .toList()
                        : List.of(results(inspection));
        int rows = groups.stream().mapToInt(List::size).sum();
        int compared = groups.stream().mapToInt(group -> compare(group, inspection)).sum();
        if (compared == 0) {
            inspection.nothingToCheck(
                    rows == 0
                            ? "there was no row to compare"
                            : "each of %s has a null at %s"
                                    .formatted(
                                            Cells.rowCount(rows), String.join(" or ", pointers)));
        }
        inspection.noteCompared(compared, Unit.ROW);
        return "no duplicate in " + Cells.rowCount(compared);
    }

    private List<Seen> read(Inspection.Answer answer, Inspection inspection) {
        var _ = inspection.requireWhole(answer); // A duplicate counts on any page.
        if (pointers.contains("") && answer.rows().size() == 1) {
            answer.rows().getFirst().properties().stream()
                    .filter(field -> field.getValue().isArray() && field.getValue().size() > 1)
                    .filter(field -> !answer.isList())
                    .findFirst()
                    .ifPresent(list ->
                            inspection.undecided(
                                    "the whole answer is one row, so nothing was compared. Add  result: /%s  to the check"
                                            .formatted(list.getKey())));
        }
        return answer.rows().stream().map(row -> new Seen(row, answer.read(), true)).toList();
    }

    private List<Seen> results(Inspection inspection) {
        List<Operation> calls = Inspection.named(inspection.history, resultsOf);
        Map<Integer, FlowRequests> flows = FlowRequests.of(inspection.history, calls);
        List<Seen> results = new ArrayList<>();
        for (Operation call : calls) {
            FlowRequests flow = flows.getOrDefault(call.index(), FlowRequests.NONE);
            if (call.outcome() == Outcome.OK) {
                inspection
                        .selected(new Inspection.Answer(call, Cells.rows(call.result())))
                        .rows()
                        .forEach(row -> results.add(new Seen(row, call, true)));
            } else if (call.outcome() == Outcome.UNKNOWN) {
                keptBy(call, flow, inspection.check).ifPresent(results::add);
            }
            compareCopies(call, flow, inspection);
        }
        return results;
    }

    /// A flow that was refused halfway has usually given back what it got, such as a seat.
    private Optional<Seen> keptBy(Operation call, FlowRequests flow, DeclaredCheck check) {
        JsonNode row = Cells.json(flow.kept());
        boolean counts = afterStep > 0 ? flow.acknowledgedSteps() >= afterStep : !flow.wasRefused();
        return counts
                        && !flow.kept().isEmpty()
                        && pointers.stream().noneMatch(pointer -> row.at(pointer).isMissingNode())
                        && check.compared(row).equals(check.wanted(Map.of()))
                ? Optional.of(new Seen(row, call, afterStep > 0))
                : Optional.empty();
    }

    /// Both copies of a request are one operation, so they must get the same value.
    private void compareCopies(Operation call, FlowRequests flow, Inspection inspection) {
        for (FlowRequests.SecondCopy copy : flow.differentCopies()) {
            JsonNode different = Cells.json(copy.values());
            if (pointers.stream()
                    .anyMatch(pointer ->
                            !pointer.isEmpty() && !different.at(pointer).isMissingNode())) {
                inspection.wrong(
                        "duplicate",
                        "%s was sent twice, and its copies got %s and %s"
                                .formatted(
                                        resultsOf,
                                        Cells.shown(flow.kept()),
                                        Cells.shown(different)),
                        () -> Stream.of(call));
            }
        }
    }

    /// Returns the number of rows that it could compare.
    private int compare(List<Seen> rows, Inspection inspection) {
        Map<List<String>, List<Seen>> byValues = new LinkedHashMap<>();
        for (Seen seen : rows) {
            List<JsonNode> cells = pointers.stream().map(seen.row::at).toList();
            if (cells.stream().anyMatch(JsonNode::isMissingNode)) {
                inspection.undecided(
                        "there is no %s in %s"
                                .formatted(String.join(" or ", pointers), Cells.shown(seen.row)));
            } else if (cells.stream().noneMatch(JsonNode::isNull)) {
                byValues.computeIfAbsent(
                                cells.stream().map(Cells::text).toList(),
                                first -> new ArrayList<>())
                        .add(seen);
            }
        }
        inspection.compared(() ->
                "expected different values at %s, and got %s"
                        .formatted(
                                String.join(
                                        " and ",
                                        pointers.stream()
                                                .map(pointer -> pointer.isEmpty() ? "/" : pointer)
                                                .toList()),
                                Cells.shown(
                                        byValues.keySet().stream()
                                                .map(values -> String.join(", ", values))
                                                .toList())));
        byValues.forEach((values, equal) -> {
            List<Seen> certain = equal.stream().filter(Seen::isCertain).toList();
            if (certain.size() > 1) {
                report(values, certain, inspection);
            } else if (equal.size() > 1) {
                inspection.undecided(
                        "%s is also what an interrupted %s got. Add  after_step: N  to the check, with the step from which a flow keeps it for good"
                                .formatted(Cells.shown(equal.getFirst().row), resultsOf));
            }
        });
        return (int)
                byValues.values().stream().flatMap(List::stream).filter(Seen::isCertain).count();
    }

    private void report(List<String> values, List<Seen> equal, Inspection inspection) {
        String what =
                IntStream.range(0, values.size())
                        .mapToObj(i ->
                                (pointers.get(i).replaceFirst("^/", "") + " " + values.get(i))
                                        .strip())
                        .collect(Collectors.joining(", "));
        List<Seen> pair = equal.subList(0, 2);
        String seen = what + " is there " + equal.size() + " times";
        List<JsonNode> rows = equal.stream().map(Seen::row).toList();
        inspection.wrong(
                "duplicate",
                seen + ": " + Cells.shown(rows),
                OffendingRows.of("no duplicate", seen, rows),
                () ->
                        Stream.concat(
                                pair.stream().flatMap(one -> inspection.originsOf(one.row, "")),
                                pair.stream().map(Seen::read)));
    }
}
