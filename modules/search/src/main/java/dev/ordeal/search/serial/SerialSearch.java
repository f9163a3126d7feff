package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.PairResult;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.experiment.Account.Topic;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.ListedExperiment.Kind;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.search.trace.Step;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the races, retries and compared faults of a search, hands them out try by try, and enters their results into the [ExperimentList]. It is pure: the
/// same results lead to the same tries.
///
/// ```
/// survey --> screening of races and retries --anomaly--> confirmation
///                 ^------- missed hold -------+
/// ```
public final class SerialSearch {
    /// Large enough to pay for the start of the system, and small enough to find something early.
    private static final int EPISODES_PER_TRY = 100;

    /// A restart costs as much as many episodes.
    private static final int RETRIES_PER_TRY = 6;

    /// Whose turn each screening is, as long as all kinds have experiments left.
    private static final List<Kind> TURNS =
            List.of(Kind.RACE, Kind.RACE, Kind.RETRY, Kind.COMPARED_FAULT);

    /// The episodes of one run.
    ///
    /// @param experiments the ids of its tests, by their keys; empty for a survey
    public record Turn(List<Episode> episodes, Map<String, String> experiments) {}

    private final ExperimentList list;
    private final RequestSupply supply;
    private final RequestSurvey survey;
    private final Services services;
    private final List<Fault> faults;
    private final Predicate<String> isOwnPair;
    private final Confirmations confirmations;

    /// By their ids, the most promising first.
    private final Map<String, Interference> interferences = new LinkedHashMap<>();

    /// The ids of those in a turn whose result has not come yet.
    private final Set<String> planned = new HashSet<>();

    /// The ids of the retries that a lease may have refused. They get a second screening, which waits until it has expired.
    private final Set<String> needingLateRetry = new HashSet<>();

    private final Deque<Turn> ready = new ArrayDeque<>();

    /// The decoded writes that any try has shown.
    private final Set<Step.Name> seenWrites = new LinkedHashSet<>();

    /// Null until the survey has a result.
    private @Nullable Untried untried;

    /// The index of the next screening in [#TURNS].
    private int nextTurn;

    private int screenings;
    private boolean isSurveying;
    private boolean hasTriesLeft = true;

    /// Begins with the survey.
    ///
    /// @param faults those that the search may inject
    /// @param isOwnPair whether a pair with this name is this shard's
    /// @param wholeOperations the episodes of the survey that need no references, for its first try; may be empty
    public SerialSearch(
            RunSpec spec,
            List<Fault> faults,
            Predicate<String> isOwnPair,
            ExperimentList list,
            List<Episode> wholeOperations) {
        this.list = list;
        this.isOwnPair = isOwnPair;
        supply = new RequestSupply(spec);
        services = spec.services();
        this.faults = faults;
        survey = new RequestSurvey(supply, wholeOperations);
        confirmations = new Confirmations(list, interferences);
        if (!survey.isOver()) {
            list.awaitSurvey(Kind.RACE, Kind.RETRY);
        } else {
            confirmations.dismissReplaced(Map.of());
        }
    }

    /// From 0. The hash is mixed, because it is odd for the name of every request's pair with itself.
    public static int shardOf(String pair, int shards) {
        return new SplittableRandom(pair.hashCode()).nextInt(shards);
    }

    private boolean awaitsSurvey() {
        return !survey.isOver();
    }

    /// Whether the survey has shown which requests cannot be compared.
    public boolean knowsRequests() {
        return survey.hasTriedIdleRequests();
    }

    /// Whether it has something to hand out now.
    public boolean hasTurn() {
        return !ready.isEmpty() || (awaitsSurvey() && !isSurveying) || due().findAny().isPresent();
    }

    /// Whether a try of the survey has been handed out, and its result has not come yet.
    public boolean isSurveying() {
        return isSurveying;
    }

    /// Whether the results of its turns may give it more.
    public boolean awaitsResults() {
        return awaitsSurvey() || !planned.isEmpty();
    }

    /// The pending experiments, and those that only an earlier search has passed: not every change of a system shows in its files.
    private Stream<ListedExperiment> due() {
        return interferences.keySet().stream()
                .filter(id ->
                        !planned.contains(id)
                                && prerequisiteOf(id)
                                        .map(crash -> crash.state() == State.PASSED)
                                        .orElse(true))
                .map(list::get)
                .filter(experiment ->
                        experiment.state() == State.PENDING
                                || (experiment.state() == State.PASSED && experiment.runs() == 0));
    }

    private Optional<ListedExperiment> prerequisiteOf(String id) {
        return Optional.ofNullable(named(id).prerequisite()).map(crash -> list.get(crash.id()));
    }

