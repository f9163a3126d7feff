package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.Anomaly;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.search.experiment.Sighting;
import java.util.Objects;

/// One way to disturb a [Pairing].
///
/// @param hitsB whether the request that meets the fault is the second one
/// @param rank that of its [point][StrikePoints.Point]
record Interference(Pairing pairing, boolean hitsB, Strike strike, int rank) {
    Request hit() {
        return hitsB ? pairing.b() : pairing.a();
    }

    /// `hold message before "call COMMIT"`
    String faultText() {
        return strike.fault().text()
                + (strike.trigger() == null ? "" : " " + strike.trigger().text());
    }

    Request other() {
        return hitsB ? pairing.a() : pairing.b();
    }

    /// Its name in the list of experiments. It has no drawn value and no duration, which differ between searches.
    String id() {
        Trigger trigger = strike.trigger();
        return "%s%s|%s|%s|%s"
                .formatted(
                        pairing.name(),
                        pairing.variant().suffix(),
                        hitsB ? "B" : "A",
                        faultText(),
                        trigger == null
                                ? ""
                                : Objects.toString(trigger.node(), "") + "#" + trigger.nth());
    }

    Sighting showing(Anomaly anomaly) {
        return Sighting.of(id(), pairing.isRetry() ? strike.fault().text() : "", anomaly);
    }
}
