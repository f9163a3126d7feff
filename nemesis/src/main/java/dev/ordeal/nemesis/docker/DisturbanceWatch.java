package dev.ordeal.nemesis.docker;

import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.docker.ContainerEngine.Inspection;
import dev.ordeal.nemesis.docker.ContainerEngine.State;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Notices when somebody else ends, restarts, pauses or disconnects the container of a node. Its methods report that as an incident,
/// and throw [ClusterException.EnvironmentFailed]. Any thread may call them.
public final class DisturbanceWatch {
    /// The time between two inspections of a container. Each costs the engine milliseconds.
    private static final long INTERVAL_NANOS = 2_000_000_000L;

    /// The age of an event is known only up to the time that the engine took to list it.
    private static final long AGE_MARGIN_NANOS = 1_000_000_000;

    private final ContainerEngine engine;
    private final Incidents incidents;
    private final Map<NodeId, Container> containers = new ConcurrentHashMap<>();
    private volatile boolean inspectsPeriodically = true;

    /// A container since its last start.
    private static final class Container {
        final Inspection atStart;

        /// When it was last found undisturbed.
        volatile long inspectedNanos = System.nanoTime();

        volatile boolean isPausedByFault;
        volatile long resumedNanos = System.nanoTime();

        Container(Inspection atStart) {
            this.atStart = atStart;
        }

        boolean hasSameStart(State state) {
            return state.startedAt().equals(atStart.state().startedAt());
        }
    }

    DisturbanceWatch(ContainerEngine engine, Incidents incidents) {
        this.engine = engine;
        this.incidents = incidents;
    }

    /// Turns off the periodic inspections, for a system whose own commands may pause or disconnect its containers as a fault.
    public void inspectOnlyAtEnd() {
        inspectsPeriodically = false;
    }

    /// Stops watching a node until its next start.
    public void forget(NodeId node) {
        containers.remove(node);
    }

    void noteStarted(NodeId node, Inspection found) {
        containers.put(node, new Container(found));
    }

    /// Call it before a fault pauses the node.
    public void notePausing(NodeId node) {
        Container container = containers.get(node);
        if (container != null) {
            container.isPausedByFault = true;
        }
    }

    /// Call it after a fault has resumed the node.
    public void noteResumed(NodeId node) {
        Container container = containers.get(node);
        if (container != null) {
            container.resumedNanos = System.nanoTime();
            container.isPausedByFault = false;
        }
    }

    /// Calls [#requireUndisturbed], unless the container was inspected a moment ago.
    public void inspectIfDue(NodeId node) {
        Container container = containers.get(node);
        if (inspectsPeriodically
                && container != null
                && System.nanoTime() - container.inspectedNanos > INTERVAL_NANOS) {
            requireUndisturbed(node);
        }
    }

    /// Throws if somebody else has paused a running container, or has disconnected it from a network.
    public void requireUndisturbed(NodeId node) {
        Container container = containers.get(node);
        if (container == null) {
            return;
        }
        long beganNanos = System.nanoTime();
        Optional<String> disturbance =
                inspectIfRunning(container)
                        .filter(found -> container.hasSameStart(found.state()))
                        .flatMap(found -> describeDisturbance(container, found, beganNanos));
        if (disturbance.isPresent()) {
            throw failDisturbed(node, container, disturbance.get());
        }
        container.inspectedNanos = beganNanos;
    }

    /// @param askedNanos when the inspection was requested
    private Optional<String> describeDisturbance(
            Container container, Inspection found, long askedNanos) {
        boolean mayBeOwnPause =
                container.isPausedByFault || container.resumedNanos - askedNanos >= 0;
        if (found.state().isPaused() && !mayBeOwnPause) {
            return Optional.of("paused");
        }
        boolean hasAllNetworks =
                found.addresses().keySet().containsAll(container.atStart.addresses().keySet());
        return hasAllNetworks ? Optional.empty() : Optional.of("disconnected from a network");
    }

    /// Throws if the container has ended, and runs again although no fault has started it.
    void requireNoRestart(NodeId node) {
        Container container = containers.get(node);
        if (container != null
                && inspectIfRunning(container)
                        .filter(found -> !container.hasSameStart(found.state()))
                        .isPresent()) {
            requireNotStoppedFromOutside(node);
            throw failDisturbed(node, container, "started again");
        }
    }

    private Optional<Inspection> inspectIfRunning(Container container) {
        try {
            return Optional.of(engine.inspect(container.atStart.state().id()))
                    .filter(found -> found.state().isRunning());
        } catch (IOException e) {
            // The watch of the nodes finds a removed container, and reports an engine that keeps
            // failing.
            return Optional.empty();
        }
    }

    private ClusterException failDisturbed(NodeId node, Container container, String how) {
        return incidents.fail(
                Kind.NODE_DISTURBED,
                container.inspectedNanos,
                "the container of %s was %s from outside".formatted(node, how));
    }

    /// Throws if somebody else has ended the container. Call it when the node was found dead or restarted.
    public void requireNotStoppedFromOutside(NodeId node) {
        Container container = containers.get(node);
        if (container == null) {
            return;
        }
        Optional<EndOfContainer.Outside> outside;
        try {
            outside = explainEnd(node, container);
        } catch (IOException e) {
            outside = Optional.of(EndOfContainer.ofUnknownCause(node, EngineCalls.describe(e)));
        }
        if (outside.isPresent()) {
            long fromNanos = System.nanoTime() - outside.get().age().toNanos() - AGE_MARGIN_NANOS;
            throw incidents.fail(outside.get().kind(), fromNanos, outside.get().sentence());
        }
    }

    private Optional<EndOfContainer.Outside> explainEnd(NodeId node, Container container)
            throws IOException {
        State started = container.atStart.state();
        State state;
        try {
            state = engine.inspect(started.id()).state();
        } catch (ContainerEngine.NoSuchContainer removed) {
            state = null;
        }
        if (state != null && state.isRunning() && container.hasSameStart(state)) {
            // A user's command has found the program dead inside its container.
            return Optional.empty();
        }
        return EndOfContainer.explain(
                node, started.id(), engine.events(started.startedAt()), state);
    }
}
