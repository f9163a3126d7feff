package dev.ordeal.workloads.search.guided;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Search;
import dev.ordeal.workloads.search.application.Measurements;
import dev.ordeal.workloads.search.application.Passes;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.ProcessorTime;
import dev.ordeal.workloads.triage.BugId;
import dev.ordeal.workloads.triage.Confirmed;
import dev.ordeal.workloads.triage.KnownBugs;
import dev.ordeal.workloads.triage.SeenBugs;
import dev.ordeal.workloads.triage.SeenBugs.Novelty;
import dev.ordeal.workloads.triage.Triage;
import dev.ordeal.workloads.triage.Triaged;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// `ordeal explore` as a library: runs [GuidedPlans] in a [Search], writes the [Journal], and triages violations. It prints nothing.
public final class Exploration {
    private static final int MIN_SHRINKING_RUNS = 120;
    private static final int MAX_SHRINKING_RUNS = 500;

    /// A try can take minutes. Quick ones may finish after a violation, because shrinking reuses their warm JVMs.
    private static final Duration WAIT_FOR_OTHER_TRIES = Duration.ofSeconds(5);

    /// Follows a search, on the thread that runs it.
    public interface Listener extends Triage.Listener {
        default void tried(Progress progress) {}

        /// Takes a new bug.
        void found(Confirmed finding);

        /// Whether the first new bug ends the search.
        default boolean stopsAtNewBug() {
            return false;
        }

        /// Takes a try that triage has traced to a known bug, or to one that this search has found before.
        default void recognized(Triaged.Known known) {}

        /// Takes a try that looks like such a bug, and was not triaged.
        default void seenAgain(Signature signature) {}
    }

    /// The state of a search, with the real time since a try showed a new behaviour.
    ///
    /// @param stage how far its serial check or its first pass is, in words; empty if it has neither
    public record Progress(
            int tries, Duration virtualTime, int behaviours, Duration sinceNew, String stage) {}

    private final Space space;
    private final Journal journal;
    private final Path results;
    private final KnownBugs known;
    private final Listener listener;
    private final GuidedPlans plans;
    private final SearchPageWriter page;
    private final SearchCounts counts = new SearchCounts();
    private final SeenBugs seenBugs = new SeenBugs();
    private final Set<String> checksThatWarned = new HashSet<>();
    private final Cancellation interrupt = new Cancellation();
    private final double earlierCpuSeconds = ProcessorTime.ofEndedChildren();
    private final FirstPassClock firstPass = new FirstPassClock();
    private long lastNewNanos = System.nanoTime();
    private int nextIndex;
    private boolean goesOn = true;
    private boolean shrinks = true;

    /// Goes on after the tries that the journal has.
    ///
    /// @param results gets the records of findings
    public Exploration(
            Space space, Journal journal, Path results, KnownBugs known, Listener listener) {
        this.space = space.withShare(journal.share());
        this.journal = journal;
        this.results = results;
        this.known = known;
        this.listener = listener;
        plans = new GuidedPlans(this.space);
        page = SearchPageWriter.resuming(journal.directory(), results);
        if (Files.exists(journal.initialCorpus())) {
            listener.note(CorpusFile.load(journal.initialCorpus(), plans.planner.corpus, space));
        }
        journal.replay(line -> {
            List<Discovery> discoveries =
                    line.discoveries().stream()
                            .map(found -> found.identified(results, space.base().system()))
                            .toList();
            learn(
                    new Journal.Line(
                            line.lesson(), discoveries, line.unlearnedIndex(), line.syscalls()));
            discoveries.forEach(this::remember);
        });
        nextIndex = plans.tries();
        plans.passes().ifPresent(firstPass::start);
    }

    /// Keeps a resumed search from reporting a finding again.
    private void remember(Discovery earlier) {
        Signature signature = earlier.signature();
        if (signature != null && signature.needs().isPresent()) {
            seenBugs.addEarlier(signature);
        }
    }

    /// Only confirms findings, and gives each the class of fault of its whole plan, as on real nodes.
    public void withoutShrinking() {
        shrinks = false;
    }

    /// Searches. Call it once.
    ///
    /// @param budget for the tries; the last violation is shrunk and explained after it
    /// @param triageTime caps the shrinking and explaining of each violation
    /// @throws ClusterException if the system does not run at all
    public SearchSummary run(Campaign workers, Duration budget, Duration triageTime, long maxTries)
            throws InterruptedException {
        Cancellation deadline = interrupt.orAfter(budget);
        while (goesOn && !deadline.isCancelled() && nextIndex < maxTries) {
            Cancellation ofTries = deadline.child();
            Search search =
                    new Search(space.base().cluster(), ofTries)
                            .on(workers)
                            .startingAt(nextIndex)
                            .atMost(maxTries);
            for (TryResult result : searchUntilViolation(search, ofTries)) {
                if (goesOn) {
                    triageAndRecord(result, triageTime);
                }
            }
            nextIndex = plans.tries(); // Cancelled tries run again.
        }

        writePage(true);
        return summary();
    }

