package dev.ordeal.workloads.run.load;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.ClientSlot;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.keys.KeyRotation;
import dev.ordeal.workloads.run.keys.RunKeys;
import dev.ordeal.workloads.run.templates.Backoff;
import dev.ordeal.workloads.run.templates.TemplateLoad;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Begins each operation of the load at its planned time, even if earlier ones are open (an open loop). If no client is
/// free, the operation is skipped and counted. If it waited for long instead, a burst would follow each pause of the cluster.
final class Arrivals {
    /// In real time, an operation may begin this much later than planned. At a high rate, any pause of Ordeal itself makes more
    /// operations due than there are clients, and they must take turns.
    private static final long MAX_DELAY_NANOS = 100_000_000L;

    private final Clients clients;
    private final RunKeys keys;
    private final LoadTime load;
    private final RecoveryWait recoveryWait;
    private final long maxDelayNanos;

    /// Null unless the load is that of test templates.
    private final @Nullable TemplateLoad templates;

    /// Null unless the load consists of test commands that back off.
    private final @Nullable Backoff backoff;

    /// Null unless the run chooses its rate.
    private final @Nullable RateControl rate;

    /// The sender that waits for a free client; null: none.
    private @Nullable Sender waiting;

    private int arrived;
    private int skipped;

    Arrivals(
            Scenario scenario,
            Clients clients,
            RunKeys keys,
            LoadTime load,
            RecoveryWait recoveryWait,
            @Nullable TemplateLoad templates,
            @Nullable RateControl rate) {
        this.rate = rate;
        this.clients = clients;
        this.keys = keys;
        this.load = load;
        this.recoveryWait = recoveryWait;
        this.templates = templates;
        this.maxDelayNanos = scenario.spec().cluster().isRealTime() ? MAX_DELAY_NANOS : 0;
        boolean backsOff =
                scenario.timing() != null
                        && scenario.timing().backsOff()
                        && scenario.spec().workload().own().map(OwnLoad::pace).isPresent();
        this.backoff = backsOff ? new Backoff() : null;
    }

    /// The number of planned operations that were due so far.
    int arrived() {
        return arrived;
    }

    /// The number of those for which no client was free.
    int skipped() {
        return skipped;
    }

    /// Sends these operations until the load is over.
    ///
    /// @param startedNanos the time of the scheduler from which their planned times count
    void send(List<Arrival> arrivals, long startedNanos) {
        new Sender(arrivals.iterator(), startedNanos).sendDue();
    }

    /// Goes through one list of arrivals.
    private final class Sender {
        private final Iterator<Arrival> remaining;
        private final long startedNanos;

        /// The arrival whose turn it is; null: the list is used up.
        private @Nullable Arrival next;

        /// Whether [#next] has passed the rate control, which must be asked only once.
        private boolean isAdmitted;

        /// Ends the wait for a free client; null unless it waits for one.
        private @Nullable Cancellable deadline;

        Sender(Iterator<Arrival> remaining, long startedNanos) {
            this.remaining = remaining;
            this.startedNanos = startedNanos;
            advance();
        }

        private void advance() {
            next = remaining.hasNext() ? remaining.next() : null;
            isAdmitted = false;
        }

        /// Sends the operations that are due, and schedules itself for the next one.
        void sendDue() {
            for (Arrival arrival = next; arrival != null && !load.isOver(); arrival = next) {
                long dueNanos = startedNanos + arrival.atNanos();
                long lateNanos = load.nanos() - dueNanos;
                if (lateNanos < 0) {
                    var _ = load.scheduler().after(-lateNanos, this::sendDue);
                    return;
                }
                if (!isAdmitted && !admit(arrival, dueNanos)) {
                    advance();
                    continue;
                }
                isAdmitted = true;
                boolean mayWait = lateNanos < maxDelayNanos;
                if (!offer(arrival, mayWait)) {
                    waitForClient(maxDelayNanos - lateNanos);
                    return;
                }
                advance();
                if (mayWait) {
                    // Let the answers that have come in be recorded first, or they would look
                    // concurrent with the next operation.
                    var _ = load.scheduler().after(0, this::sendDue);
                    return;
                }
            }
        }

        private void waitForClient(long limitNanos) {
            waiting = this;
            deadline = load.scheduler().after(limitNanos, this::endWait);
        }

        void endWait() {
            if (deadline != null) {
                deadline.cancel();
                deadline = null;
                var _ = load.scheduler().after(0, this::sendDue);
            }
        }
    }

    private boolean admit(Arrival arrival, long dueNanos) {
        return !keys.borrowed.disturbsProbe(arrival.operation())
                && (rate == null || rate.admitsOperation())
                && recoveryWait.admitsOperation(dueNanos);
    }

    /// Begins an operation or skips it.
    ///
    /// @return false if it did neither, because no client is free and the operation may wait for one
    private boolean offer(Arrival arrival, boolean mayWait) {
        if (templates != null) {
            arrived++;
            templates.arrive(arrival.operation());
            return true;
        }
        Optional<ClientSlot> free =
                clients.free(arrival.slot(), arrival.operation())
                        .or(() -> clients.pool.selectSpare(arrival.slot(), arrival.operation()));
        if (free.isEmpty() && mayWait) {
            return false;
        }
        arrived++;
        if (free.isEmpty() || !begin(free.get(), arrival)) {
            skipped++;
            if (rate != null) {
                rate.noteSkipped();
            }
        }
        return true;
    }

    /// @return false if test commands back off from the client's node
    private boolean begin(ClientSlot client, Arrival arrival) {
        if (backoff != null && !backoff.allows(client.node(), load.nanos())) {
            return false;
        }
        KeyRotation.Routed routed = keys.route(arrival.operation());
        Consumer<Completion> onEnd =
                rate == null
                        ? routed.onEnd()
                        : routed.onEnd().andThen(rate.track(client.node(), routed.operation()));
        clients.begin(
                client,
                routed.operation(),
                arrival.retries(),
                completion -> {
                    onEnd.accept(completion);
                    if (backoff != null) {
                        backoff.note(client.node(), completion, load.nanos());
                    }
                    if (waiting != null) {
                        waiting.endWait();
                        waiting = null;
                    }
                });
        return true;
    }
}
