package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Event.Receive;
import dev.ordeal.node.raft.Event.Tick;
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
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks that a server stands, asks, wins and follows when it must. [Candidacy] checks that it does not stand without a reason.
/// Otherwise nobody leads, although a majority could elect somebody.
final class Elections {
    private final Server server;

    /// Its ticks since anything that resets its election timer.
    private long idle;

    /// The highest commit index of which it has heard. With a shorter log it does not stand.
    private long heardCommit;

    /// The servers that have granted what it has last asked for: pre-votes or votes.
    private final Set<NodeId> granted = new HashSet<>();

    Elections(Server server) {
        this.server = server;
        this.heardCommit = server.found.needed();
    }

    void stepped(Event event, Effect[] effects) {
        boolean hears = false;
        if (event instanceof Receive(var from, var message)) {
            if (server.heardTerm == server.core.term()) {
                follows(from, message);
                hears = isOfLeader(message) || votes(message, effects);
            }
            if (server.role == Role.PRE_CANDIDATE || server.role == Role.CANDIDATE) {
                counts(from, message);
            }
        }
        if (server.core.term() != server.term) {
            beginsTerm();
        }
        asks(event, effects);
        stands(event, hears);
    }

    /// §5.1: whoever hears of a later term follows. §5.2: so does a candidate that hears from the leader of its term.
    ///
    /// @param message of the term in which the server now is
    private void follows(NodeId from, Message message) {
        var core = server.core;
        if (core.term() > server.term && core.role() != Role.FOLLOWER) {
            server.broken(
                    "whoever hears of a later term follows",
                    "%s hears of term %s from %s and is %s in it"
                            .formatted(server.node, core.term(), from, words(core.role())));
        }
        if (isOfLeader(message)
                && (core.role() != Role.FOLLOWER || !from.equals(core.leader().orElse(null)))) {
            server.broken(
                    "servers follow the leader that they hear",
                    "%s hears from %s, the leader of term %s, and is %s of %s"
                            .formatted(
                                    server.node,
                                    from,
                                    core.term(),
                                    words(core.role()),
                                    core.leader().map(NodeId::name).orElse("nobody")));
        }
        if (message instanceof AppendEntries append) {
            heardCommit = Math.max(heardCommit, append.commit());
        }
    }

    private static boolean isOfLeader(Message message) {
        return message instanceof AppendEntries || message instanceof InstallSnapshot;
    }

    /// §5.2: a server that gives its vote waits for the winner. One that refuses it does not, or nobody stands who could win.
    private static boolean votes(Message message, Effect[] effects) {
        if (message instanceof RequestVote) {
            for (Effect effect : effects) {
                if (effect instanceof Send(var to, Vote answer) && answer.granted()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static String words(Role role) {
        return role.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }

    /// §5.2, thesis §9.6: the votes of a quorum make a leader, and its pre-votes a candidate, at once.
    private void counts(NodeId from, Message message) {
        var core = server.core;
        boolean counts =
                switch (message) {
                    case PreVote reply ->
                            server.role == Role.PRE_CANDIDATE
                                    && reply.granted()
                                    && reply.asked() == server.term;
                    case Vote reply ->
                            server.role == Role.CANDIDATE
                                    && reply.granted()
                                    && reply.term() == server.term;
                    default -> false;
                };
        if (!counts) {
            return;
        }
        granted.add(from);
        if (core.role() == server.role
                && core.term() == server.term
                && Ruler.isQuorum(
                        core.members(),
                        voter -> voter.equals(server.self) || granted.contains(voter))) {
            server.broken(
                    "a quorum's votes are enough",
                    "%s is still %s in term %s of %s, with what it asked for granted by %s"
                            .formatted(
                                    server.node,
                                    words(core.role()),
                                    core.term(),
                                    core.members(),
                                    granted));
        }
    }

    /// §5.2: a term begins with a candidate, which adds one to its own.
    private void beginsTerm() {
        var core = server.core;
        boolean begins =
                core.term() == server.term + 1
                        && (core.role() == Role.CANDIDATE || core.role() == Role.LEADER);
        if (server.heardTerm != core.term() && !begins) {
            server.broken(
                    "a term begins with a candidate",
                    "%s was in term %s and is now %s in term %s, of which it has not heard"
                            .formatted(server.node, server.term, words(core.role()), core.term()));
        }
    }

    /// §5.2: a candidate asks all other servers, and says where its log ends (§5.4.1).
    private void asks(Event event, Effect[] effects) {
        var core = server.core;
        boolean stands = core.role() == Role.CANDIDATE && core.term() > server.term;
        boolean prepares =
                core.role() == Role.PRE_CANDIDATE
                        && (server.role != Role.PRE_CANDIDATE
                                || (event instanceof Tick && hasAsked(effects)));
        if (!stands && !prepares) {
            return;
        }
        granted.clear();
        idle = 0;
        List<NodeId> unasked = new ArrayList<>(core.members().voters());
        unasked.remove(server.self);
        for (Effect effect : effects) {
            if (effect instanceof Send(var to, var message)) {
                Position last =
                        switch (message) {
                            case RequestPreVote ask when prepares -> ask.last();
                            case RequestVote ask when stands -> ask.last();
                            default -> null;
                        };
                if (last != null) {
                    unasked.remove(to);
                    tellsItsEnd(to, last);
                }
            }
        }
        if (!unasked.isEmpty()) {
            server.broken(
                    "a candidate asks all voters",
                    "%s is %s in term %s of %s and does not ask %s"
                            .formatted(
                                    server.node,
                                    words(core.role()),
                                    core.term(),
                                    core.members(),
                                    unasked));
        }
    }

    private static boolean hasAsked(Effect[] effects) {
        for (Effect effect : effects) {
            if (effect instanceof Send(var to, var message) && message instanceof RequestPreVote) {
                return true;
            }
        }
        return false;
    }

    private void tellsItsEnd(NodeId voter, Position told) {
        Position last = server.core.log().last();
        if (!told.equals(last)) {
            server.broken(
                    "a candidate says where its log ends",
                    "%s tells %s that its log ends at %s, and it ends at %s"
                            .formatted(server.node, voter, told, last));
        }
    }

    /// §5.2: a voter that hears from no leader for an election time-out stands.
    ///
    /// @param hears whether it has just heard from the leader of its term, or from a candidate
    private void stands(Event event, boolean hears) {
        var core = server.core;
        if (hears || server.role == Role.LEADER || server.leads()) {
            idle = 0;
        } else if (event instanceof Tick(int passed)) {
            boolean mayStand = server.isVoter() && core.log().lastIndex() >= heardCommit;
            idle = mayStand ? idle + passed : 0;
            if (idle > server.settings.electionTicksMax() + Server.LATE) {
                server.broken(
                        "a server that hears no leader stands",
                        "%s is %s in term %s, has heard from no leader and no candidate for %s ticks, and does not stand; the longest time-out is %s"
                                .formatted(
                                        server.node,
                                        words(core.role()),
                                        core.term(),
                                        idle,
                                        server.settings.electionTicksMax()));
            }
        }
    }
}
