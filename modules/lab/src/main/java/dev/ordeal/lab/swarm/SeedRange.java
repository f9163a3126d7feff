package dev.ordeal.lab.swarm;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.lab.swarm.SeedResults.NotValid;
import dev.ordeal.search.PlanSource;
import dev.ordeal.search.Search;
import dev.ordeal.search.Try;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Simulated runs of successive seeds.
///
/// @param timeNanos the length of the load in each run; null: drawn
/// @param bug the bug that is planted in our own service; null: none
/// @param ignored the names of checks that do not judge the runs
/// @param keepGoing whether to continue after a violation
public record SeedRange(
        String workload,
        long first,
        long last,
        @Nullable Long timeNanos,
        @Nullable String bug,
        List<String> ignored,
        boolean keepGoing)
        implements PlanSource, Search.Task<SeedResults> {
    /// The workloads by name. Looking one up searches all jars, which takes long for each seed.
    private static final Map<String, Workload> WORKLOADS = new ConcurrentHashMap<>();

    public SeedRange {
        ignored = List.copyOf(ignored);
        if (last < first) {
            throw new IllegalArgumentException("no seeds from " + first + " to " + last);
        }
    }

    public Draw draw(long seed) {
        Duration time = timeNanos == null ? null : Duration.ofNanos(timeNanos);
        Workload known =
                WORKLOADS.computeIfAbsent(workload, name -> Workload.named(name).orElseThrow());
        return Draw.of(known, seed, time, bug);
    }

    public SeedRange from(long newFirst, long newLast) {
        return new SeedRange(workload, newFirst, newLast, timeNanos, bug, ignored, keepGoing);
    }

    /// The part of the seeds that belongs to a shard. Shards have successive seeds, so that the first violation of all is that of
    /// the first shard that has one.
    ///
    /// @throws IllegalArgumentException if there are more shards than seeds
    public SeedRange of(Shard shard) {
        Shard.Part part = shard.part(last - first + 1, "seeds");
        return from(first + part.from(), first + part.to() - 1);
    }

    @Override
    public Scenario plan(long index) {
        return draw(first + index).scenario().ignoring(ignored);
    }

    @Override
    public long size() {
        return last - first + 1;
    }

    @Override
    public SeedResults run(Scenario plan, Executor executor) {
        long beganNanos = System.nanoTime();
        return result(plan.spec().seed(), Try.of(plan, executor).outcome())
                .in(System.nanoTime() - beganNanos);
    }

    private SeedResults result(long seed, Outcome outcome) {
        Verdict verdict = outcome.verdict();
        Map<String, Long> coverage = outcome.inSwarm().counts();
        Optional<NotValid> notValid =
                Optional.of(new NotValid(seed, verdict.label(), verdict.sentence()));
        if (verdict instanceof Verdict.Valid) {
            notValid =
                    usualWork()
                            .flatMap(usual -> usual.outlier(coverage))
                            .map(why -> new NotValid(seed, SeedResults.RESTLESS, why));
        }
        Map<String, String> excuses = new LinkedHashMap<>();
        for (String quote : ExcuseQuotes.list(outcome.history(), outcome.judgement())) {
            excuses.putIfAbsent(ExcuseQuotes.kindOf(quote), "seed %s, %s".formatted(seed, quote));
        }
        return new SeedResults(
                1, outcome.simulatedNanos(), 0, coverage, notValid.stream().toList(), excuses);
    }

    /// Why the service was restless in these runs, for each kind of event; empty if it was not.
    public List<String> excess(SeedResults results) {
        Optional<UsualWork> known = usualWork();
        return known.isEmpty()
                ? List.of()
                : known.get().excess(results.seeds(), results.coverage());
    }

    /// It is known for runs whose length is drawn.
    private Optional<UsualWork> usualWork() {
        return timeNanos == null ? UsualWork.of(workload) : Optional.empty();
    }
}
