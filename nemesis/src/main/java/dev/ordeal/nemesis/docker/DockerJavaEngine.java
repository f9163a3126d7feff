package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.EventActor;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.helper.HelperProgram;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The engine that a client of docker-java reaches. Deadlines come from a [GuardedClient].
record DockerJavaEngine(DockerClient docker) implements ContainerEngine {
    /// Does not return before the requests are done, because the engine also carries out those whose caller was interrupted.
    private static <T> T call(Callable<T> requests) throws IOException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.startVirtualThread(() -> {
            try {
                result.complete(requests.call());
            } catch (Exception | LinkageError e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof ClusterException.EnvironmentFailed lost) {
                throw lost;
            }
            if (e.getCause() instanceof NoSuchContainer missing) {
                throw missing;
            }
            throw new IOException(EngineCalls.describe(EngineCalls.root(e)), e);
        }
    }

    @Override
    public String architecture() throws IOException {
        return call(() -> docker.versionCmd().exec().getArch());
    }

    @Override
    public String kernel() throws IOException {
        return call(() -> String.valueOf(docker.versionCmd().exec().getKernelVersion()));
    }

    @Override
    public void makeImage(String name, HelperProgram helper) throws IOException {
        var _ =
                call(() -> {
                    try {
                        return docker.inspectImageCmd(name).exec().getId();
                    } catch (NotFoundException e) {
                        return build(name, helper);
                    }
                });
    }

