package dev.ordeal.search.triage;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.Inevitability;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.TestedCause;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.record.VersionsAlone;
import dev.ordeal.search.Try;
import dev.ordeal.search.cause.CauseExperiments;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes a violated plan to a finding: shrinks it, recognizes a known bug, finds when the violation became inevitable, and confirms it in
/// a recorded run. Without further settings it only confirms. It prints nothing.
public final class Triage {
    /// Follows a triage. Unless stated otherwise, it is called on the thread that runs it.
    public interface Listener {
        default void note(String sentence) {}

        /// Is told the smallest plan so far, again and again.
        default void progress(int runs, Scenario smallest) {}

        /// Is told how far the run is that confirms a violation in virtual time, on any thread.
        default void confirming(String progress) {}

        /// Is told each run on real nodes, with its result in words.
        default void tried(int runs, Scenario plan, String result) {}
    }

    /// The result of shrinking on real nodes.
    ///
    /// @param smallest empty if no run showed the violation
    public record ByChance(ChanceShrinker.Result counts, Optional<Confirmed> smallest) {}

    /// What is known of the faults that a violation needs.
    private enum FaultKnowledge {
        /// It needs the class of fault that its plan has.
        CLASS,
        NO_CLASS,
        /// As `NO_CLASS`, and it may be another bug than the known one that it resembles.
        LOST_WRITES_UNTESTED
    }

    private static final TriageNotes NOT_SHRUNK =
            new TriageNotes(false, "it needs a shrunk plan, so allow more time with --shrink");

    /// Such a plan has one pair, and its other episodes are part of the proof.
    static final TriageNotes OF_SERIAL_CHECK =
            new TriageNotes(false, "the serial check has named the call at which it happens");

    /// Such a plan has nothing but its upgrade.
    private static final TriageNotes OF_COMPARISON =
            new TriageNotes(false, "its only fault is the upgrade");

    private final Path results;
    private final Cancellation interrupt;
    private final long startedNanos = System.nanoTime();
    private int maxRuns;
    private Duration shrinkingTime = Duration.ZERO;
    private Duration explainingTime = Duration.ZERO;
    private Suspects suspects = Suspects.NONE;
    private EvidenceTime.Cut evidenceCut = EvidenceTime.Cut.NONE;
    private IntPredicate mayHaveNodes = nodes -> true;
    private Function<Violation, Optional<Signature>> known = violation -> Optional.empty();
    private Listener listener = new Listener() {};

    /// Prepares a triage that puts its record into `results`. An interrupt ends the shrinking and explaining, but not the recording.
    public Triage(Path results, Cancellation interrupt) {
        this.results = results;
        this.interrupt = interrupt;
    }

    /// Shrinks for a number of runs, so that the result repeats. The time is only a cap, and [Shrunk#end] says if it was reached.
    public Triage shrinking(int runs, Duration cap) {
        maxRuns = runs;
        shrinkingTime = cap;
        return this;
    }

    /// Spends up to this time on finding when the violation became inevitable, or on testing its cause.
    public Triage explaining(Duration cap) {
        explainingTime = cap;
        return this;
    }

    /// Shrinks the cluster only to these sizes.
    public Triage withNodeCounts(List<Integer> counts) {
        mayHaveNodes = counts::contains;
        return this;
    }

    /// Begins to shrink with these parts of the plan. If one shows the bug, the whole plan does not run again.
    public Triage suspecting(Suspects parts) {
        suspects = parts;
        return this;
    }

    /// Begins with the plan [cut off at its evidence][EvidenceTime]. If that shows the bug, the whole plan does not run again.
    public Triage cuttingAt(EvidenceTime.Cut cut) {
        evidenceCut = cut;
        return this;
    }

    /// Ends as soon as the plan is small enough to be recognized by `match`.
    public Triage knowing(Function<Violation, Optional<Signature>> match) {
        known = match;
        return this;
    }

    public Triage watchedBy(Listener watcher) {
        listener = watcher;
        return this;
    }

