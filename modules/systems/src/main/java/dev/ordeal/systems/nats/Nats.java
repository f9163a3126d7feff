package dev.ordeal.systems.nats;

import dev.ordeal.descriptions.DescribedSystem;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SelfContained;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// NATS with JetStream, from Debian's packages. One stream is replicated on all nodes.
public final class Nats extends DescribedSystem
        implements Leadership, Downloaded, Explorable, SelfContained {
    private static final String DIRECT_READS = "direct-reads";

    /// The greatest number of replicas in NATS.
    private static final int MAX_REPLICAS = 5;

    /// The name of the downloaded package begins with its version.
    private static final Pattern VERSION = Pattern.compile("nats-server_(\\d+)\\.(\\d+)");

    public Nats() {
        super("nats", "Apache-2.0", 3, List.of());
        ports = ports(4222, 6222);
        mode(
                DIRECT_READS,
                "any replica answers reads of registers; NATS documents that they may be stale");
        readyIsAnAnswer = true;
        claims = Claims.linearizable("register", "set", "ids").without("cas");
    }

    @Override
    public Launch launch(Placement node) {
        String syncs = syncsAtOnce(download().place()) ? ", sync_interval: always" : "";
        String peers = node.peers(PEER, "\"nats://%2$s\"", ", ");
        String settings =
                """
                server_name: %s
                listen: "%s"
                jetstream { store_dir: "%s"%s }
                cluster { name: ordeal, listen: "%s", routes: [%s] }
                """
                        .formatted(
                                node.id(),
                                node.listen(CLIENT),
                                node.data(),
                                syncs,
                                node.listen(PEER),
                                peers);
        String program = download().place().resolve("usr/sbin/nats-server").toString();
        return Launch.of(program, "-c", node.directory().resolve("nats.conf").toString())
                .file("nats.conf", settings);
    }

    /// Whether the server can sync each message before it acknowledges it, as since version 2.10.
    static boolean syncsAtOnce(Path place) {
        try {
            Matcher version = VERSION.matcher(Files.readString(place.resolve("packages/versions")));
            return version.find()
                    && (Integer.parseInt(version.group(1)) > 2
                            || Integer.parseInt(version.group(2)) >= 10);
        } catch (IOException e) {
            return false; // It is not downloaded yet.
        }
    }

    @Override
    public Optional<String> lateSync() {
        return syncsAtOnce(download().place())
                ? Optional.empty()
                : Optional.of(
                        "NATS documents that it syncs acknowledged messages to disk only every two minutes; before version 2.10 this cannot be changed");
    }

    /// NATS asserts that no write to its Raft log fails, so an `EIO` from us would count as its violation.
    @Override
    public Map<String, Boolean> tolerates() {
        return Map.of("fail", false);
    }

    @Override
    public Client open(Placement node, long process) throws IOException {
        return client(node, Duration.ofSeconds(1));
    }

    private NatsClient client(Placement node, Duration timeout) throws IOException {
        int replicas = Math.min(MAX_REPLICAS, node.members().size());
        return new NatsClient(node.address(CLIENT), timeout, mode.equals(DIRECT_READS), replicas);
    }

    /// The leader of the stream; its term is not published.
    @Override
    public NodeStatus status(Placement node, Duration timeout) throws IOException {
        try (NatsClient client = client(node, timeout)) {
            return NodeStatus.of(node.id(), client.leader(timeout).equals(node.id().name()), 0, 0);
        }
    }

    @Override
    public void prepare(Client client) throws IOException {
        ((NatsClient) client).prepare();
    }

    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        client(node, timeout).close();
        return true;
    }

    @Override
    public Failover failover() {
        return Failover.AUTOMATIC;
    }

    /// In a large cluster, all nodes that are away may be replicas of the stream.
    @Override
    public Optional<Availability> availability(int nodes) {
        return Optional.of(Availability.ofQuorum(nodes - MAX_REPLICAS / 2));
    }
}
