package dev.ordeal.results.report.timeline;

import dev.ordeal.checker.reach.StrikeImpact;
import java.util.ArrayList;
import java.util.List;

/// How far one fault moved the clock of one node, for the plot. Repeated small jumps are drawn as a slope.
///
/// @param firstNanos the offset when the fault began; negative if the clock was behind
/// @param lastNanos the offset when it ended
/// @param isConfirmed false if the probe has not seen it, as when the node was paused or down at that moment
public record ClockOffset(
        String node,
        long fromNanos,
        long toNanos,
        long firstNanos,
        long lastNanos,
        boolean isConfirmed,
        String sentence) {
    /// An offset of this size is drawn as one jump. Small jumps add up to less in a strike of the usual length.
    private static final long FAR_NANOS = 60_000_000_000L;

    public static List<ClockOffset> allOf(Timeline timeline) {
        List<ClockOffset> offsets = new ArrayList<>();
        for (Timeline.Strike strike : timeline.struck()) {
            StrikeImpact.ClockError clock = strike.clock();
            if (clock == null) {
                continue;
            }
            boolean jumpsOnce = clock.rate() == 1 && Math.abs(clock.offsetNanos()) >= FAR_NANOS;
            for (String node : strike.nodes()) {
                offsets.add(
                        new ClockOffset(
                                node,
                                strike.inForceNanos(),
                                strike.toNanos(),
                                jumpsOnce ? clock.offsetNanos() : 0,
                                clock.offsetNanos(),
                                !Boolean.FALSE.equals(strike.effective()),
                                clock.sentence()));
            }
        }
        return offsets;
    }
}