    /// Recognizes a known bug in the run that has shown it, if there is no time for shrinking. The plan would be repeated only to guard
    /// against a false alarm, and a known bug raises none.
    public Optional<Triaged> recognizeAtOnce(Scenario plan, BugId bug, Judgement judgement) {
        if (mayShrink() || plan.isSerialCheck(bug.check()) || plan.onlyComparesVersions()) {
            return Optional.empty();
        }
        return Violation.of(bug, evidenceCut.applyTo(plan).orElse(plan), judgement)
                .flatMap(found -> recognize(found, classify(found, maxRuns == 0)));
    }

    public boolean mayShrink() {
        return maxRuns > 0 && !shrinkingTime.isZero();
    }

    /// Does all steps. A plan for real nodes is not shrunk.
    ///
    /// @return empty if the violation did not repeat
    public Optional<Triaged> run(Scenario plan, BugId bug) throws InterruptedException {
        if (plan.isSerialCheck(bug.check())) {
            return confirm(plan, bug, "", OF_SERIAL_CHECK::write)
                    .map(found -> identify(found, FaultKnowledge.CLASS));
        }
        if (plan.onlyComparesVersions()) {
            return confirm(plan, bug, "", OF_COMPARISON::write)
                    .map(found ->
                            identify(
                                    found,
                                    VersionsAlone.read(found.directory())
                                                    .filter(VersionsAlone::needsUpgrade)
                                                    .isPresent()
                                            ? FaultKnowledge.CLASS
                                            : FaultKnowledge.NO_CLASS));
        }
        Shrunk shrunk = shrinkIfPossible(plan, bug).orElse(null);
        Optional<Triaged> ofShrunk = shrunk == null ? Optional.empty() : conclude(shrunk, bug);
        // A triage that only confirms takes the plan as it is.
        return ofShrunk.or(() ->
                evidenceCut
                        .applyTo(plan)
                        .flatMap(cut -> confirm(cut, bug, "", NOT_SHRUNK::write))
                        .or(() -> confirm(plan, bug, "", NOT_SHRUNK::write))
                        .map(found -> identify(found, classify(found.violation(), maxRuns == 0))));
    }

    /// Empty if the recorded run does not show the bug.
    private Optional<Triaged> conclude(Shrunk shrunk, BugId bug) throws InterruptedException {
        Optional<Triaged> recognized = recognize(shrunk.violation(), FaultKnowledge.CLASS);
        if (recognized.isPresent()) {
            return recognized;
        }
        FaultKnowledge knowledge = classify(shrunk.violation(), shrunk.knowsFaults());
        recognized = recognize(shrunk.violation(), knowledge);
        if (recognized.isPresent()) {
            return recognized;
        }
        listener.note(
                "%s in %s to %s and %s"
                        .formatted(
                                shrunk.end().inWords(),
                                Plural.plain(shrunk.runs(), "run"),
                                Plural.plain(shrunk.strikes(), "fault"),
                                Plural.plain(shrunk.operations(), "operation")));
        if (shrunk.end() == Shrunk.End.STOPPED && !interrupt.isCancelled()) {
            listener.note(estimateShrinking(shrunk.runs()));
        }
        Optional<Inevitability> moment = explain(shrunk);
        Optional<TestedCause> cause = testCause(shrunk);
        TriageNotes notes =
                new TriageNotes(
                                shrunk.end() == Shrunk.End.MINIMAL,
                                moment.isPresent() ? "" : whyNotExplained(shrunk))
                        .ofShrunkPlan();
        return confirm(
                        shrunk.scenario(),
                        bug,
                        "shrunk-",
                        run -> {
                            notes.write(run);
                            moment.ifPresent(found -> found.write(run));
                            cause.ifPresent(tested -> tested.write(run));
                        })
                .map(found -> identify(found, knowledge));
    }

    /// Says how long the runs that the time limit has prevented would take, at the pace so far.
    private String estimateShrinking(int runs) {
        double secondsPerRun = shrinkingTime.toMillis() / 1e3 / runs;
        return String.format(
                Locale.ROOT,
                "a run took about %.1f s, so the remaining %d runs of shrinking need up to %d min: give the finding to  ordeal shrink, or search with  --shrink %dm",
                secondsPerRun,
                maxRuns - runs,
                (long) Math.ceil(secondsPerRun * (maxRuns - runs) / 60),
                // Shrinking gets two thirds of that option.
                (long) Math.ceil(1.5 * secondsPerRun * maxRuns / 60));
    }

