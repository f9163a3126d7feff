package dev.ordeal.descriptions.isolation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.descriptions.compose.ProjectFiles;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.cluster.Watchdog;
import dev.ordeal.nemesis.cluster.logs.NodeLog;
import dev.ordeal.nemesis.docker.ClosedBridge;
import dev.ordeal.nemesis.docker.ContainerEngine;
import dev.ordeal.nemesis.docker.ContainerMounts;
import dev.ordeal.nemesis.docker.EngineAddress;
import dev.ordeal.nemesis.docker.EngineCalls;
import dev.ordeal.nemesis.system.InvalidSystemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A private copy of a compose project on the user's engine. The user's own Compose resolves the files; Ordeal rewrites the result, and
/// starts that under a new project name.
public final class EngineProject {
    private static final Duration CONFIG_LIMIT = Duration.ofMinutes(1);
    private static final Duration START_LIMIT = Duration.ofMinutes(10);

    /// Compose's last line only says that a build has failed. The cause is in the lines before it.
    private static final int QUOTED_LINES = 6;

    /// What a description says about its project.
    ///
    /// @param clientPorts for each service that is a node, the port that clients call
    /// @param directory that of the description
    /// @param programs as for [HostPorts#isolate]
    /// @param keysWithCommands as for [UsersStack#refuseIfReachable]
    public record Request(
            List<Path> files,
            List<String> without,
            List<String> share,
            Map<String, Integer> clientPorts,
            Path directory,
            Map<String, String> programs,
            List<String> keysWithCommands) {}

    private final ProjectResources resources = ProjectResources.withNewName();
    private final Request request;
    private final Path directory;
    private final List<String> compose;

    /// Null as long as nothing has been created.
    private volatile @Nullable Watchdog watchdog;

    private volatile @Nullable OwnVolumes volumes;

    /// Whether Compose has created a container. A start that fails in a build creates none.
    private volatile boolean hasContainers;

    /// @throws IOException if the engine is on another machine
    public EngineProject(Request request) throws IOException {
        this.request = request;
        directory = Objects.requireNonNull(request.files.getFirst().toAbsolutePath().getParent());
        Optional<String> why = EngineAddress.whyNot(engineAddress());
        if (why.isPresent()) {
            throw new IOException(why.get());
        }
        compose = composeCommand();
    }

    /// Old versions of `docker` have no contexts.
    private static String engineAddress() {
        try {
            return DockerCommand.run(
                    "context", "inspect", "--format", "{{.Endpoints.docker.Host}}");
        } catch (IOException e) {
            return System.getenv().getOrDefault("DOCKER_HOST", "");
        }
    }

    private static List<String> composeCommand() throws IOException {
        try {
            var _ = DockerCommand.run("compose", "version");
            return List.of("docker", "compose");
        } catch (IOException e) {
            if (Commands.installed("docker-compose").isEmpty()) {
                throw new IOException(
                        "neither docker compose nor docker-compose is installed: install Compose, or use --cluster virtual",
                        e);
            }
            return List.of("docker-compose");
        }
    }

    public String name() {
        return resources.name();
    }

    /// With these, `docker compose` addresses this copy instead of the user's own.
    public Map<String, String> variables() {
        return Map.of(
                "COMPOSE_PROJECT_NAME", name(), "COMPOSE_FILE", resources.composeFile().toString());
    }

