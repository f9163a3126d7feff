package dev.ordeal.results.report.requests;

import static dev.ordeal.results.report.words.Descriptions.code;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.record.Mentions;
import dev.ordeal.results.record.TestedCause;
import dev.ordeal.results.record.TestedCause.Change;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.timeline.FaultWords;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.timeline.TriggerEvent;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Puts a [TestedCause] into words, and finds its window among the calls of the record. Only this class states a cause.
public final class Proof {

    private static final long AT_ONCE_NANOS = 10_000_000;

    private final RunData run;
    private final TestedCause tested;
    private final Timeline.Strike strike;

    /// The request that met the fault, then those that were sent during the fault.
    public final List<Operation> operations;

    private Proof(RunData run, TestedCause tested, Timeline.Strike strike) {
        this.run = run;
        this.tested = tested;
        this.strike = strike;
        operations = tested.operations().stream().map(run.history()::operation).toList();
    }

    /// Empty unless the experiments are about the violation that the report shows.
    public static Optional<Proof> of(RunData run, ChosenViolation violation, TestedCause tested) {
        List<Timeline.Strike> strikes = run.timeline.struck();
        boolean fits =
                strikes.size() == 1
                        && tested.check().equals(violation.finding.check())
                        && tested.operations().stream()
                                .allMatch(index -> index >= 0 && index < run.history().size());
        return fits ? Optional.of(new Proof(run, tested, strikes.getFirst())) : Optional.empty();
    }

    /// Empty unless the episode passed without its fault.
    public Optional<String> claim() {
        if (!tested.passesWith(Change.WITHOUT_FAULT)) {
            return Optional.empty();
        }
        // Only the shrinker can tell that a request before the fault matters.
        if (operations.isEmpty()
                || (strike.trigger().isEmpty()
                        && hasEndedBeforeFault()
                        && !run.triage().minimal())) {
            return Optional.of(
                    "It fails if %s, even while no request is running. Without that fault, it does not."
                            .formatted(condition().replaceFirst(",$", "")));
        }
        String first = code(operations.getFirst().f());
        boolean needsSecond = needsSecond();
        boolean isSameKind = operations.getLast().f().equals(operations.getFirst().f());
        String second = (isSameKind ? "a second " : "") + code(operations.getLast().f());
        String ofFirst = needsSecond && isSameKind ? "the first" : first;
        boolean isOverlap = isOverlap();
        String what = isOverlap ? second + " runs" : condition();
        String also =
                needsSecond && !isOverlap ? ", and " + second + " is sent " + delayOfSecond() : "";
        TestedCause.Window window = tested.window();
        if (window == null || !hasWindow()) {
            return Optional.of(
                    "It fails if %s %s %s%s. %s, it does not."
                            .formatted(
                                    what,
                                    whenWithoutWindow(),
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
                                tested(window)));
    }

    private String condition() {
        return FaultWords.condition(strike)
                + (tested.passesWith(Change.WITHOUT_RESET)
                        ? ", which resets its connections,"
                        : "");
    }

    /// A fault that was not moved is only known to do harm at its own event.
    private String whenWithoutWindow() {
        if (tested.window() == null && !strike.trigger().isEmpty()) {
            return strike.triggerEvent().moment() + " of";
        }
        return hasEndedBeforeFault() && !needsSecond() ? "after" : "during";
    }

    private boolean hasEndedBeforeFault() {
        return run.endOf(operations.getLast()) < strike.fromNanos();
    }

    /// Whether the fault did no harm at some other call.
    public boolean hasWindow() {
        TestedCause.Window window = tested.window();
        return window != null && (window.after() != null || window.before() != null);
    }

    /// Whether the claim is about all of the operations. Under a fault without an event, only one of several may have met it.
    public boolean namesOperations() {
        return claim().isPresent() && (operations.size() == 1 || needsSecond());
    }

    private boolean needsSecond() {
        return operations.size() > 1 && tested.passesWith(Change.WITHOUT_SECOND_REQUEST);
    }

    /// Whether the fault only lets a second request overtake the first. If that is sent late, the length of the delay may matter too, as
    /// with a lock that expires.
    public boolean isOverlap() {
        return needsSecond()
                && strike.isDelayOfOneCall()
                && !strike.triggerEvent().isReply()
                && operations.getLast().invokedNanos() - strike.fromNanos() < AT_ONCE_NANOS;
    }

    private String delayOfSecond() {
        long nanos = operations.getLast().invokedNanos() - strike.fromNanos();
        return nanos < AT_ONCE_NANOS ? "meanwhile" : Descriptions.span(nanos) + " later";
    }

    /// A hold "before" a message catches that very message.
    private String place(TestedCause.@Nullable Point after, TestedCause.@Nullable Point before) {
        String until =
                strike.effects().has(StrikeEffect.HOLDS_MESSAGE) && !isOverlap()
                        ? "up to "
                        : "before ";
        if (after != null && before != null) {
            return "after " + name(after) + " and " + until + name(before);
        }
        return after != null
                ? "after " + name(after)
                : until + name(Objects.requireNonNull(before));
    }

    private static String name(TestedCause.Point point) {
        return TriggerEvent.of(point.event()).name()
                + (point.nth() > 1 ? " (no. " + point.nth() + ")" : "");
    }

    /// The claim goes no further than the experiments. Beyond the places that were tried, there may be another window.
    private String tested(TestedCause.Window window) {
        List<String> harmless = new ArrayList<>();
        for (Change side : List.of(Change.FAULT_BEFORE_WINDOW, Change.FAULT_AFTER_WINDOW)) {
            tested.experiment(side)
                    .filter(made -> made.passed() > 0)
                    .ifPresent(made ->
                            harmless.add(
                                    "%s just %s"
                                            .formatted(
                                                    made.passed() == 1
                                                            ? "call"
                                                            : made.passed() + " calls",
                                                    side == Change.FAULT_BEFORE_WINDOW
                                                            ? "before"
                                                            : "after")));
        }
        boolean failsElsewhere =
                Stream.of(Change.FAULT_BEFORE_WINDOW, Change.FAULT_AFTER_WINDOW)
                        .flatMap(side -> tested.experiment(side).stream())
                        .anyMatch(made -> made.failed() > 0);
        return (window.untested() == 0
                        ? ""
                        : " In between, %s not tested."
                                .formatted(
                                        window.untested() == 1
                                                ? "1 call was"
                                                : window.untested() + " calls were"))
                + (harmless.isEmpty()
                        ? ""
                        : " At the %s, it does not.".formatted(String.join(" and the ", harmless)))
                + (failsElsewhere ? " Further away, it fails again." : "");
    }

    /// How we know, with the counts.
    public String basis() {
        String counts =
                tested.experiments().stream()
                        .map(made ->
                                "%s %s of %s"
                                        .formatted(
                                                words(made.change()),
                                                made.failed(),
                                                made.failed() + made.passed()))
                        .collect(Collectors.joining("; "));
        return "Tested by repeating the request. It failed: %s.%s"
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
            case WITHOUT_RESET -> "without the reset";
            case FAULT_BEFORE_WINDOW -> "with the fault earlier";
            case FAULT_IN_WINDOW -> "elsewhere in the window";
            case FAULT_AFTER_WINDOW -> "with the fault later";
        };
    }

