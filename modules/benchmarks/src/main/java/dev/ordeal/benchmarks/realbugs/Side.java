package dev.ordeal.benchmarks.realbugs;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of the runs on one side of a real bug.
///
/// @param system the system with version and mode
/// @param hunts the number of searches for a violation
/// @param shownAfter for each successful search, the duration of the load until the evidence was complete, in seconds; in
/// ascending order
/// @param checks the names of the checks that found the last violation; empty: there was none
/// @param sentence the result of the first of these checks; without a violation, the reason of an undecided check; null: all
/// checks passed
/// @param runs the number of runs in all searches
/// @param load the duration of the load of all runs, in seconds
/// @param operations the number of operations in all runs
/// @param command the command that repeats the last run
@JsonInclude(JsonInclude.Include.NON_NULL)
record Side(
        String system,
        int hunts,
        List<Double> shownAfter,
        List<String> checks,
        @Nullable String sentence,
        int runs,
        double load,
        long operations,
        String command) {
    Side {
        shownAfter = shownAfter.stream().sorted().toList();
        checks = List.copyOf(checks);
    }

    boolean violated() {
        return !shownAfter.isEmpty();
    }

    /// Whether every hunt found a violation.
    boolean alwaysViolated() {
        return shownAfter.size() == hunts;
    }

    boolean undecided() {
        return !violated() && sentence != null;
    }

    /// `3 of 3`.
    String found() {
        return shownAfter.size() + " of " + hunts;
    }

    double medianSeconds() {
        return shownAfter.get(shownAfter.size() / 2);
    }

    double worstSeconds() {
        return shownAfter.getLast();
    }
}
