package dev.ordeal.checker.failure;

import java.util.Objects;

/// What failed, and where, in terms that two runs with the same bug share. It has no line numbers, so moving code does not change it.
///
/// @param service empty if the system's services have no names
/// @param error its kind, such as `KeyError` or `exit code 139 (SIGSEGV)`
/// @param frame the function of the program's own code, or the test; empty if the output names none
/// @param message empty unless error and frame say too little
public record FailureSite(String service, String error, String frame, String message) {
    public FailureSite {
        Objects.requireNonNull(service);
        Objects.requireNonNull(error);
        Objects.requireNonNull(frame);
        Objects.requireNonNull(message);
    }

    public FailureSite in(String otherService) {
        return new FailureSite(otherService, error, frame, message);
    }

    /// `api: KeyError in load (store.py)`. This is part of the id of a bug, so the wording must not change.
    public String inWords() {
        return (service.isEmpty() ? "" : service + ": ")
                + error
                + (frame.isEmpty() ? "" : " in " + frame)
                + (message.isEmpty() ? "" : ": " + message);
    }
}
