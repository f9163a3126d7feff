package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Asks a node for work that its operator does now and then, such as a compaction.
///
/// @param variant the name that the system has for it
public record Chore(String variant) implements Fault {
    static final String KIND = "chore";

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Control> needs() {
        return Set.of(Control.CHORE);
    }

    @Override
    public boolean isBackground() {
        return true;
    }

    @Override
    public Lasting lasting() {
        return new Lasting(100, 1_000);
    }

    @Override
    public Optional<Course> aim(
            List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random) {
        return Optional.of(
                Course.of(
                        new Injection.Maintained(
                                variant, nodes.get(random.nextInt(nodes.size())))));
    }
}
