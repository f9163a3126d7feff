package dev.ordeal.lab.raft;

import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AdminPortTest {
    @Test
    void aNodeWhoseTokenIsZerosDoesNotAnswerYet(@TempDir Path data) throws IOException {
        Path token = Files.write(data.resolve("admin-token"), new byte[44]);
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            AdminPort port = new AdminPort(new Address("127.0.0.1", node.getLocalPort()), token);

            assertThatIOException()
                    .isThrownBy(() -> port.answersOk(Duration.ofSeconds(1)))
                    .withMessageContaining("token");
        }
    }
}
