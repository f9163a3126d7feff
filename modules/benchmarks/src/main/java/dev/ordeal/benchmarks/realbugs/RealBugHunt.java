package dev.ordeal.benchmarks.realbugs;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.search.PlanSource;
import dev.ordeal.search.Search;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/// Tests a real bug on both sides: the red side, which has the bug, until a violation is found; the green side, which does not
/// have it, for a given time.
///
/// @param hunts the number of searches on the red side; 0: only the green side is run
/// @param budget the time limit for each search
/// @param quiet the duration of the load of a green side; 0: only the red side is run
/// @param results the folder for records; only records of runs with a violation are kept
public record RealBugHunt(int hunts, Duration budget, Duration quiet, Path results) {
    private static final int STARTS = 3;

    /// Tests one bug.
    ///
    /// @param firstSeed the seed of the first run on both sides; each later run of the red side uses the next seed
    public Result run(RealBug bug, long firstSeed) throws InterruptedException {
        String today = LocalDate.now(ZoneId.systemDefault()).toString();
        Side red = null;
        try {
            red = hunts == 0 ? null : red(bug, firstSeed);
            Setting green = bug.green();
            Side other =
                    green == null || quiet.isZero()
                            ? null
                            : green(bug, green.lasting(quiet), firstSeed);
            return new Result(bug.id(), today, red, other, null);
        } catch (IllegalArgumentException | ClusterException | RunException e) {
            // Remove the path of the log: readers of the page do not have this file.
            String why = String.valueOf(e.getMessage()).replaceFirst(": see /.*", "");
            return new Result(bug.id(), today, red, null, why);
        }
    }

    private Side red(RealBug bug, long firstSeed) throws InterruptedException {
        List<Run> runs = new ArrayList<>();
        List<Double> shownAfter = new ArrayList<>();
        PlanSource seeds = index -> bug.red().scenario(firstSeed + index);
        for (int hunt = 0; hunt < hunts; hunt++) {
            int first = runs.size();
            new Search(seeds.plan(first).spec().cluster())
                    .on(Threads.inTurn())
                    .startingAt(first)
                    .within(budget)
                    .run(
                            seeds,
                            (plan, executor) -> run(bug, bug.red(), plan, true),
                            run -> {
                                runs.add(run);
                                return !run.violated();
                            });
            if (runs.getLast().violated()) {
                double fruitless =
                        runs.subList(first, runs.size() - 1).stream().mapToDouble(Run::load).sum();
                shownAfter.add(tenths(fruitless + runs.getLast().shownAfter));
            }
        }
        return side(bug, bug.red(), firstSeed, hunts, shownAfter, runs);
    }

    private Side green(RealBug bug, Setting setting, long seed) {
        Run run = run(bug, setting, setting.scenario(seed), false);
        List<Double> shownAfter = run.violated() ? List.of(tenths(run.shownAfter)) : List.of();
        return side(bug, setting, seed, 1, shownAfter, List.of(run));
    }

    private static Side side(
            RealBug bug,
            Setting setting,
            long firstSeed,
            int hunts,
            List<Double> shownAfter,
            List<Run> runs) {
        // The page describes the last violation, if there is one.
        int reported = runs.size() - 1;
        while (reported > 0 && !shownAfter.isEmpty() && !runs.get(reported).violated()) {
            reported--;
        }
        Judgement judgement = runs.get(reported).judged.judgement();
        Verdict verdict = judgement.verdict();
        return new Side(
                setting.system(),
                hunts,
                shownAfter,
                judgement.violated().stream().map(Finding::check).toList(),
                verdict instanceof Verdict.Valid ? null : verdict.sentence(),
                runs.size(),
                tenths(runs.stream().mapToDouble(Run::load).sum()),
                runs.stream().mapToLong(run -> run.judged.operations()).sum(),
                setting.repeat(bug.id(), firstSeed + reported));
    }

    private static double tenths(double seconds) {
        return Math.round(seconds * 10) / 10.0;
    }

    /// The result of one run.
    ///
    /// @param load the duration of the load in seconds
    /// @param shownAfter see [#shownAfter]; meaningless without a violation
    private record Run(JudgedRun judged, double load, double shownAfter) {
        boolean violated() {
            return !judged.judgement().violated().isEmpty();
        }
    }

    /// Makes one run. If the cluster does not start, for example because the machine is busy, it tries again a few times.
    ///
    /// @param untilSeen whether the load ends at the first violation
    private Run run(RealBug bug, Setting setting, Scenario scenario, boolean untilSeen) {
        for (int tries = 1; ; tries++) {
            try {
                return once(bug, setting, scenario, untilSeen);
            } catch (ClusterException e) {
                if (tries == STARTS) {
                    throw e;
                }
            }
        }
    }

    private Run once(RealBug bug, Setting setting, Scenario scenario, boolean untilSeen) {
        long seed = scenario.spec().seed();
        Session session =
                Session.begin(
                        scenario,
                        results,
                        SessionOptions.DEFAULT
                                .repeatedBy(setting.repeat(bug.id(), seed))
                                .adapting((planned, cluster) -> {
                                    Scenario plan =
                                            LiveClusters.requireFaults(
                                                    setting.scenario(seed, cluster), cluster);
                                    return untilSeen && !plan.spec().cluster().isVirtual()
                                            ? plan.with(
                                                    plan.spec().stoppingOnViolation(), plan.plan())
                                            : plan;
                                }));
        JudgedRun judged = Executor.of(scenario).record(session);
        List<Finding> violated = judged.judgement().violated();
        History history = JudgedRun.record(session.directory()).history();
        if (violated.isEmpty()) {
            session.directory().delete();
        } else {
            session.directory().deleteNodeData();
        }
        return new Run(judged, load(history), shownAfter(history, violated));
    }

    private static double load(History history) {
        return history.nemesis().stream()
                        .filter(NemesisEvent.LoadEnded.class::isInstance)
                        .mapToLong(event -> ((NemesisEvent.LoadEnded) event).lastedNanos())
                        .sum()
                / 1e9;
    }

    /// The time from the start of the load to the end of the last operation in the first piece of evidence, in seconds. 0 if the
    /// evidence is older than the load.
    private static double shownAfter(History history, List<Finding> violated) {
        long load =
                history.nemesis().stream()
                        .filter(event ->
                                event instanceof NemesisEvent.PhaseEntered entered
                                        && entered.phase() == RunPhase.LOAD)
                        .mapToLong(NemesisEvent::timeNanos)
                        .findFirst()
                        .orElse(0);
        long shown =
                violated.stream()
                        .map(Finding::verdict)
                        .filter(Verdict.Violated.class::isInstance)
                        .flatMap(verdict -> ((Verdict.Violated) verdict).evidence().stream())
                        .map(Evidence::operations)
                        .filter(operations -> !operations.isEmpty())
                        .mapToLong(operations ->
                                operations.stream()
                                        .mapToLong(i ->
                                                Math.max(
                                                        history.invokedNanos(i),
                                                        Math.min(
                                                                history.returnedNanos(i),
                                                                history.endNanos())))
                                        .max()
                                        .orElseThrow())
                        .min()
                        .orElse(history.endNanos());
        return Math.max(0, shown - load) / 1e9;
    }
}
