package dev.ordeal.search.guided;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.NextStep;
import dev.ordeal.search.Search;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.search.planning.HarmlessCause;
import dev.ordeal.search.planning.Measurements;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StoreSurvey;
import dev.ordeal.search.serial.SerialSearch;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.KnownBugs;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.search.triage.Triaged;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// `ordeal explore` as a library: runs [GuidedPlans] in a [Search], writes the [Journal], and triages violations. It prints nothing.
public final class Exploration {
    /// A try can take minutes, so a violation that ends the search cancels those beside it. Quick ones may finish: then the search finds the same on any number
    /// of cores, and shrinking reuses their warm JVMs.
    private static final Duration WAIT_FOR_OTHER_TRIES = Duration.ofSeconds(3);

    /// Follows a search, on the thread that runs it.
    public interface Listener extends Triage.Listener {
        default void tried(Progress progress) {}

        /// Takes a new bug.
        void found(Confirmed finding);

        /// Takes the first quote of each kind of excused evidence.
        default void excused(String quote) {
            remark(quote);
        }

        /// Takes a note that can wait until the end, and that the page of the search has too.
        default void remark(String sentence) {
            note(sentence);
        }

        /// Whether the first new bug ends the search.
        default boolean stopsAtNewBug() {
            return false;
        }

        /// Takes a violated try before its triage, which may take minutes.
        default void suspected(Scenario plan, List<BugId> bugs, String sentence) {}

        /// Takes a try that triage has traced to a known bug, or to one that this search has found before.
        default void recognized(Triaged.Known known) {}

        /// Takes a try that looks like such a bug, and was not triaged.
        default void seenAgain(Signature signature) {}
    }

    /// The state of a search, with the real time since a try showed a new behaviour.
    ///
    /// @param stage how far its serial check or its first pass is, in words; empty if it has neither
    public record Progress(int tries, Duration sinceNew, String stage) {}

    private final Space space;
    private final Journal journal;
    private final Path results;
    private final Set<String> knownAtStart;
    private final Listener listener;
    private final GuidedPlans plans;
    private final SearchPageWriter page;
    private final SearchCounts counts = new SearchCounts();
    private final SearchTriage triage;
    private final Set<String> announcedAnomalies = new HashSet<>();

    private final Set<String> topicsOfAdvice = new HashSet<>();

    /// A violated try cancels earlier ones only once. It runs again after them, and could otherwise keep them from ever finishing.
    private final Set<Long> triesThatCancelled = ConcurrentHashMap.newKeySet();

    /// The kinds of excused failures that the user has been told of.
    private final Set<String> quotedExcuses = new HashSet<>();

    private final Cancellation interrupt = new Cancellation();
    private final BudgetEstimate estimate = new BudgetEstimate();
    private long lastNewNanos = System.nanoTime();
    private int nextIndex;

    /// Ends the time that is reserved for confirmations after the budget.
    private Cancellation reserve = interrupt;

    /// Goes on after the tries that the journal has.
    ///
    /// @param results gets the records of findings
    public Exploration(
            Space space, Journal journal, Path results, KnownBugs known, Listener listener) {
        this.space = space.withShare(journal.share());
        this.journal = journal;
        this.results = results;
        knownAtStart = known.ids();
        this.listener = listener;
        Optional<CorpusFile> corpus = CorpusFile.find(journal.initialCorpus());
        List<StoreSurvey.Finished> keptSurveys =
                corpus.map(stored -> stored.listKeptSurveys(space.base())).orElse(List.of());
        page = SearchPageWriter.resuming(journal.directory(), results);
        if (!keptSurveys.isEmpty()) {
            remark("the programs are unchanged, so the measurements of the last search still hold");
        }
        plans = new GuidedPlans(this.space, keptSurveys);
        page.namePlantedBug(space.base().bug());
        if (Files.exists(journal.initialCorpus())) {
            remark(
                    corpus.map(stored -> stored.addPlansTo(plans.corpus(), space))
                            .orElseGet(() -> CorpusFile.explainRefusal(journal.initialCorpus())));
        }
        triage =
                new SearchTriage(
                        plans.planner, space.system(), results, known, listener, page, interrupt);
        journal.replay(space, results, this::replay);
        plans.serial().ifPresent(SerialSearch::resume);
        if (plans.hasUnknownTries()) {
            listener.note(
                    "note: an earlier release began this search. Its findings stay, but its experiments are repeated");
        }
        nextIndex = plans.tries();
        if (nextIndex > 0) {
            estimate.tick(plans.planner);
        }
    }

