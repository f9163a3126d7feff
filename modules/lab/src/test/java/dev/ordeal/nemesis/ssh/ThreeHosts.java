package dev.ordeal.nemesis.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Command;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// The hosts `a`, `b` and `c`, with Debian's `sshd`, in namespaces of their own. `hosts.sh` describes them. It needs root or sudo.
final class ThreeHosts implements AutoCloseable {
    static final String ALL = "a,b,c";

    private static final String END = "end of command ";
    private static final List<String> AS_ROOT =
            System.getProperty("user.name").equals("root") ? List.of() : List.of("sudo", "-n");

    /// Prints what a run could leave on a host, or change there. The processes of the host's own services are left out.
    /// So is the `grep` of this command, which `ps` shows as `[grep]` while it is being executed.
    private static final String STATE =
            """
            ps -e -o args= | grep -Ev '^(ps |grep |[[]grep]|sh -c ps|sshd:|perl -MIO|sleep 3600|sh .*hosts.sh)'; find /tmp /var/tmp /dev/shm /home -mindepth 1; \
            ip -br link; ip rule; ip -4 route show table all; tc qdisc; iptables-legacy -S; iptables-nft -S 2>/dev/null; \
            grep -E 'ordeal-(host|run)| /tmp | /etc/hosts ' /proc/mounts; cat /proc/sys/net/ipv4/conf/*/rp_filter\
            """;

    final Path directory;
    private final Process process;
    private final BufferedReader output;
    private final Writer input;
    private final String stateAtStart;

    /// Starts the hosts, which cannot see this repository or the user's Maven repository.
    ThreeHosts(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        for (String key : List.of("client", "server", "other")) {
            ProcessBuilder keygen =
                    new ProcessBuilder(
                            "ssh-keygen",
                            "-q",
                            "-t",
                            "ed25519",
                            "-N",
                            "",
                            "-f",
                            "" + directory.resolve(key));
            assertThat(Command.run(keygen).succeeded()).isTrue();
        }
        Files.writeString(
                directory.resolve("known_hosts"),
                "192.168.77.* " + Files.readString(directory.resolve("server.pub")));
        Files.writeString(
                directory.resolve("other_hosts"),
                "192.168.77.* " + Files.readString(directory.resolve("other.pub")));
        Files.writeString(directory.resolve("config"), formatConfiguration());
        Path script = directory.resolve("hosts.sh");
        try (InputStream text =
                Objects.requireNonNull(ThreeHosts.class.getResourceAsStream("hosts.sh"))) {
            Files.copy(text, script);
        }
        List<String> command = new ArrayList<>(AS_ROOT);
        command.addAll(
                List.of("sh", "" + script, "" + directory, "" + Path.of("../..").toRealPath()));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        output = process.inputReader(UTF_8);
        input = process.outputWriter(UTF_8);
        var _ = run("true");
        stateAtStart = readState();
    }

    /// `impostor` is the host `a` for a user who knows another key for it.
    private String formatConfiguration() {
        return """
        Host a impostor
          HostName 192.168.77.1
          User root
        Host impostor
          UserKnownHostsFile %1$s/other_hosts
        Host b
          HostName 192.168.77.2
          RequestTTY yes
        Host c
          HostName 192.168.77.3
        Host *
          User tester
          IdentityFile %1$s/client
          IdentitiesOnly yes
          UserKnownHostsFile %1$s/known_hosts
          GlobalKnownHostsFile /dev/null
          StrictHostKeyChecking yes
        """
                .formatted(directory);
    }

    /// The `ssh` command that reaches the hosts. Nothing else on this machine does.
    String sshCommand() throws IOException {
        String enter =
                "nsenter --net --target "
                        + Files.readString(directory.resolve("switch.pid")).strip();
        String asUser =
                AS_ROOT.isEmpty()
                        ? enter
                        : "sudo -n " + enter + " --setuid $(id -u) --setgid $(id -g)";
        return asUser + " ssh -F " + directory.resolve("config");
    }

    /// Runs a line of `sh` on the switch between the hosts, requires it to succeed, and returns what it has printed.
    synchronized String run(String command) {
        try {
            input.write(command + "\n");
            input.flush();
            StringBuilder printed = new StringBuilder();
            for (String line = output.readLine(); ; line = output.readLine()) {
                assertThat(line).as("the hosts have ended: %s", printed).isNotNull();
                if (line.startsWith(END)) {
                    assertThat(line).as("%s: %s", command, printed).isEqualTo(END + 0);
                    return printed.toString().strip();
                }
                printed.append(line).append('\n');
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The same on one host, as root.
    String runOn(String host, String command) {
        return run("on %s sh -c '%s'".formatted(host, command.replace("'", "'\\''")));
    }

    private String readState() {
        return runOn("a", STATE) + runOn("b", STATE) + runOn("c", STATE);
    }

    /// Requires that the hosts have the processes, files, devices, routes, rules, queues and mounts that they had at first.
    void requireUntouched() {
        assertThat(readState()).isEqualTo(stateAtStart);
    }

    /// Waits until they have, but only as long as Ordeal promises.
    void awaitUntouched() {
        var _ = await(Duration.ofSeconds(30), () -> readState().equals(stateAtStart));
        requireUntouched();
    }

    /// Returns whether the condition has come true in time.
    static boolean await(Duration limit, BooleanSupplier condition) {
        long beganNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - beganNanos > limit.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(250_000_000);
        }
        return true;
    }

    /// Lets each host ask the service on the next one ten times a second, and note each failure.
    void startAskingServices() {
        String ask =
                """
                perl -MIO::Socket::INET -e 'open LOG, ">", "/run/asked"; select LOG; $| = 1; while (1) { \
                $peer = IO::Socket::INET->new(PeerAddr => "192.168.77.%s:2379", Timeout => 1); \
                print $peer && <$peer> || "failed\\n"; select undef, undef, undef, 0.1 }' > /dev/null 2>&1 &\
                """;
        var _ =
                runOn("a", ask.formatted(2))
                        + runOn("b", ask.formatted(3))
                        + runOn("c", ask.formatted(1));
    }

    void requireThatServicesAlwaysAnswered() {
        for (String host : ALL.split(",", -1)) {
            assertThat(runOn(host, "sort -u /run/asked"))
                    .as("the answers that %s got", host)
                    .isEqualTo("here");
        }
    }

    @Override
    public void close() throws IOException {
        input.close();
        process.onExit().join();
    }
}
