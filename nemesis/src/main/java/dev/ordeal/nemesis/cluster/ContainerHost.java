package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/// What a [NodeHost] offers in addition if it runs nodes [from images][FromImages].
public interface ContainerHost {
    /// The TCP ports on which the node listens for other machines. The node does not notice the question.
    List<Integer> listeningPorts(NodeId node);

    /// The same together with those of the containers that share its network namespace.
    List<Integer> portsInNamespaceOf(NodeId node);

    /// Of a node that has exited.
    int exitCode(NodeId node);

    /// Runs a job until it succeeds or its restart policy gives up. Does nothing if it has run before.
    ///
    /// @throws ClusterException if it fails
    void runOnce(FromImages.Job job);

    /// The same in a new container of this version, whether or not it has run before.
    void runAgain(FromImages version, FromImages.Job job);

    /// Runs a hook in a node, and adds its output to the node's log.
    Shell.Exit run(NodeId node, Lifecycle.Hook hook) throws IOException;

    /// The names in a directory of a container, sorted; empty if it is none.
    List<String> list(NodeId node, String directory);

    /// The permission bits of a regular file of a container; empty if it is none.
    OptionalInt modeOf(NodeId node, String file);

    /// Adds a sentence to the notes under the verdict.
    void note(String sentence);
}