    /// The next try. Call it only if it [has one][#hasTurn].
    public Turn takeTurn() {
        if (!ready.isEmpty()) {
            return ready.remove();
        }
        // The first races do not wait for the used keys.
        if (awaitsSurvey() && !isSurveying && (screenings > 0 || due().findAny().isEmpty())) {
            isSurveying = true;
            return survey.planned().orElseThrow().turn();
        }
        Set<String> suspectedPairs =
                confirmations.withoutExperiment().stream()
                        .map(open -> open.anomaly().pair())
                        .collect(Collectors.toSet());
        Kind preferred = TURNS.get(nextTurn++ % TURNS.size());
        screenings++;
        List<ListedExperiment> queue =
                due().sorted(
                                Comparator.comparing(ListedExperiment::hasResult)
                                        .thenComparing(experiment ->
                                                !suspectedPairs.contains(experiment.subject()))
                                        .thenComparingInt(experiment ->
                                                list.earlier.of(experiment.id()).lastSearch())
                                        // Its result tells whether the references of the others are
                                        // serial.
                                        .thenComparing(experiment ->
                                                named(experiment.id()).purpose()
                                                        != Purpose.ALL_WORKERS)
                                        .thenComparing(experiment -> experiment.kind() != preferred)
                                        .thenComparingInt(
                                                experiment -> named(experiment.id()).rank())
                                        .thenComparingInt(ListedExperiment::misses))
                        .toList();
        int lastRank =
                screenings == 1
                        ? Math.max(Interference.UNLIKELY - 1, named(queue.getFirst().id()).rank())
                        : Integer.MAX_VALUE;
        return screening(
                firstBatch(
                        queue.stream()
                                .filter(experiment -> named(experiment.id()).rank() <= lastRank)
                                .toList()));
    }

    /// A store that loses its data spoils the other episodes of its try, so it only shares one with its own crashes.
    /// References with a paused worker are of no use to other tests.
    private static List<?> sortOfTry(Interference one) {
        return List.of(
                one.kind(),
                switch (one.purpose()) {
                    case STORE_CRASH -> one.nameForShards();
                    case ALL_WORKERS -> one.faultName();
                    default -> "";
                });
    }

