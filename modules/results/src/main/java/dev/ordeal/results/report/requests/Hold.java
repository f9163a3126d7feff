package dev.ordeal.results.report.requests;

import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A call whose request or response the fault `hold` kept back.
record Hold(Timeline.Strike strike, ServiceCall call, boolean isOfResponse) {
    /// The history notes a strike at about the time of the write that it catches.
    private static final long TOLERANCE_NANOS = 1_000_000;

    static List<Hold> among(Collection<ServiceCall> calls, List<Timeline.Strike> strikes) {
        return strikes.stream()
                .filter(strike -> strike.effects().has(StrikeEffect.HOLDS_MESSAGE))
                .flatMap(strike ->
                        calls.stream()
                                .flatMap(call -> of(strike, call).stream())
                                .min(Comparator.comparingLong(Hold::distance))
                                .stream())
                .toList();
    }

    private static Optional<Hold> of(Timeline.Strike strike, ServiceCall call) {
        boolean isOfResponse = !strike.nodes().contains(call.from());
        long deliveredNanos = isOfResponse ? call.answeredNanos() : call.arrivedNanos();
        boolean isOfNode =
                !isOfResponse || (call.reply() != null && strike.nodes().contains(call.to()));
        return Optional.of(new Hold(strike, call, isOfResponse))
                .filter(hold ->
                        isOfNode
                                && hold.distance() <= TOLERANCE_NANOS
                                && deliveredNanos >= strike.toNanos());
    }

    private long distance() {
        return Math.abs((isOfResponse ? call.lastNanos() : call.sentNanos()) - strike.fromNanos());
    }

    /// For the row of the fault.
    String inWords(String lane) {
        String lasted = Descriptions.span(strike.lastedNanos());
        return isOfResponse
                ? "the response to %s of %s was held back for %s"
                        .formatted(call.name(), lane, lasted)
                : "%s sent %s, which was held back for %s".formatted(lane, call.name(), lasted);
    }

    /// For the row of the call.
    String label() {
        return isOfResponse ? "its response was held back" : "held back until here";
    }
}
