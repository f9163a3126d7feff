package dev.ordeal.virtual.world;

import dev.ordeal.virtual.world.Message.Trouble;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The simulated network. Every node is a machine with a name and addresses of its own, and links between machines can be cut and slowed.
///
/// `localhost` is the node itself. A port that only one node of the cluster has ever listened on is also reached from the others at
/// `localhost`, because many systems are tried out as processes of one machine. That does not hold for containers.
public final class Network {
    private final Scheduler scheduler;
    private final Machines machines;
    private final Listeners listeners = new Listeners();
    private final List<Datagrams> datagrams = new ArrayList<>();
    private final Set<Endpoint> connections = new LinkedHashSet<>();
    private final Resets resets;
    private boolean cutsReset;
    private boolean connectsThroughOneWayCuts;
    public final Traffic traffic;
    public final TcpFaults faults;
    public final MessageFaults messageFaults;
    public final Attachments attachments = new Attachments();

    Network(Scheduler scheduler, long seed, Instant start) {
        this.scheduler = scheduler;
        this.machines = new Machines(scheduler, seed, start);
        this.resets = new Resets(scheduler, ~seed);
        this.messageFaults = new MessageFaults(scheduler);
        this.faults = new TcpFaults(scheduler, machines, connections, messageFaults);
        this.traffic = new Traffic(scheduler);
    }

    /// The machine with this name. It is there from the first time that somebody asks.
    public Host host(String name) {
        return machines.host(name);
    }

    /// Chooses the addresses of a machine. Call it for all machines before the first of them is [named][#host].
    public void fixAddresses(String name, List<HostAddress> addresses) {
        machines.fixed.put(name, List.copyOf(addresses));
    }

    /// Forwards the TCP connections to an address to a port of a machine, as Docker does for `ports:`.
    public void publish(InetSocketAddress at, String machine, int port) {
        machines.published.putIfAbsent(at, new Machines.Forward(machine, port));
    }

    /// Gives a machine the network of a container: a DNS server at 127.0.0.11, and a `localhost` that leads to no other machine.
    ///
    /// @param onUnknownName is called for each query for a name that no machine has
    public void makeContainer(Host host, Consumer<String> onUnknownName) {
        host.resolver = new Resolver(host, machines, onUnknownName);
    }

    /// What the name means to the node that asks. No real name server is ever asked.
    public InetAddress resolve(String name) throws UnknownHostException {
        return machines.resolve(name);
    }

    /// The name of an address, or the address itself if it has none.
    public String name(InetAddress address) {
        return machines.name(address);
    }

    /// All machines, in the order in which they were first named.
    public List<Host> hosts() {
        return machines.all();
    }

    // Links

    private Link link(Host from, Host to) {
        return machines.link(from, to);
    }

    /// Cuts or heals the direction from one node to another. A cut link holds what is sent, and delivers it when it heals.
    public void cutOne(Node from, Node to, boolean on) {
        Link link = link(from.host, to.host);
        boolean begins = on && !link.isCut();
        if (!on && cutsReset && !link.isUnpowered()) {
            link.waitingLanes().forEach(Link.Lane::reset);
        }
        link.cut(on);
        if (begins) {
            connections.forEach(each -> each.onCut(link));
        }
    }

    /// Sets whether new connections over one direction fail with `EHOSTUNREACH` while it is cut, instead of timing out.
    public void setUnreachable(Node from, Node to, boolean on) {
        link(from.host, to.host).isUnreachable = on;
    }

    /// From now on a link that heals resets the connections that wait for it, as a rebooted router does. What they sent is lost.
    public void letCutsReset() {
        cutsReset = true;
    }

    /// Sets whether a connection can be opened while only one direction is cut, as if the cut held back data but not handshakes.
    public void connectThroughOneWayCuts(boolean on) {
        connectsThroughOneWayCuts = on;
    }

    /// Whether something sent in this direction arrives.
    public boolean isOpen(Node from, Node to) {
        return !link(from.host, to.host).isCut();
    }

    /// How often something was sent in this direction, whether or not it arrived.
    public long uses(Node from, Node to) {
        return link(from.host, to.host).uses;
    }

    /// Whether a machine answers (`ping`).
    public boolean isReachable(Node from, InetAddress to) {
        Host here = from.host;
        Host there = here.has(to) ? here : machines.at(to);
        return there != null && !link(here, there).isCut() && !link(there, here).isCut();
    }

    /// Delays everything in one direction by this much more than usual; zero ends it.
    public void delay(Node from, Node to, Duration extra) {
        link(from.host, to.host).delay(extra.toNanos());
    }

    /// Sets how long something takes in one direction on average.
    public void setLatency(Host from, Host to, long nanos) {
        link(from, to).usualNanos = nanos;
    }

    Stream<SplittableRandom> generators() {
        return machines.generators();
    }

    /// Lets connections to a machine break after a request has arrived, and before the client has its answer; 0 ends it.
    ///
    /// @param share of the requests to which this happens
    public void reset(Node to, double share) {
        resets.share(to.host, share);
    }

    /// The number of connections to a machine that broke so since it last began.
    public int resets(Node to) {
        return resets.count(to.host);
    }

    // TCP

    /// Where a socket is bound that asks for this; port 0 becomes a free one.
    public Binding free(Node node, Binding wanted) throws BindException {
        try {
            return free(node, wanted, each -> false);
        } catch (CodedException e) {
            throw new BindException(e.getMessage());
        }
    }

    /// The same where sockets hold ports without listening.
    ///
    /// @param isHeld whether one of them is in the way
    public Binding free(Node node, Binding wanted, Predicate<Binding> isHeld)
            throws CodedException {
        return machines.free(
                node.host, wanted, isHeld.or(each -> listeners.isTaken(node.host, each)));
    }

