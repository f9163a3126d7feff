package dev.ordeal.workloads.sim;

import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/// Trials that end in time, however long a single run takes. They leave as much time as the last violated run took, for recording it.
public final class TimedTrials implements Trials {
    private static final long POLL_MILLIS = 50;

    private final Trials trials;
    private final long deadlineNanos;
    private final BooleanSupplier isStopped;
    private volatile long reserveNanos;
    private volatile boolean isOver;

    public TimedTrials(Trials trials, Duration within, BooleanSupplier isStopped) {
        this.trials = trials;
        this.deadlineNanos = System.nanoTime() + within.toNanos();
        this.isStopped = isStopped;
    }

    /// Whether the time is up, or they were stopped.
    public boolean isOver() {
        if (isStopped.getAsBoolean() || deadlineNanos - System.nanoTime() < reserveNanos) {
            isOver = true;
        }
        return isOver;
    }

    /// A run that is given up goes on in a daemon thread.
    ///
    /// @throws CancellationException if they are [over][#isOver()] before the run is
    @Override
    public Simulation.Outcome run(Scenario scenario) {
        long beganNanos = System.nanoTime();
        FutureTask<Simulation.Outcome> run = new FutureTask<>(() -> trials.run(scenario));
        await(Thread.ofPlatform().daemon().start(run));
        if (run.state() == Future.State.FAILED) {
            throw run.exceptionNow() instanceof RuntimeException e
                    ? e
                    : new IllegalStateException(run.exceptionNow());
        }
        if (!run.resultNow().judgement().violated().isEmpty()) {
            reserveNanos = System.nanoTime() - beganNanos;
        }
        return run.resultNow();
    }

    private void await(Thread run) {
        try {
            while (!run.join(Duration.ofMillis(POLL_MILLIS))) {
                if (isOver()) {
                    throw new CancellationException("the search is over");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }
}
