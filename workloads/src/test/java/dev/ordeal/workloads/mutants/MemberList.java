package dev.ordeal.workloads.mutants;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.simulated.Host;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.workloads.mutants.Amnesia.Loss;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The voters according to the log of a [RaftNode]. Only they may lead, but a quorum is still one of all nodes.
final class MemberList {
    private final Loss loss;
    private final SortedSet<NodeId> founders = new TreeSet<>();

    /// The additions and removals, by their indexes in the log, from 0.
    private final NavigableMap<Integer, Change> changes = new TreeMap<>();

    MemberList(Host host, Amnesia flaw) {
        this.loss = flaw.loss();
        founders.add(host.id());
        host.peers().forEach(peer -> founders.add(peer.node()));
    }

    void add(int index, Change change) {
        changes.put(index, change);
    }

    void truncate(int length) {
        changes.tailMap(length).clear();
    }

    /// @param compacted how many entries a store with snapshots would no longer have in its log
    void noteRestarted(int compacted) {
        if (loss == Loss.RESTART_LOSES_RECENT_CHANGES) {
            changes.tailMap(compacted).clear();
        } else if (loss == Loss.RESTART_LOSES_COMPACTED_CHANGES) {
            changes.headMap(compacted).clear();
        }
        forget(changes, Loss.RESTART_LOSES_REMOVALS, Loss.RESTART_LOSES_ADDITIONS);
    }

    /// Notes that a snapshot has taken the place of the entries between these indexes.
    void noteSnapshot(int from, int to) {
        forget(
                changes.subMap(from, true, to, false),
                Loss.SNAPSHOT_LOSES_REMOVALS,
                Loss.SNAPSHOT_LOSES_ADDITIONS);
    }

    private void forget(NavigableMap<Integer, Change> affected, Loss ofRemovals, Loss ofAdditions) {
        affected.values()
                .removeIf(change ->
                        loss == (change instanceof Change.Remove ? ofRemovals : ofAdditions));
    }

    SortedSet<NodeId> listVoters() {
        SortedSet<NodeId> voters = new TreeSet<>(founders);
        for (Change change : changes.values()) {
            if (change instanceof Change.Remove(NodeId node)) {
                voters.remove(node);
            } else if (change instanceof Change.Add add) {
                voters.add(add.node());
            }
        }
        return voters;
    }
}
