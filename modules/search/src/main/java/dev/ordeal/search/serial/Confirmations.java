package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.PairResult;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.search.experiment.ExperimentList;
import dev.ordeal.search.experiment.ListedExperiment;
import dev.ordeal.search.experiment.ListedExperiment.State;
import dev.ordeal.search.experiment.Sighting;
import dev.ordeal.search.experiment.Sighting.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which anomalies the next run is to confirm, and what its result makes of them. All its state is in the list.
///
/// @param interferences by the ids of their experiments
record Confirmations(ExperimentList list, Map<String, Interference> interferences) {
    private static final int EPISODES_PER_RUN = 150;

    /// Each is repeated three times, with a restart.
    private static final int RETRIES_PER_RUN = 4;

    /// The first shares its run with other pairings, which may spoil it. The second does not.
    private static final int MAX_ATTEMPTS = 2;

    /// @param waits whether an anomaly has to wait for experiments that could find something graver
    Optional<SerialTry> next(RequestSupply supply, Predicate<Anomaly> waits) {
        List<Sighting> due = due().stream().filter(seen -> !waits.test(seen.anomaly())).toList();
        if (due.isEmpty()) {
            return Optional.empty();
        }
        List<Interference> batch = List.of();
        for (Sighting sighting : due) {
            if (mayShareRun(due.getFirst(), sighting)) {
                List<Interference> larger =
                        Stream.concat(batch.stream(), Stream.of(interferenceOf(sighting)))
                                .distinct()
                                .toList();
                if (!batch.isEmpty() && !fits(larger)) {
                    break;
                }
                batch = larger;
            }
        }
        boolean isIrreversible =
                batch.stream()
                        .flatMap(interference -> list.sightingsOf(interference.id()).stream())
                        .filter(Sighting::awaitsConfirmation)
                        .allMatch(open -> open.anomaly().cannotBeRepaired());
        return Optional.of(SerialTry.confirming(supply, batch, isIrreversible));
    }

    private static boolean fits(List<Interference> batch) {
        return batch.getFirst().purpose().needsRecovery()
                ? batch.size() <= RETRIES_PER_RUN
                : SerialTry.sizeOfConfirmation(batch) <= EPISODES_PER_RUN;
    }

    /// The id of a bug has the faults of its plan, so a run has only one kind.
    private boolean mayShareRun(Sighting first, Sighting other) {
        return first.fault().equals(other.fault())
                && (first.attempts() + other.attempts() == 0
                        || interferenceOf(first).pairing().equals(interferenceOf(other).pairing()));
    }

    /// The gravest first, but each field once before any comes again: one bug often shows in the same field of many pairs. Of the sightings
    /// of one bug, the others are due only if the first was not confirmed.
    private List<Sighting> due() {
        List<Sighting> sightings = list.sightings();
        Set<String> attempted =
                sightings.stream()
                        .filter(seen -> seen.attempts() > 0)
                        .map(Sighting::bug)
                        .collect(Collectors.toSet());
        Set<String> fields =
                sightings.stream()
                        .filter(seen -> seen.status() == Status.CONFIRMED)
                        .map(seen -> seen.anomaly().damagedField())
                        .collect(Collectors.toCollection(HashSet::new));
        Set<String> bugs = new HashSet<>();
        List<Sighting> first = new ArrayList<>();
        List<Sighting> later = new ArrayList<>();
        for (Sighting seen :
                sightings.stream()
                        .sorted(Comparator.comparing(Sighting::anomaly, Anomaly.GRAVEST_FIRST))
                        .toList()) {
            boolean canRun =
                    seen.awaitsConfirmation()
                            && seen.attempts() < MAX_ATTEMPTS
                            && interferences.containsKey(seen.experiment());
            if (canRun && (bugs.add(seen.bug()) || attempted.contains(seen.bug()))) {
                boolean hasNewField =
                        seen.attempts() == 0
                                && seen.anomaly().damagesData()
                                && fields.add(seen.anomaly().damagedField());
                (hasNewField ? first : later).add(seen);
            }
        }
        first.addAll(later);
        return first;
    }

    private Interference interferenceOf(Sighting sighting) {
        return Objects.requireNonNull(interferences.get(sighting.experiment()));
    }

    /// @param experiments the ids of those that the run has repeated, by their keys
    /// @param isAttempt false if the run is to be repeated in a better form
    void learn(Map<String, String> experiments, SerialLesson lesson, boolean isAttempt) {
        Map<String, List<String>> keysById = new LinkedHashMap<>();
        experiments.forEach(
                (key, id) -> keysById.computeIfAbsent(id, first -> new ArrayList<>()).add(key));
        keysById.forEach((id, keys) -> learnRepetitions(id, keys, lesson, isAttempt));
    }

