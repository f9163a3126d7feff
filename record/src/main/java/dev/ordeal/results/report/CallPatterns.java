package dev.ordeal.results.report;

import static dev.ordeal.results.report.Descriptions.cut;
import static dev.ordeal.results.report.Descriptions.named;
import static dev.ordeal.results.report.Descriptions.span;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.RecordedExchange;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Looks in the calls between services for what commonly breaks an application, and describes what concerns the evidence.
final class CallPatterns {
    private static final int MAX_QUOTE = 90;
    private static final int MAX_QUOTED_OPERATIONS = 5;

    /// No timeout is assumed to be shorter.
    private static final long LATE_NANOS = 50_000_000;

    /// A shorter wait may still end in a timeout.
    private static final long STUCK_NANOS = 30_000_000_000L;

    /// The calls of the evidence are compared with all others, so only so many of them count.
    private static final int MAX_CALLS = 200;

    private final ReportedRun run;
    private final List<Operation> evidence;
    private final List<ServiceCall> calls;
    private final Map<Integer, List<ServiceCall>> byOperation;
    private final long visibleNanos;

    CallPatterns(ReportedRun run, FirstViolation violation) {
        this.run = run;

        visibleNanos = violation.atNanos;
        calls = ServiceCalls.of(run);
        byOperation =
                calls.stream()
                        .filter(call -> call.operation() >= 0)
                        .collect(
                                Collectors.groupingBy(
                                        ServiceCall::operation, TreeMap::new, Collectors.toList()));
        Stream<Operation> quoted = operationsWithCalls().filter(violation::quotes);
        evidence =
                Stream.concat(
                                violation.lastOperations().stream(),
                                quoted.limit(MAX_QUOTED_OPERATIONS))
                        .distinct()
                        .toList();
    }

    private List<ServiceCall> callsOf(Operation operation) {
        return PageData.first(byOperation.getOrDefault(operation.index(), List.of()), MAX_CALLS);
    }

    private Stream<Operation> operationsWithCalls() {
        return byOperation.keySet().stream().map(run.history()::operation);
    }

    /// A service ended in the middle of a request, or gave it up at a call without a response.
    Optional<String> interrupted(List<Timeline.Strike> strikes) {
        return evidence.stream()
                .filter(operation -> operation.outcome() != Outcome.OK)
                .flatMap(operation ->
                        strikes.stream()
                                .filter(strike ->
                                        !strike.ending().isEmpty()
                                                && strike.fromNanos() <= run.endOf(operation))
                                .flatMap(strike -> interrupted(operation, strike).stream()))
                .findFirst()
                .or(() ->
                        evidence.stream()
                                .flatMap(operation -> givenUp(operation).stream())
                                .findFirst());
    }

    /// A service ended just after it had taken up an operation that was already acknowledged, as a worker does with a job.
    Optional<String> interruptedJob(List<Timeline.Strike> strikes) {
        return strikes.stream()
                .filter(strike -> !strike.ending().isEmpty())
                .flatMap(strike -> interruptedJob(strike).stream())
                .findFirst();
    }

    private Optional<String> interruptedJob(Timeline.Strike strike) {
        ServiceCall last =
                calls.reversed().stream()
                        .filter(call ->
                                strike.nodes().contains(call.from())
                                        && call.sentNanos() < strike.fromNanos())
                        .findFirst()
                        .orElse(null);
        if (last == null || last.answeredNanos() > strike.fromNanos()) {
            return Optional.empty();
        }
        return evidence.stream()
                .filter(operation ->
                        operation.outcome() == Outcome.OK
                                && operation.returnedNanos() < last.answeredNanos())
                .filter(operation ->
                        last.operation() < 0
                                ? Mentions.isValueOf(last.response(), operation)
                                : last.operation() == operation.index())
                .findFirst()
                .map(operation ->
                        "%s %s %s after it got %s from %s for %s, its last call. That was probably a job of %s, which had already been acknowledged."
                                .formatted(
                                        last.from(),
                                        strike.endingOfOneNode(),
                                        span(strike.fromNanos() - last.answeredNanos()),
                                        quoted(last.response()),
                                        last.to(),
                                        quoted(last),
                                        named(operation)));
    }

