package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.system.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Builds images with BuildKit wherever it is available, as `docker build` does. BuildKit needs a session with the command `docker`:
/// docker-java has none, and a recent `docker` needs its plugin buildx for it.
public final class BuildKit {
    /// What to add to the error of a build that had to do without it.
    public static final String HINT =
            "BuildKit was not available; if the Dockerfile needs it, install the command docker with its plugin buildx";

    /// What a `docker` prints if it, or its engine, cannot use BuildKit.
    private static final Pattern UNAVAILABLE =
            Pattern.compile(
                    "(?i)buildx component is missing|buildkit (is )?not supported|requires buildkit");

    /// The environment of `docker build`. It turns attestations off, because their time would give an unchanged image a new id.
    private static final Map<String, String> VARIABLES =
            Map.of(
                    "DOCKER_BUILDKIT", "1",
                    "BUILDKIT_PROGRESS", "plain",
                    "BUILDX_NO_DEFAULT_ATTESTATIONS", "1");

    private static final Duration LIMIT = Duration.ofHours(1);
    private static final int QUOTED_LINES = 6;

    /// A build has failed. The message says why.
    public static final class Failed extends IOException {
        private static final long serialVersionUID = 1;

        Failed(String message) {
            super(message);
        }
    }

    private BuildKit() {}

    /// Runs `docker build` with the first `docker` on the `PATH` that reaches an engine and can use BuildKit there.
    ///
    /// @param engineId as in `docker info`
    /// @param arguments those after `build`
    /// @return false if no `docker` can, or if the user has set `DOCKER_BUILDKIT=0`
    /// @throws Failed if the build has failed
    public static boolean build(String engineId, List<String> arguments) throws IOException {
        return !"0".equals(System.getenv("DOCKER_BUILDKIT"))
                && build(engineId, arguments, System.getenv().getOrDefault("PATH", ""));
    }

    static boolean build(String engineId, List<String> arguments, String path) throws IOException {
        for (Path docker : findClients(path)) {
            if (!reaches(docker, engineId)) {
                continue;
            }
            List<String> command = new ArrayList<>(List.of(docker.toString(), "build"));
            command.addAll(arguments);
            Shell.Exit exit = run(command, LIMIT);
            if (exit.code() == 0) {
                return true;
            }
            if (!UNAVAILABLE.matcher(exit.errors()).find()) {
                throw new Failed(describeFailure(exit));
            }
        }
        return false;
    }

    /// Whether this client talks to that engine. A build for another one would leave the old image in place.
    private static boolean reaches(Path docker, String engineId) throws IOException {
        Shell.Exit info =
                run(List.of(docker.toString(), "info", "--format", "{{.ID}}"), Deadline.LIMIT);
        return info.code() == 0 && info.output().strip().equals(engineId);
    }

    private static Shell.Exit run(List<String> command, Duration limit) throws IOException {
        return LocalShell.PLAIN.run(new Shell.Job(command, VARIABLES, Path.of("/")), limit);
    }

    private static List<Path> findClients(String path) throws IOException {
        Set<Path> files = new HashSet<>();
        List<Path> clients = new ArrayList<>();
        for (String directory : path.split(File.pathSeparator, -1)) {
            Path docker = Path.of(directory, "docker").toAbsolutePath();
            if (Files.isRegularFile(docker)
                    && Files.isExecutable(docker)
                    && files.add(docker.toRealPath())) {
                clients.add(docker);
            }
        }
        return clients;
    }

    /// Returns the last lines of a build, without the excerpt of the Dockerfile that BuildKit prints.
    private static String describeFailure(Shell.Exit exit) {
        List<String> lines =
                exit.errors()
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.matches("-*|\\d+ \\|.*|#\\d+( sha256:.*)?"))
                        .toList();
        return exit.code() == Shell.Exit.TIMED_OUT || lines.isEmpty()
                ? "docker build " + ExitWords.of(exit)
                : String.join(
                        " ", lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size()));
    }
}
