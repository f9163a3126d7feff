package com.example;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A fault of another jar.
public final class Doze implements Fault {
    @Override
    public String kind() {
        return "doze";
    }

    @Override
    public String variant() {
        return "first";
    }

    @Override
    public Set<Control> needs() {
        return Set.of(Control.PAUSE);
    }

    @Override
    public Optional<Course> aim(
            List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random) {
        return Optional.of(Course.of(new Injection.Paused(List.of(nodes.getFirst()))));
    }

    @Override
    public Lasting lasting() {
        return new Lasting(200, 400);
    }
}
