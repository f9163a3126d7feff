package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Message.AppendAccepted;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.AppendRefused;
import dev.ordeal.node.raft.Message.InstallSnapshot;
import dev.ordeal.node.raft.Message.SnapshotReceived;
import dev.ordeal.node.raft.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What a leader has heard from the others in its term, counted again for the rules about leaders. What a server answered before it was
/// removed and added again does not count, because it may have lost its disk since.
final class Followers {
    /// No server has answered this round.
    private static final long NEVER = -1;

    private final Server server;
    private long ticks;

    /// The tick at which its leadership began.
    private long began;

    /// The newest read round that it has sent.
    private long asked;

    private final Map<NodeId, Heard> heard = new HashMap<>();

    /// What is known of the other voters in the configuration `counted`, so that counting them needs no names.
    private Heard[] others = {};

    private boolean countsItself;
    private int voters;
    private Membership counted = Membership.NONE;

    /// Whether the last step brought an answer that counts.
    private boolean hasNews;

    private static final class Heard {
        /// Only answers to later read rounds count.
        private final long since;

        private long match;
        private long round = NEVER;
        private long tick;

        Heard(long since, long tick) {
            this.since = since;
            this.tick = tick;
        }
    }

    Followers(Server server) {
        this.server = server;
    }

    /// Call it before the rules that ask this object.
    void stepped(Event event, Effect[] effects) {
        hasNews = false;
        if (event instanceof Event.Tick(int passed)) {
            ticks += passed;
        }
        if (!server.leads()) {
            return;
        }
        if (!server.leadsOn()) {
            began = ticks;
            asked = NEVER;
            heard.clear();
            counted = Membership.NONE;
        } else if (event instanceof Event.Receive(var from, var message)) {
            hasNews = answered(from, message);
        }
        sent(effects);
    }

    long ticks() {
        return ticks;
    }

    private Heard of(NodeId node) {
        Heard known = heard.get(node);
        if (known == null) {
            known = new Heard(NEVER, began);
            heard.put(node, known);
        }
        return known;
    }

    private boolean answered(NodeId from, Message message) {
        long round =
                switch (message) {
                    case AppendAccepted answer -> answer.round();
                    case AppendRefused answer -> answer.round();
                    case SnapshotReceived answer -> answer.round();
                    default -> NEVER;
                };
        if (round == NEVER || server.heardTerm != server.core.term()) {
            return false;
        }
        // A server that was removed does not count.
        if (!server.members.addresses().containsKey(from)) {
            return false;
        }
        Heard known = of(from);
        if (round <= known.since) {
            return false;
        }
        known.round = Math.max(known.round, round);
        known.tick = ticks;
        if (message instanceof AppendAccepted accepted) {
            known.match = Math.max(known.match, accepted.match());
        }
        return true;
    }

    private void sent(Effect[] effects) {
        for (Server.Change change : server.changes) {
            for (NodeId member : change.after().addresses().keySet()) {
                if (!change.before().addresses().containsKey(member)) {
                    heard.put(member, new Heard(asked, began));
                }
            }
            counted = Membership.NONE;
        }
        for (Effect effect : effects) {
            if (effect instanceof Send(var to, AppendEntries append)) {
                asked = Math.max(asked, append.round());
            } else if (effect instanceof Send(var to, InstallSnapshot chunk)) {
                asked = Math.max(asked, chunk.round());
            }
        }
    }

    /// Whether the last step brought an answer that counts.
    boolean hasNews() {
        return hasNews;
    }

    /// The newest read round that it has sent.
    long asked() {
        return asked;
    }

    /// The index up to which this server has confirmed the leader's log.
    long match(NodeId node) {
        return node.equals(server.self) ? server.core.log().lastIndex() : of(node).match;
    }

    /// Whether a majority has answered this read round, or a later one.
    boolean haveAnswered(long round) {
        int answering = itself();
        for (Heard other : others) {
            answering += other.round >= round ? 1 : 0;
        }
        return 2 * answering > voters;
    }

    /// Whether a majority has answered within the last ticks.
    boolean answerWithin(int last) {
        int answering = itself();
        for (Heard other : others) {
            answering += ticks - other.tick < last ? 1 : 0;
        }
        return 2 * answering > voters;
    }

    /// Whether a majority stores the leader's log up to this index, which the leader has.
    boolean store(long index) {
        int storing = itself();
        for (Heard other : others) {
            storing += other.match >= index ? 1 : 0;
        }
        return 2 * storing > voters;
    }

    /// Counts the voters of the configuration in force, and returns 1 if the leader is one of them.
    private int itself() {
        Membership inForce = server.core.members();
        if (!inForce.equals(counted)) {
            List<Heard> heardOf = new ArrayList<>();
            for (NodeId voter : inForce.voters()) {
                if (!voter.equals(server.self)) {
                    heardOf.add(of(voter));
                }
            }
            voters = inForce.voters().size();
            countsItself = heardOf.size() < voters;
            others = heardOf.toArray(Heard[]::new);
            counted = inForce;
        }
        return countsItself ? 1 : 0;
    }
}
