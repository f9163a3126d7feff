package dev.ordeal.results.report.requests;

import static dev.ordeal.results.report.words.Descriptions.code;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.Purpose;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.timeline.FaultWords;
import dev.ordeal.results.report.timeline.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The episode of the serial check that a report shows: two requests and their one fault. The other episodes of the run repeat it on other
/// keys, or are the references with which it was compared.
///
/// @param pair a request and the one that overtook it, or its retry. A single request is there twice
/// @param strike null if it needs none, because it is compared with fewer workers
/// @param readsNanos when its requests and their jobs had ended
public record SerialEpisode(
        Anomaly anomaly,
        List<Operation> pair,
        Timeline.@Nullable Strike strike,
        Purpose purpose,
        long readsNanos) {
    /// Empty unless the first violation is one of the serial check.
    public static Optional<SerialEpisode> of(RunData run, Judgement judgement) {
        if (!judgement.violated().getFirst().check().equals(SerialCheck.NAME)) {
            return Optional.empty();
        }
        return Anomaly.allIn(judgement).stream()
                .limit(1)
                .filter(anomaly -> anomaly.operations().size() >= 2)
                .flatMap(anomaly -> of(run, anomaly).stream())
                .findFirst();
    }

    private static Optional<SerialEpisode> of(RunData run, Anomaly anomaly) {
        List<Operation> pair =
                anomaly.operations().stream().limit(2).map(run.history()::operation).toList();
        return EpisodeRecord.allIn(run.history()).stream()
                .filter(episode -> episode.operations(run.history()).contains(pair.getFirst()))
                .map(episode ->
                        new SerialEpisode(
                                anomaly,
                                pair,
                                run.timeline.struck().stream()
                                        .filter(strike -> strike.id() == episode.number() + 1)
                                        .findFirst()
                                        .orElse(null),
                                Purpose.ofLabel(episode.purpose()).orElse(Purpose.RACE),
                                episode.readsNanos()))
                .filter(episode -> episode.strike != null || episode.purpose == Purpose.ALL_WORKERS)
                .findFirst();
    }

    public List<Timeline.Strike> strikes() {
        return Stream.ofNullable(strike).toList();
    }

    /// Whether a job is one of the two that overlap.
    boolean racesJob() {
        return purpose.overlaps() && purpose != Purpose.RACE;
    }

    boolean isRetry() {
        return purpose == Purpose.RETRY;
    }

    /// The check has put its fault at this one call, so it knows no window.
    public String claim() {
        String first = code(pair.getFirst().f());
        if (strike == null) {
            return "It fails if all workers run while %s is processed. With only one of them, it does not."
                    .formatted(first);
        }
        if (purpose.hasSingleRequest()) {
            return "It fails if %s %s. Without that, it does not."
                    .formatted(
                            FaultWords.condition(strike),
                            strike.trigger().isEmpty()
                                    ? "around the answer to " + first
                                    : strike.triggerEvent().moment());
        }
        if (isRetry()) {
            return "It fails if %s%s, and %s is sent again. Without that fault, it does not."
                    .formatted(
                            FaultWords.condition(strike),
                            strike.trigger().isEmpty() ? "" : " " + strike.triggerEvent().moment(),
                            first);
        }
        boolean isSameKind = pair.getFirst().f().equals(pair.getLast().f());
        return "It fails if %s runs while %s is held back %s. One after the other, it does not."
                .formatted(
                        (isSameKind ? "a second " : "") + code(pair.getLast().f()),
                        (purpose == Purpose.JOB_RACE ? "the job of " : "")
                                + (isSameKind ? "the first" : first),
                        strike.triggerEvent().moment());
    }

    public String basis() {
        String failed =
                "Tested by the serial check: it failed on "
                        + Plural.of(anomaly.keys().size(), "key");
        if (strike == null) {
            return failed + ", and never while the other workers were paused.";
        }
        return "%s, and never %s. The fault was not moved to find a window."
                .formatted(
                        failed,
                        purpose.hasSingleRequest()
                                ? "without the fault"
                                : "with the same requests one after the other");
    }

    /// The names in the paths of the fields that differ, such as `orders` and `seat`.
    List<String> fieldNames() {
        return anomaly.rows().stream().flatMap(row -> Stream.of(row.field().split("/"))).toList();
    }
}
