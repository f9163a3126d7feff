package dev.ordeal.search.guided;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.search.PlanSource;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.search.serial.SerialSearch;
import dev.ordeal.search.serial.SerialSummary;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Numbers the tries, and learns from them by generations. A try depends only on the seed and on earlier generations, so the tries are the
/// same however many are carried out at once.
final class GuidedPlans implements PlanSource {
    /// Generations double from this size, because the first tries teach most.
    private static final int FIRST_GENERATION = 8;

    private static final int GENERATION = 64;

    final Planner planner;
    private final RunRules rules;
    private final BoundsTally bounds = new BoundsTally();
    private final Map<Feature, Integer> featureNumbers = new LinkedHashMap<>();
    private final List<Feature> features = new ArrayList<>();

    /// What the planner learns when this generation is over.
    private final List<Runnable> pending = new ArrayList<>();

    /// The texts of the faults of which a strike has counted.
    private final Set<String> countedNames = new HashSet<>();

    /// By their index, the violated tries that were cut short or came out of order. They run again if the search goes on.
    private final NavigableMap<Integer, Observation> unlearnedViolations = new TreeMap<>();

    /// Whether some valid try has not recorded that.
    private boolean hasUncountedTries;

    /// The kinds of operation in the first survey; null until they are needed.
    private @Nullable Set<String> kindsOfSurvey;

    private boolean haveAllKindsSucceeded;
    private int tries;
    private int unknownTries;
    private int generationEnd;
    private int nextSize = FIRST_GENERATION;

    GuidedPlans(Space space) {
        this(space, List.of());
    }

    /// @param kept the surveys of an earlier search of the same programs, which are not repeated
    GuidedPlans(Space space, List<Surveys.Finished> kept) {
        planner = new Planner(space);
        rules = space.rulesOfTries();
        generationEnd =
                planner.application == null
                        ? assignFirstTries(kept)
                        : planner.application.assignSurveys();
    }

    private int assignFirstTries(List<Surveys.Finished> kept) {
        for (Surveys.Finished survey : kept) {
            planner.learnSurvey(survey);
            planner.learnEvents(survey.seen());
        }
        haveAllKindsSucceeded = planner.surveys.isFirstValid();
        return assignGeneration(0);
    }

    /// Returns the end of the generation that begins with this try. One that a survey cuts short does not double the next.
    private int assignGeneration(int first) {
        int wantedEnd = first + nextSize;
        int end =
                planner.application == null
                        ? planner.assignTries(first, wantedEnd)
                        : planner.application.assignUpTo(wantedEnd);
        if (planner.application != null || end == wantedEnd) {
            nextSize = Math.min(GENERATION, 2 * nextSize);
        }
        return end;
    }

    /// The number of tries that it has learned from, and so the index of the next one.
    int tries() {
        return tries;
    }

    /// The first try that cannot be drawn yet.
    @Override
    public long size() {
        return generationEnd;
    }

    Set<Feature> behaviours() {
        return Collections.unmodifiableSet(featureNumbers.keySet());
    }

    private boolean isFailoverSurvey(int index) {
        return planner.surveys
                .find(index)
                .filter(survey -> survey.topic() == Surveys.Topic.FAILOVER)
                .isPresent();
    }

    /// Whether a try [tested a new size of data][StateSizes] and the system or its client [refused it][SizeRefusal]. That only rules the size out, and is no violation.
    boolean rulesOutDataSize(int index, TryResult result) {
        return planner.sizes.findTrial(index).isPresent() && result.refusal() != null;
    }

    /// Whether a try tested a number of nodes that the user has not asked for, and the system did not start.
    boolean rulesOutNodeCount(int index, TryResult result) {
        return planner.surveys.isOptional(index) && result.refusedToStart();
    }

    /// Whether the search cannot go on, because this try has failed and no other has shown that the system runs at all.
    boolean cannotGoOnAfter(int index, TryResult result) {
        return result.observation().result() == ExitCode.FAILED
                && (index == 0 || isFailoverSurvey(index))
                && !rulesOutNodeCount(index, result);
    }

