package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import java.util.Optional;

/// A register whose changes return the previous value: `write`, `swap` and `get-and-set`; also `read` and `cas`. A change without a
/// result, or with an unknown outcome, says nothing about the previous value.
@Knows(
        reads = "read",
        writes = "write swap get-and-set",
        refusable = "cas",
        also = {Also.READ, Also.CAS, "write: put set", "get-and-set: getset exchange"},
        replies = "VALUE: write")
public record GetAndSet(String name, Object initial) implements OwnModel<Object> {
    @Override
    public Optional<Model<?>> startingWith(Object value, String named) {
        return Optional.of(new GetAndSet(named, value));
    }

    @Override
    public Optional<Object> step(Object state, Call call) {
        return switch (call.f()) {
            case "read" -> only(call.couldSee(state), state);
            case "write", "swap", "get-and-set" -> only(call.couldSee(state), call.argument());
            case "cas" -> OwnModel.cas(state, call);
            default -> throw new UnknownOperationException(this, call.f());
        };
    }
}
