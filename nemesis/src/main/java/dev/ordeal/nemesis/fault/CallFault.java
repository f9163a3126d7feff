package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A fault of the one system call, or of the one place in the code, at which a [Trigger] has stopped a node.
public enum CallFault implements Fault {
    /// The thread gets no processor, while the others of its program go on.
    STARVE("thread"),
    /// The message is held back, and all that follows it on its connection.
    HOLD("message"),
    /// The call returns `EIO`. The node may end then; it is started again when the fault is lifted.
    FAIL("call"),
    /// The thread or goroutine is held at a place in its code, between two system calls, while the others go on.
    PREEMPT("thread");

    private final String variant;

    CallFault(String variant) {
        this.variant = variant;
    }

    @Override
    public String kind() {
        return OwnFault.word(this);
    }

    @Override
    public String variant() {
        return variant;
    }

    @Override
    public Set<Control> needs() {
        return Set.of(this == PREEMPT ? Control.PREEMPT : Control.BREAKPOINT);
    }

    @Override
    public Lasting lasting() {
        return new Lasting(1, 2_000);
    }

    @Override
    public Optional<Course> aim(
            List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random) {
        NodeId node = nodes.get(random.nextInt(nodes.size()));
        return Optional.of(
                Course.of(
                        this == PREEMPT
                                ? new Injection.Preempted(node, random.nextInt(Integer.MAX_VALUE))
                                : new Injection.AtCall(this, node)));
    }
}
