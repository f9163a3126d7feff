package dev.ordeal.workloads.sim;

import static java.util.concurrent.CompletableFuture.supplyAsync;

import dev.ordeal.workloads.plan.Scenario;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/// Tries candidate scenarios in parallel, finds the first one with the original violation, and counts the runs.
///
/// *First* means first in the given order. Candidates after it do not count as runs, even if they were simulated too. So the
/// result and the count do not depend on the number of threads.
final class Candidates implements AutoCloseable {
    private final Trials trials;
    private final Violation violation;
    private final int maxRuns;
    private final long deadlineNanos;
    private final int threads;
    private final ExecutorService pool;

    /// The candidates without the violation. The shrinker tries the same candidates in several rounds.
    private final Set<Scenario> passed = new HashSet<>();

    private BooleanSupplier goOn = () -> true;
    private int runs = 1;
    private volatile boolean over;

    record Failing(Scenario scenario, Simulation.Outcome outcome) {}

    /// @param violation the violation of the original scenario; the run that found it counts as the first run
    Candidates(Trials trials, Violation violation, Shrinker.Bounds bounds, int threads) {
        this.trials = trials;
        this.violation = violation;
        this.maxRuns = bounds.runs();
        this.deadlineNanos = System.nanoTime() + bounds.time().toNanos();
        this.threads = threads;
        this.pool = Executors.newFixedThreadPool(threads);
    }

    /// @param goOn called between runs; false ends the search
    void watch(BooleanSupplier goOn) {
        this.goOn = goOn;
    }

    int runs() {
        return runs;
    }

    /// Whether the search has ended, because it was stopped or reached a bound. After that, [#firstFailing] finds nothing.
    boolean over() {
        return over;
    }

    /// The first candidate that fails; empty if none does, or if the search has ended.
    Optional<Failing> firstFailing(List<Scenario> scenarios) {
        List<Scenario> open = scenarios.stream().filter(it -> !passed.contains(it)).toList();
        for (int from = 0; from < open.size(); from += threads) {
            if (!goOn.getAsBoolean() || System.nanoTime() - deadlineNanos > 0) {
                over = true;
            }
            if (over) {
                return Optional.empty();
            }
            List<Scenario> some = open.subList(from, Math.min(open.size(), from + threads));
            List<Optional<Simulation.Outcome>> outcomes = run(some);
            for (int i = 0; i < some.size(); i++) {
                if (runs >= maxRuns) {
                    over = true;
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

    private List<Optional<Simulation.Outcome>> run(List<Scenario> scenarios) {
        var all = scenarios.stream().map(it -> supplyAsync(() -> run(it), pool)).toList();
        return all.stream().map(CompletableFuture::join).toList();
    }

    private Optional<Simulation.Outcome> run(Scenario scenario) {
        try {
            return Optional.of(trials.run(scenario.checkingOnly(violation.check())))
                    .filter(outcome -> violation.isIn(outcome.judgement()));
        } catch (CancellationException givenUp) {
            over = true;
            return Optional.empty();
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
