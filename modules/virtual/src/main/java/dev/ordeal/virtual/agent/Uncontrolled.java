package dev.ordeal.virtual.agent;

/// The tested code does what virtual time cannot control, so that the run would hang, or not repeat. The message names it.
public final class Uncontrolled extends RuntimeException {
    Uncontrolled(String message) {
        super(message);
    }
}
