package dev.ordeal.results.trace;

import dev.ordeal.results.record.RecordedExchange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Guesses for which request a background job runs: for the one that wrote a rare value which the job uses.
final class JobLinks {
    /// A value that more operations write identifies none of them.
    private static final int MAX_WRITERS = 2;

    /// For each value, the last write of it by each operation.
    private final Map<String, Map<Integer, RecordedExchange>> writes = new HashMap<>();

    private final Map<RecordedExchange.Connection, Link> lastOnConnection = new HashMap<>();

    JobLinks(List<Span> spans) {
        for (Span span : spans) {
            if (span.operation() >= 0 && span.depth() > 0 && span.exchange().isWrite()) {
                values(span.exchange())
                        .forEach(value ->
                                writes.computeIfAbsent(value, first -> new HashMap<>())
                                        .put(span.operation(), span.exchange()));
            }
        }
    }

    /// Call it for the calls that have no parent, in the order in which they were sent.
    Optional<Link> parentOf(RecordedExchange call) {
        Link previous = lastOnConnection.remove(call.connection());
        if (call.endsTransaction()) {
            return Optional.ofNullable(previous);
        }
        record Match(RecordedExchange write, int writers, boolean isField) {}
        List<Match> matches = new ArrayList<>();
        long until = Objects.requireNonNullElse(call.answeredNanos(), call.sentNanos());
        for (String value : values(call)) {
            Collection<RecordedExchange> writers = writes.getOrDefault(value, Map.of()).values();
            if (writers.size() <= MAX_WRITERS) {
                writers.stream()
                        .filter(write -> write.sentNanos() < until)
                        .forEach(write ->
                                matches.add(new Match(write, writers.size(), value.contains("="))));
            }
        }
        Optional<Link> parent =
                matches.stream()
                        .min(
                                Comparator.comparingInt(Match::writers)
                                        .thenComparing(Match::isField)
                                        .thenComparingInt(match -> -match.write.id()))
                        .map(match -> new Link(match.write.id(), true));
        parent.ifPresent(link -> lastOnConnection.put(call.connection(), link));
        return parent;
    }

    private static List<String> values(RecordedExchange exchange) {
        Values values = Values.of(exchange);
        return Stream.concat(values.ids().stream(), values.fields().stream()).toList();
    }
}
