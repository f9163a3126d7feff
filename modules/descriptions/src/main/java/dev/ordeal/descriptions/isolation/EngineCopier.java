package dev.ordeal.descriptions.isolation;

import dev.ordeal.descriptions.image.BuiltImages;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.system.InvalidSystemException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Copies directories into volumes with `docker cp`, through containers that never start. The original is mounted read-only. This
/// keeps owners and modes, and needs no program in any image.
final class EngineCopier {
    /// In the name of each volume with a copy, after that of the project.
    static final String INFIX = "-copy-";

    private static final String EMPTY_IMAGE = BuiltImages.REPOSITORY + ":empty";
    private static final int EMPTY_TAR_BYTES = 1024;

    /// A tar stream has a header and padding for each file.
    private static final long MAX_STREAM_BYTES = 2 * BindMounts.MAX_BYTES;

    private static final Duration STREAM_LIMIT = Deadline.LIMIT.multipliedBy(10);

    private final ProjectResources resources;
    private int copies;

    EngineCopier(ProjectResources resources) {
        this.resources = resources;
    }

    Path copyOf(Path file) throws IOException {
        return Files.copy(
                file,
                resources.directory().resolve("file-" + ++copies),
                StandardCopyOption.COPY_ATTRIBUTES);
    }

    /// Copies a directory, which need not exist, into a new volume, and returns the volume's name.
    ///
    /// @param skipped directories in it that stay empty
    /// @param required directories in it that the copy must have
    String toVolume(Path directory, List<Path> skipped, List<Path> required) throws IOException {
        String volume = resources.name() + INFIX + ++copies;
        var unused = DockerCommand.run(labelled(List.of("volume", "create"), List.of(volume)));
        String target =
                container(
                        volume + "-to",
                        List.of("type=volume,source=" + volume + ",target=/to/files"));
        // Those that exist get their owners and modes afterwards.
        if (required.stream()
                .anyMatch(source -> !source.equals(directory) && !Files.exists(source))) {
            Path skeleton = resources.directory().resolve("skeleton-" + copies).resolve("files");
            for (Path source : required) {
                Files.createDirectories(skeleton.resolve(directory.relativize(source)));
            }
            unused = DockerCommand.run("cp", skeleton.toString(), target + ":/to");
        }
        if (Files.exists(directory)) {
            List<String> mounts =
                    new ArrayList<>(
                            List.of(
                                    "type=bind,readonly,target=/from/files,"
                                            + csv("source=" + directory)));
            skipped.forEach(results ->
                    mounts.add(
                            "type=volume,"
                                    + csv("target=/from/files/" + directory.relativize(results))));
            String source = container(volume + "-from", mounts);
            stream(source, target, directory);
            unused = DockerCommand.run("rm", "-v", source);
        }
        unused = DockerCommand.run("rm", target);
        return volume;
    }

    private String container(String name, List<String> mounts) throws IOException {
        List<String> arguments = new ArrayList<>(mounts.stream().map("--mount="::concat).toList());
        arguments.addAll(List.of("--network=none", "--name=" + name, emptyImage(), "none"));
        var _ = DockerCommand.run(labelled(List.of("create"), arguments));
        return name;
    }

    /// It takes two containers, because the engine locks each one while it copies.
    private void stream(String source, String target, Path directory) throws IOException {
        File errors = resources.directory().resolve("copy.log").toFile();
        Process reader =
                new ProcessBuilder("docker", "cp", source + ":/from/files", "-")
                        .redirectError(ProcessBuilder.Redirect.appendTo(errors))
                        .start();
        Process writer =
                new ProcessBuilder("docker", "cp", "-", target + ":/to")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(errors))
                        .start();
        // A read from a process has no deadline of its own, but ends when the process does.
        var _ =
                writer.onExit()
                        .orTimeout(STREAM_LIMIT.toSeconds(), TimeUnit.SECONDS)
                        .exceptionally(late -> {
                            reader.destroyForcibly();
                            return writer.destroyForcibly();
                        });
        try {
            try (InputStream tar = reader.getInputStream();
                    OutputStream out = writer.getOutputStream()) {
                byte[] buffer = new byte[1 << 16];
                long bytes = 0;
                for (int count; (count = tar.read(buffer)) >= 0; bytes += count) {
                    if (bytes > MAX_STREAM_BYTES) {
                        throw new InvalidSystemException(
                                BindMounts.tooLarge(directory)
                                        + ". Use --cluster virtual, or add it to compose.share, which lets the run change it");
                    }
                    out.write(buffer, 0, count);
                }
            }
            if (reader.waitFor() != 0 || writer.waitFor() != 0) {
                throw new IOException("docker cp failed, or did not end in time");
            }
        } catch (IOException e) {
            throw new IOException(
                    "cannot copy %s into a volume (%s): %s"
                            .formatted(
                                    directory,
                                    e.getMessage(),
                                    Files.readString(errors.toPath()).strip()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            reader.destroyForcibly();
            writer.destroyForcibly();
        }
    }

    /// The directory of a volume on the engine's machine.
    Path mountPoint(String volume) throws IOException {
        return Path.of(
                DockerCommand.run("volume", "inspect", "--format", "{{.Mountpoint}}", volume));
    }

    private String emptyImage() throws IOException {
        if (!DockerCommand.hasImage(EMPTY_IMAGE)) {
            Path tar =
                    Files.write(
                            resources.directory().resolve("empty.tar"), new byte[EMPTY_TAR_BYTES]);
            var _ =
                    DockerCommand.run(
                            "import",
                            "--change",
                            "LABEL " + BuiltImages.LABEL + "=true",
                            tar.toString(),
                            EMPTY_IMAGE);
        }
        return EMPTY_IMAGE;
    }

    private String[] labelled(List<String> command, List<String> arguments) {
        Stream<String> labels =
                resources.labels().entrySet().stream()
                        .map(label -> "--label=" + label.getKey() + "=" + label.getValue());
        return Stream.of(command.stream(), labels, arguments.stream())
                .flatMap(words -> words)
                .toArray(String[]::new);
    }

    /// The fields of `--mount` are a line of CSV.
    private static String csv(String field) {
        return '"' + field.replace("\"", "\"\"") + '"';
    }
}
