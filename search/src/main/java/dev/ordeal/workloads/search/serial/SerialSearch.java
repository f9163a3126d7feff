package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.Anomaly;
import dev.ordeal.checker.serial.PairResult;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.search.serial.Suspects.Suspect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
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

/// Hands out the serial tries of a search, and learns from their results. It is pure: the same results lead to the same tries.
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

    private enum Stage {
        SURVEY,
        SCREENING,
        CONFIRMATION
    }

    /// @param suspects those that a confirmation is for
    private record Assignment(Stage stage, SerialTry planned, List<Suspect> suspects) {}

    private final RequestSupply supply;
    private final RequestSurvey survey;
    private final Predicate<String> isOwnPair;
    private final SerialTally tally = new SerialTally();
    private final Deque<Assignment> ready = new ArrayDeque<>();

    /// Each element has interferences of one pairing, which stay in one try.
    private final Deque<List<Interference>> races = new ArrayDeque<>();

    private final Deque<List<Interference>> retries = new ArrayDeque<>();
    private final Set<Interference> plannedAgain = new HashSet<>();
    private final Suspects suspects = new Suspects();
    private final Map<Integer, Assignment> running = new HashMap<>();

    /// Begins with the survey.
    ///
    /// @param faults those that the search may inject
    /// @param isOwnPair whether a pair with this name is this shard's
    public SerialSearch(RunSpec spec, List<Fault> faults, Predicate<String> isOwnPair) {
        this.isOwnPair = isOwnPair;
        supply = new RequestSupply(spec);
        survey = new RequestSurvey(supply, new Interferences(spec.services(), faults));
        if (!survey.isOver()) {
            ready.add(new Assignment(Stage.SURVEY, survey.planned, List.of()));
        }
    }

    /// From 0. The hash is mixed, because it is odd for the name of every request's pair with itself.
    public static int shardOf(String pair, int shards) {
        return new SplittableRandom(pair.hashCode()).nextInt(shards);
    }

    /// Whether it has races or confirmations to hand out, now or after the tries that are running. These come before other faults.
    public boolean isUrgent() {
        return !ready.isEmpty()
                || suspects.areWaiting()
                || !races.isEmpty()
                || running.values().stream()
                        .anyMatch(assigned ->
                                assigned.stage == Stage.SURVEY
                                        || (assigned.stage == Stage.SCREENING
                                                && !assigned.planned.hasRetries()));
    }

    public boolean isFinished() {
        return !isUrgent() && retries.isEmpty() && running.isEmpty();
    }

    /// The episodes for the try with this index; empty if there are none at the moment. Retries come after all races.
    public Optional<List<Episode>> assign(int index) {
        Optional<Assignment> next =
                Optional.ofNullable(ready.poll())
                        .or(this::confirmation)
                        .or(() ->
                                screening(
                                        races, batch -> SerialTry.size(batch) <= EPISODES_PER_TRY))
                        .or(() ->
                                isUrgent()
                                        ? Optional.empty()
                                        : screening(
                                                retries, batch -> batch.size() <= RETRIES_PER_TRY));
        next.ifPresent(assigned -> running.put(index, assigned));
        return next.map(assigned -> assigned.planned.episodes);
    }

    private Optional<Assignment> confirmation() {
        List<Suspect> taken = suspects.take();
        if (taken.isEmpty()) {
            return Optional.empty();
        }
        List<Interference> showing =
                taken.stream().flatMap(suspect -> suspect.now().stream()).toList();
        boolean isIrreversible =
                taken.stream().map(Suspect::anomaly).allMatch(Anomaly::cannotBeRepaired);
        return Optional.of(
                new Assignment(
                        Stage.CONFIRMATION,
                        SerialTry.confirming(supply, showing, isIrreversible),
                        taken));
    }

    private Optional<Assignment> screening(
            Deque<List<Interference>> due, Predicate<List<Interference>> fits) {
        if (due.isEmpty()) {
            return Optional.empty();
        }
        List<Interference> batch = new ArrayList<>(due.remove());
        while (!due.isEmpty()
                && fits.test(Stream.concat(batch.stream(), due.element().stream()).toList())) {
            batch.addAll(due.remove());
        }
        return Optional.of(screening(batch));
    }

    private Assignment screening(List<Interference> batch) {
        return new Assignment(
                Stage.SCREENING, SerialTry.screening(supply, batch, survey.isLate()), List.of());
    }

    /// Takes the result of a try that it has assigned.
    public void learn(int index, SerialLesson lesson) {
        Assignment assigned = Objects.requireNonNull(running.remove(index));
        switch (assigned.stage) {
            case SURVEY -> learnSurvey(lesson);
            case SCREENING -> learnScreening(assigned.planned, lesson);
            case CONFIRMATION -> learnConfirmation(assigned, lesson);
        }
    }

    private void learnSurvey(SerialLesson lesson) {
        survey.learn(lesson);
        Predicate<List<Interference>> isOwn =
                ofPairing -> isOwnPair.test(ofPairing.getFirst().pairing().name());
        survey.races().stream().filter(isOwn).forEach(races::add);
        survey.retries().stream().filter(isOwn).forEach(retries::add);
        Stream.concat(races.stream(), retries.stream()).flatMap(List::stream).forEach(tally::plan);
    }

    private void learnScreening(SerialTry planned, SerialLesson lesson) {
        if (!lesson.problem().isEmpty()) {
            planInHalves(planned, lesson.problem());
            return;
        }
        Set<String> unjudged = new LinkedHashSet<>(planned.tested.keySet());
        for (PairResult result : lesson.pairs()) {
            tally.addRemarks(result);
            List<Interference> missed = new ArrayList<>();
            for (String key : result.keys()) {
                Interference interference = Objects.requireNonNull(planned.tested.get(key));
                unjudged.remove(key);
                if (result.missed().contains(key) && plannedAgain.add(interference)) {
                    missed.add(interference);
                } else {
                    tally.add(interference, key, result);
                }
            }
            if (!missed.isEmpty()) {
                (planned.hasRetries() ? retries : races).add(missed);
            }
            for (Anomaly anomaly : result.anomalies()) {
                suspects.add(anomaly, anomaly.keys().stream().map(planned.tested::get).toList());
            }
        }
        unjudged.forEach(key ->
                tally.doubt(
                        Objects.requireNonNull(planned.tested.get(key)),
                        "its key could not be created"));
    }

    /// One pairing that ends a try must not take the others with it.
    private void planInHalves(SerialTry failed, String problem) {
        Map<Pairing, List<Interference>> byPairing =
                failed.tested.values().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Interference::pairing,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        if (byPairing.size() == 1) {
            failed.tested.values().forEach(interference -> tally.doubt(interference, problem));
            return;
        }
        List<List<Interference>> all = List.copyOf(byPairing.values());
        for (List<List<Interference>> half :
                List.of(all.subList(0, all.size() / 2), all.subList(all.size() / 2, all.size()))) {
            ready.add(screening(half.stream().flatMap(List::stream).toList()));
        }
    }

    private void learnConfirmation(Assignment assigned, SerialLesson lesson) {
        lesson.pairs().forEach(tally::addRemarks);
        List<Suspect> explained = new ArrayList<>();
        for (Suspect suspect : assigned.suspects) {
            if (tally.conclude(suspect.anomaly(), lesson)) {
                explained.add(suspect);
            }
        }
        List<Anomaly> confirmed =
                lesson.pairs().stream()
                        .flatMap(result -> result.anomalies().stream())
                        .filter(Anomaly::isConfirmed)
                        .toList();
        suspects.conclude(assigned.suspects, confirmed, explained);
    }

    public SerialSummary summary() {
        return tally.summary(survey, suspects.open());
    }
}
