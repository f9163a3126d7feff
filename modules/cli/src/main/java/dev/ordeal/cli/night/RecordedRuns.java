package dev.ordeal.cli.night;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.results.FaultTotals;
import dev.ordeal.cli.run.RunCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.search.Search;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.execute.DockerEngine;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.OldSystems;
import dev.ordeal.workloads.sim.Coverage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs one campaign of `ordeal run`. It goes through the combinations of the options, and leaves out one that fails several times in a row.
/// If the environment has made a run fail, it ends the turn instead, and the night repeats that run after a pause.
final class RecordedRuns {
    /// Assumed until the first run has shown the real overhead.
    private static final Duration USUAL_OVERHEAD = Duration.ofSeconds(25);

    /// How often a seed is run while incidents keep it from a verdict.
    private static final int MAX_ATTEMPTS = 4;

    private sealed interface Result {}

    private record Judged(Scenario plan, JudgedRun run, RunDirectory directory, String command)
            implements Result {}

    /// @param isOfEnvironment whether the same run may succeed later
    private record Failed(Scenario plan, String why, boolean isOfEnvironment) implements Result {}

    private record LeftOut() implements Result {}

    /// A run that was not started, because it would not end in time.
    private record OutOfTime() implements Result {}

    /// A run that the deadline has cancelled, and that showed no violation until then.
    private record Cut(long seed) implements Result {}

    private final Turn turn;
    private final NightTriage triage;
    private final Violations violations;
    private final Repetitions repetitions;
    private final NightEnvironment environment;
    private final Path results;
    private final PrintWriter out;
    private final List<List<String>> combinations;
    private final Map<List<String>, Integer> failuresInARow = new ConcurrentHashMap<>();
    private final LoweredRates rates = new LoweredRates();

    /// What the last run on real nodes took beyond its load, to start, heal and check. Such runs never overlap.
    private Duration overhead = USUAL_OVERHEAD;

    /// The run with which the next turn begins; null unless the environment has ended this one.
    private @Nullable Failed postponed;

