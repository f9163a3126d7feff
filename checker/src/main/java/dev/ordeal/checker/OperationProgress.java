package dev.ordeal.checker;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.linear.Descriptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// [Progress] for operations whose meaning only the user knows: after healing each kind is answered again, and so is each operation of the end.
///
/// Only a kind that had worked before can be a violation. One that never did is more likely described wrongly.
final class OperationProgress {
    static final String NAME = "progress of operations";

    private static final int SHOWN = 3;

    private final RunRecord run;
    private final History history;
    private final List<Evidence> violated = new ArrayList<>();
    private final Set<String> open = new LinkedHashSet<>();

    OperationProgress(RunRecord run) {
        this.run = run;
        this.history = run.history();
    }

    Finding check() {
        long healed =
                history.nemesis(NemesisEvent.FaultLifted.class)
                        .mapToLong(NemesisEvent::timeNanos)
                        .reduce(history.enteredNanos(RunPhase.HEAL), Math::max);
        long finalPhase = history.enteredNanos(RunPhase.FINAL);
        Set<String> worked = new HashSet<>();
        Map<String, List<Operation>> tries = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            if (operation.invokedNanos() >= healed) {
                boolean byKey = operation.invokedNanos() >= finalPhase && operation.key() != null;
                String what = operation.f() + (byKey ? " of " + operation.key() : "");
                tries.computeIfAbsent(what, first -> new ArrayList<>()).add(operation);
            } else if (isAnswered(operation)) {
                worked.add(operation.f());
            }
        }
        if (tries.isEmpty()) {
            open.add("no operation was tried after healing");
        }
        tries.forEach((what, tried) -> {
            if (tried.stream().noneMatch(OperationProgress::isAnswered)) {
                unanswered(what, tried, worked.contains(tried.getFirst().f()));
            }
        });
        return Finding.of(
                NAME,
                violated,
                open.stream().limit(SHOWN).toList(),
                "each kind of operation was answered after healing",
                List.of(),
                Map.of());
    }

    static boolean isAnswered(Operation operation) {
        return operation.outcome() == Outcome.OK
                || "mismatch".equals(operation.error())
                || FlowErrors.isRefusal(operation.error())
                || TestCommands.hasFailed(operation);
    }

    private void unanswered(String what, List<Operation> tried, boolean hadWorked) {
        // The runner may have given up on the very last one.
        String error = String.valueOf(tried.get(Math.max(0, tried.size() - 2)).error());
        long waited = tried.getLast().invokedNanos() - tried.getFirst().invokedNanos();
        String sentence =
                "\"%s\" did not succeed after healing, in %s: %s"
                        .formatted(what, Descriptions.many(tried.size(), "attempt"), error);
        if (FlowErrors.ofRequest(error).matches("(?s)(HTTP 4|SQLSTATE 23).*")) {
            open.add(sentence + " (if that is a regular answer, list it under refused)");
        } else if (hadWorked && waited >= run.expectations().progressNanos() / 2) {
            List<Operation> last = tried.subList(Math.max(0, tried.size() - SHOWN), tried.size());
            violated.add(new Evidence("", sentence, last.stream().map(Operation::index).toList()));
        } else {
            open.add(sentence);
        }
    }
}
