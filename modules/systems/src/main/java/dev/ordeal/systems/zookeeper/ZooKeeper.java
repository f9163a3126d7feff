package dev.ordeal.systems.zookeeper;

import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.systems.embedded.JavaSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// ZooKeeper, from Maven Central.
public final class ZooKeeper extends JavaSystem implements Leadership, SelfContained, Explorable {
    static final String SYNC_READS = "sync-reads";
    static final String LOCAL_READS = "local-reads";
    private static final String NEEDS_SNAPSHOT = "needs-snapshot";

    /// How long a server keeps a session without a request: the maximum, 20 ticks.
    static final Duration SESSION = Duration.ofSeconds(10);

    /// The ports on which servers elect their leader.
    private static final String ELECTION = "election";

    /// The last transaction: the leader's epoch, then a number.
    private static final Pattern TRANSACTION = Pattern.compile("Zxid: 0x([0-9a-f]+)");

    /// Further lines of `zoo.cfg`.
    private SortedMap<String, String> drawn = new TreeMap<>();

    public ZooKeeper() {
        super(
                "zookeeper",
                List.of(
                        "3.9.4", "3.10.0", "3.9.3", "3.9.2", "3.9.1", "3.6.3", "3.6.2", "3.5.7",
                        "3.5.6", "3.4.14"));
        ports = List.of(new Port(CLIENT, 2181), new Port(PEER, 2888), new Port(ELECTION, 3888));
        mode(SYNC_READS, "a read follows a sync, which asks no quorum");
        mode(
                LOCAL_READS,
                "a server answers reads from its own state; ZooKeeper documents that they may be stale");
        mode(
                NEEDS_SNAPSHOT,
                "a server does not start from its log alone, as by default; an early power failure takes its first snapshot");
        readyIsAnAnswer = true;
        claims =
                Claims.linearizable("register", "set", "lock", "ids")
                        .withLockExpiry(LockExpiry.SESSION);
    }

    @Override
    public Launch launch(Placement node) {
        Address clients = node.listen(CLIENT);
        String settings =
                """
                tickTime=500
                initLimit=20
                syncLimit=6
                dataDir=%s
                clientPort=%s
                clientPortAddress=%s
                admin.enableServer=false
                4lw.commands.whitelist=srvr
                maxClientCnxns=0
                """
                        .formatted(node.data(), clients.port(), clients.host());
        if (!mode.equals(NEEDS_SNAPSHOT)) {
            settings += "snapshot.trust.empty=true\n";
        }
        for (Map.Entry<String, String> setting : drawn.entrySet()) {
            settings += setting.getKey() + "=" + setting.getValue() + "\n";
        }
        for (NodeId member : node.members()) {
            Address peer = node.address(member, PEER);
            int election = node.address(member, ELECTION).port();
            settings += "server.%s=%s:%s\n".formatted(number(node, member), peer, election);
        }
        String main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
        List<String> arguments =
                new ArrayList<>(List.of(main, node.directory().resolve("zoo.cfg").toString()));
        if (version.matches("3\\.[45]\\..*")) {
            arguments.addFirst("-Dzookeeper.jmx.log4j.disable=true"); // They would need Log4j 1.
        }
        return java(node, arguments)
                .file("zoo.cfg", settings)
                .file("data/myid", Integer.toString(number(node, node.id())));
    }

    /// The transactions to a snapshot.
    @Override
    public SortedMap<String, List<String>> settings() {
        return new TreeMap<>(Map.of("snapCount", List.of("100000", "100", "20")));
    }

    @Override
    public TestedSystem withSettings(Map<String, String> values) {
        ZooKeeper other = (ZooKeeper) as(version, mode);
        other.drawn = new TreeMap<>(values);
        return other;
    }

    private static int number(Placement place, NodeId node) {
        return place.members().headSet(node).size() + 1;
    }

    @Override
    public Client open(Placement node, long process) throws IOException {
        return new ZooKeeperClient(node.address(CLIENT), mode);
    }

    /// A server without a leader answers too.
    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        return !Session.srvr(node.address(CLIENT), timeout).isEmpty();
    }

    @Override
    public NodeStatus status(Placement node, Duration timeout) throws IOException {
        String answer = Session.srvr(node.address(CLIENT), timeout);
        Matcher transaction = TRANSACTION.matcher(answer);
        long last = transaction.find() ? Long.parseLong(transaction.group(1), 16) : 0;
        boolean leads = answer.contains("Mode: leader") || answer.contains("Mode: standalone");
        return NodeStatus.of(node.id(), leads, last >>> 32, last & 0xffff_ffffL);
    }

    @Override
    public Failover failover() {
        return Failover.AUTOMATIC;
    }
}
