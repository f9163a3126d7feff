package dev.ordeal.workloads.triage;

import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.Inevitability;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Try;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
    /// Follows a triage, on the thread that runs it.
    public interface Listener {
        default void note(String sentence) {}

        /// Is told the smallest plan so far, again and again.
        default void progress(int runs, Scenario smallest) {}

        /// Is told each run on real nodes, with its result in words.
        default void tried(int runs, Scenario plan, String result) {}
    }

    /// The result of shrinking on real nodes.
    ///
    /// @param smallest empty if no run showed the violation
    public record ByChance(ChanceShrinker.Result counts, Optional<Confirmed> smallest) {}

    private static final TriageNotes NOT_SHRUNK =
            new TriageNotes(false, "it needs a shrunk plan, so allow more time with --shrink");

    private final Path results;
    private final Cancellation interrupt;
    private int maxRuns;
    private Duration shrinkingTime = Duration.ZERO;
    private Duration explainingTime = Duration.ZERO;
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

    /// Spends up to this time on finding when the violation became inevitable.
    public Triage explaining(Duration cap) {
        explainingTime = cap;
        return this;
    }

    /// Shrinks the cluster only to these sizes.
    public Triage withNodeCounts(List<Integer> counts) {
        mayHaveNodes = counts::contains;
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

    /// Does all steps. A plan for real nodes is not shrunk.
    ///
    /// @return empty if the violation did not repeat
    public Optional<Triaged> run(Scenario plan, BugId bug) throws InterruptedException {
        Shrunk shrunk = shrinkIfPossible(plan, bug).orElse(null);
        Optional<Confirmed> confirmed = Optional.empty();
        boolean knowsFaults = shrunk != null && shrunk.knowsFaults();
        if (shrunk != null) {
            Optional<Triaged> recognized = recognize(shrunk.violation());
            if (recognized.isPresent()) {
                return recognized;
            }
            if (!knowsFaults) {
                recognized = recognize(shrunk.violation().notShrunk());
                if (recognized.isPresent()) {
                    if (!needsLostWrites(shrunk.violation())) {
                        return recognized;
                    }
                    knowsFaults = true;
                }
            }
            listener.note(
                    "%s in %s to %s and %s"
                            .formatted(
                                    shrunk.end().inWords(),
                                    Descriptions.many(shrunk.runs(), "run"),
                                    Descriptions.many(shrunk.strikes(), "strike"),
                                    Descriptions.many(shrunk.operations(), "operation")));
            Optional<Inevitability> moment = explain(shrunk);
            TriageNotes notes =
                    new TriageNotes(
                            shrunk.end() == Shrunk.End.MINIMAL,
                            moment.isPresent() ? "" : whyNotExplained(shrunk));
            confirmed =
                    confirm(
                            shrunk.scenario(),
                            bug,
                            "shrunk-",
                            run -> {
                                notes.write(run);
                                moment.ifPresent(found -> found.write(run));
                            });
        }
        // A triage that only confirms takes the plan as it is.
        boolean hasFaultClass = maxRuns == 0 || (knowsFaults && confirmed.isPresent());
        return confirmed
                .or(() -> confirm(plan, bug, "", NOT_SHRUNK::write))
                .map(found ->
                        identify(
                                hasFaultClass || isHiddenWithoutClass(found.violation())
                                        ? found
                                        : found.notShrunk()));
    }

    private boolean isHiddenWithoutClass(Violation found) {
        return recognize(found.notShrunk()).isPresent() && needsLostWrites(found);
    }

    /// Tests whether a violation disappears when the disks keep their writes. In a replicated system a missing fsync has the same symptoms
    /// as many milder bugs, so these few runs are made even after the time for shrinking, before a known bug may hide it. The tries of an
    /// application are too slow for that.
    private boolean needsLostWrites(Violation found) {
        Scenario plan = found.plan();
        if (found.notShrunk().bug().needs() != FaultClass.UNKNOWN_WITH_LOST_WRITES
                || plan.isApplicationTry()
                || interrupt.isCancelled()) {
            return false;
        }
        Executor executor = Executor.of(plan, interrupt);
        return new MilderFaults(plan, MilderFaults.toleratedIn(plan))
                .withIntactDisks()
                .noneMatch(
                        milder -> found.bug().isIn(Try.of(milder, executor).outcome().judgement()));
    }

    private Triaged identify(Confirmed found) {
        RunDirectory run = found.directory();
        TriageNotes.read(run).withBugId(found.signature().id()).write(run);
        return recognize(found.violation()).orElse(found);
    }

    private Optional<Triaged> recognize(Violation violation) {
        return known.apply(violation).map(signature -> new Triaged.Known(violation, signature));
    }

    /// As [#shrink], but empty also if there is no time, or the plan does not repeat exactly, or its first run fails.
    public Optional<Shrunk> shrinkIfPossible(Scenario plan, @Nullable BugId bug) {
        if (maxRuns == 0 || shrinkingTime.isZero() || !Executor.of(plan).isDeterministic()) {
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
    /// @param bug null: the first that the plan shows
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
        Outcome first = Try.of(plan, executor).outcome();
        if (first.wasCutBy(Outcome.Cause.CANCELLED)) {
            throw new CancellationException("time ran out during the first run");
        }
        if (first.cut() != null) {
            throw new ClusterException(first.cut().reason());
        }
        Violation found =
                Optional.ofNullable(bug)
                        .or(() -> BugId.first(plan, first.judgement()))
                        .flatMap(wanted -> Violation.of(wanted, plan, first.judgement()))
                        .orElse(null);
        if (found == null) {
            return Optional.empty();
        }
        try (Candidates candidates = new Candidates(executor, found.bug(), maxRuns, threads)) {
            Shrinker shrinker = new Shrinker(found, first, candidates, mayHaveNodes);
            candidates.watch(() -> {
                Shrunk soFar = shrinker.result();
                listener.progress(soFar.runs(), soFar.scenario());
                // An id of an earlier release matches before the victim of the bug is known.
                boolean isRecognized =
                        soFar.violation().bug().victims().size() <= 1
                                && known.apply(soFar.violation()).isPresent();
                return !deadline.isCancelled() && !isRecognized;
            });
            shrinker.shrink();
            return Optional.of(shrinker.result());
        }
    }

    /// Shrinks a plan on real nodes, where a violation repeats only by chance, and keeps the record of the smallest run that showed it.
    ///
    /// @param bug null: the first that a run shows
    public ByChance shrinkByChance(Scenario plan, @Nullable BugId bug) {
        try (RecordedTries tries =
                new RecordedTries(results, bug, shrinkingTime, interrupt, listener)) {
            return new ByChance(ChanceShrinker.shrink(plan, tries, maxRuns), tries.publish());
        }
    }

    private Optional<Inevitability> explain(Shrunk shrunk) throws InterruptedException {
        return explainingTime.isZero()
                        || shrunk.scenario().timing() == null
                        || interrupt.isCancelled()
                ? Optional.empty()
                : new Branching(shrunk, interrupt.orAfter(explainingTime)).find();
    }

    private String whyNotExplained(Shrunk shrunk) {
        if (explainingTime.isZero() || shrunk.scenario().timing() == null) {
            return TriageNotes.NONE.whyNotBranched();
        }
        return interrupt.isCancelled()
                ? "the search was interrupted"
                : "its first runs took more than %s s, which is a third of --shrink"
                        .formatted(explainingTime.toSeconds());
    }

    /// Only records a shrunk plan; empty if that run does not show the bug.
    public Optional<Confirmed> confirm(Violation shrunk) {
        return confirm(shrunk.plan(), shrunk.bug(), "shrunk-", run -> {});
    }

    private Optional<Confirmed> confirm(
            Scenario plan, BugId bug, String prefix, Consumer<RunDirectory> addNotes) {
        Session session = Session.begin(plan, results, prefix + plan.spec().title()).ofSearch();
        addNotes.accept(session.directory());
        try {
            JudgedRun judged = Executor.of(plan).record(session);
            // The judge has more time to explain a record than a try, and may then give the
            // anomaly another name.
            Stream<BugId> renamed =
                    BugId.allIn(plan, judged.judgement()).stream()
                            .filter(other ->
                                    other.check().equals(bug.check())
                                            && !Symptoms.isOfNodes(bug.check()));
            return Stream.concat(Stream.of(bug), renamed)
                    .flatMap(shown -> Violation.of(shown, plan, judged.judgement()).stream())
                    .findFirst()
                    .map(violation -> new Confirmed(violation, session.directory(), judged));
        } catch (ClusterException e) {
            listener.note("the repetition failed: " + Failure.inOneLine(e));
            return Optional.empty();
        }
    }
}
