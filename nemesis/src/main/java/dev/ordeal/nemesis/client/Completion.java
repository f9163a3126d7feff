package dev.ordeal.nemesis.client;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Result;
import org.jspecify.annotations.Nullable;

/// The outcome of an operation, as far as its client knows it. It is [Unknown] unless the response is certain: if a time-out
/// counted as a failure, a correct system could be accused, or a wrong one excused.
public sealed interface Completion {
    /// The operation happened, and this is what the client saw.
    ///
    /// @param seen the result of a read: a text, a list, or null for absent; [Result.Unknown] if the response has no value
    /// @param version the position of the operation in the system's own order, such as a log index or a revision (for a read: of
    /// the last change that it saw); [#NO_VERSION] if the system does not report it
    record Ok(Result seen, long version) implements Completion {}

    /// A condition was not met: a compare-and-set found another value, a declaration came second, or a transaction was rolled back
    /// because of another one. The operation had no effect.
    ///
    /// @param version the position in the system's own order at which the condition was tested; [#NO_VERSION] if the system does
    /// not report it
    record Refused(long version) implements Completion {}

    /// The operation certainly had no effect and never will.
    record Failed(String why) implements Completion {}

    /// The operation may have happened, or may still happen.
    record Unknown(String why) implements Completion {}

    /// The system does not report positions in its order.
    long NO_VERSION = History.NO_VERSION;

    /// The client saw a value; null: absent.
    static Completion saw(@Nullable Object value, long version) {
        return new Ok(new Result.Value(value), version);
    }

    static Completion saw(@Nullable Object value) {
        return saw(value, NO_VERSION);
    }

    /// A condition was not met, so the operation had no effect.
    static Completion refused() {
        return new Refused(NO_VERSION);
    }

    static Completion done() {
        return done(NO_VERSION);
    }

    /// The operation happened and has no result.
    static Completion done(long version) {
        return new Ok(new Result.Unknown(), version);
    }
}
