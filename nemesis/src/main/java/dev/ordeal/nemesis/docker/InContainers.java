package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.docker.ContainerMounts.Mount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// An [attached][dev.ordeal.nemesis.system.Attached] system whose nodes may be containers. If they are, [ContainerFaults] injects their
/// network and clock faults.
public interface InContainers {
    /// Empty unless all nodes are containers. It is not contacted yet.
    Optional<ContainerEngine> engine(EngineCalls calls);

    /// The name or id of the node's container.
    String container(NodeId node) throws IOException;

    /// The mounts of the node's container, with its root directory. By default, none of its files belongs to the run.
    default List<Mount> mounts(NodeId node) throws IOException {
        return List.of(new Mount(Path.of("/"), false));
    }

    /// Whether the user has given another way to cut links, which is then the only fault of the network.
    default boolean cutsLinksItself() {
        return false;
    }

    /// Whether the user has given another way to probe the links that are cut in that way.
    default boolean probesLinksItself() {
        return false;
    }
}
