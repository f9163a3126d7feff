package dev.ordeal.checker.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Each acknowledged operation has a row, and a refused or failed one has none. Several operations may look for the same row, such as that
/// of a seat: it is forbidden only if none of them can have happened.
public record Each(String operation) implements Promise {
    @Override
    public Set<String> operations() {
        return Set.of(operation);
    }

    @Override
    public Stream<DeclaredCheck.Read> reads(DeclaredCheck check, History history) {
        return checked(check, history).stream().map(call -> check.readFor(call, Cells.of(call)));
    }

    /// The names of the values by which an operation's row is found.
    private static Set<String> identifying(DeclaredCheck check) {
        Set<String> names = new TreeSet<>(check.source().values());
        check.where().values().stream().flatMap(Cells::namesIn).forEach(names::add);
        if (check.source().isPerKey()) {
            names.add(Cells.KEY);
        }
        return names;
    }

    private static Map<String, Object> identity(Operation call, Set<String> names) {
        Map<String, Object> values = Cells.of(call);
        values.keySet().retainAll(names);
        values.replaceAll((name, value) -> Cells.text(value));
        return values;
    }

    /// The operations whose row must or must not be there. One that was refused has no id from the server, and cannot be looked up by it.
    private List<Operation> checked(DeclaredCheck check, History history) {
        Set<String> names = identifying(check);
        List<Operation> calls = Inspection.named(history, operation);
        Set<Map<String, Object>> allowed =
                calls.stream()
                        .filter(call -> call.outcome() != Outcome.FAILED)
                        .map(call -> identity(call, names))
                        .collect(Collectors.toSet());
        return calls.stream()
                .filter(call -> identity(call, names).size() == names.size())
                .filter(call ->
                        call.outcome() == Outcome.OK || !allowed.contains(identity(call, names)))
                .toList();
    }

    @Override
    public String inspect(Inspection inspection) {
        DeclaredCheck check = inspection.check;
        Set<String> names = identifying(check);
        List<Operation> acknowledged =
                Inspection.named(inspection.history, operation).stream()
                        .filter(call -> call.outcome() == Outcome.OK)
                        .toList();
        if (acknowledged.isEmpty()) {
            inspection.nothingToCheck("no " + operation + " was acknowledged");
        } else if (acknowledged.stream()
                .anyMatch(call -> identity(call, names).size() < names.size())) {
            inspection.undecided(
                    "an acknowledged %s lacks one of the values %s".formatted(operation, names));
        }
        Map<DeclaredCheck.Read, List<Operation>> byRead = new LinkedHashMap<>();
        List<Operation> checked = checked(check, inspection.history);
        checked.forEach(call ->
                byRead.computeIfAbsent(
                                check.readFor(call, Cells.of(call)), first -> new ArrayList<>())
                        .add(call));
        byRead.forEach((read, calls) ->
                inspection.answer(read).ifPresent(answer -> lookUp(calls, answer, inspection)));
        int refused = checked.size() - acknowledged.size();
        return "each of %s acknowledged %s operations was found%s"
                .formatted(
                        acknowledged.size(),
                        operation,
                        refused == 0 ? "" : ", and none of " + refused + " that were not done");
    }

    private static String absence(Operation call, Inspection.Answer answer, Inspection inspection) {
        DeclaredCheck check = inspection.check;
        List<String> wanted = inspection.wanted(identity(call, identifying(check)));
        boolean wasFound =
                inspection.hasPassedEarlier()
                        || inspection
                                .earlierAnswers(check.readFor(call, Cells.of(call)))
                                .flatMap(earlier -> earlier.rows().stream())
                                .anyMatch(row -> inspection.compared(row).equals(wanted));
        if (wasFound) {
            return " and found at first, but is gone at a later read" + Inspection.IF_ROWS_EXPIRE;
        }
        return answer.rows().isEmpty()
                ? ", but was not found"
                : ", but has no matching row in " + Cells.shown(answer.rows());
    }

    private void lookUp(List<Operation> calls, Inspection.Answer answer, Inspection inspection) {
        Set<String> names = identifying(inspection.check);
        Map<List<String>, JsonNode> rows = new HashMap<>();
        answer.rows().forEach(row -> rows.putIfAbsent(inspection.compared(row), row));
        for (Operation call : calls) {
            Map<String, Object> identity = identity(call, names);
            JsonNode row = rows.get(inspection.wanted(identity));
            String what =
                    identity.entrySet().stream()
                            .map(value -> value.getKey() + " " + value.getValue())
                            .collect(
                                    Collectors.joining(
                                            ", ",
                                            operation + (names.isEmpty() ? "" : " with "),
                                            ""));
            if (call.outcome() == Outcome.OK && row == null) {
                inspection.missing(
                        "lost",
                        () -> what + " was acknowledged" + absence(call, answer, inspection),
                        () -> Stream.of(call, answer.read()));
            } else if (call.outcome() == Outcome.FAILED && row != null) {
                inspection.wrong(
                        "refused but done",
                        what + " was reported as not done, but has the row " + Cells.shown(row),
                        () -> Stream.of(call, answer.read()));
            }
        }
    }
}