    /// Learns from the result of a try as an [Exploration] does, but neither confirms nor shrinks a violation. Returns the verdict that the
    /// search counts for the try.
    ///
    /// @throws ClusterException if the system does not run at all
    ExitCode learnWithoutTriage(TryResult result) {
        if (cannotGoOnAfter(tries, result)) {
            throw new ClusterException(result.observation().sentence());
        }
        Observation seen = inViewOfSurvey(tries, result.observation());
        if (rulesOutDataSize(tries, result)) {
            seen = result.rulingOutItsDataSize().observation();
        } else if (rulesOutNodeCount(tries, result)) {
            seen = seen.excused(HarmlessCause.UNSUPPORTED_SIZE);
        }
        learn(delta(seen), result.syscalls().total());
        return seen.result();
    }

    /// Whether no trial of the same sort, of values or of keys, has failed so far.
    boolean isFirstRefusalLike(StateSizes.Trial trial) {
        return trial.keys() > 0 || !bounds.hasRefusedValues();
    }

    @Override
    public Scenario plan(long index) {
        Scenario drawn = planner.plan(Math.toIntExact(index));
        if (planner.probed.includes(Math.toIntExact(index))) {
            return drawn;
        }
        int valueBytes = drawn.rules().settings().valueBytes();
        return Patience.inTry(
                index, drawn.withRules(valueBytes == 0 ? rules : rules.withValueBytes(valueBytes)));
    }

    /// What a try counts as in this search. A short one with harsh faults often has no successful compare-and-set, but has still compared
    /// its reads and writes. It is valid if an earlier try has shown that each of its kinds of operation can succeed.
    Observation inViewOfSurvey(int index, Observation seen) {
        return seen.has(HarmlessCause.KIND_NEVER_SUCCEEDED)
                        && haveAllKindsSucceeded
                        && findKindsOfSurvey().containsAll(kindsOfOperations(plan(index)))
                ? seen.asValid()
                : seen;
    }

    private boolean hasAllKindsOfSurvey(int index) {
        return kindsOfOperations(plan(index)).containsAll(findKindsOfSurvey());
    }

    private Set<String> findKindsOfSurvey() {
        if (kindsOfSurvey == null) {
            kindsOfSurvey = kindsOfOperations(planFirstSurvey());
        }
        return kindsOfSurvey;
    }

    /// The plan of the first survey, also if an earlier search has made it.
    private Scenario planFirstSurvey() {
        return planner.application != null
                ? plan(0)
                : planner.surveyPlans
                        .planFailover(planner.surveys.firstNodeCount())
                        .scenario()
                        .withRules(rules);
    }

    private static Set<String> kindsOfOperations(Scenario plan) {
        return plan.plan().arrivals().stream()
                .map(arrival -> arrival.operation().f())
                .collect(Collectors.toSet());
    }

    CoverageDelta delta(Observation ofNextTry) {
        ApplicationPlanner application = planner.application;
        // The tries of a store's first pass are too long to mutate. Their pairs of events are left
        // for a shorter try to find, which the corpus then keeps.
        Observation seen = planner.isOfFirstPass(tries) ? ofNextTry.withoutPairs() : ofNextTry;
        return CoverageDelta.of(
                seen.measuring(
                        seen.measurements()
                                .keeping(
                                        bounds::lacks,
                                        site ->
                                                application != null
                                                        && application.grid.lacks(site))),
                featureNumbers);
    }

    SearchBounds bounds(Space space) {
        Account account = planner.experiments.account();
        SerialSummary serial =
                planner.application == null
                        ? SerialSummary.OF_REPLICATED_SYSTEM
                        : SerialSummary.of(account);
        return bounds.bounds(
                planner.space().faultsOff(),
                planner.application,
                space.checksSerially() ? serial : null,
                account,
                planner.aimsAtTransfers() ? planner.catchUp.advise() : "",
                planner.surveys.slack.describeBusiestThread(planner.surveys.electionNanos()));
    }

