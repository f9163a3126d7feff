package dev.ordeal.results.trace;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.RecordedExchange.Connection;
import dev.ordeal.results.record.RecordedExchanges;
import dev.ordeal.results.record.RecordedMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The requests of a run as trees: from an operation to its client's requests ([ClientLinks]), to the calls that services made for them
/// ([ServiceLinks]), and to background jobs ([JobLinks]).
public final class Traces {
    public static final Traces NONE = new Traces(List.of(), 0);

    private final List<Span> spans;
    private final long leftOut;
    private final Map<Integer, List<Span>> byOperation;
    private final Map<Connection, Boolean> isDecoded = new HashMap<>();

    private Traces(List<Span> spans, long leftOut) {
        this.spans = spans;
        this.leftOut = leftOut;
        byOperation =
                spans.stream()
                        .filter(span -> !span.exchange().isNoise())
                        .sorted(Comparator.comparingLong(span -> span.exchange().atNanos()))
                        .collect(Collectors.groupingBy(Span::operation));
        spans.forEach(span ->
                isDecoded.merge(
                        span.exchange().connection(),
                        span.exchange().isDecoded(),
                        Boolean::logicalAnd));
    }

    /// Traces the exchanges of a run.
    ///
    /// @param nodes all other machines are those of clients
    /// @param timeoutNanos how long a client works on an operation that never returns
    public static Traces of(
            RecordedExchanges recorded,
            History history,
            Collection<String> nodes,
            long timeoutNanos) {
        List<RecordedExchange> exchanges = recorded.all();
        Map<Integer, Link> roots = new HashMap<>();
        ClientLinks clients = new ClientLinks(history, timeoutNanos);
        for (RecordedExchange request : exchanges) {
            if (!nodes.contains(request.from()) && !request.isNoise()) {
                clients.operationOf(request).ifPresent(link -> roots.put(request.id(), link));
            }
        }
        Map<Integer, Link> parents = ServiceLinks.of(exchanges);
        JobLinks jobs = new JobLinks(spans(exchanges, roots, parents));
        for (RecordedExchange call : exchanges) {
            if (nodes.contains(call.from()) && !call.isNoise() && !parents.containsKey(call.id())) {
                jobs.parentOf(call).ifPresent(link -> parents.put(call.id(), link));
            }
        }
        return new Traces(spans(exchanges, roots, parents), recorded.leftOut());
    }

    private static List<Span> spans(
            List<RecordedExchange> exchanges,
            Map<Integer, Link> roots,
            Map<Integer, Link> parents) {
        Link none = new Link(-1, false);
        List<Span> spans = new ArrayList<>();
        for (RecordedExchange exchange : exchanges) {
            int root = exchange.id();
            int depth = 0;
            for (Link up = parents.get(root); up != null; up = parents.get(root)) {
                root = up.target();
                depth++;
            }
            Link parent = parents.getOrDefault(exchange.id(), none);
            Link operation = roots.getOrDefault(root, none);
            spans.add(
                    new Span(
                            exchange,
                            parent.target(),
                            operation.target(),
                            depth,
                            (depth == 0 ? operation : parent).isGuess()));
        }
        return List.copyOf(spans);
    }

    /// In the order in which they were sent. The id of an exchange is its index here.
    public List<Span> all() {
        return spans;
    }

    /// By time, without handshakes and polling.
    public List<Span> of(Operation operation) {
        return byOperation.getOrDefault(operation.index(), List.of());
    }

    /// Whether a proxy made this call to pass its request on.
    public boolean isForwarded(Span span) {
        return span.parent() >= 0
                && ServiceLinks.forwards(span.exchange(), spans.get(span.parent()).exchange());
    }

    /// Whether a background job made this call.
    public boolean isOfJob(Span span) {
        return span.parent() >= 0
                && !spans.get(span.parent()).exchange().to().equals(span.exchange().from());
    }

    /// Whether the connection of a message is decoded, so that its exchanges can be shown instead.
    public boolean covers(RecordedMessage message) {
        return isDecoded.getOrDefault(
                        new Connection(
                                message.from(), message.fromPort(), message.to(), message.toPort()),
                        false)
                || isDecoded.getOrDefault(
                        new Connection(
                                message.to(), message.toPort(), message.from(), message.fromPort()),
                        false);
    }

    /// How many requests the record lacks.
    public long leftOut() {
        return leftOut;
    }
}
