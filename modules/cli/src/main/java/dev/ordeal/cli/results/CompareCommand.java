package dev.ordeal.cli.results;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.report.files.RunSummary.Measured;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "compare",
        description = "Compares the settings and statistics of two runs.",
        footer = {
            "",
            "Example: ordeal results compare results/runs/20260301-120000-register results/latest"
        })
final class CompareCommand extends OrdealCommand {
    @Parameters(
            index = "0",
            paramLabel = "A",
            converter = RunPath.class,
            description = "A run: its directory, its name, or a unique part of the name.")
    private Path first;

    @Parameters(
            index = "1",
            paramLabel = "B",
            converter = RunPath.class,
            description = "Another run.")
    private Path second;

    @Override
    public Integer call() {
        RunSummary a = RunSummary.read(RunDirectory.open(first));
        RunSummary b = RunSummary.read(RunDirectory.open(second));
        Table table = new Table("", "A", "B", "B / A");
        settings(table, a, b);
        figures(table, a, b);
        table.print(out(), false);
        out().println("A: " + Printable.line(a.verdict() + ": " + a.sentence()));
        out().println("B: " + Printable.line(b.verdict() + ": " + b.sentence()));
        if (a.figures() == null || b.figures() == null) {
            out().println("note: to compute the missing statistics of a run, use ordeal check RUN");
        }
        return 0;
    }

    private static void settings(Table table, RunSummary a, RunSummary b) {
        setting(table, "system", a.system(), b.system());
        setting(table, "workload", a.workload(), b.workload());
        setting(
                table,
                "cluster",
                RunFacts.clusterWord(a.cluster()),
                RunFacts.clusterWord(b.cluster()));
        setting(table, "nodes", a.nodes(), b.nodes());
        setting(table, "faults", String.join(" ", a.faults()), String.join(" ", b.faults()));
        setting(table, "seed", a.seed(), b.seed());
        setting(table, "planted bug", a.bug(), b.bug());
        table.row("verdict", a.verdict(), b.verdict(), "");
    }

    private static void setting(Table table, String name, @Nullable Object a, @Nullable Object b) {
        if (!Objects.equals(a, b)) {
            table.row(name, String.valueOf(a), String.valueOf(b), "");
        }
    }

    private static void figures(Table table, RunSummary a, RunSummary b) {
        Measured of = a.figures();
        Measured other = b.figures();
        if (of == null || other == null) {
            return;
        }
        row(table, "operations", of.operations(), other.operations());
        row(table, "ok per second", of.okPerSecond(), other.okPerSecond());
        millis(table, "p50, ms", of.p50Nanos(), other.p50Nanos());
        millis(table, "p99, ms", of.p99Nanos(), other.p99Nanos());
        row(table, "unknown outcomes", of.unknown(), other.unknown());
        millis(table, "without a leader, ms", of.leaderlessNanos(), other.leaderlessNanos());
        counts(table, "", of.events(), other.events());
        counts(table, " in effect", of.effective(), other.effective());
    }

    private static void counts(
            Table table, String suffix, Map<String, Long> of, Map<String, Long> other) {
        Set<String> names = new TreeSet<>(of.keySet());
        names.addAll(other.keySet());
        for (String name : names) {
            row(table, name + suffix, of.getOrDefault(name, 0L), other.getOrDefault(name, 0L));
        }
    }

    private static void row(Table table, String name, @Nullable Number a, @Nullable Number b) {
        String ratio = RunTable.NONE;
        if (a != null && b != null && a.doubleValue() > 0) {
            ratio = String.format(Locale.ROOT, "%.2f", b.doubleValue() / a.doubleValue());
        }
        table.row(name, number(a), number(b), ratio);
    }

    private static String number(@Nullable Number number) {
        String format = number instanceof Double ? "%,.1f" : "%,d";
        return number == null ? RunTable.NONE : String.format(Locale.ROOT, format, number);
    }

    private static void millis(Table table, String name, @Nullable Long a, @Nullable Long b) {
        Double first = a == null ? null : (Double) (a / 1e6);
        row(table, name, first, b == null ? null : (Double) (b / 1e6));
    }
}
