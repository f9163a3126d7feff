package dev.ordeal.results.report;

import static dev.ordeal.results.report.Descriptions.at;
import static dev.ordeal.results.report.Descriptions.span;

import dev.ordeal.checker.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// For work that is missing: who touched it last, and which background service stopped making calls.
record LastCalls(ReportedRun run, Damage damage) {
    private static final int MAX_QUOTE = 90;

    /// A shorter silence may still end with a timeout.
    private static final long SILENCE_NANOS = 30_000_000_000L;

    Optional<String> lastTouch() {
        if (damage.isComplete() || damage.operations().size() != 1) {
            return Optional.empty();
        }
        return damage.touches().reversed().stream()
                .filter(call -> !run.isPassedOn(call))
                .findFirst()
                .map(call ->
                        "The last call for #%s was %s, from %s.%s"
                                .formatted(
                                        damage.operations().getFirst().index(),
                                        inWords(call),
                                        call.from(),
                                        call.isGuess()
                                                ? " It was matched by its values and time."
                                                : ""));
    }

    /// Of the services that nobody calls, such as workers, the one whose last call came first.
    Optional<String> silence(long untilNanos) {
        if (damage.isComplete() || run.traces().leftOut() > 0 || run.messages().gap() >= 0) {
            return Optional.empty();
        }
        List<ServiceCall> calls = new ArrayList<>(run.calls());
        run.traces().all().stream()
                .filter(span -> span.exchange().isNoise())
                .map(ServiceCall::of)
                .forEach(calls::add);
        Set<String> servers = calls.stream().map(ServiceCall::to).collect(Collectors.toSet());
        Map<String, Long> lastMessages = new TreeMap<>();
        run.messages()
                .all()
                .forEach(message ->
                        lastMessages.merge(message.from(), message.sentNanos(), Math::max));
        Map<String, ServiceCall> last = new TreeMap<>();
        calls.stream()
                .filter(call ->
                        ServiceCalls.isService(run, call.from()) && !servers.contains(call.from()))
                .sorted(Comparator.comparingLong(ServiceCall::sentNanos))
                .forEach(call -> last.put(call.from(), call));
        return last.values().stream()
                // One that ended with a response may have been a migration.
                .filter(call -> call.answeredNanos() == Operation.NEVER || wasStruck(call))
                .filter(call ->
                        untilNanos
                                        - Math.max(
                                                call.lastNanos(),
                                                lastMessages.getOrDefault(call.from(), 0L))
                                > SILENCE_NANOS)
                .min(Comparator.comparingLong(ServiceCall::sentNanos))
                .map(call ->
                        "%s went silent: it sent nothing in the %s after %s."
                                .formatted(
                                        call.from(),
                                        span(untilNanos - call.sentNanos()),
                                        inWords(call)));
    }

    private boolean wasStruck(ServiceCall call) {
        return run.timeline.strikes().stream()
                .anyMatch(strike ->
                        strike.skipped() == null
                                && strike.fromNanos() <= call.lastNanos() + SILENCE_NANOS
                                && strike.toNanos() >= call.sentNanos() - SILENCE_NANOS
                                && (strike.nodes().contains(call.from())
                                        || strike.nodes().contains(call.to())));
    }

    private static String inWords(ServiceCall call) {
        return "%s to %s at %s%s"
                .formatted(
                        Descriptions.code(call.brief(MAX_QUOTE)),
                        call.to(),
                        at(call.sentNanos()),
                        call.answeredNanos() == Operation.NEVER ? ", which got no response" : "");
    }
}
