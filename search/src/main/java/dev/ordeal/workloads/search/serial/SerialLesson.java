package dev.ordeal.workloads.search.serial;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.checker.EpisodeRecord;
import dev.ordeal.checker.serial.Anomaly;
import dev.ordeal.checker.serial.PairResult;
import dev.ordeal.checker.serial.Purpose;
import dev.ordeal.checker.serial.SerialHistory;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.trace.RunTrace;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// What a try with serial episodes has shown. A journal stores these components.
///
/// @param problem why not all of its episodes ran; empty if they did
/// @param samples of a survey, by the key of the first reference of each sequence
/// @param successes of a survey, by the key of each warm-up that ended in a refusal, the number of requests before that
/// @param metRateLimit whether a request was answered with HTTP 429
public record SerialLesson(
        String problem,
        List<PairResult> pairs,
        Map<String, Sample> samples,
        Map<String, Integer> successes,
        boolean metRateLimit)
        implements Serializable {
    /// For a try of which nothing is known.
    public static final SerialLesson NONE =
            new SerialLesson("the try has no result", List.of(), Map.of(), Map.of(), false);

    /// What a request does when it runs alone.
    record Sample(
            SerialHistory.Effect effect,
            StrikePoints trace,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> grownTables)
            implements Serializable {}

    /// Empty unless the plan has serial episodes.
    public static Optional<SerialLesson> of(Scenario plan, Outcome outcome) {
        if (!plan.hasSerialEpisodes()) {
            return Optional.empty();
        }
        Map<String, Sample> samples = new TreeMap<>();
        Map<String, Integer> successes = new TreeMap<>();
        if (plan.strikes().isEmpty()) {
            SerialHistory history =
                    new SerialHistory(
                            plan.spec().finalChecks().serialCheck().orElseThrow(),
                            outcome.history());
            traces(plan, outcome)
                    .forEach((key, trace) ->
                            samples.put(
                                    key,
                                    new Sample(
                                            history.effectOf(key),
                                            trace,
                                            history.tablesGrownBy(key))));
            for (Episode episode : plan.plan().episodes()) {
                history.successesBeforeRefusal(episode.key())
                        .ifPresent(count -> successes.put(episode.key(), count));
            }
        }
        boolean metRateLimit =
                IntStream.range(0, outcome.history().size())
                        .anyMatch(index -> outcome.history().responses(index).status() == 429);
        return Optional.of(
                new SerialLesson(
                        problem(plan, outcome),
                        PairResult.allIn(outcome.judgement()),
                        samples,
                        successes,
                        metRateLimit));
    }

    public SerialLesson withProblem(String other) {
        return new SerialLesson(other, pairs, samples, successes, metRateLimit);
    }

    public List<Anomaly> anomalies() {
        return pairs.stream().flatMap(pair -> pair.anomalies().stream()).toList();
    }

    /// The result of the pair that has a race or a retry on this key.
    PairResult resultOf(String key) {
        return pairs.stream()
                .filter(pair -> pair.keys().contains(key))
                .findFirst()
                .orElseGet(() ->
                        PairResult.notCompared("", List.of(key), "its key could not be created"));
    }

    private static String problem(Scenario plan, Outcome outcome) {
        List<EpisodeRecord> ran = EpisodeRecord.allIn(outcome.history());
        if (outcome.cut() != null) {
            return outcome.cut().reason();
        }
        if (ran.size() == plan.plan().episodes().size()) {
            return "";
        }
        return ran.isEmpty() || ran.getLast().problem().isEmpty()
                ? "the try ended early"
                : ran.getLast().problem();
    }

    /// The last request of each sequence that has references, by the key of the first one.
    static Map<String, StrikePoints> traces(Scenario plan, Outcome outcome) {
        Map<List<Operation>, List<EpisodeRecord>> references = new LinkedHashMap<>();
        for (EpisodeRecord ran : EpisodeRecord.allIn(outcome.history())) {
            Episode planned = plan.plan().episodes().get(ran.number());
            if (ran.purpose().equals(Purpose.REFERENCE.label()) && planned.first() != null) {
                references
                        .computeIfAbsent(SerialTry.sequenceOf(planned), first -> new ArrayList<>())
                        .add(ran);
            }
        }
        RunTrace run = RunTrace.ofApplication(outcome.trace().events(), plan.spec().services());
        Map<String, StrikePoints> traces = new LinkedHashMap<>();
        for (List<EpisodeRecord> equal : references.values()) {
            traces.put(equal.getFirst().key(), StrikePoints.of(equal, run));
        }
        return traces;
    }
}
