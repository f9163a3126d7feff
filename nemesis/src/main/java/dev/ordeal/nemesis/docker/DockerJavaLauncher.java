package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Version;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientConfig;
import com.github.dockerjava.core.DockerClientConfigDelegate;
import com.github.dockerjava.core.RemoteApiVersion;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.ToolLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Starts containers with docker-java alone.
final class DockerJavaLauncher implements ContainerLauncher {
    private static final ToolLog LOG = new ToolLog(DockerJavaLauncher.class);

    /// On a machine with much other work the first answer may take longer than ten seconds.
    private static final Duration PATIENCE = Deadline.LIMIT.dividedBy(2);

    private static final String SYSTEM_SOCKET = "/var/run/docker.sock";

    private volatile @Nullable DockerClient engine;

    @Override
    public DockerClient connect(Consumer<String> notes) {
        return connect(notes, PATIENCE);
    }

    DockerClient connect(Consumer<String> notes, Duration patience) {
        String address = "DOCKER_HOST";
        try {
            DockerClientConfig config = config();
            address = config.getDockerHost().toString();
            Optional<String> why = EngineAddress.whyNot(address);
            if (why.isPresent()) {
                throw new ClusterException(why.get());
            }
            engine = LabelledResources.client(config);
            Version version = version(engine, patience);
            close();
            DockerClient docker = LabelledResources.client(withApiVersion(config, version));
            engine = docker;
            notes.accept("Docker engine %s at %s".formatted(version.getVersion(), address));
            return docker;
        } catch (ClusterException e) {
            throw e;
        } catch (RuntimeException e) {
            String reason = EngineCalls.describe(EngineCalls.root(e));
            String remedy =
                    reason.contains("Permission denied")
                            ? "add this user to the group docker and log in again, use a rootless engine"
                            : "start one (dockerd, Docker Desktop), correct DOCKER_HOST";
            throw new ClusterException.EnvironmentFailed(
                    "no Docker engine answers at %s (%s): %s, or use --cluster process"
                            .formatted(address, reason, remedy));
        }
    }

    /// Makes requests name the engine's own API version, unless the user has configured one. docker-java names none by default, which
    /// Docker has deprecated, and no fixed version suits both old and new engines.
    private static DockerClientConfig withApiVersion(DockerClientConfig config, Version engine) {
        if (!config.getApiVersion().equals(RemoteApiVersion.UNKNOWN_VERSION)) {
            return config;
        }
        RemoteApiVersion version = RemoteApiVersion.parseConfigWithDefault(engine.getApiVersion());
        return new DockerClientConfigDelegate(config) {
            @Override
            public RemoteApiVersion getApiVersion() {
                return version;
            }
        };
    }

    /// The engine of `DOCKER_HOST` or of Docker's context. If neither names one and the machine's own is missing or closed
    /// to this user, it is the user's rootless Docker or Podman.
    static DockerClientConfig config() {
        DockerSettings settings = DockerSettings.ofUser();
        DockerClientConfig usual =
                settings.applyTo(DefaultDockerClientConfig.createDefaultConfigBuilder());
        String runtime = System.getenv("XDG_RUNTIME_DIR");
        if (runtime == null
                || System.getenv("DOCKER_HOST") != null
                || !SYSTEM_SOCKET.equals(usual.getDockerHost().getPath())
                || Files.isWritable(Path.of(SYSTEM_SOCKET))) {
            return usual;
        }
        return Stream.of("docker.sock", "podman/podman.sock")
                .map(socket -> Path.of(runtime, socket))
                .filter(Files::isWritable)
                .findFirst()
                .<DockerClientConfig>map(socket ->
                        settings.applyTo(
                                DefaultDockerClientConfig.createDefaultConfigBuilder()
                                        .withDockerHost("unix://" + socket)))
                .orElse(usual);
    }

    /// A client would wait for minutes for an engine that accepts connections and does not answer.
    static Version version(DockerClient docker, Duration patience) {
        return CompletableFuture.supplyAsync(
                        () -> Optional.of(docker.versionCmd().exec()), Thread::startVirtualThread)
                .completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .orElseThrow(() ->
                        new IllegalStateException(
                                "no answer within " + patience.toMillis() + " ms"));
    }

    @Override
    public void launch(
            NodeId node,
            String image,
            Consumer<CreateContainerCmd> settings,
            Consumer<String> beforeStart) {
        DockerClient docker = Objects.requireNonNull(engine);
        CreateContainerCmd command = docker.createContainerCmd(image);
        settings.accept(command);
        String container = command.exec().getId();
        beforeStart.accept(container);
        docker.startContainerCmd(container).exec();
    }

    @Override
    public void close() {
        try {
            if (engine != null) {
                engine.close();
            }
        } catch (IOException e) {
            LOG.debug("the connection to the engine was not closed", e);
        }
    }
}
