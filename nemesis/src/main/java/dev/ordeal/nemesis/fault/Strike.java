package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One planned fault: what, when (nanoseconds since the load began), for how long, and the seed that chooses its nodes.
///
/// @param course the injections, if the nodes are chosen already, as in a shrunk plan; null: they are chosen when it strikes
/// @param moment for which it waits after `atNanos`, for a second at most, to hit the node that reaches it; null: none
/// @param trigger for which it waits after `atNanos`, as long as the load lasts, to hit the node that reaches it; null: none
/// @param primary if another node has this role when the strike begins, the two nodes swap places in the strike; null: it aims by name
public record Strike(
        int id,
        long atNanos,
        long durationNanos,
        Fault fault,
        long choice,
        @Nullable Course course,
        @Nullable Moment moment,
        @Nullable Trigger trigger,
        @Nullable Primary primary) {
    static final long DAY_NANOS = 86_400_000_000_000L;

    public Strike {
        if (id < 0
                || atNanos < 0
                || atNanos > DAY_NANOS
                || durationNanos <= 0
                || durationNanos > DAY_NANOS) {
            throw new IllegalArgumentException(
                    "strike %s cannot begin at %s ns and last %s ns: a run lasts a day at most"
                            .formatted(id, atNanos, durationNanos));
        }
    }

    /// A strike without a trigger.
    public Strike(
            int id,
            long atNanos,
            long durationNanos,
            Fault fault,
            long choice,
            @Nullable Course course,
            @Nullable Moment moment) {
        this(id, atNanos, durationNanos, fault, choice, course, moment, null, null);
    }

    /// A strike that chooses its nodes when it begins.
    public Strike(int id, long atNanos, long durationNanos, Fault fault, long choice) {
        this(id, atNanos, durationNanos, fault, choice, null, null);
    }

    public Strike numbered(int number) {
        return new Strike(
                number, atNanos, durationNanos, fault, choice, course, moment, trigger, primary);
    }

    /// The same strike, which waits for this moment; null: for none.
    public Strike at(@Nullable Moment other) {
        return new Strike(
                id, atNanos, durationNanos, fault, choice, course, other, trigger, primary);
    }

    public Strike triggeredBy(@Nullable Trigger event) {
        return new Strike(id, atNanos, durationNanos, fault, choice, course, null, event, primary);
    }

    /// The same strike, aimed by this role; null: by name.
    public Strike following(@Nullable Primary role) {
        return new Strike(id, atNanos, durationNanos, fault, choice, course, moment, trigger, role);
    }

    /// The planned end, in nanoseconds since the load began.
    public long endNanos() {
        return atNanos + durationNanos;
    }

    /// The same strike with the time and the nodes that it hit. A strike that waited for a moment or a trigger waits again, from the same time.
    public Strike resolved(long struckNanos, Course struck) {
        long at = moment == null && trigger == null ? struckNanos : atNanos;
        return new Strike(id, at, durationNanos, fault, choice, struck, moment, trigger, primary);
    }

    public Strike open() {
        return new Strike(
                id, atNanos, durationNanos, fault, choice, null, moment, trigger, primary);
    }

    public Strike lasting(long nanos) {
        return new Strike(id, atNanos, nanos, fault, choice, course, moment, trigger, primary);
    }

    public Strike beginningAt(long nanos) {
        return new Strike(
                id, nanos, durationNanos, fault, choice, course, moment, trigger, primary);
    }

    public Strike withFault(Fault other) {
        return new Strike(
                id, atNanos, durationNanos, other, choice, course, moment, trigger, primary);
    }

    public Strike withChoice(long seed) {
        return new Strike(
                id, atNanos, durationNanos, fault, seed, course, moment, trigger, primary);
    }

    /// Returns the steps and victims that its seed selects for these nodes and this leader; empty if the fault cannot hit them.
    public Optional<Course> drawCourse(List<NodeId> nodes, Optional<NodeId> leader) {
        return fault.drawCourse(nodes, leader, choice);
    }

    /// Returns its course if it has one. Otherwise it draws one that hits this node, or any course if the fault cannot hit that node.
    public Optional<Course> drawCourseAt(NodeId node, List<NodeId> nodes) {
        if (course != null) {
            return Optional.of(course);
        }
        Supplier<Stream<Course>> draws =
                () -> Course.drawMany(fault, nodes, Optional.of(node), choice);
        return draws.get()
                .filter(drawn ->
                        drawn.steps().stream().allMatch(step -> step.injection().centresOn(node)))
                .findFirst()
                .or(() -> draws.get().reduce((earlier, last) -> last));
    }

    /// Returns this strike with its random choices [fixed so that it hits a node][#drawCourseAt]; unchanged if its fault is impossible among
    /// these nodes.
    public Strike aimAt(NodeId node, List<NodeId> nodes) {
        return drawCourseAt(node, nodes).map(drawn -> resolved(atNanos, drawn)).orElse(this);
    }

    /// Returns a copy with the first seed that hits `node` whichever other node leads, or this strike if no seed does.
    /// Unlike [#aimAt], it does not fix the victim, so a fault for followers still spares `node` if that has become the leader.
    public Strike reseedToTarget(NodeId node, List<NodeId> nodes, LongStream seeds) {
        return seeds.mapToObj(this::withChoice)
                .filter(seeded ->
                        nodes.stream()
                                .filter(leader -> !leader.equals(node))
                                .allMatch(leader -> seeded.wouldTarget(node, nodes, leader)))
                .findFirst()
                .orElse(this);
    }

    private boolean wouldTarget(NodeId node, List<NodeId> nodes, NodeId leader) {
        return drawCourse(nodes, Optional.of(leader))
                .map(drawn -> drawn.steps().getFirst().injection())
                .filter(first ->
                        first instanceof Injection.Steps steps
                                ? steps.targets().contains(node)
                                : first.centresOn(node))
                .isPresent();
    }
}
