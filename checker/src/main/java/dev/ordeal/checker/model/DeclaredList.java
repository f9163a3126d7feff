package dev.ordeal.checker.model;

import static dev.ordeal.checker.model.OwnModel.only;

import java.util.Optional;

/// A list with `declare` and `read`. It is initially absent. The first `declare` sets it, and later ones are refused as a mismatch.
@Knows(reads = "read", refusable = "declare", replies = "ELEMENTS: read")
public record DeclaredList(String name) implements OwnModel<Object> {
    @Override
    public Object initial() {
        return Absent.ABSENT;
    }

    @Override
    public Optional<Object> step(Object state, Call call) {
        boolean open = state == Absent.ABSENT;
        return switch (call.f()) {
            case "read" -> only(call.couldSee(state), state);
            case "declare" ->
                    call.mayHaveHappened()
                            ? only(open, call.argument())
                            : only(!open && call.couldSee(state), state);
            default -> throw new UnknownOperationException(this, call.f());
        };
    }
}
