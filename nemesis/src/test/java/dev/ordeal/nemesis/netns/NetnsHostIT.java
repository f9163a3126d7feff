package dev.ordeal.nemesis.netns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell.Job;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that only run a shell, without a protocol.
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NetnsHostIT {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Link LINK = new Link(N1, N2);
    private static final int PACKETS = 60;

    /// The time after which all nodes run, on most machines.
    private static final long MAX_LIFE_NANOS = 4_000_000_000L;

    private static final LinkTrouble NOTHING = LinkTrouble.of(List.of());

    private NetnsHost host;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path shared) {
        NetnsCluster.whyNot().ifPresent(Assumptions::abort);
        folder = shared;
        host = new NetnsHost(new ClusterSpec(2, folder, new Shell()));
        host.prepare();
        host.prepare(N1);
        host.prepare(N2);
        host.start(N1);
        host.start(N2);
    }

    @AfterAll
    void close() {
        if (host != null) {
            host.close();
            assertThat(host.life(N1)).isEqualTo(Life.DEAD);
        }
    }

    @Test
    void aMachineIsKnownByItsNameAtItsOwnAddress() throws Exception {
        Path said = folder.resolve("n2").resolve("node.log");
        await(() -> Files.exists(said) && read(said).contains("10.0.0."));
        assertThat(read(said)).startsWith("n2 10.0.0.2");
        assertThat(host.inside(N1).peers(TestedSystem.CLIENT, "%s=%s", ","))
                .isEqualTo("n1=10.0.0.1:4711,n2=10.0.0.2:4711");
    }

    /// `timeout` signals the group of this tool.
    @Test
    void noProcessOfANodeIsInTheGroupOfThisTool() throws IOException {
        String own = group(ProcessHandle.current());
        List<ProcessHandle> entered =
                ProcessHandle.current()
                        .descendants()
                        .filter(each -> each.info().commandLine().orElse("").contains(".uts"))
                        .toList();
        assertThat(entered).isNotEmpty();
        for (ProcessHandle each : entered) {
            assertThat(group(each)).isNotEqualTo(own);
        }
    }

    private static String group(ProcessHandle process) throws IOException {
        String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[2];
    }

    @Test
    void aCutLinkCarriesNothingAndTheOneBackEverything() {
        host.cut(Set.of(LINK));
        assertThat(arrivals()).isEqualTo(Map.of(LINK, 0, LINK.reverse(), PACKETS));
        assertThat(host.reaches(LINK, Duration.ofSeconds(1))).isFalse();
        host.cut(Set.of());
        assertThat(arrivals()).isEqualTo(Map.of(LINK, PACKETS, LINK.reverse(), PACKETS));
        assertThat(host.reaches(LINK, Duration.ofSeconds(1))).isTrue();
    }

    private String execute(NodeId node, String script) throws IOException {
        var job = new Job(List.of("bash", "-c", script), Map.of(), folder);
        return host.shell(node).run(job, Duration.ofSeconds(30)).output();
    }

    @Test
    void aMachineHasNoAddressThatACutWouldMiss() throws IOException {
        assertThat(execute(N1, "ip -o address show eth0").lines())
                .singleElement()
                .asString()
                .contains("10.0.0.1");
    }

    @Test
    void theNodesTrafficIsCountedOnACutLinkAndProbesAreNot() throws IOException {
        Map<Link, Long> expected = new HashMap<>(host.traffic().orElseThrow());
        assertThat(arrivals()).containsEntry(LINK, PACKETS);
        assertThat(host.reaches(LINK, Duration.ofSeconds(20))).isTrue();
        assertThat(host.traffic()).contains(expected);

        host.cut(Set.of(LINK));
        assertThat(execute(N1, "echo > /dev/udp/10.0.0.2/4711")).isEmpty();
        host.cut(Set.of());
        expected.merge(LINK, 1L, Long::sum);
        assertThat(host.traffic()).contains(expected);
    }

    private void impair(Map<Link, Long> late, Map<Link, Double> lost, Map<Link, Long> most) {
        host.impair(new LinkTrouble(late, lost, Set.of(), most, 0, Map.of(), Set.of()));
    }

    @Test
    void aLossyLinkCarriesAPart() {
        impair(Map.of(), Map.of(LINK, 0.4), Map.of());
        assertThat(arrivals().get(LINK)).isBetween(1, PACKETS - 1);
        host.impair(NOTHING);
        assertThat(arrivals().get(LINK)).isEqualTo(PACKETS);
    }

    @Test
    void aThrottledLinkCarriesLittleAtOnce() {
        impair(Map.of(), Map.of(), Map.of(LINK, 1_000L));
        Map<Link, Integer> arrived = arrivals();
        assertThat(arrived.get(LINK)).isBetween(1, PACKETS - 1);
        assertThat(arrived.get(LINK.reverse())).isEqualTo(PACKETS);
        host.impair(NOTHING);
        assertThat(arrivals().get(LINK)).isEqualTo(PACKETS);
    }

    @Test
    void aSlowLinkCarriesEverythingLate() {
        long delay = Duration.ofMillis(200).toNanos();
        impair(Map.of(LINK, delay), Map.of(), Map.of());
        long began = System.nanoTime();
        assertThat(host.reaches(LINK, Duration.ofSeconds(20))).isTrue();
        assertThat(System.nanoTime() - began).isGreaterThan(delay);
        assertThat(arrivals()).isEqualTo(Map.of(LINK, PACKETS, LINK.reverse(), PACKETS));
        host.impair(NOTHING);
        assertThat(arrivals()).isEqualTo(Map.of(LINK, PACKETS, LINK.reverse(), PACKETS));
    }

    @Test
    void aNodeThatJoinsIsCutOffIfItIsToBe() {
        Link joined = new Link(N3, N1);
        host.cut(Set.of(joined));
        host.prepare(N3);
        assertThat(host.arrivals(Set.of(joined, joined.reverse()), 1))
                .isEqualTo(Optional.of(Map.of(joined, 0, joined.reverse(), 1)));
        host.cut(Set.of());
    }

    /// Until then a client is refused, as by every machine without a listener.
    @Test
    void aDoorIsClosedWhileNobodyListensBehindIt() {
        assertThat(host.outside(N1).accepts(TestedSystem.CLIENT, Duration.ofSeconds(1))).isFalse();
    }

    @Test
    void aNodeStopsGoesOnAndDies() {
        host.pause(N2);
        assertThat(host.life(N2)).isEqualTo(Life.PAUSED);
        host.resume(N2);
        assertThat(host.life(N2)).isEqualTo(Life.RUNNING);
        host.kill(N2);
        assertThat(host.life(N2)).isEqualTo(Life.DEAD);
        assertThat(host.exit(N2))
                .isEqualTo("exit code 137 (SIGKILL, as when the machine has no memory left)");
        host.start(N2);
        assertThat(host.life(N2)).isEqualTo(Life.RUNNING);
    }

    /// Kills the tool at any moment: while it makes the network, starts nodes or injects faults. The kernel cleans up.
    @Test
    @Timeout(600)
    void aToolThatIsKilledAtAnyInstantLeavesNothing() throws Exception {
        String own = network(ProcessHandle.current()).orElseThrow();
        int kills = Boolean.getBoolean("ordeal.nightly") ? 20 : 3;
        SplittableRandom moments = new SplittableRandom(1);
        for (int kill = 1; kill <= kills; kill++) {
            Path directory = folder.resolve("killed-" + kill);
            Process tool = tool(directory);
            long end = System.nanoTime() + moments.nextLong(MAX_LIFE_NANOS);
            Set<String> networks = new TreeSet<>();
            while (System.nanoTime() < end) {
                tool.descendants().forEach(it -> network(it).ifPresent(networks::add));
                Thread.sleep(20);
            }
            networks.remove(own);
            tool.destroyForcibly().waitFor();
            await(() ->
                    ProcessHandle.allProcesses()
                            .noneMatch(it ->
                                    network(it).filter(networks::contains).isPresent()
                                            || commandLine(it).contains(directory.toString())));
            assertThat(Path.of("/dev/shm/relay")).doesNotExist();
        }
    }

    private static Process tool(Path directory) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Tool.class.getName(),
                        directory.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /// Kills and starts nodes in an endless loop.
    static final class Tool {
        private Tool() {}

        public static void main(String[] args) {
            NetnsHost host = new NetnsHost(new ClusterSpec(3, Path.of(args[0]), new Shell()));
            host.prepare();
            List.of(N1, N2, N3).forEach(host::prepare);
            host.start(N1);
            host.start(N2);
            host.pause(N1);
            while (true) {
                host.start(N3);
                host.cut(Set.of(LINK));
                host.kill(N3);
                host.cut(Set.of());
            }
        }
    }

    /// The network namespace of a process, if it runs.
    private static Optional<String> network(ProcessHandle process) {
        try {
            Path link = Path.of("/proc/" + process.pid() + "/ns/net");
            return Optional.of(Files.readSymbolicLink(link).toString());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
        } catch (IOException e) {
            return "";
        }
    }

    private Map<Link, Integer> arrivals() {
        return host.arrivals(Set.of(LINK, LINK.reverse()), PACKETS).orElseThrow();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(10);
        }
    }

    private static final class Shell implements TestedSystem {
        @Override
        public String name() {
            return "shell";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(CLIENT, 4711));
        }

        @Override
        public Launch launch(Placement placement) {
            return Launch.of(
                    "sh", "-c", "echo $(hostname) $(hostname -i); while :; do sleep 1; done");
        }

        @Override
        public Client open(Placement placement, long process) {
            throw new IllegalStateException("nobody listens");
        }

        @Override
        public Claims claims() {
            return Claims.linearizable("register");
        }
    }
}