    /// Isolates the project and starts it. Call [#remove] afterwards, also if this fails.
    ///
    /// @param parser reads a text in YAML
    /// @throws InvalidSystemException before anything is created, if a part of the project cannot be isolated
    public void start(Function<String, ObjectNode> parser, Consumer<String> notes)
            throws IOException {
        ProjectModel project =
                new ProjectModel(
                        parser.apply(
                                Commands.standardOutput(
                                        compose(request.files, "config"),
                                        directory,
                                        CONFIG_LIMIT)));
        requireLeftOutServices(project);
        if (isClosed()) {
            ClosedNetworks.leaveDefaultBridge(project);
        }
        project.retainServices(profiles(), request.without);
        removeOrphans(notes);

        SharedResources shared = new SharedResources(request.share, request.directory);
        UsersStack.refuseIfReachable(project, shared, request.keysWithCommands, request.programs);
        BindMounts mounts = new BindMounts(project, directory, shared);
        Isolation isolation = new Isolation(project, shared);
        isolation.rename(resources.labels());
        isolation.retagImages(DockerCommand::hasImage);
        shared.throwIfRefused();
        HostPorts.isolate(project, shared, request.programs);
        HostPorts.publishClientPorts(project, request.clientPorts, notes);
        List<String> used = usedSubnets();
        Subnets.isolate(project, used, notes);
        announce(project, mounts, notes);
        if (isClosed()) {
            closeNetworks(project, used);
        }

        volumes = OwnVolumes.before(resources);
        watchdog = Watchdog.start(ProjectResources.class, resources.name());
        // The rewritten file has the values of .env.
        Files.createDirectory(
                resources.directory(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        mounts.copy(new EngineCopier(resources), resources.labels());
        Files.writeString(resources.composeFile(), project.root().toPrettyString());
        startContainers();
    }

    private void startContainers() throws IOException {
        List<Path> files = List.of(resources.composeFile());
        try {
            var _ = Commands.run(compose(files, "up", "-d", "--build"), directory, START_LIMIT);
            hasContainers = true;
        } catch (Commands.Failed e) {
            String quoted =
                    e.lastLines(QUOTED_LINES).stream()
                            .map(NodeLog::withoutColours)
                            .map(line -> ClusterException.DETAIL + NodeLog.shown(line))
                            .collect(Collectors.joining());
            throw new IOException(
                    "Compose cannot start %s:%s".formatted(request.files.getFirst(), quoted), e);
        } finally {
            hasContainers = hasContainers || isAnyContainerListed(files);
        }
    }

    private boolean isAnyContainerListed(List<Path> files) {
        try {
            List<String> command = compose(files, "ps", "-a", "-q");
            return !Commands.standardOutput(command, directory, CONFIG_LIMIT).isBlank();
        } catch (IOException e) {
            // This error must not replace the one that says why the start has failed.
            return false;
        }
    }

    private void closeNetworks(ProjectModel project, List<String> usedSubnets) throws IOException {
        ClosedBridge.Engine engine = readEngineInfo();
        ClosedNetworks networks =
                new ClosedNetworks(project, usedSubnets, ThreadLocalRandom.current());
        networks.close(engine);
        if (engine.needsNameServer()) {
            String image =
                    ContainerEngine.ofCommand(new EngineCalls(new Incidents())).helperImage();
            networks.addNameServer(image, resources.labels());
        }
    }

    private boolean isClosed() {
        return !request.share.contains(ClosedNetworks.SHARE);
    }

    /// What to change if the services do not start because they need the network; empty if they have it, or were never started.
    public Optional<String> startAdvice() {
        String share =
                Stream.concat(request.share.stream(), Stream.of(ClosedNetworks.SHARE))
                        .collect(Collectors.joining(", "));
        return Optional.of(
                        "the services have no way out of their networks. If they need one to start, add  share: [%s]  under compose"
                                .formatted(share))
                .filter(advice -> isClosed() && hasContainers);
    }

    /// What a container of the started project mounts.
    public List<ContainerMounts.Mount> mounts(String container) throws IOException {
        return Objects.requireNonNull(volumes).mountsOf(container);
    }

    /// A misspelt name would start the service that the user meant to leave out.
    private void requireLeftOutServices(ProjectModel project) throws IOException {
        if (project.services().keySet().containsAll(request.without)) {
            return;
        }
        List<String> names =
                Commands.standardOutput(
                                compose(request.files, "--profile", "*", "config", "--services"),
                                directory,
                                CONFIG_LIMIT)
                        .lines()
                        .sorted()
                        .toList();
        for (String name : request.without) {
            if (!names.contains(name)) {
                throw new InvalidSystemException(
                        "compose.without: there is no service \"%s\"; choose from %s"
                                .formatted(name, String.join(", ", names)));
            }
        }
    }

    private Set<String> profiles() {
        Map<String, String> variables = System.getenv();
        try {
            variables = ProjectFiles.variables(directory, variables);
        } catch (IllegalArgumentException e) {
            // Compose has accepted a .env that we cannot read.
        }
        return Set.copyOf(
                List.of(variables.getOrDefault("COMPOSE_PROFILES", "").split("\\s*,\\s*")));
    }

    private static void removeOrphans(Consumer<String> notes) throws IOException {
        for (ProjectResources orphan : ProjectResources.orphans()) {
            try {
                orphan.remove();
                notes.accept(
                        "removed the project %s of an earlier, killed run"
                                .formatted(orphan.name()));
            } catch (IOException e) {
                // Its watchdog or another run is removing it.
            }
        }
    }

    private static ClosedBridge.Engine readEngineInfo() throws IOException {
        List<String> facts =
                DockerCommand.lines("info", "--format", "{{.OperatingSystem}}\n{{.ServerVersion}}");
        return new ClosedBridge.Engine(facts.getFirst(), facts.getLast());
    }

    private static List<String> usedSubnets() throws IOException {
        List<String> subnets = new ArrayList<>();
        for (String network : DockerCommand.lines("network", "ls", "-q")) {
            try {
                subnets.addAll(
                        DockerCommand.lines(
                                "network",
                                "inspect",
                                "--format",
                                "{{range .IPAM.Config}}{{println .Subnet}}{{end}}",
                                network));
            } catch (Commands.Failed e) {
                // It has just been removed.
            }
        }
        return subnets;
    }

    private void announce(ProjectModel project, BindMounts mounts, Consumer<String> notes) {
        String services = String.join(", ", project.services().keySet());
        notes.accept(
                isClosed()
                        ? "these services start on your Docker engine, in networks without a way out: "
                                + services
                        : "warning: these services start on your Docker engine, and reach the real network with the keys in .env and in their environment: "
                                + services);
        if (!request.share.isEmpty()) {
            notes.accept(
                    "warning: the run can change what compose.share lists: "
                            + String.join(", ", request.share));
        }
        if (!mounts.copied().isEmpty()) {
            notes.accept(
                    "the services get copies of "
                            + mounts.copied().stream()
                                    .map(Path::toString)
                                    .collect(Collectors.joining(", ")));
        }
    }

    private List<String> compose(List<Path> files, String... words) {
        List<String> command = new ArrayList<>(compose);
        command.addAll(List.of("-p", name(), "--project-directory", directory.toString()));
        files.forEach(file -> command.addAll(List.of("-f", file.toString())));
        command.addAll(List.of(words));
        return command;
    }

    /// Leaves the removal to the watchdog, which waits for the engine.
    public void abandon() {
        Watchdog started = watchdog;
        if (started != null) {
            started.handOver();
        }
    }

    /// If this fails, the watchdog keeps trying.
    public void remove() throws IOException {
        Watchdog started = watchdog;
        if (started != null) {
            try {
                resources.remove();
            } catch (IOException e) {
                started.handOver();
                throw e;
            }
            started.close();
        }
    }
}
