package dev.ordeal.workloads.run;

import dev.ordeal.checker.declared.DeclaredCheck;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Scheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// One round of the reads of declared checks. Those without an answer are tried again after all others, so one wrong query keeps no other
/// check from reading.
final class CheckReads {
    private static final long POLL_NANOS = 50_000_000L;
    private static final long RETRY_NANOS = 2_000_000_000L;

    private final Clients clients;
    private final Scheduler scheduler;
    private final long limitNanos;
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    /// By check and by the client that has to send them.
    private final Map<List<?>, Deque<DeclaredCheck.Read>> queues = new LinkedHashMap<>();

    private int remaining;
    private int nextClient;
    private long lastAnswerNanos;

    private boolean retries = true;

    /// @param limitNanos the round ends when nothing was answered for this long
    CheckReads(Clients clients, Scheduler scheduler, long limitNanos) {
        this.clients = clients;
        this.scheduler = scheduler;
        this.limitNanos = limitNanos;
    }

    /// As [#run], with one attempt for each read.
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

    static Operation operation(DeclaredCheck.Read read) {
        return new Operation(read.f(), read.key(), read.values().isEmpty() ? null : read.values());
    }

    private Optional<ClientSlot> owner(DeclaredCheck.Read read) {
        return read.process().isPresent()
                ? clients.ofProcess(read.process().getAsLong(), read.f())
                : Optional.empty();
    }

    private void sendNext(Deque<DeclaredCheck.Read> queue) {
        if (queue.isEmpty()) {
            return;
        }
        if (scheduler.nanos() - lastAnswerNanos > limitNanos) {
            end(queue.size());
            return;
        }
        DeclaredCheck.Read read = queue.getFirst();
        Operation operation = operation(read);
        Optional<ClientSlot> client =
                owner(read).or(() -> clients.free(nextClient, operation)).filter(ClientSlot::free);
        if (client.isPresent()) {
            clients.begin(client.get(), operation, completion -> completed(queue, completion));
        } else {
            var unused = scheduler.after(POLL_NANOS, () -> sendNext(queue));
        }
    }

    private void completed(Deque<DeclaredCheck.Read> queue, Completion completion) {
        DeclaredCheck.Read read = queue.removeFirst();
        if (completion instanceof Completion.Ok) {
            lastAnswerNanos = scheduler.nanos();
        }
        if (completion instanceof Completion.Ok || !retries) {
            end(1);
            sendNext(queue);
        } else {
            nextClient++;
            queue.add(read);
            var unused = scheduler.after(RETRY_NANOS, () -> sendNext(queue));
        }
    }

    private void end(int reads) {
        remaining -= reads;
        if (remaining == 0) {
            over.complete(null);
        }
    }
}
