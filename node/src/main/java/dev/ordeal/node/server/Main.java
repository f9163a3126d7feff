package dev.ordeal.node.server;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.member.HooksCatalog;
import dev.ordeal.node.member.Metrics;
import dev.ordeal.node.member.NodeStatus;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.member.Streams;
import dev.ordeal.node.member.Timeouts;
import dev.ordeal.node.raft.Addresses;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.node.rpc.Credentials;
import dev.ordeal.node.rpc.Servers;
import dev.ordeal.node.store.DamagedException;
import dev.ordeal.node.store.Directory;
import dev.ordeal.node.store.Disk;
import dev.ordeal.node.store.LocalDirectory;
import dev.ordeal.node.store.Unsynced;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.JdkLoggerFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Starts a node as a process: reads the flags, composes the node and runs it until SIGTERM.
///
/// Exit codes: 0 after SIGTERM; 1 if the node cannot run (one line on stderr gives the reason); 3 if its stored data is damaged.
@Command(
        name = "ordeal-node",
        description = "One member of a replicated key/value service on Raft.",
        sortOptions = false,
        mixinStandardHelpOptions = true)
public final class Main implements Callable<Integer> {
    private static final int FAILED = 1;
    private static final int DAMAGED = 3;

    @Option(
            names = "--id",
            required = true,
            paramLabel = "NAME",
            description = "This member's name, such as n1.")
    private String id = "";

    @Option(
            names = "--peers",
            split = ",",
            paramLabel = "NAME=HOST:PORT",
            description =
                    "The initial members of the cluster, including this one, with their addresses for the other members.")
    private Map<String, String> peers = Map.of();

    @Option(
            names = "--routes",
            paramLabel = "FILE",
            description =
                    "A file with addresses that replace those of --peers, one NAME=HOST:PORT on each line; it is read again whenever the membership changes.")
    private @Nullable Path routes;

    @Option(
            names = "--join",
            description =
                    "Wait to be added to a running cluster (ordeal client add), which then sends the list of members.")
    private boolean join;

    @Option(
            names = "--listen-peer",
            defaultValue = "127.0.0.1:7001",
            paramLabel = "HOST:PORT",
            description = "The address for the other members (default: ${DEFAULT-VALUE}).")
    private String listenPeer = "";

    @Option(
            names = "--listen-client",
            defaultValue = "127.0.0.1:8081",
            paramLabel = "HOST:PORT",
            description = "The address for clients (default: ${DEFAULT-VALUE}).")
    private String listenClient = "";

