package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.cluster.Watchdog;
import dev.ordeal.nemesis.cluster.live.PublishedHost;
import dev.ordeal.nemesis.cluster.logs.AssertingShell;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.docker.ContainerMounts.Mount;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.helper.HelperLinks;
import dev.ordeal.nemesis.helper.HelperProgram;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import dev.ordeal.nemesis.system.WallClocks;
import dev.ordeal.nemesis.transfer.FileServer;
import dev.ordeal.nemesis.transfer.JavaRuntime;
import dev.ordeal.nemesis.transfer.MountedDirectory;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs nodes as containers, which it knows by their ids.
///
/// Each node is on [two networks][RunNetworks], and has [its directory mounted][RunMounts]. Peers have addresses, not names: a
/// name that was resolved before its node was up would stay unknown for seconds.
///
/// An image needs only the node's program. The helper is copied into each container as its first process, and [ContainerFaults] injects
/// the faults of links and clocks.
final class DockerHost extends PublishedHost<String> {
    /// The engine reports these as internal errors, although only another image or command helps.
    private static final Pattern FAULT_OF_IMAGE =
            Pattern.compile(
                    "unable to find (user|group)|executable file not found|exec: \"|exec format error|not a directory");

    private static final ToolLog LOG = new ToolLog(DockerHost.class);
    private static final Path INSIDE = Path.of("/node");

    /// If the helper cannot shift clocks, this gives the program the file with the offset for libfaketime.
    private static final String CLOCK_VARIABLE = "ORDEAL_CLOCK";

    private static final String UNSEEN_DISKS =
            "because the Docker engine does not see what is mounted here: leave out power and disk, or use --cluster process";

    private static final int PAUSE_ATTEMPTS = 5;

    private static final int FAREWELL_SECONDS = 2;
    private static final long LAUNCHER_CLOSE_MILLIS = 5_000;

    private final ContainerLauncher launcher;
    private final LabelledResources belongings;
    private final Incidents incidents = new Incidents();
    private final EngineCalls calls = new EngineCalls(incidents);

    /// The nodes' addresses on the network of peers.
    private final Map<NodeId, String> addresses = new ConcurrentSkipListMap<>();

    /// The directories of the nodes that have a container.
    private final Map<NodeId, MountedDirectory> mounted = new ConcurrentHashMap<>();

    /// One for each version of the system.
    private final Map<TestedSystem, NodeImage> images = new ConcurrentHashMap<>();

    private final Map<TestedSystem, ContainerPrograms> programs = new ConcurrentHashMap<>();

    /// The nodes that get a new container at their next start.
    private final Set<NodeId> outdated = ConcurrentHashMap.newKeySet();

    /// Commands share the lock of their node while they start, and a pause takes it alone. See [DockerShell#starting].
    private final Map<NodeId, ReadWriteLock> pauseLocks = new ConcurrentHashMap<>();

    /// The containers that run commands in place of nodes that are down.
    private final Map<NodeId, String> standIns = new ConcurrentHashMap<>();

    private @Nullable DockerClient engine;
    private @Nullable Watchdog watchdog;
    private @Nullable String clientContainer;
    private volatile @Nullable Site site;
    private volatile @Nullable ContainerFaults faults;
    private volatile boolean usesFakeTime;
    private volatile boolean closed;

    /// The resources that exist after the preparation.
    private record Site(
            DockerClient docker, HelperProgram helper, RunNetworks networks, RunMounts mounts) {}

    DockerHost(ClusterSpec spec, ContainerLauncher launcher) {
        super(spec);
        this.launcher = launcher;
        this.belongings = new LabelledResources(UUID.randomUUID().toString(), spec.directory());
        spec.ids().forEach(this::publish);
    }

    @Override
    public void prepareImages() {
        // Before the engine is asked for anything, which may take a minute.
        spec.systems().forEach(this::chooseImage);
        DockerClient docker =
                GuardedClient.of(lengthy("connect", () -> launcher.connect(spec.notes())), calls);
        engine = docker;
        try {
            spec.systems().forEach(version -> images.put(version, buildOrPull(version, docker)));
            versions.put(
                    "the kernel of the Docker engine",
                    String.valueOf(docker.versionCmd().exec().getKernelVersion()));
            versions.put("the image", imageOf(spec.system()).describe(docker));
        } catch (DockerException e) {
            throw failEngine("provide the nodes' image", e);
        }
    }

