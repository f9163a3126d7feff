package dev.ordeal.virtual.world;

/// A failure of the simulated network. Programs in Java get the JDK's own exceptions instead, because they tell failures apart by class.
public final class CodedException extends Exception {
    public final ErrorCode code;

    CodedException(ErrorCode code) {
        super(code.message, null, false, false);
        this.code = code;
    }
}