    /// Tests for [LostWrites] if a known bug would otherwise match the violation.
    ///
    /// @param knowsFaults whether its plan has no harsher faults than it needs
    private FaultKnowledge classify(Violation found, boolean knowsFaults) {
        if (knowsFaults) {
            return FaultKnowledge.CLASS;
        }
        if (!LostWrites.areInQuestion(found) || known.apply(found.notShrunk()).isEmpty()) {
            return FaultKnowledge.NO_CLASS;
        }
        return switch (LostWrites.test(
                found.plan(), found.bug(), Executor.of(found.plan(), interrupt))) {
            case NEEDED -> FaultKnowledge.CLASS;
            case NOT_NEEDED -> FaultKnowledge.NO_CLASS;
            case UNTESTED -> FaultKnowledge.LOST_WRITES_UNTESTED;
        };
    }

    private Triaged identify(Confirmed recorded, FaultKnowledge knowledge) {
        Confirmed found = knowledge == FaultKnowledge.CLASS ? recorded : recorded.notShrunk();
        RunDirectory run = found.directory();
        TriageNotes.read(run).withBugId(found.signature().id()).write(run);
        return recognize(recorded.violation(), knowledge).orElse(found);
    }

    private Optional<Triaged> recognize(Violation found, FaultKnowledge knowledge) {
        Violation violation = knowledge == FaultKnowledge.CLASS ? found : found.notShrunk();
        return known.apply(violation)
                .map(signature ->
                        new Triaged.Known(
                                violation,
                                signature,
                                knowledge == FaultKnowledge.LOST_WRITES_UNTESTED));
    }

    /// As [#shrink], but empty also if there is no time, or the plan does not repeat exactly, or its first run fails.
    public Optional<Shrunk> shrinkIfPossible(Scenario plan, @Nullable BugId bug) {
        if (!mayShrink() || !Executor.of(plan).isDeterministic()) {
            return Optional.empty();
        }
        try {
            return shrink(plan, bug);
        } catch (CancellationException | ClusterException e) {
            listener.note("not shrunk: " + Failure.inOneLine(e));
            return Optional.empty();
        }
    }

    /// Only shrinks a plan that repeats exactly.
    ///
    /// @param bug null: the worst that the plan shows
    /// @return empty if the plan does not show it
    /// @throws CancellationException if the time ended during the first run
    /// @throws ClusterException if the first run failed
    public Optional<Shrunk> shrink(Scenario plan, @Nullable BugId bug) {
        return shrink(plan, bug, Executor.of(plan).parallelism());
    }

    /// Candidates would spend most of their time waiting for lost work. So they first get a short wait, and only the result the whole one.
    Optional<Shrunk> shrink(Scenario plan, @Nullable BugId bug, int threads) {
        Cancellation deadline = interrupt.orAfter(shrinkingTime);
        return Patience.shortened(plan)
                .flatMap(impatient -> shrink(impatient, bug, threads, deadline))
                .flatMap(Triage::withWholeWait)
                .or(() -> shrink(plan, bug, threads, deadline));
    }

    /// Empty if the work was only late.
    private static Optional<Shrunk> withWholeWait(Shrunk shrunk) {
        Scenario plan = Patience.restored(shrunk.scenario());
        boolean mayHaveGivenUp =
                shrunk.outcome().simulatedNanos()
                        >= Patience.of(shrunk.scenario()).longest().toNanos();
        Outcome outcome =
                mayHaveGivenUp ? Try.of(plan, Executor.of(plan)).outcome() : shrunk.outcome();
        return Violation.of(shrunk.violation().bug(), plan, outcome.judgement())
                .map(violation ->
                        new Shrunk(
                                violation,
                                outcome,
                                shrunk.runs(),
                                shrunk.end(),
                                shrunk.knowsFaults()));
    }

