package dev.ordeal.results.report.findings;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.KeyResult;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.Witness;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import dev.ordeal.results.report.words.Descriptions;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The state after each operation of the judge's orders: witnesses, and the longest orders of violations. It applies the model
/// again, in O(n) steps.
public final class States {
    private static final int MAX_ELEMENTS = 100;

    /// The state of a key after one operation.
    ///
    /// @param place the position of the operation in the order of its key, from 1
    public record After(int place, String state) {}

    private final History history;
    private final BitSet wanted;
    private final Map<Integer, After> states = new HashMap<>();

    private States(History history, BitSet wanted) {
        this.history = history;
        this.wanted = wanted;
    }

    /// Empty for operations that are in no order.
    public Optional<After> after(int operation) {
        return Optional.ofNullable(states.get(operation));
    }

    public static States of(History history, Judgement judgement, BitSet wanted) {
        States states = new States(history, wanted);
        for (Finding finding : judgement.findings()) {
            String model = finding.details().model();
            if (model != null) {
                Models.named(model).ifPresent(known -> states.replay(known, finding));
            }
        }
        return states;
    }

    private void replay(Model<?> model, Finding finding) {
        if (finding.verdict() instanceof Verdict.Valid valid) {
            for (Witness witness : valid.witnesses()) {
                replay(model, witness.order());
            }
        }
        for (KeyResult key : finding.details().keys()) {
            if (key.furthest() != null) {
                replay(model, key.furthest().order());
            }
        }
    }

    private <S> void replay(Model<S> model, int[] order) {
        S state = model.initial();
        for (int place = 0; place < order.length; place++) {
            Optional<S> next = model.step(state, Call.of(history, order[place]));
            if (next.isEmpty()) {
                throw new IllegalStateException(
                        "an order of the judge is wrong at operation " + order[place]);
            }
            state = next.get();
            if (wanted.get(order[place])) {
                states.put(order[place], new After(place + 1, describe(state)));
            }
        }
    }

    /// A set can grow for the whole run, as that of unique ids does. Printing it after each operation would take quadratic time.
    private static String describe(Object state) {
        return state instanceof Set<?> set && set.size() > MAX_ELEMENTS
                ? set.size() + " elements"
                : Descriptions.value(state);
    }
}
