package dev.ordeal.nemesis.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The speed of simulated Linux machines. A plan that has one is carried out exactly: each strike comes at its time and lasts as long as
/// planned, because none waits for a probe, for a node that recovers, or for a bad moment.
///
/// @param latencyNanos the average time of a message between two nodes
/// @param syncNanos the average time of an fsync
/// @param cutsReset whether a link that heals resets the connections that wait for it, and does not deliver what they sent
/// @param branches the times from which the run has other randomness
/// @param startsFast whether links and disks have the speeds of [#CALM] until the load begins
/// @param sleepsWhenIdle whether the cluster [stops polling][Cluster#sleepWhenIdle] from the start
/// @param loadTimeoutNanos how long clients wait for an operation of the load, so that they can outwait a fault; 0: the usual timeout
public record Timing(
        long latencyNanos,
        long syncNanos,
        boolean cutsReset,
        List<Branch> branches,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean startsFast,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean sleepsWhenIdle,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long loadTimeoutNanos) {
    public static final Timing CALM = new Timing(300_000, 1_000_000, false, List.of());

    private static final long MOST_NANOS = 10_000_000_000L;

    /// From this time of the history on, the run draws other numbers.
    public record Branch(long atNanos, long seed) {}

    public Timing {
        branches = List.copyOf(branches);
        if (loadTimeoutNanos < 0 || loadTimeoutNanos > Duration.ofDays(1).toNanos()) {
            throw new IllegalArgumentException(
                    "loadTimeoutNanos must be from 0 to a day, not " + loadTimeoutNanos);
        }
        if (Math.min(latencyNanos, syncNanos) < 1
                || Math.max(latencyNanos, syncNanos) > MOST_NANOS) {
            throw new IllegalArgumentException(
                    "latencyNanos and syncNanos must be 1 to %s, not %s and %s"
                            .formatted(MOST_NANOS, latencyNanos, syncNanos));
        }
    }

    public Timing(long latencyNanos, long syncNanos, boolean cutsReset, List<Branch> branches) {
        this(latencyNanos, syncNanos, cutsReset, branches, false, false, 0);
    }

    /// The same speeds, with a fast start and cheap idle time.
    public Timing forApplication(long timeoutNanos) {
        return new Timing(latencyNanos, syncNanos, cutsReset, branches, true, true, timeoutNanos);
    }

    public Timing withCalmSpeeds() {
        return new Timing(
                CALM.latencyNanos,
                CALM.syncNanos,
                cutsReset,
                branches,
                startsFast,
                sleepsWhenIdle,
                loadTimeoutNanos);
    }

    public Timing branched(long atNanos, long seed) {
        return new Timing(
                latencyNanos,
                syncNanos,
                cutsReset,
                Stream.concat(branches.stream(), Stream.of(new Branch(atNanos, seed))).toList(),
                startsFast,
                sleepsWhenIdle,
                loadTimeoutNanos);
    }
}
