package dev.ordeal.workloads.run;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Connection;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Registers on three nodes that share one map, as a cluster that accepts every fault. A node is silent while a fault
/// hits it. Its optional bug is that the node which a fault has hit finds no values for two seconds afterwards.
public final class ToyStore implements Cluster {
    public static final long SECOND = 1_000_000_000L;
    public static final NodeId LEADER = new NodeId("n1");

    /// A request as the clients' side of a sabotage sees it.
    public record Request(NodeId node, Operation operation, double chance, boolean isAfterLoad) {}

    /// Replaces the answers to some requests.
    public record Interception(Predicate<Request> applies, Completion answer, long afterNanos) {}

    public final List<Interception> interceptions = new ArrayList<>();
    boolean hasBug;
    public boolean followersRefuse;
    long failoverNanos;
    public NodeId namedLeader = LEADER;

    /// So many of the next injections do nothing, which their probes notice.
    public int duds;

    /// The nodes that have ended by themselves.
    final Set<NodeId> failed = new HashSet<>();

    /// How long killed nodes take to start again.
    long restartNanos;

    boolean bypassesLinks;

    /// With [#bypassesLinks], the links still carry some traffic until this many partitions have been healed.
    int partitionsWithTraffic;

    /// After so many restarts of nodes, the store answers every request with HTTP 500.
    int restartsUntilBroken = Integer.MAX_VALUE;

    /// How long a client takes to open, by the number of its process; 0: it is open at once.
    public LongUnaryOperator openingNanos = process -> 0;

    /// The nodes whose reads return the state of so many nanoseconds ago.
    public final Map<NodeId, Long> lags = new HashMap<>();

    private final Map<String, TreeMap<Long, String>> pastValues = new HashMap<>();
    private final Scheduler time;
    private final SplittableRandom random;
    private final Map<String, String> values = new HashMap<>();
    private final Set<Injection> applied = new HashSet<>();
    private final Map<NodeId, Long> staleUntil = new HashMap<>();
    private long silentUntil;
    private boolean hasLoadBegun;
    private boolean isAfterLoad;
    private long lastId;

    public ToyStore(Scheduler time, long seed) {
        this.time = time;
        this.random = new SplittableRandom(seed);
    }

    private void call(NodeId node, Operation operation, Consumer<Completion> answer) {
        Request request = new Request(node, operation, random.nextDouble(), isAfterLoad);
        for (Interception interception : hasLoadBegun ? interceptions : List.<Interception>of()) {
            if (interception.applies.test(request)) {
                time.after(interception.afterNanos, () -> answer.accept(interception.answer));
                return;
            }
        }
        if (time.nanos() < silentUntil
                || applied.stream().anyMatch(injection -> victims(injection).contains(node))) {
            time.after(SECOND, () -> answer.accept(new Completion.Unknown("timed out")));
        } else {
            time.after(SECOND / 500, () -> answer.accept(serve(node, operation)));
        }
    }

    private Completion serve(NodeId node, Operation operation) {
        if (restartsUntilBroken <= 0) {
            return new Completion.Unknown("HTTP 500");
        }
        if (followersRefuse && !node.equals(LEADER)) {
            return new Completion.Failed("not the leader");
        }
        if (operation.f().equals("generate")) {
            return Completion.saw(++lastId, Completion.NO_VERSION);
        }
        String key = operation.requiredKey();
        if (operation.reads()) {
            boolean isStale = hasBug && time.nanos() < staleUntil.getOrDefault(node, 0L);
            return Completion.saw(isStale ? null : valueAt(node, key), Completion.NO_VERSION);
        }
        boolean isCas = operation.f().equals(Operation.CAS);
        if (isCas && !Objects.equals(values.get(key), operation.expected())) {
            return new Completion.Refused(Completion.NO_VERSION);
        }
        values.put(key, isCas ? operation.replacement() : operation.text());
        pastValues
                .computeIfAbsent(key, first -> new TreeMap<>())
                .put(time.nanos(), values.get(key));
        return Completion.done(Completion.NO_VERSION);
    }

    private @Nullable String valueAt(NodeId node, String key) {
        Map.Entry<Long, String> past =
                pastValues
                        .getOrDefault(key, new TreeMap<>())
                        .floorEntry(time.nanos() - lags.getOrDefault(node, 0L));
        return past == null ? null : past.getValue();
    }

