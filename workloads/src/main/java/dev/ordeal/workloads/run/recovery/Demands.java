package dev.ordeal.workloads.run.recovery;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.plan.LoadPlan;
import dev.ordeal.workloads.run.clients.ClientSlot;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.recording.CallResult;
import dev.ordeal.workloads.workload.Workload;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Tries the planned demands, each through the next client, until the cluster has answered a change and a read. If the workload has
/// no read, a change is enough.
final class Demands {
    /// On real nodes, demands wait for this part of the time since the first one, so that the planned ones last until the time
    /// limit.
    private static final long PAUSES_PER_ELAPSED_TIME = 40;

    /// The divisor for longer pauses, where each demand may start a program.
    private static final long PAUSES_OF_KINDS = 5;

    /// Spare demands take their values after those with which a run waits for followers.
    private static final int FIRST_SPARE_VALUE = 500_000;

    private final Workload workload;
    private final Cluster cluster;
    private final Clients clients;
    private final List<Operation> planned;
    private final boolean slowsDown;

    /// The key of the demands that follow the planned ones.
    private final String spareKey;

    private int spareDemands;

    /// The place in the plan. Healing continues where the start ended, so that no value is written twice.
    private int next;

    private int nextClient;

    /// The key of the change that the latest round has made; null if it has made none.
    private @Nullable String changedKey;

    Demands(
            Workload workload,
            Cluster cluster,
            Clients clients,
            List<Operation> planned,
            String spareKey,
            boolean slowsDown) {
        this.cluster = cluster;
        this.workload = workload;
        this.clients = clients;
        this.planned = planned;
        this.spareKey = spareKey;
        this.slowsDown = slowsDown;
    }

    /// @param readsFirstUntilNanos until then, a key is changed only after it was read, because a change would hide that the key
    /// had lost its value. Afterwards, changes get their turn in a cluster that answers no reads.
    /// @param afterFaults whether spare demands follow the planned ones. A shrunk or edited plan may have none left by then, and
    /// the time in which nothing is asked would count against the system.
    Round round(long beganNanos, long readsFirstUntilNanos, boolean afterFaults, Routing routing) {
        changedKey = null;
        return new Round(beganNanos, readsFirstUntilNanos, afterFaults, routing);
    }

    /// Creates a further operation that tests whether the healed cluster answers, after those of the plan are used up. Successive calls
    /// alternate between a read and a change, unless the workload has no read.
    private Operation createSpareDemand() {
        Optional<Operation> read = workload.read(spareKey).filter(any -> spareDemands % 2 == 0);
        String fresh = LoadPlan.valueAfterHealing(FIRST_SPARE_VALUE + spareDemands++);
        return read.orElseGet(() -> workload.change(spareKey, fresh));
    }

    Optional<String> changedKey() {
        return Optional.ofNullable(changedKey);
    }

    /// Whether enough demands are left for another round of faults. If none remained for the end, a healthy cluster would show no progress.
    boolean canSpareSome() {
        return next < planned.size() / 3;
    }

    /// @param needsEach whether each kind must be answered; otherwise any one will do
    Kinds ofKinds(long beganNanos, boolean needsEach, Routing routing) {
        return new Kinds(beganNanos, needsEach, routing);
    }

    /// Returns the routing for demands that come before or during the load. It departs from the turn of the clients only
    /// for a neglected node, so that a stored plan meets its faults in the same state.
    Routing routeInTurn() {
        return new Routing(Optional::empty, /* movesClients= */ false);
    }

    /// Returns the routing for the demands after the load, on which the check `progress` rests.
    Routing routeToEveryNode(Supplier<Optional<NodeId>> leader) {
        return new Routing(leader, /* movesClients= */ workload.own().isEmpty());
    }

    /// Selects the clients for the demands of one round.
    final class Routing {
        private final Supplier<Optional<NodeId>> leader;

        /// Whether a client may go to a node that has none, and stay there.
        private final boolean movesClients;

        private final Map<String, DemandTargets> targetsByKind = new HashMap<>();

        private Routing(Supplier<Optional<NodeId>> leader, boolean movesClients) {
            this.leader = leader;
            this.movesClients = movesClients;
        }

        /// Returns the client that must now send the demand; empty if none is free.
        private Optional<ClientSlot> selectClient(Operation demand) {
            ClientSlot inTurn = clients.free(nextClient++, demand).orElse(null);
            if (inTurn == null) {
                return Optional.empty();
            }
            List<NodeId> nodes = cluster.clientNodes();
            List<NodeId> available =
                    nodes.stream()
                            .filter(node -> cluster.serves(node, demand.f()))
                            .filter(node ->
                                    clients.pool.freeAt(node).isPresent()
                                            || (movesClients && !clients.pool.hasClientOf(node)))
                            .toList();
            DemandTargets targets =
                    targetsByKind.computeIfAbsent(
                            demand.f(), kind -> new DemandTargets(nodes.size()));
            NodeId target =
                    targets.choose(available, leader.get().orElse(null)).orElse(inTurn.node());
            targets.noteAsked(target);
            ClientSlot client =
                    target.equals(inTurn.node())
                            ? inTurn
                            : clients.pool.freeAt(target).orElse(inTurn);
            if (!client.node().equals(target)) {
                client.moveTo(target);
            }
            return Optional.of(client);
        }
    }

