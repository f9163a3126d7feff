package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.SaveVote;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Message.AppendAccepted;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.AppendRefused;
import dev.ordeal.node.raft.Message.PreVote;
import dev.ordeal.node.raft.Message.RequestPreVote;
import dev.ordeal.node.raft.Message.RequestVote;
import dev.ordeal.node.raft.Message.SnapshotReceived;
import dev.ordeal.node.raft.Message.TimeoutNow;
import dev.ordeal.node.raft.Message.Vote;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Raft;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Settings;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Checks when a server starts an election: after a time-out, with the pre-votes of a quorum, or at once when its leader asks. A
/// server that breaks these rules is safe, but it deposes leaders for nothing.
///
/// One object observes one process.
final class Candidacy {
    private final Invariants invariants;
    private final Settings settings;
    private final dev.ordeal.nemesis.NodeId node;
    private final NodeId self;
    private final Raft core;

    /// The newest term in which each candidate has the pre-vote of each voter. All processes share it.
    private final Map<NodeId, Map<NodeId, Long>> preVotes;

    /// Its ticks since it last answered its leader.
    private long sinceLeader;

    /// Its ticks since it last answered a leader, gave its vote, or asked for votes.
    private long waited;

    /// Its term after its last step, and the leader that it followed.
    private long term;

    private @Nullable NodeId follows;

    /// The highest commit index of which it has heard. With a shorter log it need not take over.
    private long heardCommit;

    /// The highest commit index of which it has heard before its log reached that for the first time. Until then, the server may have lost
    /// its disk, and with it what it had confirmed.
    private long needed;

    private long lastIndex;

    Candidacy(
            Invariants invariants,
            Settings settings,
            dev.ordeal.nemesis.NodeId node,
            Raft core,
            long needed,
            Map<NodeId, Map<NodeId, Long>> preVotes) {
        this.invariants = invariants;
        this.settings = settings;
        this.node = node;
        this.self = Members.raftId(node);
        this.core = core;
        this.heardCommit = needed;
        this.needed = needed;
        this.lastIndex = core.log().lastIndex();
        this.preVotes = preVotes;
    }

    /// Observes a step of the core, before its effects are carried out.
    void stepped(Event event, Effect[] effects) {
        if (event instanceof Event.Tick(int passed)) {
            sinceLeader += passed;
            waited += passed;
        }
        if (event instanceof Event.Receive(var from, AppendEntries append)
                && append.term() == core.term()) {
            heardCommit = Math.max(heardCommit, append.commit());
            needs(append.commit());
        }
        if (event instanceof Event.Receive(var from, TimeoutNow(long asked))) {
            takesOver(from, asked);
        }
        for (Effect effect : effects) {
            switch (effect) {
                case SaveVote(long newTerm, var vote) -> {
                    if (self.equals(vote)
                            && event instanceof Event.Receive(var from, PreVote last)) {
                        mayWin(newTerm);
                    }
                }
                case Send(var to, var message) -> sends(event, to, message);
                default -> {}
            }
        }
        term = core.term();
        follows = core.role() == Role.FOLLOWER ? core.leader().orElse(null) : null;
        lastIndex = core.log().lastIndex();
    }

    private void needs(long committed) {
        boolean wasComplete = needed > 0 && needed <= lastIndex;
        if (!wasComplete && committed > Math.max(lastIndex, core.log().lastIndex())) {
            needed = Math.max(needed, committed);
        }
    }

    /// A server without its disk could win with the votes of those that lack an entry, too, and its own vote for that entry is lost.
    private void mayStand() {
        if (core.log().lastIndex() < needed) {
            broken(
                    "a server stands with all that it needs",
                    "%s stands in term %s with a log up to index %s, and has heard that index %s is committed before its log was ever complete"
                            .formatted(node, core.term(), core.log().lastIndex(), needed));
        }
    }

    private void sends(Event event, NodeId to, Message message) {
        switch (message) {
            case RequestPreVote request -> {
                mayStand();
                waits(event);
            }
            case RequestVote request -> {
                mayStand();
                waited = 0;
            }
            case Vote answer -> waited = answer.granted() ? 0 : waited;
            case PreVote answer -> {
                if (answer.granted()) {
                    hearsNoLeader(to);
                    preVotes.computeIfAbsent(to, candidate -> new HashMap<>())
                            .merge(self, answer.asked(), Math::max);
                }
            }
            case AppendAccepted answer -> answers(event);
            case AppendRefused answer -> answers(event);
            case SnapshotReceived answer -> answers(event);
            default -> {}
        }
    }

    private void answers(Event event) {
        if (event instanceof Event.Receive(var leader, var message)
                && message.term() == core.term()) {
            sinceLeader = 0;
            waited = 0;
        }
    }

    /// Thesis §3.10: a server that its leader asks to take over starts the election at once. Pre-votes would be refused, because the others
    /// still hear the leader. If the request is late, the server may lack entries that were committed meanwhile.
    private void takesOver(NodeId leader, long asked) {
        if (asked < term && core.term() > term) {
            broken(
                    "a leader hands over only its own term",
                    "%s starts the election of term %s because %s asked it to take over in term %s"
                            .formatted(node, core.term(), leader, asked));
        }
        if (leader.equals(follows)
                && asked == term
                && core.term() == term
                && Ruler.isVoter(core.members(), self)
                && core.log().lastIndex() >= heardCommit) {
            broken(
                    "a server takes over when its leader asks",
                    "%s follows %s in term %s, is asked to take over, and starts no election"
                            .formatted(node, leader, term));
        }
    }

    /// §5.2: a server waits for an election time-out, also after it has voted. Otherwise it disturbs the leader that others elect.
    private void waits(Event event) {
        if (event instanceof Event.Tick && waited > 0 && waited < settings.electionTicksMin()) {
            broken(
                    "elections begin after a time-out",
                    "%s asks for pre-votes in term %s, %s ticks after it last answered a leader, voted or asked for votes; the shortest time-out is %s"
                            .formatted(node, core.term(), waited, settings.electionTicksMin()));
        }
        waited = 0;
    }

    /// Thesis §9.6: a server raises the term only if a quorum has just said that it could win.
    private void mayWin(long newTerm) {
        Map<NodeId, Long> given = preVotes.getOrDefault(self, Map.of());
        if (!Ruler.isQuorum(
                core.members(),
                voter -> voter.equals(self) || given.getOrDefault(voter, -1L) >= newTerm - 1)) {
            broken(
                    "candidates have a quorum's pre-votes",
                    "%s starts the election of term %s of %s; it has last had pre-votes in these terms: %s"
                            .formatted(node, newTerm, core.members(), given));
        }
    }

    /// Thesis §9.6, §4.2.3: whoever hears a leader grants no pre-vote. Otherwise a server that only lost its link to the leader deposes it.
    private void hearsNoLeader(NodeId candidate) {
        boolean leads = core.role() == Role.LEADER;
        boolean hears = core.leader().isPresent() && sinceLeader < settings.electionTicksMin();
        if (leads || hears) {
            broken(
                    "no pre-vote against a leader that is heard",
                    "%s grants %s a pre-vote in term %s, %s"
                            .formatted(
                                    node,
                                    candidate,
                                    core.term(),
                                    leads
                                            ? "which it leads"
                                            : "%s ticks after its last answer to the leader %s"
                                                    .formatted(
                                                            sinceLeader,
                                                            core.leader().orElseThrow())));
        }
    }

    private void broken(String rule, String sentence) {
        invariants.broken(rule, sentence, node);
    }
}