    private List<NodeId> victims(Injection injection) {
        if (!injection.nodes().isEmpty()) {
            return List.copyOf(injection.nodes());
        }
        return bypassesLinks
                ? List.of()
                : List.of(nodes().stream().filter(injection::centresOn).findFirst().orElse(LEADER));
    }

    @Override
    public CompletableFuture<Void> strike(Injection injection) {
        if (duds-- <= 0) {
            applied.add(injection);
            if (victims(injection).contains(LEADER)) {
                silentUntil = time.nanos() + failoverNanos;
            }
        }
        return completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> heal(Injection injection) {
        if (restartNanos == 0 || !(injection instanceof Injection.Killed)) {
            return healAtOnce(injection);
        }
        CompletableFuture<Void> started = new CompletableFuture<>();
        time.after(restartNanos, () -> started.complete(null));
        return started.thenCompose(up -> healAtOnce(injection));
    }

    private CompletableFuture<Void> healAtOnce(Injection injection) {
        if (applied.remove(injection)) {
            partitionsWithTraffic--;
            restartsUntilBroken -= injection instanceof Injection.Killed ? 1 : 0;
            victims(injection).forEach(node -> staleUntil.put(node, time.nanos() + 2 * SECOND));
        }
        return completedFuture(null);
    }

    @Override
    public CompletableFuture<ProbeResult> probe(Injection injection, boolean expectEffect) {
        return completedFuture(
                new ProbeResult(
                        applied.contains(injection) == expectEffect, "looked at the nodes"));
    }

    @Override
    public CompletableFuture<Map<Link, Long>> traffic() {
        boolean areIdle = bypassesLinks && partitionsWithTraffic <= 0;
        return completedFuture(
                Link.among(nodes()).stream()
                        .collect(
                                Collectors.toMap(
                                        link -> link, link -> areIdle ? 1 : time.nanos())));
    }

    @Override
    public CompletableFuture<Map<NodeId, NodeStatus>> status() {
        Map<NodeId, NodeStatus> status = new TreeMap<>();
        for (NodeId node : nodes()) {
            String role = node.equals(namedLeader) ? "leader" : "follower";
            status.put(
                    node,
                    new NodeStatus(
                            node,
                            1,
                            role,
                            1,
                            Optional.of(namedLeader),
                            0,
                            0,
                            0,
                            "",
                            new TreeSet<>(),
                            new TreeSet<>(),
                            false));
        }
        return completedFuture(status);
    }

    @Override
    public Connection connect(NodeId node, long process) {
        long neededNanos = openingNanos.applyAsLong(process);
        return new Connection() {
            private boolean isOpen = neededNanos == 0;

            @Override
            public boolean isOpen() {
                return isOpen;
            }

            @Override
            public void open(Duration limit, Consumer<Completion> onEnd) {
                time.after(
                        Math.min(neededNanos, limit.toNanos()),
                        () -> {
                            isOpen = neededNanos <= limit.toNanos();
                            onEnd.accept(
                                    isOpen
                                            ? Completion.done()
                                            : new Completion.Failed("timed out"));
                        });
            }

            @Override
            public Optional<OperationId> identify(Operation operation) {
                return Optional.empty();
            }

            @Override
            public void call(Operation operation, Duration timeout, Consumer<Completion> answer) {
                if (isOpen) {
                    ToyStore.this.call(node, operation, answer);
                    return;
                }
                open(
                        timeout,
                        opened -> {
                            if (isOpen) {
                                ToyStore.this.call(node, operation, answer);
                            } else {
                                answer.accept(opened);
                            }
                        });
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public Set<NodeId> failed() {
        return failed;
    }

    @Override
    public void beginLoad() {
        hasLoadBegun = true;
    }

    @Override
    public void calm() {
        isAfterLoad = true;
    }

    @Override
    public Scheduler scheduler() {
        return time;
    }

    @Override
    public List<NodeId> nodes() {
        return NodeId.first(3);
    }

    @Override
    public CompletableFuture<Void> start() {
        return completedFuture(null);
    }

    @Override
    public Optional<String> whyMissing(Control control) {
        return Optional.empty();
    }

    @Override
    public Path nodeDirectory(NodeId node) {
        return Path.of(node.name());
    }

    @Override
    public void close() {}
}
