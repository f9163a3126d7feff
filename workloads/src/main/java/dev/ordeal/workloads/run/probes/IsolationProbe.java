package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.MajorityChanges.Change;
import dev.ordeal.workloads.workload.ProbeRound;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Sends each kind of operation to a node that is cut off or paused:
///
/// ```
///                     first round                          late round           healed
/// the isolated node   changes ·············· requests      changes, requests
/// the other nodes     asked until one serves, changes                           reads
/// ```
///
/// The requests are about keys that the other nodes have changed, and show whether the node answers from its own state. The reads
/// show a change that it has acknowledged and that was then lost. The first round meets a node that has not noticed its isolation
/// yet, and the late round one that has. A paused node gets only the requests, right before it resumes.
final class IsolationProbe {
    /// The time in which a request reaches the socket of a paused node.
    private static final long DELIVERY_NANOS = 100_000_000L;

    /// The time between two requests on one key, so that they arrive in their order. A leader may answer a read as if an earlier change
    /// were committed, and so no longer from its old state.
    private static final long SPACING_NANOS = 25_000_000L;

    private final ProbeCalls calls;
    private final PreparedRounds rounds;
    private final NodeId isolated;

    /// Ends with the strike.
    private final LoadTime time;

    private final MajorityChanges majority;
    private final List<Change> ofFirstRound;
    private final List<Change> ofLateRound;

    /// Completes when the other nodes have answered all their changes.
    final CompletableFuture<Void> othersWrote;

    /// For each request to the isolated node, whether it was sent. It completes when the node has answered, or the client has given up.
    private final List<CompletableFuture<Boolean>> requests = new ArrayList<>();

    /// The changes that have gone to the isolated node.
    private final List<Operation> isolatedChanges = new ArrayList<>();

    /// Begins the first round. Call it when the fault is in force.
    IsolationProbe(
            ProbeCalls calls,
            PreparedRounds rounds,
            NodeId isolated,
            List<NodeId> others,
            boolean isPaused,
            LoadTime time) {
        this.calls = calls;
        this.rounds = rounds;
        this.isolated = isolated;
        this.time = time;
        majority = new MajorityChanges(calls, others, rounds.reads().stream().findFirst(), time);
        ofFirstRound = majority.add(rounds.first().staleCases());
        ofLateRound = majority.add(rounds.late().staleCases());
        if (!isPaused) {
            sendChanges(rounds.first());
            for (Change change : ofFirstRound) {
                var _ = change.answered.thenRun(() -> sendRequests(change));
            }
        }
        othersWrote = majority.begin();
    }

    /// Whether the probe may stop waiting for the writes that the majority has not answered yet.
    boolean mayStopWaitingForMajority() {
        return majority.mayHaveRejectedRest();
    }

    /// Sends the late round to a node that is cut off. Completes when each request of both rounds has ended, with whether all were sent.
    CompletableFuture<Boolean> runLateRound() {
        sendChanges(rounds.late());
        ofLateRound.forEach(this::sendRequests);
        return ProbeCalls.allInTurn(List.copyOf(requests), sent -> sent);
    }

    /// Sends the requests that wait at a paused node until it resumes, and completes with whether all were sent. It sends those of both
    /// rounds, because they race with the messages of the other nodes. Call it right before the fault is lifted.
    CompletableFuture<Boolean> queueRequests() {
        List<Operation> queued =
                Stream.concat(ofFirstRound.stream(), ofLateRound.stream())
                        .flatMap(change -> planRequests(change).stream())
                        .toList();
        if (queued.isEmpty()) {
            return completedFuture(false);
        }
        long sent =
                queued.stream()
                        .filter(request -> calls.sendNow(isolated, request).isPresent())
                        .count();
        queued.forEach(this::noteSent);
        return time.waitFor(DELIVERY_NANOS).thenApply(delivered -> 2 * sent >= queued.size());
    }

    private List<Operation> planRequests(Change change) {
        return change.answered.isDone()
                ? change.staleCase.requests().apply(change.answered.join())
                : List.of();
    }

    private void sendRequests(Change change) {
        long delayNanos = 0;
        for (Operation request : planRequests(change)) {
            send(request, delayNanos);
            delayNanos += SPACING_NANOS;
        }
    }

    private void sendChanges(ProbeRound round) {
        round.changeCases().forEach(each -> send(each.change().get(), 0));
    }

    private void send(Operation request, long delayNanos) {
        if (!time.isOver()) {
            noteSent(request);
            requests.add(
                    time.waitFor(delayNanos)
                            .thenCompose(due -> calls.sendWhenFree(isolated, request, time)));
        }
    }

    private void noteSent(Operation request) {
        if (!request.reads()) {
            isolatedChanges.add(request);
            calls.keys.requireFinalRead(request);
        }
    }

    /// The changes whose keys must be read after healing.
    List<Operation> changesToReadBack() {
        return List.copyOf(isolatedChanges);
    }
}
