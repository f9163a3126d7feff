package dev.ordeal.nemesis.simulated;

import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.nemesis.system.TestedSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// A system whose nodes can run in virtual time. It has no state; a [Deployment] has the state of one run.
public interface SimulatedSystem {
    /// The name in plans and on command lines.
    String name();

    /// Prepares the nodes of one run, without starting them, each with this bug. An [IllegalArgumentException] refuses an unknown bug.
    Deployment deploy(Setting setting, Tuning tuning, Optional<String> bug);

    /// The consistency level that it claims for a workload, if there is no [TestedSystem] that says so.
    default Optional<String> level(String workload) {
        return Optional.empty();
    }

    /// When its locks expire, if there is no [TestedSystem] that says so.
    default LockExpiry lockExpiry() {
        return LockExpiry.UNSTATED;
    }

    /// The default tuning.
    Tuning tuning();

    /// The tuning of a run that is not drawn, such as that of `ordeal run`.
    default Tuning usual(long seed, boolean clockFaults) {
        return tuning();
    }

    /// The same tuning with the [options][TestedSystem#options] of a run. By default it is [#limited], if the run has these three options.
    ///
    /// @param values the values of the options, by name
    default Tuning withOptions(Tuning tuning, Map<String, String> values) {
        int[] limits =
                Stream.of("snapshot-entries", "max-sessions", "segment-bytes")
                        .filter(values::containsKey)
                        .mapToInt(name -> Integer.parseInt(values.get(name)))
                        .toArray();
        return limits.length == 3 ? limited(tuning, limits[0], limits[1], limits[2]) : tuning;
    }

    /// The same tuning with limits that a user chose, as far as the system has them: the log entries between two snapshots, the clients'
    /// sessions that nodes remember, and the size at which a log continues in a new file.
    default Tuning limited(Tuning tuning, int snapshotEntries, int maxSessions, int segmentBytes) {
        return tuning;
    }

    /// The names of the bugs that can be planted in its nodes, simulated or real.
    default List<String> bugs() {
        return List.of();
    }

    /// Those of its planted bugs that break no promise, such as variants that are only slow.
    default List<String> harmlessBugs() {
        return List.of();
    }

    /// The arguments of a command that searches for one of its planted bugs with many seeds; empty if it brings no such command.
    default List<String> searchFor(String bug, String workload) {
        return List.of();
    }

    /// Draws a tuning for one seed of a swarm.
    default Tuning drawn(RandomGenerator random) {
        return tuning();
    }

    /// Adapts a drawn tuning to the conditions. It is called after all conditions are drawn.
    default Tuning fitted(
            Tuning drawn, Conditions conditions, boolean clockFaults, RandomGenerator random) {
        return drawn;
    }

    /// Lowers limits that a short run would not reach otherwise, such as the size of a file or the number of sessions.
    default Tuning narrowed(Tuning tuning, RandomGenerator random) {
        return tuning;
    }

    /// The same system on real nodes, which follow the tuning as far as they can, and wait for their disks if `fsync` says so; empty:
    /// [TestedSystem] has no settings for a run.
    default Optional<TestedSystem> onRealNodes(
            Tuning tuning, long seed, boolean fsync, Optional<String> bug) {
        return Optional.empty();
    }

    /// Whether real nodes follow these settings completely.
    default boolean realNodesFollow(Tuning tuning) {
        return false;
    }

    /// Whether its nodes implement [SimulatedNode#administer], so that members and leaders can change.
    default boolean changesMembers() {
        return false;
    }

    /// Whether its nodes implement [SimulatedNode#storm], so that election time-outs can be shortened.
    default boolean drawsElectionTimeouts() {
        return false;
    }
}
