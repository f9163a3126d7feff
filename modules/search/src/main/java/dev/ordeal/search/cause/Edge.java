package dev.ordeal.search.cause;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One end of a window.
///
/// @param passed the gaps beyond it in which the fault did no harm, the nearest first; empty if none was found
/// @param failures the number of gaps on the way to it that failed
/// @param skipped the number of those that were not tested
/// @param failsFurtherOut whether there is another window beyond it
record Edge(List<Integer> passed, int failures, int skipped, boolean failsFurtherOut) {
    /// Runs the episode with its fault in each of some gaps, in one try.
    interface Probe {
        /// Returns those in which the fault came; empty if the try failed.
        Optional<List<Integer>> passed(List<Integer> gaps) throws Trials.NoVerdictException;
    }

    /// Finds a gap that passes next to one that fails. Most windows are narrow, so it tries the nearest gaps together first. If that fails,
    /// it does not tell which of them did, so single gaps follow: at doubling distances, and then by bisection.
    ///
    /// @param gaps on one side of the strike, the nearest first
    /// @param perTry how many gaps may share a try
    static Edge find(List<Integer> gaps, int perTry, Probe probe) throws Trials.NoVerdictException {
        List<Integer> nearest = gaps.subList(0, Math.min(gaps.size(), perTry));
        if (nearest.size() > 1) {
            Optional<List<Integer>> result = probe.passed(nearest);
            if (result.isPresent() && result.get().contains(nearest.getFirst())) {
                return new Edge(result.get(), 0, 0, false);
            }
        }
        int failing = -1;
        int passing = gaps.size();
        int failures = 0;
        while (passing - failing > 1) {
            int next =
                    passing == gaps.size()
                            ? Math.clamp(2L * failing + 1, 0, passing - 1)
                            : (failing + passing) / 2;
            Optional<List<Integer>> result = probe.passed(List.of(gaps.get(next)));
            if (result.isEmpty()) {
                failing = next;
                failures++;
            } else if (!result.get().isEmpty()) {
                passing = next;
            } else {
                throw new Trials.NoVerdictException(
                        "the request did not make the same calls each time");
            }
        }
        if (passing == gaps.size()) {
            return new Edge(List.of(), failures, passing - failures, false);
        }
        List<Integer> passed = new ArrayList<>(List.of(gaps.get(passing)));
        List<Integer> further = gaps.subList(passing + 1, Math.min(gaps.size(), passing + perTry));
        if (further.isEmpty()) {
            return new Edge(passed, failures, passing - failures, false);
        }
        Optional<List<Integer>> result = probe.passed(further);
        result.ifPresent(passed::addAll);
        return new Edge(passed, failures, passing - failures, result.isEmpty());
    }
}
