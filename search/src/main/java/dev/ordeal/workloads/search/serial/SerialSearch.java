package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.Anomaly;
import dev.ordeal.checker.serial.PairResult;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.search.experiment.Account.Topic;
import dev.ordeal.workloads.search.experiment.ExperimentList;
import dev.ordeal.workloads.search.experiment.ListedExperiment;
import dev.ordeal.workloads.search.experiment.ListedExperiment.Kind;
import dev.ordeal.workloads.search.experiment.ListedExperiment.State;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists the races and retries of a search, hands them out try by try, and enters their results into the [ExperimentList]. It is pure: the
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

    /// While there are both races and retries, one screening in this many has retries.
    private static final int SCREENINGS_PER_RETRY = 3;

    /// The episodes of one run.
    ///
    /// @param experiments the ids of its races and retries, by their keys; empty for the survey
    public record Turn(List<Episode> episodes, Map<String, String> experiments) {}

    private final ExperimentList list;
    private final RequestSupply supply;
    private final RequestSurvey survey;
    private final Predicate<String> isOwnPair;
    private final Confirmations confirmations;

    /// By their ids, the most promising first.
    private final Map<String, Interference> interferences = new LinkedHashMap<>();

    /// The ids of those in a turn whose result has not come yet.
    private final Set<String> planned = new HashSet<>();

    private final Deque<Turn> ready = new ArrayDeque<>();
    private int screenings;

    /// Begins with the survey.
    ///
    /// @param faults those that the search may inject
    /// @param isOwnPair whether a pair with this name is this shard's
    public SerialSearch(
            RunSpec spec, List<Fault> faults, Predicate<String> isOwnPair, ExperimentList list) {
        this.list = list;
        this.isOwnPair = isOwnPair;
        supply = new RequestSupply(spec);
        survey = new RequestSurvey(supply, new Interferences(spec.services(), faults));
        confirmations = new Confirmations(list, interferences);
        if (!survey.isOver()) {
            list.awaitSurvey(Kind.RACE, Kind.RETRY);
            ready.add(survey.planned.turn());
        } else {
            confirmations.dismissReplaced();
        }
    }

    /// From 0. The hash is mixed, because it is odd for the name of every request's pair with itself.
    public static int shardOf(String pair, int shards) {
        return new SplittableRandom(pair.hashCode()).nextInt(shards);
    }

    public boolean awaitsSurvey() {
        return !survey.isOver();
    }

    /// Whether it has something to hand out now.
    public boolean hasTurn() {
        return !ready.isEmpty() || due().findAny().isPresent();
    }

    /// Whether the results of its turns may give it more.
    public boolean awaitsResults() {
        return awaitsSurvey() || !planned.isEmpty();
    }

    /// The pending experiments, and those that only an earlier search has passed: not every change of a system shows in its files.
    private Stream<ListedExperiment> due() {
        return interferences.keySet().stream()
                .filter(id -> !planned.contains(id))
                .map(list::get)
                .filter(experiment ->
                        experiment.state() == State.PENDING
                                || (experiment.state() == State.PASSED && experiment.runs() == 0));
    }

    /// The next try. Call it only if it [has one][#hasTurn].
    public Turn takeTurn() {
        if (!ready.isEmpty()) {
            return ready.remove();
        }
        Set<String> suspectedPairs =
                confirmations.withoutExperiment().stream()
                        .map(open -> open.anomaly().pair())
                        .collect(Collectors.toSet());
        Kind preferred = ++screenings % SCREENINGS_PER_RETRY == 0 ? Kind.RETRY : Kind.RACE;
        List<ListedExperiment> queue =
                due().sorted(
                                Comparator.comparing(ListedExperiment::hasResult)
                                        .thenComparing(experiment ->
                                                !suspectedPairs.contains(experiment.subject()))
                                        .thenComparingInt(experiment ->
                                                list.earlier.of(experiment.id()).lastSearch())
                                        .thenComparing(experiment -> experiment.kind() != preferred)
                                        .thenComparingInt(
                                                experiment -> named(experiment.id()).rank())
                                        .thenComparingInt(ListedExperiment::misses))
                        .toList();
        return screening(firstBatch(queue));
    }

    /// Those of the first kind that fit into a try. Neighbours of one pairing and rank stay together, since they share their references.
    private List<Interference> firstBatch(List<ListedExperiment> queue) {
        Kind kind = queue.getFirst().kind();
        Map<List<?>, List<Interference>> groups =
                queue.stream()
                        .filter(experiment -> experiment.kind() == kind)
                        .limit(EPISODES_PER_TRY)
                        .map(experiment -> named(experiment.id()))
                        .collect(
                                Collectors.groupingBy(
                                        one -> List.of(one.pairing(), one.rank()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        List<Interference> batch = List.of();
        for (List<Interference> group : groups.values()) {
            List<Interference> larger = Stream.concat(batch.stream(), group.stream()).toList();
            boolean fits =
                    kind == Kind.RETRY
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
        Turn turn = SerialTry.screening(supply, batch, survey.isLate()).turn();
        planned.addAll(turn.experiments.values());
        return turn;
    }

    private Interference named(String id) {
        return Objects.requireNonNull(interferences.get(id), id);
    }

    /// About how many tries the pending experiments need.
    public int remainingTries() {
        int tries = 0;
        for (Kind kind : List.of(Kind.RACE, Kind.RETRY)) {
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
        if (lesson.problem().isEmpty()) {
            confirmations.dismissReplaced();
        }
    }

    private void learnSurvey(SerialLesson lesson) {
        survey.learn(lesson);
        list.endSurvey(Kind.RACE, Kind.RETRY);
        survey.unpaired.forEach((request, why) -> {
            list.add(request.name(), Kind.RACE, request.name(), List.of(request.operation()));
            list.markNotComparable(request.name(), why);
        });
        survey.harmless.forEach(request ->
                list.remark(Topic.NOTE, request.name() + " changes nothing, and was not paired"));
        survey.uninterrupted()
                .forEach(request -> list.remark(Topic.NOT_INTERRUPTED, request.name()));
        Stream.concat(survey.races().stream(), survey.retries().stream())
                .flatMap(List::stream)
                .filter(interference -> isOwnPair.test(interference.pairing().name()))
                .forEach(this::add);
    }

    private void add(Interference interference) {
        Pairing pairing = interference.pairing();
        String id = interference.id();
        interferences.putIfAbsent(id, interference);
        list.add(
                id,
                pairing.isRetry() ? Kind.RETRY : Kind.RACE,
                pairing.name(),
                Stream.of(pairing.a(), pairing.b())
                        .map(request -> request.operation().f())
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
            if (result.missed().contains(key)) {
                list.countMiss(
                        id, "in two attempts, this fault never came: " + named(id).faultText());
            } else if (!result.doubt().isEmpty()) {
                list.markNotComparable(id, result.doubt());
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
                    "after an HTTP 429, the serial check waited a minute in each episode");
        }
        return slowsDown;
    }

    private void addRemarks(SerialLesson lesson) {
        for (PairResult result : lesson.pairs()) {
            result.noise().forEach(field -> list.remark(Topic.NOISE, field));
            result.notes().forEach(note -> list.remark(Topic.NOTE, note));
            result.accepted()
                    .forEach(anomaly ->
                            list.remark(Topic.HIDDEN, "accepted: " + anomaly.site().inWords()));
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

    /// The run that would confirm the gravest open anomalies; empty if none is due. Asking changes nothing.
    public Optional<Turn> nextConfirmation() {
        return confirmations.next(supply).map(SerialTry::turn);
    }

    /// Takes the result of such a run, with the experiments of its turn.
    public void learnConfirmation(Map<String, String> experiments, SerialLesson lesson) {
        boolean isAttempt = !slowsDown(experiments, lesson);
        addRemarks(lesson);
        confirmations.learn(experiments, lesson, isAttempt);
    }
}
