package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.trace.Span;
import java.util.List;
import java.util.stream.Stream;

/// The requests of a run's clients, and the calls between its services.
///
/// @param calls in the order in which they were sent
public record Traffic(RunData run, List<ServiceCall> calls) {
    public boolean isFromClient(ServiceCall call) {
        return !run.nodeNames().contains(call.from());
    }

    /// Whether this is a client's HTTP request, or a proxy's copy of one.
    public boolean isPassedOn(ServiceCall call) {
        Span span = call.span();
        return span != null
                && (run.traces().isForwarded(span)
                        || (isFromClient(call) && span.exchange().isHttp()));
    }

    /// Returns the calls together with the handshakes and empty polls.
    List<ServiceCall> withPolls() {
        return Stream.concat(
                        calls.stream(),
                        run.traces().all().stream()
                                .filter(span -> span.exchange().isNoise())
                                .map(ServiceCall::of))
                .sorted(RequestLane.AS_SENT)
                .toList();
    }

    /// Whether the responses to all requests of an operation had been written by then.
    boolean isAnsweredBefore(Operation operation, long nanos) {
        List<ServiceCall> requests =
                calls.stream()
                        .filter(call -> call.operation() == operation.index())
                        .filter(this::isFromClient)
                        .toList();
        return !requests.isEmpty()
                && requests.stream()
                        .allMatch(
                                request -> request.reply() != null && request.lastNanos() < nanos);
    }
}
