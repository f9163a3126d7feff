package dev.ordeal.workloads.run.clients;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.system.ClientSessions;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.recording.LeaseProbe;
import dev.ordeal.workloads.workload.Mistakes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The clients of a run, spread over its nodes in turn. It selects one for each operation.
public final class ClientPool implements AutoCloseable {
    /// Probes have a client at each node for each request that they may have open there, within these limits. Each connects when it is
    /// first needed.
    public static final int MIN_PROBE_CLIENTS = 3;

    private static final int MAX_PROBE_CLIENTS = 32;

    private final RunSpec spec;
    private final Cluster cluster;
    private final LeaseProbe leaseProbe;
    private final int mostOpen;
    private final boolean probesLeases;
    private final List<NodeId> nodes;
    private final List<ClientSlot> slots = new ArrayList<>();

    /// So many of the first clients may take any operation. The others only take those of episodes.
    private final int shared;

    /// So many of those take operations in turn. The others only step in for a busy one.
    private final int regular;

    /// The clients from this one on belong to probes; 0 if probes share all clients.
    private final int firstOfProbes;

    /// @param spares how many of the specified clients are spare ones
    /// @param reachesEveryNode whether nodes without a client of the load get one for the final reads
    ClientPool(
            RunSpec spec,
            Cluster cluster,
            LeaseProbe leaseProbe,
            List<Episode> episodes,
            int spares,
            boolean reachesEveryNode,
            boolean hasProbes) {
        this.spec = spec;
        this.leaseProbe = leaseProbe;
        boolean usesTemplates = spec.workload().own().filter(OwnLoad::usesTemplates).isPresent();
        this.nodes = usesTemplates ? cluster.nodes() : cluster.clientNodes();
        this.cluster = cluster;
        this.probesLeases = spec.cluster().isRealTime() && spec.workload().own().isEmpty();
        this.mostOpen =
                spec.workload()
                        .own()
                        .map(OwnLoad::pace)
                        .map(OwnLoad.Pace::parallel)
                        .orElse(Integer.MAX_VALUE);
        // An operation of an application may need a certain service.
        int count =
                spec.workload().own().isPresent()
                        ? Math.max(spec.clients(), nodes.size())
                        : spec.clients();
        if (usesTemplates) {
            // Any container may have all the drivers, and as many anytime commands.
            count = 2 * mostOpen * nodes.size();
        }
        shared = count;
        regular =
                spares == 0
                        ? count
                        : Math.min(count, Math.max(nodes.size(), spec.clients() - spares));
        int rows =
                episodes.stream()
                        .flatMap(episode -> episode.requests().stream())
                        .mapToInt(request -> request.client() + 1)
                        .max()
                        .orElse(reachesEveryNode ? 1 : 0);
        if (spec.versionComparison().isPresent()) {
            rows = Math.max(rows, firstSpareClient() + nodes.size());
        }
        count = Math.max(count, rows * nodes.size());
        // Clients with accounts are numbered, and the user may have no accounts for further ones.
        if (hasProbes && cluster.sessions().filter(ClientSessions::hasAccounts).isEmpty()) {
            firstOfProbes = count;
            int ofRound =
                    Mistakes.sampleRound(spec.workload(), spec.lacking()).sampleRequests().size();
            count += Math.clamp(2L * ofRound, MIN_PROBE_CLIENTS, MAX_PROBE_CLIENTS) * nodes.size();
        } else {
            firstOfProbes = 0;
        }
        for (int slot = 0; slot < count; slot++) {
            NodeId node = nodes.get(slot % nodes.size());
            slots.add(new ClientSlot(slot, count, node, cluster::connect));
        }
    }

    int size() {
        return slots.size();
    }

    /// The number of clients without the spare ones and those of probes.
    int sizeWithoutSpares() {
        return (firstOfProbes == 0 ? slots.size() : firstOfProbes) - (shared - regular);
    }

    /// The number of clients that probes have for themselves at each node; 0 if they share those of the load.
    public int probeClientsPerNode() {
        return firstOfProbes == 0 ? 0 : (slots.size() - firstOfProbes) / nodes.size();
    }

    int nodeCount() {
        return nodes.size();
    }

