package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.model.Model;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Proves a plain violation without trying any order, however late it comes. It follows the states that an object may have at each
/// moment, and allows more than can happen: an open operation may take effect any number of times. When an operation returns, only the
/// states that it may have led to remain. If none does, there is no order. Otherwise nothing is proved.
///
/// So an operation is judged by those around it, and the time is linear in the length of the history. It gives up on a model such as a
/// counter, whose states have no end if operations repeat.
public final class PossibleStates implements Resumable {
    /// Stands for the engine in a result whose evidence comes from here or from [SumBounds], and so is not a core.
    public static final String NAME = "possible-states";

    /// The proofs that try no order.
    static final List<Turns.Starter> PROOFS = List.of(PossibleStates::new, SumBounds::new);

    private static final int MAX_LIVE_STATES = 1024;
    private static final int MAX_STATES_NAMED = 5;
    private static final int BYTES_PER_STATE = 100;

    /// What is known of a state.
    private static final class State {
        final int number;

        /// The slots of the open operations that may have taken effect on the way to it.
        final BitSet after = new BitSet();

        /// The transitions from this state to others by the open operations. They are listed when the state is expanded.
        final List<Edge> edges = new ArrayList<>();

        boolean isExpanded;
        boolean isLive;
        boolean isQueued;

        /// The operation that last made it possible, and the one whose return last ruled it out; -1 for none.
        int enteredBy = -1;

        int droppedBy = -1;

        State(int number) {
            this.number = number;
        }
    }

    /// @param slot that of the operation; -1 for an optional one
    private record Edge(State to, int operation, int slot) {}

    private final Part part;
    private final Model<?> model;
    private final Budget budget;
    private final Transitions<?> transitions;
    private final int[] byReturn;
    private int invoked;
    private int returned;

    private final List<@Nullable State> states = new ArrayList<>();
    private final List<State> live = new ArrayList<>();
    private final Deque<State> changed = new ArrayDeque<>();

    /// The open required operation in each slot, or -1; and one optional operation of each kind, which stay open.
    private final Ints slots = new Ints();

    private final Ints optional = new Ints();
    private final BitSet optionalKinds = new BitSet();

    PossibleStates(Part part, Model<?> model, Budget budget) {
        this.part = part;
        this.model = model;
        this.budget = budget;
        transitions = new Transitions<>(part, model, budget);
        byReturn =
                Part.sorted(
                        IntStream.range(0, part.size()).filter(part::required), part::returnRank);
        State initial = lookUp(0);
        initial.isLive = true;
        live.add(initial);
    }

    /// Whether these operations of a history are the evidence that this proof or that of [SumBounds] gives for their part.
    ///
    /// @throws Exhausted if the budget is used up
    public static boolean confirms(History history, Model<?> model, int[] evidence, Budget budget) {
        return evidence.length > 0
                && Arrays.stream(Part.split(history, model, budget))
                        .filter(part -> part.place(evidence[0]) >= 0)
                        .flatMap(part ->
                                PROOFS.stream()
                                        .map(proof -> proof.start(part, model, budget).finish()))
                        .anyMatch(decision ->
                                decision instanceof Decision.NotLinearizable violated
                                        && Arrays.equals(violated.core(), evidence));
    }

    @Override
    public @Nullable Decision resume(long workLimit) {
        for (; returned < byReturn.length; returned++) {
            int returning = byReturn[returned];
            while (invoked < part.size() && part.invokeRank(invoked) < part.returnRank(returning)) {
                if (work() >= workLimit) {
                    return null;
                }
                if (!open(invoked++)) {
                    return new Decision.Unfit("too many states are possible");
                }
            }
            if (!close(returning)) {
                return describe(returning);
            }
        }
        return new Decision.Unfit("every operation fits a possible state");
    }

    /// Adds the states that are possible with one more operation. Returns false if they cannot all be listed.
    private boolean open(int operation) {
        int kind = transitions.kind(operation);
        int slot = -1;
        if (part.required(operation)) {
            slot = findSlot(-1);
            slots.set(slot, operation);
        } else if (transitions.readOnly(kind) || optionalKinds.get(kind)) {
            return true;
        } else {
            optionalKinds.set(kind);
            optional.add(operation);
        }
        for (int s = live.size() - 1; s >= 0; s--) {
            apply(live.get(s), operation, slot);
        }
        while (!changed.isEmpty() && live.size() <= MAX_LIVE_STATES) {
            State state = changed.removeFirst();
            state.isQueued = false;
            if (state.isExpanded) {
                budget.steps(state.edges.size());
                transitions.addWork(state.edges.size());
                state.edges.forEach(edge -> follow(state, edge));
            } else {
                expand(state);
            }
        }
        return changed.isEmpty();
    }

