package dev.ordeal.results.site;

import dev.ordeal.results.report.files.RunSummary;
import java.util.Objects;

/// A run in the list of all runs.
///
/// @param name of its folder in `results/runs`
public record Run(String name, RunSummary summary) {
    public Run {
        // Jackson passes null if a line lacks one.
        Objects.requireNonNull(name);
        Objects.requireNonNull(summary);
    }

    /// The path of its report in the results directory. A run without a verdict has no such file.
    String report() {
        return "runs/" + name + "/report.html";
    }

    /// Whether its line in `runs.jsonl` may be out of date: it may have ended since, or the line may lack the masks of its failure.
    boolean needsReading() {
        return isUnfinished() || summary.verdict().equals(RunSummary.FAILED);
    }

    /// Whether the summary may still change by itself.
    boolean isUnfinished() {
        return summary.verdict().equals(RunSummary.UNFINISHED);
    }
}
