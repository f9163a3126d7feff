package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.fetch.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a compose project on the engine, while the user's own copy of it is running with the same names, ports, subnet and directories.
@Tag("docker")
@Timeout(180)
final class EngineIsolationIT {
    private static final Path FIXTURE =
            Path.of(System.getProperty("ordeal.home"), "modules/lab/src/test/resources/isolation");
    private static final Path COMPOSE_2 = Path.of("/opt/compose/bin");
    private static final String NAME = "users-" + ProcessHandle.current().pid();
    private static final String LONG_RUN =
            "run operations --system ordeal.yaml --faults pause --time 5m --rate 20";
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    @TempDir private static Path project;
    private static String stateBefore = "";

    /// The process ids of the commands that a test has started.
    private final List<Long> tools = new ArrayList<>();

    @BeforeAll
    static void startTheUsersCopy() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }

        Files.writeString(
                project.resolve(".env"),
                "BASE=%s\nNAME=%s\nPORT=%s\nSUBNET=172.30.%s\nDIRECTORY=%s\n"
                        .formatted(base(), NAME, port, port % 256, project));
        shell("cp -R '%s/.' . && mkdir -p files/uploads named".formatted(FIXTURE));
        shell(
                "for file in files/log files/uploads/log named/log single; do echo mine > $file; done");
        compose("up -d --build");
        compose("exec -T app sh -c 'echo mine > /rows/rows; chown 999 /files/log'");
        // The run builds an image that differs from the user's.
        shell("echo '# changed' >> image/server.pl");
        stateBefore = usersState();
    }

    private static String base() throws IOException {
        return shell("docker images -q ordeal-base:bookworm").isEmpty()
                ? "debian:bookworm-slim"
                : "ordeal-base:bookworm";
    }

    @AfterAll
    static void removeTheUsersCopy() throws IOException {
        compose("exec -T app rm -rf /missing/log /files/log");
        compose("down -v -t 0");
        shell("docker rmi " + NAME + "-app");
    }

    @AfterEach
    void theUsersCopyIsUntouchedAndNothingIsLeft() throws IOException {
        await(() -> resourcesOfRuns().isEmpty());
        assertThat(usersState()).isEqualTo(stateBefore);
    }

    private static String usersState() throws IOException {
        return shell(
                """
                docker inspect --format '{{.Id}} {{.State.Status}} {{.State.StartedAt}}' %1$s-app %1$s-peer
                docker image inspect --format '{{.Id}}' %1$s-app
                docker network inspect --format '{{.Id}} {{len .Containers}}' %1$s-inner
                docker exec %1$s-app cat /rows/rows
                find files named missing single -printf '%%p %%U %%m %%s %%T@\\n' | sort
                """
                        .formatted(NAME));
    }

    private String resourcesOfRuns() throws IOException {
        String format = " --format '{{.Label \"dev.ordeal.tool\"}}'";
        return shell(
                        "docker ps -a%1$s; docker network ls%1$s; docker volume ls%1$s"
                                .formatted(format))
                .lines()
                .filter(owner -> tools.stream().anyMatch(pid -> owner.startsWith(pid + " ")))
                .collect(Collectors.joining("\n"));
    }

    private static String shell(String script) throws IOException {
        return Commands.run(List.of("sh", "-ec", script), project);
    }

    private static void compose(String words) throws IOException {
        shell(
                "c='docker compose'; $c version > /dev/null 2>&1 || c=docker-compose; $c -p %s %s"
                        .formatted(NAME, words));
    }

    private Process start(Map<String, String> variables, String line) throws IOException {
        Process tool = NewJvm.start(project, variables, List.of(line.split(" ")));
        tools.add(tool.pid());
        return tool;
    }

    private String ordeal(Map<String, String> variables, String line) throws Exception {
        return NewJvm.outputOf(start(variables, line));
    }

    private interface Condition {
        boolean holds() throws IOException;
    }

    /// Each question to the engine takes some time, so it needs no pause.
    private static void await(Condition condition) throws IOException {
        long deadline = System.nanoTime() + DEADLINE.toNanos();
        while (!condition.holds()) {
            assertThat(System.nanoTime()).as("the time of the deadline").isLessThan(deadline);
        }
    }

    private Process startAndAwaitAPause() throws IOException {
        Process tool = start(Map.of(), LONG_RUN);
        await(() ->
                shell("docker ps --filter status=paused --format '{{.Label \"dev.ordeal.tool\"}}'")
                        .contains(tool.pid() + " "));
        return tool;
    }

    /// Where the engine has no Compose plugin, the PATH decides between versions 1 and 2.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theServicesOfATrySeeCopiesOfTheUsersFiles(boolean prefersVersion2) throws Exception {
        Map<String, String> path =
                prefersVersion2
                        ? Map.of("PATH", COMPOSE_2 + ":" + System.getenv("PATH"))
                        : Map.of();

        assertThat(ordeal(path, "try"))
                .containsSubsequence(
                        "in networks without a way out: app, peer",
                        "uploads: mine peer owner: 999 a$b at its address")
                .endsWith("exit code 0");
    }

    @Test
    void aRunWithFaultsIsValid() throws Exception {
        assertThat(
                        ordeal(
                                Map.of(),
                                "run operations --system ordeal.yaml --faults kill,pause --time 10s --rate 20 --seed 1"))
                .contains("VALID: every check holds")
                .endsWith("exit code 0");
    }

    /// Each pattern also leads to the user's files: directly, through a link, or through a mount in the run's volume.
    @Test
    void aFileFaultSparesWhatTheRunShares(@TempDir Path sharing) throws Exception {
        Files.writeString(
                sharing.resolve("compose.yaml"),
                """
                x-node: &node
                  image: %s
                  command: [sh, -c, "ln -sfn ../rows /own/link; exec perl /server.pl /own/file"]
                  ports: ["127.0.0.1::8000"]
                  volumes: [%2$s/image/server.pl:/server.pl:ro, /own, rows:/rows, %2$s/files:/own/files, %2$s/named:/var/run/named]
                services: {a: *node, b: *node, c: *node}
                volumes: {rows: {external: true, name: %3$s-rows}}
                """
                        .formatted(base(), project, NAME));
        String description =
                """
                compose:
                  file: compose.yaml
                  nodes: [a, b, c]
                  share: [volumes.rows, %1$s/files, %1$s/named]
                  data_files: {a: %2$s, b: %2$s, c: %2$s}
                ports: {client: 8000}
                operations: {get: {http: GET /}}
                """;
        Path file = sharing.resolve("ordeal.yaml");
        String run =
                "run operations --faults file:flip --time 6s --rate 10 --seed 1 --system " + file;
        Path history = project.resolve("results/latest/history.jsonl");

        Files.writeString(
                file,
                description.formatted(
                        project, "['/rows/*', '/own/link/*', '/own/*/log', '/run/named/*']"));
        assertThat(ordeal(Map.of(), run)).contains("UNDECIDED");
        assertThat(history)
                .content()
                .contains("that belongs to this run alone")
                .doesNotContain("was flipped");

        Files.writeString(file, description.formatted(project, "'/own/**'"));
        assertThat(ordeal(Map.of(), run)).containsPattern("file: [1-9]");
        assertThat(history).content().contains("of /own/file was flipped");
    }

    @Test
    void anInterruptedRunLeavesNothing() throws Exception {
        Process tool = startAndAwaitAPause();

        // SIGINT has the same handler, but a test in the background inherits that it is ignored.
        tool.toHandle().destroy();

        assertThat(NewJvm.outputOf(tool)).contains("stopping");
        assertThat(resourcesOfRuns()).isEmpty();
    }

    @Test
    void theWatchdogRemovesTheProjectOfAKilledRun() throws Exception {
        Process tool = startAndAwaitAPause();

        tool.destroyForcibly().waitFor();
    }

    @Test
    void theWatchdogResumesAnAttachedContainer(@TempDir Path attached) throws Exception {
        String container = NAME + "-attached";
        shell(
                "docker run -d --name %s -p 127.0.0.1::8000 %s-app perl /server.pl"
                        .formatted(container, NAME));
        try {
            String port =
                    shell("docker port " + container)
                            .lines()
                            .findFirst()
                            .orElseThrow()
                            .replaceFirst(".*:", "");
            Path file =
                    Files.writeString(
                            attached.resolve("ordeal.yaml"),
                            """
                            attach: {nodes: {n1: {client: "127.0.0.1:%s", container: %s}}}
                            ports: {client: 8000}
                            operations: {get: {http: GET /}}
                            """
                                    .formatted(port, container));
            Condition isPaused =
                    () ->
                            shell("docker inspect --format '{{.State.Paused}}' " + container)
                                    .equals("true");
            Process tool =
                    start(
                            Map.of(),
                            "run operations --faults pause:one --pace 60s,1s --time 5m --rate 5 --system "
                                    + file);
            await(isPaused);

            tool.destroyForcibly().waitFor();

            await(() -> !isPaused.holds());
        } finally {
            shell("docker rm -f " + container);
        }
    }

    @Test
    void aRunThatIsKilledWhileItStartsLeavesNothing() throws Exception {
        Process tool = start(Map.of(), LONG_RUN);
        await(() ->
                tool.descendants()
                        .anyMatch(child ->
                                child.info().commandLine().orElse("").endsWith("up -d --build")));

        tool.destroyForcibly().waitFor();
    }

    @Test
    void theNextRunRemovesTheProjectIfTheWatchdogWasKilledToo() throws Exception {
        Process tool = startAndAwaitAPause();
        tool.children().forEach(ProcessHandle::destroyForcibly);
        tool.destroyForcibly().waitFor();
        assertThat(resourcesOfRuns()).isNotEmpty();

        assertThat(ordeal(Map.of(), "try"))
                .contains("of an earlier, killed run")
                .endsWith("exit code 0");
    }

    @Test
    void aFailedBuildIsQuotedWithItsCause(@TempDir Path broken) throws Exception {
        Files.writeString(
                broken.resolve("Dockerfile"), "FROM %s\nRUN cat /missing\n".formatted(base()));
        Files.writeString(
                broken.resolve("compose.yaml"), "services: {app: {build: ., ports: ['80']}}");
        Files.writeString(
                broken.resolve("ordeal.yaml"),
                "compose: {file: compose.yaml}\nhttp: {to: 'app:80'}\noperations: {get: {http: GET /}}");

        assertThat(
                        ordeal(
                                Map.of(),
                                "try --cluster attach --system " + broken.resolve("ordeal.yaml")))
                .contains("Compose cannot start", "/missing: No such file or directory")
                .doesNotContain("[91m", "share: [network]")
                .endsWith("exit code 255");
    }

    @ParameterizedTest
    @ValueSource(strings = {"try", "run operations", "explore operations"})
    void sigtermEndsABuild(String command, @TempDir Path slow) throws Exception {
        String sleep = "sleep 600." + ProcessHandle.current().pid();
        Files.writeString(slow.resolve("Dockerfile"), "FROM %s\nRUN %s\n".formatted(base(), sleep));
        Files.writeString(slow.resolve("compose.yaml"), "services: {app: {build: .}}");
        Files.writeString(
                slow.resolve("ordeal.yaml"),
                "compose: {file: compose.yaml}\ncluster: virtual\nhttp: {to: 'app:80'}\noperations: {get: {http: GET /}}");
        Condition isBuilding =
                () ->
                        ProcessHandle.allProcesses()
                                .anyMatch(process ->
                                        process.info().commandLine().orElse("").endsWith(sleep));
        Process tool = start(Map.of(), command + " --system " + slow.resolve("ordeal.yaml"));
        await(isBuilding);

        tool.toHandle().destroy();

        assertThat(NewJvm.outputOf(tool)).doesNotEndWith("exit code 0");
        await(() -> !isBuilding.holds());
    }

    @Test
    void freeingTheCacheRemovesOnlyWhatIsOurs(@TempDir Path caches) throws Exception {
        Map<String, String> variables = Map.of("XDG_CACHE_HOME", caches.toString());
        Path download = Files.createDirectories(caches.resolve("ordeal/systems/postgresql/42"));
        Path byHand =
                Files.writeString(
                        download.resolveSibling("postgresql-42.jar"), "saved by the user");
        Path key =
                Files.writeString(caches.resolve("ordeal/key"), "marks the records of this user");
        Process run = start(variables, LONG_RUN);
        await(() ->
                !shell("docker images -q ordeal-build").isEmpty() && !resourcesOfRuns().isEmpty());
        assertThat(ordeal(variables, "cache --free"))
                .contains("a run is using")
                .endsWith("exit code 255");
        run.toHandle().destroy();
        var _ = NewJvm.outputOf(run);
        assertThat(ordeal(variables, "cache"))
                .contains("downloaded systems", "Docker image ordeal-build:");
        assertThat(download).exists();

        assertThat(ordeal(variables, "cache --free")).endsWith("exit code 0");

        assertThat(shell("docker images -q ordeal-build")).isEmpty();
        assertThat(download).doesNotExist();
        assertThat(byHand).exists();
        assertThat(key).exists();
    }

    @Test
    void theHostsNetworkIsRefusedBeforeAnythingStarts() throws Exception {
        String description = Files.readString(project.resolve("ordeal.yaml"));
        Files.writeString(
                project.resolve("all.yaml"), description.replace(", without: [mailer]", ""));

        assertThat(ordeal(Map.of("MAILER_NETWORK", "host"), "run operations --system all.yaml"))
                .contains("mailer has network_mode: host", "share: [mailer.network_mode]")
                .doesNotContain("these services start")
                .endsWith("exit code 254");
    }
}
