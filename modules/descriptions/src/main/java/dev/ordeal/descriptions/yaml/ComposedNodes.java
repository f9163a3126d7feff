package dev.ordeal.descriptions.yaml;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.descriptions.compose.ComposeFile;
import dev.ordeal.descriptions.isolation.DockerCommand;
import dev.ordeal.descriptions.isolation.EngineProject;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.docker.ContainerMounts.Mount;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;

/// The nodes of a compose file, which run on the user's engine in [a project of their own][EngineProject].
final class ComposedNodes extends ForeignNodes {
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(300);

    private final ComposeSection section;
    private final Path description;
    private final List<Path> files;

    /// The names of the nodes' services, n1 first.
    private final List<String> services;

    /// Inside each container; the client port is published.
    private final List<Port> ports;

    private final Map<NodeId, String> containers = new ConcurrentHashMap<>();
    private final Map<Address, Address> reachedAt = new ConcurrentHashMap<>();

    /// Null before the run.
    private volatile @Nullable EngineProject project;

    /// Null until it is needed, since the engine accepts projects that we cannot read.
    private volatile @Nullable ComposeFile file;

    /// Whether a node's client port cannot be published. Advice about the network would then mislead.
    private volatile boolean lacksClientPort;

    ComposedNodes(ComposeSection compose, Path description, Path here, List<Port> ports) {
        super(here);
        this.section = compose;
        this.description = description;
        this.files = compose.files();
        this.services = compose.nodes();
        this.ports = ports;

        useDocker();
        // The containers are new, and the engine's clock may differ from ours.
        commands.put("log", List.of("docker", "logs", "{container}"));
    }

    @Override
    int count() {
        return services.size();
    }

    @Override
    boolean areTemporary() {
        return true;
    }

    @Override
    void begin(Consumer<String> notes) throws IOException {
        EngineProject started =
                new EngineProject(
                        new EngineProject.Request(
                                files,
                                section.without(),
                                section.share(),
                                listClientPorts(),
                                here,
                                HostPrograms.of(description),
                                HostPrograms.keysWithCommands(description)));
        project = started;
        started.start(ComposedNodes::parse, notes);
    }

    private Map<String, Integer> listClientPorts() {
        Map<String, Integer> byService = new TreeMap<>();
        for (String service : services) {
            section.portsOf(service, ports).stream()
                    .filter(port -> port.name().equals(TestedSystem.CLIENT))
                    .forEach(port -> byService.put(service, port.number()));
        }
        return byService;
    }

    @Override
    Map<String, String> hostVariables() {
        EngineProject started = project;
        return started == null ? Map.of() : started.variables();
    }

    @Override
    Optional<String> startAdvice() {
        return Optional.ofNullable(project)
                .flatMap(EngineProject::startAdvice)
                .filter(advice -> !lacksClientPort);
    }

    private static ObjectNode parse(String yaml) {
        LoadSettings settings =
                LoadSettings.builder().setMaxAliasesForCollections(Integer.MAX_VALUE).build();
        return (ObjectNode)
                YamlJson.of(new Compose(settings).composeString(yaml).orElseThrow(), problem -> {});
    }

    @Override
    void end() throws IOException {
        EngineProject started = project;
        if (started != null) {
            started.remove();
        }
    }

    @Override
    void abandon() {
        EngineProject started = project;
        if (started != null) {
            started.abandon();
        }
    }

    /// The first container of a service.
    ///
    /// @param options of `docker ps`
    private Optional<String> findContainer(String service, String options) throws IOException {
        return DockerCommand.lines(
                        "ps",
                        options,
                        "--filter",
                        "label=com.docker.compose.project="
                                + Objects.requireNonNull(project).name(),
                        "--filter",
                        "label=com.docker.compose.service=" + service)
                .stream()
                .findFirst();
    }

    boolean hasService(String name) throws IOException {
        return reachedAt.keySet().stream().anyMatch(inside -> inside.host().equals(name))
                || findContainer(name, "-aq").isPresent();
    }

    String service(NodeId node) {
        return services.get(Integer.parseInt(node.name().substring(1)) - 1);
    }

    List<Port> portsOf(NodeId node) {
        return section.portsOf(service(node), ports);
    }

