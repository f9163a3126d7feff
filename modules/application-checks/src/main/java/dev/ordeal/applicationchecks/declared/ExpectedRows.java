package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.OffendingRows;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rows that an [Each] check expects of a history, and how the answers to its lookups compare with them.
final class ExpectedRows {
    /// The second copy of a request, which succeeded with other values than the first.
    ///
    /// @param needsARow false if only a later step may create it, which the flow sent with the values of the first copy
    private record Copy(Lookup first, Lookup second, Set<String> different, boolean needsARow) {}

    /// A flow that stopped after an acknowledged step, where the description does not say which step creates the row.
    private record Interrupted(Lookup lookup, FlowRequests flow) {}

    private final Each promise;
    private final DeclaredCheck check;

    /// The operations whose row must be there, and those whose row must not.
    private final List<Lookup> acknowledged = new ArrayList<>();

    private final List<Lookup> notDone = new ArrayList<>();
    private final List<Copy> copies = new ArrayList<>();
    private final List<Interrupted> interrupted = new ArrayList<>();
    private final UnsentLookups unsent;
    private boolean lacksAValue;

    ExpectedRows(Each promise, DeclaredCheck check, History history) {
        this.promise = promise;
        this.check = check;
        List<Operation> calls = Inspection.named(history, promise.operation());
        Map<Integer, FlowRequests> flows = FlowRequests.of(history, calls);
        List<Lookup> all = new ArrayList<>();
        for (Operation call : calls) {
            FlowRequests flow = flows.getOrDefault(call.index(), FlowRequests.NONE);
            Lookup lookup = new Lookup(check, call);
            all.add(call.outcome() == Outcome.UNKNOWN ? lookup.with(flow.kept()) : lookup);
            add(all.getLast(), flow);
        }
        Set<Map<String, Object>> allowed =
                all.stream()
                        .filter(lookup -> lookup.call().outcome() != Outcome.FAILED)
                        .map(Lookup::identity)
                        .collect(Collectors.toSet());
        notDone.removeIf(lookup -> allowed.contains(lookup.identity()));
        unsent = new UnsentLookups(check, acknowledged, all);
    }

    private void add(Lookup lookup, FlowRequests flow) {
        Outcome outcome = lookup.call().outcome();
        boolean hasCreated =
                outcome == Outcome.UNKNOWN
                        && promise.afterStep() > 0
                        && flow.acknowledgedSteps() >= promise.afterStep();
        if (outcome == Outcome.OK || hasCreated) {
            addAcknowledged(lookup, flow);
        } else if (lookup.isPossible() && outcome == Outcome.FAILED) {
            notDone.add(lookup);
        } else if (lookup.isPossible()
                && promise.afterStep() == 0
                && flow.acknowledgedSteps() > 0) {
            interrupted.add(new Interrupted(lookup, flow));
            addCopies(lookup, flow);
        }
    }

    private void addAcknowledged(Lookup lookup, FlowRequests flow) {
        if (lookup.isPossible()) {
            acknowledged.add(lookup);
            addCopies(lookup, flow);
        } else {
            lacksAValue = true;
        }
    }

    private void addCopies(Lookup lookup, FlowRequests flow) {
        for (FlowRequests.SecondCopy copy : flow.differentCopies()) {
            boolean needsARow =
                    promise.afterStep() > 0
                            ? copy.step() >= promise.afterStep()
                            : lookup.call().outcome() == Outcome.OK
                                    && copy.step() == flow.acknowledgedSteps();
            copies.add(
                    new Copy(
                            lookup, lookup.with(copy.values()), copy.values().keySet(), needsARow));
        }
    }

    /// In the order of the operations.
    Stream<DeclaredCheck.Read> reads() {
        return Stream.concat(acknowledged.stream(), notDone.stream())
                .sorted(Comparator.comparingInt(lookup -> lookup.call().index()))
                .map(Lookup::read);
    }

    Stream<DeclaredCheck.Read> optionalReads() {
        Stream<Lookup> ofFlows =
                Stream.concat(
                        copies.stream().map(Copy::second),
                        interrupted.stream().map(Interrupted::lookup));
        return Stream.concat(ofFlows.map(Lookup::read), unsent.reads());
    }

