package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A replicated system that can be tested. It knows nothing of faults, workloads and clusters.
///
/// Systems are found with [java.util.ServiceLoader]: a jar names its own in `META-INF/services/dev.ordeal.nemesis.system.TestedSystem`.
/// Every method may be called on any thread, and may block. A system that is [AutoCloseable] is closed before the nodes of the
/// cluster end.
public interface TestedSystem {
    /// The name of the clients' port, which every system has.
    String CLIENT = "client";

    /// The name of the port for connections between nodes. Only systems with this port can have partitions.
    String PEER = "peer";

    /// What [#prepare] is called among the operations.
    String SETUP = "setup";

    /// The name on the command line: `etcd`.
    String name();

    /// The modes of the system, with descriptions. A weaker mode claims the same, so that a violation shows that the test is effective.
    default Map<String, String> modes() {
        return Map.of();
    }

    /// The same system in one of its modes.
    default TestedSystem inMode(String mode) {
        throw new IllegalArgumentException(name() + " has no mode " + mode);
    }

    /// The options that the system adds to `ordeal run`. They change how its nodes work, and not what it claims.
    default List<SystemOption> options() {
        return List.of();
    }

    /// The same system for a run on real nodes.
    ///
    /// @param values a value for each of its [#options], by name
    default TestedSystem withOptions(Map<String, String> values) {
        return this;
    }

    /// The available versions, the usual one first. Empty: only the installed version.
    default List<String> versions() {
        return List.of();
    }

    /// The same system in one of its versions, in the usual mode.
    default TestedSystem inVersion(String version) {
        throw new IllegalArgumentException(name() + " has no version " + version);
    }

    /// The names and values of its variables and settings. Reports mask the passwords among them.
    default List<Map.Entry<String, String>> configuration() {
        return List.of();
    }

    /// The ports of a node; one of them is `client`.
    List<Port> ports();

    /// What a cluster with this number of nodes consists of. By default all are alike, and have the [#ports].
    default Services services(int nodes) {
        return Services.numbered(nodes, ports());
    }

    /// Describes how to start the node at this place. Called before every start.
    Launch launch(Placement placement);

    /// Describes a start with further arguments, for a [step][FaultStep.Start] of a fault. By default they follow the usual ones.
    default Launch launchWithArguments(Placement placement, List<String> arguments) {
        Launch usual = launch(placement);
        return new Launch(
                Stream.concat(usual.command().stream(), arguments.stream()).toList(),
                usual.environment(),
                usual.files(),
                usual.companions(),
                usual.after(),
                usual.brought());
    }

    /// Opens a client of the node, for a process of the history. If that fails, the client's operation certainly had no effect.
    Client open(Placement placement, long process) throws Exception;

    /// Whether the node answers, with or without a leader. An override should send a request to the program. This default only
    /// connects, and the kernel accepts connections even for a paused process.
    default boolean ready(Placement placement, Duration timeout) throws IOException {
        return placement.accepts(CLIENT, timeout);
    }

    /// Whether [#ready] needs a response of the program, so that a paused node is not ready.
    default boolean readyIsAnAnswer() {
        return false;
    }

    /// The same for one node, if services differ in that.
    default boolean readyIsAnAnswer(NodeId node) {
        return readyIsAnAnswer();
    }

    /// Prepares what clients need, such as a table, once all nodes are ready. It is repeated while it throws, so it must accept
    /// what already exists. A [ClusterException][dev.ordeal.nemesis.cluster.ClusterException] ends the repetition.
    default void prepare(Client client) throws Exception {}

    /// What the start of the cluster waits for at the moment, if not for its nodes, in words for the user: `the client program`.
    default Optional<String> waitsFor() {
        return Optional.empty();
    }

    /// Which lines of a node's log report a failure. A system that writes such lines in normal operation has rules of its own.
    default LogRules logRules() {
        return LogRules.USUAL;
    }

    /// The consistency that the system promises for each kind of data: a linearizable register by default. Other kinds are refused.
    default Claims claims() {
        return Claims.linearizable("register");
    }

    /// Whether another node takes over by itself when the leader is isolated.
    default Failover failover() {
        return Failover.UNKNOWN;
    }

    /// When a cluster of so many nodes must serve during faults. By default a majority must, if the failover is automatic. If this is
    /// empty, a majority must in each run in which the leader changes.
    default Optional<Availability> availability(int nodes) {
        return switch (failover()) {
            case AUTOMATIC -> Optional.of(Availability.MAJORITY);
            case NONE -> Optional.of(Availability.NONE);
            case UNKNOWN -> Optional.empty();
        };
    }

    /// The workload of this name, if the system brings it. Its [#claims] then name it too.
    default Optional<OwnLoad> ownLoad(String workload) {
        return Optional.empty();
    }

    /// Whether clients of this node can carry out an operation of this name. Services may differ in that.
    default boolean serves(NodeId node, String operation) {
        return true;
    }

    /// What its clients need in the cache before the cluster starts, such as a JDBC driver.
    default List<Download> clientLibraries() {
        return List.of();
    }

    /// Further checks of each run, which the user has written.
    default List<CheckProgram> checkPrograms() {
        return List.of();
    }

    /// The condition under which the maintainers do not promise the [#claims]; empty if they always do.
    default Optional<String> reservation() {
        return Optional.empty();
    }

    /// Why acknowledged data may not be on a disk yet; empty if they are. Nobody promised that a loss of power leaves them.
    default Optional<String> lateSync() {
        return Optional.empty();
    }

    /// Whether nodes are told their ports and not their host, so that they may listen at 127.0.0.1 alone. In virtual time each then has other
    /// ports there, as among the processes of one machine.
    default boolean knowsOnlyPorts() {
        return false;
    }

    /// How nodes find each other if every link goes through a proxy.
    default LinkRouting linkRouting() {
        return LinkRouting.NONE;
    }

    default int usualNodes() {
        return 5;
    }

    /// About how long a killed node needs until it serves again, on a slow machine. Plans for real time leave that much room after
    /// a crash. If a node needs longer, the following strikes wait for it.
    default Duration restartTime() {
        return Duration.ofMillis(300);
    }

    /// Why a cluster cannot have this number of nodes; empty if it can.
    default Optional<String> whyNotNodes(int nodes) {
        return Optional.empty();
    }

    /// Why the nodes cannot run as processes of this machine, and what to do; empty if they can.
    default Optional<String> whyNotInstalled() {
        return Optional.empty();
    }

    /// A port of a node, with the number that it has if the node has its own address.
    record Port(String name, int number) {}

    /// How nodes find each other through proxies.
    enum LinkRouting {
        /// They cannot: each node connects directly to the address that another one advertises.
        NONE,
        /// A node reads the addresses of the others from a [file][Placement#routes()].
        ROUTES_FILE,
        /// A node gets the addresses of the others when it is [launched][#launch(Placement)]. Different nodes may get different ones.
        ADDRESSES,
        /// Nodes use HTTP between themselves and respect the environment variable `HTTP_PROXY`, like programs in Go. The addresses
        /// of their peer ports are then made-up host names.
        HTTP_PROXY
    }

    /// The system as `--cluster virtual` runs it, where that is another one: there a compose file needs no engine, and each of its
    /// services has nodes.
    default TestedSystem inVirtualTime() {
        return this;
    }

    /// The names of the user's variables that its programs get in virtual time; empty: all but those of the user's session.
    default Optional<List<String>> inheritedVariables() {
        return Optional.empty();
    }

    /// The signal and the grace period of the fault `stop`.
    default GracefulStop gracefulStop(NodeId node) {
        return GracefulStop.DEFAULT;
    }
}
