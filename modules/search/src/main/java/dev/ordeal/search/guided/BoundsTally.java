package dev.ordeal.search.guided;

import dev.ordeal.search.application.Combination;
import dev.ordeal.search.application.Experiment;
import dev.ordeal.search.application.Measurements;
import dev.ordeal.search.application.Measurements.Timer;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.serial.SerialSummary;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds up the [Measurements] of tries to the bounds of their search. A try without a verdict extends no bound.
final class BoundsTally {
    private final Set<Timer> timers = new LinkedHashSet<>();
    private final Map<Combination, Integer> tries = new HashMap<>();
    private final Map<Combination, Integer> violations = new HashMap<>();
    private final List<StateSizes.Trial> acceptedSizes = new ArrayList<>();
    private final List<StateSizes.Trial> refusedSizes = new ArrayList<>();
    private int loggedTransfers;
    private int trafficTransfers;
    private long activeNanos;
    private long longestFaultNanos;
    private long longestUptimeNanos;

    void add(Observation seen) {
        activeNanos += seen.activeNanos();
        Measurements measured = seen.measurements();
        if (!hasVerdict(seen)) {
            return;
        }
        Transfers transfers = Objects.requireNonNullElse(measured.transfers(), Transfers.NONE);
        loggedTransfers += transfers.logged();
        trafficTransfers += transfers.inTraffic();
        timers.addAll(measured.timers());
        longestFaultNanos = Math.max(longestFaultNanos, measured.longestFaultNanos());
        longestUptimeNanos = Math.max(longestUptimeNanos, measured.longestUptimeNanos());
    }

    /// Counts the combinations of the grid that a try has struck.
    void addCombinations(Observation seen, List<Combination> struck) {
        if (!hasVerdict(seen)) {
            return;
        }
        for (Combination cell : struck) {
            tries.merge(cell, 1, Integer::sum);
            violations.merge(cell, seen.result() == ExitCode.VIOLATED ? 1 : 0, Integer::sum);
        }
    }

    private static boolean hasVerdict(Observation seen) {
        return seen.result() == ExitCode.VALID || seen.result() == ExitCode.VIOLATED;
    }

    void addTrial(StateSizes.Trial trial, Observation seen) {
        (seen.result() == ExitCode.VALID ? acceptedSizes : refusedSizes).add(trial);
    }

    boolean hasRefusedValues() {
        return refusedSizes.stream().anyMatch(trial -> trial.valueBytes() > 0);
    }

    /// The first trial of values, and that of keys.
    private static List<String> describe(List<StateSizes.Trial> trials) {
        return Stream.concat(
                        trials.stream().filter(trial -> trial.valueBytes() > 0).limit(1),
                        trials.stream().filter(trial -> trial.keys() > 0))
                .map(StateSizes.Trial::words)
                .toList();
    }

    boolean lacks(Timer timer) {
        return !timers.contains(timer);
    }

    SearchBounds bounds(
            List<String> faultsOff,
            @Nullable ApplicationPlanner application,
            @Nullable SerialSummary serial,
            Account account,
            String transferAdvice,
            String busiestThread) {
        return new SearchBounds(
                activeNanos,
                longestFaultNanos,
                longestUptimeNanos,
                timers.stream()
                        .filter(timer ->
                                timer.fired()
                                        || lacks(new Timer(timer.service(), timer.nanos(), true)))
                        .toList(),
                faultsOff,
                application == null
                        ? List.of()
                        : cells(application)
                                .sorted(
                                        Comparator.comparing(SearchBounds.Cell::service)
                                                .thenComparing(SearchBounds.Cell::event))
                                .toList(),
                application == null ? 0 : application.leftOutSites(),
                0,
                serial,
                account,
                new StateSummary(
                        loggedTransfers,
                        trafficTransfers,
                        transferAdvice,
                        describe(acceptedSizes.reversed()),
                        describe(refusedSizes)),
                busiestThread);
    }

    /// The experiments, or else the combinations of the bursts.
    private Stream<SearchBounds.Cell> cells(ApplicationPlanner application) {
        return application
                .passes()
                .map(passes ->
                        passes.experiments().stream()
                                .map(experiment -> cell(experiment, passes.listed(experiment))))
                .orElseGet(() -> application.grid.combinations().stream().map(this::cell));
    }

    private static SearchBounds.Cell cell(Experiment experiment, ListedExperiment listed) {
        return new SearchBounds.Cell(
                experiment.point().service(),
                experiment.eventText(),
                experiment.column().words(),
                listed.runs(),
                listed.violations(),
                listed.kind() == ListedExperiment.Kind.FAULT,
                listed.state() == ListedExperiment.State.NOT_COMPARABLE);
    }

    private SearchBounds.Cell cell(Combination cell) {
        return new SearchBounds.Cell(
                cell.site().service(),
                cell.site().event(),
                cell.column().words(),
                tries.getOrDefault(cell, 0),
                violations.getOrDefault(cell, 0),
                false,
                false);
    }
}
