package dev.ordeal.search;

import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.campaign.Units;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Successive tries of a [Search] that one worker runs.
///
/// @param to the first index that does not belong to the batch
record Batch<R>(PlanSource plans, Search.Task<R> task, long from, long to)
        implements Campaign.Unit<Batch.Results<R>> {
    record Results<R>(List<R> results, long workedNanos) implements Serializable {}

    private record SinglePlan(String json) implements PlanSource, Serializable {
        @Override
        public Scenario plan(long index) {
            return PlanJson.read(json);
        }
    }

    /// Divides it into batches that take about this time. If the source cannot be sent to other machines, each has one try.
    Units<Batch<R>> split(Duration each) {
        return new Units<>(
                to - from,
                plans instanceof Serializable ? each : Duration.ZERO,
                (first, end) -> new Batch<>(plans, task, from + first, from + end));
    }

    /// The same batch for another machine.
    Batch<R> portable() {
        return plans instanceof Serializable
                ? this
                : new Batch<>(
                        new SinglePlan(PlanJson.write(plans.plan(from).fromAnywhere())),
                        task,
                        from,
                        to);
    }

    @Override
    public Results<R> carryOut() {
        return run(new Cancellation(), (index, result) -> {});
    }

    Results<R> run(Cancellation cancellation, BiConsumer<Long, R> preview) {
        long beganNanos = System.nanoTime();
        List<R> results = new ArrayList<>();
        for (long index = from; index < to; index++) {
            Scenario plan = plans.plan(index);
            results.add(task.run(plan, Executor.of(plan, cancellation)));
            preview.accept(index, results.getLast());
        }
        return new Results<>(results, System.nanoTime() - beganNanos);
    }
}