    Optional<ApplicationPlanner> application() {
        return Optional.ofNullable(planner.application);
    }

    Optional<SerialSearch> serial() {
        return application().map(application -> application.serial);
    }

    Scenario planOf(SerialSearch.Turn confirmation) {
        return application().orElseThrow().planOf(confirmation).withRules(rules);
    }

    /// A running search learns from the same entries as one that is resumed from its journal.
    void learn(Journal.Entry entry) {
        switch (entry) {
            case Journal.Line line -> {
                planner.experiments.countEvaluated(line.evaluatedChecks());
                if (line.isPlanUnknown()) {
                    insertUnknownTry(line);
                }
                if (line.unlearnedIndex() == null) {
                    learn(line.lesson(), line.syscalls().total());
                } else {
                    noteUnlearned(line.unlearnedIndex(), line.lesson().observation());
                }
                line.discoveries().stream()
                        .map(Discovery::signature)
                        .filter(Objects::nonNull)
                        .forEach(planner::learnFinding);
            }
            case Journal.Anomalies(var ofTry, var lesson) -> {
                if (ofTry == null) {
                    keepWithoutExperiment(lesson.anomalies());
                } else {
                    application().orElseThrow().noteAnomalies(ofTry, lesson);
                }
            }
            case Journal.Confirmation confirmation -> {
                if (confirmation.repeated().isEmpty()) {
                    keepWithoutExperiment(confirmation.lesson().anomalies());
                } else {
                    serial().orElseThrow()
                            .learnConfirmation(confirmation.repeated(), confirmation.lesson());
                }
                confirmation
                        .hidden()
                        .forEach(text -> planner.experiments.remark(Account.Topic.HIDDEN, text));
            }
        }
    }

    /// Takes a try that was cut short or came out of order. The planner learns nothing from it, because a seed must give the same search on
    /// a busy machine. But the summary must include what a violated one has tried.
    private void noteUnlearned(int index, Observation seen) {
        rememberWhatWasTested(seen);
        bounds.add(seen);
        if (seen.result() == ExitCode.VIOLATED) {
            unlearnedViolations.put(index, seen);
        }
    }

    /// Counts the experiments of the violated tries that have not run again. Call it once, after the last try.
    void countUnlearnedViolations() {
        ApplicationPlanner application = planner.application;
        unlearnedViolations
                .tailMap(tries)
                .forEach((index, seen) -> {
                    if (application == null) {
                        planner.countViolationForFirstPass(index, seen);
                    } else if (!application.isSerial(index)) {
                        bounds.addCombinations(seen, application.count(index, seen));
                    }
                });
    }

    /// Whether a fault of this kind took effect in any try.
    boolean hasTakenEffect(Feature fault) {
        return featureNumbers.containsKey(fault)
                || unlearnedViolations.values().stream()
                        .anyMatch(seen -> seen.behaviours().containsKey(fault));
    }

    /// Makes room for a try whose plan is unknown. Nothing tells which experiments it had, so they stay pending.
    private void insertUnknownTry(Journal.Line line) {
        keepWithoutExperiment(line.lesson().observation().anomalies());
        if (planner.application != null && line.unlearnedIndex() == null) {
            planner.application.insertUnknownTry();
            unknownTries++;
            generationEnd++;
        }
    }

    private void keepWithoutExperiment(List<Anomaly> anomalies) {
        for (Anomaly anomaly : anomalies) {
            planner.experiments.update(
                    Sighting.of("", "", anomaly)
                            .with(
                                    anomaly.isConfirmed()
                                            ? Sighting.Status.CONFIRMED
                                            : Sighting.Status.UNCONFIRMED,
                                    ""));
        }
    }

    /// The mistakes that the tries can test, and whether one of them has had an opportunity for each.
    Map<Mistake, Boolean> testedMistakes() {
        ProbePlanner first = new ProbePlanner(planFirstSurvey());
        return Stream.concat(first.mistakes().stream(), first.planService().listMistakes().stream())
                .filter(mistake ->
                        first.hasReplicas() || !mistake.premises().contains(Premise.HAS_REPLICAS))
                .collect(Collectors.toMap(mistake -> mistake, planner.probed::isTested));
    }

