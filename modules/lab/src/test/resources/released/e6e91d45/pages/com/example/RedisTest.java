package com.example;

import dev.ordeal.junit.ChaosNode;
import dev.ordeal.junit.Ordeal;
import dev.ordeal.junit.OrdealTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@Testcontainers
class RedisTest {
    static final Network NETWORK = Network.newNetwork();

    @Container
    static final GenericContainer<?> PRIMARY = redis("").withNetworkAliases("primary");

    @Container
    static final GenericContainer<?> REPLICA = redis(" --replicaof primary 6379");

    static GenericContainer<?> redis(String flags) {
        return new GenericContainer<>(System.getProperty("redis.image", "redis:7"))
                .withCommand("redis-server --protected-mode no" + flags)
                .withNetwork(NETWORK)
                .withExposedPorts(6379);
    }

    @OrdealTest(seeds = 1, model = "register")
    void everybodySeesTheNewestValue(Ordeal ordeal) throws Exception {
        ChaosNode primary = ChaosNode.of(PRIMARY, 6379);
        ChaosNode replica = ChaosNode.of(REPLICA, 6379);
        ordeal.noEffect(ConnectException.class)
                .chaos("partition,pause:one", primary, replica)
                .time(Duration.ofSeconds(10))
                .run(client -> client.oneOf(
                        () -> client.read("x", () -> ask(replica, "GET x")),
                        () -> {
                            String fresh = client.fresh();
                            client.write("x", fresh, () -> ask(primary, "SET x " + fresh));
                        }));
    }

    /// Enough of Redis' protocol for an example; use the client that you have.
    static String ask(ChaosNode node, String command) throws IOException {
        try (Socket socket = new Socket(node.address().host(), node.address().port())) {
            socket.setSoTimeout(1000);
            socket.getOutputStream().write((command + "\r\n").getBytes());
            var answer = new BufferedReader(new InputStreamReader(socket.getInputStream()));
            String line = answer.readLine();
            if (line == null || line.startsWith("-")) {
                throw new IOException(line);
            }
            return line.equals("$-1") ? null : line.startsWith("$") ? answer.readLine() : line;
        }
    }
}
