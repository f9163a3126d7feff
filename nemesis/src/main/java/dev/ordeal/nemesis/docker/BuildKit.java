package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.system.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Builds the Dockerfiles that the engine's legacy builder cannot. BuildKit needs a session with the command `docker`: docker-java has
/// none, and a recent `docker` needs its plugin buildx for it.
public final class BuildKit {
    private static final Pattern FEATURE =
            Pattern.compile(
                    """
                    (?imx) ^[\\ \\t]* (?:
                        (COPY|ADD|RUN) [\\s\\\\]+ (?:--\\S+[\\s\\\\]+)*?
                            (--(?:chmod|mount|link|network|security|parents|exclude|checksum|keep-git-dir)) \\b
                      | (COPY|RUN) [\\ \\t] (?:[^\\n"']*[\\ \\t])? (<<) -? ["']? [a-z_]
                      | (FROM) [\\ \\t]+ (--platform=\\$) )
                    """);

    /// What a `docker` prints if it, or its engine, cannot use BuildKit.
    private static final Pattern UNAVAILABLE =
            Pattern.compile(
                    "(?i)buildx component is missing|buildkit (is )?not supported|requires buildkit");

    private static final Duration LIMIT = Duration.ofHours(1);
    private static final int QUOTED_LINES = 6;

    /// A build has failed, or BuildKit is not available. The message says why.
    public static final class Failed extends IOException {
        private static final long serialVersionUID = 1;

        Failed(String message) {
            super(message);
        }
    }

    private BuildKit() {}

    /// Returns the first instruction of a Dockerfile that needs BuildKit, such as `COPY --chmod`; empty if there is none.
    public static Optional<String> findFeature(Path dockerfile) throws IOException {
        Matcher found =
                FEATURE.matcher(new String(Files.readAllBytes(dockerfile), StandardCharsets.UTF_8));
        if (!found.find()) {
            return Optional.empty();
        }
        return Optional.of(
                IntStream.rangeClosed(1, found.groupCount())
                        .mapToObj(found::group)
                        .filter(Objects::nonNull)
                        .collect(Collectors.joining(" ")));
    }

    /// Runs `docker build` with the first `docker` on the `PATH` that can use BuildKit.
    ///
    /// @param feature what needs BuildKit, for the message if none can
    /// @param arguments those after `build`
    /// @throws Failed if no image was built
    public static void build(String feature, List<String> arguments) throws IOException {
        build(feature, arguments, System.getenv().getOrDefault("PATH", ""));
    }

    static void build(String feature, List<String> arguments, String path) throws IOException {
        List<Path> clients = findClients(path);
        for (Path docker : clients) {
            List<String> command = new ArrayList<>(List.of(docker.toString(), "build"));
            command.addAll(arguments);
            Map<String, String> environment =
                    Map.of("DOCKER_BUILDKIT", "1", "BUILDKIT_PROGRESS", "plain");
            Shell.Exit exit =
                    LocalShell.PLAIN.run(new Shell.Job(command, environment, Path.of("/")), LIMIT);
            if (exit.code() == 0) {
                return;
            }
            if (!UNAVAILABLE.matcher(exit.errors()).find()) {
                throw new Failed(describeFailure(exit));
            }
        }
        throw new Failed(
                "its %s needs BuildKit, %s, or build the image yourself and name it instead"
                        .formatted(
                                feature,
                                clients.isEmpty()
                                        ? "and the command docker is not installed: install it with its plugin buildx"
                                        : "which the command docker cannot use here: install its plugin buildx"));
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
