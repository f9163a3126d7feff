package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.nemesis.cluster.Command;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One command of Ordeal that tests the store in `forwarding/`, and reaches the engine through its own [EngineRelay].
final class RelayedRun implements AutoCloseable {
    private static final String OPERATIONS =
            """
            name: forwarding
            ports: {client: 8000}
            claims: {register: linearizable}
            lacks: [cas]
            operations:
              read: {http: "GET /{key}", absent: [404], fail: [503]}
              write: {http: "PUT /{key}/{value}"}
            """;

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private static @Nullable String pythonImage;

    final Path directory;
    final EngineRelay relay;
    private final Map<String, String> variables = new HashMap<>();
    private final CompletableFuture<String> output = new CompletableFuture<>();
    private @Nullable Process process;

    /// @param deadlineSeconds the value of `ORDEAL_DEADLINE`
    RelayedRun(Path parent, boolean hasBug, int deadlineSeconds) throws IOException {
        directory = Files.createTempDirectory(parent, "").toRealPath();
        try (InputStream store = RelayedRun.class.getResourceAsStream("forwarding/store.py")) {
            Files.copy(Objects.requireNonNull(store), directory.resolve("store.py"));
        }
        describe(
                """
                nodes: 2
                inherit: none
                start: [python3, -S, -B, store.py, "{data}", "{id}", "{others:{address:client}}"]
                environment: {BUG: "%s"}
                docker: {packages: [python3]}
                """
                        .formatted(hasBug ? "yes" : "no"));
        relay = new EngineRelay(directory);
        variables.put("DOCKER_HOST", relay.address());
        variables.put("ORDEAL_DEADLINE", Integer.toString(deadlineSeconds));
    }

    /// Returns an image with Python, which a run has built.
    static synchronized String findPythonImage(Path parent) throws Exception {
        if (pythonImage == null) {
            try (RelayedRun run = new RelayedRun(parent, /* hasBug= */ false, 60)) {
                run.startRun("--cluster docker --time 2m");
                run.awaitLoad();
                String container = run.findContainers("-n1-").getFirst();
                pythonImage = docker("inspect", "--format", "{{.Config.Image}}", container);
                run.process().toHandle().destroy();
                var _ = run.awaitExit();
            }
        }
        return pythonImage;
    }

    /// Replaces the part of the description that says how the nodes run.
    void describe(String nodes) throws IOException {
        Files.writeString(directory.resolve("ordeal.yaml"), OPERATIONS + nodes);
    }

    void startRun(String options) throws IOException {
        start("run register --system ordeal.yaml --rate 60 --keys 2 --seed 1 " + options);
    }

    void start(String arguments) throws IOException {
        Process started = NewJvm.start(directory, variables, List.of(arguments.split(" ", -1)));
        process = started;
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try {
                        output.complete(
                                new String(
                                        started.getInputStream().readAllBytes(),
                                        StandardCharsets.UTF_8));
                    } catch (IOException e) {
                        output.completeExceptionally(e);
                    }
                });
    }

    Process process() {
        return Objects.requireNonNull(process);
    }

    void awaitLoad() throws Exception {
        await(
                "the load",
                () -> !process().isAlive() || readHistories().contains("{\"phase\":\"load\"}"));
        assertThat(process().isAlive()).as(this::output).isTrue();
    }

    String readHistories() throws IOException {
        StringBuilder text = new StringBuilder();
        Path runs = directory.resolve("results/runs");
        for (String run : Objects.requireNonNullElse(runs.toFile().list(), new String[0])) {
            Path history = runs.resolve(run).resolve("history.jsonl");
            text.append(Files.exists(history) ? Files.readString(history) : "");
        }
        return text.toString();
    }

    /// Only the failure of a node has the field `excuse`.
    boolean hasUnexcusedFailure() throws IOException {
        return readHistories().contains("\"excuse\":\"\"");
    }

    /// The kinds of the incidents in all records.
    List<String> incidents() throws IOException {
        return Pattern.compile("\"f\":\"incident\".*?\"kind\":\"([a-z-]+)\"")
                .matcher(readHistories())
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /// Waits for the command's end, and checks that it has shown the user no bare exception or HTTP status.
    int awaitExit() throws InterruptedException {
        assertThat(process().waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .as("it ends")
                .isTrue();
        assertThat(output().lines())
                .noneMatch(
                        Pattern.compile("Status \\d{3}|Exception|SLF4J|\\(details: ")
                                .asPredicate());
        return process().exitValue();
    }

    String output() {
        return output.join();
    }

    /// Returns the ids of its containers with this text in their name or image.
    List<String> findContainers(String text) throws IOException {
        return list("ps", "-a", "{{.Names}} {{.Image}}").stream()
                .filter(line -> line.contains(text))
                .map(line -> line.split(" ", -1)[0])
                .toList();
    }

    private List<String> list(String command, String option, String format) throws IOException {
        return docker(
                        command,
                        option,
                        "--format",
                        "{{.ID}} " + format + " {{.Label \"" + OwnerLabels.DIRECTORY + "\"}}")
                .lines()
                .filter(line -> line.contains(" " + directory + "/"))
                .toList();
    }

    void awaitNoLeftovers() throws Exception {
        await(
                "the removal of its containers and networks",
                () -> findContainers("").isEmpty() && list("network", "ls", "").isEmpty());
    }

    /// Runs the command `docker` on the engine itself.
    static String docker(String... words) throws IOException {
        Command command =
                Command.run(
                        new ProcessBuilder(
                                Stream.concat(Stream.of("docker"), Stream.of(words)).toList()));
        assertThat(command.succeeded()).as(command.said()).isTrue();
        return command.said();
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("the wait for " + what).isLessThan(deadline);
            LockSupport.parkNanos(100_000_000);
        }
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.destroyForcibly();
        }
        relay.close();
    }
}
