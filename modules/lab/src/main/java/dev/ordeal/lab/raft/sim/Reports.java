package dev.ordeal.lab.raft.sim;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Apply;
import dev.ordeal.node.raft.Effect.CompactLog;
import dev.ordeal.node.raft.Effect.Configured;
import dev.ordeal.node.raft.Effect.Install;
import dev.ordeal.node.raft.Effect.Refused;
import dev.ordeal.node.raft.Effect.RoleChanged;
import dev.ordeal.node.raft.Effect.SaveNeeded;
import dev.ordeal.node.raft.Effect.SaveVote;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Event.Receive;
import dev.ordeal.node.raft.Event.SnapshotTaken;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.NodeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Checks that what changes in a core leaves it: that its driver stores, applies, reports and deletes everything, and writes nothing to
/// the disk for nothing. The rules ask when something happens, not only when the core says so.
final class Reports {
    private final Server server;

    /// Whether it has stored what it needs, and its log has not changed since.
    private boolean waits;

    Reports(Server server) {
        this.server = server;
        this.waits = server.found.needed() > 0;
    }

    void stepped(Event event, Effect[] effects) {
        var core = server.core;
        RoleChanged role = null;
        SaveVote vote = null;
        Configured configured = null;
        CompactLog compacted = null;
        long applied = server.commit;
        boolean installed = false;
        boolean stores = false;
        boolean needs = false;
        for (Effect effect : effects) {
            switch (effect) {
                case RoleChanged changed -> role = changed;
                case SaveVote save -> vote = save;
                case Configured now -> configured = now;
                case CompactLog compact -> compacted = compact;
                case SaveNeeded save -> needs = true;
                case StoreEntries store -> stores = true;
                case Install(var snapshot) -> {
                    applied = snapshot.last().index();
                    installed = true;
                }
                case Refused(long requestId, var leader) -> names(leader);
                case Apply(var entry) -> {
                    follows(applied, entry.index());
                    applied = entry.index();
                }
                default -> {}
            }
        }
        if (applied != core.commitIndex()) {
            server.broken(
                    "what is committed is applied",
                    "%s has committed index %s and applies up to index %s"
                            .formatted(server.node, core.commitIndex(), applied));
        }
        saves(vote);
        reports(role, configured);
        if (event instanceof SnapshotTaken(var taken)) {
            compacts(taken.last().index(), compacted);
        }
        boolean changesLog = stores || installed;
        if (needs && waits && !changesLog) {
            server.broken(
                    "a node does nothing on its disk in vain",
                    "%s waits for its log, and stores once more how much of it it needs"
                            .formatted(server.node));
        }
        waits = (waits || needs) && !changesLog;
        if (stores
                && event instanceof Receive(var from, AppendEntries append)
                && append.entries().isEmpty()) {
            server.broken(
                    "a node does nothing on its disk in vain",
                    "%s gets a heartbeat of %s and changes its log".formatted(server.node, from));
        }
    }

    /// Clients ask the leader next that a refusal names.
    private void names(@Nullable NodeId leader) {
        var known = server.core.leader().orElse(null);
        if (!Objects.equals(leader, known)) {
            server.broken(
                    "a refusal names the leader",
                    "%s refuses a request, names %s as the leader, and knows of %s"
                            .formatted(server.node, leader, known));
        }
    }

    private void follows(long before, long index) {
        if (index != before + 1) {
            server.broken(
                    "what is committed is applied",
                    "%s applies index %s after index %s".formatted(server.node, index, before));
        }
    }

    /// §5.1, Figure 2: the term is stored before anything that depends on it.
    private void saves(@Nullable SaveVote vote) {
        long term = server.core.term();
        if (term != server.term && (vote == null || vote.term() != term)) {
            server.broken(
                    "a new term is stored",
                    "%s goes from term %s to term %s and stores %s"
                            .formatted(
                                    server.node,
                                    server.term,
                                    term,
                                    vote == null ? "nothing" : "term " + vote.term()));
        }
    }

    /// Clients find the leader, and members each other, by what a node reports.
    private void reports(@Nullable RoleChanged role, @Nullable Configured configured) {
        var core = server.core;
        var leader = core.leader().orElse(null);
        boolean changes =
                core.role() != server.role
                        || core.term() != server.term
                        || !Objects.equals(leader, server.leader);
        if (changes
                && (role == null
                        || role.role() != core.role()
                        || role.term() != core.term()
                        || !Objects.equals(role.leader(), leader))) {
            server.broken(
                    "a node reports what it is",
                    "%s is %s in term %s under %s and reports %s"
                            .formatted(server.node, core.role(), core.term(), leader, role));
        }
        if (!core.members().equals(server.members)
                && (configured == null || !configured.members().equals(core.members()))) {
            server.broken(
                    "a node reports its members",
                    "%s uses the members %s at %s and reports %s"
                            .formatted(
                                    server.node,
                                    core.members(),
                                    core.members().addresses(),
                                    configured));
        }
    }

    /// §7: when a snapshot is durable, the log before it goes, in memory and on the disk.
    private void compacts(long last, @Nullable CompactLog compacted) {
        long base = server.core.log().base().index();
        // A leader's newer snapshot may have replaced the log meanwhile.
        if (server.base < last && (base < last || compacted == null)) {
            server.broken(
                    "a snapshot replaces the log before it",
                    "%s has a snapshot up to index %s, and its log begins behind index %s; %s"
                            .formatted(
                                    server.node,
                                    last,
                                    base,
                                    compacted == null
                                            ? "it deletes nothing"
                                            : "it deletes up to " + compacted.last()));
        }
    }
}
