package dev.ordeal.cli.results;

import static dev.ordeal.checker.io.Json.JSON;

import dev.ordeal.cli.terminal.Table;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.report.files.RunSummary.Measured;
import dev.ordeal.results.site.Run;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

public final class RunTable {
    /// For what was not measured.
    static final String NONE = "–";

    private RunTable() {}

    public static String json(Run run) {
        return JSON.valueToTree(run).toString();
    }

    public static void print(List<Run> runs, PrintWriter out) {
        table(runs).print(out, false);
    }

    /// Adds a row for all runs together: how often each kind of fault took effect, and which ones never did.
    public static void printSearch(List<Run> runs, PrintWriter out) {
        Table table = table(runs);
        FaultTotals faults = FaultTotals.of(runs);
        if (!faults.effective().isEmpty()) {
            String all = "all " + runs.size();
            table.row("", all, "", "", "", "", "", faults.toString(), faults.missing());
        }
        table.print(out, false);
    }

    private static Table table(List<Run> runs) {
        String[] head = {
            "Seed",
            "Run",
            "Verdict",
            "Operations",
            "ok/s",
            "p99 ms",
            "Unknown %",
            "Faults",
            "Result"
        };
        Table table = new Table(head);
        for (Run run : runs) {
            RunSummary of = run.summary();
            table.row(
                    Long.toString(of.seed()),
                    run.name(),
                    of.verdict(),
                    cell(of, "%,d", Measured::operations),
                    cell(of, "%,.0f", Measured::okPerSecond),
                    cell(of, "%,.1f", it -> it.p99Nanos() == null ? null : it.p99Nanos() / 1e6),
                    cell(of, "%.1f", it -> 100.0 * it.unknown() / Math.max(1, it.operations())),
                    FaultTotals.of(List.of(run)).toString(),
                    of.sentence());
        }
        return table;
    }

    private static String cell(
            RunSummary summary, String format, Function<Measured, @Nullable Object> figure) {
        Measured figures = summary.figures();
        Object value = figures == null ? null : figure.apply(figures);
        return value == null ? NONE : String.format(Locale.ROOT, format, value);
    }
}
