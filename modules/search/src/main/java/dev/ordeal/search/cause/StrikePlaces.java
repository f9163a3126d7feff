package dev.ordeal.search.cause;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.results.record.TestedCause;
import dev.ordeal.search.trace.RequestTrace;
import dev.ordeal.search.trace.Step;
import dev.ordeal.virtual.world.Event;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The places to which a strike can be moved: between the messages that its service sends for a request, or between its disk calls.
///
/// ```
/// gap 0   SELECT   gap 1   INSERT   gap 2   COMMIT   gap 3
/// ```
///
/// @param original the gap in which the strike fell
public record StrikePlaces(List<Step> steps, int original, Strike strike) {
    /// Empty if the trace lacks the strike's own step. Steps after the answer count only if that is one of them.
    ///
    /// @param trace of its nodes from the moment at which its trigger is armed, in a run without faults
    public static Optional<StrikePlaces> of(Strike strike, RequestTrace trace) {
        Trigger trigger = Objects.requireNonNull(strike.trigger());
        Step struck = trace.stepOf(trigger).orElse(null);
        if (struck == null || trigger.diskCalls() > 0) {
            return Optional.empty();
        }
        Predicate<Step> isAlike =
                step ->
                        step.kind() != Step.Kind.NOISE
                                && step.isOfDisk() != Event.isMessage(struck.event())
                                && (!trace.isLate(step) || trace.isLate(struck));
        List<Step> steps =
                trace.stepsWithNoise().stream().filter(isAlike.or(struck::equals)).toList();
        return Optional.of(
                new StrikePlaces(steps, steps.indexOf(struck) + (trigger.after() ? 1 : 0), strike));
    }

    /// The nearest first.
    public List<Integer> earlier() {
        return IntStream.range(0, original).boxed().toList().reversed();
    }

    /// The nearest first. A fault of a call needs a call that follows.
    public List<Integer> later() {
        int last = steps.size() - (strike.fault() instanceof CallFault ? 1 : 0);
        return IntStream.rangeClosed(original + 1, last).boxed().toList();
    }

    TestedCause.Point eventBefore(int gap) {
        return eventAfter(gap - 1);
    }

    TestedCause.Point eventAfter(int gap) {
        return new TestedCause.Point(steps.get(gap).event(), steps.get(gap).nth());
    }

    /// The strike stays on its side of the event, except at both ends.
    public Strike strikeIn(int gap) {
        Trigger trigger = Objects.requireNonNull(strike.trigger());
        boolean isAfter = gap == steps.size() || (trigger.after() && gap > 0);
        return strike.triggeredBy(steps.get(isAfter ? gap - 1 : gap).triggerLike(trigger, isAfter));
    }
}
