package dev.ordeal.systems.redis;

import dev.ordeal.descriptions.DescribedSystem;
import dev.ordeal.descriptions.fetch.DebianImage;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.systems.RunPassword;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Redis, as Debian has it: a primary and its replicas, and beside each a sentinel that says who is the primary.
public final class Redis extends DescribedSystem
        implements Leadership, Downloaded, ContainerImage, SelfContained {
    private static final String NO_WAIT = "no-wait";

    /// As the sentinels call the primary.
    private static final String GROUP = "ordeal";

    private static final Duration CONNECTING = Duration.ofSeconds(1);

    /// The nodes by the addresses that they use among themselves, which clients need not reach.
    private final Map<Address, NodeId> nodes = new ConcurrentHashMap<>();

    /// The password of the servers that this adapter has launched. Those of a description that borrows its client have none.
    private volatile String password = "";

    public Redis() {
        super("redis", "BSD-3-Clause", 3, List.of());
        ports = ports(6379, 26379);
        mode(
                NO_WAIT,
                "the primary alone acknowledges a write; Redis documents that a new primary may lack it");
        readyIsAnAnswer = true;
        claims = Claims.linearizable("register", "set", "queue", "ids", "counter");
    }

    /// Sentinels refuse to promote a replica that was disconnected for long, so a majority may rightly stay without a primary.
    @Override
    public Optional<Availability> availability(int nodeCount) {
        return Optional.of(Availability.NONE);
    }

    @Override
    public Path imageFolder() {
        return DebianImage.installed(name(), "redis-server");
    }

    @Override
    public Optional<String> whyNotNodes(int number) {
        String why = "sentinels need a majority: use 3 --nodes or more";
        return Optional.of(why).filter(it -> number < 3);
    }

    /// Server and sentinel write into their files who the primary is, so they are given them only once.
    @Override
    public Launch launch(Placement node) {
        nodes.put(node.address(CLIENT), node.id());
        password = RunPassword.get();
        Path installed = download().place().resolve("usr/bin/redis-server");
        String program = node.container() ? "redis-server" : installed.toString();
        String sentinel = node.directory().resolve("sentinel.conf").toString();
        Launch launch =
                Launch.of(program, node.directory().resolve("redis.conf").toString())
                        .companion("sentinel", List.of(program, sentinel, "--sentinel"))
                        .env("LD_LIBRARY_PATH", download().libraries());
        if (!node.firstStart()) {
            return launch;
        }
        NodeId first = node.members().first();
        Address address = node.address(first, CLIENT);
        String primary = address.host() + " " + address.port();
        String server =
                """
                appendonly yes
                appendfsync always
                repl-diskless-sync-delay 0
                repl-timeout 5
                repl-ping-replica-period 1
                """;
        String replica = node.id().equals(first) ? "" : "replicaof " + primary + "\n";
        String watch =
                """
                sentinel monitor %1$s %2$s %3$s
                sentinel down-after-milliseconds %1$s 1000
                sentinel failover-timeout %1$s 3000
                """
                        .formatted(GROUP, primary, node.members().size() / 2 + 1);
        if (!password.isEmpty()) {
            server += "requirepass %1$s\nmasterauth %1$s\n".formatted(password);
            watch += "requirepass %1$s\nsentinel auth-pass %2$s %1$s\n".formatted(password, GROUP);
        }
        return launch.file("redis.conf", common(node, CLIENT) + server + replica)
                .file("sentinel.conf", common(node, PEER) + watch + knownReplicas(node));
    }

    private RedisClient connect(Address server, Duration timeout, int replicas) throws IOException {
        RedisClient client = new RedisClient(server, timeout, replicas);
        try {
            if (!password.isEmpty()) {
                var _ = client.ask("AUTH", password);
            }
            return client;
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    /// A sentinel asks the primary for its replicas only every ten seconds. One that knows none cannot replace a primary that fails
    /// before, nor lead it back.
    private static String knownReplicas(Placement node) {
        return node.members().stream()
                .skip(1)
                .map(replica -> node.address(replica, CLIENT))
                .map(at ->
                        "sentinel known-replica %s %s %s\n".formatted(GROUP, at.host(), at.port()))
                .collect(Collectors.joining());
    }

    private static String common(Placement node, String port) {
        return "port %s\nbind %s\nprotected-mode no\ndir %s\n"
                .formatted(node.listen(port).port(), node.listen(port).host(), node.data());
    }

    /// Of the server that the node's sentinel says is the primary.
    @Override
    public Client open(Placement node, long process) throws IOException {
        NodeId primary = primary(node);
        int replicas = mode.equals(NO_WAIT) ? 0 : node.members().size() - 1;
        return connect(node.address(primary, CLIENT), CONNECTING, replicas);
    }

    /// The node that the sentinel means, or without sentinels the one that says so itself. Only nodes that Ordeal launched have known
    /// addresses among themselves; containers, for example, have others. But every server knows the id that its sentinel names.
    private NodeId primary(Placement node) throws IOException {
        String sign = "role:master";
        Map<String, Address> own = node.addresses().get(node.id());
        if (own != null && own.containsKey(PEER)) {
            Group group = group(node, CONNECTING);
            NodeId launched = nodes.get(group.primary);
            if (launched != null) {
                return launched;
            }
            sign = "run_id:" + group.id;
        }
        for (NodeId other : node.addresses().keySet()) {
            try (RedisClient server = connect(node.address(other, CLIENT), CONNECTING, 0)) {
                if (String.valueOf(server.ask("INFO")).lines().anyMatch(sign::equals)) {
                    return other;
                }
            } catch (IOException e) {
                // It is down, and so not the primary.
            }
        }
        throw new IOException("no node is the primary (" + sign + ")");
    }

    /// Sentinels find each other through the primary, and do not forget each other.
    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        return node.accepts(CLIENT, timeout)
                && group(node, timeout).otherSentinels >= node.members().size() - 1;
    }

    @Override
    public void prepare(Client client) throws IOException {
        ((RedisClient) client).prepare();
    }

    @Override
    public Optional<String> reservation() {
        return Optional.of(
                "Redis documents that WAIT makes it less likely that a fail-over loses a write, not impossible");
    }

    @Override
    public NodeStatus status(Placement node, Duration timeout) throws IOException {
        Group group = group(node, timeout);
        return NodeStatus.of(node.id(), node.id().equals(nodes.get(group.primary)), group.epoch, 0);
    }

    /// @param id of the primary's process
    /// @param epoch grows with each new primary
    private record Group(Address primary, String id, long epoch, int otherSentinels) {}

    private Group group(Placement node, Duration timeout) throws IOException {
        try (RedisClient sentinel = connect(node.address(PEER), timeout, 0)) {
            if (!(sentinel.ask("SENTINEL", "MASTER", GROUP) instanceof List<?> said)) {
                throw new IOException("the sentinel knows nothing");
            }
            return new Group(
                    new Address(value(said, "ip"), Integer.parseInt(value(said, "port"))),
                    value(said, "runid"),
                    Long.parseLong(value(said, "config-epoch")),
                    Integer.parseInt(value(said, "num-other-sentinels")));
        }
    }

    private static String value(List<?> pairs, String name) {
        return String.valueOf(pairs.get(pairs.indexOf(name) + 1));
    }
}
