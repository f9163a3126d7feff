package dev.ordeal.nemesis.docker;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.helper.HelperProgram;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The engine that the command `docker` reaches.
final class CommandEngine implements ContainerEngine {
    /// Leaves the deadline to [EngineCalls].
    private static final Duration UNLIMITED = Duration.ofDays(1);

    private final EngineCalls calls;

    CommandEngine(EngineCalls calls) {
        this.calls = calls;
        calls.pingWith(() ->
                run("version", List.of("docker", "version", "--format", "{{.Server.Version}}")));
    }

    /// Returns the standard output of a command.
    private static String run(String name, List<String> command) throws IOException {
        Path output = Files.createTempFile("ordeal-output-", ".txt");
        try {
            // A shell returns only the tail of an output, and a list of events is long.
            List<String> redirected =
                    new ArrayList<>(
                            List.of("/bin/sh", "-c", "exec \"$@\" > \"$0\"", output.toString()));
            redirected.addAll(command);
            Shell.Exit exit =
                    LocalShell.PLAIN.run(
                            new Shell.Job(redirected, Map.of(), Path.of("/")), UNLIMITED);
            if (exit.code() != 0) {
                throw new IOException("docker " + name + " failed: " + exit.errors().strip());
            }
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip();
        } finally {
            Files.delete(output);
        }
    }

    private String result(String... words) throws IOException {
        List<String> command = Stream.concat(Stream.of("docker"), Stream.of(words)).toList();
        return calls.repeating(words[0], () -> run(words[0], command));
    }

    @Override
    public String architecture() throws IOException {
        return result("version", "--format", "{{.Server.Arch}}");
    }

    @Override
    public String kernel() throws IOException {
        return result("version", "--format", "{{.Server.KernelVersion}}");
    }

    @Override
    public void makeImage(String name, HelperProgram helper) throws IOException {
        if (!result("images", "--quiet", name).isEmpty()) {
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
                "{{.HostConfig.PidMode}}|{{.HostConfig.NetworkMode}}|{{.Id}}"
                        + "|{{and .State.Running (not .State.Restarting)}}"
                        + "|{{.State.Paused}}|{{.State.StartedAt}}|{{.State.OOMKilled}}|{{.HostConfig.Memory}}"
                        + "|{{.Config.Image}} ({{.Image}})"
                        + "{{range $name, $network := .NetworkSettings.Networks}}|{{$name}}"
                        + "|{{$network.IPAddress}}|{{$network.GlobalIPv6Address}}{{end}}"
                        + "{{println}}[{{json .Path}}{{range .Args}},{{json .}}{{end}}]";
        List<String> lines = inspect(container, format).lines().toList();
        List<String> command = List.of(JSON.readValue(lines.getLast(), String[].class));
        // Docker 29 has words for a missing address.
        String[] fields = lines.getFirst().replace("invalid IP", "").split("\\|", -1);
        Map<String, String> ipv4 = new TreeMap<>();
        Map<String, String> ipv6 = new TreeMap<>();
        for (int i = 9; i + 2 < fields.length; i += 3) {
            ipv4.put(fields[i], fields[i + 1]);
            ipv6.put(fields[i], fields[i + 2]);
        }
        State state =
                new State(
                        fields[2],
                        Boolean.parseBoolean(fields[3]),
                        Boolean.parseBoolean(fields[4]),
                        ContainerEngine.parseTime(fields[5]),
                        Boolean.parseBoolean(fields[6]),
                        !fields[7].equals("0"));
        return Inspection.of(state, fields[8], command, fields[0], fields[1], ipv4, ipv6);
    }

    private String inspect(String container, String format) throws IOException {
        try {
            return result("inspect", "--format", format, container);
        } catch (IOException e) {
            throw EngineCalls.describe(e).matches("(?i).*no such (object|container).*")
                    ? new NoSuchContainer(container)
                    : e;
        }
    }

    @Override
    public EventLog events(Instant since) throws IOException {
        Instant now = ContainerEngine.parseTime(result("info", "--format", "{{.SystemTime}}"));
        String lines =
                result(
                        "events",
                        "--since=" + ContainerEngine.formatTime(since),
                        "--until=" + ContainerEngine.formatTime(now),
                        "--format={{json .}}");
        List<Event> events = new ArrayList<>();
        for (String line : lines.lines().toList()) {
            JsonNode event = JSON.readTree(line);
            events.add(
                    new Event(
                            Instant.EPOCH.plusNanos(event.path("timeNano").asLong()),
                            event.at("/Actor/ID").asText(),
                            event.path("Action").asText(),
                            event.at("/Actor/Attributes/signal").asText()));
        }
        return new EventLog(events, now);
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
                new PushbackInputStream(calls.guard("cp", copy.getInputStream())) {
                    @Override
                    public synchronized void close() {
                        copy.destroyForcibly();
                    }
                };
        int first;
        try {
            first = archive.read();
        } catch (ClusterException e) {
            archive.close();
            throw e;
        }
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
        List<String> command =
                List.of(
                        "/bin/sh",
                        "-c",
                        "docker cp - \"$0\" < \"$1\"",
                        container + ":" + directory,
                        file.toString());
        try {
            var _ = calls.repeating("cp", () -> run("cp", command));
        } finally {
            Files.delete(file);
        }
    }
}
