package dev.ordeal.nemesis.docker;

import static java.util.stream.Collectors.joining;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.CreateNetworkCmd;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Network.Ipam;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.AssertingShell;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Drive;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProcessMark;
import dev.ordeal.nemesis.cluster.PublishedHost;
import dev.ordeal.nemesis.cluster.Watchdog;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.GracefulStop;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs nodes as containers, which it knows by their ids.
///
/// Each node is on two networks. On `peers`, which is isolated, it keeps its address. Through `clients` its ports are published on
/// 127.0.0.1, which an isolated network cannot do; containers cannot reach each other there. Peers have addresses, not names: a name that
/// was resolved before its node was up would stay unknown for seconds. A packet filter cuts a link at both ends, because that of a killed
/// container is gone, and that of a paused one cannot be changed.
final class DockerHost extends PublishedHost<String> {
    private static final Logger LOG = LoggerFactory.getLogger(DockerHost.class);
    private static final Path INSIDE = Path.of("/node");

    /// Gives the program the file with the offset of its clock.
    private static final String CLOCK_VARIABLE = "ORDEAL_CLOCK";

    /// The networks are 198.18.x.0/24, which are reserved for benchmarks (RFC 2544).
    private static final String SUBNETS = "198.18.";

    private static final int SUBNET_ATTEMPTS = 20;
    private static final int PAUSE_ATTEMPTS = 5;
    private static final int FIRST_HOST = 11;
    private static final int FAREWELL_SECONDS = 2;

    private final ContainerLauncher launcher;
    private final LabelledResources belongings;

    /// The nodes' addresses on the network of peers.
    private final Map<NodeId, String> addresses = new ConcurrentSkipListMap<>();

    private final Map<NodeId, PacketFilter> filters = new ConcurrentSkipListMap<>();

    private @Nullable DockerClient engine;
    private @Nullable Watchdog watchdog;
    private @Nullable String clientContainer;
    private volatile @Nullable Site site;
    private volatile Set<Link> cut = Set.of();
    private volatile boolean closed;

    /// The resources that exist after the preparation: an image, and the ids of two networks.
    private record Site(
            DockerClient docker, String image, String peers, String subnet, String clients) {}

    DockerHost(ClusterSpec spec, ContainerLauncher launcher) {
        super(spec);
        this.launcher = launcher;
        this.belongings = new LabelledResources(UUID.randomUUID().toString(), spec.directory());
        spec.ids().forEach(this::publish);
    }

    @Override
    public void prepare() {
        // Before the engine is asked for anything, which may take a minute.
        if (!(spec.system() instanceof ContainerImage container)) {
            throw new ClusterException(
                    spec.system().name() + " has no container image: use --cluster process");
        }
        DockerClient docker = launcher.connect(spec.notes());
        engine = docker;
        int left = LabelledResources.removeOrphans(docker);
        if (left > 0) {
            String runs = left == 1 ? "run" : "runs";
            spec.notes().accept("removed the containers of " + left + " earlier, killed " + runs);
        }
        NodeImage image = NodeImage.of(container.imageFolder(), docker);
        watchdog = Watchdog.start(LabelledResources.class, belongings.run());
        String option = "com.docker.network.bridge.enable_";
        Map<String, String> isolated =
                Map.of(option + "icc", "false", option + "ip_masquerade", "false");
        String clients = network(docker, command -> command.withOptions(isolated));
        site = peers(docker, image.name(), clients);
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
        addresses.put(node, site().subnet + (FIRST_HOST + addresses.size()));
        filterBothEnds(cut);
    }

    static String oneLine(Throwable e) {
        return String.valueOf(e.getMessage()).replaceAll("\\s+", " ").strip();
    }

    /// Makes the network of peers, with a subnet that no other one has.
    private Site peers(DockerClient docker, String image, String clients) {
        for (int attempt = 1; ; attempt++) {
            String subnet = SUBNETS + ThreadLocalRandom.current().nextInt(256) + ".";
            Ipam ipam = new Ipam().withConfig(new Ipam.Config().withSubnet(subnet + "0/24"));
            try {
                String peers =
                        network(docker, command -> command.withInternal(true).withIpam(ipam));
                return new Site(docker, image, peers, subnet, clients);
            } catch (DockerException e) {
                if (!oneLine(e).contains("overlap") || attempt == SUBNET_ATTEMPTS) {
                    throw new ClusterException(
                            "the Docker engine cannot create a network (%s): remove unused ones with docker network prune"
                                    .formatted(oneLine(e)),
                            e);
                }
            }
        }
    }

