package dev.ordeal.search.regression;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.search.Search;
import dev.ordeal.search.Try;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.OldSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Tells whether the bug of a finding is still there. It replays the plan, and runs [variants][RetestPlans] of it unless that shows the
/// bug. It prints nothing.
public final class Retest {
    public static final int DEFAULT_TRIES = 200;
    public static final int DEFAULT_REAL_TRIES = 10;
    public static final int DEFAULT_MINUTES = 10;
    public static final long DEFAULT_SEED = 1;

    public enum Answer {
        STILL_THERE,
        OTHER_VIOLATION,
        NOT_FOUND,
        COULD_NOT_TELL
    }

    /// The answer, in one line for the user, and the recorded run if there is a violation.
    ///
    /// @param syscalls of the programs in all tries; 0 unless they ran in virtual time
    public record Result(
            Answer answer, int tries, long syscalls, String sentence, Optional<Confirmed> finding) {
        public ExitCode exitCode() {
            return switch (answer) {
                case STILL_THERE, OTHER_VIOLATION -> ExitCode.VIOLATED;
                case NOT_FOUND -> ExitCode.VALID;
                case COULD_NOT_TELL -> ExitCode.UNDECIDED;
            };
        }
    }

    /// @param recorded null unless it ran on real nodes, where every try has a record, because a violation may never repeat; or it is the
    ///     replay of an application, and shows the bug
    private record Tried(Try run, @Nullable RunDirectory directory, @Nullable JudgedRun recorded) {}

    private final Path results;
    private final Cancellation cancellation;
    private Duration budget;
    private boolean overrunsForVerdict = true;
    private @Nullable Long maxTries;
    private @Nullable Duration earlyEnd;
    private long seed = DEFAULT_SEED;
    private Consumer<String> progress = line -> {};

    /// Prepares a retest that records violated runs in `results`.
    public Retest(Path results, Cancellation cancellation) {
        this(results, cancellation, Duration.ofMinutes(DEFAULT_MINUTES));
    }

    /// It stops after the default budget only once the tries suffice for a verdict, so that a slow system gets one too.
    public Retest(Path results, Cancellation cancellation, Duration defaultBudget) {
        budget = defaultBudget;
        this.results = results;
        this.cancellation = cancellation;
    }

    /// Starts no try after this time, even if the tries so far are too few for a verdict.
    public Retest within(Duration time) {
        budget = time;
        overrunsForVerdict = false;
        return this;
    }

    /// Ends after this time as soon as the tries so far are valid, however few they are. It suits a build, which must be quick, and
    /// leaves the many variants to a night.
    public Retest endingEarlyAfter(Duration time) {
        earlyEnd = time;
        return this;
    }

    public Retest atMost(long tries) {
        maxTries = tries;
        return this;
    }

    public Retest withSeed(long other) {
        seed = other;
        return this;
    }

    /// Gives the listener a line of progress after each try, and while a violation is confirmed, on any thread.
    public Retest withProgress(Consumer<String> listener) {
        progress = listener;
        return this;
    }

    public Result run(Regression regression) throws InterruptedException {
        try {
            OldSystems.prepare(regression.plan().spec(), progress);
            return search(regression);
        } catch (OldVersionException e) {
            return new Result(
                    Answer.COULD_NOT_TELL, 0, 0, "UNDECIDED: " + e.getMessage(), Optional.empty());
        } catch (RuntimeException | OutOfMemoryError e) {
            if (!EnvironmentFailures.isShortage(e)) {
                throw e;
            }
            return new Result(
                    Answer.COULD_NOT_TELL,
                    0,
                    0,
                    "UNDECIDED: " + EnvironmentFailures.describeShortage(e),
                    Optional.empty());
        }
    }

