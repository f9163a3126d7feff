package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.report.timeline.FaultWords;
import dev.ordeal.results.report.timeline.Timeline;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses the faults that stand between the calls of [RequestLanes].
///
/// @param times those of the calls on the first screen
record LaneFaults(
        RequestTrail trail,
        List<RequestLane> lanes,
        List<Hold> holds,
        LongSummaryStatistics times) {
    private static final int MAX_EVENTS = 6;
    private static final int FEW_FAULTS = 2;

    /// Work that is missing may have been lost in a crash so long after its last call.
    private static final long CRASH_NANOS = 400_000_000;

    private static final long TOLERANCE_NANOS = 1_000_000;

    /// The beginning or the end of a fault.
    record Event(long atNanos, String text, String label) {}

    /// The events that the report shows.
    ///
    /// @param omittedFaults the number of faults of which not even the beginning is shown
    record Choice(List<Event> events, int omittedFaults) {}

    /// Chooses at most [#MAX_EVENTS] events. If there are more, it leaves out the ends of the faults, and then the latest faults.
    Choice choose() {
        List<List<Event>> byStrike = strikes().map(strike -> events(strike).toList()).toList();
        List<Event> all = byStrike.stream().flatMap(List::stream).toList();
        if (all.size() <= MAX_EVENTS) {
            return new Choice(all, 0);
        }
        List<Event> beginnings = byStrike.stream().limit(MAX_EVENTS).map(List::getFirst).toList();
        return new Choice(beginnings, byStrike.size() - beginnings.size());
    }

    private Stream<Timeline.Strike> strikes() {
        if (trail.serialEpisode().isPresent()) {
            return trail.serialEpisode().get().strikes().stream();
        }
        boolean showsAll =
                trail.run().triage().minimal()
                        || (trail.run().isApplication()
                                && !trail.damage().isComplete()
                                && trail.run().timeline.struck().size() <= FEW_FAULTS)
                        || trail.proof().isPresent();
        return trail.run().timeline.struck().stream()
                .filter(strike -> showsAll || isAmongCalls(strike) || endsWait(strike));
    }

    private boolean isAmongCalls(Timeline.Strike strike) {
        Damage damage = trail.damage();
        long endNanos =
                damage.isComplete()
                        ? times.getMax() + TOLERANCE_NANOS
                        : Math.max(times.getMax(), damage.times().getMax())
                                + (strike.takesDown() ? CRASH_NANOS : TOLERANCE_NANOS);
        return strike.toNanos() >= times.getMin() && strike.fromNanos() <= endNanos;
    }

    /// Whether it is the first fault after a last call that waited in vain, such as a poll.
    private boolean endsWait(Timeline.Strike strike) {
        return lanes.size() == 1
                && lanes.getFirst().calls().getLast().isUnanswered()
                && strike.fromNanos() - times.getMax() < Silence.MIN_NANOS
                && trail.run().timeline.struck().stream()
                        .filter(later -> later.fromNanos() >= times.getMax())
                        .limit(1)
                        .anyMatch(strike::equals);
    }

    private Stream<Event> events(Timeline.Strike strike) {
        for (Hold hold : holds) {
            for (RequestLane lane : lanes) {
                if (hold.strike().equals(strike) && lane.calls().contains(hold.call())) {
                    String caller = lane.name().isEmpty() ? hold.call().from() : lane.name();
                    return Stream.of(new Event(strike.fromNanos(), hold.inWords(caller), ""));
                }
            }
        }
        Event beginning = new Event(strike.fromNanos(), strike.inWords(), label(strike));
        boolean isMomentary = strike.effects().hasOnly(StrikeEffect.DROPS_CONNECTIONS);
        return strike.toNanos() <= times.getMax() && !isMomentary
                ? Stream.of(beginning, new Event(strike.toNanos(), FaultWords.end(strike), ""))
                : Stream.of(beginning);
    }

    private String label(Timeline.Strike strike) {
        return Stream.of(earlierResponse(strike), missingCall(strike))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /// The row of a request has its response too, so it does not show that a crash at one of its events came after that.
    private String earlierResponse(Timeline.Strike strike) {
        boolean isTested = trail.proof().isPresent() || trail.serialEpisode().isPresent();
        return trail.suspects().stream()
                .limit(isTested && strike.takesDown() && !strike.trigger().isEmpty() ? 1 : 0)
                .filter(first -> trail.traffic().isAnsweredBefore(first, strike.fromNanos()))
                .map(first -> "the response to #" + first.index() + " had already been sent")
                .findFirst()
                .orElse("");
    }

    /// Names the end of the window, if the fault kept the service from making that call.
    private String missingCall(Timeline.Strike strike) {
        List<ServiceCall> calls = trail.listAllCalls();
        return trail.proof()
                .filter(proof ->
                        proof.findClosing(calls).isEmpty() && proof.findOpening(calls).isPresent())
                .filter(proof -> !strike.isDelayOfOneCall())
                .flatMap(Proof::closingName)
                .map(name -> "a healthy request goes on with " + name.replace("`", ""))
                .orElse("");
    }
}
