package dev.ordeal.workloads.run.clients;

import dev.ordeal.checker.history.AnsweredElsewhere;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.nodes.RepeatedAnswers;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.cluster.Breach;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.run.recording.Recorder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends changes again under their numbers, as planned. The first certain answer is the outcome of the change. Every later one must
/// be equal: a system that carries out a change once remembers its answer.
public final class Retries {
    private final Cluster cluster;
    private final Recorder recorder;
    private final Duration timeout;
    public long sent;
    private long compared;
    private boolean closed;

    /// For each client whose open call is accompanied by copies, the answer to one that has succeeded; empty if none has.
    private final Map<ClientSlot, CompletableFuture<Optional<Completion>>> copies = new HashMap<>();

    Retries(Cluster cluster, Recorder recorder, Duration timeout) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.timeout = timeout;
    }

    /// @param first the answer to the first attempt; nothing is sent after a failure, because the change must then never happen
    /// @param onOutcome called once, with the first certain answer or else with `first`
    void repeatAfter(Completion first, Clients.Call call, Consumer<Completion> onOutcome) {
        CompletableFuture<Optional<Completion>> copy = copies.remove(call.slot());
        if (copy != null && !(first instanceof Completion.Ok)) {
            // The system may have turned this one down because it was working on the copy.
            Completion unknown = new Completion.Unknown("sent with copies, and none succeeded");
            var _ = copy.thenAccept(answer -> onOutcome.accept(answer.orElse(unknown)));
            return;
        }
        boolean isRepeated = call.id().isPresent() && !call.retries().isEmpty();
        if (first instanceof Completion.Failed || !isRepeated) {
            onOutcome.accept(first);
            return;
        }
        Change change = new Change(first, call, onOutcome);
        change.attempted(first);
        change.next(0);
    }

    void expectCopyOfNextCall(ClientSlot slot, CompletableFuture<Optional<Completion>> answer) {
        copies.put(slot, answer);
    }

    /// Whether the outcome of a call may come from a repetition, and so later than its own answer.
    boolean mayRepeat(Clients.Call call) {
        return !call.retries().isEmpty() || copies.containsKey(call.slot());
    }

    /// Sends a change of a process again to a node, on a connection of its own. Returns false if the system would not recognize it.
    ///
    /// @param onAnswer called on the scheduler's thread
    boolean sendCopy(
            Operation change,
            OperationId id,
            long process,
            NodeId node,
            Consumer<Completion> onAnswer) {
        Connection connection = cluster.connect(node, process);
        Consumer<Completion> closeAndAnswer =
                answer -> {
                    connection.close();
                    onAnswer.accept(answer);
                };
        Consumer<Completion> later =
                answer -> cluster.scheduler().after(0, () -> closeAndAnswer.accept(answer));
        boolean isSent = connection.repeat(change, id, timeout, later);
        if (!isSent) {
            connection.close();
        }
        return isSent;
    }

    /// Counts a repetition whose answer or effect was compared with that of the first request.
    public void noteCompared() {
        compared++;
    }

    /// Call it before the end of the history.
    public void recordCount() {
        if (compared > 0) {
            recorder.annotate(now -> RepeatedAnswers.compared(now, compared));
        }
    }

    void close() {
        closed = true;
    }

    /// Whether the system answered. The failure of a repetition tells nothing about the attempts before it.
    public static boolean isCertain(Completion completion) {
        return completion instanceof Completion.Ok || completion instanceof Completion.Refused;
    }

    private final class Change {
        private final Completion first;
        private final Clients.Call call;
        private final OperationId id;
        private final Consumer<Completion> onOutcome;
        private @Nullable Completion known;

        Change(Completion first, Clients.Call call, Consumer<Completion> onOutcome) {
            this.first = first;
            this.call = call;
            this.id = call.id().orElseThrow();
            this.onOutcome = onOutcome;
        }

        void next(int attempt) {
            if (attempt == call.retries().size()) {
                end();
                return;
            }
            long wait = call.retries().get(attempt).afterNanos();
            var _ = cluster.scheduler().after(wait, () -> send(attempt));
        }

        private void send(int attempt) {
            if (closed) {
                return;
            }
            List<NodeId> nodes = cluster.clientNodes();
            int place = nodes.indexOf(call.slot().node()) + call.retries().get(attempt).nodesOn();
            NodeId other = nodes.get(place % nodes.size());
            Consumer<Completion> onAnswer =
                    completion -> {
                        answered(other, completion);
                        next(attempt + 1);
                    };
            if (sendCopy(call.operation(), id, call.process(), other, onAnswer)) {
                sent++;
            } else {
                end();
            }
        }

        private void answered(NodeId by, Completion completion) {
            Completion before = known;
            String name = id.session() + "-" + id.sequence();
            if (before == null && isCertain(completion) && !by.equals(call.slot().node())) {
                recorder.annotate(new AnsweredElsewhere(name, by.name())::toEvent);
            }
            attempted(completion);
            if (before != null && isCertain(completion)) {
                compared++;
            }
            if (before != null && isCertain(completion) && !before.equals(completion)) {
                String key = Descriptions.value(call.operation().key());
                String change = "%s of %s (%s)".formatted(call.operation().f(), key, name);
                String sentence =
                        "%s was answered with %s, but its repetition at %s with %s"
                                .formatted(change, answer(before), by, answer(completion));
                recorder.recordBreach(new Breach(RepeatedAnswers.RULE, sentence, List.of(by)));
            }
        }

        private static String answer(Completion completion) {
            return switch (completion) {
                case Completion.Ok(Result.Value(Object seen), long version) ->
                        Descriptions.value(seen) + " of index " + version;
                case Completion.Ok(var none, long version) -> "done at index " + version;
                case Completion.Refused(long version) -> "refused at index " + version;
                case Completion.Failed(var why) -> why;
                case Completion.Unknown(var why) -> why;
            };
        }

        private void attempted(Completion completion) {
            if (known == null && isCertain(completion)) {
                known = completion;
                onOutcome.accept(completion);
            }
        }

        private void end() {
            if (known == null) {
                known = first;
                onOutcome.accept(first);
            }
        }
    }
}
