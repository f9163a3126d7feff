package dev.ordeal.search.strategy;

import static dev.ordeal.search.strategy.Window.MILLI;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Rng;
import dev.ordeal.virtual.kernel.places.PlaceName;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Draws strikes that preempt threads at the places which a survey has seen run.
public final class PreemptedThreads {
    /// The trigger of a survey. It lists the places that run, because a wildcard counts each place once. Its `nth` only limits the cost.
    private static final Trigger SURVEY = new Trigger(PlaceName.ANY, 10_000, false);

    /// Go preempts a goroutine only after 10 to 20 ms.
    private static final long MIN_HOLD_NANOS = 30 * MILLI;

    /// A thread is held while this many operations begin, one of which has to conflict with it.
    private static final int MIN_OPERATIONS_OF_HOLD = 3;

    private static final int MAX_OPERATIONS_OF_HOLD = 20;

    /// In a large program, most places are in other threads and under other locks, or run seldom. So several preemptions overlap there, one
    /// for each such weight of places.
    private static final int WEIGHT_PER_OVERLAP = 400;

    private static final int MAX_OVERLAP = 3;

    private PreemptedThreads() {}

    /// Draws preemptions for the whole window. Each waits for its place, which costs nothing.
    ///
    /// @param operations how many begin in the window
    public static List<Strike> drawStrikes(Window window, long operations) {
        Rng rng = window.rng();
        long gapNanos = window.lengthNanos() / Math.max(1, operations);
        // A client that has given up would not see what the thread does afterwards.
        long maxNanos = Math.max(MIN_HOLD_NANOS, window.spec().timeout().toNanos() / 2);
        int overlap =
                Math.clamp(window.events().places.weight() / WEIGHT_PER_OVERLAP, 1, MAX_OVERLAP);
        List<Strike> strikes = new ArrayList<>();
        Set<PlaceName> taken = new HashSet<>();
        for (long at = window.fromNanos(); at < window.toNanos(); ) {
            long nanos =
                    Math.clamp(
                            gapNanos
                                    * rng.logBetween(
                                            MIN_OPERATIONS_OF_HOLD, MAX_OPERATIONS_OF_HOLD),
                            MIN_HOLD_NANOS,
                            maxNanos);
            PlaceName place = window.events().places.drawOther(taken, rng);
            taken.add(place);
            Trigger trigger = new Trigger(place.event(), 1, false);
            Strike strike = window.strike(at, nanos, CallFault.PREEMPT).triggeredBy(trigger);
            strikes.add(strike);
            at += rng.between(strike.durationNanos() / 2, 3 * strike.durationNanos() / 2) / overlap;
        }
        return strikes;
    }

    /// Returns a strike that only lists the places which run during the load, and changes nothing in the run.
    public static Strike planSurvey() {
        return new Strike(0, 0, MILLI, CallFault.PREEMPT, 0).triggeredBy(SURVEY);
    }

    /// Returns a plan with the same run, whose survey patches no code; empty if the plan has no survey.
    public static Optional<Scenario> disarmSurvey(Scenario plan) {
        Trigger nowhere = new Trigger(new PlaceName("-", "-", 0).event(), 1, false);
        List<Strike> strikes =
                plan.plan().strikes().stream()
                        .map(strike ->
                                SURVEY.equals(strike.trigger())
                                        ? strike.triggeredBy(nowhere)
                                        : strike)
                        .toList();
        return strikes.equals(plan.plan().strikes())
                ? Optional.empty()
                : Optional.of(plan.withStrikes(strikes));
    }
}
