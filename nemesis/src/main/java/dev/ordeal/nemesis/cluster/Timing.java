package dev.ordeal.nemesis.cluster;

import java.util.List;
import java.util.stream.Stream;

/// The speed of simulated Linux machines. A plan that has one is carried out exactly: each strike comes at its time and lasts as long as
/// planned, because none waits for a probe, for a node that recovers, or for a bad moment.
///
/// @param latencyNanos the average time of a message between two nodes
/// @param syncNanos the average time of an fsync
/// @param cutsReset whether a link that heals resets the connections that wait for it, and does not deliver what they sent
/// @param branches the times from which the run has other randomness
public record Timing(long latencyNanos, long syncNanos, boolean cutsReset, List<Branch> branches) {
    public static final Timing CALM = new Timing(300_000, 1_000_000, false, List.of());

    private static final long MOST_NANOS = 10_000_000_000L;

    /// From this time of the history on, the run draws other numbers.
    public record Branch(long atNanos, long seed) {}

    public Timing {
        branches = List.copyOf(branches);
        if (Math.min(latencyNanos, syncNanos) < 1
                || Math.max(latencyNanos, syncNanos) > MOST_NANOS) {
            throw new IllegalArgumentException(
                    "latencyNanos and syncNanos must be 1 to %s, not %s and %s"
                            .formatted(MOST_NANOS, latencyNanos, syncNanos));
        }
    }

    public Timing branched(long atNanos, long seed) {
        return new Timing(
                latencyNanos,
                syncNanos,
                cutsReset,
                Stream.concat(branches.stream(), Stream.of(new Branch(atNanos, seed))).toList());
    }
}
