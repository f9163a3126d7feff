package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.node.machine.MachineState;
import dev.ordeal.node.member.Member;
import dev.ordeal.node.member.SessionLimits;
import java.util.function.LongSupplier;

/// Counts now and then what a process holds in memory, because that takes time: after some hundred applied entries, and after some
/// minutes in which little or nothing happened.
final class Weighing {
    private static final int ENTRIES = 500;
    private static final int STEPS = 20_000;

    private final Invariants invariants;
    private final NodeId node;
    private final SessionLimits limits;
    private final LongSupplier applied;
    private final LongSupplier logged;

    private long nextIndex = ENTRIES;
    private int steps;

    /// @param applied the last index that the node has applied
    /// @param logged the number of entries in its log
    Weighing(
            Invariants invariants,
            NodeId node,
            SessionLimits limits,
            LongSupplier applied,
            LongSupplier logged) {
        this.invariants = invariants;
        this.node = node;
        this.limits = limits;
        this.applied = applied;
        this.logged = logged;
    }

    /// Observes the end of a step.
    void stepped(Member member) {
        steps++;
        if (steps >= STEPS || applied.getAsLong() >= nextIndex) {
            steps = 0;
            nextIndex = applied.getAsLong() + ENTRIES;
            weigh(member, member.state(), member.openRequests());
        }
    }

    /// @param holder the object of the service that holds all others
    void weigh(Object holder, MachineState state, int openRequests) {
        int sessions = state.sessions().size();
        if (sessions > limits.most()) {
            broken("%s sessions, and it may remember %s".formatted(sessions, limits.most()));
        }
        Footprint.excess(holder, Footprint.parts(state) + logged.getAsLong() + openRequests)
                .ifPresent(this::broken);
    }

    private void broken(String what) {
        invariants.broken("a node forgets what is over", node + " holds: " + what, node);
    }
}
