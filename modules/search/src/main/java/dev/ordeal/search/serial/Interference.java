package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.experiment.ListedExperiment.Kind;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Request;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One way to disturb a [Pairing].
///
/// @param hitsB whether the request that meets the fault is the second one
/// @param disruption null if the test needs no fault
/// @param rank from 0. A search tries one rank of all requests before the next
/// @param prerequisite the crash of a store that has to pass first, since its own loss of data would fail this one too
/// @param mayDelayJob whether its fault may leave the job of its request waiting for a lease to expire, or for a backoff
record Interference(
        Pairing pairing,
        boolean hitsB,
        @Nullable Disruption disruption,
        int rank,
        @Nullable Interference prerequisite,
        boolean mayDelayJob) {
    /// The first rank of the races that seldom show anything. The first try has none of them.
    static final int UNLIKELY = 2;

    Interference(Pairing pairing, boolean hitsB, @Nullable Disruption disruption, int rank) {
        this(pairing, hitsB, disruption, rank, null, false);
    }

    Interference postponedBy(int ranks) {
        return new Interference(
                pairing, hitsB, disruption, rank + ranks, prerequisite, mayDelayJob);
    }

    Interference after(@Nullable Interference crash) {
        return new Interference(pairing, hitsB, disruption, rank, crash, mayDelayJob);
    }

    /// The same, knowing whether its request has a job.
    Interference withJobOf(Footprint footprint) {
        return new Interference(
                pairing,
                hitsB,
                disruption,
                rank,
                prerequisite,
                footprint.hasJob() && purpose().needsRecovery());
    }

    Request hit() {
        return hitsB ? pairing.b() : pairing.a();
    }

    Request other() {
        return hitsB ? pairing.a() : pairing.b();
    }

    Purpose purpose() {
        return pairing.isRace() && disruption != null && disruption.waitNanos() > 0
                ? Purpose.JOB_RACE
                : pairing.purpose();
    }

    Kind kind() {
        if (pairing.isRetry()) {
            return Kind.RETRY;
        }
        return purpose().needsRecovery() ? Kind.COMPARED_FAULT : Kind.RACE;
    }

    private Optional<Trigger> trigger() {
        return Optional.ofNullable(disruption).map(planned -> planned.strike().trigger());
    }

    /// Whether its fault has no event, and comes when the request has been answered.
    boolean followsAnswer() {
        return disruption != null
                && trigger().isEmpty()
                && !(disruption.strike().fault() instanceof OutsideFault);
    }

    /// `hold message`, or `also [worker-2]` for the workers that its references lack
    String faultName() {
        Disruption oneWorker = pairing.further().oneWorker();
        if (oneWorker != null) {
            return "also " + Objects.requireNonNull(oneWorker.strike().course()).nodes();
        }
        return disruption == null ? "no fault" : disruption.strike().fault().text();
    }

    /// `hold message before "call COMMIT"`
    String faultText() {
        return faultName() + trigger().map(event -> " " + event.text()).orElse("");
    }

    /// Its name in the list of experiments. It has no drawn value and no duration, which differ between searches.
    String id() {
        return "%s%s%s|%s|%s|%s"
                .formatted(
                        pairing.name(),
                        pairing.variant().suffix(),
                        pairing.detail().isEmpty() ? "" : ", " + pairing.detail(),
                        hitsB ? "B" : "A",
                        faultText(),
                        trigger()
                                .map(event ->
                                        Objects.toString(event.node(), "") + "#" + event.nth())
                                .orElse(""));
    }

    /// Its shard is that of its prerequisite, whose result it needs.
    String nameForShards() {
        return (prerequisite == null ? this : prerequisite).pairing.name();
    }

    Sighting showing(Anomaly anomaly) {
        String atRest = purpose() == Purpose.STORE_CRASH ? " at rest" : "";
        return Sighting.of(id(), pairing.isRace() ? "" : faultName() + atRest, anomaly);
    }
}
