package dev.ordeal.results.report.cause;

import dev.ordeal.checker.Judgement;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.nodes.LogComparison;
import dev.ordeal.results.report.nodes.NodeReport;
import dev.ordeal.results.report.requests.RequestReport;
import dev.ordeal.results.report.requests.RequestTrail;
import dev.ordeal.results.report.requests.RowTable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The violation that a report leads with, and the results of all analyses that explain it.
public final class Explanation {
    private final ChosenViolation violation;
    private final RequestReport requests;
    private final @Nullable NodeReport nodeReport;
    private final @Nullable LogComparison logComparison;
    private final Cause cause;

    /// @param run a run whose facts are known
    /// @param judgement a violated one
    public Explanation(RunData run, Judgement judgement, RequestTrail trail) {
        violation = new ChosenViolation(run, judgement);
        requests = new RequestReport(trail, violation);
        nodeReport = requests.hasReplicas() ? NodeReport.of(run, violation).orElse(null) : null;
        logComparison = LogComparison.of(run, judgement, violation).orElse(null);
        cause = Cause.of(run, violation, requests);
    }

    public ChosenViolation violation() {
        return violation;
    }

    public RequestReport requests() {
        return requests;
    }

    public RequestTrail trail() {
        return requests.trail();
    }

    public Cause cause() {
        return cause;
    }

    /// Empty unless the system is replicated, and something is known about its nodes.
    public Optional<NodeReport> nodeReport() {
        return Optional.ofNullable(nodeReport);
    }

    public Optional<LogComparison> logComparison() {
        return Optional.ofNullable(logComparison);
    }

    /// Returns the comparison of the logs if it shows the chosen violation, and so belongs on the first screen.
    public Optional<LogComparison> chosenLogs() {
        return logComparison().filter(logs -> violation.finding.isAboutCommits());
    }

    /// Returns the rows that violate the check, if its evidence has any.
    public Optional<RowTable> offendingRows() {
        return RowTable.of(trail(), violation);
    }
}
