package dev.ordeal.cli.run;

import static dev.ordeal.checker.linear.Descriptions.length;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.ChanceShrinker;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Program;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What `shrink` does and prints for a run on real nodes: a line for each try, the story of the smallest run, and what that proves.
record RealShrinking(Scenario given, Path results, int maxRuns, Duration time, PrintWriter out) {
    /// Returns the exit code.
    ///
    /// @param bug that of the recorded run; null if there is only its plan
    int carryOut(@Nullable BugId bug) {
        out.printf(
                "a run on a %s cluster is not deterministic, so each smaller one is tried several times, for at most %s in total%n",
                given.spec().cluster().word(), length(time.toNanos()));
        String what = " the search: the smallest run so far follows";
        BestPlan best = new BestPlan(results, out);
        Triage.Listener printer =
                new Triage.Listener() {
                    @Override
                    public void tried(int runs, Scenario plan, String result) {
                        out.printf("try %s: %s: %s%n", runs, size(plan), result);
                        out.flush();
                    }

                    @Override
                    public void progress(int runs, Scenario smallest) {
                        best.keep(smallest);
                    }
                };
        Cancellation cancellation = new Cancellation();
        Interrupt interrupt = Interrupt.stopping(what, cancellation::cancel, out);
        try (interrupt) {
            Triage.ByChance shrunk =
                    new Triage(results, cancellation)
                            .shrinking(maxRuns, time)
                            .watchedBy(printer)
                            .shrinkByChance(given, bug);
            ChanceShrinker.Result result = shrunk.counts();
            Optional<Confirmed> kept = shrunk.smallest();
            if (kept.isEmpty()) {
                out.printf(
                        "the violation did not show in %s of the whole plan, so nothing was shrunk. That does not prove that it is gone. In simulation a seed repeats it every time: ordeal run … --cluster virtual --seeds 1..20%n",
                        tries(result.runs()));
                return 0;
            }
            report(result, kept.get());
            best.delete();
            return ExitCode.VIOLATED.number();
        }
    }

    private void report(ChanceShrinker.Result result, Confirmed kept) {
        String how = result.finished() ? "shrunk" : "shrunk until it was stopped";
        out.printf("%n%s in %s: ", how, tries(result.runs()));
        out.printf("%s → %s%n%n", size(given), size(result.scenario()));
        kept.judged().story().forEach(out::println);
        out.printf("%nreplay: %s%n", Program.command("replay", kept.directory().plan()));
        out.printf("report: %s%n", kept.directory().report());
        BugId bug = kept.violation().bug();
        String again =
                result.repeats() == 0
                        ? "once, and was not tried again"
                        : "once, and again in %s of %s"
                                .formatted(result.shown(), tries(result.repeats()));
        out.printf(
                "This proves that %s are enough to violate %s (%s): the small run did so %s. It does not prove that all of them are needed.%n",
                size(result.scenario()), bug.check(), bug.symptom(), again);
    }

    private static String size(Scenario scenario) {
        return "%s, %s, %s and %s"
                .formatted(
                        Plural.plain(scenario.strikes().size(), "fault"),
                        Plural.plain(ChanceShrinker.keys(scenario).size(), "key"),
                        Plural.plain(scenario.spec().clients(), "client"),
                        length(scenario.spec().time().toNanos()));
    }

    private static String tries(int count) {
        return count == 1 ? "1 try" : count + " tries";
    }
}
