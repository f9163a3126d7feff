package dev.ordeal.systems.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Settings;
import org.jspecify.annotations.Nullable;

/// One process of a member, as its rules see it: the core, and what the core was after its step before.
final class Server {
    /// The ticks by which a server may be early or late, because messages and ticks alternate.
    static final int LATE = 1;

    final NodeId node;
    final dev.ordeal.node.raft.NodeId self;
    final Raft core;
    final Settings settings;

    /// What it found on its disk.
    final Persisted found;

    private final Invariants invariants;

    /// The term of the message that it processes in this step; less than any term if it processes none.
    long heardTerm;

    // After the step before.
    Role role = Role.FOLLOWER;
    long term;
    dev.ordeal.node.raft.@Nullable NodeId leader;
    long base;
    long lastIndex;
    long commit;
    Membership members;

    /// The members of which it is known whether the server is a voter.
    private Membership looked = Membership.NONE;

    private boolean isVoter;

    Server(Invariants invariants, Settings settings, NodeId node, Raft core, Persisted found) {
        this.invariants = invariants;
        this.settings = settings;
        this.node = node;
        this.self = Members.raftId(node);
        this.core = core;
        this.found = found;
        Position last = found.last();
        this.term = found.term();
        this.base = found.snapshot().last().index();
        this.lastIndex = last.index();
        this.commit = base;
        this.members = core.members();
    }

    boolean leads() {
        return core.role() == Role.LEADER;
    }

    /// Whether it led the same term before the step, too.
    boolean leadsOn() {
        return leads() && role == Role.LEADER && term == core.term();
    }

    /// Whether it has committed an entry of its own term.
    boolean hasCommittedOwn() {
        return Ruler.term(core.log(), core.commitIndex()) == core.term();
    }

    /// Whether its newest configuration is committed.
    boolean isSettled() {
        return core.configuration().entry().index() <= core.commitIndex();
    }

    void begins(Event event) {
        heardTerm = event instanceof Event.Receive(var from, var message) ? message.term() : -1;
    }

    /// Ends a step.
    void stepped() {
        role = core.role();
        term = core.term();
        leader = core.leader().orElse(null);
        base = core.log().base().index();
        lastIndex = core.log().lastIndex();
        commit = core.commitIndex();
        members = core.members();
    }

    void broken(String rule, String sentence) {
        invariants.broken(rule, sentence, node);
    }

    boolean isVoter() {
        if (!core.members().equals(looked)) {
            isVoter = Ruler.isVoter(core.members(), self);
        }
        looked = core.members();
        return isVoter;
    }
}