    /// Those of the first kind that fit into a try. Neighbours of one pairing and rank stay together, since they share their references.
    private List<Interference> firstBatch(List<ListedExperiment> queue) {
        Kind kind = queue.getFirst().kind();
        List<?> sort = sortOfTry(named(queue.getFirst().id()));
        Map<List<?>, List<Interference>> groups =
                queue.stream()
                        .map(experiment -> named(experiment.id()))
                        .filter(one -> sortOfTry(one).equals(sort))
                        .limit(EPISODES_PER_TRY)
                        .collect(
                                Collectors.groupingBy(
                                        one -> List.of(one.pairing(), one.rank()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        List<Interference> batch = List.of();
        for (List<Interference> group : groups.values()) {
            List<Interference> larger = Stream.concat(batch.stream(), group.stream()).toList();
            boolean fits =
                    kind != Kind.RACE
                            ? larger.size() <= RETRIES_PER_TRY
                            : SerialTry.size(larger) <= EPISODES_PER_TRY;
            if (!fits && !batch.isEmpty()) {
                break;
            }
            batch = larger;
        }
        // A small rest of the rank is no reason for another start.
        int rank = batch.getFirst().rank();
        List<Interference> wholeRank =
                groups.values().stream()
                        .flatMap(List::stream)
                        .takeWhile(one -> one.rank() == rank)
                        .toList();
        boolean hasSmallRest =
                kind == Kind.RACE
                        && wholeRank.size() > batch.size()
                        && SerialTry.size(wholeRank) <= EPISODES_PER_TRY * 3 / 2;
        return hasSmallRest ? wholeRank : batch;
    }

    private Turn screening(List<Interference> batch) {
        boolean isRepeated = batch.stream().anyMatch(one -> list.get(one.id()).misses() > 0);
        boolean retriesLate =
                batch.stream().map(Interference::id).anyMatch(needingLateRetry::contains);
        Turn turn =
                SerialTry.screening(supply, batch, survey.isLate(), isRepeated, retriesLate).turn();
        planned.addAll(turn.experiments.values());
        return turn;
    }

    private Interference named(String id) {
        return Objects.requireNonNull(interferences.get(id), id);
    }

    /// About how many tries the pending experiments need.
    public int remainingTries() {
        int tries = survey.remainingTries();
        for (Kind kind : Set.copyOf(TURNS)) {
            List<ListedExperiment> pending =
                    interferences.keySet().stream()
                            .map(list::get)
                            .filter(experiment ->
                                    experiment.kind() == kind
                                            && experiment.state() == State.PENDING)
                            .toList();
            tries +=
                    pending.isEmpty()
                            ? 0
                            : Math.ceilDiv(pending.size(), firstBatch(pending).size());
        }
        return tries;
    }

    /// Takes the result of a [try][#takeTurn].
    public void learn(Turn turn, SerialLesson lesson) {
        if (turn.experiments.isEmpty()) {
            learnSurvey(lesson);
        } else {
            learnScreening(turn, lesson);
        }
        if (lesson.problem().isEmpty() && survey.isOver()) {
            confirmations.dismissReplaced(uncompared());
        }
        giveUpDependents();
    }

    private Map<String, String> uncompared() {
        Map<String, String> reasons = new LinkedHashMap<>();
        supply.check
                .requests()
                .forEach(request ->
                        survey.whyNotCompared(request)
                                .ifPresent(why -> reasons.put(request.name(), why)));
        return reasons;
    }

    /// A store that loses its data is one finding, and not one for each call at which it crashes.
    private void giveUpDependents() {
        for (String id : interferences.keySet()) {
            prerequisiteOf(id)
                    .filter(crash ->
                            list.get(id).state() == State.PENDING
                                    && List.of(State.VIOLATED, State.NOT_COMPARABLE)
                                            .contains(crash.state()))
                    .ifPresent(crash ->
                            list.markNotComparable(
                                    id,
                                    "its data has not survived "
                                            + crash.subject()
                                            + (crash.reason().isEmpty()
                                                    ? ""
                                                    : ", or that is unknown: " + crash.reason())));
        }
    }

    private void learnSurvey(SerialLesson lesson) {
        isSurveying = false;
        survey.learn(lesson);
        if (!survey.hasBegun()) {
            return;
        }
        list.endSurvey(Kind.RACE, Kind.RETRY);
        for (SerialCheck.Request request : supply.check.requests()) {
            list.removePlaceholder(request.name());
            survey.whyNotCompared(request)
                    .ifPresent(why -> {
                        list.add(
                                request.name(),
                                Kind.RACE,
                                request.name(),
                                List.of(request.operation()));
                        list.markNotComparable(request.name(), why);
                    });
        }
        Pairings pairings =
                new Pairings(
                        supply,
                        survey,
                        new Holds(services, supply.settleNanos()),
                        new Interruptions(services, faults, supply.settleNanos()));
        int listed = interferences.size();
        pairings.all().stream()
                .filter(interference -> isOwnPair.test(interference.nameForShards()))
                .forEach(this::add);
        if (interferences.size() > listed) {
            nextTurn = 0;
        }
        if (knowsRequests()) {
            noteUnpairedRequests();
        }
        untried = pairings.untried();
        list.setUntried(untried.remarks(seenWrites));
    }

    /// Takes the writes of any try, also of one without serial episodes.
    public void noteWrites(List<Step.Name> writes) {
        if (seenWrites.addAll(writes) && untried != null) {
            list.setUntried(untried.remarks(seenWrites));
        }
    }

    private void noteUnpairedRequests() {
        List<SerialCheck.Request> raced =
                survey.rivals().stream().map(RequestSurvey.Surveyed::request).toList();
        supply.check.requests().stream()
                .filter(request ->
                        !request.reads()
                                && !raced.contains(request)
                                && survey.whyNotCompared(request).isEmpty())
                .forEach(request ->
                        list.remark(
                                Topic.NOTE,
                                request.name() + " changes nothing, and was not paired"));
    }

    private void add(Interference interference) {
        Pairing pairing = interference.pairing();
        String id = interference.id();
        interferences.putIfAbsent(id, interference);
        List<SerialCheck.Request> requests =
                Stream.of(pairing.a(), pairing.b())
                        .map(request ->
                                supply.check.requestOf(
                                        request.operation().f(), request.operation().argument()))
                        .toList();
        // An operation only counts as compared in a pair of which the reads show both effects.
        boolean counts =
                (pairing.isRace() || pairing.isRetry())
                        && requests.stream()
                                .allMatch(request -> !request.reads() && survey.isSeen(request));
        list.add(
                id,
                interference.kind(),
                pairing.name(),
                requests.stream()
                        .filter(request -> counts)
                        .map(SerialCheck.Request::operation)
                        .distinct()
                        .toList());
    }

    private void learnScreening(Turn turn, SerialLesson lesson) {
        turn.experiments.values().forEach(planned::remove);
        noteAnomalies(turn, lesson);
        if (slowsDown(turn.experiments, lesson)) {
            return;
        }
        if (!lesson.problem().isEmpty()) {
            planInHalves(turn, lesson.problem());
            return;
        }
        addRemarks(lesson);
        turn.experiments.forEach((key, id) -> {
            PairResult result = lesson.resultOf(key);
            boolean getsLateRetry =
                    supply.check.waits()
                            && !result.failedRetries().isEmpty()
                            && needingLateRetry.add(id);
            if (result.missed().contains(key)) {
                list.countMiss(
                        id, "in two attempts, this fault never came: " + named(id).faultText());
            } else if (!result.doubt().isEmpty()
                    && supply.mayMisplaceLateWork(named(id))
                    && list.get(id).misses() == 0) {
                // Its job may have ended during another episode. The next attempt waits for it.
                list.countMiss(id, result.doubt());
            } else if (!result.doubt().isEmpty()) {
                if (!getsLateRetry) {
                    list.markNotComparable(id, result.doubt());
                }
            } else if (result.matched().contains(key)) {
                list.countRun(id, /* isViolated= */ false);
            }
        });
    }

    /// Takes only the anomalies of a try. They count even if the end of the search has cut it short.
    public void noteAnomalies(Turn turn, SerialLesson lesson) {
        for (Anomaly anomaly : lesson.anomalies()) {
            for (String key : anomaly.keys()) {
                list.see(named(Objects.requireNonNull(turn.experiments.get(key))).showing(anomaly));
            }
        }
    }

    /// Slows down if a rate limit may have spoiled a run. That run then does not count as an attempt.
    private boolean slowsDown(Map<String, String> experiments, SerialLesson lesson) {
        boolean slowsDown =
                lesson.metRateLimit()
                        && experiments.keySet().stream()
                                .anyMatch(key ->
                                        !lesson.resultOf(key).doubt().isEmpty()
                                                || lesson.resultOf(key).missed().contains(key))
                        && supply.slowDown();
        if (slowsDown) {
            list.remark(
                    Topic.NOTE,
                    "after an HTTP 429, the serial check waited a minute in each experiment");
        }
        return slowsDown;
    }

    private void addRemarks(SerialLesson lesson) {
        for (PairResult result : lesson.pairs()) {
            result.noise().forEach(field -> list.remark(Topic.NOISE, field));
            result.notes().forEach(note -> list.remark(Topic.NOTE, note));
            result.accepted()
                    .forEach(anomaly ->
                            list.remark(
                                    Topic.HIDDEN,
                                    Excuse.ACCEPTED.words() + ": " + anomaly.site().inWords()));
        }
    }

    /// One pairing that ends a try must not take the others with it.
    private void planInHalves(Turn failed, String problem) {
        List<List<Interference>> pairings =
                SerialTry.byPairing(failed.experiments.values().stream().map(this::named).toList());
        if (pairings.size() == 1) {
            failed.experiments.values().forEach(id -> list.markNotComparable(id, problem));
            return;
        }
        int middle = pairings.size() / 2;
        for (List<List<Interference>> half :
                List.of(pairings.subList(0, middle), pairings.subList(middle, pairings.size()))) {
            ready.add(screening(half.stream().flatMap(List::stream).toList()));
        }
    }

    /// Gives each open anomaly another attempt, since the machine may have spoiled the earlier ones.
    public void resume() {
        confirmations.allowAnotherAttempt();
    }

    /// Notes that no further try will run, so that no anomaly has to wait for one.
    public void endTries() {
        hasTriesLeft = false;
    }

    /// The run that would confirm the gravest open anomalies; empty if none is due. Asking changes nothing.
    public Optional<Turn> nextConfirmation() {
        boolean hasRacesLeft = hasTriesLeft && (awaitsSurvey() || list.hasPending(Kind.RACE));
        boolean hasAnyLeft =
                hasRacesLeft
                        || (hasTriesLeft
                                && list.hasPending(Kind.RETRY, Kind.COMPARED_FAULT, Kind.FAULT));
        return confirmations
                .next(
                        supply,
                        anomaly ->
                                anomaly.onlyLacksEffects()
                                        ? hasAnyLeft
                                        : anomaly.mayBeTolerated() && hasRacesLeft)
                .map(SerialTry::turn);
    }

    /// Takes the result of such a run, with the experiments of its turn.
    public void learnConfirmation(Map<String, String> experiments, SerialLesson lesson) {
        boolean isAttempt = !slowsDown(experiments, lesson);
        addRemarks(lesson);
        confirmations.learn(experiments, lesson, isAttempt);
        giveUpDependents();
    }
}
