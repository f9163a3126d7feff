package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A kind of fault, before its nodes are chosen; a value, equal to others of its kind and variant. [Faults] lists all. Other jars name
/// theirs in `META-INF/services/dev.ordeal.nemesis.fault.Fault`, one line for each variant.
public interface Fault {
    /// The kind, as users write it: `partition`, `kill`, …
    String kind();

    /// The variant of the kind: `leader`, `majority-ring`, …
    String variant();

    /// The controls of a cluster that it needs.
    Set<Control> needs();

    /// Chooses the nodes and the injections; empty if it can hit nobody: no leader is known, or the cluster is too small. Pure: the same
    /// arguments and state of `random` give the same result.
    ///
    /// @param nodes all nodes of the cluster, whether or not they run, always in the same order
    Optional<Course> aim(List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random);

    /// Returns the steps and victims that a seed selects; empty if it can hit nobody.
    default Optional<Course> drawCourse(List<NodeId> nodes, Optional<NodeId> leader, long seed) {
        return aim(nodes, leader, new SplittableRandom(seed));
    }

    /// Whether it hits only the leader, and nobody if there is none.
    default boolean aimsAtTheLeader() {
        return false;
    }

    /// Whether it takes nothing away but makes everything harder, so that it shows most together with other faults.
    default boolean isBackground() {
        return false;
    }

    /// The duration of a strike at the usual pace. All variants of a kind have the same.
    Lasting lasting();

    /// How often the kind strikes for each strike of another kind.
    default int turns() {
        return 1;
    }

    /// Whether swarms of simulated seeds draw it. Not by default, because a new one changes the meaning of every recorded seed.
    default boolean isDrawn() {
        return false;
    }

    /// The duration of a fault in milliseconds. A plan draws evenly between the two.
    record Lasting(long minMillis, long maxMillis) {
        public Lasting {
            if (minMillis < 1 || maxMillis < minMillis) {
                throw new IllegalArgumentException(minMillis + " to " + maxMillis + " ms");
            }
        }
    }

    /// The name in histories and reports: `partition leader`.
    default String text() {
        return kind() + " " + variant();
    }
}
