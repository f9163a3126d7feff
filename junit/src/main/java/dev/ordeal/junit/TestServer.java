package dev.ordeal.junit;

import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.LinkRouting;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Says how to start the nodes of a system, for [Ordeal#system(TestServer)]. It is immutable: each method returns a changed copy.
///
/// ```java
/// TestServer.of("store", node -> Launch.of("store", "--listen", "" + node.listen("client"), "--data", "" + node.data()))
/// ```
///
/// A cluster has three nodes unless the test [says otherwise][SystemOrdeal#nodes]. For several services, compose files, or changes
/// of the members, write an `ordeal.yaml` or implement [TestedSystem].
public final class TestServer {

    /// Asks a node something that has the answer yes or no.
    @FunctionalInterface
    public interface Question {

        /// Returns the node's answer. An exception means that it gave none.
        ///
        /// @param node as the test reaches it
        /// @param timeout how long to wait, since the node may be paused
        boolean ask(Placement node, Duration timeout) throws Exception;
    }

    private static final int DEFAULT_CLIENT_PORT = 8000;

    final String name;
    final Function<Placement, Launch> launch;
    List<Port> ports = List.of(new Port(TestedSystem.CLIENT, DEFAULT_CLIENT_PORT));
    LinkRouting linkRouting = LinkRouting.NONE;
    @Nullable Question ready;
    @Nullable Question leader;
    @Nullable Availability availability;
    @Nullable String imageName;
    @Nullable Path imageFolder;

    private TestServer(String name, Function<Placement, Launch> launch) {
        this.name = name;
        this.launch = launch;
    }

    /// Describes a server with the port `client`.
    ///
    /// @param name for reports and the names of directories: letters, digits, dots and dashes
    /// @param launch returns the command of a node, before each of its starts. It must take addresses and directories from the
    ///     node's [Placement], because they differ between clusters
    public static TestServer of(String name, Function<Placement, Launch> launch) {
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            throw new IllegalArgumentException(
                    "a server's name must consist of letters, digits, dots and dashes, not \""
                            + name
                            + "\"");
        }
        return new TestServer(name, launch);
    }

    private TestServer copyWith(Consumer<TestServer> change) {
        TestServer copy = new TestServer(name, launch);
        copy.ports = ports;
        copy.linkRouting = linkRouting;
        copy.ready = ready;
        copy.leader = leader;
        copy.availability = availability;
        copy.imageName = imageName;
        copy.imageFolder = imageFolder;
        change.accept(copy);
        return copy;
    }

    /// Adds a port, or changes its number. Clients connect to `client`, and partitions need a port `peer`.
    ///
    /// @param number is used where each node has an address of its own. Processes on one machine get free ports instead
    public TestServer port(String portName, int number) {
        List<Port> all = new ArrayList<>(ports);
        all.removeIf(port -> port.name().equals(portName));
        all.add(new Port(portName, number));
        return copyWith(copy -> copy.ports = List.copyOf(all));
    }

    /// Sets how to ask whether a node has started. By default, it has once its port `client` accepts connections.
    public TestServer ready(Question isReady) {
        return copyWith(copy -> copy.ready = isReady);
    }

    /// Sets how to ask a node whether it is the leader. Faults that aim at the leader need that.
    public TestServer leader(Question isLeader) {
        return copyWith(copy -> copy.leader = isLeader);
    }

    /// Says when the cluster must serve during faults. By default a majority must, in each run in which the leader changes.
    public TestServer availability(Availability promised) {
        return copyWith(copy -> copy.availability = promised);
    }

    /// Says how nodes can be made to use a proxy for each link. Only partitions on the cluster `process` need that.
    public TestServer linkRouting(LinkRouting routing) {
        return copyWith(copy -> copy.linkRouting = routing);
    }

    /// Names the image in which the command runs on the clusters `docker` and `testcontainers`.
    public TestServer image(String image) {
        return copyWith(copy -> copy.imageName = image);
    }

    /// Builds that image from the `Dockerfile` in a directory, which may be relative to the project.
    public TestServer image(Path directory) {
        return copyWith(copy -> {
            copy.imageName = null;
            copy.imageFolder = directory;
        });
    }
}
