package dev.ordeal.workloads.cli.night;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.night.Signature;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.regression.Regression;
import dev.ordeal.workloads.regression.RegressionFile;
import dev.ordeal.workloads.regression.Retest;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.triage.Violation;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/// Runs campaigns of `plans`: a [Retest] of each file, on its own cluster. All of them run, also after the budget.
record StoredPlans(Violations violations, NightTriage triage, Path results, PrintWriter out) {
    void search(Turn turn) throws InterruptedException {
        List<Path> files = turn.campaign().plans();
        turn.campaign()
                .subjects()
                .forEach(
                        path -> turn.tested().addCommand(Program.command("retest", Path.of(path))));
        while (turn.hasRunsLeft() && turn.finishedRuns() < files.size()) {
            retest(turn, files.get((int) turn.finishedRuns()));
            turn.finishRun();
        }
    }

    private void retest(Turn turn, Path file) throws InterruptedException {
        Regression stored = RegressionFile.read(file);
        Retest.Result result =
                new Retest(results, new Cancellation())
                        .withSeed(turn.seeds().firstFresh())
                        .run(stored.with(stored.plan().planting(turn.campaign().bug())));
        String sentence = Printable.line(file + ": " + result.sentence());
        turn.count(result.exitCode());
        out.println(sentence);
        if (result.answer() == Retest.Answer.COULD_NOT_TELL) {
            turn.doubt(sentence);
        }
        result.finding()
                .ifPresent(found -> {
                    Violation violation = found.violation();
                    Signature signature = violations.recognize(violation).orElse(found.signature());
                    violations.add(
                            turn.campaign(),
                            signature,
                            violation.sentence(),
                            Program.command("retest", file),
                            List.of());
                    violations.addRun(signature, violation, Program.command("retest", file), null);
                    triage.keepIfSmaller(signature, found);
                    triage.keepWorstSymptom(turn, signature, violation, found.judged());
                });
    }
}
