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
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.workload.ProbeRound.ChangeCase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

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

    private record Request(RetryClient client, Operation change, String key) {}

    private final ProbeCalls calls;
    private final Recorder recorder;

    /// Takes the changes that only show that a node serves.
    private final RunKeys.ProbeKey spare;

    private final List<Request> requests = new ArrayList<>();

    /// Whether a change of unknown outcome may still reach one of the keys.
    private boolean hasOpenChange;

    RetryRound(ProbeCalls calls, Recorder recorder) {
        this.calls = calls;
        this.recorder = recorder;
        this.spare = calls.keys.takeProbeKey();
        this.hasOpenChange = !calls.keys.hasFreshProbeKeys();
    }

    int size() {
        return requests.size();
    }

    /// Sends the requests to a node, and completes with whether it has acknowledged them.
    ///
    /// @param isRepeatable tests the name of an operation
    /// @param overlaps whether copies follow without waiting for the answer, where that can show anything
    CompletableFuture<Boolean> sendTo(
            NodeId node,
            Function<NodeId, RetryClient> newClient,
            Predicate<String> isRepeatable,
            boolean overlaps) {
        return calls.sendAll(node, spare.openings())
                .thenCompose(
                        opened -> opened ? changeKey(node, spare.name()) : completedFuture(false))
                .thenCompose(serves -> {
                    if (!serves) {
                        return completedFuture(false);
                    }
                    Map<String, List<Operation>> openings = new HashMap<>();
                    List<ChangeCase> cases =
                            planCases(openings).stream()
                                    .filter(each -> isRepeatable.test(each.change().get().f()))
                                    .toList();
                    // On the keys of the load, one case may have spoilt the key of another.
                    return ProbeCalls.allInTurn(
                            cases,
                            each ->
                                    send(each, openings, newClient.apply(node), overlaps)
                                            .thenApply(isDone ->
                                                    isDone || !calls.keys.hasFreshProbeKeys()));
                })
                .thenApply(isDone -> isDone && !requests.isEmpty());
    }

    /// @param openings receives the operations that must come first on each key
    private List<ChangeCase> planCases(Map<String, List<Operation>> openings) {
        return calls.planRound(
                        () -> {
                            RunKeys.ProbeKey key = calls.keys.takeProbeKey();
                            openings.put(key.name(), key.openings());
                            return key.name();
                        })
                .changeCases();
    }

    private CompletableFuture<Boolean> send(
            ChangeCase planned,
            Map<String, List<Operation>> openings,
            RetryClient client,
            boolean overlaps) {
        Operation change = planned.change().get();
        String key = calls.workload.keys(change).getFirst();
        List<Operation> earlier = new ArrayList<>(openings.getOrDefault(key, List.of()));
        earlier.addAll(planned.preparation());
        // A first request is not repeated, because it would rightly reopen a session that has
        // expired.
        if (earlier.isEmpty()) {
            earlier.add(calls.workload.change(spare.name(), calls.takeValue()));
        }
        Function<Operation, CompletableFuture<Boolean>> sendLast =
                overlaps ? last -> sendOverlapping(last, client) : client::send;
        return ProbeCalls.allInTurn(earlier, each -> noteIfDone(each, client.send(each)))
                .thenCompose(isPrepared ->
                        isPrepared
                                ? noteIfDone(change, sendLast.apply(change))
                                : completedFuture(false))
                .thenApply(isDone -> {
                    client.close();
                    return isDone && requests.add(new Request(client, change, key));
                });
    }

    /// Sends a change, and copies of it while it is still open, if a second effect can show then. That finds a store which looks for
    /// a request only among those that it has applied.
    private CompletableFuture<Boolean> sendOverlapping(Operation change, RetryClient client) {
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
    private CompletableFuture<Boolean> raceWithCas(Operation write, RetryClient client) {
        String key = write.requiredKey();
        List<CompletableFuture<Completion>> replacements = new ArrayList<>();
        Runnable replace =
                () ->
                        calls.sendNow(
                                        client.node(),
                                        Operation.cas(key, write.text(), calls.takeValue()))
                                .ifPresent(replacements::add);
        CompletableFuture<Boolean> sent = client.sendWithCopies(write, OVERLAPPING_COPIES, replace);
        return sent.thenCompose(isDone ->
                        CompletableFuture.allOf(replacements.toArray(CompletableFuture[]::new)))
                .thenCompose(ended -> read(client.node(), key))
                .thenCompose(value -> sent);
    }

    private CompletableFuture<Boolean> noteIfDone(
            Operation change, CompletableFuture<Boolean> sent) {
        return sent.thenApply(isDone -> {
            if (isDone) {
                calls.keys.noteProbed(change);
            }
            return isDone;
        });
    }

    private CompletableFuture<Boolean> changeKey(NodeId node, String key) {
        Operation change = calls.workload.change(key, calls.takeValue());
        return noteIfDone(
                change,
                calls.send(node, change)
                        .thenApply(completion -> {
                            hasOpenChange |=
                                    completion instanceof Completion.Unknown
                                            && !key.equals(spare.name());
                            return ProbeCalls.isServed(completion);
                        }));
    }

    /// Sends each request again, the latest first, and completes with whether the node was serving meanwhile.
    CompletableFuture<Boolean> repeatAt(NodeId node) {
        Map<String, Completion> answersByKind = new HashMap<>();
        // A change that gets no answer makes the checks slower, so a read goes first.
        return read(node, spare.name())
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
        boolean needsChangeOfKey = NEED_CHANGE_OF_KEY.contains(request.change.f());
        return changeKey(node, needsChangeOfKey ? request.key : spare.name())
                .thenCompose(serves ->
                        serves
                                ? repeatBetweenReads(request, node)
                                : completedFuture(Optional.empty()))
                .thenCompose(answer -> {
                    answer.ifPresent(given -> answersByKind.put(request.change.f(), given));
                    return answer.isEmpty() || ProbeCalls.isServed(answer.get()) || attempts == 1
                            ? completedFuture(answer.isPresent())
                            : repeat(request, node, attempts - 1, answersByKind);
                });
    }

    /// Completes with the answer to the copy; empty if it was not sent, or the key was not read afterwards.
    private CompletableFuture<Optional<Completion>> repeatBetweenReads(
            Request request, NodeId node) {
        CompletableFuture<Completion> before = read(node, request.key);
        CompletableFuture<Optional<Completion>> answer =
                before.thenCompose(ended -> request.client.repeatAt(node));
        return answer.thenCompose(ended -> read(node, request.key))
                .thenApply(after -> {
                    if (answer.join().isPresent()) {
                        checkUnchanged(request, node, before.join(), after);
                    }
                    return answer.join().filter(given -> after instanceof Completion.Ok);
                });
    }

    /// Reads a key. A queue is only read at the end of the run, so its read succeeds here without a value.
    private CompletableFuture<Completion> read(NodeId node, String key) {
        return calls.workload
                .read(key)
                .filter(Operation::reads)
                .map(read -> calls.send(node, read))
                .orElseGet(() -> completedFuture(Completion.done()));
    }

    /// Records a violation if the copy has changed its key.
    /// The check of the history finds a second effect, too, but cannot name its cause. A watch may lag, so it is left to that check.
    private void checkUnchanged(Request request, NodeId node, Completion before, Completion after) {
        boolean isWatched =
                calls.workload.read(request.key).stream()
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
            if (request.change.f().equals(Operation.CAS)) {
                String sentence = describeCopy(request, node) + ", which refused it";
                recorder.recordBreach(new Breach(RepeatedAnswers.RULE, sentence, List.of(node)));
            }
        }
    }

    private static String describeCopy(Request request, NodeId node) {
        return "process %s sent its acknowledged %s of %s again to %s"
                .formatted(request.client.process(), request.change.f(), request.key, node);
    }
}
