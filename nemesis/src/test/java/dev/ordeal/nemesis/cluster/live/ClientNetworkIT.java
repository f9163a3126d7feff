package dev.ordeal.nemesis.cluster.live;

import static dev.ordeal.testing.Installed.assumePrograms;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A server on the loopback stands for the port 8000 of the node n1. The node's address is on the loopback too, so that a connection
/// which is not redirected does not leave this machine.
@Tag("landing")
final class ClientNetworkIT {
    private static final String NODE_IP = "127.77.0.1";

    @TempDir Path nodes;
    private ServerSocket server;
    private ClientNetwork network;

    private record Unused() implements TestedSystem {
        @Override
        public String name() {
            return "unused";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(CLIENT, 8000));
        }

        @Override
        public Launch launch(Placement node) {
            return Launch.of("true");
        }

        @Override
        public Client open(Placement node, long process) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void startServer() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(this::greetClients);
        network = new ClientNetwork(new ClusterSpec(1, nodes, new Unused()));
        network.addNode(NODE_IP, List.of("n1", "db"), Map.of(local(), new Address(NODE_IP, 8000)));
    }

    private Address local() {
        return new Address("127.0.0.1", server.getLocalPort());
    }

    private void greetClients() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.getOutputStream().write("here\n".getBytes(UTF_8));
            } catch (IOException closed) {
                return;
            }
        }
    }

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    private Shell.Job redirect(String... command) {
        assumePrograms(command[0]);
        Shell.Job job = network.adapt(new Shell.Job(List.of(command), Map.of(), nodes));
        assumeTrue(
                job.command().size() > command.length,
                "connections cannot be redirected here: allow user namespaces");
        return job;
    }

    private Shell.Exit runClient(String... command) throws IOException {
        return LocalShell.PLAIN.run(redirect(command), Duration.ofMinutes(1));
    }

    @Test
    void aProgramReachesANodeByItsAddressAndNamesAndKeepsAllElse() throws IOException {
        String script =
                "for to in %s/8000 n1/8000 db/8000 localhost/%s; do cat < /dev/tcp/$to; done; exit 7"
                        .formatted(NODE_IP, server.getLocalPort());

        assertThat(runClient("bash", "-c", script))
                .isEqualTo(new Shell.Exit(7, "here\n".repeat(4), ""));
    }

    /// `{id}:{client}` gives such an address, and so does a list of names with one `{client}` for all.
    @Test
    void aNameWithAPortOfTheLoopbackLeadsToTheNodeOfThatName() throws IOException {
        try (ServerSocket second = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Address door = new Address("127.0.0.1", second.getLocalPort());
            network.addNode(
                    "127.77.0.2", List.of("n2"), Map.of(door, new Address("127.77.0.2", 8000)));
            String script =
                    "for port in %s %s; do read -t 30 line < /dev/tcp/n1/$port; echo $line; done"
                            .formatted(server.getLocalPort(), door.port());

            assertThat(runClient("bash", "-c", script))
                    .isEqualTo(new Shell.Exit(0, "here\nhere\n", ""));
        }
    }

    /// The watchdog of a killed Ordeal knows only the helper.
    @Test
    void theProgramEndsWhenItsHelperIsKilled() throws Exception {
        Shell.Job job = redirect("bash", "-c", "echo $$; exec sleep 600");
        Process helper = new ProcessBuilder(job.command()).start();
        long pid = Long.parseLong(helper.inputReader(UTF_8).readLine());
        ProcessHandle program = ProcessHandle.of(pid).orElseThrow();
        try {
            helper.destroyForcibly();

            assertThat(program.onExit()).succeedsWithin(Duration.ofMinutes(1));
        } finally {
            program.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    http_proxy  | no_proxy | localhost | localhost,127.77.0.1,n1,db
                    HTTPS_PROXY | NO_PROXY | .example  | .example,127.77.0.1,n1,db
                    all_proxy   | EDITOR   | vi        | 127.77.0.1,n1,db
                    http_proxy  | no_proxy | *         | *
                    HOMEPAGE    | EDITOR   | vi        |
                    """)
    void aProxyOfTheUserIsNotAskedForANode(
            String proxy, String other, String value, String exemptHosts) {
        Map<String, String> variables = Map.of(proxy, "http://127.0.0.1:3128", other, value);

        Shell.Job job = network.adapt(new Shell.Job(List.of("true"), variables, nodes));

        assertThat(job.environment().get("no_proxy")).isEqualTo(exemptHosts);
        assertThat(job.environment().get("NO_PROXY")).isEqualTo(exemptHosts);
    }

    /// Java connects through an IPv6 socket, and here from a thread that is not the first.
    @Test
    void aJvmReachesANode() throws IOException {
        Path source =
                Files.writeString(
                        nodes.resolve("Ask.java"),
                        "void main() throws Exception { new Socket(\"n1\", 8000).getInputStream().transferTo(System.out); }");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        assertThat(runClient(java, "-XX:TieredStopAtLevel=1", source.toString()).requireSuccess())
                .isEqualTo("here");
    }

    /// Another program of the user's network listens at the node's address.
    @Test
    void noOtherPortOfANodeIsDialedAndANodeThatIsDownRefuses() throws IOException {
        try (ServerSocket stranger = new ServerSocket(0, 10, InetAddress.getByName(NODE_IP))) {
            server.close();
            String script =
                    "for port in %s 8000; do : < /dev/tcp/n1/$port && echo connected; done"
                            .formatted(stranger.getLocalPort());

            Shell.Exit exit = runClient("bash", "-c", "LC_ALL=C; " + script);

            assertThat(exit.output()).isEmpty();
            assertThat(exit.errors()).contains("n1/8000: Connection refused");
        }
    }

    @Test
    void everyClientGetsTheMapping() throws IOException {
        Shell.Job job = network.adapt(new Shell.Job(List.of("true"), Map.of(), nodes));
        Placement placement =
                new Placement(
                        new NodeId("n1"),
                        new TreeSet<>(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        nodes.resolve("n1"),
                        null,
                        false,
                        false);

        assertThat(Path.of(job.environment().getOrDefault("ORDEAL_ADDRESSES", "")))
                .hasContent(
                        "%1$s:8000 %2$s\ndb:8000 %2$s\nn1:8000 %2$s".formatted(NODE_IP, local()));
        assertThat(placement.findReachable(new Address("n1", 8000))).isEqualTo(local());
        assertThat(placement.findReachable(new Address("n1", 80))).isEqualTo(new Address("n1", 80));
    }
}
