package dev.ordeal.results.trace;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.RecordedExchange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Two overlapping operations that got the same response to the same read, and then both wrote to what they had read.
public record Race(ReadThenWrite first, ReadThenWrite second) {
    private static final Pattern NO_EFFECT =
            Pattern.compile("[A-Z]+ 0|OK, 0 affected|nil|n=0(, .*)?");
    private static final int MAX_QUOTE = 80;

    public record ReadThenWrite(Operation operation, Span read, Span write) {}

    /// The first race among these operations.
    public static Optional<Race> among(List<Operation> operations, Traces traces) {
        Map<String, ReadThenWrite> byRead = new HashMap<>();
        for (Operation operation :
                operations.stream().sorted(Comparator.comparingInt(Operation::index)).toList()) {
            List<Span> spans = traces.of(operation);
            for (int i = 0; i < spans.size(); i++) {
                RecordedExchange read = spans.get(i).exchange();
                Span write =
                        read.isRead() && read.receivedNanos() != null
                                ? writeAfter(read, spans.subList(i, spans.size()))
                                : null;
                if (write == null) {
                    continue;
                }
                ReadThenWrite second = new ReadThenWrite(operation, spans.get(i), write);
                ReadThenWrite first =
                        byRead.put(
                                read.to() + " " + read.request() + " " + read.response(), second);
                if (first != null
                        && first.operation.index() != operation.index()
                        && read.sentNanos()
                                < Math.max(
                                        first.operation.returnedNanos(),
                                        first.write.exchange().sentNanos())) {
                    return Optional.of(new Race(first, second));
                }
            }
        }
        return Optional.empty();
    }

    /// Null if there is none, or if the server refused it or its transaction, as with optimistic locking.
    private static @Nullable Span writeAfter(RecordedExchange read, List<Span> later) {
        Span write = null;
        for (Span span : later) {
            RecordedExchange call = span.exchange();
            boolean isRefused =
                    call.failed() || NO_EFFECT.matcher(String.valueOf(call.response())).matches();
            if (write == null
                    && call.isWrite()
                    && call.to().equals(read.to())
                    && call.target().equals(read.target())) {
                if (isRefused) {
                    return null;
                }
                write = span;
            } else if (write != null && call.endsTransaction() && call.to().equals(read.to())) {
                return isRefused || call.effect() == RecordedExchange.Effect.ROLLBACK
                        ? null
                        : write;
            }
        }
        return write;
    }

    public List<Span> spans() {
        return List.of(first.read, first.write, second.read, second.write);
    }

    public String sentence() {
        RecordedExchange read = first.read.exchange();
        RecordedExchange one = first.write.exchange();
        RecordedExchange other = second.write.exchange();
        String writes =
                one.request().equals(other.request())
                        ? "both sent " + one.brief(MAX_QUOTE)
                        : "they sent " + one.brief(MAX_QUOTE) + " and " + other.brief(MAX_QUOTE);
        return "#%s and #%s overlapped%s: both got \"%s\" from %s, and then %s."
                .formatted(
                        first.operation.index(),
                        second.operation.index(),
                        spans().stream().anyMatch(Span::isGuess)
                                ? " (their calls are matched by values and times)"
                                : "",
                        read.briefResponse(MAX_QUOTE),
                        read.isSql() ? read.name() : read.brief(MAX_QUOTE),
                        writes);
    }
}
