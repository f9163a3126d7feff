package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.helper.HelperProcess;
import dev.ordeal.nemesis.helper.HelperProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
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
                        + "{{range $name, $network := .NetworkSettings.Networks}}|{{$name}}|{{$network.IPAddress}}{{end}}";
        String[] fields = result("inspect", "--format", format, container).split("\\|", -1);
        SortedMap<String, String> addresses = new TreeMap<>();
        for (int i = 2; i + 1 < fields.length; i += 2) {
            addresses.put(fields[i], fields[i + 1]);
        }
        addresses.values().removeIf(String::isEmpty);
        return new Inspection(fields[0], fields[1], addresses);
    }

    @Override
    public HelperProcess run(HelperContainer container) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("docker", "run", "--rm", "-i", "--log-driver=none"));
        command.add("--pid=" + container.pidMode());
        command.add("--network=" + container.networkMode());
        container.capabilities().forEach(capability -> command.add("--cap-add=" + capability));
        container.devices().forEach(device -> command.add("--device=" + device));
        container.labels().forEach((key, value) -> command.add("--label=" + key + "=" + value));
        command.addAll(List.of(container.image(), HelperProgram.IN_CONTAINER, container.mode()));
        return HelperProcess.start(command);
    }
}