    private void expand(State state) {
        state.isExpanded = true;
        for (int s = 0; s < slots.size(); s++) {
            if (slots.get(s) >= 0) {
                apply(state, slots.get(s), s);
            }
        }
        for (int o = 0; o < optional.size(); o++) {
            apply(state, optional.get(o), -1);
        }
    }

    /// Returns the slot of an operation, or a free one for -1.
    private int findSlot(int operation) {
        for (int s = 0; s < slots.size(); s++) {
            if (slots.get(s) == operation) {
                return s;
            }
        }
        slots.add(operation);
        return slots.size() - 1;
    }

    private void apply(State from, int operation, int slot) {
        budget.step();
        int number = transitions.probe(from.number, transitions.kind(operation));
        if (number == Transitions.NONE) {
            return;
        }
        Edge edge = new Edge(lookUp(number), operation, slot);
        if (number != from.number) {
            from.edges.add(edge);
        }
        follow(from, edge);
    }

    private void follow(State from, Edge edge) {
        State to = edge.to;
        int known = to.isLive ? to.after.cardinality() : -1;
        if (!to.isLive) {
            to.isLive = true;
            to.enteredBy = edge.operation;
            live.add(to);
        }
        to.after.or(from.after);
        if (edge.slot >= 0) {
            to.after.set(edge.slot);
        }
        if (to.after.cardinality() > known && !to.isQueued) {
            to.isQueued = true;
            changed.addLast(to);
        }
    }

    private State lookUp(int number) {
        while (states.size() <= number) {
            states.add(null);
        }
        State state = states.get(number);
        if (state == null) {
            budget.take(BYTES_PER_STATE);
            state = new State(number);
            states.set(number, state);
        }
        return state;
    }

    /// Keeps only the states that may come after an operation that returns. Returns false if there is none.
    private boolean close(int operation) {
        int slot = findSlot(operation);
        if (live.stream().noneMatch(state -> state.after.get(slot))) {
            return false;
        }
        slots.set(slot, -1);
        for (State state : live) {
            if (state.after.get(slot)) {
                state.after.clear(slot);
                state.edges.removeIf(edge -> edge.slot == slot);
            } else {
                state.after.clear();
                state.edges.clear();
                state.isExpanded = false;
                state.isLive = false;
                state.droppedBy = operation;
            }
        }
        live.removeIf(state -> !state.isLive);
        return true;
    }

    /// Names the operation without a state, the last state in which it would have fitted, and what began and ended that state.
    private Decision describe(int misfit) {
        State missed = null;
        for (State state : states) {
            budget.step();
            if (state != null
                    && state.droppedBy >= 0
                    && !state.isLive
                    && (missed == null
                            || part.returnRank(state.droppedBy) > part.returnRank(missed.droppedBy))
                    && transitions.probe(state.number, transitions.kind(misfit))
                            != Transitions.NONE) {
                missed = state;
            }
        }
        List<String> names = live.stream().map(state -> name(state, misfit)).sorted().toList();
        String sentence =
                "%s fits no state that is possible at its time (%s)"
                        .formatted(
                                part.words(misfit),
                                Descriptions.firstOf(names, MAX_STATES_NAMED, ", "));
        if (missed == null) {
            return part.violated(sentence, misfit);
        }
        IntStream evidence =
                IntStream.of(missed.enteredBy, missed.droppedBy, misfit).filter(i -> i >= 0);
        return part.violated(
                "%s; the state %s was no longer possible after %s"
                        .formatted(sentence, name(missed, misfit), part.words(missed.droppedBy)),
                evidence.sorted().distinct().toArray());
    }

    private String name(State state, int place) {
        return Descriptions.state(
                part.history(), part.operation(place), model, transitions.state(state.number));
    }

    @Override
    public long work() {
        return transitions.work();
    }

    @Override
    public int furthestRank() {
        return -1;
    }

    @Override
    public Decision.Progress progress() {
        return Decision.Progress.NONE;
    }
}