    /// Finds the call after which the window opens.
    Optional<ServiceCall> findOpening(List<ServiceCall> calls) {
        return Optional.ofNullable(tested.window())
                .flatMap(window -> callAt(calls, window, window.after()));
    }

    /// Finds the call before which it closes; empty also if the fault kept the service from making it.
    Optional<ServiceCall> findClosing(List<ServiceCall> calls) {
        return Optional.ofNullable(tested.window())
                .flatMap(window -> callAt(calls, window, window.before()));
    }

    /// The name of the call before which it closes.
    Optional<String> closingName() {
        return Optional.ofNullable(tested.window())
                .map(TestedCause.Window::before)
                .map(point -> name(point));
    }

    /// Whether a call that belongs to no operation is one of the struck service, about the key of the first request.
    boolean mayServeFirstRequest(ServiceCall call) {
        return namesOperations()
                && !operations.isEmpty()
                && strike.nodes().contains(call.from())
                && call.sentNanos() >= operations.getFirst().invokedNanos()
                && Mentions.hasWord(call.request(), operations.getFirst().key());
    }

    private Optional<ServiceCall> callAt(
            List<ServiceCall> calls, TestedCause.Window window, TestedCause.@Nullable Point point) {
        if (point == null || operations.isEmpty()) {
            return Optional.empty();
        }
        Operation first = operations.getFirst();
        return calls.stream()
                .filter(call ->
                        call.operation() == first.index()
                                || (call.operation() < 0 && mayServeFirstRequest(call)))
                .filter(call -> call.matches(TriggerEvent.of(point.event()), window.nodes()))
                .skip(Math.max(0, point.nth() - 1))
                .findFirst()
                // After a crash, it would be a call of the restart or of a retry.
                .filter(call ->
                        !strike.takesDown()
                                || strike.effects().has(StrikeEffect.STOPS)
                                || call.sentNanos() <= strike.fromNanos());
    }
}
