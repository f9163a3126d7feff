package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.SaveVote;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Event.Receive;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.InstallSnapshot;
import dev.ordeal.node.raft.Message.PreVote;
import dev.ordeal.node.raft.Message.RequestPreVote;
import dev.ordeal.node.raft.Message.RequestVote;
import dev.ordeal.node.raft.Message.Vote;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Role;
import org.jspecify.annotations.Nullable;

/// Checks that a server refuses votes and pre-votes only for a reason, and grants pre-votes only to servers that could win. Other rules
/// check that it grants votes only if it may. A server that refuses too much is safe, but elections fail that should succeed, and with
/// one that grants too much, elections begin that nobody wins.
final class Voting {
    private final Server server;

    /// Its ticks since it last heard from the leader of its term or voted, or since its start: it does not know what it answered before.
    private long sinceLeader;

    /// Its vote in its term, as it stored it.
    private @Nullable NodeId vote;

    Voting(Server server) {
        this.server = server;
        this.vote = server.found.vote();
    }

    void stepped(Event event, Effect[] effects) {
        if (event instanceof Event.Tick(int passed)) {
            sinceLeader += passed;
            if (effects.length == 0) {
                return;
            }
        }
        for (Effect effect : effects) {
            if (effect instanceof SaveVote(long term, var stored)) {
                vote = stored;
            }
        }
        if (!(event instanceof Receive(var from, Message message))) {
            return;
        }
        if (message instanceof AppendEntries || message instanceof InstallSnapshot) {
            sinceLeader = server.heardTerm == server.core.term() ? 0 : sinceLeader;
        } else if (message instanceof RequestPreVote || message instanceof RequestVote) {
            for (Effect effect : effects) {
                answers(message, effect);
            }
        }
    }

    private void answers(Message message, Effect effect) {
        if (effect instanceof Send(var to, PreVote answer)
                && message instanceof RequestPreVote ask) {
            if (answer.granted()) {
                couldWin(to, ask);
            } else {
                refuses("a pre-vote", to, ask.term(), ask.last(), false);
            }
        } else if (effect instanceof Send(var to, Vote answer)
                && message instanceof RequestVote ask) {
            boolean hasVoted = vote != null && !vote.equals(to) && ask.term() == server.term;
            if (answer.granted()) {
                sinceLeader = 0; // who votes waits for the winner
            } else if (!hasVoted) {
                refuses("its vote", to, ask.term(), ask.last(), ask.transfer());
            }
        }
    }

    /// Thesis §9.6: a pre-vote says that its sender would vote for the candidate.
    private void couldWin(NodeId candidate, RequestPreVote ask) {
        var core = server.core;
        Position last = core.log().last();
        if (ask.term() < core.term() || !Ruler.isUpToDate(ask.last(), last)) {
            server.broken(
                    "pre-votes go to servers that could win",
                    "%s, in term %s with a log that ends at %s, grants a pre-vote to %s, in term %s with a log that ends at %s"
                            .formatted(
                                    server.node,
                                    core.term(),
                                    last,
                                    candidate,
                                    ask.term(),
                                    ask.last()));
        }
    }

    /// Thesis §9.6, §4.2.3, and §5.4.1: what a candidate asks for is refused if its term is over, if its log may lack something, or while
    /// there is a leader.
    private void refuses(
            String what, NodeId candidate, long term, Position theirLast, boolean transfer) {
        var core = server.core;
        Position last = core.log().last();
        boolean leaderCounts = what.startsWith("a pre") || (server.settings.leases() && !transfer);
        boolean hearsLeader =
                leaderCounts
                        && (core.role() == Role.LEADER
                                || sinceLeader < server.settings.electionTicksMin() + Server.LATE);
        if (term >= core.term() && Ruler.isUpToDate(theirLast, last) && !hearsLeader) {
            server.broken(
                    "votes are refused only for a reason",
                    "%s refuses %s %s in term %s: it is in term %s, their logs end at %s and %s, and it heard from a leader or voted %s ticks ago"
                            .formatted(
                                    server.node,
                                    candidate,
                                    what,
                                    term,
                                    core.term(),
                                    last,
                                    theirLast,
                                    sinceLeader));
        }
    }
}