    @Option(
            names = "--listen-admin",
            defaultValue = "127.0.0.1:9091",
            paramLabel = "HOST:PORT",
            description =
                    "The address for operators, over HTTP: health, status, metrics, block (default: ${DEFAULT-VALUE}).")
    private String listenAdmin = "";

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIR",
            description = "The directory for log, snapshot and vote.")
    private Path data = Path.of("");

    @Option(
            names = "--streams",
            paramLabel = "DIR",
            description =
                    "The directory for applied.jsonl and events.jsonl (default: the data directory).")
    private @Nullable Path streams;

    @Option(
            names = "--election",
            defaultValue = "150ms..300ms",
            paramLabel = "FROM..TO",
            description =
                    "The range of the randomized election time-out (default: ${DEFAULT-VALUE}).")
    private String election = "";

    @Option(
            names = "--heartbeat",
            defaultValue = "50ms",
            paramLabel = "TIME",
            description =
                    "The time between two heartbeats of a leader (default: ${DEFAULT-VALUE}).")
    private String heartbeat = "";

    @Option(
            names = "--snapshot-entries",
            defaultValue = "10000",
            paramLabel = "NUMBER",
            description =
                    "The number of applied entries after which a snapshot replaces them in the log (default: ${DEFAULT-VALUE}).")
    private int snapshotEntries;

    @Option(
            names = "--message-bytes",
            defaultValue = "524288",
            paramLabel = "NUMBER",
            description =
                    "The size in bytes at which a message with entries, or with a part of a snapshot, is full; it has at least one entry (default: ${DEFAULT-VALUE}).")
    private int messageBytes;

    @Option(
            names = "--messages-in-flight",
            defaultValue = "64",
            paramLabel = "NUMBER",
            description =
                    "The maximum number of unanswered messages with entries from a leader to one member (default: ${DEFAULT-VALUE}).")
    private int messagesInFlight;

    @Option(
            names = "--lease-drift",
            paramLabel = "PART",
            description =
                    "Let a leader serve reads under a lease, without a message to a majority for each read. PART is the maximum difference between the rates of two members' clocks, such as 0.1 for 10 %%; it must be the same on all members. If clocks differ by more, reads may be stale (default: no leases).")
    private @Nullable Double leaseDrift;

    @Option(
            names = "--session-timeout",
            defaultValue = "3600s",
            paramLabel = "TIME",
            description =
                    "The idle time after which a client's session ends; its later commands are refused. Applies while this member leads (default: ${DEFAULT-VALUE}).")
    private String sessionTimeout = "";

    @Option(
            names = "--max-sessions",
            defaultValue = "65536",
            paramLabel = "NUMBER",
            description =
                    "The maximum number of clients' sessions; with more, the one that was idle longest ends. It must be the same on all members (default: ${DEFAULT-VALUE}).")
    private int maxSessions;

    @Option(
            names = "--max-connections",
            defaultValue = "4096",
            paramLabel = "NUMBER",
            description =
                    "The maximum number of connections to the client port; when it is reached, each new one closes an idle one (default: ${DEFAULT-VALUE}).")
    private int maxConnections;

    @Option(
            names = "--segment-bytes",
            defaultValue = "16777216",
            paramLabel = "NUMBER",
            description =
                    "The size in bytes at which the log continues in a new file (default: ${DEFAULT-VALUE}).")
    private int segmentBytes;

    @Option(
            names = "--fsync",
            defaultValue = "on",
            paramLabel = "on|off",
            description =
                    "Whether to sync the disk before acknowledging anything; with off, a power loss may lose any data (default: ${DEFAULT-VALUE}).")
    private String fsync = "";

    @Mixin private SecurityFlags security = new SecurityFlags();
    @Mixin private GossiperFlags gossiping = new GossiperFlags();

    @Option(
            names = "--bug",
            paramLabel = "ID",
            description =
                    "Run with this planted bug, to test the tools that should find it (needs ordeal-lab on the class path).")
    private @Nullable String bug;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            description =
                    "The seed of the random election time-outs (default: taken from the clock).")
    private @Nullable Long seed;

    public static void main(String[] arguments) {
        // One line for each log record, like all other output of this process.
        System.setProperty(
                "java.util.logging.SimpleFormatter.format", "%1$tFT%1$tT.%1$tL %4$s %5$s%n");
        // Netty would choose a logging library from the class path, and its set-up would take
        // longer than the rest of the start.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        // Do not cache DNS results: a restarted peer may have a new address, and one that is down
        // may have none.
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        System.setProperty("networkaddress.cache.ttl", "0");
        AdminPort.limits();
        CommandLine commandLine = new CommandLine(new Main());
        commandLine.setOverwrittenOptionsAllowed(
                true); // a container image sets defaults, later flags override them
        commandLine.setParameterExceptionHandler(
                (e, rest) -> fail(e.getMessage() + " (see --help)"));
        commandLine.setExecutionExceptionHandler((e, line, parsed) -> fail(e));
        System.exit(run(commandLine, List.of(arguments)));
    }

    private static int run(CommandLine commandLine, List<String> arguments) {
        List<String> flags = new ArrayList<>();
        try {
            flags.addAll(GossiperFlags.ofEnvironment(System.getenv(), arguments));
        } catch (IllegalArgumentException e) {
            return fail(e);
        }
        flags.addAll(arguments); // the command line overrides the environment
        return commandLine.execute(flags.toArray(String[]::new));
    }

    @Override
    public Integer call() throws Exception {
        NodeId self = new NodeId(id);
        if (join && !peers.isEmpty()) {
            throw new IllegalArgumentException(
                    "--join gets the list of members from the cluster: leave --peers out (--routes"
                            + " can replace addresses)");
        }
        SortedMap<NodeId, InetSocketAddress> members = new TreeMap<>();
        for (Map.Entry<String, String> peer : peers.entrySet()) {
            members.put(new NodeId(peer.getKey()), Flags.address("--peers", peer.getValue()));
        }
        if (!join && !members.containsKey(self)) {
            throw new IllegalArgumentException(
                    "--peers must name all members, --id "
                            + id
                            + " too; it names "
                            + members.keySet()
                            + " (to add this node to a running cluster, use --join instead)");
        }
        boolean syncs = Flags.onOff("--fsync", fsync);
        Duration beat = Flags.duration("--heartbeat", heartbeat);
        Flags.Range wait = Flags.range("--election", election);
        Settings settings =
                Flags.settings(beat, wait, snapshotEntries, leaseDrift)
                        .withMessageBytes(messageBytes)
                        .withMessagesInFlight(messagesInFlight);
        Duration rest = Flags.duration("--session-timeout", sessionTimeout);
        Hooks hooks = bug == null ? Hooks.NOTHING : hooks(bug);
        if (maxSessions < 1 || maxConnections < 1 || segmentBytes < 1) {
            throw new IllegalArgumentException(
                    "--max-sessions, --max-connections and --segment-bytes must be at least 1");
        }
        SessionLimits sessions = new SessionLimits(rest, maxSessions);
        return run(self, members, syncs, settings, sessions, hooks);
    }

    /// The initial members of the cluster, the same on each of them.
    private Membership founders() {
        SortedMap<NodeId, Addresses> founders = new TreeMap<>();
        peers.forEach(
                (name, address) -> founders.put(new NodeId(name), new Addresses(address, "")));
        return Membership.of(founders);
    }

    /// Finds the hooks of this bug on the class path.
    private static Hooks hooks(String id) {
        List<HooksCatalog> catalogs =
                ServiceLoader.load(HooksCatalog.class).stream()
                        .map(ServiceLoader.Provider::get)
                        .toList();
        if (catalogs.isEmpty()) {
            throw new IllegalArgumentException(
                    "--bug " + id + ": no planted bugs found; add ordeal-lab to the class path");
        }
        return catalogs.stream()
                .flatMap(catalog -> catalog.create(id).stream())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "--bug "
                                        + id
                                        + ": unknown bug; the known ones are "
                                        + catalogs.stream()
                                                .flatMap(catalog -> catalog.names().stream())
                                                .collect(Collectors.joining(", "))));
    }

    private int run(
            NodeId self,
            SortedMap<NodeId, InetSocketAddress> members,
            boolean syncs,
            Settings settings,
            SessionLimits sessions,
            Hooks hooks)
            throws IOException, InterruptedException {
        InetSocketAddress peerAddress = Flags.bindable("--listen-peer", listenPeer);
        InetSocketAddress clientAddress = Flags.bindable("--listen-client", listenClient);
        InetSocketAddress adminAddress = Flags.bindable("--listen-admin", listenAdmin);
        Credentials credentials = security.credentials();
        Consumer<String> log = sentence -> log(self, sentence);
        security.warnings().forEach(log);
        security.allow(credentials, List.of(peerAddress, clientAddress, adminAddress))
                .ifPresent(log);
        CountDownLatch closed = new CountDownLatch(1);

        Directory directory = LocalDirectory.open(data, self.name());
        if (!syncs) {
            directory = new Unsynced(directory);
        }
        try (Disk disk =
                        Disk.open(
                                hooks.directory(directory),
                                hooks.recoveryRules(),
                                segmentBytes,
                                log);
                Streams written =
                        new Streams(
                                streams == null ? data : streams,
                                self,
                                disk.incarnation(),
                                System::nanoTime);
                Links links = new Links(self, members, new Routes(routes), credentials.tls())) {
            Metrics metrics = new Metrics();
            long drawn = seed == null ? System.nanoTime() : seed;
            Timeouts timeouts =
                    new Timeouts(
                            new SplittableRandom(
                                    drawn + 31L * id.hashCode() + 1_000_003L * disk.incarnation()));
            Node node =
                    new Node(
                            self,
                            join ? Membership.NONE : founders(),
                            settings,
                            sessions,
                            hooks,
                            disk,
                            timeouts,
                            links,
                            written,
                            metrics,
                            log);
            NodeStatus begin = node.status();
            try (Servers servers =
                            new Servers(
                                    self,
                                    peerAddress,
                                    clientAddress,
                                    credentials,
                                    maxConnections,
                                    node,
                                    log);
                    AdminPort admin =
                            new AdminPort(
                                    adminAddress,
                                    node,
                                    links,
                                    timeouts,
                                    metrics,
                                    new Firewall(
                                            peerAddress,
                                            servers.clientPort(),
                                            adminAddress.getPort(),
                                            links::ports),
                                    access(self, members, credentials),
                                    credentials.tls());
                    Gossiper gossiper =
                            new Gossiper(
                                    node,
                                    gossiping.names(),
                                    new Random(drawn + id.hashCode()),
                                    log)) {
                Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node, closed), "stop"));
                log.accept(
                        "started: incarnation "
                                + disk.incarnation()
                                + ", term "
                                + begin.term()
                                + ", "
                                + (begin.lastIndex() - begin.snapshotIndex())
                                + " entries after index "
                                + begin.snapshotIndex()
                                + (bug == null ? "" : ", with the bug " + bug));
                System.out.printf(
                        "ready %s client=%s:%s admin=%s:%s peer=%s:%s%n",
                        self,
                        clientAddress.getHostString(),
                        servers.clientPort(),
                        adminAddress.getHostString(),
                        admin.port(),
                        peerAddress.getHostString(),
                        servers.peerPort());
                if (gossiping.gossip()) {
                    gossiper.start();
                }
                node.run();
                log.accept("stopped");
            }
        } finally {
            closed.countDown();
        }
        return 0;
    }

    private AdminAccess access(
            NodeId self, SortedMap<NodeId, InetSocketAddress> members, Credentials credentials)
            throws IOException {
        List<String> names = new ArrayList<>();
        names.add(self.name());
        names.add(Flags.address("--listen-admin", listenAdmin).getHostString());
        @Nullable InetSocketAddress address = members.get(self);
        if (address != null) {
            names.add(address.getHostString());
        }
        return new AdminAccess(
                names, security.adminToken(credentials, data), credentials.tls() != null);
    }

    /// Handles SIGTERM: the node finishes its current batch, then the process exits with 0 instead of the signal's code.
    private static void stop(Node node, CountDownLatch closed) {
        if (node.stop()) {
            try {
                boolean inTime = closed.await(3, TimeUnit.SECONDS);
                Runtime.getRuntime().halt(inTime ? 0 : FAILED);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static int fail(Exception e) {
        return switch (e) {
            case DamagedException damaged -> {
                fail(
                        damaged.getMessage()
                                + "; restore the file exactly as it was when the node stopped (an older copy forgets votes and"
                                + " writes), or remove this node's data and add the node again under a new name");
                yield DAMAGED;
            }
            case UncheckedIOException failed ->
                    fail("stopped, because the disk failed: " + failed.getCause());
            case IllegalArgumentException wrong -> fail(wrong.getMessage());
            case FileSystemException file ->
                    fail(
                            "cannot use %s%s: check that its directory exists, and that this user may write there"
                                    .formatted(
                                            file.getFile(),
                                            file.getReason() == null
                                                    ? ""
                                                    : " (" + file.getReason() + ")"));
            case IOException failed -> fail(failed.getMessage());
            case Exception ours -> {
                ours.printStackTrace();
                yield fail("stopped by a bug in ordeal-node: " + ours);
            }
        };
    }

    private static int fail(@Nullable String sentence) {
        System.err.println("ordeal-node: " + sentence);
        return FAILED;
    }

    private static void log(NodeId self, String sentence) {
        System.err.println(Instant.now() + " " + self + " " + sentence);
    }
}
