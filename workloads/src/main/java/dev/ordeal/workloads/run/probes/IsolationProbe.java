package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.MajorityChanges.Change;
import dev.ordeal.workloads.workload.ProbeRound;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
/// yet, and the late round one that has. A [long isolation][LongIsolations] has further rounds like the late one. Followers that are
/// cut off together with the node get its reads too, because they may pass them on in a way of their own.
///
/// A paused node gets only the requests, right before it resumes.
final class IsolationProbe {
    /// The time in which a request reaches the socket of a paused node.
    private static final long DELIVERY_NANOS = 100_000_000L;

    /// The time between two requests on one key, so that they arrive in their order. A leader may answer a read as if an earlier change
    /// were committed, and so no longer from its old state.
    private static final long SPACING_NANOS = 25_000_000L;

    private final ProbeCalls calls;
    private final NodeId isolated;
    private final List<NodeId> companions;
    private final Runnable onRound;

    /// Ends with the strike.
    private final LoadTime time;

    private final MajorityChanges majority;
    private final List<Round> rounds = new ArrayList<>();
    private int sentRounds = 1;

    /// @param changes those that the other nodes make for its stale cases
    private record Round(ProbeRound cases, List<Change> changes) {}

    /// Completes when the other nodes have answered all their changes.
    final CompletableFuture<Void> othersWrote;

    /// For each request to the isolated node, whether it was sent. It completes when the node has answered, or the client has given up.
    private final List<CompletableFuture<Boolean>> requests = new ArrayList<>();

    /// The changes that have gone to the isolated node.
    private final List<Operation> isolatedChanges = new ArrayList<>();

    /// Begins the first round. Call it when the fault is in force.
    ///
    /// @param prepared the rounds in their order; at least the first and the late one
    /// @param side the isolated node, and then those that are cut off together with it
    /// @param onRound is called when a later round begins
    IsolationProbe(
            ProbeCalls calls,
            List<PreparedRounds> prepared,
            List<NodeId> side,
            boolean isPaused,
            LoadTime time,
            Runnable onRound) {
        this.calls = calls;
        this.isolated = side.getFirst();
        this.companions = side.subList(1, side.size());
        this.time = time;
        this.onRound = onRound;
        List<NodeId> others = calls.nodes().stream().filter(node -> !side.contains(node)).toList();
        Optional<Operation> trialRead = prepared.getFirst().reads().stream().findFirst();
        majority = new MajorityChanges(calls, others, trialRead, time);
        prepared.stream()
                .flatMap(pair -> Stream.of(pair.first(), pair.late()))
                .forEach(cases -> rounds.add(new Round(cases, majority.add(cases.staleCases()))));
        if (!isPaused) {
            sendChanges(rounds.getFirst().cases);
            for (Change change : rounds.getFirst().changes) {
                var _ = change.answered.thenRun(() -> sendRequests(change));
            }
        }
        othersWrote = majority.begin();
    }

    /// Whether the probe may stop waiting for the writes that the majority has not answered yet.
    boolean mayStopWaitingForMajority() {
        return majority.mayHaveRejectedRest();
    }

    /// Sends the next round to a node that is cut off, or the last one again if no other is prepared. Completes when each request so far
    /// has ended, with whether all were sent.
    CompletableFuture<Boolean> runNextRound() {
        Round round = rounds.get(Math.min(sentRounds++, rounds.size() - 1));
        onRound.run();
        sendChanges(round.cases);
        round.changes.forEach(this::sendRequests);
        return awaitRequests();
    }

    /// Completes when each request to the isolated node has ended, with whether all were sent.
    CompletableFuture<Boolean> awaitRequests() {
        return ProbeCalls.allInTurn(List.copyOf(requests), sent -> sent);
    }

    /// Sends the requests that wait at a paused node until it resumes. It sends those of both rounds, because they may race with
    /// the messages of the other nodes. Call it right before the fault is lifted.
    CompletableFuture<Void> queueRequests() {
        List<Operation> queued =
                rounds.stream()
                        .flatMap(round -> round.changes.stream())
                        .flatMap(change -> planRequests(change).stream())
                        .toList();
        if (queued.isEmpty()) {
            return completedFuture(null);
        }
        for (Operation request : queued) {
            noteSent(request);
            calls.sendNow(isolated, request)
                    .ifPresent(ended -> requests.add(ended.thenApply(completion -> true)));
        }
        return time.waitFor(DELIVERY_NANOS);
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
            if (request.reads()) {
                companions.forEach(
                        follower -> requests.add(calls.sendWhenFree(follower, request, time)));
            }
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