    private void remark(String sentence) {
        page.addRemark(sentence);
        listener.remark(sentence);
    }

    private void replay(Journal.Entry entry) {
        switch (entry) {
            case Journal.Line line -> {
                learn(line);
                line.discoveries().forEach(triage::remember);
            }
            case Journal.Anomalies anomalies -> plans.learn(anomalies);
            case Journal.Confirmation confirmation -> {
                counts.add(confirmation);
                plans.learn(confirmation);
                confirmation.discoveries().forEach(triage::remember);
            }
        }
    }

    /// Only confirms findings, and gives each the class of fault of its whole plan, as on real nodes.
    public void withoutShrinking() {
        triage.shrinks = false;
    }

    /// Searches. Call it once.
    ///
    /// @param budget for the tries; the last violation is confirmed, shrunk and explained after it
    /// @param triageTime caps the shrinking and explaining of each violation
    /// @throws ClusterException if the system does not run at all
    public SearchSummary run(Campaign workers, Duration budget, Duration triageTime, long maxTries)
            throws InterruptedException {
        Cancellation deadline = interrupt.orAfter(budget);
        triage.time = triageTime;
        reserve = interrupt.orAfter(budget.plus(triageTime));
        confirmAnomalies();
        while (!triage.endsSearch() && !deadline.isCancelled() && nextIndex < maxTries) {
            Cancellation ofTries = deadline.child();
            Search search =
                    new Search(space.base().cluster(), ofTries)
                            .on(workers)
                            .startingAt(nextIndex)
                            .atMost(maxTries);
            int revisions = plans.revisions();
            for (TryResult result : searchUntilViolation(search, ofTries)) {
                if (triage.endsSearch()) {
                    keepAnomalies(nextIndex++, result);
                } else if (revisions == plans.revisions()) {
                    triageAndRecord(excuseIfTrial(result));
                }
            }
            // Cancelled tries run again, and so do those whose faults have just been turned off.
            nextIndex = plans.tries();
        }

        plans.countUnlearnedViolations();
        plans.serial().ifPresent(SerialSearch::endTries);
        confirmAnomalies();
        writePage(true);
        return summary();
    }

    private SearchSummary summary() {
        return counts.summary(
                Reach.of(space, plans), bounds(), knownAtStart, interrupt.isCancelled());
    }

    private SearchBounds bounds() {
        return plans.bounds().withSecondsLeft(estimate.secondsLeft(plans.planner));
    }

    /// Puts the commands that repeat and resume this search on its page.
    public void offer(List<NextStep> steps) {
        page.offer(steps);
    }

    /// The verdict does not depend on the page.
    private void writePage(boolean hasEnded) {
        try {
            page.write(summary(), hasEnded);
        } catch (RecordException e) {
            listener.note("the page of the search is out of date: " + e.getMessage());
        }
    }

