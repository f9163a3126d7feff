package dev.ordeal.workloads.search.guided;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.Inevitability;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.coverage.Features;
import dev.ordeal.workloads.search.strategy.Window;
import dev.ordeal.workloads.session.Attempt;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Session;
import dev.ordeal.workloads.sim.Shrinker;
import dev.ordeal.workloads.sim.Shrunk;
import dev.ordeal.workloads.sim.Trials;
import dev.ordeal.workloads.sim.Violation;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What follows a violated try: its plan is shrunk, the moment is sought at which the violation became inevitable, and the run is recorded
/// and repeated in a new process.
///
/// @param time of which the shrinking gets about two thirds; zero: the run is only recorded and repeated
record Inquest(Duration time, Exploration.Listener listener, BooleanSupplier isInterrupted) {
    private static final int FEWEST_SHRINKING_RUNS = 50;
    private static final int MOST_SHRINKING_RUNS = 500;

    record Result(Scenario plan, RunDirectory run, JudgedRun judged) {}

    /// Carries out all of that.
    ///
    /// @param nodeCounts those with which the system is known to run
    /// @param triesBefore what was hard to find is worth more runs
    /// @return empty if the violation does not repeat
    Optional<Result> hold(Scenario found, List<Integer> nodeCounts, int triesBefore)
            throws InterruptedException {
        if (time.isZero()) {
            return recorded(found, null);
        }
        Attempt first =
                attempt(found)
                        .filter(run -> !run.outcome().judgement().violated().isEmpty())
                        .orElse(null);
        if (first == null) {
            return recorded(found, null);
        }
        Predicate<Attempt> showsIt = sameViolation(first.outcome().judgement());
        Scenario shrunk =
                shrink(
                        ending(trimmed(found, first, showsIt), showsIt),
                        showsIt,
                        nodeCounts,
                        triesBefore);
        return recorded(shrunk, moment(shrunk, showsIt)).or(() -> recorded(found, null));
    }

    private Optional<Attempt> attempt(Scenario plan) {
        try {
            return isInterrupted.getAsBoolean() ? Optional.empty() : Optional.of(Attempt.of(plan));
        } catch (RuntimeException failed) {
            return Optional.empty(); // That is not the violation.
        }
    }

    /// A lost write can also show as a stale read, but two panics with other words are two bugs.
    private static Predicate<Attempt> sameViolation(Judgement found) {
        Violation violation = Violation.first(found).orElseThrow();
        String cause = Observation.cause(found);
        return other ->
                violation.isIn(other.outcome().judgement())
                        && (!violation.check().equals("nodes")
                                || cause.equals(Observation.cause(other.outcome().judgement())));
    }

    /// Without what came after the evidence: the run is the same until then.
    private Scenario trimmed(Scenario found, Attempt run, Predicate<Attempt> showsIt) {
        long evidence = Branching.evidenceNanos(run);
        long end = evidence - Features.phaseNanos(run.history(), RunPhase.LOAD) + Window.MILLI;
        Scenario shorter =
                Branching.struckBy(evidence, found, run)
                        .until(Math.clamp(end, 1, found.spec().time().toNanos()));
        return attempt(shorter).filter(showsIt).isPresent() ? shorter : found;
    }

    private Scenario ending(Scenario plan, Predicate<Attempt> showsIt) {
        long deadline = System.nanoTime() + time.toNanos() / 6;
        return Endings.of(plan).stream()
                .takeWhile(ending -> System.nanoTime() - deadline < 0)
                .filter(ending -> attempt(ending).filter(showsIt).isPresent())
                .findFirst()
                .orElse(plan);
    }

    private Scenario shrink(
            Scenario found, Predicate<Attempt> showsIt, List<Integer> nodeCounts, int triesBefore) {
        Trials trials =
                candidate ->
                        Optional.of(candidate)
                                .filter(plan ->
                                        plan.spec().nodes() == found.spec().nodes()
                                                || nodeCounts.contains(plan.spec().nodes()))
                                // With few demands, a healthy cluster may show no progress.
                                .filter(plan ->
                                        plan.plan().demands().equals(found.plan().demands()))
                                .map(plan -> plan.withRules(found.rules()))
                                .flatMap(this::attempt)
                                .filter(showsIt)
                                .orElseThrow()
                                .outcome();
        Shrinker.Bounds bounds =
                new Shrinker.Bounds(
                        Math.min(MOST_SHRINKING_RUNS, FEWEST_SHRINKING_RUNS + triesBefore / 8),
                        time.dividedBy(2));
        try {
            Shrunk shrunk =
                    Shrinker.shrink(
                                    found,
                                    trials,
                                    Violation::first,
                                    bounds,
                                    Runtime.getRuntime().availableProcessors(),
                                    progress -> !isInterrupted.getAsBoolean())
                            .orElseThrow();
            listener.note(
                    "shrunk in %s runs to %s and %s"
                            .formatted(
                                    shrunk.runs(),
                                    Descriptions.many(shrunk.strikes(), "strike"),
                                    Descriptions.many(shrunk.operations(), "operation")));
            return shrunk.scenario();
        } catch (NoSuchElementException notViolated) {
            return found;
        }
    }

    private @Nullable Inevitability moment(Scenario plan, Predicate<Attempt> showsIt)
            throws InterruptedException {
        long deadline = System.nanoTime() + time.toNanos() / 3;
        Attempt run = attempt(plan).filter(showsIt).orElse(null);
        if (run == null || plan.timing() == null) {
            return null;
        }
        BooleanSupplier isOver =
                () -> isInterrupted.getAsBoolean() || System.nanoTime() - deadline > 0;
        return new Branching(
                        plan, run, branch -> attempt(branch).filter(showsIt).isPresent(), isOver)
                .find()
                .orElse(null);
    }

    private Optional<Result> recorded(Scenario plan, @Nullable Inevitability moment) {
        Session session = listener.begin(plan).ofSearch();
        if (moment != null) {
            moment.write(session.directory());
        }
        try {
            JudgedRun judged = session.run((possible, cluster) -> possible, Session.Watcher.NONE);
            return judged.exitCode() == ExitCode.VIOLATED.number()
                    ? Optional.of(new Result(plan, session.directory(), judged))
                    : Optional.empty();
        } catch (ClusterException e) {
            listener.note("the repetition failed: " + Failure.inOneLine(e));
            return Optional.empty();
        }
    }
}