    private Optional<String> givenUp(Operation operation) {
        List<ServiceCall> made = callsOf(operation);
        if (operation.outcome() == Outcome.OK
                || made.isEmpty()
                || made.getLast().answeredNanos() != Operation.NEVER) {
            return Optional.empty();
        }
        ServiceCall last = made.getLast();
        return usualNext(operation, last)
                .map(next ->
                        "%s got no response to its %s to %s, and made no further call for %s. A successful %s goes on with %s to %s.%s"
                                .formatted(
                                        last.from(),
                                        quoted(last),
                                        last.to(),
                                        named(operation),
                                        operation.f(),
                                        quoted(next.name()),
                                        next.to(),
                                        caveat(last)));
    }

    private Optional<String> interrupted(Operation operation, Timeline.Strike strike) {
        List<ServiceCall> made =
                callsOf(operation).stream()
                        .filter(call -> strike.nodes().contains(call.from()))
                        // What a restarted service sends may have been guessed to belong to the
                        // request that it lost.
                        .filter(call ->
                                !call.isGuess()
                                        || call.sentNanos() <= strike.fromNanos()
                                        || strike.kind().equals("stop"))
                        .toList();
        if (made.isEmpty() || made.getLast().sentNanos() > strike.fromNanos()) {
            return Optional.empty();
        }
        ServiceCall last = made.getLast();
        String missing =
                usualNext(operation, last)
                        .map(next ->
                                ", before it sent %s to %s. A successful %s goes on with %s"
                                        .formatted(
                                                made.stream()
                                                                .anyMatch(call ->
                                                                        call.to().equals(next.to()))
                                                        ? "anything more"
                                                        : "anything",
                                                next.to(),
                                                operation.f(),
                                                quoted(next.name())))
                        .orElse("");
        return Optional.of(
                "%s %s during %s, after its %s to %s%s.%s"
                        .formatted(
                                last.from(),
                                strike.endingOfOneNode(),
                                named(operation),
                                quoted(last),
                                last.to(),
                                missing,
                                caveat(last)));
    }

    /// The call that follows this one in a successful operation of the same kind.
    private Optional<ServiceCall> usualNext(Operation operation, ServiceCall last) {
        return operationsWithCalls()
                .filter(other -> other.outcome() == Outcome.OK && other.f().equals(operation.f()))
                .flatMap(other ->
                        callsOf(other).stream()
                                .filter(call -> service(call.from()).equals(service(last.from())))
                                .dropWhile(call -> !call.name().equals(last.name()))
                                .skip(1)
                                .limit(1))
                .findFirst();
    }

    private static String service(String node) {
        return node.replaceFirst("-?\\d+$", "");
    }

    /// A connection vanished while a service waited for a response, and the service never made that call again.
    Optional<String> waitsForever(List<Timeline.Strike> strikes) {
        Map<List<String>, ServiceCall> lastOfKind = new LinkedHashMap<>();
        calls.forEach(call -> lastOfKind.put(List.of(call.from(), call.to(), call.name()), call));
        return lastOfKind.values().stream()
                .filter(call -> call.answeredNanos() == Operation.NEVER)
                .flatMap(call -> waitsForever(call, strikes).stream())
                .findFirst();
    }

    private Optional<String> waitsForever(ServiceCall call, List<Timeline.Strike> strikes) {
        List<Timeline.Strike> later =
                strikes.stream().filter(strike -> strike.fromNanos() >= call.sentNanos()).toList();
        if (later.stream()
                .anyMatch(strike ->
                        strike.nodes().contains(call.from()) && !strike.ending().isEmpty())) {
            return Optional.empty();
        }
        return later.stream()
                .filter(strike ->
                        strike.hits(call.to(), "power", "silent")
                                || strike.hits(call.to(), "tcp", "forget")
                                || strike.hits(call.from(), "tcp", "forget"))
                .findFirst()
                .filter(strike -> visibleNanos - strike.fromNanos() > STUCK_NANOS)
                .map(strike ->
                        "%s sent %s to %s, and %s without a FIN or a reset before the response arrived. The record has no later %s from %1$s, so it may be waiting without a timeout."
                                .formatted(
                                        call.from(),
                                        quoted(call),
                                        call.to(),
                                        strike.kind().equals("power")
                                                ? call.to() + " lost power"
                                                : "the connection was dropped",
                                        quoted(call.name())));
    }

