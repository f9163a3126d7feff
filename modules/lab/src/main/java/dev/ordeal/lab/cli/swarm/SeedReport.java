package dev.ordeal.lab.cli.swarm;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.lab.swarm.SeedRange;
import dev.ordeal.lab.swarm.SeedResults;
import dev.ordeal.lab.swarm.SeedResults.NotValid;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.sim.Coverage;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Workload;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Prints the results of simulated seeds. It simulates those that are not valid again, because other machines return only verdicts.
final class SeedReport {
    /// The short output describes this many seeds for each verdict, and counts the others.
    private static final int MAX_DESCRIBED = 2;

    private final SeedRange work;
    private final Path records;
    private final PrintWriter out;
    private final boolean showsLists;
    private final Map<String, Integer> countsByVerdict = new HashMap<>();
    private int undescribed;
    private SeedResults total = SeedResults.NONE;

    SeedReport(SeedRange work, Path records, boolean showsLists, PrintWriter out) {
        this.showsLists = showsLists;
        this.work = work;
        this.records = records;
        this.out = out;
    }

    /// Returns whether further results are wanted.
    boolean add(SeedResults next) {
        total = total.plus(next);
        next.notValid().forEach(this::report);
        return total.goesOn(work.keepGoing());
    }

    SeedResults total() {
        return total;
    }

    /// The totals include the coverage, because runs without faults and elections prove little.
    void printTotals(long elapsedNanos, String per) {
        double seconds = elapsedNanos / 1e9;
        double simulated = total.simulatedNanos() / 1e9;
        out.printf(
                Locale.ROOT, "%,d seeds, %.1f %s; ", total.seeds(), total.seeds() / seconds, per);
        out.printf(
                Locale.ROOT,
                "%.2f simulated hours, %.0f times real time; %s%n",
                simulated / 3600,
                simulated / seconds,
                Coverage.inWords(total.coverage()));
    }

    /// Returns the code of the worst verdict, or [ExitCode#UNDECIDED] if the service was restless.
    ExitCode printVerdict() {
        printNotes();
        long violated = total.violated();
        long undecided = total.undecided();
        if (violated > 0 || undecided > 0) {
            ExitCode code = violated > 0 ? ExitCode.VIOLATED : ExitCode.UNDECIDED;
            print(code, violated > 0 ? violated : undecided);
            return code;
        }
        print(ExitCode.VALID, total.seeds());
        List<String> excess = work.excess(total);
        excess.forEach(why -> out.println("RESTLESS: " + why));
        if (total.restless() > 0) {
            out.println(
                    String.format(
                            Locale.ROOT,
                            "RESTLESS: %,d of %,d seeds",
                            total.restless(),
                            total.seeds()));
        }
        return excess.isEmpty() && total.restless() == 0 ? ExitCode.VALID : ExitCode.UNDECIDED;
    }

    /// Quotes the excuses. The short output only says what it has left out.
    private void printNotes() {
        if (showsLists) {
            total.excuses()
                    .values()
                    .forEach(quote -> out.println("note: " + Printable.line(quote)));
            return;
        }
        if (undescribed > 0) {
            out.printf(
                    "%s recorded in %s%n",
                    Plural.of(undescribed, "more run"), records.resolve("runs"));
        }
        if (!total.excuses().isEmpty()) {
            out.printf(
                    "note: %s of excused failure (expected, and no bug), which --verbose quotes%n",
                    Plural.of(total.excuses().size(), "kind"));
        }
    }

    ExitCode printInterrupted() {
        ExitCode code = ExitCode.worst(List.of(printVerdict(), ExitCode.UNDECIDED));
        long all = work.last() - work.first() + 1;
        out.printf(
                Locale.ROOT, "%s: interrupted after %,d of %,d seeds%n", code, total.seeds(), all);
        return code;
    }

    private void print(ExitCode code, long seeds) {
        out.println(String.format(Locale.ROOT, "%s: %,d of %,d seeds", code, seeds, total.seeds()));
    }

    /// Prints a note on a swarm that is large but never had what a load of its workload should have.
    void printMissing() {
        Workload workload = Workload.named(work.workload()).orElseThrow();
        List<String> missing = Coverage.missing(workload, total.seeds(), total.coverage());
        if (!missing.isEmpty()) {
            String all = String.join(", ", missing);
            out.printf(
                    Locale.ROOT,
                    "note: %,d seeds, and none had any of these: %s%n",
                    total.seeds(),
                    all);
        }
    }

    private void report(NotValid found) {
        Draw draw = work.draw(found.seed());
        String repeat = Program.command(arguments(work.from(found.seed(), found.seed())));
        String recorded = record(found, draw, repeat);
        if (countsByVerdict.merge(String.valueOf(found.verdict()), 1, Integer::sum) > MAX_DESCRIBED
                && !showsLists) {
            undescribed++;
            return;
        }
        out.printf("seed %s is %s: %s%n", found.seed(), found.verdict(), found.sentence());
        out.printf("  %s%n  %s%n", repeat, recorded);
    }

    static List<String> arguments(SeedRange seeds) {
        boolean isOne = seeds.first() == seeds.last();
        String range = isOne ? "" + seeds.first() : seeds.first() + ".." + seeds.last();
        List<String> arguments = new ArrayList<>();
        arguments.addAll(List.of("sim", seeds.workload(), "--seeds", range));
        if (seeds.bug() != null) {
            arguments.addAll(List.of("--bug", seeds.bug()));
        }
        if (!seeds.ignored().isEmpty()) {
            arguments.addAll(List.of("--ignore", String.join(",", seeds.ignored())));
        }
        Long timeNanos = seeds.timeNanos();
        if (timeNanos != null) {
            arguments.addAll(List.of("--time", timeNanos / 1_000_000 + "ms"));
        }
        return arguments;
    }

    /// A violation counts even if there is no space for its record.
    private String record(NotValid found, Draw draw, String repeat) {
        JudgedRun judged;
        String title = "sim-" + draw.spec().title();
        try {
            Scenario plan = draw.scenario().ignoring(work.ignored());
            Session session =
                    Session.begin(
                            plan,
                            records,
                            title,
                            SessionOptions.DEFAULT.repeatedBy(repeat).ofSearch());
            judged = Executor.of(plan).record(session);
        } catch (RecordException | UncheckedIOException e) {
            return "not recorded in " + records + ": " + Failure.inOneLine(e);
        }
        if (found.violated() && judged.judgement().verdict() instanceof Verdict.Valid) {
            throw new IllegalStateException(
                    "seed %s was violated (%s), but repeating it gives a valid run: %s. Was it simulated by another version of Ordeal?"
                            .formatted(found.seed(), found.sentence(), judged.report()));
        }
        return "report: " + judged.report();
    }
}