    /// Returns the image of a system. A Java program without one gets an image that has only Java.
    private ContainerImage chooseImage(TestedSystem version) {
        if (version instanceof ContainerImage own && own.hasImage()) {
            return own;
        }
        if (startsJava(version)) {
            return new ContainerPrograms.JavaImage();
        }
        if (version instanceof ContainerImage own) {
            return own; // Its exception says what to add.
        }
        throw new ClusterException(
                version.name() + " has no container image: use --cluster process");
    }

    private boolean startsJava(TestedSystem version) {
        NodeId first = version.services(spec.nodes()).nodes().getFirst();
        try {
            return JavaRuntime.isNeededBy(version.launch(outside(first)));
        } catch (ClusterException hasNoProgram) {
            return false;
        }
    }

    @Override
    public void prepare() {
        if (images.isEmpty()) {
            prepareImages();
        }
        try {
            prepareSite(Objects.requireNonNull(engine));
        } catch (DockerException e) {
            throw failEngine("prepare the run", e);
        }
    }

    private <T> T lengthy(String what, EngineCalls.Request<T> work) {
        return ClusterException.attempt(what, () -> calls.lengthy(what, work));
    }

    private ClusterException failEngine(String what, Throwable cause) {
        return incidents.fail(
                Kind.ENGINE_FAILED,
                "the Docker engine failed to %s (%s)"
                        .formatted(what, EngineCalls.describe(EngineCalls.root(cause))));
    }

    /// Sends requests about the container of a node. An error that they do not expect ends the run.
    private void control(NodeId node, String verb, Runnable requests) {
        try {
            requests.run();
        } catch (NotFoundException e) {
            throw failRemoved(node);
        } catch (DockerException e) {
            throw failEngine(verb + " " + node, e);
        }
    }

    private ClusterException failRemoved(NodeId node) {
        return incidents.fail(
                Kind.NODE_DISTURBED,
                "the container of %s was removed from outside".formatted(node));
    }

    @Override
    public Optional<Incidents> incidents() {
        return Optional.of(incidents);
    }

    @Override
    public void hurry() {
        calls.hurry();
    }

    private void prepareSite(DockerClient docker) {
        int left = LabelledResources.removeOrphans(docker);
        if (left > 0) {
            String runs = left == 1 ? "run" : "runs";
            spec.notes().accept("removed the containers of " + left + " earlier, killed " + runs);
        }
        watchdog =
                Watchdog.start(
                        LabelledResources.class,
                        belongings.run(),
                        spec.directory().toAbsolutePath().toString());
        ContainerEngine helpers = new DockerJavaEngine(docker);
        HelperProgram helper =
                ClusterException.attempt(
                        "use this Docker engine", () -> HelperProgram.of(helpers.architecture()));
        faults = new ContainerFaults(helpers, belongings.labels(), incidents);
        RunMounts mounts = new RunMounts(docker, spec.directory(), belongings.labels());
        if (!mounts.areShared()) {
            if (spec.disks() && whyNoDisks().isEmpty()) {
                throw new ClusterException("the nodes have no disks of their own, " + UNSEEN_DISKS);
            }
            spec.notes()
                    .accept(
                            "the engine cannot use the files of this machine, so the nodes get copies in volumes");
        }
        Optional<String> whyNoClocks = spec.clocks() ? faults().enableClocks() : Optional.empty();
        if (whyNoClocks.isPresent()
                && !(spec.system() instanceof WallClocks && mounts.areShared())) {
            throw new ClusterException(whyNoClocks.get());
        }
        usesFakeTime = whyNoClocks.isPresent();
        RunNetworks networks = RunNetworks.create(docker, belongings.labels());
        if (networks.needsNameServer()) {
            String image =
                    ClusterException.attempt("make the helper's image", helpers::helperImage);
            networks.startNameServer(
                    docker,
                    docker.createContainerCmd(image)
                            .withName(containerName("dns"))
                            .withLabels(belongings.labels()));
        }
        site = new Site(docker, helper, networks, mounts);
    }