    private SearchSummary summary() {
        return counts.summary(Reach.of(space, plans), bounds(), known, interrupt.isCancelled());
    }

    private SearchBounds bounds() {
        return plans.bounds(space)
                .withSecondsLeft(plans.passes().map(firstPass::secondsLeft).orElse(0L));
    }

    /// The verdict does not depend on the page.
    private void writePage(boolean hasEnded) {
        try {
            page.write(summary(), hasEnded);
        } catch (RecordException e) {
            listener.note("the page of the search is out of date: " + e.getMessage());
        }
    }

    /// Stores the best plans, and how far the passes have come, for [a later search][Journal#begin]. Call it after [#run].
    public void saveCorpus(Path file) {
        plans.endGeneration();
        CorpusFile.write(
                file,
                plans.planner.corpus,
                plans.passes().map(Passes::finishedCounts).orElse(space.share().earlier()),
                space);
    }

    /// Ends the search soon, from any thread. A violation that was found is still recorded; without one, the search is undecided.
    public void interrupt() {
        interrupt.cancel();
    }

    /// Triage needs the cores, so the search pauses for it.
    ///
    /// @return the try that needs a triage, and those that were running beside it
    private List<TryResult> searchUntilViolation(Search search, Cancellation ofTries)
            throws InterruptedException {
        List<TryResult> waiting = new ArrayList<>();
        search.run(
                plans,
                TryResult::of,
                new Search.Listener<TryResult>() {
                    @Override
                    public boolean accept(TryResult result) {
                        boolean mayBeNew = result.bugs().stream().anyMatch(seenBugs::needsTriage);
                        if (mayBeNew || !result.maskingChecks().isEmpty()) {
                            waiting.add(result);
                            if (mayBeNew && listener.stopsAtNewBug()) {
                                ofTries.cancelAfter(WAIT_FOR_OTHER_TRIES);
                            }
                            return false;
                        }
                        result.bugs().stream().map(seenBugs::count).forEach(listener::seenAgain);
                        record(result, result.observation(), List.of());
                        return true;
                    }

                    @Override
                    public void acceptLate(TryResult result) {
                        waiting.add(result);
                    }
                });
        return waiting;
    }

    private void triageAndRecord(TryResult result, Duration time) throws InterruptedException {
        List<Discovery> discoveries = new ArrayList<>();
        long beganNanos = System.nanoTime();
        Observation seen =
                result.bugs().isEmpty()
                        ? result.observation()
                        : triageBugs(violatedPlan(result), result, time, discoveries);
        firstPass.skip(System.nanoTime() - beganNanos);
        record(result, seen, discoveries);
    }

    /// Triages the bugs of a try. If all are known and may have masked another, the plan runs again without their checks.
    ///
    /// @return what the try counts as
    private Observation triageBugs(
            Scenario plan, TryResult result, Duration time, List<Discovery> discoveries)
            throws InterruptedException {
        Observation seen = result.observation();
        Novelty novelty =
                seenBugs.examine(
                        result.bugs(),
                        suspect -> triageBug(plan, suspect, result, time, discoveries),
                        (suspect, signature) -> listener.seenAgain(signature));
        if (novelty == Novelty.UNCONFIRMED) {
            return seen.doubted("a violation was not repeated in a new process");
        }
        if (novelty == Novelty.NEW || result.maskingChecks().isEmpty()) {
            return seen;
        }
        Scenario unmasked = plan.ignoring(result.maskingChecks());
        Observation rest =
                triageBugs(
                        unmasked,
                        TryResult.of(unmasked, Executor.of(unmasked, interrupt)),
                        time,
                        discoveries);
        return rest.result() != ExitCode.VIOLATED
                        && SearchSummary.Doubt.mayHideViolation(rest.cause())
                ? rest.behindKnownBug()
                : seen;
    }

    private Novelty triageBug(
            Scenario plan,
            BugId suspect,
            TryResult result,
            Duration time,
            List<Discovery> discoveries)
            throws InterruptedException {
        long cpuSeconds = Math.round(ProcessorTime.used().seconds() - earlierCpuSeconds);
        String what =
                suspect.equals(result.bugs().getFirst())
                        ? result.observation().sentence()
                        : suspect.toSignature().violation();
        listener.note(
                "try %s, after %s s of CPU: found, shrinking and repeating it: %s"
                        .formatted(nextIndex, cpuSeconds, what));
        Triaged found =
                triage(time)
                        .suspecting(result.suspectEpisodes().getOrDefault(suspect, List.of()))
                        .run(plan, suspect)
                        .orElse(null);
        if (found == null) {
            return Novelty.UNCONFIRMED;
        }
        if (found instanceof Triaged.Known similar && similar.doubt().isPresent()) {
            listener.note(similar.doubt().get());
            return Novelty.UNCONFIRMED;
        }
        seenBugs.add(suspect, found.violation().bug(), found.signature());
        if (!counts.hasFound(found.signature())
                && discoveries.stream().noneMatch(it -> found.signature().equals(it.signature()))) {
            discoveries.add(Discovery.of(nextIndex, found, cpuSeconds));
        }
        if (found instanceof Confirmed confirmed) {
            page.explain(confirmed);
            listener.found(confirmed);
            goesOn = !listener.stopsAtNewBug();
            return Novelty.NEW;
        }
        known.counted(found.violation(), found.signature());
        listener.note(
                "it is the known bug %s%s"
                        .formatted(
                                found.signature().id(),
                                found.violation().isShrunk() ? "" : " (not shrunk)"));
        listener.recognized((Triaged.Known) found);
        return Novelty.KNOWN;
    }

