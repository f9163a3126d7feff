package dev.ordeal.search.application;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Chooses the faults of tries in which a key has had many operations before they strike. Some bugs need that: a list outgrows a page or a
/// buffer, or every hundredth write compacts the others.
public final class LongHistories {
    /// The operations of the first history. Later ones are up to [#MAX_FACTOR] times as long.
    private static final int OPERATIONS = 240;

    private static final int MAX_FACTOR = 4;
    private static final int KEYS_WITH_LATE_EVENTS = 4;

    /// A crash or a race in rare work is the most likely bug.
    private static final List<GridFault> AT_LATE_EVENTS =
            List.of(
                    GridFault.KILL,
                    GridFault.OVERLAP,
                    GridFault.POWER,
                    GridFault.PAUSE,
                    GridFault.PARTITION);

    private final Grid grid;

    /// The sites that a healthy system shows only within a long history, so that no episode reaches them.
    private final Set<Site> lateSites = new HashSet<>();

    private final Set<Combination> plannedLate = new HashSet<>();
    private int turns;

    /// One try.
    ///
    /// @param hasAllKinds false if its first history has only some of the kinds that write, since one kind may undo what another builds up
    /// @param afterHistory these strike on the first key, one after the other
    /// @param withinHistory each of these waits for its event while another key gets its history, since the event may come only once
    public record Turn(
            int operations,
            boolean hasAllKinds,
            List<List<Combination>> afterHistory,
            List<Combination> withinHistory) {
        public int keys() {
            return 1 + withinHistory.size();
        }

        public void addTo(BurstPlan plan) {
            plan.addHistory(0, operations, hasAllKinds);
            for (int key = 1; key < keys(); key++) {
                plan.addWithinHistory(withinHistory.get(key - 1), key, operations);
            }
            afterHistory.forEach(cells -> plan.add(cells, 0));
        }
    }

    public LongHistories(Grid grid) {
        this.grid = grid;
    }

    /// Whether a plan has a long history before its first strike. Expensive operations get half the length.
    static boolean isBeginningOf(Scenario plan) {
        long firstNanos = plan.strikes().stream().mapToLong(Strike::atNanos).min().orElse(0);
        return plan.plan().arrivals().stream()
                        .filter(arrival -> arrival.atNanos() < firstNanos)
                        .count()
                >= OPERATIONS / 2;
    }

    /// Compares the sites of the survey with those that a long history has shown before its first fault.
    public void learn(Calibration ofSurvey, Calibration ofHistory) {
        ofHistory.causes().stream()
                .filter(cause ->
                        !cause.onlyReads() && ofSurvey.operationBefore(cause.site()).isEmpty())
                .forEach(cause -> lateSites.add(cause.site()));
    }

    public Turn takeTurn(Rng rng) {
        int turn = turns++;
        int factor = Math.min(MAX_FACTOR, 1 + turn / 3);
        List<Combination> open =
                grid.combinations().stream()
                        .filter(cell ->
                                lateSites.contains(cell.site())
                                        && AT_LATE_EVENTS.contains(cell.column())
                                        && !plannedLate.contains(cell))
                        .sorted(
                                Comparator.comparing((Combination cell) ->
                                                cell.site().kind() == Site.Kind.REPLY)
                                        .thenComparingInt(
                                                cell -> AT_LATE_EVENTS.indexOf(cell.column())))
                        .toList();
        List<Combination> late = open.stream().limit(KEYS_WITH_LATE_EVENTS / factor).toList();
        plannedLate.addAll(late);
        if (late.equals(open)) {
            plannedLate.clear();
        }
        return new Turn(OPERATIONS * factor, turn % 2 == 0, grid.takeSomeOfEachKind(rng), late);
    }
}
