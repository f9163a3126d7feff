package dev.ordeal.nemesis.cluster.live;

import static dev.ordeal.checker.history.Nanos.MILLI;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.system.RepeatedRequests;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Lets the clients of real nodes repeat some of their requests, like a library that retries. A copy has the session and number of the
/// first request, so the system must ignore it. It is sent when the outcome is certain, and its response is ignored. The first command of a
/// session is never repeated, because it could open the session again after its end (docs/inside/decisions.md). All but the clients' calls runs on
/// the scheduler's thread.
final class Repeats {
    /// How long a probe waits for the response to a copy, and then checks that no more copies are sent.
    private static final long PATIENCE_NANOS = 900 * MILLI;

    private static final long PACE_NANOS = 20 * MILLI;

    private final Scheduler scheduler;
    private final RandomGenerator random;
    private volatile double share;
    private long sent;
    private long answered;

    Repeats(Scheduler scheduler, RandomGenerator random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    void share(double part) {
        share = part;
    }

    /// Lets a client repeat its last operation, or not. Called on the client's thread.
    void maybe(Client client, Duration timeout) {
        if (share > 0 && client instanceof RepeatedRequests.Repeater repeater) {
            repeater.repetition(timeout)
                    .ifPresent(repetition -> {
                        scheduler.after(0, () -> maybe(repetition));
                    });
        }
    }

    private void maybe(Callable<Boolean> repetition) {
        if (random.nextDouble() < share) {
            sent++;
            RunThreads.of(scheduler, Thread.ofVirtual().name("repeat"))
                    .newThread(() -> run(repetition))
                    .start();
        }
    }

    private void run(Callable<Boolean> repetition) {
        try {
            if (repetition.call()) {
                scheduler.after(0, () -> answered++);
            }
        } catch (Exception e) {
            // The response to a copy is ignored.
        }
    }

    /// Probes whether a copy that is sent from now on is answered, or that none is sent.
    CompletableFuture<ProbeResult> probe(boolean expectEffect) {
        CompletableFuture<ProbeResult> seen = new CompletableFuture<>();
        probe(expectEffect, sent, answered, scheduler.nanos(), seen);
        return seen;
    }

    private void probe(
            boolean expectEffect,
            long sentBefore,
            long answeredBefore,
            long beganNanos,
            CompletableFuture<ProbeResult> seen) {
        long took = scheduler.nanos() - beganNanos;
        boolean known = expectEffect ? answered > answeredBefore : sent > sentBefore;
        if (known || took >= (expectEffect ? PATIENCE_NANOS : PATIENCE_NANOS / 9)) {
            String evidence =
                    "in %s ms clients sent %s requests a second time, and %s of these were answered"
                            .formatted(took / MILLI, sent - sentBefore, answered - answeredBefore);
            seen.complete(new ProbeResult(known == expectEffect, evidence));
            return;
        }
        scheduler.after(
                PACE_NANOS,
                () -> probe(expectEffect, sentBefore, answeredBefore, beganNanos, seen));
    }
}
