package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/// A system whose nodes Ordeal does not start. Methods block until their effect is complete, or throw an exception for the user.
public interface Attached extends TestedSystem {
    enum Ability {
        KILL,
        PAUSE,
        CUT
    }

    enum State {
        RUNNING,
        PAUSED,
        DOWN
    }

    /// The number of nodes; their names are `n1`, `n2`, …
    @Override
    int usualNodes();

    @Override
    default Optional<String> whyNotNodes(int nodes) {
        return nodes == usualNodes()
                ? Optional.empty()
                : Optional.of(
                        "%s has %s nodes, which are already running: leave --nodes out"
                                .formatted(name(), usualNodes()));
    }

    @Override
    default Launch launch(Placement placement) {
        throw new UnsupportedOperationException("its nodes run already");
    }

    /// Starts the nodes, if the system does that itself. Called once, before anything else.
    default void begin() throws IOException {}

    /// The same for a system that has something to tell the user before it starts its nodes.
    default void begin(Consumer<String> notes) throws IOException {
        begin();
    }

    /// Ends what [#begin()] has started, even if that failed.
    default void end() throws IOException {}

    /// Called instead of [#end()] if the Docker engine is lost. It leaves the clean-up to another process, and returns at once.
    default void abandon() {}

    /// Whether [#end()] removes the nodes, so that nothing needs to be healed before it.
    default boolean removesItsNodes() {
        return false;
    }

    /// Empty unless the nodes are containers that [#begin()] has created, so that Ordeal may change their restart policies.
    default Optional<EngineRestarts> engineRestarts() {
        return Optional.empty();
    }

    /// The addresses of a node's ports from this machine.
    SortedMap<String, Address> addresses(NodeId node) throws IOException;

    /// Why these faults cannot be injected, and what to add; empty if they can.
    Optional<String> whyNot(Ability ability);

    void kill(NodeId node) throws IOException;

    /// Why [#stop] is not possible, and what to add; empty if it is.
    default Optional<String> whyNoStop() {
        return Optional.of(name() + " cannot stop its nodes gracefully, so use kill");
    }

    /// Shuts a node down as `docker stop` does, and returns when it has exited.
    default void stop(NodeId node) throws IOException {
        throw new IOException(name() + " does not implement stop");
    }

    void start(NodeId node) throws IOException;

    void pause(NodeId node) throws IOException;

    void resume(NodeId node) throws IOException;

    /// Blocks the data from the link's first node to its second.
    void cut(Link link) throws IOException;

    void open(Link link) throws IOException;

    /// Whether the first node of the link can connect to the second.
    boolean reaches(Link link, Duration timeout) throws IOException;

    State state(NodeId node) throws IOException;

    /// A text that changes with each start of the node, as its last [state][#state(NodeId)] tells; empty if that is unknown.
    default String startedAt(NodeId node) {
        return "";
    }

    /// How a node that is down ended: `exit code 2`; empty if somebody ended it on purpose.
    default String exit(NodeId node) throws IOException {
        return "it no longer runs";
    }

    /// What the node has written to its log since the run began; empty if that is unknown.
    default String log(NodeId node) throws IOException {
        return "";
    }
}
