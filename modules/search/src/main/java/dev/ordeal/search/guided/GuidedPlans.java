package dev.ordeal.search.guided;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.PlanSource;
import dev.ordeal.search.application.planner.ApplicationPlanner;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Corpus;
import dev.ordeal.search.coverage.Feature;
import dev.ordeal.search.coverage.Features;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.experiment.EarlierSearches;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.search.planning.BoundsTally;
import dev.ordeal.search.planning.HarmlessCause;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.SearchBounds;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StoreSurvey;
import dev.ordeal.search.planning.StrikeDraws;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.planning.TryPlanner;
import dev.ordeal.search.serial.SerialSearch;
import dev.ordeal.search.store.StorePlanner;
import dev.ordeal.workloads.plan.ProbePlanner;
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
    final TryPlanner planner;
    final ExperimentList experiments;
    private final Space space;
    private final StrikeDraws draws;
    private final BoundsTally bounds = new BoundsTally();
    private final Map<Feature, Integer> featureNumbers = new LinkedHashMap<>();
    private final List<Feature> features = new ArrayList<>();

    /// What the planner learns when this generation is over.
    private final List<Runnable> pending = new ArrayList<>();

    /// The texts of the faults of which a strike has counted, and the ids of the mistakes that a try could have shown.
    private final Set<String> countedNames = new HashSet<>();

    /// By their index, the violated tries that were cut short or came out of order. They run again if the search goes on.
    private final NavigableMap<Integer, Observation> unlearnedViolations = new TreeMap<>();

    /// Whether some valid try has not recorded that.
    private boolean hasUncountedTries;

    /// The kinds of operation in the first survey; null until they are needed.
    private @Nullable Set<String> kindsOfSurvey;

    private boolean haveAllKindsSucceeded;
    private int tries;
    private int generationEnd;
    private boolean hasUnknownTries;

    /// How often a finding has changed the plans of its own generation.
    private int revisions;

    GuidedPlans(Space space) {
        this(space, List.of());
    }

    /// @param kept the surveys of an earlier search of the same programs, which are not repeated
    GuidedPlans(Space space, List<StoreSurvey.Finished> kept) {
        this.space = space;
        draws = new StrikeDraws(space);
        EarlierSearches inherited = space.share().inherited();
        experiments =
                new ExperimentList(
                        space.checksSerially() ? inherited : inherited.withoutAnomalies(),
                        space.ownChecks());
        planner =
                space.around() == null && Space.isApplication(space.base())
                        ? new ApplicationPlanner(draws, experiments)
                        : new StorePlanner(draws, experiments, kept);
        haveAllKindsSucceeded = !planner.listReusableSurveys().isEmpty();
        generationEnd = planner.assignGeneration(0);
    }

    Corpus corpus() {
        return draws.corpus();
    }

    int revisions() {
        return revisions;
    }

    /// Whether the journal had tries whose experiments are unknown, and therefore run again.
    boolean hasUnknownTries() {
        return hasUnknownTries;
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

    /// Whether a try tested a new size of data and the system or its client refused it. That only rules the size out, and is no violation.
    boolean rulesOutDataSize(int index, TryResult result) {
        return planner.testsDataSize(index) && result.refusal() != null;
    }

    /// Whether a try tested a number of nodes that the user has not asked for, and the system did not start.
    boolean rulesOutNodeCount(int index, TryResult result) {
        return planner.testsNodeCount(index) && result.refusedToStart();
    }

    /// Whether the search cannot go on, because this try has failed and no other has shown that the system runs at all.
    boolean cannotGoOnAfter(int index, TryResult result) {
        return result.observation().result() == ExitCode.FAILED
                && planner.isFirstRun(index)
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

    @Override
    public Scenario plan(long index) {
        return planner.plan(Math.toIntExact(index));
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
            kindsOfSurvey = kindsOfOperations(planner.planFirstSurvey());
        }
        return kindsOfSurvey;
    }

    private static Set<String> kindsOfOperations(Scenario plan) {
        return plan.plan().arrivals().stream()
                .map(arrival -> arrival.operation().f())
                .collect(Collectors.toSet());
    }

    CoverageDelta delta(Observation ofNextTry) {
        Observation seen = planner.trim(tries, ofNextTry);
        return CoverageDelta.of(
                seen.measuring(seen.measurements().keepingTimers(bounds::lacks)),
                featureNumbers,
                (feature, nanos) -> canContinue(tries, seen) && corpus().wants(feature, nanos));
    }

    /// Whether later tries can go on from a moment of this one. Those after a violated one would show its violation again.
    private boolean canContinue(int index, Observation seen) {
        return seen.hidesNoViolation() && planner.canContinue(index);
    }

    SearchBounds bounds() {
        return planner.describeBounds(bounds);
    }

    Optional<SerialSearch> serial() {
        return planner.serial();
    }

    Scenario planOf(SerialSearch.Turn confirmation) {
        return new Swarm(space).planSerialTurn(confirmation).withRules(space.rulesOfTries());
    }

    /// A running search learns from the same entries as one that is resumed from its journal.
    void learn(Journal.Entry entry) {
        switch (entry) {
            case Journal.Line line -> {
                experiments.countEvaluated(line.evaluatedChecks());
                if (line.isPlanUnknown()) {
                    insertUnknownTry(line);
                }
                if (line.hasOnlyKnownBugs()) {
                    planner.noteKnownBug(Objects.requireNonNullElse(line.unlearnedIndex(), tries));
                }
                if (line.unlearnedIndex() == null) {
                    learn(line.lesson(), line.syscalls().total());
                } else {
                    noteUnlearned(line.unlearnedIndex(), line.lesson().observation());
                }
                line.discoveries().stream()
                        .map(Discovery::signature)
                        .filter(Objects::nonNull)
                        .forEach(this::learnFinding);
            }
            case Journal.Anomalies(var ofTry, var lesson) -> {
                if (ofTry == null) {
                    keepWithoutExperiment(lesson.anomalies());
                } else {
                    planner.noteAnomalies(ofTry, lesson);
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
                        .forEach(text -> experiments.remark(Account.Topic.HIDDEN, text));
            }
        }
    }

    void learnFinding(Signature bug) {
        if (planner.learnFinding(bug)) {
            revisions++;
        }
    }

    /// Takes a try that was cut short or came out of order. The planner learns nothing from it, because a seed must give the same search on
    /// a busy machine. But the summary must include what a violated one has tried.
    private void noteUnlearned(int index, Observation seen) {
        rememberWhatWasTested(seen);
        planner.noteUnlearned(seen);
        bounds.add(seen);
        if (seen.result() == ExitCode.VIOLATED) {
            unlearnedViolations.put(index, seen);
        }
    }

    /// Counts the experiments of the violated tries that have not run again. Call it once, after the last try.
    void countUnlearnedViolations() {
        unlearnedViolations.subMap(tries, generationEnd).forEach(planner::countViolation);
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
        if (line.unlearnedIndex() == null && planner.insertUnknownTry(tries)) {
            hasUnknownTries = true;
            generationEnd++;
        }
    }

    private void keepWithoutExperiment(List<Anomaly> anomalies) {
        for (Anomaly anomaly : anomalies) {
            experiments.update(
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
        ProbePlanner first = new ProbePlanner(planner.planFirstSurvey());
        return Stream.concat(first.mistakes().stream(), first.planService().listMistakes().stream())
                .filter(mistake ->
                        first.hasReplicas() || !mistake.premises().contains(Premise.HAS_REPLICAS))
                .collect(
                        Collectors.toMap(
                                mistake -> mistake,
                                mistake -> countedNames.contains(mistake.id())));
    }

    boolean hasCounted(Fault fault) {
        return countedNames.contains(fault.text())
                || (hasUncountedTries
                        && behaviours().contains(Feature.ofFault(fault.kind(), fault.variant())));
    }

    /// Remembers the faults that took effect and were observed in a try, and the mistakes that it could have shown.
    private void rememberWhatWasTested(Observation seen) {
        List<String> counted = seen.measurements().counted();
        if (counted == null) {
            hasUncountedTries |= seen.result() == ExitCode.VALID;
        } else if (seen.result() != ExitCode.UNDECIDED) {
            countedNames.addAll(counted);
        }
    }

    /// Takes what the next try has shown, and the number of its system calls.
    void learn(CoverageDelta delta, long syscalls) {
        int index = tries++;
        Observation seen = delta.observation();
        haveAllKindsSucceeded =
                haveAllKindsSucceeded
                        || (seen.result() == ExitCode.VALID && hasAllKindsOfSurvey(index));
        rememberWhatWasTested(seen);
        bounds.add(seen);
        planner.count(index, seen, syscalls);
        List<Corpus.Entry> entries =
                canContinue(index, seen) ? listEntries(index, delta) : List.of();
        for (Feature feature : seen.behaviours().keySet()) {
            featureNumbers.put(feature, features.size());
            features.add(feature);
        }
        pending.add(() -> teachPlanner(index, delta, entries));
        if (tries == generationEnd) {
            endGeneration();
        }
    }

    /// Lists the moments at which later tries may leave the plan of this one.
    private List<Corpus.Entry> listEntries(int index, CoverageDelta delta) {
        Map<Feature, Long> times = new LinkedHashMap<>(delta.observation().behaviours());
        delta.times().forEach((number, nanos) -> times.put(features.get(number), nanos));
        times.values().removeIf(nanos -> nanos == Features.NO_TIME);
        if (times.isEmpty()) {
            return List.of();
        }
        Candidate plan = planner.draw(index);
        long lastCutNanos = plan.findLastCut();
        return times.entrySet().stream()
                .filter(time -> time.getValue() <= lastCutNanos)
                .map(time -> new Corpus.Entry(time.getKey(), time.getValue(), plan))
                .toList();
    }

    /// Lets the planner learn from the tries so far.
    void endGeneration() {
        pending.forEach(Runnable::run);
        pending.clear();
        generationEnd = planner.assignGeneration(generationEnd);
    }

    private void teachPlanner(int index, CoverageDelta delta, List<Corpus.Entry> entries) {
        planner.learn(index, delta.observation());
        corpus().count(
                        Stream.concat(
                                        delta.observation().behaviours().keySet().stream(),
                                        delta.knownNumbers().mapToObj(features::get))
                                .toList());
        if (!entries.isEmpty()) {
            corpus().keep(entries);
        }
        draws.events().addAll(delta.observation().behaviours().keySet());
    }
}
