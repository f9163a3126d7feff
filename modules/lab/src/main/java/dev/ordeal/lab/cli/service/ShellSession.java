package dev.ordeal.lab.cli.service;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.raft.Addresses;
import dev.ordeal.node.rpc.Credentials;
import dev.ordeal.workloads.session.Failure;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the commands of a shell on a cluster. Each command blocks until it is done. If one fails, it prints a message and the
/// session continues. Use an instance in one thread only.
final class ShellSession implements AutoCloseable {
    /// An election takes at most a second; a loaded machine needs more.
    private static final Duration LEADER_WAIT = Duration.ofSeconds(10);

    /// A new server has little to catch up with: the writes that the user typed.
    private static final Duration MEMBERS_WAIT = Duration.ofSeconds(20);

    private static final long POLL_NANOS = 50_000_000L;

    /// Creates a cluster with this number of nodes, but does not start it.
    interface ClusterFactory {
        LiveCluster create(int nodes, EventLoop loop);
    }

    private final ClusterFactory clusters;
    private final Duration timeout;
    private final PrintWriter out;
    private final EventLoop loop = new EventLoop();

    /// The disconnected nodes, and their injections.
    private final Map<NodeId, Injection> disconnected = new TreeMap<>();

    private final Set<NodeId> crashed = new TreeSet<>();
    private @Nullable LiveCluster cluster;

    ShellSession(ClusterFactory clusters, Duration timeout, PrintWriter out) {
        this.clusters = clusters;
        this.timeout = timeout;
        this.out = out;
    }

    /// Runs a command and prints its result.
    ///
    /// @return whether the command was valid and succeeded
    boolean carryOut(ShellLine line) {
        try {
            return switch (line) {
                case ShellLine.CreateCluster(int nodes) -> create(nodes);
                case ShellLine.Set(String key, String value, var peer) ->
                        ask(new Request.Write("", 0, key, value), peer);
                case ShellLine.Get(String key, var peer) -> ask(new Request.Read(key), peer);
                case ShellLine.DisconnectPeer(String peer) -> disconnect(peer(peer));
                case ShellLine.ReconnectPeer(String peer) -> reconnect(peer(peer));
                case ShellLine.CrashPeer(String peer) -> crash(peer(peer));
                case ShellLine.RestartPeer(String peer) -> restart(peer(peer));
                case ShellLine.CheckLeader() -> checkLeader();
                case ShellLine.AddServers(var names) -> names.stream().allMatch(this::add);
                case ShellLine.RemoveServers(var names) ->
                        names.stream().map(this::peer).toList().stream().allMatch(this::remove);
                case ShellLine.Shutdown() -> {
                    running();
                    close();
                    yield print("the cluster is shut down");
                }
                case ShellLine.Help() -> help();
                case ShellLine.Stop() -> true;
                case ShellLine.Nothing() -> true;
            };
        } catch (RuntimeException e) {
            return printError(Failure.inOneLine(e));
        }
    }

    /// The names of the peers, for completion.
    List<String> peers() {
        return cluster == null ? List.of() : cluster.nodes().stream().map(NodeId::name).toList();
    }

    private boolean print(String sentence) {
        out.println(sentence);
        out.flush();
        return true;
    }

    boolean printError(String sentence) {
        print("error: " + sentence);
        return false;
    }

    private boolean help() {
        int width = 0;
        for (ShellLine.Form form : ShellLine.Form.values()) {
            width = Math.max(width, form.usage().length());
        }
        for (ShellLine.Form form : ShellLine.Form.values()) {
            String usage = form.usage();
            print("  " + usage + " ".repeat(width + 2 - usage.length()) + form.description());
        }
        return true;
    }

    // --- The cluster

    private LiveCluster running() {
        if (cluster == null) {
            throw new IllegalArgumentException(
                    "there is no cluster yet; start one with: create cluster");
        }
        return cluster;
    }

