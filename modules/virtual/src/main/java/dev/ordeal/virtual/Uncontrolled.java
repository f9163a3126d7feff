package dev.ordeal.virtual;

/// The earlier name of [dev.ordeal.virtual.agent.Uncontrolled].
public final class Uncontrolled extends RuntimeException {
    Uncontrolled(RuntimeException current) {
        super(current.getMessage(), current);
    }
}