    /// A cancelled try is repeated only as far as it had come.
    private Scenario violatedPlan(TryResult result) {
        Scenario plan = plans.plan(nextIndex);
        journal.keepPlan(nextIndex, plan);
        return result.cut() == Outcome.Cause.CANCELLED
                ? plan.until(
                        Math.min(result.observation().virtualNanos(), plan.spec().time().toNanos()))
                : plan;
    }

    /// What was hard to find is worth more runs.
    private Triage triage(Duration time) {
        return new Triage(results, interrupt)
                .shrinking(
                        shrinks
                                ? Math.min(MAX_SHRINKING_RUNS, MIN_SHRINKING_RUNS + nextIndex / 8)
                                : 0,
                        time.multipliedBy(2).dividedBy(3))
                .explaining(time.dividedBy(3))
                .withNodeCounts(plans.planner.nodeCounts())
                .knowing(violation -> seenBugs.match(violation).or(() -> known.match(violation)))
                .watchedBy(listener);
    }

    private void record(TryResult result, Observation observed, List<Discovery> discoveries) {
        int index = nextIndex++;
        Observation seen = observed;
        if (index == 0 && seen.result() == ExitCode.FAILED) {
            failWithLogs(seen);
        }
        if (index == 0) {
            result.notes().forEach(note -> listener.note("note: " + note));
        }
        for (var warning : result.warnings().entrySet()) {
            if (checksThatWarned.add(warning.getKey())) {
                listener.note("warning in try %s: %s".formatted(index, warning.getValue()));
            }
        }
        noteEpisodes(index, seen);
        if (plans.isOptionalSurvey(index) && result.didNotStart()) {
            listener.note(
                    "no try will have --nodes %s: %s"
                            .formatted(plans.plan(index).spec().nodes(), seen.sentence()));
            seen = seen.excused("");
        }
        boolean isLearned = index == plans.tries() && result.cut() != Outcome.Cause.CANCELLED;
        if (!isLearned && !SearchSummary.Doubt.mayHideViolation(seen.cause())) {
            return;
        }
        if (counts.isFirstDoubtLike(seen)) {
            journal.keepPlan(index, plans.plan(index));
        }

        Journal.Line line =
                isLearned
                        ? new Journal.Line(plans.delta(seen), discoveries, null, result.syscalls())
                        : new Journal.Line(
                                plans.delta(seen.with(Map.of())),
                                discoveries,
                                index,
                                result.syscalls());
        journal.addUsedFiles(result.usedFiles());
        journal.append(line);
        learn(line);
        plans.passes().ifPresent(firstPass::start);
        if (index == 0) {
            Stream.ofNullable(bounds().serial())
                    .flatMap(serial -> serial.gapsInWords().stream())
                    .forEach(listener::note);
        }
        page.count(result.tested());
        if (page.isDue() || !discoveries.isEmpty()) {
            writePage(false);
        }
        if (!line.lesson().observation().behaviours().isEmpty()) {
            lastNewNanos = System.nanoTime();
        }
        listener.tried(
                new Progress(
                        plans.tries(),
                        Duration.ofNanos(counts.virtualNanos()),
                        plans.behaviours().size(),
                        Duration.ofNanos(System.nanoTime() - lastNewNanos),
                        bounds().stage()));
    }

    private void noteEpisodes(int index, Observation seen) {
        Measurements measured = seen.measurements();
        if (measured == null) {
            return;
        }
        if (measured.profile() != null
                && !measured.profile().takesFreshKeys()
                && !space.fixed().contains(Space.Part.KEYS)) {
            listener.note(
                    "note: a new key does not behave like the first ones, so episodes share those");
        }
        if (measured.episodes() != null && !measured.episodes().earlyEnd().isEmpty()) {
            listener.note(
                    "warning in try %s: %s. Its remaining episodes are planned again"
                            .formatted(index, measured.episodes().earlyEnd()));
        }
    }

    /// A try leaves no logs. A recorded run of it fails in the same way, and keeps the logs that its message names.
    private void failWithLogs(Observation firstTry) {
        Scenario plan = plans.plan(0);
        Executor.of(plan, interrupt).record(Session.begin(plan, results).ofSearch());
        throw new ClusterException(firstTry.sentence());
    }

    private void learn(Journal.Line line) {
        counts.add(
                line,
                journal.planOf(Objects.requireNonNullElse(line.unlearnedIndex(), plans.tries())));
        if (line.unlearnedIndex() == null) {
            plans.learn(line.lesson());
        }
    }
}
