package dev.ordeal.checker.model;

import java.util.Optional;

/// A register with `read`, `write` and `cas`. It is initially absent by default.
@Knows(
        reads = "read read-or-absent",
        writes = "write cas-or-same",
        refusable = "cas",
        also = {Also.READ, Also.WRITE, Also.CAS})
public record Register(String name, Object initial) implements Cell {
    public Register(String name) {
        this(name, Absent.ABSENT);
    }

    @Override
    public Optional<Model<?>> startingWith(Object value, String named) {
        return Optional.of(new Register(named, value));
    }

    /// Nothing changes the value without a rescue, so a refused compare-and-set must fit too.
    @Override
    public boolean leadsTo(Object state, Call goal) {
        return goal.mayHaveHappened()
                ? Cell.super.leadsTo(state, goal)
                : OwnModel.cas(state, goal).isPresent();
    }
}