    private NodeId peer(String name) {
        return running().nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "there is no peer "
                                        + name
                                        + ", only "
                                        + String.join(", ", peers())));
    }

    private boolean create(int nodes) {
        if (cluster != null) {
            return printError(
                    "a cluster of "
                            + String.join(", ", peers())
                            + " is running; stop it first with: shutdown");
        }
        LiveCluster created = clusters.create(nodes, loop);
        try {
            loop.runUntil(created.start());
        } catch (RuntimeException e) {
            created.close();
            throw e;
        }
        cluster = created;
        print("started " + String.join(", ", peers()));
        return checkLeader();
    }

    private boolean disconnect(NodeId peer) {
        if (running().nodes().size() == 1) {
            return printError(peer + " is the only node: there are no connections to cut");
        }
        if (disconnected.containsKey(peer)) {
            return printError(peer + " is already disconnected");
        }
        Injection cut = cut(peer, running().nodes());
        disconnected.put(peer, cut);
        loop.runUntil(running().strike(cut));
        return print(peer + " is disconnected");
    }

    private boolean reconnect(NodeId peer) {
        @Nullable Injection cut = disconnected.remove(peer);
        if (cut == null) {
            return printError(peer + " is not disconnected");
        }
        loop.runUntil(running().heal(cut));
        return print(peer + " is connected again");
    }

    private static Injection cut(NodeId peer, Collection<NodeId> from) {
        List<Link> links = new ArrayList<>();
        for (NodeId other : from) {
            if (!other.equals(peer)) {
                links.add(new Link(peer, other));
                links.add(new Link(other, peer));
            }
        }
        return new Injection.Cut(links);
    }

    private boolean crash(NodeId peer) {
        if (!crashed.add(peer)) {
            return printError(peer + " is already down");
        }
        loop.runUntil(running().strike(new Injection.Killed(List.of(peer))));
        return print(peer + " is down");
    }

    private boolean restart(NodeId peer) {
        if (!crashed.remove(peer)) {
            return printError(peer + " is not down");
        }
        loop.runUntil(running().heal(new Injection.Killed(List.of(peer))));
        return print(peer + " is up again");
    }

    // --- Membership

    /// Starts a server and adds it to the cluster.
    private boolean add(String name) {
        LiveCluster into = running();
        NodeId peer = new NodeId(name);
        if (into.nodes().contains(peer)) {
            return printError(peer + " is already a server");
        }
        if (leader().isEmpty()) {
            return printError("not done, nothing was started: there is no leader");
        }
        cutOffFrom(peer);
        try {
            loop.runUntil(into.join(peer));
        } catch (RuntimeException e) {
            end(peer);
            throw e;
        }
        CommandResult result =
                administer(
                        new AdminRequest.AddMember(
                                name,
                                new Addresses(
                                        into.peerAddress(peer).toString(),
                                        into.clientAddress(peer).toString())));
        if (result.outcome() == CommandResult.Outcome.FAILED) {
            end(peer);
        }
        return print(result);
    }

    /// Cuts the connections between the disconnected nodes and a new node.
    private void cutOffFrom(NodeId newcomer) {
        List<NodeId> all = new ArrayList<>(running().nodes());
        all.add(newcomer);
        disconnected.replaceAll((peer, before) -> {
            Injection wider = cut(peer, all);
            loop.runUntil(running().strike(wider));
            loop.runUntil(running().heal(before));
            return wider;
        });
    }

    private boolean remove(NodeId peer) {
        CommandResult result = administer(new AdminRequest.RemoveMember(peer.name()));
        if (result.outcome() == CommandResult.Outcome.OK) {
            end(peer);
        }
        return print(result);
    }

    /// Stops the process of a server that is no member, but keeps its data. If it is added again, it needs them: with an empty
    /// disk it could vote twice in a term.
    private void end(NodeId peer) {
        if (running().nodes().contains(peer)) {
            loop.runUntil(running().leave(peer));
        }
        if (crashed.remove(peer)) {
            loop.runUntil(running().heal(new Injection.Killed(List.of(peer))));
        }
        @Nullable Injection cut = disconnected.remove(peer);
        if (cut != null) {
            loop.runUntil(running().heal(cut));
        }
    }

    private CommandResult administer(AdminRequest request) {
        // The other servers are there in case the leader steps down at this moment and names
        // another.
        Optional<NodeId> leader = leader().map(NodeStatus::node);
        List<Address> servers =
                Stream.concat(leader.stream(), running().nodes().stream())
                        .filter(this::isReachable)
                        .map(running()::clientAddress)
                        .distinct()
                        .toList();
        if (leader.isEmpty()) {
            return CommandResult.of(request, new Response.Refused("there is no leader", null));
        }
        try (ServerGroup group = new ServerGroup(servers, Credentials.NONE)) {
            return CommandResult.of(request, group.administer(request, MEMBERS_WAIT).response());
        }
    }

    private boolean isReachable(NodeId peer) {
        return !disconnected.containsKey(peer) && !crashed.contains(peer);
    }

    // --- Leader and requests

    private boolean checkLeader() {
        Optional<NodeStatus> leader = leader();
        return leader.isPresent()
                ? print(leader.get().node() + " is the leader in term " + leader.get().term())
                : printError("there is no leader");
    }

    /// Waits for a leader among the nodes that are neither down nor disconnected, and returns the one with the highest term;
    /// empty if there is none within ten seconds.
    private Optional<NodeStatus> leader() {
        return loop.runUntil(leader(loop.nanos() + LEADER_WAIT.toNanos()));
    }

    private CompletableFuture<Optional<NodeStatus>> leader(long untilNanos) {
        return running()
                .leaders()
                .thenCompose(leaders -> {
                    Optional<NodeStatus> leads =
                            NodeStatus.newestLeader(
                                    leaders.stream()
                                            .filter(status -> isReachable(status.node()))
                                            .toList());
                    if (leads.isPresent() || loop.nanos() >= untilNanos) {
                        return CompletableFuture.completedFuture(leads);
                    }
                    CompletableFuture<Void> pause = new CompletableFuture<>();
                    var _ = loop.after(POLL_NANOS, () -> pause.complete(null));
                    return pause.thenCompose(over -> leader(untilNanos));
                });
    }

    private boolean ask(Request request, @Nullable String peer) {
        NodeId node;
        if (peer != null) {
            node = peer(peer);
        } else {
            Optional<NodeStatus> leader = leader();
            if (leader.isEmpty()) {
                return printError("not done, nothing was sent: there is no leader");
            }
            node = leader.get().node();
        }
        Address address = running().clientAddress(node);
        try (ServerGroup server = new ServerGroup(List.of(address), Credentials.NONE)) {
            return print(
                    CommandResult.of(
                            request, server.askOnly(address, request, timeout).response()));
        }
    }

    private boolean print(CommandResult result) {
        return result.outcome() == CommandResult.Outcome.OK
                ? print(result.sentence())
                : printError(result.sentence());
    }

    /// Stops the cluster, if there is one.
    @Override
    public void close() {
        LiveCluster ending = cluster;
        cluster = null;
        disconnected.clear();
        crashed.clear();
        if (ending != null) {
            ending.close();
        }
    }
}
