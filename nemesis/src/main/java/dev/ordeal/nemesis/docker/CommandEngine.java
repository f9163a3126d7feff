package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.helper.HelperProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The engine that the command `docker` reaches.
final class CommandEngine implements ContainerEngine {
    private static Command docker(String... words) throws IOException {
        List<String> command = Stream.concat(Stream.of("docker"), Stream.of(words)).toList();
        return Command.run(new ProcessBuilder(Command.detached(command)));
    }

    /// The last line of the output, since warnings may come first.
    private static String result(String... words) throws IOException {
        Command command = docker(words);
        if (!command.succeeded()) {
            throw new IOException("docker " + words[0] + " failed: " + command.said());
        }
        return command.said().substring(command.said().lastIndexOf('\n') + 1);
    }

    @Override
    public String architecture() throws IOException {
        return result("version", "--format", "{{.Server.Arch}}");
    }

    @Override
    public void makeImage(String name, HelperProgram helper) throws IOException {
        if (docker("image", "inspect", name).succeeded()) {
            return;
        }
        Path file = Files.createTempFile("ordeal-helper", ".tar");
        try {
            result("import", Files.write(file, helper.archive()).toString(), name);
        } finally {
            Files.delete(file);
        }
    }

    @Override
    public Inspection inspect(String container) throws IOException {
        String format =
                "{{.HostConfig.PidMode}}|{{.HostConfig.NetworkMode}}"
                        + "{{range $name, $network := .NetworkSettings.Networks}}|{{$name}}"
                        + "|{{$network.IPAddress}}|{{$network.GlobalIPv6Address}}{{end}}";
        // Docker 29 has words for a missing address.
        String[] fields =
                result("inspect", "--format", format, container)
                        .replace("invalid IP", "")
                        .split("\\|", -1);
        Map<String, String> ipv4 = new TreeMap<>();
        Map<String, String> ipv6 = new TreeMap<>();
        for (int i = 2; i + 2 < fields.length; i += 3) {
            ipv4.put(fields[i], fields[i + 1]);
            ipv6.put(fields[i], fields[i + 2]);
        }
        return Inspection.of(fields[0], fields[1], ipv4, ipv6);
    }

    @Override
    public HelperProcess run(HelperContainer container) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("docker", "run", "--rm", "-i", "--log-driver=none"));
        command.add("--pid=" + container.pidMode());
        command.add("--network=" + container.networkMode());
        container.capabilities().forEach(capability -> command.add("--cap-add=" + capability));
        container.devices().forEach(device -> command.add("--device=" + device));
        container.sysctls().forEach((key, value) -> command.add("--sysctl=" + key + "=" + value));
        container.labels().forEach((key, value) -> command.add("--label=" + key + "=" + value));
        command.addAll(List.of(container.image(), HelperProgram.IN_CONTAINER, container.mode()));
        return HelperProcess.start(command);
    }

    /// A caller that needs only the first entry can close the stream, which ends the copy.
    @Override
    public InputStream copyFrom(String container, String path) throws IOException {
        Process copy =
                new ProcessBuilder(
                                Command.detached(
                                        List.of("docker", "cp", container + ":" + path, "-")))
                        .start();
        PushbackInputStream archive =
                new PushbackInputStream(copy.getInputStream()) {
                    @Override
                    public void close() {
                        copy.destroyForcibly();
                    }
                };
        int first = archive.read();
        if (first >= 0) {
            archive.unread(first);
            return archive;
        }
        try (archive) {
            String error =
                    new String(copy.getErrorStream().readAllBytes(), StandardCharsets.UTF_8)
                            .strip();
            throw error.matches(
                            "(?s).*(Could not find the file|No such container:path|daemon: no such file).*")
                    ? new NoSuchFileException(path)
                    : new IOException("docker cp failed: " + error);
        }
    }

    @Override
    public void copyTo(String container, String directory, byte[] archive) throws IOException {
        Path file = Files.write(Files.createTempFile("ordeal-copy", ".tar"), archive);
        try {
            Command copy =
                    withFile("docker cp - \"$1\" < \"$2\"", container + ":" + directory, file);
            if (!copy.succeeded()) {
                throw new IOException("docker cp failed: " + copy.said());
            }
        } finally {
            Files.delete(file);
        }
    }

    private static Command withFile(String script, String place, Path file) throws IOException {
        return Command.run(
                new ProcessBuilder(
                        Command.detached(
                                List.of("/bin/sh", "-c", script, "sh", place, file.toString()))));
    }
}
