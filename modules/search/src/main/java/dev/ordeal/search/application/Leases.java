package dev.ordeal.search.application;

import static dev.ordeal.search.strategy.Window.SECOND;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds out how long a stalled or crashed request keeps its rivals out. A lease may be only a number in a database, so it is measured from outside.
///
/// If the rival of an experiment was refused or kept waiting, the experiment could not have failed. The earliest such experiment of a
/// request is repeated as a probe: rivals keep coming for a very long time. If one succeeds, the others are repeated with a rival
/// that comes so late. If none does, the lock has no lease within reach, or the rival is refused for another reason.
final class Leases {
    /// Outlasts a lease of a quarter of an hour.
    static final long FIRST_PROBE_NANOS = 16 * 60 * SECOND;

    /// Outlasts a lease of an hour. Only later passes can afford it.
    static final long LAST_PROBE_NANOS = 64 * 60 * SECOND;

    /// An operation that is refused by chance would get probes without end.
    private static final int MAX_PROBES = 2;

    /// The faults that keep a request from releasing its lock. Pauses come first, because they stop its own timeouts too.
    private static final List<GridFault> FAULTS =
            List.of(
                    GridFault.PAUSE,
                    GridFault.KILL,
                    GridFault.LATE_MESSAGE,
                    GridFault.PARTITION,
                    GridFault.STOP,
                    GridFault.POWER);

    static final Comparator<Experiment> PAUSES_FIRST =
            Comparator.comparingInt(experiment -> FAULTS.indexOf(experiment.column()));

    /// The form in which an experiment is repeated: its request stays stalled, or dead, until the last rival has come.
    ///
    /// @param nanos when that rival comes, counted from the fault
    public record Stall(long nanos, boolean isProbe) {}

    /// The experiments that probably meet the same lease.
    private record Contest(String holder, String operation, String rival) {
        static Contest of(Experiment experiment) {
            EventPoint point = experiment.point();
            return new Contest(
                    point.isReply() ? point.peer() : point.service(),
                    point.operation(),
                    experiment.second());
        }
    }

    private final List<EventPoint> points;

    /// The experiments whose rival has never succeeded, each with the longest lease that it has outlasted.
    private final Map<Experiment, Long> keptOut = new LinkedHashMap<>();

    /// Those that have missed their event. Once their lease is known they wait it out, so that they do not lock each other out.
    private final Set<Experiment> missed = new HashSet<>();

    private final Map<Contest, Long> leaseNanos = new HashMap<>();
    private final Map<Contest, Integer> probes = new HashMap<>();

    /// The longest probe that is not worth repeating, mostly because no rival succeeded in it.
    private final Map<Contest, Long> vainProbeNanos = new HashMap<>();

    /// @param points in the order of their times
    Leases(List<EventPoint> points) {
        this.points = points;
    }

    static boolean interruptsCall(Experiment experiment) {
        Site.Kind kind = experiment.point().site().kind();
        return FAULTS.contains(experiment.column())
                && (kind == Site.Kind.CALL || kind == Site.Kind.REPLY);
    }

    /// Takes an episode that has reached its event. The order of the calls within a generation does not matter.
    ///
    /// @param stall empty if it had its usual form
    void learn(Experiment experiment, Optional<Stall> stall, EpisodeResults.Rivals rivals) {
        Contest contest = Contest.of(experiment);
        boolean isProbe = stall.filter(Stall::isProbe).isPresent();
        long nanos = stall.map(Stall::nanos).orElse(0L);
        forget(experiment);
        if (rivals.wereKeptOut()) {
            keptOut.put(experiment, nanos);
        } else if (isProbe) {
            leaseNanos.merge(contest, rivals.admittedNanos(), Math::max);
        }
        if (isProbe
                && (probes.merge(contest, 1, Integer::sum) >= MAX_PROBES || rivals.wereKeptOut())) {
            vainProbeNanos.merge(contest, nanos, Math::max);
        }
    }

    void noteMiss(Experiment experiment) {
        missed.add(experiment);
    }

    /// Gives up the repetitions of an experiment.
    void forget(Experiment experiment) {
        keptOut.remove(experiment);
        missed.remove(experiment);
    }

    /// Whether the experiment has no result yet, because a longer stall may still let its rival in.
    boolean awaitsLongerStall(Experiment experiment) {
        return keptOut.containsKey(experiment)
                && (isShorterThanLease(experiment)
                        || !vainProbeNanos.containsKey(Contest.of(experiment)));
    }

    /// Returns the form in which the experiment is due. It is empty if there is none, or if it waits for the probe of another.
    ///
    /// @param probeNanos the length of a probe that the search can afford
    Optional<Stall> findDueStall(Experiment experiment, long probeNanos) {
        if (!keptOut.containsKey(experiment) && !missed.contains(experiment)) {
            return Optional.empty();
        }
        Contest contest = Contest.of(experiment);
        if (isShorterThanLease(experiment)) {
            return Optional.of(new Stall(leaseNanos.getOrDefault(contest, 0L), false));
        }
        return keptOut.containsKey(experiment)
                        && vainProbeNanos.getOrDefault(contest, 0L) < probeNanos
                        && experiment.equals(chooseProbe(contest))
                ? Optional.of(new Stall(probeNanos, true))
                : Optional.empty();
    }

    private boolean isShorterThanLease(Experiment experiment) {
        return keptOut.getOrDefault(experiment, 0L)
                < leaseNanos.getOrDefault(Contest.of(experiment), 0L);
    }

    /// The earliest event is best, because after a commit the rival may be refused for good, as when a seat is sold.
    private Experiment chooseProbe(Contest contest) {
        return keptOut.keySet().stream()
                .filter(other -> Contest.of(other).equals(contest) && !isShorterThanLease(other))
                .min(
                        PAUSES_FIRST
                                .thenComparingInt(other -> points.indexOf(other.point()))
                                .thenComparing(Experiment::id))
                .orElseThrow();
    }
}
