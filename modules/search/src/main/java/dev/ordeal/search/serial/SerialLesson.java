package dev.ordeal.search.serial;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.PairResult;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.SerialHistory;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.search.trace.RunTrace;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// What a try with serial episodes has shown. A journal stores these components.
///
/// @param problem why not all of its episodes ran, or why its references were not serial; otherwise empty
/// @param samples of a survey, by the key of the first reference of each sequence
/// @param successes of a survey, by the key of each warm-up that ended in a refusal, the number of requests before that
/// @param otherJobs of a survey
/// @param metRateLimit whether a request was answered with HTTP 429
public record SerialLesson(
        String problem,
        List<PairResult> pairs,
        Map<String, Sample> samples,
        Map<String, Integer> successes,
        Traces.OtherJobs otherJobs,
        boolean metRateLimit)
        implements Serializable {
    /// For a try of which nothing is known.
    public static final SerialLesson NONE =
            new SerialLesson(
                    "the try has no result",
                    List.of(),
                    Map.of(),
                    Map.of(),
                    Traces.OtherJobs.NONE,
                    false);

    /// What a request does when it runs alone.
    record Sample(SerialHistory.Effect effect, StrikePoints trace, List<String> grownTables)
            implements Serializable {}

    /// Reads the lesson of a finished try.
    ///
    /// @throws java.util.NoSuchElementException unless the plan has serial episodes and a check that compares them
    public static SerialLesson of(Scenario plan, Outcome outcome) {
        return of(
                plan,
                outcome,
                EpisodeRecord.allIn(outcome.history()),
                () -> RunTrace.ofApplication(outcome.trace().events(), plan.spec().services()));
    }

    /// The same, for a caller that has read the episodes and the events.
    public static SerialLesson of(
            Scenario plan, Outcome outcome, List<EpisodeRecord> ran, Supplier<RunTrace> run) {
        return of(
                        plan.serialCheck().orElseThrow(),
                        plan.plan().episodes(),
                        ran,
                        outcome.history(),
                        run,
                        outcome.judgement())
                .orProblem(problem(plan, outcome, ran));
    }

    /// @param run is only needed of a survey, and of references with a paused worker
    static SerialLesson of(
            SerialCheck check,
            List<Episode> episodes,
            List<EpisodeRecord> ran,
            History history,
            Supplier<RunTrace> run,
            Judgement judgement) {
        Map<String, Sample> samples = new TreeMap<>();
        Map<String, Integer> successes = new TreeMap<>();
        Traces.OtherJobs otherJobs = Traces.OtherJobs.NONE;
        if (episodes.stream().map(Episode::purpose).noneMatch(Purpose.TEST_LABELS::contains)) {
            SerialHistory serial = new SerialHistory(check, history);
            Traces traces = Traces.of(episodes, ran, run.get());
            traces.requests()
                    .forEach((key, trace) ->
                            samples.put(
                                    key,
                                    new Sample(
                                            serial.effectOf(key),
                                            trace,
                                            serial.tablesGrownBy(key))));
            otherJobs = traces.otherJobs();
            for (Episode episode : episodes) {
                serial.successesBeforeRefusal(episode.key())
                        .ifPresent(count -> successes.put(episode.key(), count));
            }
        }
        boolean metRateLimit =
                IntStream.range(0, history.size())
                        .anyMatch(index -> history.responses(index).status() == 429);
        boolean pausesWorkers =
                episodes.stream()
                        .map(Episode::purpose)
                        .anyMatch(Purpose.ALL_WORKERS.label()::equals);
        return new SerialLesson(
                pausesWorkers ? RivalWorkers.whyNotSerial(episodes, ran, run.get()).orElse("") : "",
                PairResult.allIn(judgement),
                samples,
                successes,
                otherJobs,
                metRateLimit);
    }

    public SerialLesson withProblem(String other) {
        return new SerialLesson(other, pairs, samples, successes, otherJobs, metRateLimit);
    }

    public boolean completesSurvey() {
        return problem.isEmpty() && !samples.isEmpty();
    }

    private SerialLesson orProblem(String graver) {
        return graver.isEmpty() ? this : withProblem(graver);
    }

    public List<Anomaly> anomalies() {
        return pairs.stream().flatMap(pair -> pair.anomalies().stream()).toList();
    }

    /// The result of the pair that has a test on this key.
    PairResult resultOf(String key) {
        return pairs.stream()
                .filter(pair -> pair.keys().contains(key))
                .findFirst()
                .orElseGet(() ->
                        PairResult.notCompared("", List.of(key), "its key could not be created"));
    }

    private static String problem(Scenario plan, Outcome outcome, List<EpisodeRecord> ran) {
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
}
