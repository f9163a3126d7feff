package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import dev.ordeal.cli.Main;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.junit.ChaosNode;
import dev.ordeal.junit.Ordeal;
import dev.ordeal.junit.OrdealTest;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.FileDamage;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/// Injects faults into a static Go server, in an image that has nothing else and runs as an ordinary user.
@Tag("docker")
final class AnyImageIT {
    private static final Path SOURCES = Path.of("src/test/resources/leases").toAbsolutePath();
    private static final String IMAGE = "ordeal-test-leases:1";
    private static final int PORT = 8000;
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Link FORTH = new Link(N1, N2);
    private static final String ALL_CLOCKS = "clock,clock:back,clock:far-ahead,clock:far-back";

    @TempDir Path directory;

    private final StringWriter out = new StringWriter();

    @BeforeAll
    static void buildTheImage(@TempDir Path context) throws IOException {
        Files.copy(SOURCES.resolve("Dockerfile"), context.resolve("Dockerfile"));
        String source = SOURCES.resolve("leases.go").toString();
        execute("env", "CGO_ENABLED=0", "go", "build", "-o", context + "/leases", source);
        execute("docker", "build", "-t", IMAGE, context.toString());
    }

    private static String execute(String... words) throws IOException {
        Command command = Command.run(new ProcessBuilder(words));
        assertThat(command.succeeded()).as(command.said()).isTrue();
        return command.said();
    }

    private int run(String description, String arguments) throws IOException {
        Path file = Files.writeString(directory.resolve("ordeal.yaml"), description);
        String line =
                "run register --keys 1 --clients 30 --rate 40 --seed 1 --system %s --results %s %s"
                        .formatted(file, directory.resolve("results"), arguments);
        return VerboseOption.showingLists(Main.commandLine())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(line.split(" "));
    }

    private static String description() throws IOException {
        return Files.readString(SOURCES.resolve("ordeal.yaml"));
    }

    private void assertEffective(String... kinds) {
        for (String kind : kinds) {
            assertThat(out.toString()).containsPattern(kind + ": [1-9]\\d* of \\d+ effective");
        }
    }

    @Test
    @Tag("nightly")
    void leasesOnTheMonotonicClockAreValid() throws IOException {
        String faults = "partition,kill,network," + ALL_CLOCKS;
        assertThat(run(description(), "--cluster docker --time 60s --faults " + faults))
                .as(out.toString())
                .isZero();
        assertEffective("partition", "kill", "network", "clock");
    }

    @Test
    @Tag("nightly")
    void leasesOnTheWallClockAreFound() throws IOException {
        String wall = description().replace("-clock=monotonic", "-clock=wall");
        assertThat(run(wall, "--cluster docker --time 120s --faults partition,clock:freeze"))
                .as(out.toString())
                .isOne();
        assertThat(out.toString()).containsPattern("VIOLATED: .*stale read");
    }

    @Test
    void aFileOfAnotherUserIsDamagedAndRestored() throws Exception {
        TestedSystem system =
                Systems.named(SOURCES.resolve("ordeal.yaml").toString()).orElseThrow();
        EventLoop loop = new EventLoop();
        try (LiveCluster cluster =
                        DockerCluster.create(new ClusterSpec(3, directory, system), loop);
                HttpClient http = HttpClient.newHttpClient()) {
            loop.runUntil(cluster.start());
            var key =
                    HttpRequest.newBuilder(
                            URI.create("http://" + cluster.clientAddress(N1) + "/keys/x"));
            HttpRequest write = key.copy().PUT(BodyPublishers.ofString("7")).build();
            assertThat(http.send(write, BodyHandlers.ofString()).statusCode()).isEqualTo(200);

            Injection flip =
                    new Injection.FilesDamaged(FileDamage.Kind.FLIP, new TreeSet<>(Set.of(N1)));
            loop.runUntil(cluster.strike(flip));
            loop.runUntil(cluster.heal(flip));

            assertThat(loop.runUntil(cluster.probe(flip, false)).evidence())
                    .contains("of changes was flipped on n1, and it got the file back");
            assertThat(http.send(key.build(), BodyHandlers.ofString()).body()).isEqualTo("7");
        }
    }

    private String composeProject() throws IOException {
        StringBuilder services = new StringBuilder("services:\n");
        for (NodeId node : NodeId.first(3)) {
            services.append(
                    """
                      %1$s:
                        image: %2$s
                        user: "0"
                        command: [/leases, -id=%1$s, "-listen=:8000", "-nodes=n1:8000,n2:8000,n3:8000", -data=/data]
                        volumes: [/data]
                        restart: always
                        ports: ["127.0.0.1::8000"]
                    """
                            .formatted(node, IMAGE));
        }
        Files.writeString(directory.resolve("compose.yaml"), services);
        return description().replaceAll("(?m)^(docker|start|data_files):.*\n", "")
                + """
                compose:
                  file: compose.yaml
                  nodes: [n1, n2, n3]
                  data_files: {n1: /data/chan*, n2: /data/chan*, n3: /data/chan*}
                """;
    }

    @Test
    void aComposeProjectHasTheSameFaults() throws IOException {
        assertThat(run(composeProject(), "--time 20s --faults partition,kill:one,network,clock"))
                .as(out.toString())
                .isZero();
        assertEffective("partition", "kill", "network", "clock");
    }

    @ParameterizedTest
    @ValueSource(strings = {"attach", "virtual"})
    void aFileInAVolumeOfAComposeProjectIsDamagedAndRestored(String cluster) throws IOException {
        run(composeProject(), "--time 10s --faults file:flip --cluster " + cluster);

        // The verdict depends on how long the engine keeps the only primary down.
        assertThat(out.toString())
                .containsPattern("valid +linearizable register")
                .containsPattern("valid +nodes")
                .containsPattern("valid +progress");
        assertEffective("file");
        assertThat(directory.resolve("results/latest/history.jsonl"))
                .content()
                .containsPattern("of /data/changes was flipped on n\\d, and it got the file back");
    }

