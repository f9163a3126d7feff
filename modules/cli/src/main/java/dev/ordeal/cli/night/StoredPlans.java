package dev.ordeal.cli.night;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.StoredTests;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.search.regression.Retest;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.Violation;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Runs campaigns of `plans`: a [Retest] of each file, on its own cluster. The files share the time, but each
/// gets enough tries for a verdict. Those that do not fit before the deadline are skipped.
record StoredPlans(Violations violations, NightTriage triage, Path results, PrintWriter out) {
    /// @param lastSkipped the files that the last night skipped; this one begins there
    void search(Turn turn, List<String> lastSkipped) throws InterruptedException {
        List<Path> files = new ArrayList<>(turn.campaign().plans());
        if (!lastSkipped.isEmpty()) {
            Collections.rotate(files, -Math.max(0, files.indexOf(Path.of(lastSkipped.getFirst()))));
        }
        turn.campaign()
                .subjects()
                .forEach(path ->
                        turn.tested()
                                .addCommand(PluginsOption.formatCommand("retest", Path.of(path))));
        while (turn.hasRunsLeft() && turn.finishedRuns() < files.size()) {
            Path file = files.get((int) turn.finishedRuns());
            double seconds =
                    Math.clamp(
                            turn.secondsLeft() / (files.size() - turn.finishedRuns()),
                            0,
                            60.0 * Retest.DEFAULT_MINUTES);
            if (turn.deadline().isCancelled()
                    || !retest(turn, file, Duration.ofMillis((long) (seconds * 1e3)))) {
                turn.tested().addSkipped(file.toString());
            }
            turn.finishRun();
        }
    }

    /// Returns false if the deadline came before a verdict.
    private boolean retest(Turn turn, Path file, Duration budget) throws InterruptedException {
        StoredTests.prepare(file);
        Regression stored = RegressionFile.read(file);
        Regression planted = stored.with(stored.plan().planting(turn.campaign().bug()));
        Retest retest =
                new Retest(results, turn.deadline(), budget).withSeed(turn.seeds().firstFresh());
        Retest.Result result = retest.run(planted);
        if (result.answer() == Retest.Answer.COULD_NOT_TELL) {
            turn.postponeIfTemporary(file + ": " + result.sentence());
        }
        if (result.answer() == Retest.Answer.COULD_NOT_TELL && turn.deadline().isCancelled()) {
            return false;
        }
        String sentence = Printable.line(file + ": " + result.sentence());
        turn.count(result.exitCode());
        out.println(sentence);
        if (result.answer() == Retest.Answer.COULD_NOT_TELL) {
            turn.doubt(sentence);
        }
        if (result.finding().isPresent()) {
            report(turn, result.finding().get(), PluginsOption.formatCommand("retest", file));
        }
        return true;
    }

    private void report(Turn turn, Confirmed found, String command) throws InterruptedException {
        Violation violation = found.violation();
        Signature signature = violations.recognize(violation).orElse(found.signature());
        violations.add(turn.campaign(), signature, violation.sentence(), command, List.of());
        violations.addRun(signature, violation, command, null);
        turn.saveBugs();
        triage.keepIfSmaller(turn, signature, found);
        triage.reportOthers(turn, found, command);
    }
}
