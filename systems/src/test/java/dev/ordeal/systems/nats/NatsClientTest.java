package dev.ordeal.systems.nats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

final class NatsClientTest {
    private final BlockingQueue<String> ids = new LinkedBlockingQueue<>();

    @Test
    void aMessageThatReachesTwoLeadersHasOneIdAndOneAnswer()
            throws IOException, InterruptedException {
        Duration timeout = Duration.ofSeconds(30);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> answerTwice(server));
            try (NatsClient client =
                    new NatsClient(
                            new Address("127.0.0.1", server.getLocalPort()), timeout, false, 3)) {
                Operation generate = new Operation(Operation.GENERATE, "ids", null);
                assertThat(client.invoke(generate, timeout)).isEqualTo(Completion.saw(1L));
                assertThat(client.invoke(generate, timeout)).isEqualTo(Completion.saw(2L));
                assertThat(List.of(ids.take(), ids.take())).doesNotHaveDuplicates();
            }
        }
    }

    /// As a leader and a deposed one do.
    private void answerTwice(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("PONG\r\n".getBytes(UTF_8));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            int published = 0;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.startsWith("Nats-Msg-Id: ")) {
                    ids.add(line);
                }
                if (line.startsWith("HPUB ")) {
                    String answer =
                            "MSG "
                                    + line.split(" ", -1)[2]
                                    + " 1 9\r\n{\"seq\":"
                                    + ++published
                                    + "}\r\n";
                    client.getOutputStream().write(answer.repeat(2).getBytes(UTF_8));
                }
            }
        } catch (IOException closed) {
            // The client leaves the last answer unread.
        }
    }
}
