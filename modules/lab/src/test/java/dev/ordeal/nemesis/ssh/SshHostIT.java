package dev.ordeal.nemesis.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.history.Incident;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.JavaServer;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.ClockError;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Nodes on [ThreeHosts], without a load. After each test the hosts must be as they were.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("root")
final class SshHostIT {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final String SECRET = "kept-out-of-command-lines";
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /// Sends back what it gets. It leaves a daemon and a temporary file, as real servers do.
    private static final String ECHO =
            """
            #!/usr/bin/perl
            use IO::Socket::INET;
            system "setsid -f sleep 999; touch /tmp/scratch /dev/shm/scratch; echo started >> data/starts";
            $listener = IO::Socket::INET->new(LocalAddr => shift, Listen => 99, ReuseAddr => 1) or die;
            $SIG{CHLD} = 'IGNORE';
            print STDERR "serving as user $<\n";
            while (1) {
                $client = $listener->accept or next;
                unless (fork) { print $client $bytes while sysread $client, $bytes, 65536; exit }
                close $client;
            }
            """;

    private static final Shell.Job READ_CAPABILITIES =
            new Shell.Job(List.of("grep", "CapBnd", "/proc/self/status"), Map.of(), Path.of("/"));

    private final EventLoop loop = new EventLoop();
    private ThreeHosts hosts;
    private Path program;

    /// Its port is that of another service on each host.
    private record Echo(Path program, UnaryOperator<Launch> change) implements TestedSystem {
        @Override
        public String name() {
            return "echo";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(CLIENT, 2379));
        }

        @Override
        public Launch launch(Placement node) {
            return change.apply(
                    Launch.of("" + program, "" + node.listen(CLIENT))
                            .bring(program)
                            .env("TOKEN", SECRET));
        }

