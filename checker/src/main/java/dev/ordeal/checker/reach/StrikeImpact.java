package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What is known about an injection once it ends: how large it was, and whether it met the nodes' own traffic.
///
/// @param strength in percent of the strongest fault of its variant; null if that has only one strength
/// @param clock null unless it is a clock fault
public record StrikeImpact(
        Traffic traffic, @Nullable Integer strength, @Nullable ClockError clock) {
    public static final StrikeImpact NONE = new StrikeImpact(Traffic.NO_LINKS, null, null);

    /// Whether the nodes used the links of an injection while it was in force. For a strike with several injections,
    /// the last of these that applies to any of them holds.
    public enum Traffic {
        /// It is no fault of links.
        NO_LINKS,
        IDLE,
        /// The cluster cannot see the traffic, so the probe alone decides.
        UNKNOWN,
        MET
    }

    /// How wrong a clock was.
    ///
    /// @param rate the speed of the clock, as a multiple of the right one
    /// @param offsetNanos how far the clock was ahead at the end, which is its greatest error; negative: behind
    public record ClockError(double rate, long offsetNanos) {
        public String sentence() {
            String speed =
                    rate == 1
                            ? ""
                            : String.format(Locale.ROOT, "ran at %.2f times its speed, and ", rate);
            return String.format(
                    Locale.ROOT,
                    "the clock %sgot %.2f s %s",
                    speed,
                    Math.abs(offsetNanos) / 1e9,
                    offsetNanos < 0 ? "behind" : "ahead");
        }
    }

    /// The impact of a strike that has this injection and a later one.
    StrikeImpact and(StrikeImpact later) {
        return new StrikeImpact(
                Collections.max(List.of(traffic, later.traffic)),
                later.strength == null ? strength : later.strength,
                later.clock == null ? clock : later.clock);
    }

    public NemesisEvent toEvent(long timeNanos, int strike) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("id", strike);
        if (traffic != Traffic.NO_LINKS) {
            fields.put("traffic", traffic.name());
        }
        if (strength != null) {
            fields.put("strength", strength);
        }
        if (clock != null) {
            fields.put("clockRate", clock.rate);
            fields.put("clockOffsetNanos", clock.offsetNanos);
        }
        return OwnEvent.STRIKE_IMPACT.at(timeNanos, fields);
    }

    /// The impact of each strike that has one, by its id.
    static Map<Integer, StrikeImpact> byStrike(List<NemesisEvent> events) {
        Map<Integer, StrikeImpact> impacts = new HashMap<>();
        for (NemesisEvent event : events) {
            if (event instanceof Own(long nanos, OwnEvent kind, var fields)
                    && kind == OwnEvent.STRIKE_IMPACT
                    && fields.get("id") instanceof Number id) {
                impacts.merge(id.intValue(), read(fields), StrikeImpact::and);
            }
        }
        return impacts;
    }

    private static StrikeImpact read(Map<String, @Nullable Object> fields) {
        return new StrikeImpact(
                Stream.of(Traffic.values())
                        .filter(traffic -> traffic.name().equals(fields.get("traffic")))
                        .findFirst()
                        .orElse(Traffic.NO_LINKS),
                fields.get("strength") instanceof Number strength
                        ? Integer.valueOf(strength.intValue())
                        : null,
                fields.get("clockRate") instanceof Number rate
                                && fields.get("clockOffsetNanos") instanceof Number offset
                        ? new ClockError(rate.doubleValue(), offset.longValue())
                        : null);
    }
}
