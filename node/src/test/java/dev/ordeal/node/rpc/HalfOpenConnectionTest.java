package dev.ordeal.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.node.raft.NodeId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A peer that is killed behind a partition, in the middle of the HTTP/2 handshake, leaves a connection on which nothing ever comes.
final class HalfOpenConnectionTest {
    /// After a connection that failed, gRPC lets calls fail at once. Otherwise they time out.
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shortCallsOneAfterTheOtherGetANewConnection(int failedBefore) throws Exception {
        List<SocketChannel> accepted = new ArrayList<>();
        try (ServerSocketChannel silent = ServerSocketChannel.open()) {
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            silent.configureBlocking(false);
            int port = silent.socket().getLocalPort();
            try (PeerLink link =
                    new PeerLink(new NodeId("n1"), new NodeId("n2"), "127.0.0.1", port, null)) {
                long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
                while (accepted.size() < failedBefore + 2 && System.nanoTime() < deadline) {
                    CompletableFuture<Boolean> answered = new CompletableFuture<>();
                    link.ping("token", Duration.ofMillis(300), answered::complete);
                    assertThat(answered.get()).isFalse();
                    SocketChannel connection = silent.accept();
                    if (connection != null) {
                        accepted.add(connection);
                        if (accepted.size() <= failedBefore) {
                            connection.close();
                        }
                    }
                }
            }
        } finally {
            for (SocketChannel connection : accepted) {
                connection.close();
            }
        }
        assertThat(accepted).hasSize(failedBefore + 2);
    }
}
