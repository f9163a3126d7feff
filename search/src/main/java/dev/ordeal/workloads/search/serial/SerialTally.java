package dev.ordeal.workloads.search.serial;

import dev.ordeal.checker.serial.Anomaly;
import dev.ordeal.checker.serial.PairResult;
import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.workloads.search.serial.SerialSummary.Gap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Collects what the serial tries of a search have shown, by the name of each pair.
final class SerialTally {
    private final Map<String, Progress> pairs = new LinkedHashMap<>();
    private final NavigableSet<String> noise = new TreeSet<>();
    private final Set<String> notes = new LinkedHashSet<>();

    private static final class Progress {
        final Set<String> operations = new HashSet<>();
        final Set<Interference> due = new HashSet<>();
        final List<String> doubts = new ArrayList<>();
        boolean isRetry;
        boolean wasCompared;
        boolean isViolated;
    }

    void plan(Interference interference) {
        Pairing pairing = interference.pairing();
        Progress progress = pairs.computeIfAbsent(pairing.name(), name -> new Progress());
        progress.operations.add(pairing.a().operation().f());
        progress.operations.add(pairing.b().operation().f());
        progress.isRetry = pairing.isRetry();
        progress.due.add(interference);
    }

    private Progress of(String pair) {
        return Objects.requireNonNull(pairs.get(pair));
    }

    /// Takes the last result of an interference, which had this key.
    void add(Interference interference, String key, PairResult result) {
        Progress progress = of(interference.pairing().name());
        progress.due.remove(interference);
        if (!result.doubt().isEmpty()) {
            progress.doubts.add(result.doubt());
        } else if (result.missed().contains(key)) {
            progress.doubts.add(
                    "in two attempts, this fault never came: " + interference.faultText());
        } else {
            progress.wasCompared |= result.matched().contains(key);
        }
    }

    void doubt(Interference interference, String why) {
        Progress progress = of(interference.pairing().name());
        progress.due.remove(interference);
        progress.doubts.add(why);
    }

    void addRemarks(PairResult result) {
        noise.addAll(result.noise());
        notes.addAll(result.notes());
    }

    /// Takes the try that was to confirm an anomaly. One that does not repeat is only harmless if noise or late work explains it.
    ///
    /// @return whether it was harmless
    boolean conclude(Anomaly anomaly, SerialLesson confirmation) {
        Progress progress = of(anomaly.pair());
        PairResult result = confirmation.pairs().stream().findFirst().orElse(null);
        if (result != null && result.anomalies().stream().anyMatch(Anomaly::isConfirmed)) {
            progress.isViolated = true;
        } else if (result == null || !confirmation.problem().isEmpty()) {
            progress.doubts.add(
                    "%s was wrong once, and the try to confirm that failed: %s"
                            .formatted(anomaly.field(), confirmation.problem()));
        } else if (!result.doubt().isEmpty()) {
            progress.doubts.add(result.doubt());
        } else if (result.hasPassed() && result.explains(anomaly.field())) {
            progress.wasCompared = true;
            return true;
        } else {
            progress.doubts.add("this did not repeat on fresh keys: " + anomaly.sentence());
        }
        return false;
    }

    /// @param suspects the anomalies that wait for their confirmation
    SerialSummary summary(RequestSurvey survey, List<Anomaly> suspects) {
        List<String> passed = new ArrayList<>();
        List<String> violated = new ArrayList<>();
        List<String> notReached = new ArrayList<>();
        List<Gap> notCompared = new ArrayList<>();
        survey.unpaired.forEach((request, why) -> notCompared.add(new Gap(request.name(), why)));
        pairs.forEach((name, progress) -> {
            if (progress.isViolated) {
                violated.add(name);
            } else if (!progress.doubts.isEmpty()) {
                notCompared.add(new Gap(name, progress.doubts.getFirst()));
            } else if (!progress.due.isEmpty()
                    || suspects.stream().map(Anomaly::pair).anyMatch(name::equals)) {
                notReached.add(name);
            } else {
                passed.add(name);
            }
        });
        if (!survey.isOver()) {
            notReached.add("all, since no request was surveyed");
        }
        List<String> remarks = new ArrayList<>(notes);
        suspects.stream()
                .map(anomaly -> "seen, but not confirmed yet: " + anomaly.sentence())
                .distinct()
                .forEach(remarks::add);
        survey.harmless.forEach(
                request -> remarks.add(request.name() + " changes nothing, and was not paired"));
        Optional<String> whyUndecided =
                suspects.stream()
                        .findFirst()
                        .map(anomaly ->
                                "the budget ended before this was confirmed, so resume the search: "
                                        + anomaly.sentence())
                        .or(() ->
                                survey.operations().stream()
                                        .flatMap(operation ->
                                                whyUntested(operation, survey).stream())
                                        .findFirst());
        return new SerialSummary(
                passed,
                violated,
                notCompared,
                notReached,
                List.copyOf(noise),
                remarks,
                whyUndecided.orElse(""));
    }

    /// Present if an operation was tried, and none of its races could be compared.
    private Optional<String> whyUntested(String operation, RequestSurvey survey) {
        List<Progress> own =
                pairs.values().stream()
                        .filter(progress ->
                                !progress.isRetry && progress.operations.contains(operation))
                        .toList();
        if (own.stream()
                .anyMatch(progress ->
                        progress.wasCompared || progress.isViolated || !progress.due.isEmpty())) {
            return Optional.empty();
        }
        String line = "without: [%s]".formatted(operation);
        return survey.unpaired.entrySet().stream()
                .filter(unpaired -> unpaired.getKey().operation().equals(operation))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> own.stream().flatMap(progress -> progress.doubts.stream()).findFirst())
                .map(why ->
                        "%s could not compare %s with anything: %s%s"
                                .formatted(
                                        SerialCheck.NAME,
                                        operation,
                                        why,
                                        why.contains(line)
                                                ? ""
                                                : ". To leave it out, add  "
                                                        + line
                                                        + "  under serial"));
    }
}
