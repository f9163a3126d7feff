package dev.ordeal.cli.night;

import dev.ordeal.results.night.Signature;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Searches for the bugs of a board, one after the other. Each gets an equal part of the time that is left.
final class BoardSearch {
    private final Violations violations;
    private final Path results;
    private final PrintWriter out;

    BoardSearch(Violations violations, Path results, PrintWriter out) {
        this.violations = violations;
        this.results = results;
        this.out = out;
    }

    void search(Turn turn) throws IOException, InterruptedException {
        BugSearch board = turn.campaign().search(results, out);
        List<String> bugs = board.bugs();
        long wanted = Math.min(bugs.size(), turn.campaign().maxRuns());
        while (turn.finishedRuns() < wanted && turn.secondsLeft() > 0 && !turn.isStopped()) {
            String bug = bugs.get((int) turn.finishedRuns());
            double seconds = Math.max(1, turn.secondsLeft() / (wanted - turn.finishedRuns()));
            ExitCode result = board.search(bug, Duration.ofMillis((long) (seconds * 1e3)));
            turn.count(result == ExitCode.BAD_ARGUMENTS ? ExitCode.FAILED : result);
            switch (result) {
                case VALID -> {}
                case VIOLATED -> addFalseAlarm(turn.campaign(), bug);
                case UNDECIDED -> turn.warn("%s was not found, or its control is undecided", bug);
                case BAD_ARGUMENTS, FAILED -> turn.warn("%s could not be run", bug);
            }
            turn.finishRun();
        }
        long skipped = wanted - turn.finishedRuns();
        if (skipped > 0) {
            turn.warn(
                    "the budget ran out before %,d of %,d bugs were searched for", skipped, wanted);
        }
        while (turn.finishedRuns() < wanted) {
            turn.count(ExitCode.UNDECIDED);
            turn.finishRun();
        }
    }

    private void addFalseAlarm(Campaign campaign, String bug) {
        String sentence = "a violation was found in a system without the bug: " + bug;
        Signature signature =
                new Signature("", campaign.kind().key(), "false alarm", bug, List.of());
        violations.add(
                campaign, signature, sentence, Program.command(campaign.ofBug(bug)), List.of());
    }
}