    /// A service gave up waiting for a response, and later sent another request on that connection.
    Optional<String> reusedConnection() {
        for (Operation operation : evidence) {
            for (ServiceCall call : callsOf(operation)) {
                List<ServiceCall> earlier =
                        calls.reversed().stream()
                                .filter(other ->
                                        other.connection().equals(call.connection())
                                                && other.sentNanos() < call.sentNanos())
                                .limit(MAX_CALLS)
                                .toList();
                Optional<ServiceCall> abandoned =
                        earlier.stream()
                                .filter(this::wasAbandoned)
                                .max(
                                        Comparator.comparingLong(other ->
                                                other.answeredNanos() - other.sentNanos()));
                if (abandoned.isPresent() && mayLieUnread(earlier.getFirst(), call.sentNanos())) {
                    return Optional.of(reuse(operation, call, abandoned.get(), earlier.getFirst()));
                }
            }
        }
        return Optional.empty();
    }

    /// A client that pipelines its requests reads each response promptly. Only of a decoded connection does the record know when.
    private static boolean mayLieUnread(ServiceCall call, long atNanos) {
        return call.decoded() == null
                || (call.handledNanos() < atNanos - LATE_NANOS && call.answeredNanos() > atNanos);
    }

    /// Whether its operation had ended or had sent it again before a late response came. A prompt one may belong to a pipeline.
    private boolean wasAbandoned(ServiceCall call) {
        if (call.operation() < 0
                || call.answeredNanos() == Operation.NEVER
                || call.answeredNanos() - call.sentNanos() < LATE_NANOS) {
            return false;
        }
        Operation operation = run.history().operation(call.operation());
        return (call.from().equals(operation.node())
                        && operation.returnedNanos() < call.answeredNanos())
                || callsOf(operation).stream()
                        .anyMatch(other ->
                                other.repeats(call) && other.sentNanos() < call.answeredNanos());
    }

    private static String reuse(
            Operation operation, ServiceCall call, ServiceCall abandoned, ServiceCall previous) {
        return "%s stopped waiting for %s to answer %s (it took %s), but kept that connection, and reused it for %s of %s. The previous response on it was %s; the response to this request was %s%s.%s"
                .formatted(
                        call.from(),
                        call.to(),
                        quoted(abandoned),
                        span(abandoned.answeredNanos() - abandoned.sentNanos()),
                        quoted(call),
                        named(operation),
                        quoted(previous.response()),
                        quoted(call.response()),
                        call.reply() != null && call.answeredNanos() > operation.returnedNanos()
                                ? ", and had not arrived when the operation ended"
                                : "",
                        caveat(call));
    }

