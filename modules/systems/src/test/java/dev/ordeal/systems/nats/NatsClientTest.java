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
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String BARRIER = "{'seq': 9}";

    private final BlockingQueue<String> ids = new LinkedBlockingQueue<>();

    @Test
    void aMessageThatReachesTwoLeadersHasOneIdAndOneAnswer()
            throws IOException, InterruptedException {
        try (NatsClient client = clientThatIsAnswered("{'seq': 1}", "{'seq': 2}")) {
            Operation generate = new Operation(Operation.GENERATE, "ids", null);
            assertThat(client.invoke(generate, TIMEOUT)).isEqualTo(Completion.saw(1L));
            assertThat(client.invoke(generate, TIMEOUT)).isEqualTo(Completion.saw(2L));
            assertThat(List.of(ids.take(), ids.take())).doesNotHaveDuplicates();
        }
    }

    @Test
    void aValueCountsOnlyIfNothingLiesBetweenItAndTheBarrier() throws IOException {
        String value = "{'message': {'seq': 3, 'data': 'MzA='}}";
        String none = "{'error': {'err_code': 10037}}";
        assertThat(read("k1", BARRIER, value, "{'message': {'seq': 9}}"))
                .isEqualTo(Completion.saw("30"));
        assertThat(read("k1", BARRIER, value, "{'message': {'seq': 8}}"))
                .isInstanceOf(Completion.Failed.class);
        assertThat(read("k1", BARRIER, value, none)).isInstanceOf(Completion.Failed.class);
        assertThat(read("k1", BARRIER, none, none)).isInstanceOf(Completion.Failed.class);
    }

    @Test
    void aSetCountsOnlyFromAReplicaThatHasTheBarrier() throws IOException {
        assertThat(read("set1", BARRIER, "{'state': {'last_seq': 9}}"))
                .isEqualTo(Completion.saw(List.of()));
        assertThat(read("set1", BARRIER, "{'state': {'last_seq': 8}}"))
                .isInstanceOf(Completion.Failed.class);
    }

    private Completion read(String key, String... answers) throws IOException {
        try (NatsClient client = clientThatIsAnswered(answers)) {
            return client.invoke(Operation.read(key), TIMEOUT);
        }
    }

    private NatsClient clientThatIsAnswered(String... answers) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> answerTwice(server, answers));
            return new NatsClient(
                    new Address("127.0.0.1", server.getLocalPort()), TIMEOUT, false, 3);
        }
    }

    /// As a leader and a deposed one do.
    private void answerTwice(ServerSocket server, String... answers) {
        try (Socket client = server.accept()) {
            client.getOutputStream().write("PONG\r\n".getBytes(UTF_8));
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            int published = 0;
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.startsWith("Nats-Msg-Id: ")) {
                    ids.add(line);
                }
                if (line.matches("H?PUB .*")) {
                    String json = answers[published++].replace('\'', '"');
                    String answer =
                            "MSG %s 1 %s\r\n%s\r\n"
                                    .formatted(line.split(" ", -1)[2], json.length(), json);
                    client.getOutputStream().write(answer.repeat(2).getBytes(UTF_8));
                }
            }
        } catch (IOException closed) {
            // The client leaves the last answer unread.
        }
    }
}
