package dev.ordeal.results.trace;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.RecordedExchange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the operation for which a client sent a request. A client can be any program, so this goes by times and values.
final class ClientLinks {
    /// An operation returns within this time after its last response.
    private static final long RETURN_NANOS = 200_000;

    private static final int SAME_NODE = 3;
    private static final int SAME_THREAD = 2;
    private static final int RETURNS_WITH_IT = 3;

    /// A smaller lead over the next candidate is a guess.
    private static final int CLEAR_LEAD = 2;

    private static final class Open {
        final Operation operation;
        final Values values;
        @Nullable RecordedExchange last;

        Open(Operation operation) {
            this.operation = operation;
            values =
                    Values.of(
                            operation.key()
                                    + " "
                                    + operation.argument()
                                    + " "
                                    + operation.result());
        }

        long idleSince() {
            return last == null
                    ? operation.invokedNanos()
                    : Objects.requireNonNullElse(last.receivedNanos(), Long.MAX_VALUE);
        }

        boolean isReadyFor(RecordedExchange request) {
            return idleSince() <= request.sentNanos()
                    || (last != null
                            && !request.isHttp()
                            && last.connection().equals(request.connection()));
        }

        int score(RecordedExchange request, Values ofRequest) {
            int score =
                    values.similarity(ofRequest)
                            + (request.to().equals(operation.node()) ? SAME_NODE : 0);
            if (last != null
                    && !last.failed()
                    && last.steps().sent().thread() == request.steps().sent().thread()) {
                score += SAME_THREAD;
            }
            Long received = request.receivedNanos();
            return score
                    + (received != null && operation.returnedNanos() - received < RETURN_NANOS
                            ? RETURNS_WITH_IT
                            : 0);
        }
    }

    private final History history;
    private final OperationEnds ends;
    private final List<Open> open = new ArrayList<>();
    private int next;

    ClientLinks(History history, long timeoutNanos) {
        this.history = history;
        ends = new OperationEnds(history, timeoutNanos);
    }

    /// Call it for the requests of clients, in the order in which they were sent.
    Optional<Link> operationOf(RecordedExchange request) {
        while (next < history.size() && history.invokedNanos(next) <= request.sentNanos()) {
            open.add(new Open(history.operation(next++)));
        }
        open.removeIf(each -> ends.of(each.operation) < request.sentNanos());
        Values values = Values.of(request);
        long done = Objects.requireNonNullElse(request.receivedNanos(), request.sentNanos());
        List<Open> ranked =
                open.stream()
                        .filter(each -> each.operation.returnedNanos() >= done)
                        .sorted(
                                Comparator.comparingInt((Open each) -> each.score(request, values))
                                        .thenComparingLong(Open::idleSince)
                                        .reversed())
                        .toList();
        List<Open> ready = ranked.stream().filter(each -> each.isReadyFor(request)).toList();
        if (ready.isEmpty()) {
            // An operation may send two copies of a request at once.
            return ranked.stream()
                    .filter(each ->
                            each.last != null && each.last.request().equals(request.request()))
                    .findFirst()
                    .map(each -> new Link(each.operation.index(), ranked.size() > 1));
        }
        Open best = ready.getFirst();
        boolean isGuess =
                best.score(request, values)
                                - (ready.size() > 1 ? ready.get(1).score(request, values) : 0)
                        < CLEAR_LEAD;
        best.last = request;
        return Optional.of(new Link(best.operation.index(), isGuess));
    }
}
