package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Call;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.WatchedRegister;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/// Searches a watched register whose values repeat. The model's own state is the list of all changes, so a wrong order shows only at the
/// next watch, and no two orders merge. Here a state is only the last change, and how much of the longest watch has been written.
///
/// The first search assumes that the longest watch shows the changes from the very first one on, so only an order counts. The second
/// lets that watch begin anywhere and ignores the other watches, so only a violation counts.
final class LongestWatch {
    private static final long STEPS_PER_OPERATION = 2_000;

    /// @param last the last change; empty before the first
    /// @param matched the number of values of the longest watch that have been written in a row
    private record State(List<Object> last, int matched) {}

    /// The model of one search. [Model#of] would report a malformed call as a mistake of the model, and not of the history.
    private record Simplified(WatchedRegister whole, BiFunction<State, Call, Optional<State>> steps)
            implements Model<State> {
        @Override
        public String name() {
            return whole.name();
        }

        @Override
        public State initial() {
            return new State(List.of(), 0);
        }

        @Override
        public Optional<State> step(State state, Call call) {
            return steps.apply(state, call);
        }

        @Override
        public boolean readOnly(Call call) {
            return whole.readOnly(call);
        }
    }

    private final WatchedRegister model;
    private final List<?> longest;

    /// By the length of a prefix of the longest watch: the length of its longest proper suffix that is a prefix too (Knuth, Morris and
    /// Pratt 1977).
    private final int[] borders;

    private LongestWatch(WatchedRegister model, List<?> longest) {
        this.model = model;
        this.longest = longest;
        borders = new int[longest.size() + 1];
        for (int length = 2; length <= longest.size(); length++) {
            borders[length] = extendMatch(borders[length - 1], longest.get(length - 1));
        }
    }

    static Decision decide(Part part, WatchedRegister model, Budget budget) {
        List<?> longest = List.of();
        for (int i = 0; i < part.size(); i++) {
            budget.step();
            List<?> seen = part.required(i) ? listWatched(part.call(i)) : List.of();
            longest = seen.size() > longest.size() ? seen : longest;
        }
        LongestWatch watch = new LongestWatch(model, longest);
        Decision assumed = watch.search(part, watch::stepFromStart, budget);
        if (assumed instanceof Decision.Linearizable(int[] order)
                && Verifier.refute(part, model, order, budget).isEmpty()) {
            return assumed;
        }
        Decision relaxed = watch.search(part, watch::stepFromAnywhere, budget);
        return relaxed instanceof Decision.NotLinearizable
                ? relaxed
                : new Decision.Unfit("the longest watch does not show the order of the writes");
    }

    private Decision search(
            Part part, BiFunction<State, Call, Optional<State>> step, Budget budget) {
        Budget own = budget.part(STEPS_PER_OPERATION * part.size());
        return Linearizability.decide(part, new Simplified(model, step), Engines.SEARCH, own);
    }

    /// Returns the values that a watch has shown; none for another call.
    private static List<?> listWatched(Call call) {
        return call.f().equals("watch") && call.result() instanceof Result.Value(List<?> seen)
                ? seen
                : List.of();
    }

    private Optional<State> stepFromStart(State state, Call call) {
        List<?> seen = listWatched(call);
        if (!seen.isEmpty()) {
            boolean fits = Collections.indexOfSubList(longest.subList(0, state.matched), seen) >= 0;
            return fits ? Optional.of(state) : Optional.empty();
        }
        return stepRegister(state, call)
                .filter(next ->
                        state.matched == longest.size()
                                || next.matched == state.matched + 1
                                || !changes(state, call));
    }

    private Optional<State> stepFromAnywhere(State state, Call call) {
        List<?> seen = listWatched(call);
        if (!seen.isEmpty()) {
            boolean fits = state.matched == longest.size() || !seen.equals(longest);
            return fits ? Optional.of(state) : Optional.empty();
        }
        return stepRegister(state, call);
    }

    private boolean changes(State state, Call call) {
        return model.step(state.last, call).orElseThrow().size() > state.last.size();
    }

    /// Applies a call that shows no values. Returns the same state if the call changes nothing.
    private Optional<State> stepRegister(State state, Call call) {
        return model.step(state.last, call)
                .map(changes ->
                        changes.size() == state.last.size()
                                ? state
                                : new State(
                                        List.of(changes.getLast()),
                                        extendMatch(state.matched, changes.getLast())));
    }

    /// Returns how much of the longest watch matches after one more change. A complete match stays complete.
    private int extendMatch(int matched, Object value) {
        if (matched == longest.size()) {
            return matched;
        }
        int length = matched;
        while (length > 0 && !longest.get(length).equals(value)) {
            length = borders[length];
        }
        return longest.get(length).equals(value) ? length + 1 : 0;
    }
}