    /// As [Promise#inspect].
    String inspect(Inspection inspection) {
        String operation = promise.operation();
        if (lacksAValue) {
            inspection.undecided(
                    "an acknowledged %s lacks one of the values %s"
                            .formatted(operation, Lookup.identifying(check)));
        } else if (acknowledged.isEmpty()) {
            inspection.nothingToCheck("no " + operation + " was acknowledged");
        }
        Optional<String> mistyped = mistypedPointer(inspection);
        acknowledged.forEach(lookup -> expectRow(lookup, mistyped, inspection));
        notDone.forEach(lookup -> expectNoRow(lookup, inspection));
        copies.forEach(copy -> compare(copy, inspection));
        inspectInterrupted(inspection);
        unsent.inspect(inspection);
        ReusedIds.inspect(acknowledged, inspection);
        inspection.noteCompared(acknowledged.size(), Unit.OPERATION);
        return "each of %s acknowledged %s operations was found%s"
                .formatted(
                        acknowledged.size(),
                        operation,
                        notDone.isEmpty()
                                ? ""
                                : ", and none of " + notDone.size() + " that were not done");
    }

    /// Says which pointer of `where` no row has. An empty row, and the answer for an unknown value, need not have any.
    private Optional<String> mistypedPointer(Inspection inspection) {
        if (check.where().isEmpty()) {
            return Optional.empty();
        }
        List<JsonNode> rows =
                acknowledged.stream()
                        .map(Lookup::read)
                        .distinct()
                        .flatMap(read -> inspection.answerIfAny(read).stream())
                        .filter(answer -> !unsent.isUsualForUnknown(answer, inspection))
                        .flatMap(answer -> answer.rows().stream())
                        .filter(row -> !(row.isObject() && row.isEmpty()))
                        .toList();
        return check.where().keySet().stream()
                .filter(pointer ->
                        !rows.isEmpty()
                                && rows.stream().allMatch(row -> row.at(pointer).isMissingNode()))
                .map(pointer ->
                        "there is no %s in %s".formatted(pointer, Cells.shown(rows.getFirst())))
                .findFirst();
    }

    private void expectRow(Lookup lookup, Optional<String> mistyped, Inspection inspection) {
        Inspection.Answer answer = inspection.answer(lookup.read()).orElse(null);
        if (answer == null) {
            return;
        }
        inspection.compared(() ->
                "expected a row%s for %s, and got %s"
                        .formatted(
                                check.conditionText(lookup.identity()),
                                lookup.text(),
                                Cells.shown(answer.rows())));
        if (!lookup.rowsIn(answer).isEmpty() || !inspection.requireWhole(answer)) {
            return;
        }
        if (mistyped.isPresent() && !answer.rows().isEmpty()) {
            inspection.unclear(mistyped.get(), lookup.call());
        } else {
            reportLost(lookup, answer, inspection);
        }
    }

    private static void reportLost(Lookup lookup, Inspection.Answer answer, Inspection inspection) {
        String acknowledged = lookup.text() + " was acknowledged";
        Supplier<Stream<Operation>> operations = () -> Stream.of(lookup.call(), answer.read());
        if (inspection.hasPassedEarlier()
                || inspection
                        .earlierAnswers(lookup.read())
                        .anyMatch(earlier -> !lookup.rowsIn(earlier).isEmpty())) {
            String gone = " and found at first, but is gone at a later read";
            inspection.missing(
                    "lost", () -> acknowledged + gone + Inspection.IF_ROWS_EXPIRE, operations);
        } else if (answer.rows().isEmpty()) {
            inspection.missing("lost", () -> acknowledged + ", but was not found", operations);
        } else {
            String seen = acknowledged + ", but has no matching row";
            inspection.missing(
                    "lost",
                    () -> seen + " in " + Cells.shown(answer.rows()),
                    OffendingRows.of("a matching row", seen, List.of()),
                    operations);
        }
    }