    private static GenericContainer<?> follower() {
        GenericContainer<?> container = new GenericContainer<>(IMAGE);
        container.withCommand(
                "/leases", "-id=n2", "-listen=:8000", "-nodes=127.0.0.1:1,127.0.0.1:2");
        container.withExposedPorts(PORT).waitingFor(Wait.forHttp("/revoke")).start();
        return container;
    }

    /// By the header `Date` of a response.
    private static long millisAhead(ChaosNode node) throws IOException {
        URI uri = URI.create("http://" + node.address() + "/revoke");
        return uri.toURL().openConnection().getDate() - System.currentTimeMillis();
    }

    private static long hoursAhead(GenericContainer<?> container) throws IOException {
        return Math.round(millisAhead(ChaosNode.of(container, PORT)) / 3.6e6);
    }

    @OrdealTest(seeds = 1, model = "register")
    void aTestSetsTheClockOfItsContainer(Ordeal ordeal) throws Exception {
        try (GenericContainer<?> container = follower()) {
            ChaosNode node = ChaosNode.of(container, PORT);
            AtomicLong farthest = new AtomicLong();
            ordeal.chaos("clock:far-ahead", node)
                    .clients(1)
                    .time(Duration.ofSeconds(10))
                    .run(client ->
                            client.read(
                                    "x",
                                    () -> {
                                        farthest.accumulateAndGet(millisAhead(node), Math::max);
                                        return null;
                                    }));
            assertThat(farthest.get()).isBetween(50_000L, 300_000L);
            assertThat(millisAhead(node)).isLessThan(1_000);
        }
    }

    private ContainerFaults faults(String engine) {
        var config = DefaultDockerClientConfig.createDefaultConfigBuilder().build();
        return new ContainerFaults(
                engine.equals("command")
                        ? ContainerEngine.ofCommand(new EngineCalls(new Incidents()))
                        : ContainerEngine.of(
                                LabelledResources.client(config), new EngineCalls(new Incidents())),
                directory,
                new Incidents());
    }

    private static LinkTrouble strongest(Impairment impairment) {
        return LinkTrouble.of(
                List.of(new Injection.Impaired(impairment, 100, new TreeSet<>(Set.of(FORTH)))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"command", "docker-java"})
    void helpersChangeRunningContainersAndLeaveNothing(String engine) throws IOException {
        try (GenericContainer<?> first = follower();
                GenericContainer<?> second = follower()) {
            try (ContainerFaults faults = faults(engine)) {
                assertThat(faults.enableClocks()).isEmpty();
                faults.started(N1, first.getContainerId());
                faults.started(N2, second.getContainerId());

                faults.impair(strongest(Impairment.LOSSY));
                assertThat(faults.arrivals(Set.of(FORTH), 1_000).get(FORTH)).isBetween(450, 750);
                faults.impair(strongest(Impairment.SLOW));
                assertThat(faults.reaches(FORTH, Duration.ofMillis(150))).isFalse();
                assertThat(faults.reaches(FORTH, Duration.ofSeconds(30))).isTrue();
                faults.cut(Set.of(FORTH));
                assertThat(faults.arrivals(Set.of(FORTH, FORTH.reverse()), 60))
                        .isEqualTo(Map.of(FORTH, 0, FORTH.reverse(), 60));

                faults.clocks().set(N1, -Duration.ofHours(2).toNanos(), 1);
                assertThat(hoursAhead(first)).isEqualTo(-2);
                assertThat(hoursAhead(second)).isZero();
            }
            assertThat(hoursAhead(first)).isZero();
            String label = "label=" + OwnerLabels.DIRECTORY + "=" + directory;
            assertThat(execute("docker", "ps", "-aq", "--filter", label)).isEmpty();
            assertThat(ChaosNode.of(first, PORT).reaches(ChaosNode.of(second, PORT))).isTrue();
        }
    }

    @Test
    void aTestCanCutALinkBetweenItsContainers() throws IOException {
        try (GenericContainer<?> first = follower();
                GenericContainer<?> second = follower()) {
            ChaosNode sender = ChaosNode.of(first, PORT);
            ChaosNode receiver = ChaosNode.of(second, PORT);
            receiver.cutFrom(sender);
            assertThat(sender.reaches(receiver)).isFalse();
            receiver.openTo(sender);
            assertThat(sender.reaches(receiver)).isTrue();
        }
    }

    @Test
    void namespacesThatAContainerOnlySharesAreLeftAlone() throws IOException {
        try (GenericContainer<?> owner = follower();
                GenericContainer<?> other = follower();
                ContainerFaults faults = faults("command")) {
            String shared = "container:" + owner.getContainerId();
            String guest =
                    execute(
                            "docker",
                            "run",
                            "-d",
                            "--pid",
                            shared,
                            "--network",
                            shared,
                            IMAGE,
                            "/leases",
                            "-id=n2",
                            "-listen=:8001",
                            "-nodes=127.0.0.1:1,127.0.0.1:2");
            try {
                assertThat(faults.enableClocks()).isEmpty();
                faults.started(N1, guest);
                faults.started(N2, other.getContainerId());
                faults.clocks().set(N1, Duration.ofHours(1).toNanos(), 1);
                assertThat(hoursAhead(owner)).isZero();
                assertThatThrownBy(() -> faults.cut(Set.of(FORTH)))
                        .isInstanceOf(ClusterException.class)
                        .hasMessageContaining("it shares the network of container:");
            } finally {
                execute("docker", "rm", "-f", guest);
            }
        }
    }
}
