package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.node.member.Limits;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.node.store.Disk;
import java.time.Duration;
import java.util.SplittableRandom;

/// The settings of our service's members in a simulated run.
///
/// @param settings of the algorithm
/// @param sessionTimeout how long a client's session may be idle
/// @param bufferedBytes the size of the entries that a node writes to its disk at once
/// @param limits of a node's memory
/// @param maxSessions the maximum number of clients' sessions
/// @param segmentBytes the size at which the log continues in a new file
public record RaftTuning(
        Settings settings,
        Duration sessionTimeout,
        int bufferedBytes,
        Limits limits,
        int maxSessions,
        int segmentBytes)
        implements Tuning {
    /// Clocks have whole nanoseconds, so their error is slightly larger than the drift.
    private static final double ROUNDING = 0.001;

    /// More than the clocks of any real machines differ.
    private static final double REAL_DRIFT = 0.1;

    /// Makes the random numbers differ from those of the run's plan.
    private static final int LEASES = 11;

    public RaftTuning {
        if (sessionTimeout.isNegative() || maxSessions < 1 || segmentBytes < 1) {
            throw new IllegalArgumentException(
                    "sessionTimeout must be PT0S or more, maxSessions and segmentBytes 1 or more, not %s, %s and %s"
                            .formatted(sessionTimeout, maxSessions, segmentBytes));
        }
    }

    /// The service's own defaults.
    public static RaftTuning defaults() {
        return of(Settings.defaults());
    }

    /// These settings of the algorithm, with defaults for the rest.
    public static RaftTuning of(Settings settings) {
        return new RaftTuning(
                settings,
                SessionLimits.DEFAULT.timeout(),
                Disk.BUFFERED_BYTES,
                Limits.DEFAULT,
                SessionLimits.DEFAULT.most(),
                Disk.SEGMENT_BYTES);
    }

    /// The same tuning with this number of entries between snapshots.
    public RaftTuning withSnapshotEntries(int entries) {
        return with(settings.withSnapshotEntries(entries));
    }

    /// The same tuning, with leases for one of three seeds.
    public RaftTuning withLeasesFor(long seed) {
        return new SplittableRandom(seed * 31 + LEASES).nextInt(3) == 0
                ? with(settings.withLeases(REAL_DRIFT))
                : this;
    }

    /// The same tuning with lease reads that allow for the clock drift in these conditions.
    RaftTuning withLeases(Conditions conditions) {
        double allowed = apart(conditions.drift()) + ROUNDING;
        return with(settings.withTickNanos(conditions.tickNanos()).withLeases(allowed));
    }

    /// By which fraction one clock may run faster than another.
    private static double apart(double drift) {
        return (1 + drift) / (1 - drift) - 1;
    }

    @Override
    public void requireDriftAllowed(double drift) {
        if (settings.leases() && apart(drift) > settings.clockDrift()) {
            throw new IllegalArgumentException(
                    "with leases and a drift of %s, clockDrift must be %s or more, not %s"
                            .formatted(
                                    drift,
                                    Math.ceil(apart(drift) * 1_000) / 1_000,
                                    settings.clockDrift()));
        }
    }

    /// The same tuning with other limits.
    public RaftTuning withLimits(int sessions, int logFileBytes) {
        return new RaftTuning(
                settings, sessionTimeout, bufferedBytes, limits, sessions, logFileBytes);
    }

    /// The same tuning with other settings of the algorithm.
    public RaftTuning with(Settings others) {
        return new RaftTuning(
                others, sessionTimeout, bufferedBytes, limits, maxSessions, segmentBytes);
    }

    /// The same tuning with another time after which an idle session ends.
    RaftTuning withSessionTimeout(Duration timeout) {
        return new RaftTuning(settings, timeout, bufferedBytes, limits, maxSessions, segmentBytes);
    }

    /// The same tuning with other limits of what a node buffers and keeps open.
    RaftTuning withLimits(int diskBytes, Limits others) {
        return new RaftTuning(
                settings, sessionTimeout, diskBytes, others, maxSessions, segmentBytes);
    }

    /// The limits of clients' sessions.
    public SessionLimits sessions() {
        return new SessionLimits(sessionTimeout, maxSessions);
    }
}
