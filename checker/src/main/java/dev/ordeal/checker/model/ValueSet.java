package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// A set with `add`, `remove` and `contains` of an element, and `read` of all elements in any order. If `add` and `remove` return a
/// Boolean, it says whether they changed the set; `contains` always returns one. A `read` has no element twice.
@Knows(
        reads = "read",
        asks = "contains",
        writes = "add remove",
        observes = true,
        also = {
            "read: get members smembers list all",
            "contains: has exists includes is-member sismember",
            "add: insert put sadd",
            "remove: delete del rm srem discard"
        },
        replies = {"ELEMENTS: read", "SUCCESS: add"})
public record ValueSet(String name) implements OwnModel<Set<Object>> {
    @Override
    public Set<Object> initial() {
        return SharedSet.empty();
    }

    @Override
    public Optional<Set<Object>> step(Set<Object> state, Call call) {
        return switch (call.f()) {
            case "add" ->
                    only(answers(state, call, true), SharedSet.of(state).with(call.argument()));
            case "remove" ->
                    only(answers(state, call, false), SharedSet.of(state).without(call.argument()));
            case "contains" -> only(call.couldSee(state.contains(call.argument())), state);
            case "read" -> only(reads(state, call), state);
            default -> throw new UnknownOperationException(this, call.f());
        };
    }

    /// Whether a change could answer this: nothing, its argument, or whether the set was another one before.
    private static boolean answers(Set<Object> state, Call call, boolean adds) {
        return call.couldSee(Absent.ABSENT)
                || call.couldSee(call.argument())
                || call.couldSee(state.contains(call.argument()) != adds);
    }

    private static boolean reads(Set<Object> state, Call call) {
        return call.result() instanceof Result.Value(Collection<?> seen)
                ? seen.size() == state.size() && new HashSet<>(seen).equals(state)
                : call.result() instanceof Result.Unknown
                        || (state.isEmpty() && call.couldSee(Absent.ABSENT));
    }
}
