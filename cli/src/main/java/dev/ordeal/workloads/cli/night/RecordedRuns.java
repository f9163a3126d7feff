package dev.ordeal.workloads.cli.night;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.report.RunSummary;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.cli.run.RunCommand;
import dev.ordeal.workloads.cli.terminal.WrongArgument;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Search;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.sim.Coverage;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Runs one campaign of `ordeal run`. It goes through the combinations of the options, and leaves out one that fails several times in a row.
final class RecordedRuns {
    private sealed interface Result {}

    private record Judged(Scenario plan, JudgedRun run, String name, RunSummary summary)
            implements Result {}

    private record Failed(Scenario plan, String why) implements Result {}

    private record Skipped() implements Result {}

    private final Turn turn;
    private final NightTriage triage;
    private final Violations violations;
    private final Repetitions repetitions;
    private final Path results;
    private final PrintWriter out;
    private final List<List<String>> combinations;
    private final Map<List<String>, Integer> failuresInARow = new ConcurrentHashMap<>();

    RecordedRuns(
            Turn turn, NightTriage triage, Violations violations, Path results, PrintWriter out) {
        this.turn = turn;
        this.triage = triage;
        this.violations = violations;
        this.repetitions = violations.repetitions();
        this.results = results;
        this.out = out;
        combinations = turn.campaign().combinations();
    }

    void search() throws InterruptedException {
        List<ClusterKind> clusters =
                combinations.stream()
                        .map(arguments -> Campaign.run(arguments).spec().cluster())
                        .toList();
        try {
            turn.search(clusters.getFirst(), turn.seeds().failed().isEmpty() ? 1 : 2)
                    .on(
                            clusters.stream().allMatch(ClusterKind::isVirtual)
                                    ? Threads.sideBySide()
                                    : Threads.inTurn())
                    .run(this::plan, this::run, this::finish);
        } catch (WrongArgument | InvalidSystemException e) {
            turn.count(ExitCode.FAILED);
            turn.doubt("a run could not be planned: " + Failure.inOneLine(e));
        }
    }

    private Scenario plan(long index) {
        RunCommand run = Campaign.run(arguments(turn.seeds().at(index)));
        return run.scenario(run.spec());
    }

    /// The first seed of a night has its date, so that each night begins with another combination.
    /// An old seed gets the combination that is closest to the one in which it failed, because the suite may have changed since.
    private List<String> combination(long seed) {
        for (Sightings bug : repetitions.due(turn.campaign())) {
            List<String> failed = bug.trail().arguments();
            if (bug.hasLatestSeed(seed) && !failed.isEmpty()) {
                return combinations.contains(failed)
                        ? failed
                        : Collections.max(
                                combinations,
                                Comparator.comparingLong(
                                        words -> words.stream().filter(failed::contains).count()));
            }
        }
        return combinations.get(Math.floorMod(seed + seed / Nights.SEEDS, combinations.size()));
    }

    private List<String> arguments(long seed) {
        return Stream.concat(combination(seed).stream(), Stream.of("--seed", Long.toString(seed)))
                .toList();
    }

    private static String command(List<String> arguments) {
        return Program.command(Stream.concat(Stream.of("run"), arguments.stream()).toList());
    }

    private boolean isBroken(List<String> combination) {
        return failuresInARow.getOrDefault(combination, 0) >= Search.MAX_FAILURES;
    }

    private Result run(Scenario plan, Executor executor) {
        long seed = plan.spec().seed();
        if (isBroken(combination(seed))) {
            return new Skipped();
        }
        try {
            Session session =
                    Session.begin(plan, results)
                            .ofSearch()
                            .repeatedBy(command(arguments(seed)))
                            .adapting(LiveClusters::requireFaults);
            JudgedRun judged = executor.record(session);
            if (judged.exitCode() == 0) {
                session.directory().deleteNodeData();
            }
            return new Judged(
                    plan,
                    judged,
                    session.directory().path().getFileName().toString(),
                    RunSummary.read(session.directory()));
        } catch (RuntimeException e) {
            return new Failed(plan, Failure.inOneLine(e));
        }
    }

    private boolean finish(Result result) throws InterruptedException {
        switch (result) {
            case Judged judged -> countJudged(judged);
            case Failed failed -> countFailed(failed);
            case Skipped skipped -> {}
        }
        turn.finishRun();
        return !combinations.stream().allMatch(this::isBroken);
    }

    private void countFailed(Failed failed) {
        List<String> combination = combination(failed.plan.spec().seed());
        int inARow = failuresInARow.merge(combination, 1, Integer::sum);
        turn.count(ExitCode.FAILED);
        turn.tested().addUndecided(failed.why, command(arguments(failed.plan.spec().seed())));
        // The attempt counts as the bug's turn, so that other bugs get theirs.
        repetitions.due(turn.campaign()).stream()
                .filter(bug -> bug.hasLatestSeed(failed.plan.spec().seed()))
                .forEach(bug -> repetitions.note(bug, false));
        if (inARow == Search.MAX_FAILURES) {
            turn.warn(
                    "%s failed %s times in a row and was left out: %s",
                    command(combination), inARow, failed.why);
        } else {
            out.printf("a run failed: %s%n", failed.why);
        }
    }

    private void countJudged(Judged judged) throws InterruptedException {
        long seed = judged.plan.spec().seed();
        Judgement judgement = judged.run.judgement();
        failuresInARow.remove(combination(seed));
        turn.count(ExitCode.of(judgement.verdict()));
        turn.doubtIfUnchecked(judged.plan, judgement, command(arguments(seed)));
        turn.tested().addCommand(command(combination(seed)));
        turn.tested().addRecord(judged.name, judged.summary);
        if (judgement.verdict() instanceof Verdict.Undecided undecided) {
            turn.tested().addUndecided(undecided.sentence(), command(arguments(seed)));
        }
        repetitions.noteSeed(turn, judged.plan, judgement);
        RunSummary.Measured measured = judged.summary.figures();
        if (measured != null) {
            // Also those that never take effect are counted.
            judged.summary.faults().forEach(kind -> turn.countEffective(kind, 0));
            turn.count(Coverage.OPERATIONS, measured.operations());
            turn.count(Coverage.UNKNOWN, measured.unknown());
            measured.events().forEach(turn::count);
            measured.effective().forEach(turn::countEffective);
        }
        triage.report(turn, judged.plan, judgement, judged.run, command(arguments(seed)));
        violations.noteArguments(turn.campaign(), seed, combination(seed));
    }
}
