package dev.ordeal.results.report.requests;

import static dev.ordeal.results.report.words.Descriptions.span;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.report.data.RunData;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A service that nobody calls, such as a worker, has stopped making calls.
///
/// @param isTotal false if it went on with other calls, such as those of a timer
public record Silence(ServiceCall lastCall, long untilNanos, boolean isTotal) {
    /// A shorter silence may still end with a timeout.
    public static final long MIN_NANOS = 30_000_000_000L;

    /// The one that began first; empty also if the record has gaps.
    public static Optional<Silence> before(Traffic traffic, long untilNanos) {
        RunData run = traffic.run();
        if (run.traces().leftOut() > 0 || run.messages().gap() >= 0) {
            return Optional.empty();
        }
        List<ServiceCall> all = traffic.withPolls();
        Set<String> servers = all.stream().map(ServiceCall::to).collect(Collectors.toSet());
        List<ServiceCall> calls =
                all.stream()
                        .filter(call ->
                                ServiceCalls.isService(run, call.from())
                                        && !servers.contains(call.from()))
                        .toList();
        return total(run, calls, untilNanos).or(() -> ofOneKind(run, calls, untilNanos));
    }

    private static Optional<Silence> total(RunData run, List<ServiceCall> calls, long untilNanos) {
        Map<String, Long> lastMessages = new TreeMap<>();
        run.messages()
                .all()
                .forEach(message ->
                        lastMessages.merge(message.from(), message.sentNanos(), Math::max));
        Map<String, ServiceCall> last = new TreeMap<>();
        calls.forEach(call -> last.put(call.from(), call));
        return last.values().stream()
                // One that ended with a response may have been a migration.
                .filter(call -> call.answeredNanos() == Operation.NEVER || wasStruck(run, call))
                .filter(call ->
                        untilNanos
                                        - Math.max(
                                                call.lastNanos(),
                                                lastMessages.getOrDefault(call.from(), 0L))
                                > MIN_NANOS)
                .min(Comparator.comparingLong(ServiceCall::sentNanos))
                .map(call -> new Silence(call, untilNanos, true));
    }

    /// A call that used to recur, and was never sent again after it got no response. If nothing happened to it, it may be a subscription
    /// or a poll without a timeout.
    private static Optional<Silence> ofOneKind(
            RunData run, List<ServiceCall> calls, long untilNanos) {
        return calls.stream()
                .collect(Collectors.groupingBy(call -> call.from() + " " + call.name()))
                .values()
                .stream()
                .filter(alike -> alike.size() > 1)
                .map(List::getLast)
                .filter(call ->
                        call.isUnanswered()
                                && untilNanos - call.lastNanos() > MIN_NANOS
                                && (call.reply() != null || wasStruck(run, call)))
                .min(RequestLane.AS_SENT)
                .map(call -> new Silence(call, untilNanos, false));
    }

    private static boolean wasStruck(RunData run, ServiceCall call) {
        return run.timeline.struck().stream()
                .anyMatch(strike ->
                        strike.fromNanos() <= call.lastNanos() + MIN_NANOS
                                && strike.toNanos() >= call.sentNanos() - MIN_NANOS
                                && (strike.nodes().contains(call.from())
                                        || strike.nodes().contains(call.to())));
    }

    public String sentence() {
        String lasted = span(untilNanos - lastCall.sentNanos());
        return isTotal
                ? "%s went silent: it sent nothing in the %s after %s."
                        .formatted(lastCall.from(), lasted, LastCalls.inWords(lastCall))
                : "%s sent %s, and never sent it again in the %s that followed."
                        .formatted(lastCall.from(), LastCalls.inWords(lastCall), lasted);
    }
}
