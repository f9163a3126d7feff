package dev.ordeal.nemesis.client;

import dev.ordeal.checker.history.Responses;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// One process' connection to one node. It has one operation at a time and never repeats it.
public interface Connection extends AutoCloseable {
    /// The outcome of a [#repeat] whose client has sent nothing, because the system would not recognize the repetition.
    Completion NOT_REPEATED = new Completion.Unknown("not sent again");

    /// The name under which the nodes will record the next operation; empty if they do not record it.
    Optional<OperationId> identify(Operation operation);

    /// Whether its client has been opened. If not, the next [#call] opens it first, within its own timeout.
    default boolean isOpen() {
        return true;
    }

    /// Opens its client without blocking. Completes like [#call], but only with [Completion.Ok] or [Completion.Failed].
    default void open(Duration limit, Consumer<Completion> onCompletion) {
        onCompletion.accept(Completion.done());
    }

    /// Begins an operation without blocking. It completes exactly once, within the time-out (apart from scheduling), on any thread.
    void call(Operation operation, Duration timeout, Consumer<Completion> onCompletion);

    /// How the application has responded to the last [#call], which ends with this outcome.
    default Responses responses(Completion outcome) {
        return Responses.NONE;
    }

    /// Whether the last [#call] got [a response that its description cannot read][ResponseLog#noteUnreadable].
    default boolean hasUnreadableAnswer() {
        return false;
    }

    /// Sends a change of this process again, under its `first` name on another connection. Completes like [#call]. Returns false if nothing
    /// was sent, because the system would not recognize the repetition.
    default boolean repeat(
            Operation operation,
            OperationId first,
            Duration timeout,
            Consumer<Completion> onCompletion) {
        return false;
    }

    /// Closes the connection without blocking. An open operation completes as unknown, or not at all.
    @Override
    void close();
}
