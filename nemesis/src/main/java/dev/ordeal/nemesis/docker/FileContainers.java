package dev.ordeal.nemesis.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.transfer.FileServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// Starts helper containers that mount a directory or a volume, and serve its files.
final class FileContainers {
    private static final String ROOT = "/files";

    private FileContainers() {}

    /// Mounts a directory of this machine. Unlike `docker run -v`, it fails if the engine lacks the directory.
    static FileServer ofDirectory(DockerClient docker, Path directory, Map<String, String> labels)
            throws IOException {
        return start(
                docker,
                new Mount()
                        .withType(MountType.BIND)
                        .withSource(directory.toAbsolutePath().toString()),
                labels);
    }

    static FileServer ofVolume(DockerClient docker, String volume, Map<String, String> labels)
            throws IOException {
        return start(docker, new Mount().withType(MountType.VOLUME).withSource(volume), labels);
    }

    private static FileServer start(DockerClient docker, Mount mount, Map<String, String> labels)
            throws IOException {
        DockerJavaEngine engine = new DockerJavaEngine(docker);
        String name = "ordeal-files-" + UUID.randomUUID();
        var container =
                new ContainerEngine.HelperContainer(
                        engine.helperImage(),
                        "files",
                        "",
                        "none",
                        List.of(),
                        List.of(),
                        Map.of(),
                        labels);
        HelperProcess helper =
                engine.run(
                        container,
                        command ->
                                command.withName(name)
                                        .withNetworkDisabled(true)
                                        .getHostConfig()
                                        .withMounts(List.of(mount.withTarget(ROOT))));
        return new FileServer(helper, new ContainerArchives(engine, name));
    }

    private record ContainerArchives(ContainerEngine engine, String container)
            implements FileServer.Archives {
        @Override
        public void unpack(byte[] archive) throws IOException {
            engine.copyTo(container, ROOT, archive);
        }

        @Override
        public InputStream pack(String directory) throws IOException {
            return engine.copyFrom(container, Path.of(ROOT, directory) + "/.");
        }
    }
}