    /// The demands of a workload that the system brings, where nobody knows what reads and what changes.
    final class Kinds {
        private final long beganNanos;
        private final boolean needsEach;
        private final Routing routing;
        private final Set<String> unanswered = new HashSet<>();
        private long dueNanos = Long.MIN_VALUE;

        private Kinds(long beganNanos, boolean needsEach, Routing routing) {
            this.routing = routing;
            this.beganNanos = beganNanos;
            this.needsEach = needsEach;
            planned.subList(next, planned.size()).forEach(demand -> unanswered.add(demand.f()));
        }

        /// As [Round#advance], with one operation at a time.
        boolean advance(long nowNanos) {
            if (nowNanos < dueNanos || !clients.idle()) {
                return unanswered.isEmpty();
            }
            dueNanos = nowNanos + (nowNanos - beganNanos) / PAUSES_OF_KINDS;
            IntStream.range(next, planned.size())
                    .filter(place -> unanswered.contains(planned.get(place).f()))
                    .findFirst()
                    .ifPresent(this::begin);
            return unanswered.isEmpty();
        }

        private void begin(int place) {
            Operation demand = planned.get(place);
            routing.selectClient(demand)
                    .ifPresent(slot -> {
                        next = place + 1;
                        clients.send(slot, demand, result -> ended(demand, result));
                    });
        }

        private void ended(Operation demand, CallResult result) {
            if (result.isAnswerIn(workload)) {
                unanswered.removeIf(kind -> !needsEach || kind.equals(demand.f()));
            }
        }
    }

    /// The demands at the start, or those after healing.
    final class Round {
        private final long beganNanos;
        private final long readsFirstUntilNanos;
        private final boolean hasSpares;
        private final Routing routing;
        private final Set<Operation> answeredReads = new HashSet<>();
        private boolean isChanged;
        private long dueNanos = Long.MIN_VALUE;

        private Round(
                long beganNanos, long readsFirstUntilNanos, boolean hasSpares, Routing routing) {
            this.hasSpares = hasSpares;
            this.routing = routing;
            this.beganNanos = beganNanos;
            this.readsFirstUntilNanos = readsFirstUntilNanos;
        }

        /// Begins the next demand, if one is due. Call it repeatedly until it returns true: then the cluster has answered.
        boolean advance(long nowNanos) {
            boolean canRead = workload.read(workload.key(1)).isPresent();
            if (isChanged && !(canRead && answeredReads.isEmpty())) {
                return true;
            }
            if (nowNanos >= dueNanos && (next < planned.size() || hasSpares)) {
                if (slowsDown) {
                    dueNanos = nowNanos + (nowNanos - beganNanos) / PAUSES_PER_ELAPSED_TIME;
                }
                begin(takeNext(/* readsFirst= */ nowNanos < readsFirstUntilNanos));
            }
            return false;
        }

        /// Takes the next demand, unless a read must be answered before it.
        private Operation takeNext(boolean readsFirst) {
            boolean isPlanned = next < planned.size();
            Operation demand = isPlanned ? planned.get(next) : createSpareDemand();
            Optional<Operation> read = readsFirst ? findMissingRead(demand) : Optional.empty();
            next += isPlanned && read.isEmpty() ? 1 : 0;
            return read.orElse(demand);
        }

        /// Finds a read that must be answered before this demand.
        private Optional<Operation> findMissingRead(Operation demand) {
            if (isRead(demand)) {
                return Optional.empty();
            }
            return workload.keys(demand).stream()
                    .flatMap(key -> workload.read(key).stream())
                    .filter(read -> !answeredReads.contains(read))
                    .findFirst();
        }

        private void begin(Operation operation) {
            routing.selectClient(operation)
                    .ifPresent(
                            slot -> clients.begin(slot, operation, end -> ended(operation, end)));
        }

        private void ended(Operation operation, Completion completion) {
            if (!(completion instanceof Completion.Ok)) {
                return;
            }
            if (isRead(operation)) {
                answeredReads.add(operation);
            } else {
                isChanged = true;
                changedKey = workload.keys(operation).getFirst();
            }
        }
    }

    /// Whether this is the workload's operation for reading a key.
    private boolean isRead(Operation operation) {
        return workload.read(workload.keys(operation).getFirst()).equals(Optional.of(operation));
    }
}
