package dev.ordeal.checker.failure;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What failed, and where, in terms that two runs with the same bug share. It has no line numbers, so moving code does not change it.
///
/// @param service empty if the system's services have no names
/// @param error its kind, such as `KeyError` or `exit code 139 (SIGSEGV)`
/// @param frame the function of the program's own code, or the test; empty if the output names none
/// @param message empty unless error and frame say too little
/// @param alias for a native crash, the less exact site that the last lines of the log give. Stored bug ids may name the crash by it
public record FailureSite(
        String service,
        String error,
        String frame,
        String message,
        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
                @Nullable FailureSite alias) {
    public FailureSite {
        Objects.requireNonNull(service);
        Objects.requireNonNull(error);
        Objects.requireNonNull(frame);
        Objects.requireNonNull(message);
    }

    /// A site without an alias.
    public FailureSite(String service, String error, String frame, String message) {
        this(service, error, frame, message, null);
    }

    public FailureSite in(String otherService) {
        return new FailureSite(
                otherService, error, frame, message, alias == null ? null : alias.in(otherService));
    }

    /// Returns this site with an alias, unless the two are equal.
    public FailureSite withAlias(FailureSite other) {
        return equals(other) ? this : new FailureSite(service, error, frame, message, other);
    }

    /// `api: KeyError in load (store.py)`. This is part of the id of a bug, so the wording must not change.
    public String inWords() {
        return (service.isEmpty() ? "" : service + ": ")
                + error
                + (frame.isEmpty() ? "" : " in " + frame)
                + (message.isEmpty() ? "" : ": " + message);
    }
}
