package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.OperationKind;
import dev.ordeal.checker.model.UnknownOperationException;
import java.util.HashMap;
import java.util.Map;

/// Checks before a search whether the model can judge every operation of a history. Otherwise an operation could be ignored
/// silently, or be noticed only if the search reaches it.
final class Admission {
    private Admission() {}

    /// @throws UnknownOperationException if the model does not know an operation
    /// @throws IllegalArgumentException if an operation lacks its value, or claims an observation that it cannot make
    static void check(History history, Model<?> model) {
        if (model.operations().isEmpty()) {
            return;
        }
        Map<String, OperationKind> known = new HashMap<>();
        model.operations().forEach(kind -> known.put(kind.f(), kind));
        OperationKind[] kinds = new OperationKind[history.names().size()];
        for (int i = 0; i < history.size(); i++) {
            int f = history.fId(i);
            OperationKind kind = kinds[f];
            if (kind == null) {
                kind = known.get(history.f(i));
                if (kind == null) {
                    throw new UnknownOperationException(model, history.f(i));
                }
                kinds[f] = kind;
            }
            if (kind.needsValue()
                    && history.argumentId(i) == Values.NONE
                    && history.outcome(i) != Outcome.FAILED) {
                throw new IllegalArgumentException(
                        Descriptions.timed(history, i)
                                + " has no value, without which the model "
                                + model.name()
                                + " cannot check it");
            }
            if (history.observed(i) && !kind.refusalObserves()) {
                throw new IllegalArgumentException(
                        Descriptions.timed(history, i)
                                + " says that its refusal observed something, which a "
                                + kind.f()
                                + " of the model "
                                + model.name()
                                + " cannot");
            }
        }
    }
}
