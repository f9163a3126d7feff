package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Settings;
import java.util.ArrayList;
import java.util.List;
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

    /// A change of the members that a leader has begun.
    record Change(Membership before, Membership after, long index) {}

    /// Those of this step. A leader that is the only voter commits at once, so that one step can add a server and remove it again.
    List<Change> changes = List.of();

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

    void begins(Event event, Effect[] effects) {
        changes = leads() && core.log().lastIndex() != lastIndex ? changes(effects) : List.of();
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

    private List<Change> changes(Effect[] effects) {
        List<Change> begun = new ArrayList<>(0);
        for (Effect effect : effects) {
            if (effect instanceof Effect.StoreEntries store) {
                for (Entry entry : store.entries()) {
                    if (entry.kind() == Entry.Kind.CONFIGURATION) {
                        Membership before = begun.isEmpty() ? members : begun.getLast().after();
                        begun.add(
                                new Change(before, Membership.of(entry.payload()), entry.index()));
                    }
                }
            }
        }
        return begun;
    }
}
