package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The [Call] of each operation of a history, in four bytes per operation. Apart from their times, which the history has,
/// millions of calls have only a few different [shapes][Call#withoutTimes].
final class CallTable {
    private final History history;
    private final Goal goal;
    private final List<Call> shapes = new ArrayList<>();

    /// For each operation, the position of its shape in [#shapes].
    private final int[] shapeNumbers;

    CallTable(History history, Goal goal) {
        this.history = history;
        this.goal = goal;
        shapeNumbers = new int[history.size()];
        Map<Call, Integer> numbers = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            shapeNumbers[i] =
                    numbers.computeIfAbsent(
                            Call.of(history, i, goal).withoutTimes(), this::addShape);
        }
    }

    private int addShape(Call shape) {
        shapes.add(shape);
        return shapes.size() - 1;
    }

    int size() {
        return shapeNumbers.length;
    }

    Call call(int operation) {
        long returned = history.returnedNanos(operation);
        long invoked = history.invokedNanos(operation);
        return shape(operation)
                .withTimes(
                        invoked,
                        returned == Operation.NEVER ? invoked + goal.timeoutNanos() : returned);
    }

    /// The call without its times. Equal shapes are the same object.
    Call shape(int operation) {
        return shapes.get(shapeNumbers[operation]);
    }

    /// When the client had an answer or gave up.
    long completedNanos(int operation) {
        return history.completedNanos(operation);
    }

    long fromNanos(int operation) {
        return history.invokedNanos(operation);
    }
}
