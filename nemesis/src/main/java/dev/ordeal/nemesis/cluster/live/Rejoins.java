package dev.ordeal.nemesis.cluster.live;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.DesiredState;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.NodeStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Keeps track of the removed node that must be wiped before it returns. There is at most one, because a joining node may check the
/// members against those on its command line. Called on the scheduler's thread.
///
/// It returns by a [Rejoin], during other faults. If no write shows that this is safe, it returns by steps that wait until no fault is in
/// force.
final class Rejoins implements Rejoin.Machine {
    private static final long POLL_NANOS = 100_000_000L;

    /// After so much time without faults in which the node could not be wiped, the steps take over.
    private static final long MAX_UNPROVEN_NANOS = 2_000_000_000L;

    private final StepRun.Tools tools;
    private final DefinedFaults defined;
    private final Scheduler time;

    /// Null if no node is out.
    private @Nullable Rejoin current;

    private CompletableFuture<Void> steps = completedFuture(null);

    Rejoins(StepRun.Tools tools, DefinedFaults defined, Scheduler time) {
        this.tools = tools;
        this.defined = defined;
        this.time = time;
    }

    private Optional<Rejoin> find(NodeId node) {
        return Optional.ofNullable(current).filter(rejoin -> rejoin.node.equals(node));
    }

    /// The node that has left, and does not vote again yet.
    Optional<NodeId> findNodeOut() {
        return Optional.ofNullable(current).map(rejoin -> rejoin.node);
    }

    boolean isOut(NodeId node) {
        return find(node).isPresent();
    }

    boolean awaitsWipe(NodeId node) {
        return find(node).filter(Rejoin::awaitsWipe).isPresent();
    }

    boolean allowsAddition(NodeId node) {
        return find(node).map(Rejoin::allowsAddition).orElse(true);
    }

    boolean allowsRemoval(NodeId node) {
        return current == null || find(node).filter(Rejoin::allowsRemoval).isPresent();
    }

    /// The injection that keeps the node down between its wipe and its start, if it is there.
    List<Injection> held() {
        return current != null && current.keepsNodeDown()
                ? List.of(new Injection.Killed(List.of(current.node)))
                : List.of();
    }

    /// Notes a removal that it [allows][#allowsRemoval].
    void noteRemovalRequested(NodeId node) {
        if (current == null) {
            current = new Rejoin(node, this, time);
        }
        current.startOver();
    }

    void noteAdded(NodeId node) {
        find(node).ifPresent(Rejoin::noteAdded);
    }

    void noteWrite(NodeId writer, long sentNanos) {
        if (current != null) {
            current.noteWrite(writer, sentNanos);
        }
    }

    /// Notes which nodes the faults keep down. A system that does not tolerate a crash in a first start owes nothing after one in a join.
    void noteFaults(DesiredState ofFaults) {
        if (current != null
                && (ofFaults.killed().contains(current.node)
                        || ofFaults.stopped().contains(current.node))
                && !Explorable.of(tools.spec().system())
                        .tolerates()
                        .getOrDefault(Explorable.FIRST_START, true)) {
            current.startOver();
        }
    }

    /// See [Rejoin#advance].
    void advance(NodeStatus leader, long askedNanos, Predicate<NodeId> mayWipe) {
        Rejoin rejoin = current;
        if (rejoin != null && steps.isDone()) {
            rejoin.advance(leader, askedNanos, mayWipe.test(rejoin.node));
            if (rejoin.isDone()) {
                current = null;
            }
        }
    }

    /// Waits until the node that is out votes again, or needs [the steps][#queueSteps]. Only time without faults counts.
    ///
    /// @param isAwaited tests whether the caller waits for that node
    CompletableFuture<Void> awaitReturn(Predicate<NodeId> isAwaited, BooleanSupplier isCalm) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        poll(isAwaited, isCalm, 0, 0, over);
        return over;
    }

    private void poll(
            Predicate<NodeId> isAwaited,
            BooleanSupplier isCalm,
            long calmNanos,
            long unprovenNanos,
            CompletableFuture<Void> over) {
        Rejoin rejoin = current;
        if (rejoin == null
                || !isAwaited.test(rejoin.node)
                || !steps.isDone()
                || defined.failure.isDone()
                || (rejoin.awaitsWipe() && unprovenNanos >= MAX_UNPROVEN_NANOS)) {
            over.complete(null);
        } else if (calmNanos >= FaultStep.DEFAULT_TIMEOUT.toNanos()) {
            defined.failure.complete(
                    "%s was wiped and added again, but the leader does not list it as a voter after %s s without faults"
                            .formatted(rejoin.node, FaultStep.DEFAULT_TIMEOUT.toSeconds()));
            over.complete(null);
        } else {
            long passedNanos = isCalm.getAsBoolean() ? POLL_NANOS : 0;
            long calm = passedNanos == 0 ? 0 : calmNanos + passedNanos;
            long unproven = unprovenNanos + (rejoin.awaitsWipe() ? passedNanos : 0);
            var _ = time.after(POLL_NANOS, () -> poll(isAwaited, isCalm, calm, unproven, over));
        }
    }

    /// If one of these nodes still awaits its wipe, has it wiped and joined as soon as no fault is in force.
    ///
    /// @param onTurn gets the node when that begins
    void queueSteps(Collection<NodeId> nodes, Consumer<NodeId> onTurn) {
        Rejoin rejoin = current;
        if (rejoin != null
                && rejoin.awaitsWipe()
                && nodes.contains(rejoin.node)
                && steps.isDone()) {
            steps =
                    defined.rejoinEmpty(
                            rejoin.node,
                            () -> {
                                current = null;
                                onTurn.accept(rejoin.node);
                            });
        }
    }

    /// Completes when the node of the latest [#queueSteps] is a member again.
    CompletableFuture<Void> awaitSteps() {
        return steps;
    }

    @Override
    public CompletableFuture<Void> wipe(NodeId node) {
        return tools.applyHeld()
                .get()
                .thenCompose(dead -> tools.wipe(node))
                .handle((files, failure) -> reportFailure(node, failure));
    }

    @Override
    public CompletableFuture<Void> start(NodeId node, NodeId leader) {
        tools.launchToJoin(node, leader);
        return tools.applyHeld().get().handle((started, failure) -> reportFailure(node, failure));
    }

    private @Nullable Void reportFailure(NodeId node, @Nullable Throwable failure) {
        if (failure != null) {
            defined.failure.complete(
                    "%s could not join again with an empty disk: %s"
                            .formatted(node, StepRun.explain(StepRun.causeOf(failure))));
        }
        return null;
    }

    @Override
    public boolean hasExited(NodeId node) {
        return tools.lives().isGone(node);
    }
}
