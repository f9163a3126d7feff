package dev.ordeal.nemesis.docker;

import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.docker.ContainerAddresses.Destination;
import dev.ordeal.nemesis.docker.ContainerEngine.HelperContainer;
import dev.ordeal.nemesis.docker.ContainerEngine.Inspection;
import dev.ordeal.nemesis.docker.ContainerEngine.State;
import dev.ordeal.nemesis.helper.HelperLinks;
import dev.ordeal.nemesis.helper.HelperLinks.Ends;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.helper.SentTraffic;
import dev.ordeal.nemesis.helper.ShiftedClocks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Injects network and clock faults into containers, whatever their images contain. After each start of a node, a helper container joins
/// its PID and network namespaces, and ends with it. The helper of the sender cuts a link, delays its packets, or drops some of them.
/// A helper that breaks while its node keeps running is replaced.
public final class ContainerFaults implements AutoCloseable {

    /// Docker enables IPv6 only on the devices that it makes, and the helper cannot change that for its TUN device.
    private static final Map<String, String> IPV6_ON_NEW_DEVICES =
            Map.of("net.ipv6.conf.default.disable_ipv6", "0");

    /// How long a node may be without a helper. A busy engine takes seconds to notice that the node has ended along with it.
    private static final Duration HELPER_PATIENCE = Deadline.LIMIT.dividedBy(3);

    private static final long RETRY_NANOS = 200_000_000;

    /// The attempts for a node that never had a helper, and perhaps cannot have one.
    private static final int FIRST_ATTEMPTS = 2;

    private final ContainerEngine engine;
    private final Map<String, String> labels;
    private final Incidents incidents;
    private final DisturbanceWatch disturbances;
    private final ShiftedClocks clocks = new ShiftedClocks();
    private final Map<NodeId, Node> nodes = new ConcurrentSkipListMap<>();
    private final Map<NodeId, Inspection> firstInspections = new ConcurrentSkipListMap<>();
    private final AtomicInteger nodeCount = new AtomicInteger();

    private final HelperLinks links = new HelperLinks(this::findEnds);

    private final ReentrantLock importing = new ReentrantLock();
    private @Nullable String image;
    private volatile boolean shiftsClocks;
    private volatile boolean closed;

    private final class Node {
        /// Tells its probes from those of other nodes.
        final int number = nodeCount.incrementAndGet();

        /// Held while its helper is started, changed or closed.
        final ReentrantLock lock = new ReentrantLock();

        /// They are kept while it is down, so that its links are cut when it comes back.
        volatile ContainerAddresses addresses = ContainerAddresses.NONE;

        final SentTraffic traffic = new SentTraffic();

        /// Its container when it was last started; null if that could not be inspected.
        volatile @Nullable State started;

        /// Whether its container is known to have ended since.
        volatile boolean isDown;

        volatile boolean hadHelper;
        volatile @Nullable HelperProcess helper;
        volatile int probePort;

        /// Why its links cannot be impaired; empty if they can.
        volatile String failure = "";

        /// What its helper was last told about its links.
        String links = "";
    }

    public ContainerFaults(ContainerEngine engine, Path directory, Incidents incidents) {
        this(engine, OwnerLabels.ofRun(UUID.randomUUID().toString(), directory), incidents);
    }

    ContainerFaults(ContainerEngine engine, Map<String, String> labels, Incidents incidents) {
        this.engine = engine;
        this.labels = labels;
        this.incidents = incidents;
        this.disturbances = new DisturbanceWatch(engine, incidents);
    }

    private String image() throws IOException {
        importing.lock();
        try {
            if (image == null) {
                image = engine.helperImage();
            }
            return image;
        } finally {
            importing.unlock();
        }
    }

