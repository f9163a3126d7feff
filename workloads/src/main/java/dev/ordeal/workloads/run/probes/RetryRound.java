package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.nodes.RepeatedAnswers;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Breach;
import dev.ordeal.workloads.run.clients.RetryClient;
import dev.ordeal.workloads.run.probes.RetryPreparation.Request;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// One acknowledged request for each kind of change, each with a client and a key of its own, which a [RetryProbe] sends again later:
///
/// ```
/// its client       preparation, change ··············· the change again
/// other clients                          change, read                   read
/// ```
///
/// A correct store may answer the copy with the first result, with an error, or not at all. So a copy counts whatever its answer is, if
/// the node has served the operations around it.
final class RetryRound {
    /// A second effect of these would leave the key as it is, unless another client has changed it in between.
    private static final Set<String> NEED_CHANGE_OF_KEY =
            Set.of(Operation.WRITE, Operation.DELETE, Operation.TXN, Operation.DEQUEUE);

    /// A second effect of these shows even if it follows the first at once.
    private static final Set<String> CUMULATIVE =
            Set.of(Operation.INCREMENT, Operation.APPEND, Operation.ENQUEUE, Operation.TRANSFER);

    /// The copies that follow a change at once. They are so many that two almost surely arrive before the first is applied, and
    /// with a request of another client between them.
    private static final int OVERLAPPING_COPIES = 5;

    /// A copy that gets no result is sent once more, because the leader may just have changed.
    private static final int ATTEMPTS = 2;

    private final ProbeCalls calls;
    private final Recorder recorder;
    private final RetryPreparation preparation;
    private final List<Request> requests = new ArrayList<>();

    /// Whether a change of unknown outcome may still reach one of the keys.
    private boolean hasOpenChange;

    RetryRound(ProbeCalls calls, Recorder recorder, RetryPreparation preparation) {
        this.calls = calls;
        this.recorder = recorder;
        this.preparation = preparation;
        this.hasOpenChange = !calls.keys.hasFreshProbeKeys();
    }

    int size() {
        return requests.size();
    }

    /// Sends the requests to a node, and completes with whether it has acknowledged them.
    ///
    /// @param overlaps whether copies follow without waiting for the answer, where that can show anything
    CompletableFuture<Boolean> sendTo(NodeId node, boolean overlaps) {
        return preparation
                .prepareAt(node, request -> send(request, overlaps))
                .thenApply(isDone -> isDone && !requests.isEmpty());
    }

    private CompletableFuture<Boolean> send(Request request, boolean overlaps) {
        Operation change = request.change();
        RetryClient client = request.client();
        return preparation
                .noteIfDone(
                        change, overlaps ? sendOverlapping(change, client) : client.send(change))
                .thenApply(isDone -> {
                    client.close();
                    return isDone && requests.add(request);
                });
    }

    /// Sends a change, and copies of it while it is still open, if a second effect can show then. That finds a store which looks for
    /// a request only among those that it has applied.
    private CompletableFuture<Completion> sendOverlapping(Operation change, RetryClient client) {
        if (CUMULATIVE.contains(change.f())) {
            return client.sendWithCopies(change, OVERLAPPING_COPIES, () -> {});
        }
        boolean canRace =
                change.f().equals(Operation.WRITE)
                        && calls.keys.hasFreshProbeKeys()
                        && calls.hasChange(Operation.CAS);
        return canRace ? raceWithCas(change, client) : client.send(change);
    }

    /// Sends a write and its copies while other clients replace its value. If one of those succeeds, the value must never return.
    private CompletableFuture<Completion> raceWithCas(Operation write, RetryClient client) {
        String key = write.requiredKey();
        List<CompletableFuture<Completion>> replacements = new ArrayList<>();
        Runnable replace =
                () ->
                        calls.sendNow(
                                        client.node(),
                                        Operation.cas(key, write.text(), calls.takeValue()))
                                .ifPresent(replacements::add);
        CompletableFuture<Completion> sent =
                client.sendWithCopies(write, OVERLAPPING_COPIES, replace);
        return sent.thenCompose(outcome ->
                        CompletableFuture.allOf(replacements.toArray(CompletableFuture[]::new)))
                .thenCompose(ended -> preparation.read(client.node(), key))
                .thenCompose(value -> sent);
    }

    private CompletableFuture<Boolean> changeKey(NodeId node, String key) {
        Operation change = calls.workload.change(key, calls.takeValue());
        return calls.send(node, change)
                .thenApply(completion -> {
                    hasOpenChange |= completion instanceof Completion.Unknown;
                    if (ProbeCalls.isServed(completion)) {
                        calls.keys.noteProbed(change);
                    }
                    return ProbeCalls.isServed(completion);
                });
    }