    private NodeImage buildOrPull(TestedSystem version, DockerClient docker) {
        try {
            return lengthy(
                    "build the image",
                    () -> NodeImage.of(chooseImage(version), docker, spec.notes()));
        } catch (ClusterException.EnvironmentFailed e) {
            throw e;
        } catch (ClusterException e) {
            throw version.equals(spec.system()) ? e : new OldVersionException(e);
        }
    }

    private NodeImage imageOf(TestedSystem version) {
        return Objects.requireNonNull(images.get(version));
    }

    private ContainerPrograms programsOf(TestedSystem version) {
        Supplier<Shell> trialShell =
                () ->
                        new DockerShell(
                                site().docker,
                                startWaitingContainer("java", version, List.of()),
                                null);
        return programs.computeIfAbsent(
                version,
                first -> new ContainerPrograms(userDirectories(), spec.directory(), trialShell));
    }

    @Override
    protected Launch adapt(NodeId node, Launch launch) {
        return programsOf(spec.systemOf(node)).adapt(launch);
    }

    @Override
    public boolean haveDifferentImages() {
        return Set.copyOf(images.values()).size() > 1;
    }

    @Override
    public void replace(NodeId node) {
        outdated.add(node);
    }

    private ContainerFaults faults() {
        return Objects.requireNonNull(faults, "the cluster is not open");
    }

    @Override
    public void prepare(NodeId node) {
        if (addresses.containsKey(node)) {
            return;
        }
        publish(node);
        makeDirectory(node);
        // The file belongs to the current user, although the container's root opens it.
        Path log = directory(node).resolve("node.log");
        ClusterException.attempt("make " + log + " anew", () -> Files.createFile(log));
        String ip = site().networks.address(addresses.size());
        addresses.put(node, ip);
        mapForClients(node, ip);
    }

    /// The user of the image does not exist on this machine, so the node's files are opened to all.
    private void shareFiles(NodeId node) {
        Path own = directory(node);
        for (Path file : List.of(own, own.resolve("data"), own.resolve("node.log"))) {
            File shared = file.toFile();
            if (!shared.setWritable(true, false)
                    || !shared.setReadable(true, false)
                    || (shared.isDirectory() && !shared.setExecutable(true, false))) {
                LOG.warn("{} may not be writable for the user of the image", file);
            }
        }
    }

