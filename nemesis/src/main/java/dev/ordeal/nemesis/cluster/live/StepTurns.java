package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.fault.Injection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps other faults away from the steps of a defined fault, because a step that fails makes the run undecided. Steps wait until the
/// faults in force are lifted, and later strikes wait for the steps. Between the steps that inject a fault and those that undo it, other
/// faults strike as usual, except for defined ones. Called on the scheduler's thread.
final class StepTurns {

    private record Waiting(Injection injection, boolean hasSteps, CompletableFuture<Void> turn) {}

    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /// The faults without steps that are not completely lifted, each with its latest strike.
    private final Map<Injection, Waiting> inForce = new HashMap<>();

    private boolean areStepsRunning;
    private boolean isDefinedFaultInForce;
    private @Nullable CompletableFuture<Void> undoTurn;

    /// Injects a fault without steps: at once, unless steps are running or waiting.
    CompletableFuture<Void> strike(Injection injection, Supplier<CompletableFuture<Void>> inject) {
        if (injection instanceof Injection.Maintained || injection instanceof Injection.ClockSkew) {
            return inject.get(); // They take nothing away that a step needs.
        }
        return enqueue(injection, /* hasSteps= */ false).thenCompose(turn -> inject.get());
    }

    /// Lifts a fault without steps, and then lets waiting steps run.
    CompletableFuture<Void> heal(Injection injection, Supplier<CompletableFuture<Void>> lift) {
        Waiting strike = inForce.get(injection);
        return lift.get()
                .whenComplete((done, failure) -> {
                    inForce.remove(injection, strike);
                    advance();
                });
    }

    /// Completes when the steps that inject a defined fault may run. Call [#endSteps] after them.
    CompletableFuture<Void> awaitTurnToInject(Injection injection) {
        return enqueue(injection, /* hasSteps= */ true);
    }

    /// As [#awaitTurnToInject], but ahead of all strikes that are waiting.
    CompletableFuture<Void> awaitNextTurn(Injection injection) {
        Waiting strike = new Waiting(injection, /* hasSteps= */ true, new CompletableFuture<>());
        waiting.addFirst(strike);
        advance();
        return strike.turn;
    }

    /// Completes when the steps that undo the defined fault in force may run. Call [#endUndo] after them.
    CompletableFuture<Void> awaitTurnToUndo() {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        undoTurn = turn;
        advance();
        return turn;
    }

    void endSteps() {
        areStepsRunning = false;
        advance();
    }

    void endUndo() {
        isDefinedFaultInForce = false;
        endSteps();
    }

    private CompletableFuture<Void> enqueue(Injection injection, boolean hasSteps) {
        Waiting strike = new Waiting(injection, hasSteps, new CompletableFuture<>());
        waiting.add(strike);
        advance();
        return strike.turn;
    }

    private void advance() {
        while (!areStepsRunning) {
            CompletableFuture<Void> turn = takeNextTurn();
            if (turn == null) {
                return;
            }
            turn.complete(null);
        }
    }

    /// Returns the turn that can begin now, and notes that it has; null if there is none.
    private @Nullable CompletableFuture<Void> takeNextTurn() {
        // A fault is lifted only with its last strike. If that one waited for steps, which wait for
        // the fault, neither would ever end.
        for (Waiting strike : waiting) {
            if (inForce.containsKey(strike.injection)) {
                waiting.remove(strike);
                inForce.put(strike.injection, strike);
                return strike.turn;
            }
        }
        CompletableFuture<Void> undo = undoTurn;
        if (undo != null) {
            if (!inForce.isEmpty()) {
                return null;
            }
            undoTurn = null;
            areStepsRunning = true;
            return undo;
        }
        Waiting next = waiting.peek();
        if (next == null || (next.hasSteps && (isDefinedFaultInForce || !inForce.isEmpty()))) {
            return null;
        }
        if (next.hasSteps) {
            areStepsRunning = true;
            isDefinedFaultInForce = true;
        } else {
            inForce.put(next.injection, next);
        }
        return waiting.remove().turn;
    }
}
