package dev.ordeal.search.regression;

import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Try;
import dev.ordeal.virtual.world.ProgramTimers;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Lengths of faults that outlast the timers of today's program. Without them, a "fix" that only raises a timeout would pass.
///
/// @param lengthsNanos the longest first
/// @param unreached the shortest timer that is too long to wait for; null: none
record LongFaults(List<Long> lengthsNanos, ProgramTimers.@Nullable Count unreached) {
    /// From arming a trigger to its event, if no run has shown that.
    static final long USUAL_DELAY_NANOS = SECOND;

    /// What one fault may cost, in wake-ups of the programs. A replicated system has many cheap tries, and an application few.
    private static final long WAKE_UPS_IN_APPLICATION = 30_000;

    private static final long WAKE_UPS_IN_REPLICATED_SYSTEM = 3_000;

    /// Assumed on top of the measured rate, because programs retry during a fault.
    private static final long RETRIES_PER_SECOND = 10;

    /// An application always gets such a fault, since a lease may be only a number in its database.
    private static final long LEASE_NANOS = 125 * SECOND;

    /// A timer counts three times, for retries, up to this length.
    private static final long RETRIES_NANOS = 300 * SECOND;

    /// Each length is at most this part of the one before.
    private static final int STEP = 3;

    static LongFaults after(Try replay) {
        List<ProgramTimers.Count> counts = replay.outcome().trace().timers();
        boolean isApplication =
                replay.plan().spec().testsApplication()
                        && replay.plan().spec().cluster().isVirtual();
        long wakeUpsPerSecond =
                counts.stream().mapToLong(ProgramTimers.Count::fired).sum()
                        * SECOND
                        / Math.max(SECOND, replay.outcome().simulatedNanos());
        long affordable =
                (isApplication ? WAKE_UPS_IN_APPLICATION : WAKE_UPS_IN_REPLICATED_SYSTEM)
                        * SECOND
                        / (wakeUpsPerSecond + RETRIES_PER_SECOND);
        return of(counts, isApplication ? LEASE_NANOS : 0, affordable);
    }

    /// @param alwaysNanos a length that it has whatever the timers are
    static LongFaults of(List<ProgramTimers.Count> counts, long alwaysNanos, long affordableNanos) {
        long limit = Math.max(alwaysNanos, affordableNanos);
        List<Long> wanted =
                counts.stream()
                        .filter(timer -> timer.nanos() > 0)
                        .map(timer -> outlasting(timer.nanos()))
                        .filter(nanos -> nanos <= limit)
                        .sorted(Comparator.reverseOrder())
                        .toList();
        long longest = wanted.isEmpty() ? 0 : wanted.getFirst();
        long first =
                Math.max(
                        Math.max(alwaysNanos, longest),
                        Math.min(3 * longest, Math.min(limit, RETRIES_NANOS)));
        List<Long> lengths = new ArrayList<>(first == 0 ? List.of() : List.of(first));
        for (long nanos : wanted) {
            if (nanos <= lengths.getLast() / STEP) {
                lengths.add(nanos);
            }
        }
        return new LongFaults(
                lengths,
                counts.stream()
                        .filter(timer -> outlasting(timer.nanos()) > limit)
                        .min(Comparator.comparingLong(ProgramTimers.Count::nanos))
                        .orElse(null));
    }

    private static long outlasting(long timerNanos) {
        return timerNanos + timerNanos / 10 + SECOND / 10;
    }

    List<Long> longerThan(long nanos) {
        return lengthsNanos.stream().filter(length -> length > nanos).toList();
    }

    /// For the end of a sentence; empty if all timers are outlasted.
    String limitInWords() {
        return unreached == null
                ? ""
                : "; no fault outlasted the timer of %s in %s"
                        .formatted(Descriptions.length(unreached.nanos()), unreached.machine());
    }

    /// The same episode with a fault of this length, unless it is longer already.
    ///
    /// @param isLate whether the requests during the fault come at its end, when leases have expired
    static Episode lengthened(Episode episode, long nanos, boolean isLate) {
        Episode.Disruption fault = episode.disruption();
        if (fault == null) {
            return episode;
        }
        long gapNanos =
                fault.endsWithRequests()
                        ? nanos
                        : Math.max(0, nanos - fault.strike().durationNanos());
        Strike longer = fault.strike().lasting(fault.strike().durationNanos() + gapNanos);
        return episode.withDisruption(
                        new Episode.Disruption(
                                longer, fault.waitNanos(), isLate && fault.endsWithRequests()))
                .withDuring(
                        episode.during().stream()
                                .map(request ->
                                        new Episode.Request(
                                                request.client(),
                                                request.operation(),
                                                request.delayNanos() + (isLate ? gapNanos : 0)))
                                .toList());
    }

    /// The same plan with time inserted into one of its faults, so that it has this length.
    ///
    /// @param delayNanos from the time of the strike to its trigger
    /// @param isLate whether the time is inserted in the middle of the fault, and not at its end
    static Scenario lengthened(
            Scenario plan, int strikeId, long delayNanos, long nanos, boolean isLate) {
        if (!plan.plan().episodes().isEmpty()) {
            return plan.withEpisodes(
                    plan.plan().episodes().stream()
                            .map(episode ->
                                    episode.strike()
                                                    .filter(strike -> strike.id() == strikeId)
                                                    .isPresent()
                                            ? lengthened(episode, nanos, isLate)
                                            : episode)
                            .toList());
        }
        Strike chosen =
                plan.strikes().stream()
                        .filter(strike -> strike.id() == strikeId)
                        .findFirst()
                        .orElseThrow();
        long gap = nanos - chosen.durationNanos();
        if (gap <= 0) {
            return plan;
        }
        long cut = chosen.atNanos() + delayNanos + (chosen.durationNanos() - 1) / (isLate ? 2 : 1);
        LongUnaryOperator shifted = time -> time > cut ? time + gap : time;
        List<Strike> strikes =
                plan.strikes().stream()
                        .map(strike ->
                                strike.beginningAt(shifted.applyAsLong(strike.atNanos()))
                                        .lasting(
                                                strike.durationNanos()
                                                        + (strike.equals(chosen)
                                                                        || (strike.atNanos() <= cut
                                                                                && cut
                                                                                        < strike
                                                                                                .endNanos())
                                                                ? gap
                                                                : 0)))
                        .toList();
        Scenario longer =
                plan.withStrikes(strikes)
                        .withArrivals(
                                plan.plan().arrivals().stream()
                                        .map(arrival ->
                                                arrival.at(shifted.applyAsLong(arrival.atNanos())))
                                        .toList())
                        .until(Math.max(cut, plan.spec().time().toNanos()) + gap);
        Timing timing = plan.timing();
        if (timing == null) {
            return longer;
        }
        timing =
                timing.withLaterRounds(
                        timing.laterRounds().stream()
                                .map(round ->
                                        new Timing.Round(
                                                shifted.applyAsLong(round.atNanos()),
                                                round.latencyNanos(),
                                                round.syncNanos()))
                                .toList());
        // Clients that outwaited the fault still do.
        return longer.withTiming(
                timing.loadTimeoutNanos() > 0
                        ? timing.forApplication(timing.loadTimeoutNanos() + gap)
                        : timing);
    }
}
