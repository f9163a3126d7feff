package dev.ordeal.results.report;

import static dev.ordeal.results.report.Descriptions.code;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.record.TestedCause;
import dev.ordeal.results.record.TestedCause.Change;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Puts a [TestedCause] into words, and finds its window among the calls of the record. Only this class states a cause.
final class Proof {
    private static final String CALL = "call ";
    private static final String REPLY = "reply ";

    private final ReportedRun run;
    private final TestedCause tested;
    private final Timeline.Strike strike;

    /// The request that met the fault, then those that were sent during the fault.
    final List<Operation> operations;

    private Proof(ReportedRun run, TestedCause tested, Timeline.Strike strike) {
        this.run = run;
        this.tested = tested;
        this.strike = strike;
        operations = tested.operations().stream().map(run.history()::operation).toList();
    }

    /// Empty unless the experiments are about the violation that the report shows.
    static Optional<Proof> of(ReportedRun run, FirstViolation violation, TestedCause tested) {
        List<Timeline.Strike> strikes = run.timeline.struck();
        boolean fits =
                strikes.size() == 1
                        && tested.check().equals(violation.findings.getFirst().check())
                        && tested.operations().stream()
                                .allMatch(index -> index >= 0 && index < run.history().size());
        return fits ? Optional.of(new Proof(run, tested, strikes.getFirst())) : Optional.empty();
    }

    /// Empty unless the episode passed without its fault.
    Optional<String> claim() {
        if (!tested.passesWith(Change.WITHOUT_FAULT)) {
            return Optional.empty();
        }
        if (operations.isEmpty()) {
            return Optional.of(
                    "It fails if %s, even while no request is running. Without that fault, it does not."
                            .formatted(FaultWords.condition(strike)));
        }
        String first = code(operations.getFirst().f());
        boolean needsSecond = needsSecond();
        boolean isSameKind = operations.getLast().f().equals(operations.getFirst().f());
        String second = (isSameKind ? "a second " : "") + code(operations.getLast().f());
        String ofFirst = needsSecond && isSameKind ? "the first" : first;
        boolean isOverlap = isOverlap();
        String what = isOverlap ? second + " runs" : FaultWords.condition(strike);
        String also = needsSecond && !isOverlap ? ", and " + second + " is sent meanwhile" : "";
        TestedCause.Window window = tested.window();
        if (window == null || (window.after() == null && window.before() == null)) {
            return Optional.of(
                    "It fails if %s %s %s%s. %s, it does not."
                            .formatted(
                                    what,
                                    run.endOf(operations.getLast()) < strike.fromNanos()
                                                    && !needsSecond
                                            ? "after"
                                            : "during",
                                    ofFirst,
                                    also,
                                    isOverlap ? "One after the other" : "Without that fault"));
        }
        return Optional.of(
                "It fails if %s %s of %s%s.%s"
                        .formatted(
                                what,
                                place(window.after(), window.before()),
                                ofFirst,
                                also,
                                outside()));
    }

    /// Whether the claim is about all of the operations. Under a fault without an event, only one of several may have met it.
    boolean namesOperations() {
        return claim().isPresent() && (operations.size() == 1 || needsSecond());
    }

    private boolean needsSecond() {
        return operations.size() > 1 && tested.passesWith(Change.WITHOUT_SECOND_REQUEST);
    }

    /// Whether the fault only lets a second request overtake the first.
    boolean isOverlap() {
        return needsSecond() && strike.isDelayOfOneCall();
    }

    private static String place(
            TestedCause.@Nullable Point after, TestedCause.@Nullable Point before) {
        if (after != null && before != null) {
            return "after " + name(after) + " and before " + name(before);
        }
        return after != null
                ? "after " + name(after)
                : "before " + name(Objects.requireNonNull(before));
    }

    private static String name(TestedCause.Point point) {
        return name(point.event()) + (point.nth() > 1 ? " (no. " + point.nth() + ")" : "");
    }

    /// An event, as a trigger names it, in words.
    static String name(String event) {
        if (event.equals("answer *")) {
            return "the response to the client";
        }
        if (event.startsWith(REPLY)) {
            return "the response to " + code(event.substring(REPLY.length()));
        }
        return code(event.startsWith(CALL) ? event.substring(CALL.length()) : event);
    }

    private String outside() {
        boolean earlier = tested.passesWith(Change.FAULT_BEFORE_WINDOW);
        boolean later = tested.passesWith(Change.FAULT_AFTER_WINDOW);
        if (earlier && later) {
            return " Earlier or later, it does not.";
        }
        return earlier || later ? " %s, it does not.".formatted(earlier ? "Earlier" : "Later") : "";
    }

    /// How we know, with the counts.
    String basis() {
        String counts =
                tested.experiments().stream()
                        .map(made ->
                                "%s %s of %s"
                                        .formatted(
                                                words(made.change()),
                                                made.failed(),
                                                made.failed() + made.passed()))
                        .collect(Collectors.joining("; "));
        return "Tested by repeating the episode. It failed: %s.%s"
                .formatted(
                        counts,
                        tested.unfinished().isEmpty()
                                ? ""
                                : " No window was found, because " + tested.unfinished() + ".");
    }

    private static String words(Change change) {
        return switch (change) {
            case NONE -> "unchanged";
            case WITHOUT_FAULT -> "without the fault";
            case WITHOUT_SECOND_REQUEST -> "without the second request";
            case FAULT_BEFORE_WINDOW -> "with the fault earlier";
            case FAULT_IN_WINDOW -> "elsewhere in the window";
            case FAULT_AFTER_WINDOW -> "with the fault later";
        };
    }

    /// The call after which the window opens.
    Optional<ServiceCall> opening() {
        return Optional.ofNullable(tested.window())
                .flatMap(window -> callAt(window, window.after()));
    }

    /// The call before which it closes; empty also if the fault kept the service from making it.
    Optional<ServiceCall> closing() {
        return Optional.ofNullable(tested.window())
                .flatMap(window -> callAt(window, window.before()));
    }

    /// The name of the call before which it closes.
    Optional<String> closingName() {
        return Optional.ofNullable(tested.window())
                .map(TestedCause.Window::before)
                .map(point -> name(point));
    }

    private Optional<ServiceCall> callAt(
            TestedCause.Window window, TestedCause.@Nullable Point point) {
        if (point == null || operations.isEmpty()) {
            return Optional.empty();
        }
        Operation first = operations.getFirst();
        if (!point.event().startsWith(CALL) && !point.event().startsWith(REPLY)) {
            return run.diskCalls().stream()
                    .filter(call ->
                            window.nodes().contains(call.from())
                                    && call.sentNanos() >= first.invokedNanos()
                                    && DiskCalls.isEvent(call, point.event()))
                    .skip(Math.max(0, point.nth() - 1))
                    .findFirst()
                    // After a crash, it would be a call of the restart or of a later request.
                    .filter(call -> call.operation() == first.index());
        }
        return run.calls().stream()
                .filter(call -> call.operation() == first.index())
                .filter(call ->
                        (point.event().equals(CALL + call.name())
                                        && window.nodes().contains(call.from()))
                                || (point.event().equals(REPLY + call.name())
                                        && window.nodes().contains(call.to())))
                .skip(Math.max(0, point.nth() - 1))
                .findFirst();
    }
}
