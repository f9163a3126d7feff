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
import org.junit.jupiter.api.Test;

/// A peer that is killed behind a partition, in the middle of the HTTP/2 handshake, leaves a connection on which nothing ever comes.
final class HalfOpenConnectionTest {
    @Test
    void shortCallsOneAfterTheOtherGetANewConnection() throws Exception {
        List<SocketChannel> accepted = new ArrayList<>();
        try (ServerSocketChannel silent = ServerSocketChannel.open()) {
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            silent.configureBlocking(false);
            int port = silent.socket().getLocalPort();
            try (PeerLink link =
                    new PeerLink(new NodeId("n1"), new NodeId("n2"), "127.0.0.1", port, null)) {
                for (int pings = 0; pings < 100 && accepted.size() < 2; pings++) {
                    CompletableFuture<Boolean> answered = new CompletableFuture<>();
                    link.ping("token", Duration.ofMillis(300), answered::complete);
                    assertThat(answered.get()).isFalse();
                    SocketChannel connection = silent.accept();
                    if (connection != null) {
                        accepted.add(connection);
                    }
                }
            }
        } finally {
            for (SocketChannel connection : accepted) {
                connection.close();
            }
        }
        assertThat(accepted).hasSize(2);
    }
}