    /// Makes a resource, unless the cluster is being closed.
    static <T> T unlessClosing(Supplier<T> request) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the cluster is being closed");
        }
        return request.get();
    }

    private Site site() {
        Site here = site;
        if (here == null || closed) {
            throw new IllegalStateException("the cluster is not open");
        }
        return here;
    }

    @Override
    public void start(NodeId node) {
        control(node, "start", () -> startContainer(node));
    }

    private void startContainer(NodeId node) {
        Site here = site();
        Launch launch = launch(node);
        boolean needsContainer = outdated.remove(node) || !started.containsKey(node);
        if (needsContainer && imageOf(spec.systemOf(node)).hasOwnUser(here.docker)) {
            shareFiles(node);
        }
        MountedDirectory files = mount(here, node);
        Path gate = directory(node).resolve(HelperProgram.GATE);
        if (faults().awaitsStart(node)) {
            ClusterException.attempt("make " + gate, () -> Files.writeString(gate, ""));
        }
        files.upload(
                Stream.of(launch.files().keySet(), Assertions.FILES, List.of(HelperProgram.GATE))
                        .<String>flatMap(Collection::stream)
                        .toList());
        try {
            if (needsContainer) {
                unlessClosing(() ->
                        ClusterException.attempt(
                                "start " + node,
                                () ->
                                        calls.once(
                                                "create " + node,
                                                () -> firstStart(here, node, launch))));
            } else {
                unlessClosing(here.docker.startContainerCmd(started(node))::exec);
            }
        } catch (NotModifiedException e) {
            LOG.warn("{} runs already", node);
        } catch (CancellationException | ClusterException.EnvironmentFailed e) {
            throw e;
        } catch (RuntimeException e) {
            if (!needsContainer && e instanceof DockerException) {
                throw e; // The same container has run before, so the engine is at fault.
            }
            // The container or its image has disappeared, or the engine has created it without
            // answering.
            if (e instanceof NotFoundException || e instanceof ConflictException) {
                throw failEngine("start " + node, e);
            }
            String reason = EngineCalls.describe(EngineCalls.root(e));
            String advice =
                    reason.matches(".*already (in use|allocated).*")
                            ? " (another program has taken its port: run again)"
                            : "";
            String sentence = "%s cannot be started: %s%s".formatted(node, reason, advice);
            // An internal error of the engine may pass, so a night tries again.
            throw e instanceof InternalServerErrorException
                            && !FAULT_OF_IMAGE.matcher(reason).find()
                    ? new ClusterException.EnvironmentFailed(sentence)
                    : new ClusterException(sentence, e);
        }
        faults().started(node, started(node));
        ClusterException.attempt("delete " + gate, () -> Files.deleteIfExists(gate));
        files.upload(List.of(HelperProgram.GATE));
        if (spec.disks() && whyNoDisks().isEmpty()) {
            requireDisk(node);
        }
    }

    private MountedDirectory mount(Site here, NodeId node) {
        MountedDirectory files = here.mounts.ofRun(directory(node));
        if (!mounted.containsKey(node)) {
            files.upload(List.of("data", "node.log"));
            mounted.put(node, files);
            long aheadNanos = here.mounts.monotonicAheadNanos();
            if (aheadNanos != 0) {
                Path file = directory(node).resolve(NodeStreams.CLOCK_AHEAD);
                ClusterException.attempt(
                        "write " + file, () -> Files.writeString(file, aheadNanos + "\n"));
            }
        }
        return files;
    }

    @Override
    public void fetchLog(NodeId node, boolean all) {
        MountedDirectory files = mounted.get(node);
        try {
            if (files != null && !closed) {
                files.follow();
            }
        } catch (ClusterException e) {
            throw closed ? e : incidents.fail(Kind.CONTROL_LOST, String.valueOf(e.getMessage()));
        }
    }

    /// An engine in a mount namespace of its own may see our directories, but not what we mount on them.
    private void requireDisk(NodeId node) {
        String disk = INSIDE.resolve(NodeDisks.FOLDER).toString();
        var job =
                new Shell.Job(
                        List.of(HelperProgram.IN_CONTAINER, "exists", disk), Map.of(), INSIDE);
        boolean isMissing;
        try {
            isMissing = shell(node).run(job, Duration.ofSeconds(10)).code() == 1;
        } catch (IOException e) {
            return; // It has ended.
        }
        if (isMissing && life(node) == Life.RUNNING) {
            throw new ClusterException(node + " has no disk of its own, " + UNSEEN_DISKS);
        }
    }

    /// Starts a new container on both networks, and returns its id.
    private String firstStart(Site here, NodeId node, Launch launch) {
        launcher.launch(
                node,
                imageOf(spec.systemOf(node)).name(),
                command -> configure(command, here, node, launch),
                container -> {
                    // Before the start, because a node that cannot find its address ends.
                    connectToPeers(here, node, container);
                    copyHelper(here, container);
                    programsOf(spec.systemOf(node)).copyInto(here.docker, container);
                    started.put(node, container);
                });
        return started(node);
    }

    private static void copyHelper(Site here, String container) {
        here.docker
                .copyArchiveToContainerCmd(container)
                .withTarInputStream(new ByteArrayInputStream(here.helper.archive()))
                .withRemotePath("/")
                .exec();
    }

    /// Keeps the labels and variables that the launcher has set.
    private void configure(CreateContainerCmd command, Site here, NodeId node, Launch launch) {
        Map<String, String> environment = new TreeMap<>(launch.environment());
        if (usesFakeTime) {
            environment.putIfAbsent(CLOCK_VARIABLE, FakeTime.file(INSIDE).toString());
        }
        List<PortBinding> ports =
                services.of(node).ports().stream().map(port -> published(node, port)).toList();
        HostConfig host =
                hostConfig(
                                List.of(
                                        new Bind(
                                                mount(here, node).source(),
                                                new Volume(INSIDE.toString()))))
                        .withNetworkMode(here.networks.clients())
                        .withPortBindings(ports)
                        .withCapAdd(Capability.NET_ADMIN);
        Map<String, String> labels =
                new TreeMap<>(Objects.requireNonNullElse(command.getLabels(), Map.of()));
        labels.putAll(belongings.labels());
        List<String> variables =
                new ArrayList<>(
                        List.of(Objects.requireNonNullElse(command.getEnv(), new String[0])));
        environment.forEach((name, value) -> variables.add(name + "=" + value));
        command.withName(containerName(node.name()))
                .withLabels(labels)
                .withHostConfig(host)
                .withExposedPorts(ports.stream().map(PortBinding::getExposedPort).toList())
                .withEnv(variables)
                .withWorkingDir(userDirectories().isEmpty() ? "" : INSIDE.toString())
                .withEntrypoint(HelperProgram.IN_CONTAINER, "init")
                .withCmd(
                        HelperProgram.listInitArguments(
                                INSIDE, launch, spec.systemOf(node).gracefulStop(node)));
    }

    private void connectToPeers(Site here, NodeId node, String container) {
        var address = new ContainerNetwork.Ipam().withIpv4Address(addresses.get(node));
        here.docker
                .connectToNetworkCmd()
                .withContainerId(container)
                .withNetworkId(here.networks.peers())
                .withContainerNetwork(new ContainerNetwork().withIpamConfig(address))
                .exec();
    }

    /// `ordeal-RUN-NODE`, with the name of the run's directory. The random end keeps runs in different results directories apart.
    private String containerName(String node) {
        Path run = spec.directory().toAbsolutePath().resolve("..").normalize().getFileName();
        return "ordeal-%s-%s-%.4s"
                .formatted(run, node, UUID.randomUUID())
                .replaceAll("[^\\w.-]", "_");
    }

    private List<Path> userDirectories() {
        return spec.systems().stream()
                .filter(ContainerImage.class::isInstance)
                .flatMap(version -> ((ContainerImage) version).userDirectory().stream())
                .distinct()
                .toList();
    }

    /// What each container has beside its own mounts: the user's directory, and the names of all nodes.
    private HostConfig hostConfig(List<Bind> own) {
        List<Bind> binds = new ArrayList<>(own);
        userDirectories().forEach(directory -> binds.add(site().mounts.ofUser(directory)));
        List<String> hosts = new ArrayList<>();
        addresses.forEach((node, ip) -> {
            hosts.add(node + ":" + ip);
            services.alias(node).ifPresent(alias -> hosts.add(alias + ":" + ip));
        });
        return HostConfig.newHostConfig()
                .withBinds(binds)
                .withDns(site().networks.dns())
                .withExtraHosts(hosts.toArray(String[]::new));
    }

    @Override
    public Shell shell(NodeId node) {
        return programsOf(spec.systemOf(node))
                .adapt(new DockerShell(site().docker, started(node), pauseLock(node).readLock()));
    }

    /// A further container with the node's image, directory and variables, which only waits.
    @Override
    public synchronized Shell shellWhileDown(NodeId node) {
        Site here = site();
        String container =
                standIns.computeIfAbsent(
                        node,
                        first ->
                                startWaitingContainer(
                                        node + "-commands",
                                        spec.systemOf(node),
                                        List.of(
                                                new Bind(
                                                        mount(here, node).source(),
                                                        new Volume(INSIDE.toString())))));
        Shell shell =
                programsOf(spec.systemOf(node))
                        .adapt(new DockerShell(here.docker, container, null));
        Map<String, String> ofNode = spec.systemOf(node).launch(inside(node)).environment();
        return (job, limit) -> {
            Map<String, String> variables = new TreeMap<>(ofNode);
            variables.putAll(job.environment());
            return shell.run(new Shell.Job(job.command(), variables, job.directory()), limit);
        };
    }

    /// Starts a container for commands on the network of peers, and returns its id.
    private String startWaitingContainer(
            String name, TestedSystem version, List<Bind> directories) {
        Site here = site();
        var create =
                here.docker
                        .createContainerCmd(imageOf(version).name())
                        .withName(containerName(name))
                        .withLabels(belongings.labels())
                        .withHostConfig(
                                hostConfig(directories).withNetworkMode(here.networks.peers()))
                        .withEntrypoint(HelperProgram.IN_CONTAINER)
                        .withCmd("sleep");
        String container = unlessClosing(create::exec).getId();
        copyHelper(here, container);
        programsOf(version).copyInto(here.docker, container);
        unlessClosing(here.docker.startContainerCmd(container)::exec);
        return container;
    }

    private ReadWriteLock pauseLock(NodeId node) {
        return pauseLocks.computeIfAbsent(node, _ -> new ReentrantReadWriteLock());
    }

    /// A container of the same image, which only waits. The engine gives it an address below those of the nodes.
    @Override
    public synchronized Shell clientShell() {
        Site here = site();
        Path nodes = spec.directory().toAbsolutePath();
        MountedDirectory files = here.mounts.ofRun(nodes);
        if (clientContainer == null) {
            Bind forAssertions = new Bind(files.source(), new Volume(nodes.toString()));
            clientContainer =
                    startWaitingContainer("clients", spec.system(), List.of(forAssertions));
        }
        Shell shell =
                programsOf(spec.system())
                        .adapt(new DockerShell(here.docker, clientContainer, null));
        return new AssertingShell(
                directory -> files.sharing(directory.getFileName().toString(), shell), nodes);
    }

    @Override
    public Placement seenByCommands(NodeId node) {
        SortedMap<NodeId, SortedMap<String, Address>> seen = inside(node).addresses();
        return placement(node, seen, seen.get(node), INSIDE, null);
    }

    private PortBinding published(NodeId node, Port port) {
        Address address = outside(node).address(port.name());
        return new PortBinding(
                Ports.Binding.bindIpAndPort(address.host(), address.port()),
                ExposedPort.tcp(port.number()));
    }

    @Override
    public Placement inside(NodeId node) {
        SortedMap<NodeId, SortedMap<String, Address>> seen = new TreeMap<>();
        addresses.forEach((other, ip) -> seen.put(other, ports(other, ip)));
        return placement(node, seen, ports(node, "0.0.0.0"), INSIDE, null);
    }

    @Override
    public boolean hasContainers() {
        return true;
    }

    @Override
    public void kill(NodeId node) {
        control(node, "kill", () -> killContainer(node));
    }

    private void killContainer(NodeId node) {
        try {
            site().docker.killContainerCmd(started(node)).withSignal("KILL").exec();
        } catch (ConflictException e) {
            return; // It ended earlier by itself; the probe will show that.
        }
        await(node, Life.DEAD);
    }

    /// The container's first process turns `SIGTERM` into the node's own signal.
    @Override
    public void sendStopSignal(NodeId node) {
        control(
                node,
                "stop",
                () -> {
                    try {
                        site().docker.killContainerCmd(started(node)).withSignal("TERM").exec();
                    } catch (ConflictException e) {
                        LOG.debug("{} ended by itself", node);
                    }
                });
    }

    @Override
    public void pause(NodeId node) {
        faults().disturbances().notePausing(node);
        Lock noCommandStarts = pauseLock(node).writeLock();
        noCommandStarts.lock();
        try {
            control(node, "pause", () -> freeze(node));
        } finally {
            noCommandStarts.unlock();
        }
    }

    private void freeze(NodeId node) {
        for (int attempt = 1; ; attempt++) {
            try {
                site().docker.pauseContainerCmd(started(node)).exec();
                await(node, Life.PAUSED);
                return;
            } catch (ConflictException e) {
                return; // It is not running; the probe will show that.
            } catch (InternalServerErrorException e) {
                // With the first version of control groups, freezing is "a game of chances"
                // (opencontainers/runc#2791), and the
                // container continues to run.
                if (life(node) == Life.DEAD) {
                    return; // It ended meanwhile; the probe will show that.
                }
                if (!EngineCalls.describe(e).contains("unable to freeze")) {
                    throw e;
                }
                if (attempt == PAUSE_ATTEMPTS) {
                    throw new ClusterException(
                            node + " cannot be paused: " + EngineCalls.describe(e), e);
                }
            }
        }
    }

    @Override
    public void resume(NodeId node) {
        control(node, "resume", () -> thaw(node));
        faults().disturbances().noteResumed(node);
    }

    private void thaw(NodeId node) {
        try {
            site().docker.unpauseContainerCmd(started(node)).exec();
        } catch (ConflictException | InternalServerErrorException e) {
            // The engine has the second answer for a container that died while it was paused.
            if (life(node) == Life.PAUSED) {
                throw e;
            }
            return; // It is not paused; the probe will show that.
        }
        await(node, Life.RUNNING);
    }

    /// Waits for this state, or for the end of the container, which may come at any time.
    private void await(NodeId node, Life life) {
        Deadline deadline = Deadline.after(Deadline.LIMIT);
        for (Life now = life(node);
                now != life && now != Life.DEAD && !Thread.currentThread().isInterrupted();
                now = life(node)) {
            if (deadline.isOver()) {
                throw incidents.fail(
                        Kind.ENGINE_FAILED,
                        "the Docker engine did not change the state of %s within %s s"
                                .formatted(node, Deadline.LIMIT.toSeconds()));
            }
            LockSupport.parkNanos(2_000_000);
        }
    }

    /// Outside of the node's directory, a link may lead to that of the user.
    private ContainerFiles data(NodeId node) {
        return new ContainerFiles(
                new DockerJavaEngine(site().docker),
                started(node),
                INSIDE.resolve("data").toString(),
                List.of(new Mount(Path.of("/"), false), new Mount(INSIDE, true)));
    }

    @Override
    public SortedMap<String, Long> dataFiles(NodeId node) throws IOException {
        return data(node).lengths();
    }

    @Override
    public byte[] read(NodeId node, String file) throws IOException {
        return data(node).read(file);
    }

    @Override
    public void overwrite(NodeId node, String file, byte[] bytes) {
        try {
            data(node).write(file, bytes);
        } catch (IOException e) {
            throw new ClusterException(
                    "the data of " + node + " cannot be changed: " + EngineCalls.describe(e), e);
        }
    }

    @Override
    public int wipe(NodeId node) throws IOException {
        Site here = site();
        String source = mount(here, node).source();
        try (FileServer server =
                here.mounts.areShared()
                        ? FileContainers.ofDirectory(
                                here.docker, Path.of(source), belongings.labels())
                        : FileContainers.ofVolume(here.docker, source, belongings.labels())) {
            return server.empty("data");
        }
    }

    @Override
    public void cut(Set<Link> links) {
        faults().cut(links);
    }

    @Override
    public Set<Control> impairments() {
        return HelperLinks.IMPAIRMENTS;
    }

    @Override
    public void impair(LinkTrouble trouble) {
        faults().impair(trouble);
    }

    @Override
    public boolean reaches(Link link, Duration timeout) throws IOException {
        return faults().reaches(link, timeout);
    }

    @Override
    public Optional<Map<Link, Integer>> arrivals(Set<Link> links, int packets) {
        return Optional.of(faults().arrivals(links, packets));
    }

    @Override
    public Optional<Map<Link, Long>> traffic() {
        return Optional.of(faults().traffic());
    }

    @Override
    public void setClock(NodeId node, long aheadNanos, double rate) throws IOException {
        if (usesFakeTime) {
            super.setClock(node, aheadNanos, rate);
        } else {
            faults().clocks().set(node, aheadNanos, rate);
        }
    }

    @Override
    public Optional<WallClocks> shiftedClocks() {
        return usesFakeTime
                ? Optional.empty()
                : Optional.of(faults().clocks().reader(spec.system()));
    }

    @Override
    public Life life(NodeId node) {
        String container = started.get(node);
        if (container == null || engine == null) {
            return Life.DEAD;
        }
        try {
            ContainerState state = engine.inspectContainerCmd(container).exec().getState();
            return Boolean.TRUE.equals(state.getPaused())
                    ? Life.PAUSED
                    : Boolean.TRUE.equals(state.getRunning()) ? Life.RUNNING : Life.DEAD;
        } catch (NotFoundException e) {
            return Life.DEAD;
        } catch (DockerException e) {
            throw failEngine("inspect " + node, e);
        }
    }

    /// Asks the engine only when the helper has ended, since each inspection costs both sides milliseconds.
    @Override
    public Life recentLife(NodeId node) {
        faults().repairHelper(node);
        faults().disturbances().inspectIfDue(node);
        return faults().hasHelper(node) ? Life.RUNNING : life(node);
    }

    /// These containers have no restart policy, so a restart is always an incident.
    @Override
    public boolean cameBack(NodeId node) {
        if (!faults().hasHelper(node)) {
            faults().disturbances().requireNoRestart(node);
        }
        return false;
    }

    @Override
    public void requireNotStoppedFromOutside(NodeId node) {
        faults().disturbances().requireNotStoppedFromOutside(node);
    }

    @Override
    public void requireUndisturbed(NodeId node) {
        faults().disturbances().requireUndisturbed(node);
    }

    @Override
    public String process(NodeId node) {
        return started.containsKey(node)
                ? "container " + started(node).substring(0, 12)
                : "no container";
    }

    @Override
    public String exit(NodeId node) {
        ContainerState state;
        try {
            state = site().docker.inspectContainerCmd(started(node)).exec().getState();
        } catch (NotFoundException e) {
            throw failRemoved(node);
        } catch (DockerException e) {
            throw failEngine("inspect " + node, e);
        }
        if (Boolean.TRUE.equals(state.getRunning())) {
            return "still running";
        }
        long code = Objects.requireNonNullElse(state.getExitCodeLong(), -1L);
        return Boolean.TRUE.equals(state.getOOMKilled())
                ? "exit code " + code + ", out of memory"
                : ExitWords.of(code);
    }

    /// The engine answers in milliseconds, but is busy with other work too.
    @Override
    public Duration watchInterval() {
        return Duration.ofMillis(250);
    }

    /// Each check that fails also inspects the container.
    @Override
    public Duration readyInterval() {
        return watchInterval();
    }

    /// A step that fails becomes a warning, because the run that it follows still deserves its verdict.
    @Override
    public void close() {
        closed = true;
        DockerClient docker = engine;
        // The watchdog starts before anything is created.
        boolean isClean =
                docker == null || watchdog == null || (calls.isUsable() && removeAll(docker));
        started.clear();
        mounted.clear();
        engine = null;
        // Testcontainers asks the engine again, and has no deadline.
        CompletableFuture.runAsync(launcher::close, Thread::startVirtualThread)
                .orTimeout(isClean ? LAUNCHER_CLOSE_MILLIS : 0, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.debug("the launcher was not closed", failure);
                    return null;
                })
                .join();
        if (watchdog == null) {
            return;
        }
        belongings.noteEnded();
        if (!isClean) {
            spec.notes()
                    .accept(
                            "warning: the run's containers are left for now; they are removed when the Docker engine answers again, or by the next run");
        }
        // After an incident the engine may be shutting down, and then forgets what it has just
        // removed.
        if (isClean && !incidents.hasEndedRun()) {
            watchdog.close();
        } else {
            watchdog.handOver();
        }
    }

    /// Returns whether nothing is left in the engine.
    private boolean removeAll(DockerClient docker) {
        cleanUp(
                "stop the nodes",
                () ->
                        started.keySet().parallelStream()
                                .filter(node -> life(node) == Life.RUNNING)
                                .forEach(node -> stop(docker, node)));
        cleanUp("fetch the nodes' logs", () -> mounted.values().forEach(MountedDirectory::follow));
        cleanUp(
                "fetch the nodes' data",
                () -> mounted.values().forEach(files -> files.download("")));
        if (!calls.isUsable()) {
            return false;
        }
        cleanUp("end the helpers", this::closeHelpers);
        return cleanUp(
                        "remove the containers",
                        () -> LabelledResources.remove(docker, belongings.run()))
                && cleanUp("take over the nodes' files", () -> belongings.giveFilesBack(docker));
    }

    /// Returns whether the step has succeeded.
    private boolean cleanUp(String what, Closeable step) {
        try {
            step.close();
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.warn("could not {}", what, e);
            spec.notes()
                    .accept(
                            "warning: could not %s: %s"
                                    .formatted(what, EngineCalls.describe(EngineCalls.root(e))));
            return false;
        }
    }

    private void closeHelpers() {
        if (faults != null) {
            faults.close();
        }
        if (site != null) {
            site.mounts.close();
        }
    }

    private void stop(DockerClient docker, NodeId node) {
        try {
            docker.stopContainerCmd(started(node)).withTimeout(FAREWELL_SECONDS).exec();
        } catch (NotModifiedException | NotFoundException e) {
            LOG.debug("{} ended by itself", node);
        }
    }
}
