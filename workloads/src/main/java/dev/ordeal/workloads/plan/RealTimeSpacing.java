package dev.ordeal.workloads.plan;

import static dev.ordeal.checker.history.Nanos.MILLI;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.DiskFailure;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Spreads a succession of strikes out for a cluster that runs in real time, and drops those that no longer fit. After each strike,
/// its nodes get the time to restart, and the cluster some more to answer clients.
///
/// Few strikes are left, so the first ones come in rounds that have each kind of fault once. The first round is always kept: in a
/// short run, its gaps shrink instead.
///
/// The time for a restart is the estimate of the system, not a measurement, because a seed must give the same plan on
/// every machine.
final class RealTimeSpacing {
    private static final long MAX_GAP_NANOS = 1_250 * MILLI;

    /// What Docker, SSH, or the command that starts an attached node, adds to a restart.
    private static final long RESTART_OVERHEAD_NANOS = 500 * MILLI;

    private static final int ROUNDS = 3;

    /// The rounds in which no strikes overlap. One fault can hide the effect of another from its probe.
    private static final int ROUNDS_WITHOUT_OVERLAP = 2;

    private final List<NodeId> nodes;
    private final long restartNanos;
    private final long endNanos;
    private final RandomGenerator random;

    /// @param round from 1; all strikes after the last round have the same number
    /// @param restartNanos how long its nodes need to serve again after it; 0 if it ends no process
    /// @param gapNanos the time for clients after that
    private record Turn(Strike strike, int round, long restartNanos, long gapNanos) {
        long recoveryNanos() {
            return restartNanos + gapNanos;
        }
    }

    /// @param endNanos the time by which the last strike must be over
    RealTimeSpacing(RunSpec spec, long endNanos, RandomGenerator random) {
        TestedSystem system = KnownSystems.named(spec.system()).orElseThrow();
        boolean hasOverhead =
                Set.of(ClusterKind.DOCKER, ClusterKind.SSH, ClusterKind.ATTACH)
                        .contains(spec.cluster());
        this.nodes = system.services(spec.nodes()).nodes();
        this.restartNanos =
                system.restartTime().toNanos() + (hasOverhead ? RESTART_OVERHEAD_NANOS : 0);
        this.endNanos = endNanos;
        this.random = random;
    }

    /// @param succession strikes that follow one another, and are over in time
    /// @param overlapping whether some strikes begin while the previous one is still in force
    List<Strike> spread(List<Strike> succession, boolean overlapping) {
        if (succession.isEmpty()) {
            return List.of();
        }
        List<Turn> turns = inRounds(succession);
        long recovered = succession.getFirst().atNanos();
        double gapScale = gapScale(turns, endNanos - recovered);
        List<Strike> strikes = new ArrayList<>();
        boolean mayOverlapLast = false;
        for (Turn turn : turns) {
            boolean overlaps = mayOverlapLast && random.nextBoolean();
            Strike strike = movedTo(recovered, turn.strike);
            if (turn.round > 1
                    && (gapScale < 1 || strike.endNanos() + turn.restartNanos > endNanos)) {
                break;
            }
            // An overlapping strike leaves its own slot empty: two faults need a longer recovery.
            strikes.add(overlaps ? during(strikes.getLast(), strike) : strike);
            recovered = strike.endNanos() + (long) (gapScale * turn.recoveryNanos());
            // A live cluster holds strikes back while nodes restart.
            mayOverlapLast =
                    overlapping
                            && !overlaps
                            && turn.restartNanos == 0
                            && turn.round > ROUNDS_WITHOUT_OVERLAP;
        }
        return Collections.unmodifiableList(strikes);
    }

    /// Restarts come last in the first round, so that a slow one cannot keep another kind from its first strike.
    private List<Turn> inRounds(List<Strike> succession) {
        Map<String, Integer> counts = new HashMap<>();
        List<Turn> turns = new ArrayList<>();
        for (Strike strike : succession) {
            int round = Math.min(counts.merge(strike.fault().kind(), 1, Integer::sum), ROUNDS + 1);
            long gap = random.nextLong(FaultPace.RECOVERY_GAP_NANOS, MAX_GAP_NANOS);
            turns.add(new Turn(strike, round, restartNanos(strike), gap));
        }
        turns.sort(
                Comparator.comparingInt(Turn::round)
                        .thenComparing(turn -> turn.round == 1 && turn.restartNanos > 0));
        return turns;
    }

    /// The factor, at most 1, by which the gaps of the first round must shrink to fit into this time.
    private static double gapScale(List<Turn> turns, long availableNanos) {
        List<Turn> first = turns.stream().filter(turn -> turn.round == 1).toList();
        long faults = first.stream().mapToLong(turn -> turn.strike.durationNanos()).sum();
        long gaps = first.stream().limit(first.size() - 1L).mapToLong(Turn::recoveryNanos).sum();
        return faults + gaps <= availableNanos ? 1 : (double) (availableNanos - faults) / gaps;
    }

    /// Nodes that restart together compete for the cores: each further one adds half the time of the first.
    private long restartNanos(Strike strike) {
        Optional<NodeId> anyLeader = Optional.of(nodes.getFirst());
        int restarts =
                strike.drawCourse(nodes, anyLeader).stream()
                        .flatMap(course -> course.steps().stream())
                        .filter(RealTimeSpacing::endsStrikeWithRestart)
                        .mapToInt(step -> step.injection().nodes().size())
                        .sum();
        return restarts == 0 ? 0 : restartNanos * (restarts + 1) / 2;
    }

    private static boolean endsStrikeWithRestart(Course.Step step) {
        if (step.injection() instanceof Injection.Stopped) {
            return true; // Each step of a rolling stop waits for its restart.
        }
        return step.to() == 100
                && switch (step.injection()) {
                    case Injection.Killed killed -> true;
                    case Injection.PowerLoss loss -> true;
                    case Injection.Steps steps -> true;
                    case Injection.FilesDamaged damaged -> true;
                    case Injection.DiskFailed disk -> disk.failure() != DiskFailure.SLOW;
                    default -> false;
                };
    }

    /// Half of the overlapping strikes at a leader wait for an election, the only [Moment] that real nodes report.
    private Strike during(Strike previous, Strike strike) {
        return strike.fault().aimsAtTheLeader() && random.nextBoolean()
                ? movedTo(previous.atNanos(), strike).at(Moment.ELECTED)
                : movedTo(previous.atNanos() + previous.durationNanos() / 2, strike);
    }

    private static Strike movedTo(long atNanos, Strike strike) {
        return new Strike(
                strike.id(), atNanos, strike.durationNanos(), strike.fault(), strike.choice());
    }
}
