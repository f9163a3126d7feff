package dev.ordeal.lab.scoreboard;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.lab.bug.Bug;
import dev.ordeal.lab.swarm.UsualWork;
import dev.ordeal.search.PlanSource;
import dev.ordeal.search.Search;
import dev.ordeal.search.Try;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Coverage;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Append;
import dev.ordeal.workloads.workload.KeyValue;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Sus;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Searches for a bug in simulation, on all cores. The seeds are the same for every bug: no setting depends on the planted one.
/// It shrinks the run that has a violation. A bug without violations is found if its runs are restless ([UsualWork]).
///
/// @param ignored the names of checks that do not judge the runs
/// @param shrinking the time limit for shrinking; zero: no shrinking
/// @param plans called with the id of the bug and the shrunk scenario, which can be replayed
public record SimulatedHunt(
        List<String> ignored, Duration shrinking, BiConsumer<String, Scenario> plans)
        implements Hunt {
    private static final int MAX_SHRINKING_RUNS = 5_000;

    /// The workloads that successive seeds use.
    private static final List<Workload> WORKLOADS =
            List.of(
                    new Register(),
                    new Append(),
                    new Register(),
                    new Append(),
                    new Register(),
                    new Sus(),
                    new Register(),
                    new KeyValue(),
                    new Register(),
                    new KeyValue(),
                    new Register(),
                    new Sus());

    /// The workload of a seed.
    static Workload workload(long seed) {
        return WORKLOADS.get((int) Math.floorMod(seed - 1, (long) WORKLOADS.size()));
    }

    @Override
    public Row hunt(@Nullable Bug bug, boolean planted, Duration budget, @Nullable Row before)
            throws InterruptedException {
        // No single seed shows a restless service, and a busy machine must not miss it.
        long leastRuns =
                before != null && before.found() && before.seed() == null ? before.runs() : 0;
        Seen seen = new Seen(System.nanoTime() + budget.toNanos(), leastRuns, planted);
        long began = System.nanoTime();
        @Nullable String id = bug == null ? null : bug.id();
        // The seed that found the bug earlier probably finds it again.
        Long earlierSeed = before == null ? null : before.seed();
        PlanSource seeds =
                index -> {
                    long seed = index + 1;
                    if (earlierSeed != null) {
                        seed = index == 0 ? earlierSeed : index;
                    }
                    return Draw.of(workload(seed), seed, null, id).scenario().ignoring(ignored);
                };
        new Search(ClusterKind.SIM).run(seeds, seen::take);
        double seconds = (System.nanoTime() - began) / 1e9;
        String name = id == null ? Row.CORRECT : id;
        return shrunk(name, seen.plan, seen.row(name, planted, seconds));
    }

    /// Shrinks the run that found the bug, and adds the size of the shrunk run to the row.
    private Row shrunk(String name, @Nullable Scenario found, Row row) {
        if (found == null || shrinking.isZero()) {
            return row;
        }
        return new Triage(Path.of(""), new Cancellation())
                .shrinking(MAX_SHRINKING_RUNS, shrinking)
                .shrinkIfPossible(found, null)
                .map(shrunk -> {
                    plans.accept(name, shrunk.scenario());
                    return row.shrunkTo(shrunk.strikes(), shrunk.operations());
                })
                .orElse(row);
    }

    private static final class Seen {
        /// The number of runs after which the work is compared for the first time. Later each time after twice as many.
        private static final int FIRST_COMPARISON = 300;

        private final long deadlineNanos;
        private final long leastRuns;
        private final boolean planted;
        private final Map<String, Work> work = new TreeMap<>();
        private long runs;
        private @Nullable Scenario plan;
        private List<Finding> violated = List.of();
        private @Nullable String restless;

        /// The work in all runs of a workload.
        private static final class Work {
            private final Coverage coverage = new Coverage();
            private long runs;
        }

        Seen(long deadlineNanos, long leastRuns, boolean planted) {
            this.deadlineNanos = deadlineNanos;
            this.leastRuns = leastRuns;
            this.planted = planted;
        }

        /// Returns whether to continue.
        boolean take(Try run) {
            runs++;
            if (run.outcome().verdict() instanceof Verdict.Violated) {
                plan = run.plan();
                violated = run.outcome().judgement().violated();
                return false;
            }
            String workload = run.plan().spec().workload().name();
            Work same = work.computeIfAbsent(workload, it -> new Work());
            same.coverage.add(run.outcome().coverage());
            same.runs++;
            boolean over = runs >= leastRuns && System.nanoTime() >= deadlineNanos;
            if (restless == null) {
                restless = outlier(run);
            }
            if (restless == null && (over || isTimeToCompare())) {
                restless = restless();
            }
            return !over && (restless == null || !planted);
        }

        private boolean isTimeToCompare() {
            return runs % FIRST_COMPARISON == 0 && Long.bitCount(runs / FIRST_COMPARISON) == 1;
        }

        /// Why the service was restless in one run; null if it was not.
        private static @Nullable String outlier(Try run) {
            RunSpec spec = run.plan().spec();
            return UsualWork.of(spec.workload().name())
                    .flatMap(usual -> usual.outlier(run.outcome().inSwarm().counts()))
                    .map(why -> "seed " + spec.seed() + ": " + why)
                    .orElse(null);
        }

        /// Why the service was restless in all runs together; null if it was not.
        private @Nullable String restless() {
            return work.entrySet().stream()
                    .flatMap(it ->
                            UsualWork.of(it.getKey()).stream()
                                    .flatMap(usual ->
                                            usual
                                                    .excess(
                                                            it.getValue().runs,
                                                            it.getValue().coverage.counts())
                                                    .stream()))
                    .findFirst()
                    .orElse(null);
        }

        Row row(String id, boolean planted, double seconds) {
            Scenario last = plan;
            return last == null
                    ? Row.notViolated(id, planted, restless, runs, seconds)
                    : Row.found(
                            id,
                            planted,
                            violated,
                            last.spec().workload().name(),
                            last.spec().seed(),
                            runs,
                            seconds);
        }
    }
}
