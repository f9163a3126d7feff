package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// A fault of another jar: it isolates the first node for incoming messages, and then kills it. It needs only its line in
/// `META-INF/services`; the tests of all clusters that have its controls use every fault.
public record ToyFault() implements Fault {
    @Override
    public String kind() {
        return "toy";
    }

    @Override
    public String variant() {
        return "deaf-then-dead";
    }

    @Override
    public Set<Control> needs() {
        return Set.of(Control.CUT, Control.KILL);
    }

    @Override
    public Optional<Course> aim(
            List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random) {
        NodeId first = nodes.getFirst();
        Set<Link> toIt =
                nodes.stream()
                        .filter(node -> !node.equals(first))
                        .map(node -> new Link(node, first))
                        .collect(Collectors.toSet());
        return toIt.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Course(
                                List.of(
                                        new Course.Step(
                                                0, 60, new Injection.Cut(new TreeSet<>(toIt))),
                                        new Course.Step(
                                                60, 100, new Injection.Killed(List.of(first))))));
    }

    @Override
    public Lasting lasting() {
        return new Lasting(500, 1_000);
    }
}
