package dev.ordeal.lab.raft;

import static java.util.stream.Collectors.joining;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.client.OperationId;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ArchivedClasses;
import dev.ordeal.nemesis.system.BuiltFromSources;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.ClockReading;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.DurableFiles;
import dev.ordeal.nemesis.system.ElectionTimeouts;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.LendsJava;
import dev.ordeal.nemesis.system.LinkEcho;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.NodeEvidence;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RepeatedRequests;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.nemesis.system.SystemOption;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.WallClocks;
import dev.ordeal.nemesis.virtual.ProcessLocal;
import dev.ordeal.node.client.AdminRequest;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.member.SessionLimits;
import dev.ordeal.node.raft.Addresses;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.node.rpc.ServiceClient;
import dev.ordeal.node.store.Disk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Our own Raft service.
///
/// @param bug the planted bug of every node; null: the correct service
/// @param fsync whether nodes wait for their disks; without fsync they are faster, but a power failure loses acknowledged data
/// @param seed of the nodes' random choices
/// @param nodeSettings of the nodes, as far as [real nodes follow them][#followed(Settings)]
/// @param sessions how long and how many clients' sessions the nodes remember
/// @param segmentBytes the size at which the log of a node continues in a new file
/// @param jvm options for the JVMs of local processes
/// @param imageFolder the folder with the `Dockerfile` that the build made
public record OrdealRaft(
        @Nullable String bug,
        boolean fsync,
        long seed,
        Settings nodeSettings,
        SessionLimits sessions,
        int segmentBytes,
        List<String> jvm,
        Path imageFolder)
        implements TestedSystem,
                SelfContained,
                ArchivedClasses,
                Membership,
                Explorable,
                LinkEcho,
                NodeEvidence,
                WallClocks,
                ElectionTimeouts,
                DurableFiles,
                ContainerImage,
                LendsJava,
                BuiltFromSources,
                RepeatedRequests {
    /// The name of the port for administrators.
    private static final String ADMIN = "admin";

    /// The name of the option, and of the setting that a search varies unless that option is given.
    private static final String SNAPSHOT_ENTRIES = "snapshot-entries";

    private static final String MAIN = "dev.ordeal.node.server.Main";

    /// Several JVMs start at the same time on few cores, so they get only the quick compiler, small heaps, one garbage collection
    /// thread, and no performance data in /tmp.
    private static final List<String> QUICK =
            List.of(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-Xshare:auto",
                    "-Xms48m",
                    "-Xmx192m",
                    "-XX:-UsePerfData");

    private static final ProcessLocal<SharedChannels> CHANNELS =
            new ProcessLocal<>(SharedChannels::new);

    public OrdealRaft {
        nodeSettings = followed(nodeSettings);
        jvm = List.copyOf(jvm);
    }

    /// The correct service with fsync, from this program's class path. Its image is in the build folder, under the folder in the
    /// system property `ordeal.home` or else the current one.
    public static OrdealRaft correct() {
        return new OrdealRaft(
                null,
                true,
                1,
                Settings.defaults(),
                SessionLimits.DEFAULT,
                Disk.SEGMENT_BYTES,
                QUICK,
                image("node"));
    }

    /// The folder in which the build of this module left the context of an image. The image of `node` is the product. That of
    /// `lab` has one more jar, and only it can have planted bugs.
    private static Path image(String module) {
        return home().resolve(module).resolve("target/image");
    }

    private static Path home() {
        return Path.of(System.getProperty("ordeal.home", "")).toAbsolutePath().normalize();
    }

    @Override
    public Path sources() {
        return home();
    }

    @Override
    public void build(Path checkout, Consumer<String> notes) throws IOException {
        new RevisionBuild(checkout).run(home().resolve("mvnw"), notes);
    }

    /// Only today's version has a planted bug.
    @Override
    public TestedSystem builtIn(Path checkout) {
        return withBug(null).withImageFolder(new RevisionBuild(checkout).image());
    }

    /// The same service with this bug in every node, and with the image that has planted bugs.
    public OrdealRaft withBug(@Nullable String id) {
        Path image = id == null ? imageFolder : image("modules/lab");
        return new OrdealRaft(id, fsync, seed, nodeSettings, sessions, segmentBytes, jvm, image);
    }

    public OrdealRaft withFsync(boolean on) {
        return new OrdealRaft(
                bug, on, seed, nodeSettings, sessions, segmentBytes, jvm, imageFolder);
    }

    public OrdealRaft withSeed(long newSeed) {
        return new OrdealRaft(
                bug, fsync, newSeed, nodeSettings, sessions, segmentBytes, jvm, imageFolder);
    }

    /// The settings that real nodes get: entries between snapshots, size and number of messages between nodes, and the election
    /// time-out, unless it is shorter than usual, because the disks and JVMs of real nodes would depose healthy leaders; and
    /// leases. All nodes of a run share the monotonic clock of one machine, which is within any drift that leases allow for.
    public static Settings followed(Settings settings) {
        Settings usual = Settings.defaults();
        boolean hasty = settings.electionTicksMin() < usual.electionTicksMin();
        Settings followed =
                (hasty
                                ? usual
                                : usual.withElectionTicks(
                                        settings.electionTicksMin(), settings.electionTicksMax()))
                        .withSnapshotEntries(settings.snapshotEntries())
                        .withMessageBytes(settings.messageBytes())
                        .withMessagesInFlight(settings.messagesInFlight());
        return settings.leases() ? followed.withLeases(settings.clockDrift()) : followed;
    }

    public OrdealRaft withNodeSettings(Settings tuned) {
        return new OrdealRaft(bug, fsync, seed, tuned, sessions, segmentBytes, jvm, imageFolder);
    }

    /// The same service with other limits.
    ///
    /// @param limits how long and how many clients' sessions the nodes remember
    /// @param logFileBytes the size at which the log of a node continues in a new file
    public OrdealRaft withLimits(SessionLimits limits, int logFileBytes) {
        return new OrdealRaft(
                bug, fsync, seed, nodeSettings, limits, logFileBytes, jvm, imageFolder);
    }

    public OrdealRaft withJvm(List<String> options) {
        return new OrdealRaft(
                bug, fsync, seed, nodeSettings, sessions, segmentBytes, options, imageFolder);
    }

    public OrdealRaft withImageFolder(Path folder) {
        return new OrdealRaft(bug, fsync, seed, nodeSettings, sessions, segmentBytes, jvm, folder);
    }

    /// For [java.util.ServiceLoader]: the same as [#correct()].
    public OrdealRaft() {
        this(correct());
    }

    private OrdealRaft(OrdealRaft other) {
        this(
                other.bug,
                other.fsync,
                other.seed,
                other.nodeSettings,
                other.sessions,
                other.segmentBytes,
                other.jvm,
                other.imageFolder);
    }

    @Override
    public String name() {
        return "ordeal-raft";
    }

    @Override
    public SortedMap<String, List<String>> settings() {
        String usual = Integer.toString(Settings.defaults().snapshotEntries());
        return new TreeMap<>(Map.of(SNAPSHOT_ENTRIES, List.of(usual, "100", "20")));
    }

    @Override
    public OrdealRaft withSettings(Map<String, String> values) {
        String entries = values.get(SNAPSHOT_ENTRIES);
        return entries == null
                ? this
                : withNodeSettings(nodeSettings.withSnapshotEntries(Integer.parseInt(entries)));
    }

    @Override
    public List<String> transferLines() {
        return List.of("installed a snapshot");
    }

    /// They reach real nodes through [dev.ordeal.lab.raft.sim.SimulatedRaft#onRealNodes], as the settings of a plan do.
    @Override
    public List<SystemOption> options() {
        return List.of(
                SystemOption.oneOf(
                        "fsync",
                        List.of("on", "off"),
                        "Whether the nodes of our own service sync writes to disk before they answer."),
                SystemOption.number(
                        SNAPSHOT_ENTRIES,
                        Settings.defaults().snapshotEntries(),
                        "The number of log entries between two snapshots of a node of our own service."),
                SystemOption.number(
                        "max-sessions",
                        SessionLimits.DEFAULT.most(),
                        "The number of clients' sessions that our own service remembers. With few, most sessions end early."),
                SystemOption.number(
                        "segment-bytes",
                        Disk.SEGMENT_BYTES,
                        "The size at which the log of a node of our own service continues in a new file."));
    }

    @Override
    public List<Port> ports() {
        return List.of(new Port(PEER, 7000), new Port(CLIENT, 8080), new Port(ADMIN, 9090));
    }

    @Override
    public Duration restartTime() {
        return Duration.ofSeconds(2);
    }

    @Override
    public LinkRouting linkRouting() {
        return LinkRouting.ROUTES_FILE;
    }

    @Override
    public Claims claims() {
        return Claims.linearizable("register", "append", "kv", "sus", "ids", "counter");
    }

    @Override
    public Launch launch(Placement placement) {
        List<String> command =
                new ArrayList<>(
                        placement.container()
                                ? List.of("/bin/sh", "/opt/ordeal/start")
                                : program());
        command.addAll(arguments(placement));
        Launch launch = Launch.of(command);
        return placement.container() ? launch.env("ORDEAL_KEEP_OWNER", "true") : launch;
    }

    @Override
    public Client open(Placement placement, long process) {
        Address address = placement.address(CLIENT);
        // In simulation, the connections are part of what a stored plan repeats.
        return new RaftClient(
                ProcessLocal.isSimulated()
                        ? new ServiceClient(address.host(), address.port())
                        : CHANNELS.get().open(address),
                process,
                sessions.equals(SessionLimits.DEFAULT));
    }

    @Override
    public Optional<OperationId> identify(long process, Operation operation, long changes) {
        return operation.reads()
                ? Optional.empty()
                : Optional.of(new OperationId(Session.name(process), changes + 1));
    }

    /// The command of a node on this machine whose peers connect directly to each other.
    ///
    /// @param directory of the node; its data are in `data`
    public List<String> command(
            NodeId id, Map<NodeId, Address> peers, Address client, Address admin, Path directory) {
        SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>();
        peers.forEach((node, peer) -> addresses.put(node, new TreeMap<>(Map.of(PEER, peer))));
        SortedMap<String, Address> listen = new TreeMap<>();
        listen.put(PEER, Objects.requireNonNull(peers.get(id)));
        listen.put(CLIENT, client);
        listen.put(ADMIN, admin);
        Placement placement =
                new Placement(
                        id,
                        new TreeSet<>(peers.keySet()),
                        addresses,
                        listen,
                        directory,
                        null,
                        false,
                        true);
        return launch(placement).command();
    }

    @Override
    public List<String> archiveOptions() {
        return new ClassArchive(java()).options();
    }

    private List<String> program() {
        return Stream.concat(java().stream(), Stream.of(MAIN)).toList();
    }

    private List<String> java() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvm);
        command.add("-cp");
        command.add(
                RevisionBuild.hasMade(imageFolder)
                        ? imageFolder.resolve("lib") + "/*"
                        : absolute(System.getProperty("java.class.path")));

        return command;
    }

    /// The node may start in another folder, where a relative class path is wrong.
    private static String absolute(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(joining(File.pathSeparator));
    }

    private List<String> arguments(Placement placement) {
        List<String> arguments = new ArrayList<>();
        arguments.addAll(List.of("--id", placement.id().name()));
        if (placement.joins()) {
            arguments.add("--join");
        } else {
            arguments.addAll(List.of("--peers", placement.peers(PEER, "%s=%s", ",")));
        }
        if (placement.routes() != null) {
            arguments.addAll(List.of("--routes", placement.routes().toString()));
        }
        arguments.addAll(List.of("--listen-peer", placement.listen(PEER).toString()));
        arguments.addAll(List.of("--listen-client", placement.listen(CLIENT).toString()));
        arguments.addAll(List.of("--listen-admin", placement.listen(ADMIN).toString()));
        arguments.addAll(List.of("--data", placement.data().toString()));
        arguments.addAll(List.of("--streams", placement.directory().toString()));
        arguments.addAll(List.of("--fsync", fsync ? "on" : "off"));
        arguments.addAll(List.of("--seed", Long.toString(seed)));
        arguments.addAll(
                List.of(
                        "--election",
                        millis(nodeSettings.electionTicksMin())
                                + ".."
                                + millis(nodeSettings.electionTicksMax()),
                        "--snapshot-entries",
                        Integer.toString(nodeSettings.snapshotEntries()),
                        "--message-bytes",
                        Integer.toString(nodeSettings.messageBytes()),
                        "--messages-in-flight",
                        Integer.toString(nodeSettings.messagesInFlight())));
        if (!sessions.equals(SessionLimits.DEFAULT)) {
            arguments.addAll(
                    List.of(
                            "--session-timeout",
                            sessions.timeout().toMillis() + "ms",
                            "--max-sessions",
                            Integer.toString(sessions.most())));
        }
        if (segmentBytes != Disk.SEGMENT_BYTES) {
            arguments.addAll(List.of("--segment-bytes", Integer.toString(segmentBytes)));
        }
        if (nodeSettings.leases()) {
            arguments.addAll(List.of("--lease-drift", Double.toString(nodeSettings.clockDrift())));
        }
        // A container listens on all its addresses, in a network that has only the nodes of the
        // run.
        arguments.add("--insecure");
        // Other users and web pages of this machine can reach the ports that it publishes.
        arguments.addAll(List.of("--admin-token", "on"));
        if (bug != null) {
            arguments.addAll(List.of("--bug", bug));
        }
        return arguments;
    }

    private String millis(int ticks) {
        return TimeUnit.NANOSECONDS.toMillis(ticks * nodeSettings.tickNanos()) + "ms";
    }

    @Override
    public boolean isLog(String file) {
        return Disk.isLog(file);
    }

    /// Without a build, as in the distribution, the folder is made from this program's jars.
    @Override
    public Path imageFolder() {
        boolean isOfBuild = List.of(image("node"), image("modules/lab")).contains(imageFolder);
        return isOfBuild && !Files.exists(imageFolder) ? ImageFromJars.folder() : imageFolder;
    }

    @Override
    public Path imageFolderWithJava() {
        return ImageWithJava.folder(imageFolder());
    }

    private static AdminPort admin(Placement node) {
        return new AdminPort(node.address(ADMIN), node.data().resolve("admin-token"));
    }

    @Override
    public boolean ready(Placement node, Duration timeout) throws IOException {
        return admin(node).answersOk(timeout);
    }

    @Override
    public boolean readyIsAnAnswer() {
        return true;
    }

    @Override
    public NodeStatus status(Placement node, Duration timeout) throws IOException {
        return admin(node).status(timeout);
    }

    @Override
    public boolean change(Placement by, Change change, Duration timeout) throws Exception {
        Address address = by.address(CLIENT);
        try (ServiceClient client = new ServiceClient(address.host(), address.port())) {
            CompletableFuture<Response> answer = new CompletableFuture<>();
            client.administer(request(change), timeout, answer::complete);
            return answer.get() instanceof Response.Done;
        }
    }

    private static AdminRequest request(Change change) {
        return switch (change) {
            case Change.Add(var node, var address) ->
                    new AdminRequest.AddMember(node.name(), new Addresses(address.toString(), ""));
            case Change.Remove(var node) -> new AdminRequest.RemoveMember(node.name());
            case Change.Transfer(var to) -> new AdminRequest.TransferLeadership(to.name());
        };
    }

    @Override
    public boolean ping(Placement from, NodeId to, String token, Duration timeout)
            throws IOException {
        return admin(from)
                .flag(
                        "/ping",
                        Map.of(
                                "peer",
                                to.name(),
                                "token",
                                token,
                                "timeoutMillis",
                                Long.toString(timeout.toMillis())),
                        "answered",
                        // The node itself waits as long as the request asks.
                        timeout.plusMillis(400));
    }

    @Override
    public boolean pinged(Placement node, String token, Duration timeout) throws IOException {
        return admin(node).flag("/pinged", Map.of("token", token), "seen", timeout);
    }

    @Override
    public ClockReading clock(Placement node, Duration timeout) throws IOException {
        return admin(node).clock(timeout);
    }

    @Override
    public void storm(Placement node, boolean on, Duration timeout) throws IOException {
        admin(node).change(on ? "/storm" : "/calm", timeout);
    }

    @Override
    public boolean storms(Placement node, Duration timeout) throws IOException {
        return status(node, timeout).storms();
    }

    @Override
    public Failover failover() {
        return Failover.AUTOMATIC;
    }
}
