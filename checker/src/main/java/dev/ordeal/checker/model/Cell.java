package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import dev.ordeal.checker.history.Result;
import java.util.Map;
import java.util.Optional;

/// One value that operations read, replace, and compare and set: what registers and the keys of stores have in common.
///
/// Two operations are for answers that fit two states. `read-or-absent` found its answer or nothing. `cas-or-same` swapped, or found
/// its new value there.
interface Cell extends OwnModel<Object> {
    Map<String, Access> ACCESSES =
            Map.ofEntries(
                    Map.entry("get", Access.READ),
                    Map.entry("read", Access.READ),
                    Map.entry("put", Access.WRITE),
                    Map.entry("write", Access.WRITE),
                    Map.entry("cas", Access.CAS));

    @Override
    default Optional<Object> step(Object state, Call call) {
        return switch (call.f()) {
            case "get", "read" -> only(call.couldSee(state, this::holds), state);
            case "put", "write" -> Optional.of(call.argument());
            case "cas" -> OwnModel.cas(state, call, this::holds);
            case "read-or-absent" ->
                    only(state.equals(deleted()) || call.couldSee(state, this::holds), state);
            case "cas-or-same" ->
                    only(
                            holds(state, call.expected()) || holds(state, call.replacement()),
                            call.replacement());
            case "exists" -> only(call.couldSee(!state.equals(deleted())), state);
            case "delete-if-present" -> only(call.couldSee(!state.equals(deleted())), deleted());
            case "get-and-delete" -> only(call.couldSee(state, this::holds), deleted());
            default -> changed(state, call);
        };
    }

    /// Whether a value that a client saw or expects is the one in this state.
    default boolean holds(Object state, Object value) {
        return state.equals(value);
    }

    /// The value after one of the other operations.
    default Optional<Object> changed(Object state, Call call) {
        throw new UnknownOperationException(this, call.f());
    }

    /// The value of a deleted key.
    default Object deleted() {
        return Absent.ABSENT;
    }

    /// Whether appends turn a value into a later one, or it is that already.
    default boolean growsTo(Object state, Object later) {
        return state.equals(later);
    }

    /// Only appends need no rescue.
    @Override
    default boolean leadsTo(Object state, Call goal) {
        return switch (goal.f()) {
            case "get", "read" ->
                    !(goal.result() instanceof Result.Value(Object seen)) || growsTo(state, seen);
            case "cas" -> !goal.mayHaveHappened() || growsTo(state, goal.expected());
            default -> true;
        };
    }

    @Override
    default boolean rescues(Call call, Call goal) {
        return switch (call.f()) {
            case "get", "read", "exists", "append" -> false;
            case "put", "write" -> leadsTo(call.argument(), goal);
            case "cas" -> call.mayHaveHappened() && leadsTo(call.replacement(), goal);
            case "delete", "delete-if-present", "get-and-delete" -> leadsTo(deleted(), goal);
            default -> true;
        };
    }

    @Override
    default boolean blind(Call call) {
        return switch (call.f()) {
            case "put", "write", "delete" -> true;
            default -> false;
        };
    }

    @Override
    default Map<String, Access> accesses() {
        return ACCESSES;
    }
}