    private Optional<Shrunk> shrink(
            Scenario plan, @Nullable BugId bug, int threads, Cancellation deadline) {
        Executor executor = Executor.of(plan, deadline);
        List<Scenario> passed = new ArrayList<>();
        List<Scenario> excerpts = new ArrayList<>();
        if (bug != null) {
            excerpts.addAll(suspects.listPlans(plan));
            evidenceCut.applyTo(plan).ifPresent(excerpts::add);
        }
        for (Scenario excerpt : excerpts) {
            // The whole plan needs a run too, if none of its parts shows the bug.
            if (deadline.isCancelled() || passed.size() + 1 >= maxRuns) {
                break;
            }
            listener.progress(passed.size(), plan);
            Outcome outcome =
                    Try.of(excerpt.checkingOnly(Objects.requireNonNull(bug).check()), executor)
                            .outcome();
            Violation found = Violation.of(bug, excerpt, outcome.judgement()).orElse(null);
            if (found != null && outcome.cut() == null) {
                return Optional.of(shrink(plan, found, outcome, passed, threads, deadline));
            }
            passed.add(excerpt);
        }
        Outcome first = Try.of(plan, executor).outcome();
        if (first.wasCutBy(Outcome.Cause.CANCELLED)
                && passed.size() > 1
                && !interrupt.isCancelled()) {
            throw new CancellationException(
                    "time ran out after %s smaller plans without the violation"
                            .formatted(passed.size() - 1));
        }
        if (first.wasCutBy(Outcome.Cause.CANCELLED)) {
            throw new CancellationException(
                    interrupt.isCancelled()
                            ? "interrupted during the first run"
                            : "time ran out during the first run, so its %s runs need more than %s min"
                                    .formatted(
                                            maxRuns,
                                            Math.max(
                                                    1,
                                                    shrinkingTime
                                                            .multipliedBy(maxRuns)
                                                            .toMinutes())));
        }
        if (first.cut() != null) {
            throw new ClusterException(first.cut().reason());
        }
        return Optional.ofNullable(bug)
                .or(() -> BugId.worst(plan, first.judgement()))
                .flatMap(wanted -> Violation.of(wanted, plan, first.judgement()))
                .map(found -> shrink(plan, found, first, passed, threads, deadline));
    }

    /// @param whole the plan that was given. That of `found` may be a part of it
    /// @param passed the plans that have run without showing the bug
    private Shrunk shrink(
            Scenario whole,
            Violation found,
            Outcome first,
            List<Scenario> passed,
            int threads,
            Cancellation deadline) {
        Executor executor = Executor.of(found.plan(), deadline);
        try (Candidates candidates = new Candidates(executor, found.bug(), maxRuns, threads)) {
            passed.forEach(candidates::countPassed);
            Shrinker shrinker = new Shrinker(found, first, candidates, mayHaveNodes);
            candidates.watch(() -> {
                Shrunk soFar = shrinker.result();
                listener.progress(soFar.runs(), soFar.scenario());
                // An id that names no victim matches before the victim of the bug is known.
                boolean isRecognized =
                        soFar.violation().bug().victims().size() <= 1
                                && known.apply(soFar.violation()).isPresent();
                return !deadline.isCancelled() && !isRecognized;
            });
            shrinker.shrink(
                    evidenceCut.applyTo(whole).orElse(whole), !suspects.subsets().isEmpty());
            return shrinker.result();
        }
    }

    /// Shrinks a plan on real nodes, where a violation repeats only by chance, and keeps the record of the smallest run that showed it.
    ///
    /// @param bug null: the worst that a run shows
    public ByChance shrinkByChance(Scenario plan, @Nullable BugId bug) {
        try (RecordedTries tries =
                new RecordedTries(results, bug, shrinkingTime, interrupt, listener)) {
            return new ByChance(ChanceShrinker.shrink(plan, tries, maxRuns), tries.publish());
        }
    }

