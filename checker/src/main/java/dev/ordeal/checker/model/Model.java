package dev.ordeal.checker.model;

import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.Vocabulary;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/// A sequential object: it defines the behaviour when operations come one after the other. States must be immutable and have
/// `equals` and `hashCode`. Implementations are pure, so they can be called by any thread, any number of times.
///
/// @param <S> the state
public interface Model<S> {
    /// Creates a model from its initial state and a step function. Each key has a state of its own.
    ///
    /// ```java
    /// Model<Long> tickets = Model.of("tickets", 0L, (next, call) ->
    ///         call.couldAnswer(next) ? Optional.of(next + 1) : Optional.empty());
    /// ```
    ///
    /// @param step returns the state after a call, or nothing if the call cannot have its result in the given state; see [#step]
    static <S> StepModel<S> of(String name, S initial, BiFunction<S, Call, Optional<S>> step) {
        return StepModel.create(name, initial, step);
    }

    /// Creates a model in which a call may lead to several states, such as a cache that may drop an entry at any time. The history is
    /// linearizable if some choice among them explains it.
    ///
    /// @param step returns all states that are possible after a call; none if the call cannot have its result in the given state
    static <S> StepModel<Set<S>> nondeterministic(
            String name, S initial, BiFunction<S, Call, ? extends Collection<S>> step) {
        return StepModel.createNondeterministic(name, initial, step);
    }

    /// The name on the command line: `cas-register`.
    String name();

    /// The state before the first operation.
    S initial();

    /// The same model with another initial state, in the form of a [Call]'s values, and another name; empty if it has only one state.
    default Optional<Model<?>> startingWith(Object value, String named) {
        return Optional.empty();
    }

    /// Whether users must choose the initial state, because there is no usual one.
    default boolean needsInitial() {
        return false;
    }

    /// The state after a call; empty if the object cannot give this response in this state. A call with an unknown outcome is
    /// treated as if it happened; if it would change nothing, the result may be the same state or empty.
    Optional<S> step(S state, Call call);

    /// The operations that this model knows, for a check before the search; empty if it does not list them.
    default List<OperationKind> operations() {
        return List.of();
    }

    /// What people also call these operations, each with its name here: `set` for `put`. Readers of histories replace them.
    default Map<String, String> synonyms() {
        return Map.of();
    }

    /// Whether this model takes each request and response of a file as it is, as a model of Porcupine does. The
    /// [argument][Call#argument] of a call is then a map with all fields of the request, under the file's own names, and its
    /// [result][Call#result] is the whole response. Otherwise the argument is only the value, and a check is undecided if the
    /// requests have further fields that may matter.
    default boolean takesWholeCalls() {
        return false;
    }

    /// What readers of histories must know of this model.
    default Vocabulary vocabulary() {
        Map<String, Denial> denials = new HashMap<>();
        operations().forEach(kind -> denials.put(kind.f(), kind.denial()));
        return new Vocabulary(denials, synonyms(), Map.of(), List.of(), takesWholeCalls());
    }

    /// Whether a call never changes any state, whatever its response: a read, or a compare-and-set that did not match. The search
    /// places such calls as soon as they fit. False is always safe.
    default boolean readOnly(Call call) {
        return false;
    }

    /// Whether a call that is not [read-only][#readOnly] changes neither this state, in which it fits, nor any that can follow it. False is
    /// always safe.
    default boolean readOnlyFrom(S state, Call call) {
        return false;
    }

    /// Whether a call may fit in a later state that follows from this one by calls that do not [rescue][#rescues] it. The search
    /// abandons a state if a required call can never fit. True is always safe; false for a state in which the call fits is an
    /// error.
    default boolean leadsTo(S state, Call goal) {
        return true;
    }

    /// Whether a call can turn a state that does not [lead][#leadsTo] to another call into one that does. True is always safe;
    /// false is a promise for all states in which the call fits.
    default boolean rescues(Call call, Call goal) {
        return true;
    }

    /// Whether a call is independent of the state: it fits in every state, and if it [rescues][#rescues] a state, the result is
    /// always the same. The search merges states that lead to no other call. False is always safe.
    default boolean blind(Call call) {
        return false;
    }

    /// Whether operations on different keys are independent, so that each key can be judged by itself.
    default boolean byKey() {
        return true;
    }

    /// The keys that a call names, where the state is made of values by key that are independent of each other, and one call may
    /// name several: whether it fits, and what it changes, is a matter of these alone. Keys that no call names together with others are judged
    /// apart. Empty when it may depend on the whole state, which is always safe; not asked of models [by key][#byKey].
    default Optional<Set<Object>> keys(Call call) {
        return Optional.empty();
    }

    /// What a call reads and writes, where the state is a map with a value for each key: it fits exactly in the states with these values.
    /// Empty if the state is something else, which is always safe.
    default Optional<Footprint> footprint(Call call) {
        return Optional.empty();
    }

    /// The operations that are reads, writes and compare-and-sets of one register for each key, with the initial value [#initial].
    /// A history with only these, and with unique written values, is judged without a search.
    default Map<String, Access> accesses() {
        return Map.of();
    }
}
