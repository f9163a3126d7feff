package dev.ordeal.search.triage;

import static java.util.concurrent.CompletableFuture.supplyAsync;

import dev.ordeal.search.Try;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/// Tries candidate scenarios in parallel, finds the first one with the original violation, and counts the runs.
///
/// *First* means first in the given order. Candidates after it do not count as runs, even if they were simulated too. So the
/// result and the count do not depend on the number of threads.
final class Candidates implements AutoCloseable {
    private final Executor executor;
    private final BugId bug;
    private final int maxRuns;

    private final int threads;
    private final ExecutorService pool;

    /// The candidates without the violation. The shrinker tries the same candidates in several rounds.
    private final Set<Scenario> passed = new HashSet<>();

    private BooleanSupplier goOn = () -> true;
    private int runs = 1;
    private volatile Shrunk.End end = Shrunk.End.MINIMAL;

    record Failing(Scenario scenario, Outcome outcome) {}

    /// The run that has shown the bug counts as the first.
    Candidates(Executor executor, BugId bug, int maxRuns, int threads) {
        this.executor = executor;
        this.bug = bug;
        this.maxRuns = maxRuns;
        this.threads = threads;
        this.pool = Executors.newFixedThreadPool(threads);
    }

    /// @param goOn called between runs; false ends the search
    void watch(BooleanSupplier goOn) {
        this.goOn = goOn;
    }

    /// Counts a run that was made elsewhere, and did not show the bug.
    void countPassed(Scenario scenario) {
        runs++;
        passed.add(scenario);
    }

    int runs() {
        return runs;
    }

    /// Whether the search has ended, because it was stopped or reached a bound. After that, [#firstFailing] finds nothing.
    boolean over() {
        return end != Shrunk.End.MINIMAL;
    }

    Shrunk.End end() {
        return end;
    }

    /// Whether this plan runs to its end without any violation.
    boolean passes(Scenario control) {
        runs++;
        Try done = Try.of(control, executor);
        return done.outcome().cut() == null && done.result() != ExitCode.VIOLATED;
    }

    /// The first candidate that fails; empty if none does, or if the search has ended.
    Optional<Failing> firstFailing(List<Scenario> scenarios) {
        List<Scenario> open = scenarios.stream().filter(it -> !passed.contains(it)).toList();
        for (int from = 0; from < open.size(); from += threads) {
            if (!over() && !goOn.getAsBoolean()) {
                end = Shrunk.End.STOPPED;
            }
            if (over()) {
                return Optional.empty();
            }
            List<Scenario> some = open.subList(from, Math.min(open.size(), from + threads));
            List<Optional<Outcome>> outcomes = run(some);
            for (int i = 0; i < some.size(); i++) {
                if (runs >= maxRuns) {
                    end = Shrunk.End.RUNS;
                    return Optional.empty();
                }
                runs++;
                if (outcomes.get(i).isPresent()) {
                    return Optional.of(new Failing(some.get(i), outcomes.get(i).get()));
                }
                passed.add(some.get(i));
            }
        }
        return Optional.empty();
    }

    private List<Optional<Outcome>> run(List<Scenario> scenarios) {
        var all = scenarios.stream().map(it -> supplyAsync(() -> run(it), pool)).toList();
        return all.stream().map(CompletableFuture::join).toList();
    }

    private Optional<Outcome> run(Scenario scenario) {
        try {
            Outcome outcome = executor.run(scenario.checkingOnly(bug.check()));
            if (outcome.wasCutBy(Outcome.Cause.CANCELLED)) {
                end = Shrunk.End.STOPPED;
            }
            return outcome.cut() == null && bug.isIn(outcome.judgement())
                    ? Optional.of(outcome)
                    : Optional.empty();
        } catch (RuntimeException e) {
            // The run failed, for example because such a small cluster never answers. That is not
            // the violation.
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