    /// A request was sent again, because its response was missing or its sender had ended.
    Optional<String> repeated(List<Timeline.Strike> strikes) {
        List<ServiceCall> related =
                calls.stream()
                        .filter(call -> call.mayWrite() && call.sentNanos() <= visibleNanos)
                        .filter(call ->
                                evidence.stream()
                                        .anyMatch(operation ->
                                                operation.index() == call.operation()
                                                        || Mentions.identifies(
                                                                call.request(), operation)))
                        .limit(MAX_CALLS)
                        .toList();
        for (ServiceCall first : related) {
            ServiceCall second =
                    related.stream()
                            .filter(call ->
                                    call.repeats(first)
                                            && (call.operation() == first.operation()
                                                    || Math.min(call.operation(), first.operation())
                                                            < 0))
                            .findFirst()
                            .orElse(null);
            Optional<String> why =
                    second == null ? Optional.empty() : whyRepeated(first, second, strikes);
            if (second != null && why.isPresent()) {
                String handled =
                        first.response().isEmpty() || second.response().isEmpty()
                                ? ""
                                : " %s handled both: %s and %s."
                                        .formatted(
                                                first.to(),
                                                quoted(first.response()),
                                                quoted(second.response()));
                return Optional.of(
                        "%s sent %s to %s, %s, and %s sent the same request again %s later.%s"
                                .formatted(
                                        first.from(),
                                        quoted(first),
                                        first.to(),
                                        why.get(),
                                        first.from().equals(second.from()) ? "then" : second.from(),
                                        span(second.sentNanos() - first.sentNanos()),
                                        handled));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> whyRepeated(
            ServiceCall first, ServiceCall second, List<Timeline.Strike> strikes) {
        return strikes.stream()
                .filter(strike ->
                        strike.nodes().contains(first.from())
                                && strike.fromNanos() >= first.sentNanos()
                                && strike.fromNanos() <= second.sentNanos())
                .map(Timeline.Strike::endingOfOneNode)
                .filter(ending -> !ending.isEmpty())
                .findFirst()
                .or(() ->
                        Optional.of("got no response")
                                .filter(why ->
                                        first.answeredNanos() == Operation.NEVER
                                                || (first.answeredNanos() > second.sentNanos()
                                                        && second.sentNanos() - first.sentNanos()
                                                                >= LATE_NANOS)));
    }

    /// Two operations on one key reached one service in one order, and another service in the opposite order.
    Optional<String> overtaken() {
        return evidence.stream()
                .flatMap(fast ->
                        operationsWithCalls()
                                .filter(slow ->
                                        slow.index() != fast.index()
                                                && Objects.equals(slow.key(), fast.key())
                                                && !(Operation.reads(slow.f(), slow.argument())
                                                        && Operation.reads(
                                                                fast.f(), fast.argument())))
                                .flatMap(slow -> overtaken(slow, fast).stream()))
                .findFirst();
    }

    private Optional<String> overtaken(Operation slow, Operation fast) {
        ServiceCall late = callsOf(slow).getLast();
        ServiceCall passed =
                lastCall(fast, late.to()).filter(call -> isBefore(call, late)).orElse(null);
        if (passed == null || late.sentNanos() > visibleNanos) {
            return Optional.empty();
        }
        return callsOf(fast).stream()
                .filter(change ->
                        !change.to().equals(late.to()) && change.sentNanos() < passed.sentNanos())
                .flatMap(change ->
                        lastCall(slow, change.to())
                                .filter(early -> isBefore(early, change))
                                .stream()
                                .map(early ->
                                        "%s got %s from %s. Then %s sent %s to %s and %s to %s. Only after that did %s handle %s of #%s.%s"
                                                .formatted(
                                                        named(slow),
                                                        quoted(early.response()),
                                                        early.to(),
                                                        named(fast),
                                                        quoted(change),
                                                        change.to(),
                                                        quoted(passed),
                                                        passed.to(),
                                                        late.to(),
                                                        quoted(late),
                                                        slow.index(),
                                                        caveat(early, change, passed, late))))
                .findFirst();
    }

    private static boolean isBefore(ServiceCall one, ServiceCall other) {
        return other.handledNanos() != Operation.NEVER && one.handledNanos() < other.handledNanos();
    }

    private Optional<ServiceCall> lastCall(Operation operation, String service) {
        return callsOf(operation).reversed().stream()
                .filter(call -> call.to().equals(service))
                .findFirst();
    }

    private static String caveat(ServiceCall... quoted) {
        return Stream.of(quoted).anyMatch(ServiceCall::isGuess)
                ? " (Calls were matched to operations by values and times.)"
                : "";
    }

    private static String quoted(ServiceCall call) {
        RecordedExchange decoded = call.decoded();
        return decoded == null
                ? quoted(call.request())
                : "`" + decoded.brief(MAX_QUOTE).replace('`', '"') + "`";
    }

    private static String quoted(String text) {
        String compact =
                text.replaceAll("\\s+", " ")
                        .replace('`', '\'')
                        .replaceAll("(\\D)\\1{7,}+", "$1$1…");
        return text.isEmpty() ? "none" : "`" + cut(compact, MAX_QUOTE) + "`";
    }
}
