package dev.ordeal.workloads.session;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.report.NextStep;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes the commands that continue the work on a recorded run or a search.
public final class NextSteps {
    private static final String TO_REPEAT = "to repeat it";
    private static final Pattern PACE = Pattern.compile(" --pace[ =]('[^']*'|\\S+)");

    private NextSteps() {}

    public static NextStep repeat(RunDirectory run) {
        return new NextStep(TO_REPEAT, Program.command("replay", run.plan()));
    }

    public static NextStep repeatSearchWith(String command) {
        return new NextStep("to repeat the search", command);
    }

    public static NextStep shrink(RunDirectory run) {
        return TriageNotes.read(run).shrunk()
                ? new NextStep("to shrink it further", Program.command("shrink", run.plan()))
                : new NextStep(
                        "to find out which faults it needs", Program.command("shrink", run.path()));
    }

    public static NextStep keep(RunDirectory run) {
        return new NextStep("to keep it as a regression test", Program.command("keep", run.path()));
    }

    /// Lists the steps for the reports of a run. One without a violation can only be run again.
    static List<NextStep> listFor(RunDirectory run, Judgement judgement) {
        return judgement.violated().isEmpty() || !Files.exists(run.plan())
                ? List.of(runAgain(run.facts().command(), judgement))
                : listForViolation(run);
    }

    /// Returns the command of a run, but without its `--pace` if the verdict says that this has kept it from being decided.
    static NextStep runAgain(String command, Judgement judgement) {
        Matcher pace = PACE.matcher(command);
        boolean isPaceToBlame =
                judgement.verdict() instanceof Verdict.Undecided
                        && judgement.findings().stream()
                                .anyMatch(finding ->
                                        finding.isUndecidedBecause(
                                                UndecidedReason.FAULTS_TOO_SHORT));
        return isPaceToBlame && pace.find()
                ? new NextStep("to run it without --pace", pace.replaceFirst(""))
                : new NextStep(TO_REPEAT, command);
    }

    /// Lists the steps for a violated run that has a plan. Their paths are relative if the run is below the working directory,
    /// because reports are handed on, and an absolute path may name the user.
    public static List<NextStep> listForViolation(RunDirectory recorded) {
        Path here = Path.of("").toAbsolutePath();
        RunDirectory run =
                recorded.path().startsWith(here) && !recorded.path().equals(here)
                        ? new RunDirectory(here.relativize(recorded.path()))
                        : recorded;
        RunFacts facts = run.facts();
        List<NextStep> steps = new ArrayList<>();
        // A Java test prints the command of its build tool.
        if (RunOrigin.in(run.path()).map(RunOrigin::test).isPresent()
                && !facts.command().startsWith(Program.name())) {
            steps.add(new NextStep("to repeat its test", facts.command()));
        }
        steps.add(repeat(run));
        if (!TriageNotes.read(run).minimal()
                && !facts.cluster().equals(ClusterKind.ATTACH.toString())) {
            steps.add(shrink(run));
        }
        steps.add(keep(run));
        return steps;
    }
}