    boolean hasCounted(Fault fault) {
        return countedNames.contains(fault.text())
                || (hasUncountedTries
                        && behaviours().contains(Feature.ofFault(fault.kind(), fault.variant())));
    }

    /// Remembers the faults that took effect and were observed in a try, and the mistakes that it could have shown.
    private void rememberWhatWasTested(Observation seen) {
        planner.probed.learn(seen);
        List<String> counted = seen.measurements().counted();
        if (counted == null) {
            hasUncountedTries |= seen.result() == ExitCode.VALID;
        } else if (seen.result() != ExitCode.UNDECIDED) {
            countedNames.addAll(counted);
        }
    }

    private void measure(int index, Observation seen) {
        rememberWhatWasTested(seen);
        ApplicationPlanner application = planner.application;
        bounds.add(seen);
        if (application != null) {
            bounds.addCombinations(seen, application.count(index, seen));
        }
        planner.sizes.findTrial(index).ifPresent(trial -> bounds.addTrial(trial, seen));
        boolean madeNodeCatchUp = planner.makesNodeCatchUp(index);
        Transfers transfers =
                Objects.requireNonNullElse(seen.measurements().transfers(), Transfers.NONE);
        pending.add(() -> planner.catchUp.learn(index, madeNodeCatchUp, transfers));
        if (application != null) {
            pending.add(() -> application.learn(index, seen));
        }
    }

    /// Takes what the next try has shown, and the number of its system calls.
    void learn(CoverageDelta delta, long syscalls) {
        int index = tries++;
        Observation seen = delta.observation();
        haveAllKindsSucceeded =
                haveAllKindsSucceeded
                        || (seen.result() == ExitCode.VALID
                                && (index == 0 || planner.application == null)
                                && hasAllKindsOfSurvey(index));
        measure(index, seen);
        planner.countForFirstPass(index, seen, syscalls);
        // The tails of a violated plan would show its violation again, and a survey is long and
        // dull. Episodes have no times at which to cut them.
        Candidate plan =
                index < Math.max(planner.firstDrawnTry(), unknownTries)
                                || planner.surveys.find(index).isPresent()
                                || planner.probed.includes(index)
                                || planner.testsMajority(index)
                                || planner.isOfFirstPass(index)
                                || seen.behaviours().isEmpty()
                                || seen.result() != ExitCode.VALID
                        ? null
                        : planner.draw(index);
        List<Corpus.Entry> entries = new ArrayList<>();
        seen.behaviours()
                .forEach((feature, nanos) -> {
                    if (plan != null
                            && plan.whole().plan().episodes().isEmpty()
                            && !plan.whole().onlyComparesVersions()
                            && nanos != Features.NO_TIME) {
                        entries.add(new Corpus.Entry(feature, nanos, plan));
                    }
                    featureNumbers.put(feature, features.size());
                    features.add(feature);
                });
        pending.add(() -> teachPlanner(index, delta, entries));
        if (tries == generationEnd) {
            endGeneration();
        }
    }

    /// Lets the planner learn from the tries so far.
    void endGeneration() {
        pending.forEach(Runnable::run);
        pending.clear();
        generationEnd = assignGeneration(generationEnd);
    }

    private void teachPlanner(int index, CoverageDelta delta, List<Corpus.Entry> entries) {
        planner.surveys
                .find(index)
                .ifPresentOrElse(
                        survey ->
                                planner.learnSurvey(
                                        new Surveys.Finished(survey, delta.observation())),
                        () -> planner.learnCost(delta.observation()));
        if (delta.observation().result() == ExitCode.VALID) {
            planner.sizes.learnValid(index);
        }
        if (!entries.isEmpty()) {
            planner.corpus.keep(entries);
        }
        delta.knownNumbers().mapToObj(features::get).forEach(planner.corpus::count);
        planner.learnEvents(delta.observation());
    }
}