    /// Stores the best plans, and the list of experiments, for [a later search][Journal#begin]. Call it after [#run].
    public void saveCorpus(Path file) {
        plans.endGeneration();
        CorpusFile.write(
                file,
                plans.corpus(),
                plans.experiments.earlier.then(plans.experiments.account()),
                journal.programs(),
                plans.planner.listReusableSurveys(),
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
                    public void preview(long index, TryResult result) {
                        if (!plans.rulesOutDataSize(Math.toIntExact(index), result)
                                && mayEndSearch(index, result)
                                && triesThatCancelled.add(index)) {
                            ofTries.cancelAfter(WAIT_FOR_OTHER_TRIES);
                        }
                    }

                    @Override
                    public boolean accept(TryResult ofNextTry) throws InterruptedException {
                        TryResult result = excuseIfTrial(ofNextTry);
                        boolean needsTriage =
                                result.bugs().stream().anyMatch(triage.seenBugs::needsTriage);
                        if (needsTriage || !result.maskingChecks().isEmpty()) {
                            waiting.add(result);
                            if (mayEndSearch(nextIndex, result)) {
                                ofTries.cancelAfter(WAIT_FOR_OTHER_TRIES);
                            }
                            return false;
                        }
                        result.bugs().stream()
                                .map(triage.seenBugs::count)
                                .forEach(listener::seenAgain);
                        record(result, result.observation(), triage.ofTry(nextIndex));
                        if (triage.endsSearch()) {
                            ofTries.cancel();
                        }
                        return !triage.endsSearch();
                    }

                    @Override
                    public void acceptLate(TryResult result) {
                        waiting.add(result);
                    }
                });
        return waiting;
    }

    /// Whether a try seems to have a new bug that ends the search. Only then are the tries beside it cancelled, because otherwise they
    /// would have to run again. Any thread may ask.
    private boolean mayEndSearch(long index, TryResult result) {
        return listener.stopsAtNewBug()
                && !result.bugs().isEmpty()
                && triage.seemsNew(plans.plan(index), result);
    }

    /// Takes the result of the next try. If that is the trial of a size that was refused, it is no violation.
    private TryResult excuseIfTrial(TryResult result) {
        if (!plans.rulesOutDataSize(nextIndex, result)) {
            return result;
        }
        journal.keepPlan(nextIndex, plans.plan(nextIndex));
        plans.planner
                .describeUnrefusedSize(nextIndex)
                .ifPresent(size ->
                        remark(
                                "no try will have %s, because they were refused in try %s: %s"
                                        .formatted(size, nextIndex, result.refusal())));
        return result.rulingOutItsDataSize();
    }

    private void triageAndRecord(TryResult result) throws InterruptedException {
        SearchTriage.OfTry triaged = triage.ofTry(nextIndex);
        long beganNanos = System.nanoTime();
        Observation seen = result.observation();
        if (!result.bugs().isEmpty()) {
            Scenario plan = violatedPlan(result);
            listener.suspected(plan, result.bugs(), seen.sentence());
            seen = triaged.examine(plan, result);
        }
        estimate.skip(System.nanoTime() - beganNanos);
        record(result, seen, triaged);
    }

    /// Prints the new anomalies of the serial check, and confirms them at once, beside the tries that are running. The first run for that
    /// is made whatever the time, as the one that records any other violation is.
    private void confirmAnomalies() throws InterruptedException {
        int index = Math.max(0, nextIndex - 1);
        announceAnomalies(index);
        for (Cancellation limit = interrupt;
                !limit.isCancelled() && !triage.endsSearch();
                limit = reserve) {
            SerialSearch.Turn turn =
                    plans.serial().flatMap(SerialSearch::nextConfirmation).orElse(null);
            if (turn == null) {
                return;
            }
            writePage(false);
            Journal.Confirmation confirmation =
                    triage.ofTry(index)
                            .confirm(
                                    plans.planOf(turn),
                                    turn.experiments(),
                                    journal.directory().resolve("confirming"));
            // An interrupted run does not use up an attempt.
            if (!interrupt.isCancelled() || !confirmation.discoveries().isEmpty()) {
                journal.append(confirmation);
                counts.add(confirmation);
                plans.learn(confirmation);
                announceAnomalies(index);
                writePage(false);
            }
        }
    }

    private void announceAnomalies(int index) {
        Account account = plans.experiments.account();
        for (Sighting open : account.anomalies(Sighting.Status.UNCONFIRMED)) {
            if (announcedAnomalies.add(open.bug())) {
                listener.note(
                        "try %s, after %s s of CPU: unconfirmed: %s"
                                .formatted(
                                        index, triage.cpuSeconds(), open.anomaly().fullSentence()));
            }
        }
        for (Sighting dismissed : account.anomalies(Sighting.Status.DISMISSED)) {
            if (announcedAnomalies.remove(dismissed.bug())) {
                listener.note("note: " + dismissed.sentence());
            }
        }
    }

    /// A try that the end of the search has cut short or put out of order does not count, but its anomalies do.
    private void keepAnomalies(int index, TryResult result) {
        if (!result.observation().anomalies().isEmpty()) {
            Journal.Anomalies seen =
                    new Journal.Anomalies(index, result.observation().serialLesson());
            journal.append(seen);
            plans.learn(seen);
        }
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

    private void record(TryResult result, Observation observed, SearchTriage.OfTry triaged)
            throws InterruptedException {
        count(result, observed, triaged);
        confirmAnomalies();
    }

    private void count(TryResult result, Observation observed, SearchTriage.OfTry triaged) {
        int index = nextIndex++;
        Observation seen = plans.inViewOfSurvey(index, observed);
        if (plans.cannotGoOnAfter(index, result)) {
            failWithLogs(index, seen);
        }
        if (index == 0) {
            result.notes().forEach(note -> remark("note: " + note));
        }
        for (var advice : result.advice().entrySet()) {
            if (topicsOfAdvice.add(advice.getKey())) {
                remark("note on try %s: %s".formatted(index, advice.getValue()));
            }
        }
        for (String quote : result.excused()) {
            if (quotedExcuses.add(ExcuseQuotes.kindOf(quote))) {
                listener.excused("try %s, %s".formatted(index, Secrets.KNOWN.masked(quote)));
            }
        }
        noteEpisodes(index, seen);
        if (plans.rulesOutNodeCount(index, result)) {
            remark(
                    "no try will have --nodes %s, because %s: %s"
                            .formatted(
                                    plans.plan(index).spec().nodes(),
                                    Excuse.NODE_COUNT_REFUSED.words(),
                                    seen.sentence()));
            seen = seen.excused(HarmlessCause.UNSUPPORTED_SIZE);
        }
        boolean isLearned = index == plans.tries() && result.cut() != Outcome.Cause.CANCELLED;
        if (!isLearned) {
            keepAnomalies(index, result);
            if (seen.hidesNoViolation()) {
                return;
            }
        }
        if (counts.isFirstDoubtLike(seen)) {
            journal.keepPlan(index, plans.plan(index));
        }

        triaged.evaluatedChecks.addAll(result.evaluatedChecks());
        Journal.Line line =
                new Journal.Line(
                        plans.delta(isLearned ? seen : seen.withOnlyFaults()),
                        triaged.discoveries,
                        isLearned ? null : index,
                        result.syscalls(),
                        List.copyOf(triaged.evaluatedChecks),
                        counts.keepNewKinds(result.bounds(), index),
                        /* isPlanUnknown= */ false);
        boolean knewRequests = plans.serial().filter(SerialSearch::knowsRequests).isPresent();
        journal.addUsedFiles(result.usedFiles());
        journal.append(line);
        learn(line);
        estimate.tick(plans.planner);
        if (!knewRequests && plans.serial().filter(SerialSearch::knowsRequests).isPresent()) {
            Stream.ofNullable(bounds().serial())
                    .flatMap(serial -> serial.gapsInWords().stream())
                    .forEach(listener::remark);
        }
        page.count(result.tested());
        if (page.isDue() || !line.discoveries().isEmpty()) {
            writePage(false);
        }
        if (!line.lesson().observation().behaviours().isEmpty()) {
            lastNewNanos = System.nanoTime();
        }
        listener.tried(
                new Progress(
                        plans.tries(),
                        Duration.ofNanos(System.nanoTime() - lastNewNanos),
                        SummaryRows.progress(bounds())));
    }

    private void noteEpisodes(int index, Observation seen) {
        Measurements measured = seen.measurements();
        if (measured.application().profile() != null
                && !measured.application().profile().takesFreshKeys()
                && !space.fixed().contains(Space.Part.KEYS)) {
            remark(
                    "note: a new key does not behave like the first ones, so all experiments share those");
        }
        if (!measured.application().episodes().earlyEnd().isEmpty()) {
            remark(
                    "note on try %s: %s. Its remaining experiments are planned again"
                            .formatted(index, measured.application().episodes().earlyEnd()));
        }
    }

    /// A try leaves no logs. A recorded run of it fails in the same way, and keeps the logs that its message names.
    private void failWithLogs(int index, Observation firstTry) {
        Scenario plan = plans.plan(index);
        Executor.of(plan, interrupt)
                .record(Session.begin(plan, results, SessionOptions.DEFAULT.ofSearch()));
        throw new ClusterException(firstTry.sentence());
    }

    private void learn(Journal.Line line) {
        counts.add(
                line,
                journal.planOf(Objects.requireNonNullElse(line.unlearnedIndex(), plans.tries())));
        plans.learn(line);
    }
}
