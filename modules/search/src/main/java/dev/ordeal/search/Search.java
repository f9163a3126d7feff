package dev.ordeal.search;

import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.campaign.Units;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.StreamSupport;

/// Runs the plans of a source, on this machine or on others, and delivers their results in order. So what a search finds does not depend
/// on the number of cores. Use an instance once.
public final class Search {
    /// After this number of failures in a row, further runs of the same kind are left out, because their environment is broken.
    public static final int MAX_FAILURES = 3;

    /// Runs one plan on a worker, and reduces it to what the listener needs. Only a task for other machines is ever serialized.
    @FunctionalInterface
    public interface Task<R> extends Serializable {
        R run(Scenario plan, Executor executor);
    }

    /// Receives the result of every try that was started, on the thread of the search.
    @FunctionalInterface
    public interface Listener<R> {
        /// Returns whether the search goes on.
        boolean accept(R result) throws InterruptedException;

        /// Sees a result on the worker's thread as soon as its try is over, while earlier tries may still be running. It does not see
        /// those of other machines.
        default void preview(long index, R result) {}

        /// Receives a try that was already running when [#accept] ended the search.
        default void acceptLate(R result) {}
    }

    private final Cancellation cancellation;
    private final long beganNanos = System.nanoTime();
    private Campaign workers;
    private long budgetNanos = Long.MAX_VALUE;
    private long minTries;
    private long firstIndex;
    private long endIndex = Long.MAX_VALUE;
    private long highestStarted;
    private volatile boolean isStopped;

    public Search(ClusterKind cluster) {
        this(cluster, new Cancellation());
    }

    /// A search that a cancellation ends, along with its running tries.
    public Search(ClusterKind cluster, Cancellation cancellation) {
        this.cancellation = cancellation;
        workers =
                Executor.of(cluster, cancellation).parallelism() == 1
                        ? Threads.inTurn()
                        : new Threads();
    }

    /// Uses these workers, such as the machines of a Spark cluster.
    public Search on(Campaign others) {
        workers = others;
        return this;
    }

    /// Starts no try after this time, except for the first. Running tries finish.
    public Search within(Duration budget) {
        budgetNanos = budget.toNanos();
        return this;
    }

    /// Runs this number of tries even after the [budget][#within] has ended.
    public Search atLeast(long tries) {
        minTries = tries;
        return this;
    }

    /// Resumes a search that has finished this number of tries.
    public Search startingAt(long index) {
        firstIndex = index;
        highestStarted = index;
        return this;
    }

    /// Limits the number of tries, including those before [#startingAt].
    public Search atMost(long tries) {
        endIndex = tries;
        return this;
    }

    /// Runs plans on this machine, without records.
    public void run(PlanSource plans, Listener<Try> listener) throws InterruptedException {
        run(plans, Try::of, listener);
    }

    /// Blocks until the search has ended and no try is running.
    ///
    /// @throws RuntimeException what the source or the task threw
    public <R> void run(PlanSource plans, Task<R> task, Listener<R> listener)
            throws InterruptedException {
        long next = firstIndex;
        while (next < Math.min(endIndex, plans.size())
                && (next == firstIndex || !endsBefore(next))) {
            long end = Math.min(endIndex, plans.size());
            runRange(new Batch<>(plans, task, next, end), listener);
            next = end;
        }
    }

    private <R> void runRange(Batch<R> range, Listener<R> listener) throws InterruptedException {
        Units<Batch<R>> batches = range.split(workers.unit());
        Iterator<Guarded<R>> units =
                StreamSupport.stream(
                                Spliterators.spliteratorUnknownSize(batches, Spliterator.ORDERED),
                                false)
                        .takeWhile(batch -> batch.from() == firstIndex || !endsBefore(batch.from()))
                        .map(batch -> new Guarded<>(batch, this, listener))
                        .iterator();
        workers.run(
                units,
                (Batch.Results<R> done) -> {
                    batches.took(done.results().size(), done.workedNanos());
                    done.results().forEach(result -> deliver(result, listener));
                    return !Thread.currentThread().isInterrupted();
                });
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private <R> void deliver(R result, Listener<R> listener) {
        try {
            if (isStopped) {
                listener.acceptLate(result);
            } else {
                isStopped = !listener.accept(result);
            }
        } catch (InterruptedException e) {
            isStopped = true;
            Thread.currentThread().interrupt();
        }
    }

    private boolean endsBefore(long index) {
        return isStopped
                || cancellation.isCancelled()
                || (index >= minTries && System.nanoTime() - beganNanos >= budgetNanos);
    }

    /// A try also starts if another thread has started a later one, so that the results have no gap.
    private synchronized boolean mayStart(long index) {
        if (!endsBefore(index)) {
            highestStarted = Math.max(highestStarted, index);
        }
        return index <= highestStarted;
    }

    /// A queued batch that is skipped if the search has ended meanwhile. Other machines get the batch alone.
    private record Guarded<R>(Batch<R> batch, Search search, Listener<R> listener)
            implements Campaign.Unit<Batch.Results<R>> {
        @Override
        public Batch.Results<R> carryOut() {
            return search.mayStart(batch.from())
                    ? batch.run(search.cancellation, listener::preview)
                    : new Batch.Results<>(List.of(), 0);
        }

        private Object writeReplace() {
            return batch.portable();
        }
    }
}