    /// Accepts connections at an address, alone.
    ///
    /// @param backlog how many may wait to be accepted; 0: as many as usual
    public Listener listen(Node node, @Nullable InetSocketAddress at, int backlog)
            throws BindException {
        try {
            return listen(node, Binding.of(at), backlog);
        } catch (CodedException e) {
            throw new BindException(e.getMessage());
        }
    }

    /// Accepts connections.
    ///
    /// @param backlog how many may wait to be accepted; 0: as many as usual
    public Listener listen(Node node, Binding at, int backlog) throws CodedException {
        Listener listener = new Listener(node, free(node, at, each -> false), backlog);
        listeners.add(listener);
        machines.owns(node.host, listener.local.getPort());
        return listener;
    }

    /// The TCP ports on which a machine listens for others.
    public List<Integer> listeningPorts(Host host) {
        return listeners.publicPorts(host);
    }

    public void unlisten(Listener listener) {
        listeners.remove(listener);
    }

    /// Begins to connect. The waiters of the endpoint hear of the answer.
    ///
    /// @param from where the socket is bound; null: nowhere
    public Endpoint begin(Node node, @Nullable InetSocketAddress from, InetSocketAddress to)
            throws IOException {
        if (to.isUnresolved()) {
            throw new UnknownHostException(to.getHostString());
        }
        try {
            return connect(node, from, to);
        } catch (CodedException e) {
            throw new NoRouteToHostException(e.getMessage());
        }
    }

    /// The same for a resolved address.
    public Endpoint connect(Node node, @Nullable InetSocketAddress from, InetSocketAddress to)
            throws CodedException {
        Host here = node.host;
        InetSocketAddress remote = to;
        if (to.getAddress().isAnyLocalAddress()) {
            remote =
                    new InetSocketAddress(
                            Host.isIpv6(to.getAddress()) ? Host.LOOPBACK_6 : Host.LOOPBACK,
                            to.getPort());
        } else if (!here.hasRoute(to.getAddress())) {
            throw new CodedException(ErrorCode.ENETUNREACH);
        }
        remote = machines.forwarded(here, remote);
        Host there = machines.target(here, remote);
        InetAddress address =
                from == null || from.getAddress().isAnyLocalAddress()
                        ? here.source(remote.getAddress())
                        : from.getAddress();
        int port = from == null || from.getPort() == 0 ? machines.nextPort() : from.getPort();
        InetSocketAddress local = new InetSocketAddress(address, port);
        Link out = link(here, there == null ? here : there);
        Endpoint end =
                new Endpoint(node, local, remote, out, connections, traffic, faults, each -> {});
        if (there == null) {
            scheduler.after(node, 3_000_000_000L, () -> end.answer(ErrorCode.EHOSTUNREACH));
        } else {
            scheduler.after(node, link(here, there).latency(), () -> arrives(end, here, there, 0));
        }
        return end;
    }

    /// The request to connect arrives. If there is no answer, it is sent again after 1, 2, 4, … seconds, as Linux does.
    private void arrives(Endpoint end, Host here, Host there, int attempts) {
        if (end.isClosed()) {
            return;
        }
        Link back = link(there, here);
        link(here, there).uses++;
        back.uses++;
        Listener listener =
                there.resolver != null && end.remote.equals(Resolver.ADDRESS)
                        ? there.resolver.listener
                        : listeners.of(there, end.remote, end.local.getPort());
        boolean isCut =
                connectsThroughOneWayCuts
                        ? link(here, there).isCut() && back.isCut()
                        : link(here, there).isCut() || back.isCut();
        if (isCut || listener == null) {
            noteFailedAttempt(end, there, isCut ? Trouble.DROPPED : Trouble.REFUSED);
        }
        if (link(here, there).isCut() && link(here, there).isUnreachable) {
            end.answer(ErrorCode.EHOSTUNREACH);
            return;
        }
        if (isCut || (listener != null && listener.isFull())) {
            if (attempts == 7) {
                end.answer(ErrorCode.ETIMEDOUT);
            } else {
                long wait = 1_000_000_000L << attempts;
                scheduler.after(end.node, wait, () -> arrives(end, here, there, attempts + 1));
            }
            return;
        }
        if (listener == null) {
            scheduler.after(end.node, back.latency(), () -> end.answer(ErrorCode.ECONNREFUSED));
            return;
        }
        InetSocketAddress local = end.remote;
        Endpoint other =
                new Endpoint(
                        listener.node,
                        local,
                        end.local,
                        back,
                        connections,
                        traffic,
                        faults,
                        resets::arrived);
        Endpoint.connect(end, other);
        listener.add(other);
        scheduler.after(end.node, back.latency(), () -> end.answer(null));
    }

    private void noteFailedAttempt(Endpoint end, Host there, Trouble trouble) {
        Message attempt =
                traffic.begin(end.node.host, end.local.getPort(), there, end.remote.getPort());
        if (attempt != null) {
            attempt.trouble = trouble;
        }
    }

    // UDP

    /// A socket for packets, which is not bound yet.
    public Datagrams datagrams(Node node) {
        return new Datagrams(node, scheduler, machines, traffic, messageFaults, datagrams);
    }

    /// A process is gone: its ports are free, and its kernel closes its connections, as if the process had done it.
    void crash(Node node) {
        listeners.removeAllOf(node);
        datagrams.removeIf(each -> each.node.equals(node));
        for (Endpoint end : List.copyOf(connections)) {
            if (end.node.equals(node)) {
                end.close(false);
            }
        }
    }
}
