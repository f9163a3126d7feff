package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Event.Receive;
import dev.ordeal.node.raft.Event.Tick;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message.AppendAccepted;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.InstallSnapshot;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Checks what a leader must do at once: announce itself, send new entries in messages that are as large as they may be, commit what a
/// majority stores, make voters of learners that have the log, tell removed servers, and lead on as long as a majority answers.
/// [CoreInvariants] and [Duties] have the other halves.
final class Leading {
    /// So many heartbeats of a leader take more time than a message and its answer ever do.
    private static final int MANY_HEARTBEATS = 40;

    private final Server server;
    private final Followers followers;

    /// The servers that it has removed, with the tick at which the removal was committed.
    private final Map<NodeId, Long> removed = new HashMap<>();

    private static final long UNCOMMITTED = -1;

    /// The indexes of the entries that removed them. The next change may begin in the step that commits one.
    private final Map<NodeId, Long> removals = new HashMap<>();

    /// The ticks at which it last sent something to each removed server.
    private final Map<NodeId, Long> told = new HashMap<>();

    /// The heartbeats that each learner has answered with the whole log.
    private final Map<NodeId, Whole> whole = new HashMap<>();

    private record Whole(long tick, int answers) {}

    Leading(Server server, Followers followers) {
        this.server = server;
        this.followers = followers;
    }

    void stepped(Event event, Effect[] effects) {
        if (server.leadsOn()) {
            goesOn(event, effects);
        } else if (server.leads()) {
            removed.clear();
            told.clear();
            whole.clear();
            announcesItself(effects);
        } else if (server.role == Role.LEADER && server.term == server.core.term()) {
            stepsDown();
        }
    }

    private void goesOn(Event event, Effect[] effects) {
        follows();
        for (Effect effect : effects) {
            if (effect instanceof Send(var to, AppendEntries append)) {
                tells(to);
                if (!append.entries().isEmpty()) {
                    fills(to, append, effects);
                }
            } else if (effect instanceof Send(var to, InstallSnapshot chunk)) {
                tells(to);
                fills(to, chunk);
            }
        }
        switch (event) {
            case Receive(var from, AppendAccepted answer) -> {
                if (followers.hasNews()) {
                    commits(answer.match());
                    promotes(from, answer);
                }
            }
            case Event.Propose proposed -> {
                sendsAtOnce(effects);
                commits(server.core.log().lastIndex());
            }
            case Tick tick -> removed.forEach(this::reaches);
            default -> {}
        }
    }

    /// §5.2, §8: a new leader tells all others at once that it leads, with a first entry of its own. Without that entry, nothing of earlier
    /// terms is committed.
    private void announcesItself(Effect[] effects) {
        var core = server.core;
        boolean appends =
                Stream.of(effects)
                        .anyMatch(effect ->
                                effect instanceof StoreEntries store
                                        && !store.entries().isEmpty()
                                        && store.entries().getFirst().term() == core.term()
                                        && store.entries().getFirst().kind() == Entry.Kind.NOOP);
        if (!appends) {
            server.broken(
                    "a new leader begins with an entry of its own",
                    "%s leads term %s and stores no first entry"
                            .formatted(server.node, core.term()));
        }
        for (NodeId voter : core.members().voters()) {
            if (!voter.equals(server.self)
                    && Stream.of(effects)
                            .noneMatch(effect ->
                                    effect instanceof Send(var to, AppendEntries append)
                                            && to.equals(voter))) {
                server.broken(
                        "a new leader announces itself",
                        "%s leads term %s of %s and sends nothing to %s"
                                .formatted(server.node, core.term(), core.members(), voter));
            }
        }
    }

    /// Thesis §6.2, §4.2.2: a leader steps down within its term only if no majority answers, or when its own removal is committed.
    private void stepsDown() {
        var core = server.core;
        boolean isRemoved = !Ruler.isVoter(core.members(), server.self) && server.isSettled();
        int most = server.settings.electionTicksMax() - Server.LATE;
        if (!isRemoved && followers.answerWithin(most)) {
            server.broken(
                    "a leader that a majority answers leads on",
                    "%s gives up term %s, in which a majority of %s has answered it within the last %s ticks"
                            .formatted(server.node, core.term(), core.members(), most));
        }
    }

    /// §5.3, §5.4.2: an entry of the leader's term is committed as soon as a majority stores it.
    private void commits(long stored) {
        var core = server.core;
        if (stored <= core.commitIndex() || !followers.store(core.commitIndex() + 1)) {
            return;
        }
        for (NodeId voter : core.members().voters()) {
            long match = Math.min(followers.match(voter), core.log().lastIndex());
            if (match > core.commitIndex()
                    && followers.store(match)
                    && Ruler.term(core.log(), match) == core.term()) {
                server.broken(
                        "what a majority stores is committed",
                        "%s leads term %s of %s, a majority has confirmed index %s, and it has committed only index %s"
                                .formatted(
                                        server.node,
                                        core.term(),
                                        core.members(),
                                        match,
                                        core.commitIndex()));
            }
        }
    }

    /// Thesis §10.2.1: a follower that has confirmed everything gets new entries at once, and not with the next heartbeat.
    private void sendsAtOnce(Effect[] effects) {
        if (server.core.log().lastIndex() == server.lastIndex) {
            return;
        }
        for (NodeId voter : server.members.voters()) {
            if (!voter.equals(server.self)
                    && followers.match(voter) == server.lastIndex
                    && !sendsEntries(effects, voter)) {
                server.broken(
                        "new entries are sent at once",
                        "%s leads term %s, appends entries after index %s, and sends none to %s, which has everything before"
                                .formatted(
                                        server.node, server.core.term(), server.lastIndex, voter));
            }
        }
    }

