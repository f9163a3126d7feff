package dev.ordeal.workloads.realbugs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.systems.fetch.Commands;
import dev.ordeal.workloads.realbugs.ExploredBug.Release;
import dev.ordeal.workloads.realbugs.ExploredResult.Hunt;
import dev.ordeal.workloads.session.ProcessorTime;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs `ordeal explore` on both versions of a bug. Each search is a process, because its `PATH` chooses the version.
///
/// @param ordeal the main class of the command line
/// @param hunts the number of seeds for the faulty version
/// @param budget for each of them
/// @param quiet the least time for the control, which gets twice that of the slowest find; 0: it is not run
/// @param programs has a directory `SYSTEM-VERSION/bin` for versions that are not on the `PATH`
public record ExploredHunt(
        Class<?> ordeal, int hunts, Duration budget, Duration quiet, Path results, Path programs) {
    private static final Map<String, String> ON_PATH =
            Map.of("etcd", "etcd", "redis", "redis-server");
    private static final ObjectMapper JSON = new ObjectMapper();

    /// Hunts a bug.
    ///
    /// @throws IOException if this machine lacks a version, or a search fails
    public ExploredResult run(ExploredBug bug, long firstSeed) throws IOException {
        List<Hunt> faulty = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + hunts; seed++) {
            faulty.add(hunt(bug, bug.faulty(), seed, budget));
        }
        long slowest =
                faulty.stream().filter(Hunt::found).mapToLong(Hunt::cpuSeconds).max().orElse(0);
        Duration twice =
                Duration.ofSeconds(
                        Math.max(
                                quiet.toSeconds(),
                                2 * slowest / Runtime.getRuntime().availableProcessors()));
        return new ExploredResult(
                bug.id(),
                faulty,
                bug.control() == null || quiet.isZero()
                        ? null
                        : hunt(bug, bug.control(), firstSeed, twice));
    }

    /// After a violation with another symptom, the search is resumed.
    private Hunt hunt(ExploredBug bug, Release release, long seed, Duration time)
            throws IOException {
        long deadline = System.nanoTime() + time.toNanos();
        ProcessorTime began = ProcessorTime.used();
        List<String> others = new ArrayList<>();
        while (true) {
            long spent = Math.round(ProcessorTime.used().since(began).seconds());
            long seconds = Math.max(1, Duration.ofNanos(deadline - System.nanoTime()).toSeconds());
            List<String> arguments =
                    new ArrayList<>(
                            List.of(
                                    "explore",
                                    bug.workload(),
                                    "--json",
                                    "--shrink=0s",
                                    "--seed",
                                    "" + seed,
                                    "--budget",
                                    seconds + "s"));
            if (!others.isEmpty()) {
                arguments.add("--resume");
            }
            JsonNode summary = explore(release, arguments);
            JsonNode discovery = summary.path("discoveries").path(others.size());
            int tries = summary.path("tries").asInt();
            if (discovery.isMissingNode()) {
                return new Hunt(
                        seed,
                        false,
                        Math.round(ProcessorTime.used().since(began).seconds()),
                        tries,
                        others);
            }
            String cause = discovery.path("cause").asText();
            if (Pattern.compile(bug.symptom()).matcher(cause).find()) {
                return new Hunt(
                        seed, true, spent + discovery.path("cpuSeconds").asLong(), tries, others);
            }
            others.add(cause);
        }
    }

    private JsonNode explore(Release release, List<String> arguments) throws IOException {
        Path directory =
                Files.createDirectories(
                        results.resolve(release.system() + "-" + release.version()));
        Path log = directory.resolve("explore.log");
        String[] words =
                Stream.of(
                                arguments,
                                system(release, directory),
                                List.of("--results", directory.toString()))
                        .flatMap(List::stream)
                        .toArray(String[]::new);
        List<String> command = new ArrayList<>(Launch.java(ordeal, words).command());
        // As the launcher has them for a search.
        command.addAll(
                1,
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Dlogback.configurationFile=logback-ordeal.xml"));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        if (ON_PATH.containsKey(release.system())) {
            builder.environment()
                    .merge(
                            "PATH",
                            "" + program(release).getParent(),
                            (usual, first) -> first + File.pathSeparator + usual);
        }
        Process search = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(search::destroy));
        JsonNode summary = JSON.readTree(search.getInputStream().readAllBytes());
        search.onExit().join();
        if (!summary.has("verdict")) {
            throw new IOException("the search failed: see " + log);
        }
        return summary;
    }

    private static List<String> system(Release release, Path directory) throws IOException {
        return switch (release.system()) {
            case "etcd" -> List.of("--system", "etcd");
            case "redis" ->
                    List.of(
                            "--system",
                            Files.writeString(
                                            directory.resolve("ordeal.yaml"),
                                            HtmlPage.resource(
                                                    ExploredHunt.class, "redis-alone.yaml"))
                                    .toString());
            default -> List.of("--system", release.system(), "--version", release.version());
        };
    }

    private Path program(Release release) throws IOException {
        String name = Objects.requireNonNull(ON_PATH.get(release.system()));
        Path prefix = programs.toAbsolutePath().resolve(release.system() + "-" + release.version());
        Pattern version = Pattern.compile("\\b" + Pattern.quote(release.version()) + "\\b");
        for (Path program :
                Stream.concat(
                                Stream.of(prefix.resolve("bin").resolve(name)),
                                Commands.installed(name).stream())
                        .filter(Files::isExecutable)
                        .toList()) {
            if (version.matcher(
                            Commands.run(
                                    new ProcessBuilder(program.toString(), "--version"),
                                    results,
                                    Duration.ofSeconds(30)))
                    .find()) {
                return program;
            }
        }
        throw new IOException(
                "%s is not on the PATH: put it there, or run  micromamba create -p %s -c conda-forge %s=%s"
                        .formatted(release, prefix, name, release.version()));
    }
}
