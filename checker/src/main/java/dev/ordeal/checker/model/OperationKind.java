package dev.ordeal.checker.model;

import dev.ordeal.checker.history.Denial;

/// An operation of a model: whether it needs an argument, and whether its refusal is an observation, like that of a `cas`.
///
/// @param denial what it means if the operation was denied
public record OperationKind(String f, boolean needsValue, boolean refusalObserves, Denial denial) {
    public OperationKind(String f, boolean needsValue, boolean refusalObserves) {
        this(f, needsValue, refusalObserves, refusalObserves ? Denial.MISMATCH : Denial.usual(f));
    }

    public static OperationKind of(String f) {
        return new OperationKind(f, false, false);
    }

    public static OperationKind withValue(String f) {
        return new OperationKind(f, true, false);
    }
}
