package dev.ordeal.workloads.run.recovery;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.run.clients.ClientSlot;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.recording.CallResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// One round of the reads of declared checks. Those without an answer are tried again after all others, so one wrong query keeps no other
/// check from reading.
public final class CheckReads {
    private static final long POLL_NANOS = 50_000_000L;
    private static final long RETRY_NANOS = 2_000_000_000L;

    /// A server that keeps asking for patience gets this much of it since its last answer.
    private static final long MAX_RETRY_AFTER_NANOS = 600_000_000_000L;

    private final Clients clients;
    private final Scheduler scheduler;
    private final long limitNanos;
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    /// By check and by the client that has to send them.
    private final Map<List<?>, Deque<DeclaredCheck.Read>> queues = new LinkedHashMap<>();

    private int remaining;
    private int nextClient;
    private long lastAnswerNanos;

    /// The end of the latest wait that a server has asked for.
    private long retryAfterNanos = Long.MIN_VALUE;

    private boolean retries = true;

    /// @param limitNanos the round ends when nothing was answered for this long
    public CheckReads(Clients clients, Scheduler scheduler, long limitNanos) {
        this.clients = clients;
        this.scheduler = scheduler;
        this.limitNanos = limitNanos;
    }

    /// As [#run], with one attempt for each read, unless the server says when to come again.
    CompletableFuture<Void> runOnce(List<DeclaredCheck.Read> reads) {
        retries = false;
        return run(reads);
    }

    CompletableFuture<Void> run(List<DeclaredCheck.Read> reads) {
        remaining = reads.size();
        lastAnswerNanos = scheduler.nanos();
        for (DeclaredCheck.Read read : reads) {
            queues.computeIfAbsent(
                            List.of(read.f(), owner(read).map(ClientSlot::process)),
                            first -> new ArrayDeque<>())
                    .add(read);
        }
        if (reads.isEmpty()) {
            over.complete(null);
        }
        queues.values().forEach(this::sendNext);
        return over;
    }

    public static Operation operation(DeclaredCheck.Read read) {
        return new Operation(read.f(), read.key(), read.values().isEmpty() ? null : read.values());
    }

    private Optional<ClientSlot> owner(DeclaredCheck.Read read) {
        return read.process().isPresent()
                ? clients.pool.ofProcess(read.process().getAsLong(), read.f())
                : Optional.empty();
    }

    private void sendNext(Deque<DeclaredCheck.Read> queue) {
        if (queue.isEmpty()) {
            return;
        }
        if (scheduler.nanos() - Math.max(lastAnswerNanos, retryAfterNanos) > limitNanos) {
            end(queue.size());
            return;
        }
        DeclaredCheck.Read read = queue.getFirst();
        Operation operation = operation(read);
        Optional<ClientSlot> client =
                owner(read).or(() -> clients.free(nextClient, operation)).filter(ClientSlot::free);
        if (client.isPresent()) {
            clients.send(client.get(), operation, result -> noteResult(queue, result));
        } else {
            var _ = scheduler.after(POLL_NANOS, () -> sendNext(queue));
        }
    }

    private void noteResult(Deque<DeclaredCheck.Read> queue, CallResult result) {
        DeclaredCheck.Read read = queue.removeFirst();
        boolean isAnswered = result.completion() instanceof Completion.Ok;
        if (isAnswered) {
            lastAnswerNanos = scheduler.nanos();
        }
        long askedNanos = isAnswered ? 0 : askedWaitNanos(result);
        if (isAnswered || (!retries && askedNanos == 0)) {
            end(1);
            sendNext(queue);
        } else {
            nextClient++;
            // The node at which its client once wrote may no longer lead.
            owner(read).ifPresent(clients::moveToLeader);
            queue.add(read);
            if (askedNanos > 0) {
                retryAfterNanos = Math.max(retryAfterNanos, scheduler.nanos() + askedNanos);
            }
            var _ = scheduler.after(Math.max(RETRY_NANOS, askedNanos), () -> sendNext(queue));
        }
    }

    /// The `Retry-After` of a response; 0 if it has none, or asks for too much.
    private long askedWaitNanos(CallResult result) {
        long asked = Duration.ofSeconds(result.responses().retryAfterSeconds()).toNanos();
        return scheduler.nanos() + asked - lastAnswerNanos <= MAX_RETRY_AFTER_NANOS ? asked : 0;
    }

    private void end(int reads) {
        remaining -= reads;
        if (remaining == 0) {
            over.complete(null);
        }
    }
}
