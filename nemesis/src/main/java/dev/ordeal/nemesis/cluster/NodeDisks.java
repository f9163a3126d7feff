package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.DiskFailure;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The disks of the nodes of one cluster. Methods block until their effect is complete. Calls about the same node never overlap, except
/// [#isUnwritable(NodeId)] and [#failure(DiskFailure, NodeId)].
public interface NodeDisks extends AutoCloseable {
    /// A folder that is on the disk, as a path in the folder of its node.
    Path FOLDER = Path.of("disk", "data");

    /// Removes the disks of earlier runs that were killed.
    default void removeOrphans() {}

    /// Called before the first disk, and before the nodes get mount namespaces of their own.
    default void open() {}

    /// Gives the node an empty disk, unless it has one. Its folder `data` is then on that disk.
    default void add(NodeId node) {}

    /// Waits a moment for the worst time to lose power, if the disks can tell it.
    default void awaitBadMoment(NodeId node) {}

    /// Sets whether [#losePower] leaves no unsynced data at all, on disks that would otherwise keep a random part of it.
    default void loseAllUnsyncedData(boolean losesAll) {}

    /// Ends a node, or finds it dead. Its disk loses what was not synced.
    void losePower(NodeId node);

    /// Ends a node, or finds it dead, and repairs its disk, which has only what reached it.
    void repair(NodeId node);

    void fill(NodeId node);

    void empty(NodeId node);

    /// Lets the syncs on the disk of a node fail. What they should have written is lost.
    void failSyncs(NodeId node);

    /// Delays syncs on exactly these disks, each by at most about this number of nanoseconds.
    void slowSyncs(Map<NodeId, Long> nanos);

    /// Whether the disk of a node is meant to take no new data; false if the node has no disk of its own.
    boolean isUnwritable(NodeId node);

    /// Tries out how the disk of a node fails in this way; empty if it does not.
    Optional<String> failure(DiskFailure failure, NodeId node);

    /// Copies the data of the nodes into their folders, and removes the disks. No node may run.
    @Override
    default void close() {}
}
