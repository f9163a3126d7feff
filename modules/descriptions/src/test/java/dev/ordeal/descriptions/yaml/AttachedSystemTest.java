package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Attached.State;
import dev.ordeal.nemesis.system.Systems;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AttachedSystemTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    /// Nothing listens at this port.
    private static final int CLOSED = 1;

    @TempDir private Path folder;

    private AttachedSystem system(int port, String verbs) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("ordeal.yaml"),
                        """
                        name: running
                        ports: {client: 8000}
                        attach:
                          nodes:
                            n1: {client: "127.0.0.1:%s"}
                            n2: {client: "127.0.0.1:%s"}
                          %s
                        client: [cat]
                        claims: {register: linearizable}
                        """
                                .formatted(port, CLOSED, verbs));
        return (AttachedSystem) Systems.named(file.toString()).orElseThrow();
    }

    @Test
    void aNodeThatIsDownBeforeTheRunIsFoundByItsPort() throws IOException {
        try (ServerSocket n1 = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            AttachedSystem system = system(n1.getLocalPort(), "");
            system.findDown(Duration.ZERO);
            assertThat(system.state(N1)).isEqualTo(State.RUNNING);
            assertThat(system.state(N2)).isEqualTo(State.DOWN);
        }
    }

    @Test
    void aLogShowsWhetherItsLastLineIsComplete() throws IOException {
        AttachedSystem system = system(CLOSED, "log: [cat, \"%s/{id}\"]".formatted(folder));
        for (String log : List.of("x=1\nx=", "x=1\nx=2\n")) {
            Files.writeString(folder.resolve("n1"), log);
            assertThat(system.log(N1)).isEqualTo(log);
        }
    }

    /// Like `pgrep`. Before it has found the node, the command may be wrong.
    @Test
    void aNodeIsDownIfTheCommandNoLongerFindsIt() throws IOException {
        AttachedSystem system = system(CLOSED, "state: [cat, \"%s/{id}\"]".formatted(folder));
        Path n1 = Files.writeString(folder.resolve("n1"), "7\n12\n");
        assertThat(system.state(N1)).isEqualTo(State.RUNNING);
        assertThat(system.startedAt(N1)).isEqualTo("7");
        Files.delete(n1);
        assertThat(system.state(N1)).isEqualTo(State.DOWN);
        assertThat(system.exit(N1)).isEqualTo("its state is \"down\"");
        assertThatThrownBy(() -> system.state(N2)).hasMessageContaining("n2");
    }

    /// Like `kill -0`, which also finds a stopped process, and a dead one until its parent has noticed.
    @Test
    void aCommandThatOnlyFindsTheProcessIsEnough() throws IOException {
        AttachedSystem system =
                system(
                        CLOSED,
                        """
                        state: [cat, "%s/n1"]
                          kill: ["true"]
                          pause: ["true"]
                          resume: ["true"]\
                        """
                                .formatted(folder));
        Path state = Files.writeString(folder.resolve("n1"), "running 7");
        assertThat(system.state(N1)).isEqualTo(State.RUNNING);
        system.pause(N1);
        assertThat(system.state(N1)).isEqualTo(State.PAUSED);
        system.resume(N1);
        assertThat(system.state(N1)).isEqualTo(State.RUNNING);
        system.kill(N1);
        assertThat(system.state(N1)).isEqualTo(State.DOWN);
        Files.writeString(state, "running 8");
        assertThat(system.state(N1)).isEqualTo(State.RUNNING);
    }
}