    /// The library's command for `docker import` does not send its archive.
    private String build(String name, HelperProgram helper) throws IOException {
        Path context = Files.createTempDirectory("ordeal-helper");
        Path archive = Files.write(context.resolve("helper.tar"), helper.archive());
        Path dockerfile =
                Files.writeString(
                        context.resolve("Dockerfile"), "FROM scratch\nADD helper.tar /\n");
        try {
            return docker.buildImageCmd(context.toFile())
                    .withTags(Set.of(name))
                    .start()
                    .awaitImageId(Deadline.LIMIT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            for (Path file : List.of(archive, dockerfile, context)) {
                Files.delete(file);
            }
        }
    }

    @Override
    public Inspection inspect(String container) throws IOException {
        InspectContainerResponse found =
                call(() -> {
                    try {
                        return docker.inspectContainerCmd(container).exec();
                    } catch (NotFoundException e) {
                        throw new NoSuchContainer(container);
                    }
                });
        Map<String, String> ipv4 = new TreeMap<>();
        Map<String, String> ipv6 = new TreeMap<>();
        found.getNetworkSettings()
                .getNetworks()
                .forEach((name, network) -> {
                    ipv4.put(name, Objects.toString(network.getIpAddress(), ""));
                    ipv6.put(name, Objects.toString(network.getGlobalIPv6Address(), ""));
                });
        HostConfig host = found.getHostConfig();
        ContainerState state = found.getState();
        return Inspection.of(
                new State(
                        found.getId(),
                        Boolean.TRUE.equals(state.getRunning())
                                && !Boolean.TRUE.equals(state.getRestarting()),
                        Boolean.TRUE.equals(state.getPaused()),
                        ContainerEngine.parseTime(state.getStartedAt()),
                        Boolean.TRUE.equals(state.getOOMKilled()),
                        Objects.requireNonNullElse(host.getMemory(), 0L) > 0),
                "%s (%s)".formatted(found.getConfig().getImage(), found.getImageId()),
                Stream.concat(Stream.of(found.getPath()), Stream.of(found.getArgs())).toList(),
                Objects.toString(host.getPidMode(), ""),
                Objects.toString(host.getNetworkMode(), ""),
                ipv4,
                ipv6);
    }

    @Override
    public EventLog events(Instant since) throws IOException {
        return call(() -> {
            Instant now = ContainerEngine.parseTime(docker.infoCmd().exec().getSystemTime());
            try (Events events = new Events()) {
                docker.eventsCmd()
                        .withSince(ContainerEngine.formatTime(since))
                        .withUntil(ContainerEngine.formatTime(now))
                        .exec(events);
                if (!Deadline.after(Deadline.LIMIT).await(Deadline.completionOf(events.all))) {
                    throw new Deadline.Exceeded(
                            "it did not list its events within "
                                    + Deadline.LIMIT.toSeconds()
                                    + " s");
                }
                return new EventLog(events.all.get(), now);
            }
        });
    }

    /// Collects the events of a period that is over.
    private static final class Events
            extends ResultCallback.Adapter<com.github.dockerjava.api.model.Event> {
        final CompletableFuture<List<Event>> all = new CompletableFuture<>();
        private final List<Event> received = new ArrayList<>();

        @Override
        public void onNext(com.github.dockerjava.api.model.Event event) {
            EventActor actor = Objects.requireNonNullElseGet(event.getActor(), EventActor::new);
            Map<String, String> attributes =
                    Objects.requireNonNullElse(actor.getAttributes(), Map.of());
            received.add(
                    new Event(
                            Instant.EPOCH.plusNanos(
                                    Objects.requireNonNullElse(event.getTimeNano(), 0L)),
                            Objects.toString(actor.getId(), ""),
                            Objects.toString(event.getAction(), ""),
                            attributes.getOrDefault("signal", "")));
        }

        @Override
        public void onError(Throwable failure) {
            all.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            all.complete(received);
        }
    }

    @Override
    public HelperProcess run(HelperContainer container) throws IOException {
        return run(container, command -> {});
    }

    /// Runs a helper whose container has further settings.
    HelperProcess run(HelperContainer container, Consumer<CreateContainerCmd> settings)
            throws IOException {
        return call(() -> {
            CreateContainerCmd command = creation(container);
            settings.accept(command);
            String id = command.exec().getId();
            Streams streams = new Streams();
            try {
                docker.attachContainerCmd(id)
                        .withStdIn(quiet(Channels.newInputStream(streams.input.source())))
                        .withStdOut(true)
                        .withStdErr(true)
                        .withFollowStream(true)
                        .exec(streams);
                if (!Deadline.after(Deadline.LIMIT.dividedBy(2)).await(streams::awaitStarted)) {
                    throw new Deadline.Exceeded("the engine did not connect Ordeal to its helper");
                }
                docker.startContainerCmd(id).exec();
            } catch (IOException | RuntimeException e) {
                streams.close();
                Removals.removeContainer(docker, id);
                throw e;
            }
            return new HelperProcess(
                    Channels.newInputStream(streams.output.source()),
                    Channels.newOutputStream(streams.input.sink()),
                    () -> {
                        streams.close();
                        try {
                            Removals.removeContainer(docker, id);
                        } catch (DockerException e) {
                            throw new IOException(EngineCalls.describe(e), e);
                        }
                    });
        });
    }

    @Override
    public InputStream copyFrom(String container, String path) throws IOException {
        try {
            return docker.copyArchiveFromContainerCmd(container, path).exec();
        } catch (NotFoundException e) {
            throw new NoSuchFileException(path);
        } catch (DockerException e) {
            throw new IOException(EngineCalls.describe(e), e);
        }
    }

    @Override
    public void copyTo(String container, String directory, byte[] archive) throws IOException {
        try {
            docker.copyArchiveToContainerCmd(container)
                    .withTarInputStream(new ByteArrayInputStream(archive))
                    .withRemotePath(directory)
                    .exec();
        } catch (DockerException e) {
            throw new IOException(EngineCalls.describe(e), e);
        }
    }

    private CreateContainerCmd creation(HelperContainer container) {
        HostConfig host =
                HostConfig.newHostConfig()
                        .withAutoRemove(true)
                        .withLogConfig(new LogConfig(LogConfig.LoggingType.NONE))
                        .withPidMode(container.pidMode())
                        .withNetworkMode(container.networkMode())
                        .withSysctls(container.sysctls())
                        .withCapAdd(
                                container.capabilities().stream()
                                        .map(Capability::valueOf)
                                        .toArray(Capability[]::new))
                        .withDevices(container.devices().stream().map(Device::parse).toList());
        return docker.createContainerCmd(container.image())
                .withCmd(HelperProgram.IN_CONTAINER, container.mode())
                .withLabels(container.labels())
                .withHostConfig(host)
                // The helper's input ends with our connection, and so with this process.
                .withStdinOpen(true)
                .withStdInOnce(true)
                .withAttachStdin(true);
    }

    /// The library copies this stream on a thread of its own, which would print a stack trace when the helper ends.
    private static InputStream quiet(InputStream stream) {
        return new FilterInputStream(stream) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                Thread.currentThread().setUncaughtExceptionHandler((thread, end) -> {});
                return super.read(bytes, offset, length);
            }
        };
    }

    /// The standard streams of a helper.
    private static final class Streams extends ResultCallback.Adapter<Frame> {
        final Pipe input = Pipe.open();
        final Pipe output = Pipe.open();

        Streams() throws IOException {}

        @Override
        public void onNext(Frame frame) {
            try {
                output.sink().write(ByteBuffer.wrap(frame.getPayload()));
            } catch (IOException e) {
                // The helper is being closed.
            }
        }

        /// The end of the output tells the helper's client, and the library would log a stack trace.
        @Override
        public void onError(Throwable failure) {
            onComplete();
        }

        /// The library calls it, too, when the helper ends.
        @Override
        public void close() throws IOException {
            output.sink().close();
            input.sink().close();
            input.source().close();
            super.close();
        }
    }
}
