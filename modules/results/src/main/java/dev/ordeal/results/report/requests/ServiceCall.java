package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.report.timeline.TriggerEvent;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.trace.Span;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A request to a service, with its response.
///
/// @param name the same for all calls of a kind, such as `UPDATE box_event`
/// @param reply null if the service wrote none
/// @param operation the index of the operation that it serves; negative if that is unknown
/// @param isGuess whether that operation was inferred from values and times
/// @param span null if no decoder knows its protocol
public record ServiceCall(
        Connection connection,
        String name,
        String request,
        long sentNanos,
        @Nullable Reply reply,
        int operation,
        boolean isGuess,
        @Nullable Span span) {
    private static final long SLOW_NANOS = 400_000_000;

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
                // A poll whose response was lost has been waiting since it was sent.
                exchange.receivedNanos() == null ? exchange.sentNanos() : exchange.atNanos(),
                reply,
                span.operation(),
                span.isGuess(),
                span);
    }

    Optional<RecordedExchange> decoded() {
        return Optional.ofNullable(span).map(Span::exchange);
    }

    /// False if its protocol is not decoded.
    public boolean is(Predicate<RecordedExchange> property) {
        return span != null && property.test(span.exchange());
    }

    /// The calls of its transaction; only the call itself if it is in none.
    List<ServiceCall> transactionAmong(List<ServiceCall> calls) {
        return transaction() == 0
                ? List.of(this)
                : calls.stream().filter(call -> call.transaction() == transaction()).toList();
    }

    private int transaction() {
        return span == null ? 0 : span.exchange().access().transaction();
    }

    /// The thread that sent it; negative if the record does not tell.
    int thread() {
        return span == null ? -1 : span.exchange().steps().sent().thread();
    }

    /// The service with the table, key or path.
    String target() {
        return to() + " " + table();
    }

    /// The table, or the key or path without ids.
    String table() {
        return decoded().map(RecordedExchange::target).orElse("");
    }

    /// Whether it may read what another call writes. If the tables of a call were not recorded, only the one in its name counts.
    boolean readsFrom(ServiceCall write) {
        List<String> reads = decoded().map(exchange -> exchange.access().reads()).orElse(List.of());
        return to().equals(write.to())
                && (table().equals(write.table())
                        || write.is(exchange ->
                                exchange.access().writes().stream().anyMatch(reads::contains)));
    }

    /// The request and the response.
    String text() {
        return request + " " + response();
    }

    /// The request in about so many characters.
    String brief(int max) {
        return decoded()
                .map(exchange -> exchange.brief(max))
                .orElseGet(() -> Descriptions.cut(request.replaceAll("\\s+", " "), max));
    }

    /// When the service read it, as far as the record tells.
    long arrivedNanos() {
        return decoded()
                .map(exchange -> exchange.steps().read())
                .map(RecordedExchange.Step::nanos)
                .orElseGet(this::lastNanos);
    }

    /// False also if the decoder gave up before the response.
    boolean isUnanswered() {
        return answeredNanos() == Operation.NEVER && !is(exchange -> !exchange.isDecoded());
    }

    boolean isSlow() {
        return lastNanos() - sentNanos >= SLOW_NANOS;
    }

    boolean isToDisk() {
        return span == null && to().equals(DiskCalls.DISK);
    }

    /// When the service handled it; if it never did, when it was sent.
    long lastNanos() {
        return reply == null ? sentNanos : reply.writtenNanos;
    }

    /// Empty if there was none.
    String response() {
        return reply == null ? "" : reply.text;
    }

    long answeredNanos() {
        return reply == null ? Operation.NEVER : reply.receivedNanos;
    }

    public String from() {
        return connection.from;
    }

    public String to() {
        return connection.to;
    }

    /// Whether this sends the same request to the same service again.
    boolean repeats(ServiceCall earlier) {
        return sentNanos > earlier.sentNanos
                && to().equals(earlier.to())
                && request.equals(earlier.request);
    }

    /// Whether this call is the event of a trigger, on one of these nodes.
    boolean matches(TriggerEvent trigger, List<String> nodes) {
        if (trigger.isReply()) {
            return trigger.isReplyTo(name()) && nodes.contains(to());
        }
        return nodes.contains(from())
                && (trigger.isSendingOf(name())
                        || (isToDisk() && DiskCalls.isEvent(this, trigger.event())));
    }
}
