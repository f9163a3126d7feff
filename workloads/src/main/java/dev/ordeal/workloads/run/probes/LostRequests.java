package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.nodes.RepeatedAnswers;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.cluster.Breach;
import dev.ordeal.workloads.run.probes.RetryPreparation.Request;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// One request for each kind of change that a leader takes while it is cut off, and so cannot commit. Each is sent again when that node
/// leads once more:
///
/// ```
/// the node        leads     |---- cut off ----|  leads again
/// its client      prepares  change, no result    the change again
/// other clients   read                                             read
/// ```
///
/// That finds a store which remembers a request when it arrives, and then takes the copy for a duplicate. The history has the change
/// with an unknown outcome, so its checks allow one effect and notice a second one.
final class LostRequests {
    /// @param before the state of its key before the first attempt
    /// @param outcome of the first attempt
    private record Attempt(
            Request request, Result.Value before, CompletableFuture<Completion> outcome) {}

    private final ProbeCalls calls;
    private final Recorder recorder;
    private final RetryPreparation preparation;
    private final NodeId node;
    private final List<Attempt> attempts = new ArrayList<>();

    LostRequests(ProbeCalls calls, Recorder recorder, RetryPreparation preparation, NodeId node) {
        this.calls = calls;
        this.recorder = recorder;
        this.preparation = preparation;
        this.node = node;
    }

    int size() {
        return attempts.size();
    }

    /// Prepares the requests while the node leads, and completes with whether it has served all that.
    CompletableFuture<Boolean> prepare() {
        return preparation.prepareAt(node, this::readBefore);
    }

    private CompletableFuture<Boolean> readBefore(Request request) {
        return preparation
                .read(node, request.key())
                .thenApply(read -> {
                    if (read instanceof Completion.Ok(Result.Value before, var _)) {
                        return attempts.add(
                                new Attempt(request, before, new CompletableFuture<>()));
                    }
                    request.client().close();
                    return false;
                });
    }

    /// Sends the requests. Call it as soon as the node is cut off, before it can step down.
    void send() {
        for (Attempt attempt : attempts) {
            Request request = attempt.request;
            calls.keys.noteProbed(request.change());
            var _ =
                    request.client()
                            .send(request.change())
                            .thenAccept(outcome -> {
                                request.client().close();
                                attempt.outcome.complete(outcome);
                            });
        }
    }

    /// Completes with whether a node serves. A change that gets no answer makes the checks slower, so a read goes first.
    CompletableFuture<Boolean> probeService(NodeId other) {
        return preparation
                .read(other, preparation.spareKey())
                .thenCompose(read ->
                        read instanceof Completion.Ok
                                ? preparation.changeSpareKey(other)
                                : completedFuture(false));
    }

    /// Sends each request of unknown outcome again. Completes with whether that was all of them, and the node served the reads.
    CompletableFuture<Boolean> repeat() {
        CompletableFuture<Boolean> isComplete = completedFuture(!attempts.isEmpty());
        for (Attempt attempt : attempts) {
            isComplete =
                    isComplete.thenCompose(earlier ->
                            repeatIfUnknown(attempt).thenApply(isDone -> isDone && earlier));
        }
        return isComplete;
    }

    /// A request that has failed is not repeated, because the history says that it never takes effect.
    private CompletableFuture<Boolean> repeatIfUnknown(Attempt attempt) {
        return attempt.outcome.thenCompose(outcome ->
                outcome instanceof Completion.Unknown ? repeat(attempt) : completedFuture(false));
    }

    private CompletableFuture<Boolean> repeat(Attempt attempt) {
        return attempt.request
                .client()
                .repeatAt(node)
                .thenCompose(answer ->
                        answer.map(given -> readAfter(attempt, given))
                                .orElseGet(() -> completedFuture(false)));
    }

    private CompletableFuture<Boolean> readAfter(Attempt attempt, Completion answer) {
        return preparation
                .read(node, attempt.request.key())
                .thenApply(read -> {
                    if (answer instanceof Completion.Ok
                            && read instanceof Completion.Ok(Result.Value after, var _)) {
                        checkChanged(attempt, after);
                    }
                    return read instanceof Completion.Ok;
                });
    }

    /// Records a violation if the key is as before, although the copy was acknowledged.
    private void checkChanged(Attempt attempt, Result.Value after) {
        calls.noteComparedRepetition();
        if (after.equals(attempt.before)) {
            Request request = attempt.request;
            String sentence =
                    "process %s sent its %s of %s again after an unknown outcome, and %s acknowledged it, but the key still had %s"
                            .formatted(
                                    request.client().process(),
                                    request.change().f(),
                                    request.key(),
                                    node,
                                    Descriptions.value(after.value()));
            recorder.recordBreach(new Breach(RepeatedAnswers.APPLIED, sentence, List.of(node)));
        }
    }
}
