package dev.ordeal.checker.serial;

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
public record PairResult(
        String pair,
        List<String> keys,
        List<String> matched,
        List<String> missed,
        List<Anomaly> anomalies,
        String doubt,
        List<String> noise,
        List<String> late,
        List<String> notes)
        implements Serializable {
    static PairResult notCompared(String pair, List<String> keys, String why) {
        return new PairResult(
                pair, keys, List.of(), List.of(), List.of(), why, List.of(), List.of(), List.of());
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
