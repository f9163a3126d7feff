package dev.ordeal.workloads.run.recovery;

import static dev.ordeal.checker.history.Nanos.SECOND;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.bounds.Exhausted;
import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.data.StaleReadsCheck;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.lag.FinalRound;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The final reads of registers, transactions and banks. It reads every key from every node, and reads a key again after growing pauses until it
/// has settled or the time is over.
public final class SettlingReads {
    private static final long FIRST_PAUSE_NANOS = SECOND / 4;

    /// If reads must not lag, different answers are a violation already. Waiting only shows whether a value is gone.
    private static final long DIFFERENCE_NANOS = 5 * SECOND;

    /// If reads may lag, a node that refuses them may be catching up, and is asked for this long.
    private static final long REFUSAL_NANOS = 3 * SECOND;

    /// The bound of the check between two rounds. It counts steps, so that a simulation does not depend on the machine.
    private static final long MAX_STEPS = 20_000_000;

    private final Workload workload;
    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Polling polling;
    private final Clients clients;
    private final Recorder recorder;
    private final long healingNanos;
    private final BooleanSupplier isHopeless;
    private final long stalledNanos;
    private final boolean checksDurability;
    private final Set<String> answeredKeys = new HashSet<>();

    /// Null unless reads may lag. Then even nodes that agree may all be behind, which only the check can tell.
    private final @Nullable LagCheck lagCheck;

    private record LagCheck(
            BiFunction<History, Bounds, Set<String>> findUnsettled, Supplier<History> history) {
        Predicate<String> unsettledKeys() {
            Bounds bounds = Bounds.defaults().withSteps(MAX_STEPS).withExplainTime(Duration.ZERO);
            try {
                return findUnsettled.apply(history.get(), bounds)::contains;
            } catch (Exhausted e) {
                return key -> true;
            }
        }
    }

    /// @param isHopeless whether so many nodes have failed for good that reading again cannot help
    public SettlingReads(
            Scenario scenario,
            Cluster cluster,
            Clients clients,
            Recorder recorder,
            long healingNanos,
            BooleanSupplier isHopeless) {
        this.isHopeless = isHopeless;
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.polling = new Polling(scheduler);
        this.clients = clients;
        this.recorder = recorder;
        this.healingNanos = healingNanos;
        this.stalledNanos = scenario.spec().operationTimeout().toNanos() + 5 * SECOND;
        this.workload = scenario.spec().workload();
        this.checksDurability = scenario.checksDurability();
        this.lagCheck = createLagCheck(scenario, recorder).orElse(null);
    }

    private static Optional<LagCheck> createLagCheck(Scenario scenario, Recorder recorder) {
        if (scenario.checksDurability()) {
            return Optional.of(new LagCheck(Durability::findUnsettledKeys, recorder.keepEvents()));
        }
        return scenario.staleReadsCheck()
                .map(name ->
                        new LagCheck(
                                (history, bounds) ->
                                        StaleReadsCheck.unsettledKeys(name, history, bounds),
                                recorder.keepEvents()));
    }

    /// A final read has one key, also if it is a transaction.
    private String keyOf(Operation read) {
        return workload.keys(read).getFirst();
    }

    /// Completes with the keys for which some node has answered.
    public CompletableFuture<Set<String>> run(List<Operation> reads) {
        return read(reads)
                .thenCompose(first -> readAgain(reads, first, scheduler.nanos(), 0))
                .thenApply(settled -> answeredKeys);
    }

    /// @param sinceNanos the end of the first round, which may have taken long
    /// @param waitedNanos how long after that the last round began
    private CompletableFuture<Void> readAgain(
            List<Operation> reads, ReadRound last, long sinceNanos, long waitedNanos) {
        List<Operation> unsettled =
                waitedNanos >= healingNanos || isHopeless.getAsBoolean()
                        ? List.of()
                        : reads.stream().filter(isUnsettled(last, waitedNanos)).toList();
        if (unsettled.isEmpty()) {
            return completedFuture(null);
        }
        long elapsed = scheduler.nanos() - sinceNanos;
        long pause = Math.max(FIRST_PAUSE_NANOS, Math.min(2 * elapsed, healingNanos - elapsed));
        return FinalRounds.sleep(cluster, Duration.ofNanos(pause))
                .thenCompose(slept -> read(unsettled))
                .thenCompose(round -> readAgain(unsettled, round, sinceNanos, elapsed + pause));
    }

    private Predicate<Operation> isUnsettled(ReadRound last, long waitedNanos) {
        if (lagCheck != null) {
            Predicate<String> keys = lagCheck.unsettledKeys();
            return read -> last.answers(read).isEmpty() || keys.test(keyOf(read));
        }
        return read ->
                !answeredKeys.contains(keyOf(read))
                        || (last.answers(read).size() > 1 && waitedNanos < DIFFERENCE_NANOS);
    }

    private CompletableFuture<ReadRound> read(List<Operation> reads) {
        List<NodeId> nodes =
                cluster.clientNodes().stream()
                        .filter(node ->
                                !cluster.lost().contains(node)
                                        && reads.stream()
                                                .allMatch(read -> cluster.serves(node, read.f())))
                        .toList();
        recorder.add(FinalRound::beginningAt);
        // A standby may refuse every transaction, and durability does not need its answers, so it
        // is waited for once.
        boolean insists = lagCheck != null && (!checksDurability || answeredKeys.isEmpty());
        ReadRound round =
                new ReadRound(clients, scheduler, nodes, reads, insists ? REFUSAL_NANOS : 0);
        return polling.until(
                        now -> now - round.lastCompletionNanos() >= stalledNanos, round::advance)
                .thenApply(complete -> {
                    round.stop();
                    reads.stream()
                            .filter(read -> !round.answers(read).isEmpty())
                            .forEach(read -> answeredKeys.add(keyOf(read)));
                    return round;
                });
    }
}