    private Optional<Inevitability> explain(Shrunk shrunk) throws InterruptedException {
        return explainingTime.isZero() || !canBranch(shrunk) || interrupt.isCancelled()
                ? Optional.empty()
                : new Branching(shrunk, interrupt.orAfter(explainingTime)).find();
    }

    /// The experiments also get the time that shrinking has left over.
    private Optional<TestedCause> testCause(Shrunk shrunk) {
        Duration left =
                shrinkingTime.plus(explainingTime).minusNanos(System.nanoTime() - startedNanos);
        Scenario plan = shrunk.scenario();
        if (!CauseExperiments.applyTo(plan) || !left.isPositive() || interrupt.isCancelled()) {
            return Optional.empty();
        }
        listener.note("testing the cause: repeating the failing request with one thing changed");
        BugId bug = shrunk.violation().bug();
        return CauseExperiments.run(
                plan,
                shrunk.outcome().history(),
                bug.check(),
                bug::isIn,
                Executor.of(plan, interrupt.orAfter(left)));
    }

    /// The moment of a plan with episodes is that of their fault, which needs no runs to find.
    private static boolean canBranch(Shrunk shrunk) {
        return shrunk.scenario().timing() != null && shrunk.scenario().plan().episodes().isEmpty();
    }

    private String whyNotExplained(Shrunk shrunk) {
        if (explainingTime.isZero() || !canBranch(shrunk)) {
            return TriageNotes.NONE.whyNotBranched();
        }
        return interrupt.isCancelled()
                ? "the search was interrupted"
                : "its first runs took more than %s s, which is a third of --shrink"
                        .formatted(explainingTime.toSeconds());
    }

    /// Tests the cause of a shrunk plan for the time of [#explaining], and records it; empty if that run does not show the bug.
    public Optional<Confirmed> testCauseAndConfirm(Shrunk shrunk) {
        Optional<TestedCause> cause = testCause(shrunk);
        return confirm(
                shrunk.scenario(),
                shrunk.violation().bug(),
                "shrunk-",
                run -> {
                    new TriageNotes(
                                    shrunk.end() == Shrunk.End.MINIMAL,
                                    TriageNotes.NONE.whyNotBranched())
                            .ofShrunkPlan()
                            .write(run);
                    cause.ifPresent(tested -> tested.write(run));
                });
    }

    /// Only records a shrunk plan; empty if that run does not show the bug.
    public Optional<Confirmed> confirm(Violation shrunk) {
        return confirm(
                shrunk.plan(), shrunk.bug(), "shrunk-", TriageNotes.NONE.ofShrunkPlan()::write);
    }

    private Optional<Confirmed> confirm(
            Scenario plan, BugId bug, String prefix, Consumer<RunDirectory> addNotes) {
        Session session =
                Session.begin(
                        plan,
                        results,
                        prefix + plan.spec().title(),
                        SessionOptions.DEFAULT
                                .ofSearch()
                                .repeating(judgement -> shownIn(judgement, plan, bug).isPresent())
                                .withControlsUntil(interrupt)
                                .withProgress(listener::confirming));
        addNotes.accept(session.directory());
        TriageNotes.read(session.directory()).withCheck(bug.check()).write(session.directory());
        try {
            JudgedRun judged = Executor.of(plan).record(session);
            return shownIn(judged.judgement(), plan, bug)
                    .map(violation -> new Confirmed(violation, session.directory(), judged));
        } catch (ClusterException e) {
            listener.note("the repetition failed: " + Failure.inOneLine(e));
            return Optional.empty();
        }
    }

    /// The judge has more time to explain a record than a try, and may then give the anomaly another name of the same class.
    private static Optional<Violation> shownIn(Judgement ofRecord, Scenario plan, BugId bug) {
        Stream<BugId> renamed =
                BugId.allIn(plan, ofRecord).stream()
                        .filter(other ->
                                other.check().equals(bug.check())
                                        && other.severity() == bug.severity()
                                        && !Symptoms.isOfNodes(bug.check()));
        return Stream.concat(Stream.of(bug), renamed)
                .flatMap(shown -> Violation.of(shown, plan, ofRecord).stream())
                .findFirst();
    }
}
