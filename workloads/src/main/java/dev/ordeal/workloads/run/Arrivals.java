package dev.ordeal.workloads.run;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Begins each operation of the load at its planned time, even if earlier ones are open (an open loop). If no client is
/// free, the operation is skipped and counted. If it waited instead, a burst would follow each pause of the cluster.
final class Arrivals {
    private final Clients clients;
    private final RunKeys keys;
    private final LoadTime load;
    private final RecoveryWait recoveryWait;

    /// Null unless the load is that of test templates.
    private final @Nullable TemplateLoad templates;

    /// Null unless the load consists of test commands that back off.
    private final @Nullable Backoff backoff;

    /// Null unless the run chooses its rate.
    private final @Nullable RateControl rate;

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
        arrive(arrivals, startedNanos, 0);
    }

    private void arrive(List<Arrival> arrivals, long startedNanos, int next) {
        for (int i = next; i < arrivals.size() && !load.isOver(); i++) {
            Arrival arrival = arrivals.get(i);
            long wait = startedNanos + arrival.atNanos() - load.nanos();
            if (wait > 0) {
                int rest = i;
                var unused =
                        load.scheduler().after(wait, () -> arrive(arrivals, startedNanos, rest));
                return;
            }
            if ((rate != null && !rate.admitsOperation())
                    || !recoveryWait.admitsOperation(startedNanos + arrival.atNanos())) {
                continue;
            }
            arrived++;
            if (templates != null) {
                templates.arrive(arrival.operation());
                continue;
            }
            Optional<ClientSlot> free =
                    clients.free(arrival.slot(), arrival.operation())
                            .or(() -> clients.spare(arrival.slot(), arrival.operation()));
            if (free.isEmpty() || !begin(free.get(), arrival)) {
                skipped++;
                if (rate != null) {
                    rate.noteSkipped();
                }
            }
        }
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
                });
        return true;
    }
}
