package dev.ordeal.results.report.timeline;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.NemesisEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A time in which a run did not go as planned, for a reason outside the tested system. Pages show it whatever the verdict is, because
/// it explains what the charts show at that time.
public record Disturbance(
        Kind kind,
        @JsonProperty("from") long fromNanos,
        @JsonProperty("to") long toNanos,
        String sentence) {
    public enum Kind {
        INCIDENT,
        OVERLOAD,
        UNCONFIRMED_HEAL;

        @JsonValue
        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// Returns the disturbances of a run, kind by kind.
    public static List<Disturbance> allIn(History history, Timeline timeline) {
        List<Disturbance> disturbances = new ArrayList<>();
        for (Incident incident : Incident.allIn(history)) {
            disturbances.add(
                    new Disturbance(
                            Kind.INCIDENT,
                            Math.max(0, incident.fromNanos()),
                            Math.max(0, incident.toNanos()),
                            incident.sentence()));
        }
        // The overload is measured over the whole load.
        Timeline.Phase load = timeline.load();
        Overload.in(history)
                .map(overload ->
                        new Disturbance(
                                Kind.OVERLOAD,
                                load.fromNanos(),
                                load.toNanos(),
                                overload.sentence()))
                .ifPresent(disturbances::add);
        for (Timeline.Strike strike : timeline.struck()) {
            if (strike.heal() == Timeline.Heal.UNCONFIRMED) {
                disturbances.add(describeUnconfirmedHeal(strike, history));
            }
        }
        return disturbances;
    }

    /// Describes the time from the lift of a strike to its last probe that did not confirm the heal.
    private static Disturbance describeUnconfirmedHeal(Timeline.Strike strike, History history) {
        NemesisEvent.LiftProbed probe =
                history.nemesis(NemesisEvent.LiftProbed.class)
                        .filter(probed -> probed.fault().id() == strike.id() && !probed.over())
                        .toList()
                        .getLast();
        return new Disturbance(
                Kind.UNCONFIRMED_HEAL,
                Math.min(strike.toNanos(), probe.timeNanos()),
                probe.timeNanos(),
                "Ordeal could not confirm that fault %s, %s, had healed"
                                .formatted(strike.id(), strike.fault())
                        + (probe.evidence().isEmpty() ? "" : ": " + probe.evidence()));
    }
}