    private void learnRepetitions(
            String id, List<String> keys, SerialLesson lesson, boolean isAttempt) {
        Interference repeated = Objects.requireNonNull(interferences.get(id));
        PairResult result = lesson.resultOf(keys.getFirst());
        // Counted for the experiment, so that ever new anomalies cannot keep it running.
        int attempts =
                list.sightingsOf(id).stream().mapToInt(Sighting::attempts).max().orElse(0)
                        + (isAttempt ? 1 : 0);
        Set<String> shownAgain = new HashSet<>();
        Set<String> compared = new HashSet<>(result.matched());
        for (Anomaly anomaly : result.anomalies()) {
            if (!Collections.disjoint(anomaly.keys(), keys)) {
                Sighting seen = repeated.showing(anomaly).afterAttempts(attempts);
                shownAgain.add(seen.bug());
                compared.addAll(anomaly.keys());
                list.update(
                        anomaly.isConfirmed()
                                ? seen.with(Status.CONFIRMED, "")
                                : seen.with(
                                        Status.UNCONFIRMED,
                                        "it showed in %s of %s repetitions, without enough evidence for a finding"
                                                .formatted(
                                                        keys.stream()
                                                                .filter(anomaly.keys()::contains)
                                                                .count(),
                                                        keys.size())));
            }
        }
        compared.retainAll(keys);
        for (Sighting open : list.sightingsOf(id)) {
            if (open.awaitsConfirmation() && !shownAgain.contains(open.bug())) {
                list.update(notShownAgain(open.afterAttempts(attempts), compared, result, lesson));
            }
        }
        if (!result.doubt().isEmpty()) {
            list.markNotComparable(id, result.doubt());
        } else if (!compared.isEmpty()) {
            list.countRun(id, /* isViolated= */ false);
        }
    }

    /// @param compared the keys of the repetitions whose fault took effect, and whose reads were compared
    private Sighting notShownAgain(
            Sighting open, Set<String> compared, PairResult result, SerialLesson lesson) {
        String field = open.anomaly().field();
        boolean hasDoubt = !result.doubt().isEmpty();
        if (!lesson.problem().isEmpty()) {
            return open.with(Status.UNCONFIRMED, lesson.problem());
        }
        if (hasDoubt && lesson.metRateLimit()) {
            return open.with(Status.UNCONFIRMED, "requests got HTTP 429, so raise the rate limit");
        }
        if (open.anomaly().rows().stream()
                .map(Anomaly.Row::field)
                .allMatch(result.varying()::contains)) {
            return open.with(
                    Status.DISMISSED, field + " also varies if the requests do not overlap");
        }
        boolean wasRepeated = compared.size() >= SerialCheck.CONFIRMING_EPISODES;
        if (wasRepeated && !hasDoubt && !Collections.disjoint(compared, result.failedRetries())) {
            return open.with(Status.DISMISSED, "a later retry completed the work");
        }
        if (wasRepeated && result.explains(field)) {
            return open.with(
                    Status.DISMISSED,
                    field + " differs between equal serial runs, or is only late");
        }
        if (hasDoubt) {
            return open.with(Status.UNCONFIRMED, result.doubt());
        }
        if (!wasRepeated) {
            return open.with(Status.UNCONFIRMED, "its fault did not take effect twice");
        }
        String absent = compared.size() + " repetitions did not show it";
        if (list.isInherited(open)) {
            return open.with(Status.DISMISSED, "it is from an earlier search, and " + absent);
        }
        // A first sighting does not wait for late work. Without such work, nothing explains it.
        return result.late().isEmpty()
                ? open.with(
                        Status.UNCONFIRMED,
                        "%s. If that field does not matter, add  ignore: [%s]  under serial"
                                .formatted(absent, field))
                : open.with(Status.DISMISSED, absent + ", and " + Excuse.READ_TOO_EARLY.words());
    }

    /// The open anomalies of an earlier build or release, whose experiments this search does not have.
    List<Sighting> withoutExperiment() {
        return list.sightings().stream()
                .filter(seen ->
                        seen.awaitsConfirmation() && !interferences.containsKey(seen.experiment()))
                .toList();
    }

    /// Dismisses those of them whose pair has been compared at all of today's calls. A fix may have left no call at which to strike.
    ///
    /// @param uncompared the requests that have no experiments, with the reasons
    void dismissReplaced(Map<String, String> uncompared) {
        for (Sighting open : withoutExperiment()) {
            String pair = open.anomaly().pair();
            List<ListedExperiment> today =
                    interferences.keySet().stream()
                            .map(list::get)
                            .filter(experiment -> experiment.subject().equals(pair))
                            .toList();
            Optional<String> obstacle =
                    Stream.concat(
                                    today.stream()
                                            .filter(experiment ->
                                                    experiment.state() == State.PENDING
                                                            || experiment.state()
                                                                    == State.NOT_COMPARABLE)
                                            .map(ListedExperiment::reason),
                                    Stream.of(pair.split(" "))
                                            .flatMap(word ->
                                                    Stream.ofNullable(uncompared.get(word))))
                            .findFirst();
            list.update(
                    obstacle.map(why -> open.with(Status.UNCONFIRMED, why))
                            .orElseGet(() ->
                                    open.with(
                                            Status.DISMISSED,
                                            "it is from an earlier build or release, and "
                                                    + (today.isEmpty()
                                                            ? "could not be repeated: its pair has no experiment today"
                                                            : "its pair has been compared at all of today's calls"))));
        }
    }

    void allowAnotherAttempt() {
        list.sightings().stream()
                .filter(seen -> seen.attempts() >= MAX_ATTEMPTS)
                .forEach(seen -> list.update(seen.afterAttempts(MAX_ATTEMPTS - 1)));
    }
}
