package dev.ordeal.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.netns.NetnsCluster;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.systems.RunPassword;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Starts each built-in system on its default cluster, and each example that runs as plain processes, and looks at it as another user of the machine.
/// The other examples have named services, which run only in networks of their own.
final class ListenersIT {
    private static final Path EXAMPLES = Path.of(System.getProperty("ordeal.home"), "examples");
    private static final String LOOPBACK = "(127\\.[\\d.]+|\\[::1]|\\[::ffff:127\\.[\\d.]+]):\\d+";

    /// A command that logs in at `$1:$2` without the password.
    private record Login(String command, String refusal) {}

    private static final Login POSTGRES =
            new Login("psql -w -h $1 -p $2 -U postgres -c 'select 1'", "no password supplied");
    private static final Login MARIADB =
            new Login(
                    // A handshake response of protocol 4.1 for root, with an empty password.
                    "exec 3<> /dev/tcp/$1/$2; printf '\\46\\0\\0\\1\\0\\202\\0\\0\\0\\0\\0\\1\\41%b' \"$(printf '\\\\0%.0s' {1..23})\"'root\\0\\0' >&3; timeout 5 cat <&3 | tr -cd ' -~'",
                    "Access denied for user 'root'");
    private static final Map<String, Login> LOGINS =
            Map.of(
                    "postgres", POSTGRES,
                    "postgres-standby", POSTGRES,
                    "mariadb", MARIADB,
                    "galera", MARIADB,
                    "redis",
                            new Login(
                                    "exec 3<> /dev/tcp/$1/$2; echo PING >&3; head -n 1 <&3",
                                    "NOAUTH"),
                    "postgres-failover",
                            new Login(
                                    "psql -w -h $1 -p $2 -U postgres -c \"select pg_read_file('PG_VERSION')\"",
                                    "permission denied"));

    @TempDir private Path folder;

    static Stream<String> systems() {
        return Stream.concat(
                ServiceLoader.load(TestedSystem.class).stream().map(found -> found.get().name()),
                Stream.of("etcd", "java-store", "postgres-failover")
                        .map(name -> EXAMPLES.resolve(name).resolve("ordeal.yaml").toString()));
    }

    @ParameterizedTest
    @MethodSource("systems")
    @Timeout(300)
    void anotherUserFindsOnlyLoopbackPortsAndNoWayIn(String name) throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can be another user");
        TestedSystem system = Systems.named(name).orElseThrow();
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        EventLoop loop = new EventLoop();
        ClusterSpec spec =
                new ClusterSpec(
                                system.usualNodes(),
                                RunDirectory.create(
                                                folder, LocalDateTime.of(2027, 1, 1, 0, 0), "run")
                                        .nodes(),
                                system)
                        .withStartTimeout(Duration.ofMinutes(3));
        Set<String> unprotected = RunPreferences.of(system).unprotectedPorts();
        try (LiveCluster cluster =
                unprotected.isEmpty()
                        ? ProcessCluster.create(spec, loop)
                        : NetnsCluster.create(spec, loop)) {
            loop.runUntil(cluster.start());

            for (String port : unprotected) {
                Address published = cluster.placement(spec.ids().getFirst()).address(port);
                assertThat(
                                runAsAnotherUser(
                                        "exec 3<> /dev/tcp/$1/$2",
                                        published.host(),
                                        Integer.toString(published.port())))
                        .contains("Connection refused");
            }

            assertThat(findListeners()).isNotEmpty().allMatch(address -> address.matches(LOOPBACK));
            assertThat(
                            runAsAnotherUser(
                                    "cat /proc/[0-9]*/cmdline; find . -type f -size -1000k -exec cat {} +"))
                    .doesNotContain(RunPassword.get());
            Login login = LOGINS.get(system.name());
            if (login != null) {
                for (NodeId node : spec.ids()) {
                    Address server = cluster.placement(node).address(TestedSystem.CLIENT);
                    assertThat(
                                    runAsAnotherUser(
                                            login.command,
                                            server.host(),
                                            Integer.toString(server.port())))
                            .contains(login.refusal);
                }
            }
        }
    }

    /// Returns the TCP and UDP addresses at which this process and its descendants listen.
    private List<String> findListeners() throws IOException {
        String descriptors =
                Stream.concat(
                                Stream.of(ProcessHandle.current()),
                                ProcessHandle.current().descendants())
                        .map(process -> "/proc/" + process.pid() + "/fd")
                        .collect(Collectors.joining(" "));
        String open =
                Commands.run(List.of("sh", "-c", "ls -l " + descriptors + " || true"), folder);
        return runAsAnotherUser("ss -Hltune")
                .lines()
                .filter(line ->
                        open.contains(
                                "socket:[" + line.replaceFirst(".* ino:(\\d+).*", "$1") + "]"))
                .map(line -> line.split(" +", -1)[4])
                .toList();
    }

    /// Returns what a script prints, whatever its exit code is.
    private String runAsAnotherUser(String script, String... arguments) throws IOException {
        Stream<String> shell =
                Stream.of(
                        "setpriv",
                        "--reuid=12345",
                        "--regid=12345",
                        "--clear-groups",
                        "env",
                        "HOME=/",
                        "bash",
                        "-c",
                        script + "; true",
                        "bash");
        Process process =
                new ProcessBuilder(Stream.concat(shell, Stream.of(arguments)).toList())
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }
}
