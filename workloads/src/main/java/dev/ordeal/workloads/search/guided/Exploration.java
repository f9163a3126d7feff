package dev.ordeal.workloads.search.guided;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.Summary;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.Attempt;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.ProcessorTime;
import dev.ordeal.workloads.session.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Carries out a [GuidedPlans] until its time is over or it has found something. It prints nothing.
public final class Exploration {
    /// Hears of a search, on the thread that carries it out.
    public interface Listener {
        void tried(Progress progress);

        void note(String sentence);

        /// Begins the recorded run of a violated plan.
        Session begin(Scenario scenario);

        /// Takes a finding, and tells whether the search goes on.
        ///
        /// @param wholePlan the file of the try. A shrunk plan has too few operations to show that a fix holds
        boolean found(Scenario shrunk, Path wholePlan, RunDirectory run, JudgedRun judged);
    }

    /// The state of a search, with the real time since a try showed a new behaviour.
    public record Progress(int tries, Duration virtualTime, int behaviours, Duration sinceNew) {}

    private final Space space;
    private final Journal journal;
    private final Listener listener;
    private final GuidedPlans search;
    private final Tally tally = new Tally();
    private final double earlierCpuSeconds = ProcessorTime.ofEndedChildren();
    private long lastNewNanos = System.nanoTime();
    private volatile boolean isOver;
    private volatile boolean isInterrupted;
    private boolean isTrying;

    /// The next try, if it has a violation of a new cause.
    private volatile @Nullable Observation suspect;

    /// Goes on after the tries that the journal has.
    public Exploration(Space space, Journal journal, Listener listener) {
        this.space = space;
        this.journal = journal;
        this.listener = listener;
        search = new GuidedPlans(space);
        journal.replay(this::learn);
    }

    /// Searches. Call it once.
    ///
    /// @param budget for the tries; the last violation is shrunk and explained after it
    /// @param shrinking for shrinking and explaining each violation
    /// @throws ClusterException if the system does not run at all
    public SearchSummary run(Campaign workers, Duration budget, Duration shrinking, long mostTries)
            throws InterruptedException {
        CompletableFuture<Void> timer =
                CompletableFuture.runAsync(
                        this::endTries,
                        CompletableFuture.delayedExecutor(
                                budget.toMillis(), TimeUnit.MILLISECONDS));
        try {
            while (!isOver && search.tries() < mostTries) {
                tryUpTo((int) Math.min(mostTries, search.generationEnd()), workers);
                Observation violated = suspect;
                suspect = null;
                if (violated != null && !investigate(violated, shrinking)) {
                    break;
                }
            }
        } finally {
            timer.cancel(false);
        }
        return tally.summary(Reach.of(space, search));
    }

    /// Ends the search soon, from any thread. A violation that was found is still recorded.
    public void interrupt() {
        isInterrupted = true;
        endTries();
    }

    private synchronized void endTries() {
        isOver = true;
        if (isTrying) {
            Attempt.abortAll();
        }
    }

    private synchronized void setTrying(boolean on) {
        isTrying = on;
    }

    private void tryUpTo(int end, Campaign workers) throws InterruptedException {
        BooleanSupplier isDropped = () -> isOver || suspect != null;
        Iterator<Campaign.Unit<Observation>> units =
                IntStream.iterate(
                                search.tries(),
                                index -> index < end && !isDropped.getAsBoolean(),
                                index -> index + 1)
                        .mapToObj(index -> Tries.unit(search.plan(index), isDropped))
                        .iterator();
        setTrying(true);
        try {
            // After a violation, the tries under way may end: their JVMs are needed next.
            workers.run(
                    units,
                    seen -> {
                        if (!isDropped.getAsBoolean()) {
                            take(seen);
                        }
                        return !isOver;
                    });
        } finally {
            setTrying(false);
        }
    }

    private void take(Observation seen) {
        if (search.tries() == 0 && seen.result() == ExitCode.FAILED) {
            throw new ClusterException(seen.sentence());
        }
        if (search.isAtOptionalSurvey() && seen.result() != ExitCode.VALID) {
            listener.note(
                    "no try will have --nodes %s: %s"
                            .formatted(
                                    search.plan(search.tries()).spec().nodes(), seen.sentence()));
            write(seen.as(ExitCode.UNDECIDED, ""), null);
            return;
        }
        boolean isNewCause = !seen.cause().isEmpty() && !tally.knowsCauseOf(seen);
        if (isNewCause) {
            journal.keepPlan(search.tries(), search.plan(search.tries()));
        }

        if (isNewCause && seen.result() == ExitCode.VIOLATED) {
            suspect = seen;
        } else {
            write(seen, null);
        }
    }

    /// @return whether the search goes on
    private boolean investigate(Observation seen, Duration shrinking) throws InterruptedException {
        int index = search.tries();
        long cpuSeconds = Math.round(ProcessorTime.used().seconds() - earlierCpuSeconds);
        listener.note(
                "try %s, after %s s of CPU: found, shrinking and repeating it: %s"
                        .formatted(index, cpuSeconds, seen.sentence()));
        Inquest inquest = new Inquest(shrinking, listener, () -> isInterrupted);
        Inquest.Result result =
                inquest.hold(search.plan(index), search.planner.nodeCounts(), index).orElse(null);
        if (result == null) {
            write(seen.as(ExitCode.UNDECIDED, SearchSummary.NOT_REPEATED + seen.cause()), null);
            return true;
        }
        write(
                seen,
                new Discovery(
                        index,
                        seen.cause(),
                        Summary.of(result.judged().judgement()).sentence(),
                        result.run().path().toString(),
                        cpuSeconds,
                        seen.hasPowerFailure()
                                && result.plan().plan().strikes().stream()
                                        .anyMatch(
                                                strike -> strike.fault().kind().equals("power"))));

        return listener.found(result.plan(), journal.planOf(index), result.run(), result.judged());
    }

    private void write(Observation seen, @Nullable Discovery discovery) {
        Journal.Line line = new Journal.Line(search.delta(seen), discovery);
        journal.append(line);
        learn(line);
        if (!line.lesson().observation().behaviours().isEmpty()) {
            lastNewNanos = System.nanoTime();
        }
        listener.tried(
                new Progress(
                        search.tries(),
                        Duration.ofNanos(tally.virtualNanos()),
                        search.behaviours().size(),
                        Duration.ofNanos(System.nanoTime() - lastNewNanos)));
    }

    private void learn(Journal.Line line) {
        tally.add(line, journal.planOf(search.tries()));
        search.learn(line.lesson());
    }
}