    private String network(DockerClient docker, Consumer<CreateNetworkCmd> settings) {
        CreateNetworkCmd command =
                docker.createNetworkCmd().withName("ordeal-" + UUID.randomUUID());
        settings.accept(command.withDriver("bridge").withLabels(belongings.labels()));
        return seenThrough(command::exec).getId();
    }

    /// Makes a resource, and does not return before it exists: the engine also carries out requests whose caller was interrupted.
    private static <T> T seenThrough(Supplier<T> request) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the cluster is being closed");
        }
        return Drive.result(CompletableFuture.supplyAsync(request, Thread::startVirtualThread));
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
        Site here = site();
        Launch launch = launch(node);
        try {
            if (started.containsKey(node)) {
                seenThrough(here.docker.startContainerCmd(started(node))::exec);
            } else {
                seenThrough(() -> firstStart(here, node, launch));
            }
            filters.put(node, new PacketFilter(here.docker, started(node)));
        } catch (NotModifiedException e) {
            LOG.warn("{} runs already", node);
        } catch (CancellationException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new ClusterException(
                    "%s cannot be started: %s (is one of its ports in use? then run again)"
                            .formatted(node, oneLine(root(e))),
                    e);
        }
        filter(node);
        if (spec.disks() && whyNoDisks().isEmpty()) {
            requireDisk(node);
        }
    }

    /// An engine on another machine, or in a mount namespace of its own, would give the container an empty folder instead.
    private void requireDisk(NodeId node) {
        String said = execute(node, "test -d " + INSIDE.resolve(NodeDisks.FOLDER));
        if (!said.isEmpty() && life(node) == Life.RUNNING) {
            throw new ClusterException(
                    "%s has no disk of its own, because the Docker engine does not see what is mounted here: leave out power and disk, or use --cluster process"
                            .formatted(node));
        }
    }

    static Throwable root(Throwable e) {
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    /// Starts a new container on both networks, and returns its id.
    private String firstStart(Site here, NodeId node, Launch launch) {
        launcher.launch(
                node,
                here.image,
                command -> configure(command, here, node, launch),
                container -> {
                    // Before the start, because a node that cannot find its address ends.
                    connectToPeers(here, node, container);
                    started.put(node, container);
                });
        return started(node);
    }

    /// Keeps the labels and variables that the launcher has set.
    private void configure(CreateContainerCmd command, Site here, NodeId node, Launch launch) {
        List<String> arguments =
                new ArrayList<>(List.of(script(launch, spec.system().gracefulStop(node)), "sh"));
        arguments.addAll(launch.command());
        Map<String, String> environment = new TreeMap<>(launch.environment());
        if (spec.clocks()) {
            environment.putIfAbsent(CLOCK_VARIABLE, FakeTime.file(INSIDE).toString());
        }
        List<PortBinding> ports =
                services.of(node).ports().stream().map(port -> published(node, port)).toList();
        HostConfig host =
                hostConfig(
                                List.of(
                                        new Bind(
                                                directory(node).toString(),
                                                new Volume(INSIDE.toString()))))
                        .withNetworkMode(here.clients)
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
                .withWorkingDir(userDirectory().isPresent() ? INSIDE.toString() : "")
                .withEntrypoint("sh", "-c")
                .withCmd(arguments);
    }

    private void connectToPeers(Site here, NodeId node, String container) {
        var address = new ContainerNetwork.Ipam().withIpv4Address(addresses.get(node));
        here.docker
                .connectToNetworkCmd()
                .withContainerId(container)
                .withNetworkId(here.peers)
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

    private Optional<Path> userDirectory() {
        return ((ContainerImage) spec.system()).userDirectory();
    }

    /// What each container has beside its own mounts: the user's directory, and the names of all nodes.
    private HostConfig hostConfig(List<Bind> own) {
        List<Bind> binds = new ArrayList<>(own);
        userDirectory()
                .map(Path::toString)
                .ifPresent(path -> binds.add(new Bind(path, new Volume(path), AccessMode.ro)));
        List<String> hosts = new ArrayList<>();
        addresses.forEach((node, ip) -> {
            hosts.add(node + ":" + ip);
            services.alias(node).ifPresent(alias -> hosts.add(alias + ":" + ip));
        });
        return HostConfig.newHostConfig()
                .withBinds(binds)
                .withExtraHosts(hosts.toArray(String[]::new));
    }

    @Override
    public Shell shell(NodeId node) {
        return new DockerShell(site().docker, started(node));
    }

    /// A container of the same image, which only waits. The engine gives it an address below those of the nodes.
    @Override
    public synchronized Shell clientShell() {
        Site here = site();
        Path nodes = spec.directory().toAbsolutePath();
        if (clientContainer == null) {
            Bind forAssertions = new Bind(nodes.toString(), new Volume(nodes.toString()));
            var create =
                    here.docker
                            .createContainerCmd(here.image)
                            .withName(containerName("clients"))
                            .withLabels(belongings.labels())
                            .withHostConfig(
                                    hostConfig(List.of(forAssertions)).withNetworkMode(here.peers))
                            .withEntrypoint("sleep")
                            .withCmd("infinity");
            clientContainer = seenThrough(create::exec).getId();
            seenThrough(here.docker.startContainerCmd(clientContainer)::exec);
        }
        return new AssertingShell(new DockerShell(here.docker, clientContainer), nodes);
    }

    @Override
    public Placement seenByCommands(NodeId node) {
        SortedMap<NodeId, SortedMap<String, Address>> seen = inside(node).addresses();
        return placement(node, seen, seen.get(node), INSIDE, null);
    }

    /// Starts the companions, and the node's program. Ends with it, or with the daemon that it leaves.
    /// Logs are in the node's folder, because a container's own disappears.
    private static String script(Launch launch, GracefulStop stop) {
        StringBuilder script = new StringBuilder();
        for (Launch.Companion companion : launch.companions()) {
            script.append(
                    companion.command().stream()
                            .map(word -> "'" + word.replace("'", "'\\''") + "'")
                            .collect(joining(" ")));
            script.append(" >> " + INSIDE.resolve(companion.name() + ".log") + " 2>&1 & ");
        }
        if (Set.of("INT", "QUIT").contains(stop.signalName())) {
            // A shell starts background commands with these two signals ignored.
            script.append(
                    "env --default-signal true 2>/dev/null && set -- env --default-signal \"$@\"\n");
        }
        ProcessMark mark = ProcessMark.draw();
        return script
                + """
                trap 'if kill -%s $! 2>/dev/null; then wait $!; exit $?; fi; kill -%<s -1' TERM
                (%s) >> %s 2>&1 &
                wait $! || exit
                lives() { grep -qs '%s' /proc/[0-9]*/limits; }
                while lives || lives; do sleep 0.1; done
                """
                        .formatted(
                                stop.signalName(),
                                mark.script(),
                                INSIDE.resolve("node.log"),
                                mark.pattern());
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

    /// Connects from container to container: the first packet uses the link, and the response the opposite one.
    @Override
    public boolean reaches(Link link, Duration timeout) {
        // A worker has no port, but its kernel refuses a connection.
        List<Port> ports = services.of(link.to()).ports();
        int port =
                ports.stream()
                        .filter(it -> it.name().equals(TestedSystem.PEER))
                        .findFirst()
                        .or(() -> ports.stream().findFirst())
                        .map(Port::number)
                        .orElse(1);
        String connect =
                String.format(
                        Locale.ROOT,
                        "timeout %.3f bash -c '</dev/tcp/%s/%s'",
                        timeout.toMillis() / 1e3,
                        addresses.get(link.to()),
                        port);
        String failure = execute(link.from(), connect);
        return failure.isEmpty() || (ports.isEmpty() && failure.contains("refused"));
    }

    @Override
    public void kill(NodeId node) {
        try {
            site().docker.killContainerCmd(started(node)).withSignal("KILL").exec();
        } catch (ConflictException e) {
            return; // It ended earlier by itself; the probe will show that.
        }
        await(node, Life.DEAD);
    }

    /// The container's script turns `SIGTERM` into the node's own signal.
    @Override
    public void sendStopSignal(NodeId node) {
        try {
            site().docker.killContainerCmd(started(node)).withSignal("TERM").exec();
        } catch (ConflictException e) {
            LOG.debug("{} ended by itself", node);
        }
    }

    @Override
    public void pause(NodeId node) {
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
                if (!oneLine(e).contains("unable to freeze") || attempt == PAUSE_ATTEMPTS) {
                    throw new ClusterException(node + " cannot be paused: " + oneLine(e), e);
                }
            }
        }
    }

    @Override
    public void resume(NodeId node) {
        try {
            site().docker.unpauseContainerCmd(started(node)).exec();
        } catch (ConflictException | InternalServerErrorException e) {
            // The engine has the second answer for a container that died while it was paused.
            if (life(node) == Life.PAUSED) {
                throw new ClusterException(node + " cannot be continued: " + oneLine(e), e);
            }
            return; // It is not paused; the probe will show that.
        }
        await(node, Life.RUNNING);
        // It does not have the changes that were made in the meantime.
        filter(node);
    }

    /// Waits for this state, or for the end of the container, which may come at any time.
    private void await(NodeId node, Life life) {
        for (Life now = life(node);
                now != life && now != Life.DEAD && !Thread.currentThread().isInterrupted();
                now = life(node)) {
            LockSupport.parkNanos(2_000_000);
        }
    }

    /// Through the engine, because another user may own the container's files.
    @Override
    public void overwrite(NodeId node, String file, byte[] bytes) {
        try {
            Path folder = Files.createTempDirectory("ordeal");
            Path copy = Files.write(folder.resolve(file), bytes);
            try {
                site().docker
                        .copyArchiveToContainerCmd(started(node))
                        .withHostResource(copy.toString())
                        .withRemotePath(INSIDE.resolve("data").toString())
                        .exec();
            } finally {
                Files.delete(copy);
                Files.delete(folder);
            }
        } catch (IOException | DockerException e) {
            throw new ClusterException(
                    "the data of " + node + " cannot be changed: " + oneLine(e), e);
        }
    }

    @Override
    public void cut(Set<Link> links) {
        Set<Link> before = cut;
        cut = Set.copyOf(links);
        Set<Link> changed = new HashSet<>(before);
        changed.addAll(cut);
        changed.removeIf(link -> before.contains(link) == cut.contains(link));
        filterBothEnds(changed);
    }

    private void filterBothEnds(Set<Link> links) {
        started.keySet().parallelStream()
                .filter(node -> links.stream().anyMatch(link -> link.touches(node)))
                .forEach(this::filter);
    }

    /// Makes the node drop the packets of exactly the links that are cut. If the node does not run, this happens when it starts.
    private void filter(NodeId node) {
        if (life(node) != Life.RUNNING) {
            return;
        }
        SortedSet<String> sources = new TreeSet<>();
        SortedSet<String> destinations = new TreeSet<>();
        for (Link link : cut) {
            // A node that does not run yet gets its routes when it starts.
            if (addresses.keySet().containsAll(List.of(link.from(), link.to()))) {
                if (link.to().equals(node)) {
                    sources.add(addresses.get(link.from()));
                }
                if (link.from().equals(node)) {
                    destinations.add(addresses.get(link.to()));
                }
            }
        }

        PacketFilter filter = Objects.requireNonNull(filters.get(node));
        // A container that ends takes its shell with it before the engine knows. A second attempt
        // asks the engine.
        String said =
                filter.drop(sources, destinations).isEmpty()
                        ? ""
                        : filter.drop(sources, destinations);
        if (!said.isEmpty() && life(node) == Life.RUNNING) {
            throw new ClusterException(
                    "the links of " + node + " cannot be cut or opened: " + said);
        }
    }

    /// The output of the script if it failed, otherwise empty.
    private String execute(NodeId node, String script) {
        DockerClient docker = site().docker;
        StringBuilder output = new StringBuilder();
        try {
            String exec =
                    docker.execCreateCmd(started(node))
                            .withUser("root")
                            .withCmd("sh", "-c", script)
                            .withAttachStdout(true)
                            .withAttachStderr(true)
                            .exec()
                            .getId();
            var reader =
                    new ResultCallback.Adapter<Frame>() {
                        @Override
                        public void onNext(Frame frame) {
                            output.append(new String(frame.getPayload(), StandardCharsets.UTF_8));
                        }
                    };
            docker.execStartCmd(exec).exec(reader).awaitCompletion(10, TimeUnit.SECONDS);
            Long code = docker.inspectExecCmd(exec).exec().getExitCodeLong();
            return code != null && code == 0
                    ? ""
                    : "code " + code + " " + output.toString().strip();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        } catch (DockerException e) {
            return oneLine(e);
        }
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
        }
    }

    @Override
    public String process(NodeId node) {
        return started.containsKey(node)
                ? "container " + started(node).substring(0, 12)
                : "no container";
    }

    @Override
    public String exit(NodeId node) {
        var state = site().docker.inspectContainerCmd(started(node)).exec().getState();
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

    @Override
    public void close() {
        closed = true;
        DockerClient docker = engine;
        try (launcher) {
            if (docker != null) {
                started.keySet().parallelStream()
                        .filter(node -> life(node) == Life.RUNNING)
                        .forEach(node -> stop(docker, node));
                LabelledResources.remove(docker, belongings.run());
                started.clear();
            }
        }
        if (watchdog != null) {
            watchdog.close();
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
