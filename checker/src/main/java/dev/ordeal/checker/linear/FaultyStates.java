package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The states that an object would have if it lagged behind an order of calls, or had lost some of them. It only calls the model's step
/// function. If that throws in such a state, which its author need not have foreseen, the call does not fit there.
///
/// @param <S> the model's state
final class FaultyStates<S> {
    /// A gap may begin at each of so many latest changes. The work is cubic in this number.
    private static final int MAX_GAP_STARTS = 40;

    /// A gap that begins at the first change, as after a loss of the whole state, may end at each of so many latest changes.
    private static final int MAX_GAP_ENDS = 300;

    /// So many of the latest calls that are not in the order may have happened too. Each can double the number of states.
    private static final int MAX_PENDING = 5;

    private final Model<S> model;
    private final Budget budget;

    /// The calls of the order that changed the state.
    private final List<Call> changes = new ArrayList<>();

    /// The state before each of those changes, and after the last.
    private final List<S> states = new ArrayList<>();

    private final List<Call> pending;
    private final Map<String, Boolean> changesStateByOperation = new HashMap<>();

    /// @param order calls that the model accepts one after the other
    /// @param open calls that had begun at the end of that order, but are not in it
    FaultyStates(Model<S> model, List<Call> order, List<Call> open, Budget budget) {
        this.model = model;
        this.budget = budget;
        states.add(model.initial());
        for (Call call : order) {
            S next = step(states.getLast(), call).orElse(states.getLast());
            if (!next.equals(states.getLast())) {
                changes.add(call);
                states.add(next);
            }
        }
        List<Call> openChanges = open.stream().filter(call -> !isObservation(call)).toList();
        pending =
                openChanges.subList(
                        Math.max(0, openChanges.size() - MAX_PENDING), openChanges.size());
    }

    /// Whether a call only looks at the state: it was refused, or its operation would change none of the states of the order.
    boolean isObservation(Call call) {
        return !call.mayHaveHappened()
                || model.readOnly(call)
                || !changesStateByOperation.computeIfAbsent(
                        call.f(),
                        f -> states.stream().anyMatch(state -> !apply(state, call).equals(state)));
    }

    boolean fitsLastState(Call call) {
        return step(states.getLast(), call).isPresent();
    }

    /// Whether a call fits into a state that the order has passed through.
    boolean fitsEarlierState(Call call) {
        return fitsAny(states, call);
    }

    /// Whether a call fits into a state that results if some consecutive changes are left out of the order.
    boolean fitsStateWithGap(Call call) {
        Set<S> afterGap = new LinkedHashSet<>();
        int firstStart = Math.max(0, changes.size() - MAX_GAP_STARTS);
        for (int end = Math.max(1, changes.size() - MAX_GAP_ENDS); end < changes.size(); end++) {
            afterGap.add(model.initial());
            afterGap.addAll(states.subList(Math.min(firstStart, end), end));
            afterGap = applyToAll(afterGap, changes.get(end));
        }
        return fitsAny(afterGap, call);
    }

    /// Whether a call fits the last state, perhaps after the open changes, but none of the earlier ones that a wrong answer fits.
    boolean needsLastState(Call call, Call wrong) {
        return fitsAny(List.of(states.getLast()), call)
                && !fitsAny(
                        states.stream().filter(state -> step(state, wrong).isPresent()).toList(),
                        call);
    }

    private boolean fitsAny(Collection<S> candidates, Call call) {
        Set<S> possible = new LinkedHashSet<>(candidates);
        for (Call change : pending) {
            possible.addAll(applyToAll(possible, change));
        }
        return possible.stream().anyMatch(state -> step(state, call).isPresent());
    }

    /// Returns a variant of the model that never throws, and accepts any result of the named operations.
    Model<S> leniently(Predicate<String> ignoresResultOf) {
        return new Model<>() {
            @Override
            public String name() {
                return model.name();
            }

            @Override
            public S initial() {
                return model.initial();
            }

            @Override
            public Optional<S> step(S state, Call call) {
                return ignoresResultOf.test(call.f())
                        ? Optional.of(apply(state, call))
                        : FaultyStates.this.step(state, call);
            }

            @Override
            public boolean readOnly(Call call) {
                return model.readOnly(call);
            }
        };
    }

    private Set<S> applyToAll(Set<S> before, Call change) {
        Set<S> after = new LinkedHashSet<>();
        before.forEach(state -> after.add(apply(state, change)));
        return after;
    }

    /// Returns the state after a call with whatever result it has there. One that is refused there changes nothing.
    private S apply(S state, Call call) {
        Call unanswered =
                new Call(
                        call.f(),
                        call.key(),
                        call.argument(),
                        new Result.Unknown(),
                        Outcome.UNKNOWN);
        return step(state, unanswered).orElse(state);
    }

    private Optional<S> step(S state, Call call) {
        budget.step();
        try {
            return model.step(state, call);
        } catch (RuntimeException | AssertionError e) {
            return Optional.empty();
        }
    }
}
