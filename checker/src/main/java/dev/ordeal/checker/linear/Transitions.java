package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.model.Access;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.SharedState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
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

    private static final int MOST_ASKED_IF_ENLARGED = 1 << 16;

    /// The [work][#work] of a call of the model with a small state, and of looking up a configuration in a large table.
    private static final int STEP_WORK = 10;

    static final int MEMO_WORK = 10;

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
    private int mostAsked = MOST_ASKED;

    /// The kinds for which the model has been asked whether they are read-only, and those that are.
    private final BitSet classified = new BitSet();

    private final BitSet readOnly = new BitSet();

    /// The [families][CallKinds#family] of which a call has changed a state.
    private final BitSet changing = new BitSet();

    private boolean knowsDeadEnds;
    private long work;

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
        if (!classified.get(kind)) {
            classified.set(kind);
            readOnly.set(kind, model.readOnly(calls.call(kind)));
        }
        return readOnly.get(kind);
    }

    /// Guesses whether this kind of call only reads, because no call with the same operation and outcome has changed a state so far.
    boolean seemsReadOnly(int kind) {
        return !changing.get(calls.family(kind));
    }

    int family(int kind) {
        return calls.family(kind);
    }

    /// Whether the model has said of any state that it does not [lead][Model#leadsTo] to a call.
    boolean knowsDeadEnds() {
        return knowsDeadEnds;
    }

    /// A deterministic measure of the time that a search has taken. The unit is one look-up in this table, about 10 ns.
    long work() {
        return work;
    }

    void addWork(int units) {
        work += units;
    }

    /// Keeps more entries, for a search that works on many states at once.
    void enlargeCache() {
        mostAsked = MOST_ASKED_IF_ENLARGED;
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
        work++;
        int known = known(state, kind);
        return known > 0 ? known - 2 : known == NEVER_FITS ? NONE : ask(state, kind);
    }

    /// As [#next], for a call that may never meet this state in any order. A model need not expect that, so its exception counts as a
    /// refusal.
    int probe(int state, int kind) {
        try {
            return next(state, kind);
        } catch (Exhausted e) {
            throw e;
        } catch (RuntimeException | AssertionError e) {
            work += 100 * STEP_WORK;
            return NONE;
        }
    }

    /// Whether a call is impossible in a state, and remains so until another call [rescues][#rescues] the state.
    boolean neverFits(int state, int kind) {
        // With many kinds, the state after a call that is far ahead would never be used.
        if (known(state, kind) == 0 && (fewKinds || !leadsTo(state, kind))) {
            var _ = ask(state, kind);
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
        work += STEP_WORK + weight(from) / 32;
        if (next != NONE && next != state) {
            work += STEP_WORK;
            changing.set(calls.family(kind));
        }
        if (next != NONE && next != state && readOnly(kind)) {
            throw new IllegalStateException(
                    "the model %s says that %s changes nothing, but it changed %s to %s"
                            .formatted(model.name(), call, from, to));
        }
        int entry = next != NONE || model.leadsTo(from, call) ? next + 2 : NEVER_FITS;
        knowsDeadEnds |= entry == NEVER_FITS;
        if (fewKinds) {
            rows[state][kind] = entry;
        } else {
            if (asked.size() == mostAsked) {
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
