package dev.ordeal.results.report;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.trace.Span;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A request of one service to another, with its response.
///
/// @param name the same for all calls of a kind, such as `UPDATE box_event`
/// @param reply null if the service wrote none
/// @param operation the index of the operation that it serves; negative if that is unknown
/// @param isGuess whether that operation was inferred from values and times
/// @param decoded null if no decoder knows its protocol
record ServiceCall(
        Connection connection,
        String name,
        String request,
        long sentNanos,
        @Nullable Reply reply,
        int operation,
        boolean isGuess,
        @Nullable RecordedExchange decoded) {
    record Connection(String from, int fromPort, String to) {}

    /// @param receivedNanos [Operation#NEVER] if it did not reach the caller
    record Reply(String text, long writtenNanos, long receivedNanos) {}

    static ServiceCall of(Span span) {
        RecordedExchange exchange = span.exchange();
        Long written = exchange.answeredNanos();
        Reply reply =
                written == null
                        ? null
                        : new Reply(
                                String.valueOf(exchange.response()),
                                written,
                                Objects.requireNonNullElse(
                                        exchange.receivedNanos(), Operation.NEVER));
        return new ServiceCall(
                new Connection(exchange.from(), exchange.fromPort(), exchange.to()),
                exchange.name(),
                exchange.request(),
                exchange.sentNanos(),
                reply,
                span.operation(),
                span.isGuess(),
                exchange);
    }

    boolean mayWrite() {
        return decoded == null || decoded.isWrite();
    }

    /// Empty if there was none.
    String response() {
        return reply == null ? "" : reply.text;
    }

    long handledNanos() {
        return reply == null ? Operation.NEVER : reply.writtenNanos;
    }

    long answeredNanos() {
        return reply == null ? Operation.NEVER : reply.receivedNanos;
    }

    String from() {
        return connection.from;
    }

    String to() {
        return connection.to;
    }

    /// Whether this sends the same request to the same service again.
    boolean repeats(ServiceCall earlier) {
        return sentNanos > earlier.sentNanos
                && to().equals(earlier.to())
                && request.equals(earlier.request);
    }
}
