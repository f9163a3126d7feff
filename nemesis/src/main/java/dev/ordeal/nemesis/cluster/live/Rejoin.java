package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.system.NodeStatus;
import java.util.concurrent.CompletableFuture;

/// Brings back a removed node that can only return with an empty disk, while other faults go on. The [Administrator] sends the requests.
/// This class follows its lists of members, and wipes and starts the node. Called on the scheduler's thread.
///
/// A node that exits before it votes, as one may that cannot reach the members, is removed and wiped again.
final class Rejoin {
    /// The process and the disk of the node. Each future completes also if its work has failed, which ends the run.
    interface Machine {
        /// Kills the node, and deletes its data.
        CompletableFuture<Void> wipe(NodeId node);

        /// Starts it as a new member, and completes when it is ready, has exited, or is held up by a fault.
        CompletableFuture<Void> start(NodeId node, NodeId leader);

        boolean hasExited(NodeId node);
    }

    private enum Stage {
        /// Its removal was requested. It keeps its data until the [RemovalProof] holds, and it is wanted back.
        LEAVING,
        WIPING,
        /// It stays down while it is being added. Some systems, such as etcd, need that; others only add a node that answers.
        ANNOUNCING,
        /// It is added, and stays down until the members know that, because it may ask any of them.
        ANNOUNCED,
        STARTING,
        /// It runs, and is added and promoted like any other node.
        CATCHING_UP,
        DONE
    }

    final NodeId node;
    private final Machine machine;
    private final Scheduler time;
    private RemovalProof proof;
    private Stage stage = Stage.LEAVING;
    private long stageBeganNanos;

    Rejoin(NodeId node, Machine machine, Scheduler time) {
        this.node = node;
        this.machine = machine;
        this.time = time;
        this.proof = new RemovalProof(node);
    }

    boolean awaitsWipe() {
        return stage == Stage.LEAVING;
    }

    boolean keepsNodeDown() {
        return stage == Stage.WIPING || stage == Stage.ANNOUNCING || stage == Stage.ANNOUNCED;
    }

    /// Whether a request may add or promote the node now.
    boolean allowsAddition() {
        return stage != Stage.LEAVING && stage != Stage.WIPING && stage != Stage.ANNOUNCED;
    }

    /// Whether the node may be removed now, which [starts over][#startOver].
    boolean allowsRemoval() {
        return stage == Stage.LEAVING || stage == Stage.CATCHING_UP;
    }

    boolean isDone() {
        return stage == Stage.DONE;
    }

    /// Notes that the node, if it has been started, needs another removal and another empty disk.
    void startOver() {
        if (stage == Stage.STARTING || stage == Stage.CATCHING_UP) {
            proof = new RemovalProof(node);
            enter(Stage.LEAVING);
        }
    }

    void noteWrite(NodeId writer, long sentNanos) {
        proof.noteWrite(writer, sentNanos, time.nanos());
    }

    /// Notes that the leader has confirmed the addition. It may not list a node that has never started.
    void noteAdded() {
        if (stage == Stage.ANNOUNCING) {
            enter(Stage.ANNOUNCED);
        }
    }

    /// Takes the next step that the members of the newest leader allow.
    ///
    /// @param askedNanos when that leader was asked
    /// @param mayWipe whether the node is wanted back, and no request is under way that could overtake the wipe
    void advance(NodeStatus leader, long askedNanos, boolean mayWipe) {
        long waitedNanos = time.nanos() - stageBeganNanos;
        switch (stage) {
            case LEAVING -> {
                proof.noteList(leader, askedNanos, time.nanos());
                if (mayWipe && proof.holds()) {
                    enter(Stage.WIPING);
                    enterAfter(machine.wipe(node), Stage.WIPING, Stage.ANNOUNCING);
                }
            }
            case ANNOUNCING -> {
                if (leader.lists(node)) {
                    noteAdded();
                } else if (waitedNanos >= MemberSteps.ADD_BEFORE_START.toNanos()) {
                    start(leader.node());
                }
            }
            case ANNOUNCED -> {
                if (waitedNanos >= MemberSteps.SPREAD_TIME.toNanos()) {
                    start(leader.node());
                }
            }
            case CATCHING_UP -> {
                if (machine.hasExited(node)) {
                    startOver();
                } else if (leader.voters().contains(node)) {
                    enter(Stage.DONE);
                }
            }
            case WIPING, STARTING, DONE -> {}
        }
    }

    private void start(NodeId leader) {
        enter(Stage.STARTING);
        enterAfter(machine.start(node, leader), Stage.STARTING, Stage.CATCHING_UP);
    }

    private void enterAfter(CompletableFuture<Void> work, Stage current, Stage next) {
        var _ =
                work.thenRun(() -> {
                    if (stage == current) {
                        enter(next);
                    }
                });
    }

    private void enter(Stage next) {
        stage = next;
        stageBeganNanos = time.nanos();
    }
}
