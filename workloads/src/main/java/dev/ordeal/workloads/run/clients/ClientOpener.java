package dev.ordeal.workloads.run.clients;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.plan.RunSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Opens a client before its first operation begins, under a time limit of its own. A large driver may need seconds for that, which
/// must count neither as the latency of an operation nor against its timeout.
///
/// In simulated time, loading a driver takes no time. There a client opens within its first operation, which saves two thread
/// switches, until one has needed [too long][#noteUnopened] for that.
final class ClientOpener {
    /// The limit until some client has opened, and has shown how long that takes.
    private static final Duration FIRST_LIMIT = Duration.ofSeconds(10);

    /// Afterwards the limit is the timeout of an operation, plus the slowest opening at the healthy cluster times this. It stays short
    /// for quick clients, so that one which hangs during a fault is soon replaced.
    private static final int MARGIN = 3;

    /// How often the limit of a client doubles while its openings keep timing out.
    private static final int MAX_DOUBLINGS = 2;

    private final Scheduler scheduler;
    private final Duration timeout;
    private final BooleanSupplier wasDisturbed;
    private final Map<ClientSlot, Consumer<Completion>> opening = new LinkedHashMap<>();
    private final Map<ClientSlot, Integer> timeoutsInARow = new HashMap<>();
    private boolean opensSeparately;
    private boolean hasOpenedOne;
    private long slowestNanos;

    /// @param wasDisturbed whether a fault has struck so far
    ClientOpener(RunSpec spec, Scheduler scheduler, BooleanSupplier wasDisturbed) {
        this.scheduler = scheduler;
        this.timeout = spec.timeout();
        this.wasDisturbed = wasDisturbed;
        this.opensSeparately = spec.cluster().isRealTime();
    }

    /// Whether this connection needs [#open] before its next operation.
    boolean mustOpen(Connection connection) {
        return opensSeparately && !connection.isOpen();
    }

    /// Opens the client of a slot.
    ///
    /// @param onEnd called once on the scheduler's thread, with [Completion.Ok] or [Completion.Failed]
    void open(ClientSlot slot, Connection connection, Consumer<Completion> onEnd) {
        long beganNanos = scheduler.nanos();
        Duration limit = limitOf(slot);
        opening.put(slot, onEnd);
        Consumer<Completion> end =
                outcome -> {
                    // It is missing if the run has given it up.
                    if (opening.remove(slot, onEnd)) {
                        learnFrom(outcome, slot, scheduler.nanos() - beganNanos, limit);
                        onEnd.accept(outcome);
                    }
                };
        connection.open(limit, outcome -> scheduler.after(0, () -> end.accept(outcome)));
    }

    private Duration limitOf(ClientSlot slot) {
        Duration limit =
                timeout.plus(hasOpenedOne ? Duration.ofNanos(MARGIN * slowestNanos) : FIRST_LIMIT);
        return limit.multipliedBy(
                1L << Math.min(MAX_DOUBLINGS, timeoutsInARow.getOrDefault(slot, 0)));
    }

    private void learnFrom(Completion outcome, ClientSlot slot, long tookNanos, Duration limit) {
        if (outcome instanceof Completion.Ok) {
            hasOpenedOne = true;
            timeoutsInARow.remove(slot);
            if (!wasDisturbed.getAsBoolean()) {
                slowestNanos = Math.max(slowestNanos, tookNanos);
            }
        } else if (tookNanos >= limit.toNanos()) {
            timeoutsInARow.merge(slot, 1, Integer::sum);
        }
    }

    /// Notes an operation that failed after this time because its client had not opened.
    void noteUnopened(long tookNanos) {
        opensSeparately |= tookNanos >= timeout.toNanos() && !wasDisturbed.getAsBoolean();
    }

    /// Whether opening takes so long that the clients should open before the load, which would otherwise find all of them busy.
    boolean isSlow() {
        return slowestNanos > timeout.toNanos() / 2;
    }

    /// The number of clients that are opening now.
    int count() {
        return opening.size();
    }

    /// Ends every opening as failed.
    void giveUp(String why) {
        List.copyOf(opening.keySet()).forEach(slot -> giveUp(slot, why));
    }

    /// Ends the opening of this client as failed, if it is opening.
    void giveUp(ClientSlot slot, String why) {
        Consumer<Completion> onEnd = opening.remove(slot);
        if (onEnd != null) {
            onEnd.accept(new Completion.Failed("not sent: " + why));
        }
    }
}