    private Result search(Regression regression) throws InterruptedException {
        Scenario plan = regression.plan();
        long defaultTries =
                Executor.of(plan).isDeterministic() ? DEFAULT_TRIES : DEFAULT_REAL_TRIES;
        long tries = Objects.requireNonNullElse(maxTries, defaultTries);
        RetestPlans plans = RetestPlans.of(regression, seed, tries);
        long minTries = Math.min(tries, plans.isFinite() ? 2 : defaultTries / 4);
        long triesForVerdict = plans.isFinite() ? tries : minTries;
        RetestTally tally = new RetestTally(regression, earlyEnd == null ? minTries : 1);
        long beganNanos = System.nanoTime();

        AtomicReference<@Nullable Tried> firstOther = new AtomicReference<>();
        Search.Listener<Tried> listener =
                new Search.Listener<>() {
                    @Override
                    public boolean accept(Tried tried) throws InterruptedException {
                        plans.learn(tried.run);
                        tally.count(tried.run);
                        Optional<BugId> bug =
                                regression.expectedIn(tried.run.outcome().judgement());
                        if (bug.isPresent()) {
                            tally.addViolation(bug.get(), confirm(tried, bug.get()).orElse(null));
                        } else if (tried.run.result() == ExitCode.VIOLATED) {
                            // The search goes on, because one bug can have several symptoms.
                            firstOther.compareAndSet(null, tried);
                        }
                        progress.accept("tries: " + tally.tries());
                        return !tally.isStillThere() && !tally.isHopeless() && !endsEarly();
                    }

                    private boolean endsEarly() {
                        if (earlyEnd == null
                                || System.nanoTime() - beganNanos < earlyEnd.toNanos()) {
                            return false;
                        }
                        Result soFar = tally.result(plans.extent(), /* wasInterrupted= */ false);
                        return soFar.answer() == Answer.NOT_FOUND
                                || tally.tries() >= triesForVerdict;
                    }

                    // A try that was still running at an early end does not count, unless it is
                    // violated.
                    @Override
                    public void acceptLate(Tried tried) {
                        if (tried.run.result() == ExitCode.VIOLATED) {
                            firstOther.compareAndSet(null, tried);
                        }
                    }
                };
        if (tally.missingCheck().isEmpty() && !cancellation.isCancelled()) {
            new Search(plan.spec().cluster(), cancellation)
                    .within(budget)
                    .atLeast(overrunsForVerdict ? triesForVerdict : 1)
                    .atMost(tries)
                    .run(
                            plans,
                            (each, executor) ->
                                    each.isApplicationTry()
                                                    && each.spec().cluster().isVirtual()
                                                    && tally.tries() == 0
                                            ? replay(each, regression, executor)
                                            : tryPlan(each, executor),
                            listener);
        }
        if (plans.isFinite() && tally.tries() >= plans.size()) {
            tally.noteAllPlansTried();
        }
        Tried other = firstOther.get();
        if (other != null && !tally.isStillThere()) {
            Judgement judgement = other.run.outcome().judgement();
            BugId bug =
                    regression
                            .expectedIn(judgement)
                            .or(() -> BugId.worst(other.run.plan(), judgement))
                            .orElseThrow();
            tally.addViolation(bug, confirm(other, bug).orElse(null));
        }
        return tally.result(plans.extent(), cancellation.isCancelled());
    }

    /// An application is slow to start, so its replay is recorded at once, in a new process. If that shows the bug, it is the only run.
    private Tried replay(Scenario plan, Regression regression, Executor executor) {
        Session session =
                Session.begin(
                        plan,
                        results,
                        SessionOptions.DEFAULT
                                .ofSearch()
                                .tentative()
                                .repeating(judgement -> true)
                                .withProgress(
                                        state -> progress.accept("replaying the plan, " + state)));
        RunDirectory directory = session.directory();
        BugId expected = regression.expected();
        new TriageNotes(
                        false,
                        TriageNotes.NONE.whyNotBranched(),
                        expected == null ? null : expected.id(),
                        expected == null ? null : expected.check(),
                        /* shrunk= */ false)
                .write(directory);
        Optional<Try> run = Optional.empty();
        try {
            JudgedRun judged = executor.record(session);
            run = session.outcome(judged.judgement()).map(outcome -> new Try(plan, outcome));
            if (run.isPresent() && regression.expectedIn(judged.judgement()).isPresent()) {
                directory.publish();
                ResultsSite.update(List.of(directory));
                return new Tried(run.get(), directory, judged);
            }
        } catch (ClusterException | RunException e) {
            // An ordinary try follows, which tells the causes of a failure apart.
        }
        directory.delete();
        return new Tried(run.orElseGet(() -> Try.of(plan, executor)), null, null);
    }

    private Tried tryPlan(Scenario plan, Executor executor) {
        if (executor.isDeterministic()) {
            return new Tried(Try.of(plan, executor), null, null);
        }
        Session session =
                Session.begin(
                        plan,
                        results,
                        SessionOptions.DEFAULT.ofSearch().adapting(LiveClusters::requireFaults));
        try {
            JudgedRun judged = executor.record(session);
            RunRecord record = JudgedRun.record(session.directory());
            session.dropDataIfValid(judged);
            return new Tried(
                    new Try(plan, Outcome.ofRecord(plan, record, judged.judgement(), cancellation)),
                    session.directory(),
                    judged);
        } catch (ClusterException | RunException e) {
            return new Tried(
                    new Try(
                            plan,
                            Outcome.empty(
                                    new Outcome.Cut(Outcome.Cause.FAILED, Failure.inOneLine(e)))),
                    null,
                    null);
        }
    }

    private Optional<Confirmed> confirm(Tried tried, BugId bug) throws InterruptedException {
        RunDirectory directory = tried.directory;
        JudgedRun judged = tried.recorded;
        if (directory == null || judged == null) {
            return new Triage(results, cancellation)
                    .watchedBy(
                            new Triage.Listener() {
                                @Override
                                public void confirming(String state) {
                                    progress.accept(
                                            "repeating the violation in a new process, " + state);
                                }
                            })
                    .run(tried.run.plan(), bug)
                    .map(Confirmed.class::cast);
        }
        return Violation.of(bug, tried.run.plan(), judged.judgement())
                .map(violation -> new Confirmed(violation, directory, judged));
    }
}
