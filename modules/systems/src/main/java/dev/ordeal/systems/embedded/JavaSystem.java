package dev.ordeal.systems.embedded;

import dev.ordeal.descriptions.DescribedSystem;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// A system in Java, in the versions on Maven Central. The defaults here are for libraries: a node is a small program of ours that
/// contains a member and answers a [LineClient].
public abstract class JavaSystem extends DescribedSystem implements Downloaded {
    protected JavaSystem(String name, List<String> versions) {
        super(name, "Apache-2.0", 5, versions);
        ports = ports(9000, 7800);
    }

    /// A library whose class has its own methods for its name, versions, modes and claims.
    protected JavaSystem(String version, String mode) {
        this("", List.of(version));
        this.mode = mode;
    }

    /// Starts a program from the downloaded jars.
    ///
    /// @param main its main class, or a source file, and its arguments
    protected final Launch java(Placement node, List<String> main) {
        return JavaProgram.launch(node, download().place(), main.toArray(String[]::new));
    }

    /// Starts a program of ours that contains the library.
    ///
    /// @param sources resources beside the adapter; the first class of the first one is the main class
    /// @param arguments of the program, after the host and the port for [LineClient]s
    protected final Launch program(Placement node, List<String> sources, String... arguments) {
        return JavaProgram.library(getClass(), sources, download().place(), node, arguments);
    }

    @Override
    public Duration restartTime() {
        return Duration.ofSeconds(3);
    }

    @Override
    public Client open(Placement node, long process) throws IOException {
        return new LineClient(node.address(CLIENT), Duration.ofSeconds(1));
    }

    /// Writes something, which succeeds only if there is a leader.
    @Override
    public void prepare(Client client) throws Exception {
        JavaProgram.awaitWrite(client);
    }

    /// The status of a node whose program answers `status`: whether it leads, the term and the last entry. Systems with leaders use
    /// it for [dev.ordeal.nemesis.system.Leadership].
    public NodeStatus status(Placement node, Duration timeout) throws IOException {
        List<String> status = LineClient.ask(node.address(CLIENT), "status", timeout);
        boolean leads = Boolean.parseBoolean(status.get(0));
        long term = Long.parseLong(status.get(1));
        return NodeStatus.of(node.id(), leads, term, Long.parseLong(status.get(2)));
    }
}