        @Override
        public Client open(Placement node, long process) {
            return (operation, timeout) -> new Completion.Failed("nobody asks");
        }
    }

    @BeforeAll
    void startHosts(@TempDir Path folder) throws IOException {
        hosts = new ThreeHosts(folder.resolve("hosts"));
        program = Files.writeString(folder.resolve("echo.pl"), ECHO);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        System.setProperty(SshConnection.COMMAND_PROPERTY, hosts.sshCommand());
    }

    @AfterEach
    void requireCleanHosts() {
        hosts.awaitUntouched();
    }

    @AfterAll
    void stopHosts() throws IOException {
        System.clearProperty(SshConnection.COMMAND_PROPERTY);
        System.clearProperty(SshTarget.PROPERTY);
        hosts.close();
    }

    private ClusterSpec specify(int nodes, Path directory) {
        return new ClusterSpec(nodes, directory, new Echo(program, launch -> launch));
    }

    private LiveCluster start(String targets, ClusterSpec spec) {
        System.setProperty(SshTarget.PROPERTY, targets);
        LiveCluster cluster = SshCluster.create(spec, loop);
        try {
            loop.runUntil(cluster.start());
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void requireProbe(LiveCluster cluster, Injection injection, boolean isInForce) {
        ProbeResult probe = loop.runUntil(cluster.probe(injection, isInForce));
        assertThat(probe.asExpected()).as("%s: %s", injection, probe.evidence()).isTrue();
    }

    private void strikeAndHeal(LiveCluster cluster, Injection injection) {
        loop.runUntil(cluster.strike(injection));
        requireProbe(cluster, injection, true);
        loop.runUntil(cluster.heal(injection));
        requireProbe(cluster, injection, false);
    }

    private static Injection isolateN2() {
        return new Injection.Cut(
                Set.of(new Link(N1, N2), new Link(N2, N1), new Link(N3, N2), new Link(N2, N3)));
    }

    private static String runAt(LiveCluster cluster, NodeId node, String script)
            throws IOException {
        Path directory = cluster.host().seenByCommands(node).directory();
        return cluster.host()
                .shell(node)
                .run(new Shell.Job(List.of("sh", "-c", script), Map.of(), directory), LIMIT)
                .requireSuccess();
    }

    @Test
    @Tag("landing")
    void faultsHitOnlyTheNodesAndNothingIsLeft(@TempDir Path directory) throws IOException {
        try (LiveCluster cluster = start(ThreeHosts.ALL, specify(3, directory).withClocks())) {
            strikeAndHeal(cluster, new Injection.Cut(Set.of(new Link(N2, N1))));
            strikeAndHeal(cluster, new Injection.Killed(Set.of(N2)));
            strikeAndHeal(cluster, new Injection.Paused(Set.of(N3)));
            strikeAndHeal(
                    cluster,
                    new Injection.ClockSkew(ClockError.JUMP, 100, new TreeSet<>(Set.of(N2))));
            assertThat(runAt(cluster, N2, "echo $(hostname) $TOKEN $(id -u) $(cat data/starts)"))
                    .isEqualTo("n2 " + SECRET + " 4711 started started");
            assertThat(hosts.run("ps -ww -e -o args")).contains("echo.pl").doesNotContain(SECRET);

            loop.runUntil(cluster.strike(isolateN2()));
            loop.runUntil(cluster.strike(new Injection.Paused(Set.of(N3))));
            assertThat(hosts.runOn("b", "bash -c 'cat < /dev/tcp/192.168.77.3/2379'"))
                    .isEqualTo("here");
        }
        hosts.requireUntouched();
        assertThat(directory.resolve("n1/node.log")).hasContent("serving as user 0");
        assertThat(directory.resolve("n2/data/starts")).hasContent("started\nstarted");
        assertThat(
                        Long.parseLong(
                                Files.readString(directory.resolve("n3/monotonic-ahead")).strip()))
                .isBetween(
                        Duration.ofDays(1).minusSeconds(5).toNanos(),
                        Duration.ofDays(1).plusSeconds(5).toNanos());
    }

    @Test
    void delayAndLossWorkAlsoBetweenNodesOfOneHost(@TempDir Path directory) {
        try (LiveCluster cluster = start("b,c", specify(3, directory))) {
            TreeSet<Link> links = new TreeSet<>(Set.of(new Link(N1, N2), new Link(N1, N3)));
            strikeAndHeal(cluster, new Injection.Impaired(Impairment.SLOW_LINK, 100, links));
            strikeAndHeal(cluster, new Injection.Impaired(Impairment.LOSSY, 100, links));
        }
    }

    @Test
    void twoRunsOnTheSameHostsDoNotFeelEachOthersFaults(@TempDir Path directory) {
        try (LiveCluster one = start(ThreeHosts.ALL, specify(3, directory.resolve("one")));
                LiveCluster other = start(ThreeHosts.ALL, specify(3, directory.resolve("other")))) {
            for (Injection injection :
                    List.of(
                            isolateN2(),
                            new Injection.Paused(Set.of(N1)),
                            new Injection.Killed(Set.of(N3)))) {
                loop.runUntil(one.strike(injection));
                requireProbe(one, injection, true);
                requireProbe(other, injection, false);
            }
        }
    }

    /// The data is larger than the window of a channel.
    @Test
    void aClientThatWaitsForAPausedNodeBlocksNoOtherAndLosesNoByte(@TempDir Path directory)
            throws Exception {
        byte[] sent = new byte[20 << 20];
        new Random(1).nextBytes(sent);
        Injection pause = new Injection.Paused(Set.of(N1));
        try (LiveCluster cluster = start("b", specify(2, directory));
                Socket client =
                        new Socket(
                                InetAddress.getLoopbackAddress(),
                                cluster.clientAddress(N1).port())) {
            loop.runUntil(cluster.strike(pause));
            FutureTask<byte[]> received = new FutureTask<>(client.getInputStream()::readAllBytes);
            FutureTask<Boolean> sending =
                    new FutureTask<>(() -> {
                        client.getOutputStream().write(sent);
                        client.shutdownOutput();
                        return true;
                    });
            List.of(received, sending).forEach(Thread::startVirtualThread);
            strikeAndHeal(cluster, new Injection.Killed(Set.of(N2)));
            loop.runUntil(cluster.heal(pause));

            assertThat(sending.get()).isTrue();
            assertThat(Arrays.mismatch(received.get(), sent)).isEqualTo(-1);
        }
    }

    @Test
    void faultsOfFilesFollowNoLinkOutOfTheRun(@TempDir Path directory) throws IOException {
        var unused = hosts.runOn("a", "echo mine > /run/own");
        try (LiveCluster cluster = start("a", specify(1, directory))) {
            unused = runAt(cluster, N1, "ln -s /run/own data/link; ln -s /run data/folder");
            loop.runUntil(cluster.strike(new Injection.Killed(Set.of(N1))));

            assertThat(cluster.host().dataFiles(N1)).isEqualTo(Map.of("starts", 8L));
            cluster.host().overwrite(N1, "starts", new byte[] {0, 1});
            assertThat(cluster.host().read(N1, "starts")).containsExactly(0, 1);
            for (String file : List.of("link", "folder/own")) {
                assertThatThrownBy(() -> cluster.host().overwrite(N1, file, new byte[0]))
                        .hasMessageContaining(file);
            }
            assertThat(cluster.host().wipe(N1)).isEqualTo(3);
        }
        assertThat(hosts.runOn("a", "cat /run/own")).isEqualTo("mine");
    }

    /// The node is root on `a`, and may use sudo on `b`. It tries each mount of the host: the root, a tmpfs, and a mounted file.
    @ParameterizedTest
    @Tag("landing")
    @CsvSource({"a, ''", "b, sudo -n"})
    void aNodeCannotChangeItsHost(String host, String sudo, @TempDir Path directory)
            throws IOException {
        String prepare =
                """
                mkdir '/run/a store' && mount -t tmpfs none '/run/a store' && echo precious | tee /run/table > '/run/a store/table'; \
                perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(Local => "/run/service", Listen => 9); fork and exit; sleep' > /dev/null 2>&1\
                """;
        String damage =
                """
                exec 2> /dev/null
                cat '/run/a store/table'
                rm -rf /run/table '/run/a store'/* && echo changed | tee /etc/ordeal-test > /home/ordeal-test && cat /etc/ordeal-test
                for file in /etc/passwd /proc/sys/vm/swappiness /proc/sysrq-trigger /sys/kernel/mm/transparent_hugepage/enabled \
                    /sys/fs/cgroup /tmp/ordeal-run/ordeal-helper; do
                  if [ -w $file ]; then echo $file is writable; fi
                done
                perl -MIO::Socket::UNIX -e 'print "the socket answers\n" if IO::Socket::UNIX->new("/run/service")'
                if mknod /tmp/null c 1 3 || mount -t tmpfs none /mnt || chmod 666 /dev/null; then echo privileged; fi
                find /dev -type b
                grep CapBnd /proc/self/status | cut -f 2
                """;
        var unused = hosts.runOn(host, prepare);
        try {
            try (LiveCluster cluster = start(host, specify(1, directory))) {
                unused = runAt(cluster, N1, "cat > /tmp/damage <<'END'\n" + damage + "END");
                assertThat(runAt(cluster, N1, sudo + " sh /tmp/damage").lines())
                        .containsExactly("precious", "changed", "00000000a00425fb");

                loop.runUntil(cluster.strike(new Injection.Killed(Set.of(N1))));
                assertThat(cluster.host().shellWhileDown(N1).run(READ_CAPABILITIES, LIMIT).output())
                        .contains("00000000a00425fb");
            }
            assertThat(hosts.runOn(host, "cat /run/table '/run/a store/table'; ls /etc /home"))
                    .startsWith("precious\nprecious")
                    .doesNotContain("ordeal-test");
        } finally {
            unused =
                    hosts.runOn(host, "pkill -f '^perl -MIO::Socket::UNIX'; umount '/run/a store'");
        }
    }

    @Test
    void theFilesOfALaunchFollowNoLinkOutOfTheRun(@TempDir Path directory) throws IOException {
        TestedSystem system = new Echo(program, launch -> launch.file("conf/own", "the node's"));
        var unused = hosts.runOn("a", "echo mine > /run/own");
        try (LiveCluster cluster = start("a", new ClusterSpec(1, directory, system))) {
            unused = runAt(cluster, N1, "rm -r conf && ln -s /run conf");
            strikeAndHeal(cluster, new Injection.Killed(Set.of(N1)));
        }
        assertThat(hosts.runOn("a", "cat /run/own")).isEqualTo("mine");
    }

    @Test
    void theInstallCommandFinishesAlthoughItsConnectionEnds() throws IOException {
        String install =
                "touch /run/begun; sleep 2; head -c 1000000 /dev/zero; touch /run/finished";
        try (Hosts connections = new Hosts((nanos, sentence) -> {}, note -> {})) {
            RemoteHost host = connections.connect(SshTarget.parseAll("a").getFirst());
            Shell.Job job = new Shell.Job(List.of("sh", "-c", install), Map.of(), Path.of("/"));
            assertThat(host.runInstallCommand(job, Duration.ofMillis(100)).code())
                    .isEqualTo(Shell.Exit.TIMED_OUT);
        }
        assertThat(hosts.runOn("a", "ls /run")).contains("begun", "finished");
    }

    @Test
    void aNodeHasTheVariablesOfTheLoginShell(@TempDir Path directory) throws IOException {
        String profile = "echo Hello; read -t 0 ignored; export PATH=/opt/store:$PATH LEVEL=high";
        var unused = hosts.runOn("c", "echo '%s' > /home/tester/.profile".formatted(profile));
        try (LiveCluster cluster = start("c", specify(1, directory))) {
            assertThat(runAt(cluster, N1, "echo $LEVEL $PATH")).startsWith("high /opt/store:");
        } finally {
            unused = hosts.runOn("c", "rm /home/tester/.profile");
        }
    }

    @Test
    void packetsHaveTheSizeThatThePathCarries(@TempDir Path directory) throws IOException {
        String echo =
                "exec 3<> /dev/tcp/n2/2379; head -c 50000 /dev/zero >&3; head -c 50000 <&3 | wc -c";
        var unused = hosts.run("ip link set to-b mtu 1100");
        try (LiveCluster cluster = start("a,b", specify(2, directory))) {
            assertThat(runAt(cluster, N1, "bash -c '%s'".formatted(echo))).isEqualTo("50000");
            assertThat(runAt(cluster, N1, "cat /sys/class/net/eth0/mtu")).isEqualTo("1040");
        } finally {
            unused = hosts.run("ip link set to-b mtu 1500");
        }
    }

    /// Ordeal's own partition and pause, which are in force meanwhile, are no incident.
    @Test
    void aNetworkThatDropsTheTunnelIsAnIncident(@TempDir Path directory) {
        String rule = "iptables-legacy %s INPUT -p udp -s 192.168.77.3 -j DROP";
        try {
            Incident incident =
                    awaitIncidentAfter(() -> hosts.runOn("a", rule.formatted("-I")), directory);

            assertThat(incident.kind()).isEqualTo(Incident.Kind.LINK_LOST);
            assertThat(incident.sentence()).startsWith("the network between the hosts a and c ");
        } finally {
            var _ = hosts.runOn("a", rule.formatted("-D"));
        }
    }

    /// The run may end before the network is back, and before it counts as lost.
    @Test
    void anInterruptionIsReportedWhileItLasts(@TempDir Path directory) {
        String rule = "iptables-legacy %s INPUT -p udp -s 192.168.77.2 -j DROP";
        try (LiveCluster cluster = start("a,b", specify(2, directory))) {
            CompletableFuture<Incident> first = new CompletableFuture<>();
            cluster.onIncident(first::complete);
            var _ = hosts.runOn("a", rule.formatted("-I"));

            Incident incident = loop.runUntil(first);

            assertThat(incident.kind()).isEqualTo(Incident.Kind.LINK_INTERRUPTED);
            assertThat(incident.sentence())
                    .isEqualTo("the network between the hosts a and b was interrupted");
        } finally {
            var _ = hosts.runOn("a", rule.formatted("-D"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "cat /dev/zero > big,                                is full",
        "mkdir many && cd many && seq 2000 | xargs touch,    has no inodes left"
    })
    void aFullDiskIsAnIncidentUnlessTheNodeHasFilledIt(
            String fill, String state, @TempDir Path directory) throws IOException {
        var unused = hosts.runOn("a", "mount -t tmpfs -o size=40m,nr_inodes=1500 none /mnt");
        try (LiveCluster cluster = start("a:/mnt", specify(1, directory))) {
            CompletableFuture<Incident> first = new CompletableFuture<>();
            cluster.onIncident(first::complete);

            unused = runAt(cluster, N1, "cd /var/lib; %s 2> /dev/null; true".formatted(fill));
            cluster.host().requireNotStoppedFromOutside(N1);
            unused = runAt(cluster, N1, "rm -rf /var/lib/big /var/lib/many");
            cluster.host().requireNotStoppedFromOutside(N1);
            long beganNanos = System.nanoTime();
            unused = hosts.runOn("a", "cd /mnt; %s 2> /dev/null; true".formatted(fill));

            Incident incident = loop.runUntil(first);
            assertThat(incident.sentence()).isEqualTo("the disk of /mnt on the host a " + state);
            assertThat(incident.toNanos()).isGreaterThan(beganNanos);
        } finally {
            unused = hosts.runOn("a", "umount -l /mnt");
        }
    }

    @Test
    void aCommandIsKilledAtItsLimitAndTestCommandsReachTheNodes(@TempDir Path directory)
            throws IOException {
        try (LiveCluster cluster = start("b,c", specify(2, directory))) {
            Shell clients = cluster.host().clientShell();
            String ask = "exec 3<> /dev/tcp/n2/2379; echo hello >&3; head -n 1 <&3";
            assertThat(
                            clients.run(
                                            new Shell.Job(
                                                    List.of("bash", "-c", ask),
                                                    Map.of(),
                                                    Path.of("/")),
                                            LIMIT)
                                    .requireSuccess())
                    .isEqualTo("hello");

            Shell.Job endless =
                    new Shell.Job(List.of("sh", "-c", "sleep 777; true"), Map.of(), Path.of("/"));
            assertThat(clients.run(endless, Duration.ofMillis(500)).code())
                    .isEqualTo(Shell.Exit.TIMED_OUT);
            assertThat(
                            ThreeHosts.await(
                                    LIMIT, () -> !hosts.run("ps -e -o args").contains("sleep 777")))
                    .isTrue();
        }
    }

    private Incident awaitIncidentAfter(Runnable failure, Path directory) {
        try (LiveCluster cluster = start(ThreeHosts.ALL, specify(3, directory))) {
            CompletableFuture<Incident> incident = new CompletableFuture<>();
            cluster.onIncident(reported -> {
                if (reported.kind().endsRun()) {
                    incident.complete(reported);
                }
            });
            cluster.onNodeFailure(
                    node -> incident.completeExceptionally(new AssertionError(node.sentence())));
            loop.runUntil(cluster.strike(isolateN2()));
            loop.runUntil(cluster.strike(new Injection.Paused(Set.of(N2))));
            failure.run();
            return loop.runUntil(incident);
        }
    }

    @Test
    void aHostCleansUpByItselfAfterItsConnectionFellSilent(@TempDir Path directory) {
        try {
            Incident incident =
                    awaitIncidentAfter(
                            () -> hosts.run("ip route add blackhole 192.168.77.2"), directory);

            assertThat(incident.kind()).isEqualTo(Incident.Kind.HOST_LOST);
            assertThat(incident.sentence())
                    .isEqualTo("the SSH connection to b was lost (nothing came from it for 10 s)");
            hosts.awaitUntouched();
            assertThat(System.nanoTime() - incident.fromNanos())
                    .isLessThan(Duration.ofSeconds(30).toNanos());
        } finally {
            var _ = hosts.run("ip route del blackhole 192.168.77.2");
        }
    }

    @Test
    void aKilledSessionIsAnIncident(@TempDir Path directory) {
        assertThat(
                        awaitIncidentAfter(
                                        () ->
                                                hosts.runOn(
                                                        "b", "kill -9 $(pgrep -u tester -x sshd)"),
                                        directory)
                                .kind())
                .isEqualTo(Incident.Kind.HOST_LOST);
    }

    @Test
    void aKilledHelperTakesTheNodesWithIt(@TempDir Path directory) {
        assertThat(
                        awaitIncidentAfter(
                                        () ->
                                                hosts.runOn(
                                                        "b",
                                                        "kill -9 $(pgrep -o -x ordeal-helper)"),
                                        directory)
                                .kind())
                .isEqualTo(Incident.Kind.HOST_LOST);
    }

    @Test
    void theNextRunDeletesWhatACrashOfTheHostLeft(@TempDir Path directory) {
        var _ =
                hosts.runOn(
                        "a",
                        "mkdir -p /var/tmp/ordeal-host-crashed/nodes; touch /var/tmp/ordeal-host-crashed/locked");
        start("a", specify(1, directory)).close();
        hosts.requireUntouched();
    }

    @Test
    void whatAHostLacksIsRefusedBeforeAnyNodeStarts(@TempDir Path directory) {
        assertThatThrownBy(() -> start("b,impostor", specify(2, directory)))
                .hasMessageStartingWith("the host impostor cannot be used: ")
                .hasMessageContaining("Host key verification failed");
        assertThatThrownBy(() -> start("b:/missing", specify(1, directory)))
                .hasMessageContaining("Name another directory");
        assertThatThrownBy(() -> start("a,b=192.168.77.254", specify(2, directory)))
                .hasMessageContaining("cannot exchange UDP datagrams");
        TestedSystem missing =
                new Echo(program, launch -> launch.companion("other", List.of("no-such-program")));
        assertThatThrownBy(() -> start("c", new ClusterSpec(1, directory, missing)))
                .hasMessageStartingWith("the host c has no program no-such-program: install it");
        assertThat(directory.resolve("n1/node.log")).doesNotExist();
    }

    @Test
    void theTrialSaysWhichHostHasNoSudo() {
        var unused =
                hosts.runOn(
                        "c",
                        "cp /etc/sudoers /run/kept; sed 's/NOPASSWD: //' /run/kept > /etc/sudoers");
        try {
            assertThat(HostTrial.examine(SshTarget.parseAll("b,c"), note -> {}))
                    .filteredOn(result -> !result.isMet())
                    .singleElement()
                    .satisfies(result ->
                            assertThat(result.words())
                                    .contains(
                                            "the host c",
                                            "a password is required",
                                            "sudo without a password"));
        } finally {
            unused = hosts.runOn("c", "cat /run/kept > /etc/sudoers");
        }
    }

    @Test
    void aHostWithoutJavaGetsThatOfThisMachine(@TempDir Path directory) {
        String home = System.getProperty("java.home");
        var unused = hosts.runOn("c", "mount -t tmpfs none " + home);
        try (LiveCluster cluster = start("c", new ClusterSpec(1, directory, new JavaServer()))) {
            strikeAndHeal(cluster, new Injection.Killed(Set.of(N1)));
        } finally {
            unused = hosts.runOn("c", "umount " + home);
        }
        assertThat(directory.resolve("n1/node.log")).content().contains(JavaServer.GREETING);
    }
}
