package dev.ordeal.search.application.planner;

import dev.ordeal.search.application.Combination;
import dev.ordeal.search.application.Experiment;
import dev.ordeal.search.application.Grid;
import dev.ordeal.search.application.Passes;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.workloads.session.ExitCode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts the tries that have struck each combination of an application's grid, for the bounds of the search.
final class GridTally {
    private final Map<Combination, Integer> tries = new HashMap<>();
    private final Map<Combination, Integer> violations = new HashMap<>();

    /// Counts the combinations of the grid that a try has struck.
    void add(Observation seen, List<Combination> struck) {
        if (!seen.hasVerdict()) {
            return;
        }
        for (Combination cell : struck) {
            tries.merge(cell, 1, Integer::sum);
            violations.merge(cell, seen.result() == ExitCode.VIOLATED ? 1 : 0, Integer::sum);
        }
    }

    /// Lists the experiments, or the combinations of the bursts if the load has no episodes.
    List<SearchBounds.Cell> listCells(Grid grid, @Nullable Passes passes) {
        Stream<SearchBounds.Cell> cells =
                passes == null
                        ? grid.combinations().stream().map(this::cell)
                        : passes.experiments().stream()
                                .map(experiment -> cell(experiment, passes.listed(experiment)));
        return cells.sorted(
                        Comparator.comparing(SearchBounds.Cell::service)
                                .thenComparing(SearchBounds.Cell::event))
                .toList();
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
