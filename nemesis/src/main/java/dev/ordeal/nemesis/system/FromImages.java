package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;

/// A system whose nodes run from container images in virtual time, without an engine. A [Launch] is of the image then: its command is
/// looked for there, and it has all variables.
public interface FromImages {
    /// A program that runs once, on a machine of its own, and must succeed.
    record Job(NodeId machine, Launch launch, Container container) {}

    /// Gets and unpacks the images. Called before the simulation begins, perhaps in another process.
    ///
    /// @param notes takes sentences about what takes long
    void prepareImages(Consumer<String> notes);

    Container container(NodeId node);

    /// Names the settings of the containers that the simulation does not honour; empty if there are none.
    Optional<String> describeIgnoredSettings();

    /// That of a node or a job.
    default EntryPoint entryPoint(NodeId machine) {
        return EntryPoint.DEFAULT;
    }

    /// Those of nodes and jobs. A machine that is missing has its own name, and any address.
    default SortedMap<NodeId, NetworkSettings> networkSettings() {
        return new TreeMap<>();
    }

    /// Host names of a node, beside its own and that of its service.
    SortedSet<String> aliases(NodeId node);

    /// Those that must have run before a node starts, in order.
    List<Job> jobsBefore(NodeId node);

    /// Of a node or a job: either all have one, or none. Without it, nodes start as [Launch#after()] says, and nothing restarts them.
    default Optional<Lifecycle> lifecycle(NodeId machine) {
        return Optional.empty();
    }

    /// What the machine of the user's test commands has, if not the real file system. The command of its launch does not run.
    default Optional<Job> clientMachine() {
        return Optional.empty();
    }

    /// Present if the system is set up for Antithesis: the names of the [test templates][TestCommand] to use, or none for all.
    default Optional<List<String>> testTemplates() {
        return Optional.empty();
    }

    /// The user's files that say how the nodes start.
    List<Path> definitions();

    /// The files of `docker save` from which images come.
    default List<Path> archives() {
        return List.of();
    }

    /// The variables that those files read and set. They may be secrets.
    Map<String, String> variables();
}
