package dev.ordeal.workloads.run.keys;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.FreshKeyEvents;
import dev.ordeal.checker.sufficiency.AgedKeys;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.ClientSessions;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.UntilAnswered;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.recovery.Readiness;
import dev.ordeal.workloads.run.recovery.SettlingReads;
import dev.ordeal.workloads.workload.KeyLifetime;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The keys of a run: keeps them clear of [old data][OldData], decides at its start whether they [retire][KeyRotation], and reads the retired ones back at its end.
public final class RunKeys {
    /// Retired keys are read in batches. Each has the whole time limit, so that the length of the run does not matter.
    private static final int BATCH = 100;

    /// The first final reads of a plan are those of the keys with which the run tests that the cluster answers.
    private static final int KEYS_OF_DEMANDS = 20;

    /// How long a change before the load may take to show, if reads may lag.
    static final long LAG_NANOS = 10_000_000_000L;

    private final Scenario scenario;
    private final RunSpec spec;
    private final Cluster cluster;
    private final Clients clients;
    private final Recorder recorder;
    private final Readiness readiness;
    private final Polling polling;
    private final OldData oldData;
    private OldData.Keys chosen = OldData.Keys.PLANNED;

    private final boolean readsLag;

    /// The keys of probes that the final reads must cover, unless they have retired.
    private final Set<String> probedKeys = new LinkedHashSet<>();

    public final BorrowedKeys borrowed;

    private boolean probesFreshKeys;
    private int usedFreshKeys;

    /// Null if the run keeps its keys.
    private @Nullable KeyRotation rotation;