    /// The most operations that may be open at a time.
    int maxOpen() {
        return Math.min(mostOpen, slots.size());
    }

    /// The clients that take the operations of the load in turn.
    List<ClientSlot> regular() {
        return slots.subList(0, regular);
    }

    /// Whether the [LeaseProbe] may reserve clients in this run.
    boolean probesLeases() {
        return probesLeases;
    }

    /// The first [client of episodes][#ofEpisode] that the load does not use. An upgrade has one such client for each node.
    public int firstSpareClient() {
        return Math.ceilDiv(shared, nodes.size());
    }

    /// Selects a client for an operation: the preferred one or, if that is not free, the next free one of the same kind
    /// ([RunSpec#onlyReads]).
    Optional<ClientSlot> free(int preferred, Operation operation) {
        boolean onlyReads = onlyReads(preferred % regular);
        for (int i = 0; i < regular; i++) {
            int other = (preferred + i) % regular;
            ClientSlot slot = slots.get(other);
            if (slot.free()
                    && onlyReads(other) == onlyReads
                    && (onlyReads || !isReserved(slot, operation))
                    && cluster.serves(slot.node(), operation.f())) {
                return Optional.of(slot);
            }
        }
        return Optional.empty();
    }

    private boolean onlyReads(int client) {
        return regular >= 2 * nodes.size() && spec.onlyReads(client, nodes.size());
    }

    /// Selects one of the clients that are kept in reserve for when the planned ones are busy, if possible at the node of the
    /// preferred client. A node at which a client has just failed to connect gets none, because each would only open another connection.
    public Optional<ClientSlot> selectSpare(int preferred, Operation operation) {
        for (int i = 0; regular < shared && i < nodes.size(); i++) {
            int place = (preferred + i) % nodes.size();
            for (int client = place;
                    client < shared && !slots.get(client).backsOff();
                    client += nodes.size()) {
                ClientSlot slot = slots.get(client);
                if (client >= regular
                        && slot.free()
                        && !isReserved(slot, operation)
                        && cluster.serves(slot.node(), operation.f())) {
                    return Optional.of(slot);
                }
            }
        }
        return Optional.empty();
    }

    private boolean isReserved(ClientSlot slot, Operation operation) {
        return probesLeases
                && !leaseProbe.admits(slot.node(), operation, cluster.scheduler().nanos());
    }

    /// The slot that a client of episodes has at a node that serves the operation, free or not.
    public Optional<ClientSlot> ofEpisode(int client, Operation operation) {
        return IntStream.range(client, client + nodes.size())
                .mapToObj(node -> slots.get(client * nodes.size() + node % nodes.size()))
                .filter(slot -> cluster.serves(slot.node(), operation.f()))
                .findFirst();
    }

    public Optional<ClientSlot> freeAt(NodeId node) {
        return slots.stream().filter(slot -> slot.free() && slot.node().equals(node)).findFirst();
    }

    /// Selects a free client of probes at this node, if possible one that is connected.
    public Optional<ClientSlot> freeForProbe(NodeId node) {
        return slots.subList(firstOfProbes, slots.size()).stream()
                .filter(slot -> slot.free() && slot.node().equals(node))
                .min(Comparator.comparing(slot -> !slot.isOpen()));
    }

    /// Creates a client outside the pool, which the caller closes. It has one process number, so its first failure is its end.
    ClientSlot addClient(NodeId node) {
        return new ClientSlot(slots.getLast().takeProcess(), 0, node, cluster::connect);
    }

    boolean isOfProbes(ClientSlot slot) {
        return firstOfProbes > 0 && Math.floorMod(slot.process(), slots.size()) >= firstOfProbes;
    }

    /// The client that once had this process number; empty if its node does not have the operation.
    public Optional<ClientSlot> ofProcess(long process, String operation) {
        return Optional.of(slots.get(Math.floorMod(process, slots.size())))
                .filter(slot -> cluster.serves(slot.node(), operation));
    }

    public boolean hasClientOf(NodeId node) {
        return slots.stream().anyMatch(slot -> slot.node().equals(node));
    }

    @Override
    public void close() {
        slots.forEach(ClientSlot::close);
    }
}