    RecordedRuns(
            Turn turn,
            NightTriage triage,
            Violations violations,
            NightEnvironment environment,
            Path results,
            PrintWriter out) {
        this.environment = environment;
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
            turn.search(clusters.getFirst(), minRuns())
                    .on(
                            clusters.stream().allMatch(ClusterKind::isVirtual)
                                    ? Threads.sideBySide()
                                    : Threads.inTurn())
                    .run(index -> plan(turn.seeds().at(index)), this::run, this::finish);
        } catch (WrongArgument | InvalidSystemException e) {
            turn.count(ExitCode.FAILED);
            turn.doubt("a run could not be planned: " + Failure.inOneLine(e));
            return;
        }
        if (postponed != null) {
            throw new ClusterException.EnvironmentFailed(
                    "seed %s: %s".formatted(postponed.plan.spec().seed(), postponed.why));
        }
        noteWhatDidNotFit();
    }

    /// A fresh seed, and one that has failed before if there is any.
    private long minRuns() {
        return turn.seeds().failed().isEmpty() ? 1 : 2;
    }

    /// Each night begins with another combination, so it need not reach all of them.
    private void noteWhatDidNotFit() {
        for (long index = turn.finishedRuns(); index < minRuns(); index++) {
            turn.tested().addSkipped(command(arguments(turn.seeds().at(index))));
        }
        if (turn.finishedRuns() > 0 && turn.hasRunsLeft()) {
            Set<List<String>> untried = new LinkedHashSet<>(combinations);
            LongStream.range(0, turn.finishedRuns())
                    .forEach(index -> untried.remove(combination(turn.seeds().at(index))));
            untried.forEach(combination ->
                    turn.tested().addNote("did not fit tonight: " + command(combination)));
            if (!untried.isEmpty()) {
                turn.addBound(
                        new Bound(
                                Bound.Kind.NOT_REACHED,
                                "%s of its %s combinations of options did not fit tonight"
                                        .formatted(untried.size(), combinations.size())));
            }
        }
    }

    /// Whether a run on real nodes is likely to end in time. Only the required runs may use the night's reserve.
    private boolean fits(Scenario plan) {
        Duration expected = plan.spec().time().plus(overhead);
        return turn.finishedRuns() < minRuns()
                ? turn.hasTimeFor(expected)
                : expected.toSeconds() <= turn.secondsLeft();
    }

    private Scenario plan(long seed) {
        RunCommand run = Campaign.run(arguments(seed));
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
        return Stream.concat(
                        rates.applyTo(combination(seed)).stream(),
                        Stream.of("--seed", Long.toString(seed)))
                .toList();
    }

    private static String command(List<String> arguments) {
        return PluginsOption.formatCommand(
                Stream.concat(Stream.of("run"), arguments.stream()).toList());
    }

    private boolean isBroken(List<String> combination) {
        return failuresInARow.getOrDefault(combination, 0) >= Search.MAX_FAILURES;
    }

    /// Runs a plan, and repeats it if an incident has kept it from a verdict.
    private Result run(Scenario plan, Executor executor) {
        for (int attempt = 1; ; attempt++) {
            Result result = runOnce(plan, executor);
            if (!wasDisturbed(result) || attempt == MAX_ATTEMPTS || turn.isStopped()) {
                return result;
            }
            long seed = plan.spec().seed();
            if (!fits(plan)) {
                turn.warn("no time was left to repeat seed %s after its incident", seed);
                return turn.finishedRuns() < minRuns() ? result : new OutOfTime();
            }
            turn.addBound(
                    new Bound(
                            Bound.Kind.INCIDENT,
                            "seed %s was repeated after an incident".formatted(seed)));
        }
    }

    private static boolean wasDisturbed(Result result) {
        return result instanceof Judged judged
                && judged.run.judgement().verdict() instanceof Verdict.Undecided
                && !judged.run.judgement().incidents().isEmpty();
    }

    private Result runOnce(Scenario plan, Executor executor) {
        long seed = plan.spec().seed();
        if (isBroken(combination(seed))) {
            return new LeftOut();
        }
        boolean isRealTime = plan.spec().cluster().isRealTime();
        try {
            if ((isRealTime && !fits(plan)) || !preparesInTime(plan)) {
                return new OutOfTime();
            }
            Judged judged = record(plan, executor);
            if (isCut(judged)) {
                return new Cut(seed);
            }
            return isRealTime ? repeatIfOverloaded(judged, executor) : judged;
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (EnvironmentFailures.isOutOfMemory(e)) {
                throw new IllegalStateException(e);
            }
            return turn.deadline().isCancelled() ? new Cut(seed) : explainFailure(plan, e);
        }
    }

    private Failed explainFailure(Scenario plan, Exception failure) {
        return new Failed(
                plan,
                Failure.inOneLine(failure),
                EnvironmentFailures.isTemporary(failure) || DockerEngine.isAway(plan.spec()));
    }

    /// Builds the old version of an upgrade.
    private boolean preparesInTime(Scenario plan) throws IOException, InterruptedException {
        return plan.spec().upgradeFrom() == null
                || (turn.finishesInTime(() ->
                        OldSystems.prepare(plan.spec(), note -> out.println(Printable.line(note))))
                        && (!plan.spec().cluster().isRealTime() || fits(plan)));
    }

    private Judged record(Scenario plan, Executor executor) {
        long beganNanos = System.nanoTime();
        String command = command(arguments(plan.spec().seed()));
        Session session =
                Session.begin(
                        plan,
                        results,
                        SessionOptions.DEFAULT
                                .ofSearch()
                                .repeatedBy(command)
                                .choosingRate(
                                        Campaign.run(arguments(plan.spec().seed()))
                                                .leavesRateOpen())
                                .adapting(LiveClusters::requireFaults));
        JudgedRun judged = executor.record(session);
        session.dropDataIfValid(judged);
        List<String> incidents = judged.judgement().incidents();
        if (!incidents.isEmpty()) {
            String name = session.directory().path().getFileName().toString();
            turn.tested().addFinding(name);
            environment.noteIncident(
                    "%s, seed %s: %s (see the run %s)"
                            .formatted(
                                    turn.campaign().name(),
                                    plan.spec().seed(),
                                    String.join("; ", incidents),
                                    name));
        } else if (plan.spec().cluster().isRealTime()) {
            Duration extra =
                    Duration.ofNanos(System.nanoTime() - beganNanos).minus(plan.spec().time());
            overhead = extra.isNegative() ? Duration.ZERO : extra;
        }
        // A run on real nodes may have changed its plan.
        Scenario made = plan.spec().cluster().isRealTime() ? session.plan() : plan;
        return new Judged(made, judged, session.directory(), command);
    }

    /// A recorded run in `sim` cannot be cancelled, and a violation counts even if its run was.
    private boolean isCut(Judged judged) {
        return turn.deadline().isCancelled()
                && judged.plan.spec().cluster() != ClusterKind.SIM
                && judged.run.judgement().violated().isEmpty();
    }

    /// Returns the run that counts for this seed.
    private Judged repeatIfOverloaded(Judged judged, Executor executor) {
        RunSpec spec = judged.plan.spec();
        Optional<Long> rate =
                judged.run.judgement().verdict() instanceof Verdict.Undecided
                                && !wasDisturbed(judged)
                        ? rates.lower(
                                combination(spec.seed()),
                                spec.rate(),
                                JudgedRun.record(judged.directory).history())
                        : Optional.empty();
        if (rate.isEmpty() || !turn.hasTimeFor(spec.time().plus(overhead))) {
            rate.ifPresent(lower ->
                    turn.warn(
                            "the machine was overloaded, and no time was left to repeat seed %s with --rate %s",
                            spec.seed(), lower));
            return judged;
        }
        turn.addBound(
                new Bound(
                        Bound.Kind.SLOW_MACHINE,
                        "the machine was overloaded, so seed %s was repeated with --rate %s"
                                .formatted(spec.seed(), rate.get())));
        Judged repeated = record(plan(spec.seed()), executor);
        return isCut(repeated) ? judged : repeatIfOverloaded(repeated, executor);
    }

    private boolean finish(Result result) throws InterruptedException {
        switch (result) {
            case Judged judged -> countJudged(judged);
            case Failed failed
                    when failed.isOfEnvironment
                            && turn.canWaitFor(failed.plan.spec().time().plus(overhead)) -> {
                postponed = failed;
                return false;
            }
            case Failed failed -> countFailed(failed);
            case LeftOut leftOut -> {}
            case OutOfTime late -> {
                return false;
            }
            case Cut cut -> {
                turn.warn(
                        "cancelled without a verdict when the time was over: %s",
                        command(arguments(cut.seed)));
                // The search ends by itself, once it has delivered the runs beside this one.
                return true;
            }
        }
        turn.finishRun();
        return !combinations.stream().allMatch(this::isBroken);
    }

    private void countFailed(Failed failed) {
        List<String> combination = combination(failed.plan.spec().seed());
        int inARow = failuresInARow.merge(combination, 1, Integer::sum);
        if (failed.isOfEnvironment) {
            environment.noteIncident(
                    "%s: seed %s: %s"
                            .formatted(
                                    turn.campaign().name(), failed.plan.spec().seed(), failed.why));
        }
        turn.count(ExitCode.FAILED);
        turn.tested().addUndecided(failed.why, command(arguments(failed.plan.spec().seed())));
        // The attempt counts as the bug's turn, so that other bugs get theirs.
        repetitions.due(turn.campaign()).stream()
                .filter(bug -> bug.hasLatestSeed(failed.plan.spec().seed()))
                .forEach(bug -> repetitions.note(bug, false));
        if (inARow == Search.MAX_FAILURES) {
            turn.warn(
                    "%s was aborted by an error %s times in a row, and was left out: %s",
                    command(combination), inARow, failed.why);
        } else {
            out.printf("a run was aborted by an error: %s%n", failed.why);
        }
    }

    private void countJudged(Judged judged) throws InterruptedException {
        long seed = judged.plan.spec().seed();
        Judgement judgement = judged.run.judgement();
        RunSummary summary = judged.run.summarize(judged.directory);
        failuresInARow.remove(combination(seed));
        turn.count(ExitCode.of(judgement.verdict()));
        turn.doubtIfUnchecked(judged.plan, judgement, judged.command);
        turn.tested().addCommand(command(combination(seed)));
        turn.tested().addRecord(judged.directory.path().getFileName().toString(), summary);
        if (judgement.verdict() instanceof Verdict.Undecided undecided) {
            turn.tested().addUndecided(undecided.sentence(), judged.command);
        }
        // Each incident is listed with its time.
        turn.addBoundsOfRun(
                judgement.bounds().stream()
                        .filter(bound -> bound.kind() != Bound.Kind.INCIDENT)
                        .map(bound -> bound.in("seed " + seed)));
        turn.noteExcuses(seed, summary.excuses());
        repetitions.noteSeed(turn, judged.plan, judgement);
        RunSummary.Measured measured = summary.figures();
        if (measured != null) {
            turn.count(Coverage.OPERATIONS, measured.operations());
            turn.count(Coverage.UNKNOWN, measured.unknown());
            measured.events().forEach(turn::count);
            FaultTotals faults = FaultTotals.of(summary);
            faults.effective().forEach(turn::countEffective);
            faults.forProbes()
                    .forEach((kind, count) -> turn.count(Night.Campaign.FOR_PROBES + kind, count));
            faults.counted()
                    .forEach((entry, count) -> turn.count(Night.Campaign.COUNTED + entry, count));
            measured.opportunities()
                    .forEach((id, count) -> turn.count(Night.Campaign.OPPORTUNITIES + id, count));
        }
        triage.report(turn, judged.plan, judgement, judged.run, judged.command);
        violations.noteArguments(turn.campaign(), seed, combination(seed));
    }
}