    /// Lets the helpers shift clocks, if the engine's machine allows it. Call it before any node has started.
    ///
    /// @return why it does not; empty if it does
    public Optional<String> enableClocks() {
        List<String> capabilities = List.of("SYS_PTRACE");
        try (HelperProcess trial =
                engine.run(
                        new HelperContainer(
                                image(),
                                "trial",
                                "",
                                "none",
                                capabilities,
                                List.of(),
                                Map.of(),
                                labels))) {
            trial.requireSuccessfulTrial();
            shiftsClocks = true;
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "the Docker engine does not let Ordeal shift the clock of a container (%s): leave out clock faults, or use --cluster virtual"
                            .formatted(e.getMessage()));
        }
    }

    /// Returns a node's container as it was first started; empty if it could not be inspected.
    public Optional<Inspection> findFirstInspection(NodeId id) {
        return Optional.ofNullable(firstInspections.get(id));
    }

    public ShiftedClocks clocks() {
        return clocks;
    }

    public DisturbanceWatch disturbances() {
        return disturbances;
    }

    /// Whether the node's helper runs. It ends with the node, if that has a PID namespace of its own.
    boolean hasHelper(NodeId id) {
        Node node = nodes.get(id);
        HelperProcess helper = node == null ? null : node.helper;
        return helper != null && !helper.isBroken();
    }

    /// Whether the node must have a fault as soon as it runs.
    boolean awaitsStart(NodeId id) {
        return clocks.isShifted(id) || hasImpairedLinks(id);
    }

    private boolean hasImpairedLinks(NodeId from) {
        return nodes.keySet().stream().anyMatch(to -> !impairment(from, to).isEmpty());
    }

    /// Gives a container that was just started its helper, and the faults that are in force.
    public void started(NodeId id, String container) {
        Node node = nodes.computeIfAbsent(id, first -> new Node());
        node.lock.lock();
        try {
            closeHelper(node);
            node.started = null;
            disturbances.forget(id);
            if (!closed) {
                Inspection found = engine.inspect(container);
                node.started = found.state();
                node.isDown = false;
                firstInspections.putIfAbsent(id, found);
                disturbances.noteStarted(id, found);
                takeOver(node, ContainerAddresses.assigned(found.addresses()));
                provideHelper(id, node, found);
            }
        } catch (IOException e) {
            if (node.hadHelper) {
                throw failControl(id, e);
            }
            refuse(id, node, e);
        } finally {
            node.lock.unlock();
        }
        reachLinks();
    }

    /// Starts a node's helper, and tries again while the node runs. It ends the run if the node's faults would stop working.
    private void provideHelper(NodeId id, Node node, Inspection found) throws IOException {
        long beganNanos = System.nanoTime();
        for (int attempt = 1; ; attempt++) {
            try {
                startHelper(id, node, found);
                node.hadHelper = true;
                updateAddresses(node);
                return;
            } catch (IOException e) {
                refuse(id, node, e);
                closeHelper(node);
                LockSupport.parkNanos(RETRY_NANOS);
                if (isClosing()
                        || inspectIfRunning(node).isEmpty()
                        || (!node.hadHelper && attempt == FIRST_ATTEMPTS)) {
                    return;
                }
                if (attempt > FIRST_ATTEMPTS
                        && System.nanoTime() - beganNanos > HELPER_PATIENCE.toNanos()) {
                    throw e;
                }
            }
        }
    }

    private void refuse(NodeId id, Node node, IOException why) {
        node.failure = String.valueOf(why.getMessage());
        clocks.refuse(id, node.failure);
    }

    private boolean isClosing() {
        return closed || Thread.currentThread().isInterrupted();
    }

    private ClusterException failControl(NodeId id, IOException cause) {
        return incidents.fail(
                Kind.CONTROL_LOST,
                "the Docker engine cannot start the helper that injects the faults of %s again (%s)"
                        .formatted(id, EngineCalls.describe(cause)));
    }

    /// Inspects the node's container; empty if it has ended since it was [started][#started].
    private Optional<Inspection> inspectIfRunning(Node node) throws IOException {
        State started = node.started;
        if (started == null || node.isDown) {
            return Optional.empty();
        }
        Optional<Inspection> found =
                inspectIfPresent(started.id())
                        .filter(now ->
                                now.state().isRunning()
                                        && now.state().startedAt().equals(started.startedAt()));
        node.isDown = found.isEmpty();
        return found;
    }

    private Optional<Inspection> inspectIfPresent(String container) throws IOException {
        try {
            return Optional.of(engine.inspect(container));
        } catch (ContainerEngine.NoSuchContainer e) {
            return Optional.empty();
        }
    }

    /// Replaces the helper of a running node if it has ended or no longer responds, and injects the faults in force again.
    public void repairHelper(NodeId id) {
        Node node = nodes.get(id);
        if (node != null && needsRepair(node)) {
            reachLinks(id, node);
        }
    }

    private boolean needsRepair(Node node) {
        HelperProcess helper = node.helper;
        return helper != null && helper.isBroken() && !node.isDown && !isClosing();
    }

    /// Call it with the node's lock.
    private void replaceHelperIfBroken(NodeId id, Node node) {
        long beganNanos = System.nanoTime();
        try {
            if (!needsRepair(node) || inspectIfRunning(node).isEmpty()) {
                return;
            }
            // A helper also ends with its node, a moment before the engine knows.
            LockSupport.parkNanos(RETRY_NANOS);
            Optional<Inspection> found = inspectIfRunning(node);
            if (found.isPresent()) {
                closeHelper(node);
                provideHelper(id, node, found.get());
            }
        } catch (IOException e) {
            throw failControl(id, e);
        }
        if (hasHelper(id)) {
            incidents.report(
                    Kind.HELPER_RESTARTED,
                    beganNanos,
                    "the helper container of %s failed, and was started again".formatted(id));
        }
    }

    /// The engine may have given it the address of a node that is down.
    private synchronized void takeOver(Node node, ContainerAddresses addresses) {
        for (Node other : nodes.values()) {
            other.addresses = other == node ? addresses : other.addresses.without(addresses);
        }
    }

    /// A node may get further addresses at any time.
    private void updateAddresses(Node node) {
        node.lock.lock();
        try {
            HelperProcess helper = node.helper;
            if (helper != null && !helper.isBroken()) {
                takeOver(node, node.addresses.updated(helper.ask("addresses")));
            }
        } catch (IOException e) {
            // It is down, and keeps the addresses that it had.
        } finally {
            node.lock.unlock();
        }
    }

    /// The helper never joins a namespace that is not the node's own, since it would change more than the node there.
    private void startHelper(NodeId id, Node node, Inspection found) throws IOException {
        String joined = "container:" + found.state().id();
        boolean ownsProcesses = Set.of("", "private").contains(found.pidMode());
        boolean ownsNetwork = !found.networkMode().matches("host|container:.*");
        HelperProcess helper =
                engine.run(
                        new HelperContainer(
                                image(),
                                "container",
                                ownsProcesses ? joined : "",
                                ownsNetwork ? joined : "none",
                                shiftsClocks
                                        ? List.of("NET_ADMIN", "NET_RAW", "SYS_PTRACE")
                                        : List.of("NET_ADMIN", "NET_RAW"),
                                List.of("/dev/net/tun"),
                                ownsNetwork && found.hasIpv6() ? IPV6_ON_NEW_DEVICES : Map.of(),
                                labels));
        node.helper = helper;
        node.probePort = Integer.parseInt(helper.ask("port"));
        node.failure = ownsNetwork ? "" : "it shares the network of " + found.networkMode();
        if (!ownsProcesses) {
            clocks.refuse(id, "it shares the processes of " + found.pidMode());
        } else if (shiftsClocks) {
            clocks.started(id, helper, List.of());
        }
    }

    private static void closeHelper(Node node) {
        HelperProcess helper = node.helper;
        node.helper = null;
        node.links = "";
        node.traffic.helperHasEnded();
        if (helper != null) {
            helper.close();
        }
    }

    public void cut(Set<Link> cut) {
        if (!links.cut().containsAll(cut)) {
            nodes.values().forEach(this::updateAddresses);
        }
        links.setCut(cut);
        reachLinks();
    }

    public void impair(LinkTrouble now) {
        if (!now.equals(links.trouble())) {
            nodes.values().forEach(this::updateAddresses);
        }
        links.setTrouble(now);
        reachLinks();
    }

    private void reachLinks() {
        nodes.forEach(this::reachLinks);
    }

    /// See [dev.ordeal.nemesis.cluster.NodeHost#traffic].
    public Map<Link, Long> traffic() {
        Map<Link, Long> counts = new TreeMap<>();
        nodes.forEach((from, node) -> {
            node.lock.lock();
            try {
                node.traffic
                        .counts(node.helper)
                        .forEach((to, count) -> counts.put(new Link(from, to), count));
            } finally {
                node.lock.unlock();
            }
        });
        return counts;
    }

    private Map<String, NodeId> peersByAddress(Node sender) {
        Map<String, NodeId> peers = new HashMap<>();
        nodes.forEach((id, node) -> {
            if (node != sender) {
                node.addresses
                        .seenFrom(sender.addresses)
                        .forEach(to -> peers.put(to.address(), id));
            }
        });
        return peers;
    }

    /// A node whose helper is starting gets its links afterwards.
    private void reachLinks(NodeId id, Node node) {
        node.lock.lock();
        try {
            for (int attempt = 1; ; attempt++) {
                replaceHelperIfBroken(id, node);
                try {
                    sendLinks(id, node);
                    return;
                } catch (IOException e) {
                    if (!needsRepair(node)) {
                        requireEnded(id, node, e);
                        return;
                    }
                    if (attempt > FIRST_ATTEMPTS) {
                        throw failControl(id, e);
                    }
                }
            }
        } finally {
            node.lock.unlock();
        }
    }

    private void sendLinks(NodeId id, Node node) throws IOException {
        if (!node.failure.isEmpty() && hasImpairedLinks(id)) {
            throw new IOException(node.failure);
        }
        String wanted = wantedLinks(id, node);
        HelperProcess helper = node.helper;
        if (helper == null || node.isDown) {
            return;
        }
        node.traffic.watch(helper, peersByAddress(node));
        if (!wanted.equals(node.links)) {
            node.links = "unknown";
            helper.ask("links" + wanted);
            node.links = wanted;
        }
    }

    /// The links of a node that is down need not change. The probe will show that it is.
    private void requireEnded(NodeId id, Node node, IOException failure) {
        String what = "ask the Docker engine about " + id;
        if (!isClosing()
                && (node.started == null
                        || ClusterException.attempt(what, () -> inspectIfRunning(node))
                                .isPresent())) {
            // A disconnected network takes the helper's routes with it.
            disturbances.requireUndisturbed(id);
            throw new ClusterException(
                    "the links of %s cannot be changed: %s".formatted(id, failure.getMessage()),
                    failure);
        }
    }

    private String wantedLinks(NodeId id, Node from) {
        StringBuilder arguments = new StringBuilder();
        for (Map.Entry<NodeId, Node> to : nodes.entrySet()) {
            String impairment = impairment(id, to.getKey());
            if (!impairment.isEmpty()) {
                for (Destination address : to.getValue().addresses.seenFrom(from.addresses)) {
                    arguments.append(" " + address.asArguments() + " " + impairment);
                }
            }
        }
        return arguments.toString();
    }

    /// The delay and the loss of a link, as the helper takes them; empty if it has neither.
    private String impairment(NodeId from, NodeId to) {
        return from.equals(to) ? "" : links.formatImpairment(new Link(from, to));
    }

    private Ends findEnds(Link link) throws IOException {
        HelperProcess sender = helper(link.from());
        HelperProcess receiver = helper(link.to());
        Node from = Objects.requireNonNull(nodes.get(link.from()));
        Node to = Objects.requireNonNull(nodes.get(link.to()));
        List<String> destinations =
                to.addresses.seenFrom(from.addresses).stream()
                        .map(address -> address.asArguments() + " " + to.probePort)
                        .toList();
        if (destinations.isEmpty()) {
            throw new IOException("they share no network");
        }
        return new Ends(sender, from.number, receiver, destinations);
    }

    private HelperProcess helper(NodeId id) throws IOException {
        Node node = nodes.get(id);
        HelperProcess helper = node == null ? null : node.helper;
        if (node != null && !node.failure.isEmpty()) {
            throw new IOException("the links of " + id + " cannot be changed: " + node.failure);
        }
        if (helper == null || helper.isBroken()) {
            throw new IOException(id + " or its helper does not run");
        }
        return helper;
    }

    /// Whether a packet over the link is answered in time.
    public boolean reaches(Link link, Duration timeout) throws IOException {
        return links.reaches(link, timeout);
    }

    /// Sends packets over those of the links that can be probed, and returns how many arrived.
    public Map<Link, Integer> arrivals(Set<Link> probed, int packets) {
        return links.countArrivals(probed, packets);
    }

    /// Removes the helpers, which open all links and set all clocks right.
    @Override
    public void close() {
        closed = true;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            nodes.values().forEach(node -> threads.execute(() -> removeHelper(node)));
        }
    }

    private static void removeHelper(Node node) {
        node.lock.lock();
        try {
            closeHelper(node);
        } catch (ClusterException.EnvironmentFailed e) {
            // The helper ends with its connection, and the engine then removes it.
        } finally {
            node.lock.unlock();
        }
    }
}