    List<String> dataFiles(NodeId node) {
        return section.dataFilesOf(service(node));
    }

    List<Mount> mounts(NodeId node) throws IOException {
        return Objects.requireNonNull(project).mounts(container(node));
    }

    /// The container stays the same when it is killed and started again.
    @Override
    String container(NodeId node) throws IOException {
        String known = containers.get(node);
        if (known != null) {
            return known;
        }
        String id =
                findContainer(service(node), "-aq")
                        .orElseThrow(() ->
                                new IOException(
                                        "service "
                                                + service(node)
                                                + " of "
                                                + files.getFirst()
                                                + " has no container"));
        containers.put(node, id);
        return id;
    }

    /// Only published ports are reachable from this machine. The other services reach all by the name of the service.
    @Override
    SortedMap<String, Address> addresses(NodeId node) throws IOException {
        PortBindings bindings = inspectPorts(container(node));
        SortedMap<String, Address> addresses = new TreeMap<>();
        for (Port port : portsOf(node)) {
            Optional<Address> published = bindings.find(port.number());
            if (published.isEmpty() && port.name().equals(TestedSystem.CLIENT)) {
                throw bindings.isRunning ? failUnpublished(node, port) : failEnded(node);
            }
            addresses.put(
                    port.name(),
                    published.orElseGet(() -> new Address(service(node), port.number())));
        }
        return addresses;
    }

    private IOException failEnded(NodeId node) throws IOException {
        return new IOException(
                "service %s of %s does not run: %s"
                        .formatted(service(node), files.getFirst(), lastWords(node)));
    }

    private IOException failUnpublished(NodeId node, Port port) {
        lacksClientPort = true;
        return new IOException(
                "service %s of %s runs, but the engine does not publish its port %s: give the service a network of its own that is not internal, and no network_mode"
                        .formatted(service(node), files.getFirst(), port.number()));
    }

    ComposeFile readFile() {
        ComposeFile known = file;
        if (known == null) {
            known = ComposedServices.read(files, section.without());
            file = known;
        }
        return known;
    }

    /// A port of any service. Asking Docker may take longer than an operation, so the last answer counts while something listens there.
    Address address(String service, int port) throws IOException {
        Address inside = new Address(service, port);
        Address address = reachedAt.get(inside);
        if (address == null || !address.accepts(CONNECT_TIMEOUT)) {
            address = lookUp(service, port);
            reachedAt.put(inside, address);
        }
        return address;
    }

    /// Where the port is published, or else at the container's own address, which a Linux host reaches.
    private Address lookUp(String service, int port) throws IOException {
        String container =
                findContainer(service, "-q")
                        .orElseThrow(() -> new IOException("service " + service + " does not run"));
        Optional<Address> published = inspectPorts(container).find(port);
        if (published.isPresent()) {
            return published.get();
        }
        String addresses =
                DockerCommand.run(
                        "inspect",
                        "--format",
                        "{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}}",
                        container);
        return new Address(addresses.strip().replaceFirst(" .*", ""), port);
    }

    /// The state of a container and its published ports, from one inspection. A container that has ended publishes nothing.
    ///
    /// @param lines one for each binding, such as `8000/tcp 49153`
    private record PortBindings(boolean isRunning, List<String> lines) {
        Optional<Address> find(int port) {
            String prefix = port + "/tcp ";
            return lines.stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line ->
                            new Address(
                                    "127.0.0.1", Integer.parseInt(line.substring(prefix.length()))))
                    .findFirst();
        }
    }

    private static PortBindings inspectPorts(String container) throws IOException {
        String format =
                "{{println .State.Status}}{{range $port, $bindings := .NetworkSettings.Ports}}"
                        + "{{range $bindings}}{{println $port .HostPort}}{{end}}{{end}}";
        List<String> lines = DockerCommand.lines("inspect", "--format", format, container);
        return new PortBindings(
                lines.getFirst().matches("running|paused"), lines.subList(1, lines.size()));
    }

    private String lastWords(NodeId node) throws IOException {
        return DockerCommand.run("logs", "--tail", "20", container(node))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .reduce((a, b) -> b)
                .orElse("it printed nothing");
    }
}
