package dev.ordeal.descriptions.isolation;

import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.nemesis.cluster.Watchdog;
import dev.ordeal.nemesis.docker.OwnerLabels;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What one run has created for a project: containers, networks, volumes, and a directory. They are removed by a label that only they
/// have, and never by what a compose file names.
///
/// @param name of the compose project
public record ProjectResources(String name) {
    private static final String LABEL = "dev.ordeal.project";
    private static final String PREFIX = "ordeal-run-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9a-f]{12}");

    /// The command that lists each kind, and the one that removes it, in the order of removal.
    private static final List<List<String>> KINDS =
            List.of(
                    List.of("ps -a", "rm -f -v"),
                    List.of("network ls", "network rm"),
                    List.of("volume ls", "volume rm"));

    static ProjectResources withNewName() {
        byte[] random = new byte[6];
        new SecureRandom().nextBytes(random);
        return new ProjectResources(PREFIX + HexFormat.of().formatHex(random));
    }

    /// The program of the watchdog: it removes the project of a tool that has ended. Its argument is the project's name.
    public static void main(String[] arguments) {
        Watchdog.awaitEndOfTool();
        ProjectResources project = new ProjectResources(arguments[0]);
        project.killCompose();
        Watchdog.repeat(() -> {
            project.remove();
            return project;
        });
    }

    /// Compose outlives a killed tool, and would go on creating containers.
    private void killCompose() {
        String file = composeFile().toString();
        ProcessHandle.allProcesses()
                .filter(process ->
                        process.info()
                                .arguments()
                                .map(List::of)
                                .orElse(List.of())
                                .containsAll(List.of(file, "up")))
                .forEach(ProcessHandle::destroyForcibly);
    }

    Map<String, String> labels() {
        Map<String, String> labels = new TreeMap<>(OwnerLabels.ofThisProcess());
        labels.put(LABEL, name);
        return labels;
    }

    Path directory() {
        return Path.of(System.getProperty("java.io.tmpdir"), name);
    }

    Path composeFile() {
        return directory().resolve("compose.json");
    }

    public void remove() throws IOException {
        for (List<String> kind : KINDS) {
            List<String> ids = list(kind.getFirst(), "label=%s=%s".formatted(LABEL, name), "-q");
            var _ = DockerCommand.forAll(ids, kind.getLast().split(" "));
        }
        Fetched.delete(directory());
    }

    /// The projects of runs whose tool and watchdog were both killed, as by a reboot.
    public static List<ProjectResources> orphans() throws IOException {
        List<String> keys =
                List.of(LABEL, OwnerLabels.TOOL, OwnerLabels.PROCESS_SPACE, OwnerLabels.TOOL_START);
        String format =
                keys.stream()
                        .map("{{.Label \"%s\"}}"::formatted)
                        .collect(Collectors.joining("|", "--format=", ""));
        Set<String> names = new TreeSet<>();
        for (List<String> kind : KINDS) {
            for (String line : list(kind.getFirst(), "label=" + LABEL, format)) {
                String[] values = line.split("\\|", -1);
                if (NAME.matcher(values[0]).matches()
                        && OwnerLabels.isOrphan(
                                Map.of(
                                        keys.get(1),
                                        values[1],
                                        keys.get(2),
                                        values[2],
                                        keys.get(3),
                                        values[3]))) {
                    names.add(values[0]);
                }
            }
        }
        return names.stream().map(ProjectResources::new).toList();
    }

    private static List<String> list(String command, String filter, String form)
            throws IOException {
        return DockerCommand.lines(
                Stream.concat(Stream.of(command.split(" ")), Stream.of("--filter", filter, form))
                        .toArray(String[]::new));
    }
}