    public RunKeys(
            Scenario scenario,
            Cluster cluster,
            Clients clients,
            Recorder recorder,
            Readiness readiness) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.cluster = cluster;
        this.clients = clients;
        this.recorder = recorder;
        this.readiness = readiness;
        this.polling = new Polling(cluster.scheduler());
        this.readsLag = scenario.staleReadsCheck().isPresent();
        this.borrowed = new BorrowedKeys(spec.workload(), spec.keys());
        this.oldData = new OldData(scenario, cluster, clients, recorder);
    }

    /// Makes sure that the keys have no data from before the run. Call it when the nodes have started, before any other operation.
    public CompletableFuture<Void> avoidOldData() {
        return readiness
                .trackStep("the first answers", oldData.avoid(readiness::newStartTimeLimit))
                .thenAccept(keys -> chosen = keys);
    }

    /// What the run has done about data from before it; empty if it has found none.
    public Optional<String> noteOnOldData() {
        return oldData.note();
    }

    /// Decides whether the keys retire, and whether probes get fresh ones. Call it when the cluster has given its first answers.
    public CompletableFuture<Void> prepare() {
        long operations = scenario.plan().arrivals().size();
        KeyLifetime lifetime =
                KeyLifetime.of(spec.workload())
                        .map(usual -> readsLag ? usual.withLaggingReads(operations) : usual)
                        .orElse(null);
        boolean retires = scenario.rules().settings().retiresKeys();
        if (lifetime == null || !(retires || scenario.rules().probes().probesFreshKeys())) {
            return completedFuture(null);
        }
        FreshKeyTrial trial =
                new FreshKeyTrial(spec, clients, recorder, polling, readsLag ? LAG_NANOS : 0);
        return freshKeysWork(lifetime, trial)
                .thenCompose(work -> {
                    probesFreshKeys = work && scenario.rules().probes().probesFreshKeys();
                    if (!work) {
                        recorder.add(FreshKeyEvents::failed);
                    } else if (retires) {
                        rotation =
                                new KeyRotation(
                                        spec,
                                        lifetime,
                                        cluster.scheduler()::nanos,
                                        this::takeFreshKey);
                    }
                    return trial.hasChangedFirstKey()
                            ? readiness.runOpeningOperations()
                            : completedFuture(null);
                });
    }

    private CompletableFuture<Boolean> freshKeysWork(KeyLifetime lifetime, FreshKeyTrial trial) {
        // The streams of nodes would show the trial's changes, which the history lacks.
        if (lifetime.equals(KeyLifetime.PLANNED) || spec.nodesRecordElections()) {
            return completedFuture(true);
        }
        if (cluster.sessions().filter(ClientSessions::createsKeysAtStart).isPresent()) {
            return completedFuture(false);
        }
        return switch (chosen) {
            case PLANNED -> trial.run();
            case TAGGED -> completedFuture(true);
            case RESET -> completedFuture(false);
        };
    }

    private String takeFreshKey() {
        return spec.workload().key(spec.keys() + FreshKeyTrial.KEYS + ++usedFreshKeys);
    }

    /// A key for a probe, and the operations that must succeed before others on it.
    public record ProbeKey(String name, List<Operation> openings) {}

    public boolean hasFreshProbeKeys() {
        return probesFreshKeys;
    }

    /// Takes a fresh key for a probe or, if the run has none, the next of the load's keys.
    public ProbeKey takeProbeKey() {
        if (!probesFreshKeys) {
            return new ProbeKey(borrowed.takeNext(), List.of());
        }
        String key = takeFreshKey();
        return new ProbeKey(key, spec.workload().openings(key));
    }

    /// Adds the keys of a probe's operation to the final reads. Linearizable registers are left out: any read of one must be up to
    /// date, so the probe reads it back at once, before it can expire in a store whose keys have a time to live.
    public void noteProbed(Operation operation) {
        if (!isReadBackAtOnce()) {
            requireFinalRead(operation);
        }
    }

    public void requireFinalRead(Operation operation) {
        for (String key : spec.workload().keys(operation)) {
            if (rotation != null && probesFreshKeys && !isReadBackAtOnce()) {
                rotation.retire(key);
            } else {
                probedKeys.add(key);
            }
        }
    }

    /// Takes back [#requireFinalRead] for a register that a probe has read.
    public void noteReadBack(String key) {
        if (isReadBackAtOnce()) {
            probedKeys.remove(key);
        }
    }

    private boolean isReadBackAtOnce() {
        return Claims.readsMayLag(spec.workload().name()) && !readsLag;
    }

    public KeyRotation.Routed route(Operation planned) {
        return rotation == null ? new KeyRotation.Routed(planned) : rotation.route(planned);
    }

    /// The final reads of the keys that are still in use.
    public Collection<Operation> finalReads(Collection<Operation> planned) {
        Stream<Operation> ofLoad =
                rotation == null
                        ? planned.stream()
                        : Stream.concat(
                                planned.stream().limit(Math.max(spec.keys(), KEYS_OF_DEMANDS)),
                                readsOf(rotation.inUse()));
        return Stream.concat(ofLoad, readsOf(List.copyOf(probedKeys))).distinct().toList();
    }

    private Stream<Operation> readsOf(List<String> keys) {
        return keys.stream().flatMap(key -> spec.workload().finalReads(key).stream());
    }

    /// Reads the keys in use and the retired ones together, and records how many of the latter were answered.
    public CompletableFuture<Void> readAll(Collection<Operation> inUse, SettlingReads reader) {
        List<String> retired = rotation == null ? List.of() : rotation.retired();
        return reader.run(Stream.concat(inUse.stream(), readsOf(retired)).distinct().toList())
                .thenAccept(answered -> {
                    if (rotation != null) {
                        long count = retired.stream().filter(answered::contains).count();
                        recorder.add(now -> AgedKeys.readBack(now, retired.size(), count));
                    }
                });
    }

    /// Reads each retired key, and records how far that came.
    ///
    /// @param nodes those that must each answer; empty: any one
    public CompletableFuture<Void> readRetired(List<NodeId> nodes) {
        if (rotation == null) {
            return completedFuture(null);
        }
        List<String> keys = rotation.retired();
        CompletableFuture<Integer> read = completedFuture(0);
        for (int first = 0; first < keys.size(); first += BATCH) {
            int from = first;
            int to = Math.min(keys.size(), from + BATCH);
            read =
                    read.thenCompose(count ->
                            count < from
                                    ? completedFuture(count)
                                    : readBatch(keys.subList(from, to), nodes)
                                            .thenApply(answered -> answered ? to : from));
        }
        return read.thenAccept(count -> {
            clients.giveUp();
            recorder.add(now -> AgedKeys.readBack(now, keys.size(), count));
        });
    }

    private CompletableFuture<Boolean> readBatch(List<String> keys, List<NodeId> nodes) {
        UntilAnswered batch = new UntilAnswered(spec.workload(), clients).backingOff();
        int client = 0;
        for (Operation read : readsOf(keys).toList()) {
            if (nodes.isEmpty()) {
                batch.add(read, client++);
            }
            nodes.stream()
                    .filter(node -> cluster.serves(node, read.f()))
                    .forEach(node -> batch.add(read, node));
        }
        // A system may be no faster than its load.
        long atRateNanos = (long) (1e9 * keys.size() * Math.max(1, nodes.size()) / spec.rate());
        return polling.until(
                polling.patience(readiness.healingNanos() + atRateNanos), batch::advance);
    }
}
