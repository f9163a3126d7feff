package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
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

/// The engine that a client of docker-java reaches.
record DockerJavaEngine(DockerClient docker) implements ContainerEngine {
    private static final int ATTACH_SECONDS = 30;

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
            throw new IOException(DockerHost.oneLine(DockerHost.root(e)), e);
        }
    }

    @Override
    public String architecture() throws IOException {
        return call(() -> docker.versionCmd().exec().getArch());
    }

    @Override
    public void makeImage(String name, HelperProgram helper) throws IOException {
        var unused =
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
                    .awaitImageId();
        } finally {
            for (Path file : List.of(archive, dockerfile, context)) {
                Files.delete(file);
            }
        }
    }

    @Override
    public Inspection inspect(String container) throws IOException {
        InspectContainerResponse found = call(docker.inspectContainerCmd(container)::exec);
        Map<String, String> ipv4 = new TreeMap<>();
        Map<String, String> ipv6 = new TreeMap<>();
        found.getNetworkSettings()
                .getNetworks()
                .forEach((name, network) -> {
                    ipv4.put(name, Objects.toString(network.getIpAddress(), ""));
                    ipv6.put(name, Objects.toString(network.getGlobalIPv6Address(), ""));
                });
        HostConfig host = found.getHostConfig();
        return Inspection.of(
                Objects.toString(host.getPidMode(), ""),
                Objects.toString(host.getNetworkMode(), ""),
                ipv4,
                ipv6);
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
                        .exec(streams)
                        .awaitStarted(ATTACH_SECONDS, TimeUnit.SECONDS);
                docker.startContainerCmd(id).exec();
            } catch (RuntimeException e) {
                streams.close();
                Removals.removeContainer(docker, id);
                throw e;
            }
            return new HelperProcess(
                    Channels.newInputStream(streams.output.source()),
                    Channels.newOutputStream(streams.input.sink()),
                    () -> {
                        streams.close();
                        Removals.removeContainer(docker, id);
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
            throw new IOException(DockerHost.oneLine(e), e);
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
            throw new IOException(DockerHost.oneLine(e), e);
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
