package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The injections of one strike, in the order in which they begin. Most faults are one that lasts as long as the strike.
public record Course(List<Step> steps) {
    private static final int DRAWS_PER_NODE = 20;

    /// An injection, and the part of the strike's duration in which it is in force, in percent.
    public record Step(int from, int to, Injection injection) {
        public Step {
            if (from < 0 || from >= to || to > 100) {
                throw new IllegalArgumentException("a step from " + from + " % to " + to + " %");
            }
        }

        /// Whether it is in force during the whole strike.
        public boolean spansStrike() {
            return from == 0 && to == 100;
        }
    }

    public Course {
        steps = List.copyOf(steps);
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("a course without steps");
        }
        for (int i = 1; i < steps.size(); i++) {
            if (steps.get(i).from() < steps.get(i - 1).from()) {
                throw new IllegalArgumentException(
                        "steps are not in the order of their beginnings");
            }
        }
    }

    /// Lazily draws random ways in which a fault can play out. There are enough that each node is almost surely hit by one of them.
    public static Stream<Course> drawMany(
            Fault fault, List<NodeId> nodes, Optional<NodeId> leader, long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        return Stream.generate(() -> fault.aim(nodes, leader, random))
                .limit((long) DRAWS_PER_NODE * nodes.size())
                .flatMap(Optional::stream);
    }

    public static Course of(Injection injection) {
        return new Course(List.of(new Step(0, 100, injection)));
    }

    /// The nodes that a step hits by name.
    public SortedSet<NodeId> nodes() {
        SortedSet<NodeId> nodes = new TreeSet<>();
        steps.forEach(step -> nodes.addAll(step.injection().nodes()));
        return nodes;
    }

    /// The nodes that a step affects, by name or by one of their links.
    public SortedSet<NodeId> touched() {
        SortedSet<NodeId> touched = new TreeSet<>();
        steps.forEach(step -> touched.addAll(step.injection().touched()));
        return touched;
    }
}
