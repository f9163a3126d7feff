package dev.ordeal.benchmarks.realbugs;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.benchmarks.realbugs.ExploredBug.Release;
import dev.ordeal.benchmarks.realbugs.ExploredResult.Hunt;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.PlanJson;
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
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One seed of `ordeal explore` on one version, which goes on whenever a row needs more of it. It runs as a process, because its `PATH`
/// chooses the version.
final class ResumedSearch {
    private static final Map<String, String> ON_PATH =
            Map.of("etcd", "etcd", "redis", "redis-server");

    /// @param symptom the number of nodes and the cause: `3 nodes, linearizable register: stale read`
    private record Finding(String symptom, Path run, long cpuSeconds, int tries) {}

    private final Class<?> ordeal;
    private final Path results;
    private final Path programs;
    private final Release release;
    private final String workload;
    private final long seed;
    private final List<Finding> findings = new ArrayList<>();
    private Duration spent = Duration.ZERO;
    private long cpuSeconds;
    private int tries;
    private int undecided;
    private List<String> systemOptions = List.of();

    ResumedSearch(
            Class<?> ordeal,
            Path results,
            Path programs,
            Release release,
            String workload,
            long seed) {
        this.ordeal = ordeal;
        this.results = results;
        this.programs = programs;
        this.release = release;
        this.workload = workload;
        this.seed = seed;
    }

    /// Goes on until it has shown a bug, or has had this time or these tries in all.
    Hunt until(ExploredBug bug, Duration time, long maxTries) throws IOException {
        List<String> others = new ArrayList<>();
        while (others.size() < findings.size() || goOn(time.minus(spent).toSeconds(), maxTries)) {
            Finding next = findings.get(others.size());
            if (bug.explains(next.symptom, next.run)) {
                return new Hunt(seed, true, next.cpuSeconds, next.tries, others, undecided);
            }
            others.add(next.symptom);
        }
        return new Hunt(seed, false, cpuSeconds, tries, others, undecided);
    }

    /// @return whether it has a new finding
    private boolean goOn(long seconds, long maxTries) throws IOException {
        if (seconds <= 0 || tries >= maxTries) {
            return false;
        }
        if (systemOptions.isEmpty()) {
            // Before the clocks start, because it may install packages.
            systemOptions = system(directory());
        }
        long beganNanos = System.nanoTime();
        ProcessorTime began = ProcessorTime.used();
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "explore",
                                workload,
                                "--json",
                                "--shrink=0s",
                                "--class-of-plan",
                                "--seed=" + seed,
                                "--budget=" + seconds + "s"));
        if (maxTries < Long.MAX_VALUE) {
            arguments.add("--tries=" + maxTries);
        }
        if (tries > 0) {
            arguments.add("--resume");
        }
        JsonNode summary = explore(arguments);
        tries = summary.path("tries").asInt();
        JsonNode verdicts = summary.path("results");
        undecided = tries - verdicts.path("VALID").asInt() - verdicts.path("VIOLATED").asInt();
        int earlier = findings.size();
        while (summary.path("discoveries").has(findings.size())) {
            JsonNode discovery = summary.path("discoveries").get(findings.size());
            Path run = Path.of(discovery.path("run").asText());
            Path plan = new RunDirectory(run).plan();
            int nodes = PlanJson.read(plan).spec().nodes();
            findings.add(
                    new Finding(
                            Plural.plain(nodes, "node")
                                    + ", "
                                    + discovery.path("cause").asText()
                                    + (discovery.path("hasPowerFailure").asBoolean()
                                            ? ", with a power failure"
                                            : ""),
                            run,
                            cpuSeconds + discovery.path("cpuSeconds").asLong(),
                            tries));
        }
        cpuSeconds += Math.round(ProcessorTime.used().since(began).seconds());
        spent = spent.plusNanos(System.nanoTime() - beganNanos);
        return findings.size() > earlier;
    }

    private Path directory() throws IOException {
        return Files.createDirectories(results.resolve(release.system() + "-" + release.version()));
    }

    private JsonNode explore(List<String> arguments) throws IOException {
        Path directory = directory();
        Path log = directory.resolve("explore.log");
        String[] words =
                Stream.of(arguments, systemOptions, List.of("--results", directory.toString()))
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
                            "" + program().getParent(),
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

    private List<String> system(Path directory) throws IOException {
        Optional<Application> application = Application.named(release.system());
        if (application.isPresent()) {
            return List.of(
                    "--system", application.get().install(release.version(), programs).toString());
        }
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

    private Path program() throws IOException {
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
