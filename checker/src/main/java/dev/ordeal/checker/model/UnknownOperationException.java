package dev.ordeal.checker.model;

import java.util.List;

/// Reports a history with an operation that its model does not know.
public final class UnknownOperationException extends IllegalArgumentException {
    /// @param f the unknown operation
    public UnknownOperationException(Model<?> model, String f) {
        super(
                "the model %s has no operation \"%s\"%s: choose another model with --model, or say which operation it is with --operations %2$s=NAME"
                        .formatted(model.name(), f, known(model)));
    }

    private static String known(Model<?> model) {
        List<String> known = model.operations().stream().map(OperationKind::f).toList();
        return known.isEmpty() ? "" : " (it knows " + String.join(", ", known) + ")";
    }
}
