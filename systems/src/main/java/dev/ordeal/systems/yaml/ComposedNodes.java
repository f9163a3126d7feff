package dev.ordeal.systems.yaml;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.docker.EngineAddress;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import dev.ordeal.systems.compose.ComposeFile;
import dev.ordeal.systems.fetch.Commands;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// The nodes of a compose file, which are started for a run and removed afterwards. The next run removes those of a killed one.
final class ComposedNodes extends ForeignNodes {
    private static final String PROJECT = "ordeal-run-";
    private static final int CONNECT_MILLIS = 300;
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofMinutes(10);

    private final List<Path> files;
    private final List<String> without;
    private final Path folder;

    /// The names of the nodes' services, n1 first.
    private final List<String> services;

    /// Inside each container; the client port is published.
    private final List<Port> ports;

    private final String project = PROJECT + ProcessHandle.current().pid();
    private final Map<NodeId, String> containers = new ConcurrentHashMap<>();
    private final Map<Address, Address> reachedAt = new ConcurrentHashMap<>();
    private List<String> compose = List.of("docker", "compose");

    ComposedNodes(ComposeSection compose, Path here, List<Port> ports) {
        super(here);
        this.files = compose.files();
        this.without = compose.without();
        this.folder =
                files.isEmpty()
                        ? here
                        : Objects.requireNonNull(files.getFirst().toAbsolutePath().getParent());
        this.services = compose.nodes();
        this.ports = ports;

        useDocker(ports);
    }

    @Override
    int count() {
        return services.size();
    }

    private String compose(String project, Duration limit, String... words) throws IOException {
        List<String> command = new ArrayList<>(compose);
        command.addAll(List.of("-p", project));
        files.forEach(file -> command.addAll(List.of("-f", file.toString())));
        command.addAll(List.of(words));
        return Commands.run(command, folder, limit);
    }

    private String docker(String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of("docker"));
        command.addAll(List.of(words));
        return Commands.run(command, folder, SHORT);
    }

    /// The engine that the command `docker` uses. Old versions of it have no contexts.
    private String engine() {
        try {
            return docker("context", "inspect", "--format", "{{.Endpoints.docker.Host}}");
        } catch (IOException e) {
            return System.getenv().getOrDefault("DOCKER_HOST", "");
        }
    }

    @Override
    void begin() throws IOException {
        Optional<String> why = EngineAddress.whyNot(engine());
        if (why.isPresent()) {
            throw new IOException(why.get());
        }
        try {
            var unused = docker("compose", "version");
        } catch (IOException e) {
            compose = List.of("docker-compose");
        }
        removeOrphans();
        var unused = compose(project, LONG, "up", "-d", "--build");
    }

    private void removeOrphans() throws IOException {
        String projects =
                docker("ps", "-a", "--format", "{{.Label \"com.docker.compose.project\"}}");
        for (String left : projects.lines().distinct().toList()) {
            boolean isOurs = left.matches(PROJECT + "\\d+");
            if (isOurs && ProcessHandle.of(Long.parseLong(left.replace(PROJECT, ""))).isEmpty()) {
                remove(left);
            }
        }
    }

    private void remove(String project) throws IOException {
        var unused = compose(project, LONG, "down", "-v", "-t", "0");
    }

    @Override
    void end() throws IOException {
        remove(project);
    }

    String service(NodeId node) {
        return services.get(Integer.parseInt(node.name().substring(1)) - 1);
    }

    /// The container stays the same when it is killed and started again.
    @Override
    String container(NodeId node) throws IOException {
        String known = containers.get(node);
        if (known != null) {
            return known;
        }
        String id =
                compose(project, SHORT, "ps", "-q", service(node)).lines().findFirst().orElse("");
        if (id.isEmpty()) {
            throw new IOException(
                    "service " + service(node) + " of " + files.getFirst() + " has no container");
        }
        containers.put(node, id);
        return id;
    }

    /// Only published ports are reachable from this machine. The other services reach all by the name of the service.
    @Override
    SortedMap<String, Address> addresses(NodeId node) throws IOException {
        SortedMap<String, Address> addresses = new TreeMap<>();
        for (Port port : ports) {
            int published = published(node, port);
            if (published == 0 && port.name().equals(TestedSystem.CLIENT)) {
                throw new IOException(
                        "service %s of %s does not publish its port %s: add  ports: [\"127.0.0.1::%s\"]"
                                .formatted(
                                        service(node),
                                        files.getFirst(),
                                        port.number(),
                                        port.number()));
            }
            addresses.put(
                    port.name(),
                    published > 0
                            ? new Address("127.0.0.1", published)
                            : new Address(service(node), port.number()));
        }
        return addresses;
    }

    ComposeFile readFile() {
        return ComposedServices.read(files, without);
    }

    /// A port of any service. Asking Docker may take longer than an operation, so the last answer counts while something listens there.
    Address address(String service, int port) throws IOException {
        Address inside = new Address(service, port);
        Address address = reachedAt.get(inside);
        if (address == null || !accepts(address)) {
            address = lookUp(service, port);
            reachedAt.put(inside, address);
        }
        return address;
    }

    private static boolean accepts(Address address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Where the port is published, or else at the container's own address, which a Linux host reaches.
    private Address lookUp(String service, int port) throws IOException {
        String container =
                docker(
                                "ps",
                                "-q",
                                "--filter",
                                "label=com.docker.compose.project=" + project,
                                "--filter",
                                "label=com.docker.compose.service=" + service)
                        .lines()
                        .findFirst()
                        .orElseThrow(() -> new IOException("service " + service + " does not run"));
        Optional<String> published =
                docker("port", container)
                        .lines()
                        .filter(line -> line.startsWith(port + "/tcp"))
                        .findFirst();
        if (published.isPresent()) {
            return new Address(
                    "127.0.0.1", Integer.parseInt(published.get().replaceFirst(".*:", "")));
        }
        String addresses =
                docker(
                        "inspect",
                        "--format",
                        "{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}}",
                        container);
        return new Address(addresses.strip().replaceFirst(" .*", ""), port);
    }

    /// The port of this machine, or 0.
    private int published(NodeId node, Port port) throws IOException {
        try {
            String said = docker("port", container(node), Integer.toString(port.number()));
            String address = said.lines().findFirst().orElse(":0");
            return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1).strip());
        } catch (IOException e) {
            if (port.name().equals(TestedSystem.CLIENT)) {
                String ended = " does not run: " + lastWords(node);
                throw new IOException(
                        "service " + service(node) + " of " + files.getFirst() + ended, e);
            }
            return 0;
        }
    }

    private String lastWords(NodeId node) throws IOException {
        return docker("logs", "--tail", "20", container(node))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .reduce((a, b) -> b)
                .orElse("it printed nothing");
    }
}
