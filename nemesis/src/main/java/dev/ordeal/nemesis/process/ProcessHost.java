package dev.ordeal.nemesis.process;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.ProcessMark;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.LinkRouting;
import java.io.File;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Runs nodes as child processes. Their links lead through a [LinkProxy].
class ProcessHost extends LocalHost {
    /// The address at which the first node of a link reaches the second, from its file of routes.
    private final Map<Link, Address> doors = new TreeMap<>();

    private final Map<NodeId, ServerSocketChannel> httpProxies = new ConcurrentHashMap<>();
    private @Nullable LinkProxy links;
    private @Nullable ChildProcesses children;

    ProcessHost(ClusterSpec spec) {
        super(spec);
        spec.ids().forEach(this::publish);
    }

    @Override
    public void prepare() {
        if (services.areNamed()) {
            throw new ClusterException(
                    "the services of %s need host names and addresses of their own: use --cluster virtual, netns or docker"
                            .formatted(spec.system().name()));
        }
        if (File.separatorChar != '/') {
            throw new ClusterException(
                    "processes can be stopped and continued on Linux and macOS only: use --cluster docker here");
        }
        children = ChildProcesses.open(spec.notes());
        links = ClusterException.attempt("open the links between the nodes", LinkProxy::open);
    }

    private LinkProxy links() {
        return Objects.requireNonNull(links, "the cluster is not open");
    }

    /// Starts a proxy for every link, and gives every node the ports of those to the others.
    @Override
    public void prepare(NodeId node) {
        publish(node);
        try {
            for (NodeId from : published.keySet()) {
                makeDirectory(from);
                openDoors(from, spec.system().linkRouting());
            }
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot prepare " + node + " in " + spec.directory() + ": " + e, e);
        }
    }

    private void openDoors(NodeId from, LinkRouting routing) throws IOException {
        if (routing == LinkRouting.NONE) {
            return;
        }
        StringBuilder ways = new StringBuilder();
        for (NodeId to : published.keySet()) {
            if (!from.equals(to)) {
                Link link = new Link(from, to);
                if (!doors.containsKey(link)) {
                    doors.put(link, links().listen(link, outside(to).address(TestedSystem.PEER)));
                }
                ways.append(to + "=" + doors.get(link) + "\n");
            }
        }
        if (routing == LinkRouting.ROUTES_FILE) {
            Path written = Files.writeString(directory(from).resolve("routes.new"), ways);
            Files.move(written, routes(from), ATOMIC_MOVE);
        } else if (routing == LinkRouting.HTTP_PROXY && !httpProxies.containsKey(from)) {
            httpProxies.put(from, HttpLinkProxy.open(links(), host -> doorTo(from, host)));
        }
    }

    /// The proxy's port for the link from the node to the one with this made-up host name. A joining node may also call
    /// itself, for which there is no link.
    private Optional<Address> doorTo(NodeId from, String host) {
        return published.keySet().stream()
                .filter(to -> hostName(to).equals(host) && !to.equals(from))
                .map(to -> doors.get(new Link(from, to)))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static String hostName(NodeId node) {
        return node.name() + ".ordeal";
    }

    private Path routes(NodeId node) {
        return directory(node).resolve("routes");
    }

    @Override
    public Placement inside(NodeId node) {
        SortedMap<NodeId, SortedMap<String, Address>> seen = new TreeMap<>();
        published.forEach((other, own) -> seen.put(other, seenBy(node, other, own)));
        Path routes = spec.system().linkRouting() == LinkRouting.ROUTES_FILE ? routes(node) : null;
        return placement(node, seen, published.get(node), directory(node), routes);
    }

    private SortedMap<String, Address> seenBy(
            NodeId node, NodeId other, SortedMap<String, Address> own) {
        Address peer = own.get(TestedSystem.PEER);
        if (peer == null) {
            return own;
        }
        Address seen =
                switch (spec.system().linkRouting()) {
                    case NONE, ROUTES_FILE -> peer;
                    case HTTP_PROXY -> new Address(hostName(other), peer.port());
                    case ADDRESSES ->
                            node.equals(other)
                                    ? peer
                                    : doors.getOrDefault(new Link(node, other), peer);
                };
        SortedMap<String, Address> changed = new TreeMap<>(own);
        changed.put(TestedSystem.PEER, seen);
        return changed;
    }

    @Override
    public Optional<String> whyNot(Control control) {
        return control == Control.CUT && spec.system().linkRouting() == LinkRouting.NONE
                ? Optional.of(
                        "the nodes of %s connect directly to each other, so Ordeal cannot intercept their traffic: use --cluster netns, docker or virtual"
                                .formatted(spec.system().name()))
                : super.whyNot(control);
    }

    @Override
    public boolean reaches(Link link, Duration timeout) throws IOException {
        return links().carries(link, timeout);
    }

    @Override
    public void start(NodeId node) {
        ServerSocketChannel http = httpProxies.get(node);
        String proxy = http == null ? "" : "http://" + Splice.address(http);
        Map<String, String> throughProxy =
                Map.of("HTTP_PROXY", proxy, "http_proxy", proxy, "NO_PROXY", "", "no_proxy", "");
        start(node, http == null ? Map.of() : throughProxy);
    }

    @Override
    protected LocalProgram start(NodeId node, ProcessBuilder builder, ProcessMark mark)
            throws IOException {
        Process process =
                Objects.requireNonNull(children, "the cluster is not open").start(builder, mark);
        return new LocalProgram(process, process.toHandle(), mark);
    }

    @Override
    protected void ended(LocalProgram process) {
        FakeTime.forget(process.child.pid());
        if (children != null) {
            children.ended(process.child);
        }
    }

    @Override
    public void cut(Set<Link> cut) {
        if (links != null) {
            links.cut(cut);
        }
    }

    @Override
    public Optional<Map<Link, Long>> traffic() {
        return Optional.ofNullable(links).map(LinkProxy::traffic);
    }

    @Override
    public Set<Control> impairments() {
        return Set.of(Control.DELAY);
    }

    @Override
    public void impair(LinkTrouble trouble) {
        if (links != null) {
            links.delay(trouble.lateNanos());
        }
    }

    @Override
    public void close() {
        super.close();
        httpProxies.values().forEach(Splice::close);
        if (links != null) {
            links.close();
        }
        if (children != null) {
            children.close();
        }
    }
}
