package dev.ordeal.applicationchecks.serial;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.checker.Judgement;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;

/// What the episodes of one pair in one history have shown. An interrupted request and its retry are a pair too.
///
/// @param keys of its races or retries
/// @param matched the keys among these that ended like serial requests, or with an accepted anomaly
/// @param missed the keys whose fault took no effect
/// @param doubt why the pair has not passed although it may have no anomaly; empty if there is no such reason
/// @param noise the fields that were not compared, because they differ between equal references
/// @param late the fields that still changed after the reads of an episode
/// @param notes what is unusual, but leaves no damage
/// @param accepted the anomalies that `accept` hides
/// @param varying the fields that are wrong in a control, in which the requests do not overlap
/// @param failedRetries the keys on which both the request and its retry failed and left the work undone, as while a lease is held. Such a
///     key has matched if a [late retry][Purpose#LATE_RETRY] completed the work
public record PairResult(
        String pair,
        List<String> keys,
        List<String> matched,
        List<String> missed,
        List<Anomaly> anomalies,
        String doubt,
        List<String> noise,
        List<String> late,
        List<String> notes,
        List<Anomaly> accepted,
        List<String> varying,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
                List<String> failedRetries)
        implements Serializable {
    /// Those of a run with serial episodes, as its check has found them.
    public static List<PairResult> allIn(Judgement judgement) {
        return judgement.findings().stream()
                .filter(finding -> finding.check().equals(SerialCheck.NAME))
                .flatMap(finding ->
                        Stream.ofNullable(finding.details().figures().get(SerialCheck.PAIRS)))
                .flatMap(pairs -> Stream.of(Anomaly.JSON.convertValue(pairs, PairResult[].class)))
                .toList();
    }

    public static PairResult notCompared(String pair, List<String> keys, String why) {
        return notCompared(pair, keys, why, List.of());
    }

    static PairResult notCompared(
            String pair, List<String> keys, String why, List<String> varying) {
        return new PairResult(
                pair, keys, List.of(), List.of(), List.of(), why, List.of(), List.of(), List.of(),
                List.of(), varying, List.of());
    }

    /// The same with another doubt, and with further fields that were not compared.
    PairResult with(String otherDoubt, List<String> moreNoise) {
        return new PairResult(
                pair,
                keys,
                matched,
                missed,
                anomalies,
                otherDoubt,
                Stream.concat(noise.stream(), moreNoise.stream()).distinct().toList(),
                late,
                notes,
                accepted,
                varying,
                failedRetries);
    }

    public boolean hasPassed() {
        return doubt.isEmpty() && anomalies.isEmpty() && !matched.isEmpty();
    }

    /// Whether noise or late work explains why an earlier run saw an anomaly in this field.
    public boolean explains(String field) {
        return Stream.concat(noise.stream(), late.stream())
                .anyMatch(path -> Field.isWithin(field, path) || Field.isWithin(path, field));
    }

    /// For a pair that has not passed, and has no anomaly.
    public String whyNotCompared() {
        return doubt.isEmpty() ? "no fault took effect" : doubt;
    }
}
