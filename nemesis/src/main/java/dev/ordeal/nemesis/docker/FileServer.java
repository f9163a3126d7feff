package dev.ordeal.nemesis.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import dev.ordeal.nemesis.helper.HelperProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/// A helper container that has mounted a directory or a volume, and works on its files as the container's root.
/// `files.c` describes the requests.
record FileServer(ContainerEngine engine, String container, HelperProcess helper)
        implements AutoCloseable {
    private static final String ROOT = "/files";
    private static final int CLOCK_READINGS = 5;

    /// A regular file in a listing.
    record Listed(String path, long size, long modifiedNanos) {}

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
        return new FileServer(
                engine,
                name,
                engine.run(
                        container,
                        command ->
                                command.withName(name)
                                        .withNetworkDisabled(true)
                                        .getHostConfig()
                                        .withMounts(List.of(mount.withTarget(ROOT)))));
    }

    /// The regular files that are directly in a directory; none if it is missing.
    List<Listed> list(String directory) throws IOException {
        return Stream.of(helper.ask("list ./" + directory).split(" ", -1))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> entry.split(":", -1))
                .map(fields ->
                        new Listed(
                                Path.of(
                                                directory,
                                                new String(
                                                        HexFormat.of().parseHex(fields[0]), UTF_8))
                                        .toString(),
                                Long.parseLong(fields[1]),
                                Long.parseLong(fields[2])))
                .filter(file -> !file.path.contains("\n"))
                .toList();
    }

    /// Some bytes from this offset on; none at the end of the file.
    byte[] read(String file, long offset) throws IOException {
        return HexFormat.of().parseHex(helper.ask("read %s ./%s".formatted(offset, file)));
    }

    boolean exists(String path) throws IOException {
        return helper.ask("exists ./" + path).equals("1");
    }

    void remove(String file) throws IOException {
        helper.ask("remove ./" + file);
    }

    /// Deletes everything in a directory, and returns the number of files.
    int empty(String directory) throws IOException {
        return Integer.parseInt(helper.ask("empty ./" + directory));
    }

    void openToAllUsers() throws IOException {
        helper.ask("open");
    }

    /// Gives all files to the owner of the mounted directory.
    void giveBack() throws IOException {
        helper.ask("give-back");
    }

    void unpack(byte[] archive) throws IOException {
        engine.copyTo(container, ROOT, archive);
    }

    /// A tar archive of the contents of a directory.
    InputStream pack(String directory) throws IOException {
        return engine.copyFrom(container, Path.of(ROOT, directory) + "/.");
    }

    /// How far the engine's monotonic clock is ahead of ours; exactly 0 if they may be the same clock.
    long monotonicAheadNanos() throws IOException {
        long atLeast = Long.MIN_VALUE;
        long atMost = Long.MAX_VALUE;
        for (int i = 0; i < CLOCK_READINGS; i++) {
            long asked = System.nanoTime();
            long reading = Long.parseLong(helper.ask("monotonic"));
            atLeast = Math.max(atLeast, reading - System.nanoTime());
            atMost = Math.min(atMost, reading - asked);
        }
        return atLeast <= 0 && 0 <= atMost ? 0 : atLeast + (atMost - atLeast) / 2;
    }

    @Override
    public void close() {
        helper.close();
    }
}
