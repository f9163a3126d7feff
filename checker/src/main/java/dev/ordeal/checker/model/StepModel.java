package dev.ordeal.checker.model;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/// A model that consists of an initial state and a step function. [Model#of] and [Model#nondeterministic] create it. It is immutable:
/// each option returns another model.
///
/// @param <S> the state
public final class StepModel<S> implements Model<S> {
    private final String name;
    private final S initial;
    private final BiFunction<S, Call, Optional<S>> step;
    private final Set<String> reads;
    private final boolean byKey;
    private final boolean takesWholeCalls;

    private StepModel(
            String name,
            S initial,
            BiFunction<S, Call, Optional<S>> step,
            Set<String> reads,
            boolean byKey,
            boolean takesWholeCalls) {
        this.name = name;
        this.initial = initial;
        this.step = step;
        this.reads = reads;
        this.byKey = byKey;
        this.takesWholeCalls = takesWholeCalls;
    }

    static <S> StepModel<S> create(String name, S initial, BiFunction<S, Call, Optional<S>> step) {
        requireState(initial);
        return new StepModel<>(
                name,
                initial,
                (state, call) -> applyGuarded(name, step, state, call),
                Set.of("read", "get"),
                /* byKey= */ true,
                /* takesWholeCalls= */ false);
    }

    /// The state of the result is the set of all states that the object may have, as in Porcupine.
    static <S> StepModel<Set<S>> createNondeterministic(
            String name, S initial, BiFunction<S, Call, ? extends Collection<S>> step) {
        requireState(initial);
        return new StepModel<>(
                name,
                Set.of(initial),
                (states, call) -> {
                    Set<S> next = new LinkedHashSet<>();
                    states.forEach(state -> next.addAll(applyGuarded(name, step, state, call)));
                    return next.isEmpty()
                            ? Optional.empty()
                            : Optional.of(Collections.unmodifiableSet(next));
                },
                // A read rules out states, so it changes the set.
                Set.of(),
                /* byKey= */ true,
                /* takesWholeCalls= */ false);
    }

    private static void requireState(Object initial) {
        Objects.requireNonNull(initial, "a state cannot be null: use Absent.ABSENT, or a record");
    }

    /// Calls the user's function. A step that changes its state in place would make verdicts wrong either way, since the search
    /// returns to earlier states.
    private static <S, R> R applyGuarded(
            String name, BiFunction<S, Call, R> step, S state, Call call) {
        int hashBefore = state.hashCode();
        R next;
        try {
            next = Objects.requireNonNull(step.apply(state, call), "the step returned null");
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    "the model %s failed at %s in the state %s: %s".formatted(name, call, state, e),
                    e);
        }
        if (state.hashCode() != hashBefore) {
            throw new IllegalStateException(
                    "the model %s changed its state in place at %s: return a changed copy"
                            .formatted(name, call));
        }
        return next;
    }

    /// Returns a model with one state for all keys, for operations that involve several. By default, each key has a state of its own.
    public StepModel<S> acrossKeys() {
        return new StepModel<>(name, initial, step, reads, /* byKey= */ false, takesWholeCalls);
    }

    /// Returns a model in which these operations never change the state, which makes the check faster. For [Model#of], `read` and
    /// `get` are such operations already.
    public StepModel<S> withReads(String... operations) {
        Set<String> all = new HashSet<>(reads);
        all.addAll(List.of(operations));
        return new StepModel<>(name, initial, step, Set.copyOf(all), byKey, takesWholeCalls);
    }

    /// Returns a model that gets the requests and responses of another tool's file [as they are][Model#takesWholeCalls].
    public StepModel<S> withWholeCalls() {
        return new StepModel<>(name, initial, step, reads, byKey, /* takesWholeCalls= */ true);
    }

    /// The name that verdicts use.
    @Override
    public String name() {
        return name;
    }

    /// The state before the first operation.
    @Override
    public S initial() {
        return initial;
    }

    /// Applies the step function.
    ///
    /// @throws IllegalStateException if it throws, returns null, changes the given state in place, or lets a read change the state
    @Override
    public Optional<S> step(S state, Call call) {
        Optional<S> next = step.apply(state, call);
        if (readOnly(call) && next.isPresent() && !next.get().equals(state)) {
            throw new IllegalStateException(
                    "in the model %s, %s changes the state from %s to %s. If it may, give the operation another name than that of a read"
                            .formatted(name, call, state, next.get()));
        }
        return next;
    }

    /// Whether the call is one of the [reads][#withReads].
    @Override
    public boolean readOnly(Call call) {
        return reads.contains(call.f());
    }

    /// True, unless the model is [across keys][#acrossKeys].
    @Override
    public boolean byKey() {
        return byKey;
    }

    /// False, unless the model is [with whole calls][#withWholeCalls].
    @Override
    public boolean takesWholeCalls() {
        return takesWholeCalls;
    }
}
