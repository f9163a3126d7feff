package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Access;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.SharedState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The transitions of a model for one part, as a table that is filled on demand. States and kinds of call are numbered in the order
/// of their first appearance, and the model seldom computes a step twice. So the search can pack the states of any model. State 0 is the
/// initial one.
///
/// @param <S> the state
final class Transitions<S> {
    /// The call is impossible in the state.
    static final int NONE = -1;

    /// In the table: impossible in the state, and in all later states.
    private static final int NEVER_FITS = -1;

    private static final int BYTES_A_STATE = 50;
    private static final int FEW_KINDS = 64;

    /// With many kinds, an entry is needed only while its operations are open. A table of all would be the largest and slowest part.
    private static final int MOST_ASKED = 1 << 13;

    private final Model<S> model;
    private final Budget budget;
    private final CallKinds calls;
    private final Numbering numbers;
    private final List<S> states = new ArrayList<>();

    /// With few kinds, by state, then by kind: the next state plus two, 1 for impossible, [#NEVER_FITS], 0 for unknown.
    private int[][] rows = new int[8][];

    /// With many kinds, the known entries, by state and kind.
    private final LongIntMap asked;

    private final LongIntMap rescues;
    private final boolean fewKinds;

    Transitions(Part part, Model<S> model, Budget budget) {
        this.model = model;
        this.budget = budget;
        asked = new LongIntMap(budget);
        rescues = new LongIntMap(budget);
        numbers = new Numbering(budget);
        calls = new CallKinds(part, model.byKey(), budget);
        fewKinds = calls.count() <= FEW_KINDS;
        number(model.initial());
    }

    /// The kind of call of an operation, for its place in the part.
    int kind(int i) {
        return calls.of(i);
    }

    int kinds() {
        return calls.count();
    }

    Call call(int kind) {
        return calls.call(kind);
    }

    boolean readOnly(int kind) {
        return model.readOnly(calls.call(kind));
    }

    /// [Model#readOnlyFrom].
    boolean readOnlyFrom(int state, int kind) {
        return model.readOnlyFrom(states.get(state), calls.call(kind));
    }

    S state(int number) {
        return states.get(number);
    }

    /// The state after a call, or [#NONE].
    int next(int state, int kind) {
        int known = known(state, kind);
        return known > 0 ? known - 2 : known == NEVER_FITS ? NONE : ask(state, kind);
    }

    /// Whether a call is impossible in a state, and remains so until another call [rescues][#rescues] the state.
    boolean neverFits(int state, int kind) {
        // With many kinds, the state after a call that is far ahead would never be used.
        if (known(state, kind) == 0 && (fewKinds || !leadsTo(state, kind))) {
            int unused = ask(state, kind);
        }
        return known(state, kind) == NEVER_FITS;
    }

    private int known(int state, int kind) {
        return fewKinds ? rows[state][kind] : asked.get(((long) state << 32) | kind);
    }

    /// [Model#accesses].
    @Nullable Access access(int kind) {
        return model.accesses().get(calls.f(kind));
    }

    /// [Model#blind].
    boolean blind(int kind) {
        return model.blind(calls.call(kind));
    }

    /// [Model#leadsTo], computed every time.
    boolean leadsTo(int state, int kind) {
        return model.leadsTo(states.get(state), calls.call(kind));
    }

    /// [Model#rescues], computed once.
    boolean rescues(int kind, int goal) {
        long pair = ((long) kind << 32) | goal;
        int known = rescues.get(pair);
        if (known == 0) {
            known = model.rescues(calls.call(kind), calls.call(goal)) ? 1 : 2;
            rescues.put(pair, known);
        }
        return known == 1;
    }

    private int ask(int state, int kind) {
        S from = states.get(state);
        Call call = calls.call(kind);
        S to = model.step(from, call).orElse(null);
        int next = to == null ? NONE : number(to, state);
        if (next != NONE && next != state && model.readOnly(call)) {
            throw new IllegalStateException(
                    "the model %s says that %s changes nothing, but it changed %s to %s"
                            .formatted(model.name(), call, from, to));
        }
        int entry = next != NONE || model.leadsTo(from, call) ? next + 2 : NEVER_FITS;
        if (fewKinds) {
            rows[state][kind] = entry;
        } else {
            if (asked.size() == MOST_ASKED) {
                asked.clear();
            }
            asked.put(((long) state << 32) | kind, entry);
        }
        return next;
    }

    /// A read returns the very state that it got, which then needs no search.
    @SuppressWarnings("ReferenceEquality")
    private int number(S state, int before) {
        return state == states.get(before) ? before : number(state);
    }

    private int number(S state) {
        int number = numbers.of(state.hashCode(), known -> state.equals(states.get(known)));
        if (number < states.size()) {
            return number;
        }
        states.add(state);
        if (fewKinds) {
            if (number == rows.length) {
                rows = Arrays.copyOf(rows, number * 2);
            }
            rows[number] = new int[calls.count()];
        }
        // Last, because the states are asked once more when the budget has ended.
        budget.take(BYTES_A_STATE + weight(state) + (fewKinds ? 4L * calls.count() : 0));
        return number;
    }

    private static long weight(Object state) {
        return switch (state) {
            case String text -> 40L + text.length();
            case Collection<?> many -> 40L + 8L * many.size();
            case SharedState shared -> shared.ownBytes();
            case Map<?, ?> map -> 60L + 50L * map.size();
            default -> 24;
        };
    }
}