    private static boolean sendsEntries(Effect[] effects, NodeId voter) {
        for (Effect effect : effects) {
            if (effect instanceof Send(var to, AppendEntries append)
                    && !append.entries().isEmpty()
                    && to.equals(voter)) {
                return true;
            }
        }
        return false;
    }

    /// Thesis §10.2.2: a message takes as many entries as fit. [Duties] checks that it takes no more.
    private void fills(NodeId to, AppendEntries append, Effect[] effects) {
        long end = append.previous().index() + append.entries().size();
        if (end == server.core.log().lastIndex() || end == server.lastIndex) {
            return;
        }
        long bytes = 0;
        for (Entry entry : append.entries()) {
            bytes += Ruler.bytes(entry);
        }
        // One step may append twice.
        if (bytes < server.settings.messageBytes()
                && Stream.of(effects)
                        .noneMatch(effect ->
                                effect instanceof StoreEntries store
                                        && store.afterIndex() + store.entries().size() == end)) {
            server.broken(
                    "messages take what fits",
                    "%s leads term %s and sends %s entries up to index %s with %s bytes, though %s bytes fit and its log ends at index %s"
                            .formatted(
                                    server.node,
                                    append.term(),
                                    to,
                                    end,
                                    bytes,
                                    server.settings.messageBytes(),
                                    server.core.log().lastIndex()));
        }
    }

    private void fills(NodeId to, InstallSnapshot chunk) {
        int bytes = chunk.data().length();
        int most = server.settings.messageBytes();
        if (bytes > most || (bytes < most && !chunk.done())) {
            server.broken(
                    bytes > most ? "messages keep to their size" : "messages take what fits",
                    "%s leads term %s and sends %s %s bytes of a snapshot in a message for %s"
                            .formatted(server.node, chunk.term(), to, bytes, most));
        }
        var snapshot = server.core.snapshot();
        if (chunk.last().equals(snapshot.last())
                && chunk.done() != (chunk.offset() + bytes == snapshot.state().length())) {
            server.broken(
                    "a snapshot is sent to its end",
                    "%s sends %s bytes %s to %s of a snapshot with %s, which %s the last ones"
                            .formatted(
                                    server.node,
                                    to,
                                    chunk.offset(),
                                    chunk.offset() + bytes,
                                    snapshot.state().length(),
                                    chunk.done() ? "it calls" : "it does not call"));
        }
    }

    /// Thesis §4.2.1: a learner that keeps up becomes a voter. [CoreInvariants] checks that no other one does.
    private void promotes(NodeId from, AppendAccepted answer) {
        var core = server.core;
        Membership members = core.members();
        boolean hasLearners = members.addresses().size() > members.voters().size();
        if (!hasLearners && whole.isEmpty()) {
            return;
        }
        boolean isLearner = members.addresses().containsKey(from) && !Ruler.isVoter(members, from);
        if (!isLearner) {
            whole.remove(from);
            return;
        }
        if (answer.match() < core.log().lastIndex()
                || !server.isSettled()
                || !server.hasCommittedOwn()) {
            return;
        }
        long tick = followers.ticks();
        Whole before = whole.getOrDefault(from, new Whole(Long.MIN_VALUE / 2, 0));
        if (tick - before.tick < server.settings.heartbeatTicks()) {
            return;
        }
        Whole now = new Whole(tick, before.answers + 1);
        whole.put(from, now);
        if (now.answers >= MANY_HEARTBEATS) {
            server.broken(
                    "a learner that has the log becomes a voter",
                    "%s leads term %s of %s, and %s has answered %s of its heartbeats with the whole log"
                            .formatted(server.node, core.term(), members, from, now.answers));
        }
    }

    // --- Removed servers

    private void follows() {
        for (Server.Change change : server.changes) {
            Set<NodeId> staying = change.after().addresses().keySet();
            for (NodeId member : change.before().addresses().keySet()) {
                if (!staying.contains(member) && !member.equals(server.self)) {
                    removed.put(member, UNCOMMITTED);
                    removals.put(member, change.index());
                    told.put(member, followers.ticks());
                }
            }
            removed.keySet().removeAll(staying);
        }
        if (!removed.isEmpty()) {
            long commit = server.core.commitIndex();
            removed.replaceAll((node, tick) ->
                    tick == UNCOMMITTED && removals.getOrDefault(node, 0L) <= commit
                            ? (Long) followers.ticks()
                            : tick);
        }
    }

    private void tells(NodeId to) {
        if (removed.isEmpty() || !removed.containsKey(to)) {
            return;
        }
        told.put(to, followers.ticks());
        long since = Objects.requireNonNull(removed.get(to));
        long passed = followers.ticks() - since;
        if (since != UNCOMMITTED && passed > server.settings.electionTicksMax() + Server.LATE) {
            server.broken(
                    "a leader forgets removed servers",
                    "%s leads term %s of %s and still sends to %s, %s ticks after the commit of its removal"
                            .formatted(
                                    server.node,
                                    server.core.term(),
                                    server.core.members(),
                                    to,
                                    passed));
        }
    }

    /// Thesis §4.2.3: a removed server that does not hear of it stands, and disturbs the others. So it gets messages until an election
    /// time-out after the commit of its removal.
    private void reaches(NodeId node, long since) {
        long now = followers.ticks();
        long silent = now - told.getOrDefault(node, now);
        boolean isOver =
                since != UNCOMMITTED
                        && now - since >= server.settings.electionTicksMax() - Server.LATE;
        if (!isOver && silent > server.settings.heartbeatTicks() + Server.LATE) {
            server.broken(
                    "removed servers hear of it",
                    "%s leads term %s, removes %s, and has sent it nothing for %s ticks"
                            .formatted(server.node, server.core.term(), node, silent));
        }
    }
}
