package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.SystemSource;
import dev.ordeal.nemesis.system.TestedSystem;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A system of three attached nodes, for tests that bring a cluster of their own. It claims every workload, and allows no fault.
public final class AlreadyRunning extends NeverStarted implements Attached {
    public static final String NAME = "already-running";

    /// Finds it by its name, without adding it to the list of all systems.
    public static final class Source implements SystemSource {
        @Override
        public Optional<TestedSystem> named(String name) {
            return name.equals(NAME) ? Optional.of(new AlreadyRunning()) : Optional.empty();
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int usualNodes() {
        return 3;
    }

    @Override
    public SortedMap<String, Address> addresses(NodeId node) {
        return new TreeMap<>();
    }

    @Override
    public Optional<String> whyNot(Ability ability) {
        return Optional.of("it has no commands");
    }

    @Override
    public void kill(NodeId node) {}

    @Override
    public void start(NodeId node) {}

    @Override
    public void pause(NodeId node) {}

    @Override
    public void resume(NodeId node) {}

    @Override
    public void cut(Link link) {}

    @Override
    public void open(Link link) {}

    @Override
    public boolean reaches(Link link, Duration timeout) {
        return true;
    }

    @Override
    public State state(NodeId node) {
        return State.RUNNING;
    }
}