    /// Sends each request again, the latest first, and completes with whether the node was serving meanwhile.
    CompletableFuture<Boolean> repeatAt(NodeId node) {
        Map<String, Completion> answersByKind = new HashMap<>();
        // A change that gets no answer makes the checks slower, so a read goes first.
        return preparation
                .read(node, preparation.spareKey())
                .thenCompose(trial ->
                        trial instanceof Completion.Ok
                                ? ProbeCalls.allInTurn(
                                        requests.reversed(),
                                        request -> repeat(request, node, ATTEMPTS, answersByKind))
                                : completedFuture(false))
                .thenApply(isServed -> {
                    checkCondition(node, answersByKind);
                    return isServed;
                });
    }

    private CompletableFuture<Boolean> repeat(
            Request request, NodeId node, int attempts, Map<String, Completion> answersByKind) {
        CompletableFuture<Boolean> changed =
                NEED_CHANGE_OF_KEY.contains(request.change().f())
                        ? changeKey(node, request.key())
                        : preparation.changeSpareKey(node);
        return changed.thenCompose(serves ->
                        serves
                                ? repeatBetweenReads(request, node)
                                : completedFuture(Optional.empty()))
                .thenCompose(answer -> {
                    answer.ifPresent(given -> answersByKind.put(request.change().f(), given));
                    return answer.isEmpty() || ProbeCalls.isServed(answer.get()) || attempts == 1
                            ? completedFuture(answer.isPresent())
                            : repeat(request, node, attempts - 1, answersByKind);
                });
    }

    /// Completes with the answer to the copy; empty if it was not sent, or the key was not read afterwards.
    private CompletableFuture<Optional<Completion>> repeatBetweenReads(
            Request request, NodeId node) {
        CompletableFuture<Completion> before = preparation.read(node, request.key());
        CompletableFuture<Optional<Completion>> answer =
                before.thenCompose(ended -> request.client().repeatAt(node));
        return answer.thenCompose(ended -> readAfterCopy(request, node))
                .thenApply(after -> {
                    if (answer.join().isPresent()) {
                        checkUnchanged(request, node, before.join(), after);
                    }
                    return answer.join().filter(given -> after instanceof Completion.Ok);
                });
    }

    /// Reads the key of a request. A queue has no read, so it gets a dequeue for its element and one for a duplicate. That cannot wait
    /// for the end of the run, because only this node may have applied the copy.
    private CompletableFuture<Completion> readAfterCopy(Request request, NodeId node) {
        if (!Set.of(Operation.ENQUEUE, Operation.DEQUEUE).contains(request.change().f())) {
            return preparation.read(node, request.key());
        }
        Operation dequeue = Operation.dequeue(request.key());
        return calls.sendInTurn(node, List.of(dequeue, dequeue))
                .thenApply(isServed ->
                        isServed ? Completion.done() : new Completion.Failed("not served"));
    }

    /// Records a violation if the copy has changed its key.
    /// The check of the history finds a second effect, too, but cannot name its cause. A watch may lag, so it is left to that check.
    private void checkUnchanged(Request request, NodeId node, Completion before, Completion after) {
        boolean isWatched =
                calls.workload.read(request.key()).stream()
                        .anyMatch(read -> read.f().equals(Operation.WATCH));
        if (hasOpenChange
                || isWatched
                || !(before instanceof Completion.Ok(Result.Value old, var _))
                || !(after instanceof Completion.Ok(Result.Value current, var _))) {
            return;
        }
        calls.noteComparedRepetition();
        if (!old.equals(current)) {
            String sentence =
                    "%s, and the key changed from %s to %s"
                            .formatted(
                                    describeCopy(request, node),
                                    Descriptions.value(old.value()),
                                    Descriptions.value(current.value()));
            recorder.recordBreach(new Breach(RepeatedAnswers.ONCE, sentence, List.of(node)));
        }
    }

    /// Records a violation if the copy of a successful compare-and-set was refused.
    /// A compare-and-set that runs twice changes nothing the second time, but tells its client that it has failed. The status of a
    /// refusal may also stand for "duplicate" or "expired", so it counts only if the older write has got its first answer again.
    private void checkCondition(NodeId node, Map<String, Completion> answersByKind) {
        if (!(answersByKind.get(Operation.CAS) instanceof Completion.Refused
                && answersByKind.get(Operation.WRITE) instanceof Completion.Ok)) {
            return;
        }
        for (Request request : requests) {
            if (request.change().f().equals(Operation.CAS)) {
                String sentence = describeCopy(request, node) + ", which refused it";
                recorder.recordBreach(new Breach(RepeatedAnswers.RULE, sentence, List.of(node)));
            }
        }
    }

    private static String describeCopy(Request request, NodeId node) {
        return "process %s sent its acknowledged %s of %s again to %s"
                .formatted(request.client().process(), request.change().f(), request.key(), node);
    }
}