    private static void expectNoRow(Lookup lookup, Inspection inspection) {
        Inspection.Answer answer = inspection.answer(lookup.read()).orElse(null);
        if (answer == null) {
            return;
        }
        List<JsonNode> rows = lookup.rowsIn(answer);
        if (rows.isEmpty()) {
            var _ = inspection.requireWhole(answer);
            return;
        }
        inspection.wrong(
                "refused but done",
                "%s was reported as not done, but has the row %s"
                        .formatted(lookup.text(), Cells.shown(rows.getFirst())),
                OffendingRows.of(
                        "no row", lookup.text() + " was reported as not done, but has a row", rows),
                () -> Stream.of(lookup.call(), answer.read()));
    }

    /// Other values alone are no duplicate, because a token or a time may differ. Each copy must have a row of its own.
    private void compare(Copy copy, Inspection inspection) {
        Inspection.Answer answer = inspection.answerIfSent(copy.second.read()).orElse(null);
        if (answer == null) {
            return;
        }
        List<JsonNode> ofFirst = inspection.rowsOf(copy.first);
        List<JsonNode> ofSecond = copy.second.rowsIn(answer);
        if (copy.first.identity().equals(copy.second.identity())) {
            var _ = inspection.requireWhole(answer);
            ofFirst = withValuesOf(copy.first, copy.different, ofFirst);
            ofSecond = withValuesOf(copy.second, copy.different, ofSecond);
        } else if (ofSecond.isEmpty() && inspection.requireWhole(answer) && copy.needsARow) {
            reportLost(copy.second, answer, inspection);
        }
        if (!ofFirst.isEmpty() && !ofSecond.isEmpty() && !ofFirst.containsAll(ofSecond)) {
            String seen = copy.first.text() + " was sent twice, and each copy made a row";
            List<JsonNode> rows =
                    Stream.concat(ofFirst.stream(), ofSecond.stream()).distinct().toList();
            inspection.wrong(
                    "duplicate",
                    seen + ": " + Cells.shown(rows),
                    OffendingRows.of("one row", seen, rows),
                    () -> Stream.of(copy.first.call(), answer.read()));
        }
    }

    private static List<JsonNode> withValuesOf(
            Lookup lookup, Set<String> names, List<JsonNode> rows) {
        Map<String, Object> values = new TreeMap<>(lookup.values());
        values.keySet().retainAll(names);
        return rows.stream().filter(row -> !Cells.conditionsFor(row, values).isEmpty()).toList();
    }

    /// An interrupted flow need not have a row, because a later step may create it. That is doubtful if the next step did not find what
    /// the flow had created, or if a flow that got no further has a row.
    private void inspectInterrupted(Inspection inspection) {
        int stepsOfARow =
                interrupted.stream()
                        .filter(other -> other.flow.stoppedWithoutEffect())
                        .filter(other -> !inspection.rowsOf(other.lookup).isEmpty())
                        .filter(other -> isOnlyOneWithItsIdentity(other.lookup))
                        .mapToInt(other -> other.flow.acknowledgedSteps())
                        .min()
                        .orElse(Integer.MAX_VALUE);
        for (Interrupted each : interrupted) {
            int steps = each.flow.acknowledgedSteps();
            boolean shouldHaveARow =
                    steps >= stepsOfARow
                            || (each.flow.stoppedAtNotFound() && !promise.readsOtherResource());
            if (shouldHaveARow
                    && inspection
                            .answerIfAny(each.lookup.read())
                            .filter(answer -> each.lookup.rowsIn(answer).isEmpty())
                            .isPresent()) {
                inspection.unclear(
                        "%s stopped after its step %s was acknowledged, and has no row. Add  after_step: %2$s  to the check if the row must exist by then, or else the number of the step that creates it"
                                .formatted(each.lookup.text(), steps),
                        each.lookup.call());
            }
        }
    }

    private boolean isOnlyOneWithItsIdentity(Lookup lookup) {
        Map<String, Object> identity = lookup.identity();
        return Stream.concat(acknowledged.stream(), interrupted.stream().map(Interrupted::lookup))
                        .filter(other -> other.identity().equals(identity))
                        .count()
                == 1;
    }
}
