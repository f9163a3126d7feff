package dev.ordeal.workloads.search.serial;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Episode.Request;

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
}
