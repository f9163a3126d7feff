package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.cluster.ClusterException.EnvironmentFailed;
import dev.ordeal.nemesis.cluster.Incidents;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class EngineCallsTest {
    private static final Duration SHORT = Duration.ofMillis(60);

    private final List<Kind> reported = new CopyOnWriteArrayList<>();
    private final AtomicInteger attempts = new AtomicInteger();

    private EngineCalls calls(Duration limit) {
        Incidents incidents = new Incidents();
        incidents.onIncident(incident -> reported.add(incident.kind()));
        return new EngineCalls(incidents, limit);
    }

    /// A request whose connection breaks so many times, as docker-java reports it.
    private EngineCalls.Request<String> breaking(int times) {
        return () -> {
            if (attempts.incrementAndGet() <= times) {
                throw new RuntimeException(new SocketException("Connection refused"));
            }
            return "answer";
        };
    }

    @Test
    void aSilentEngineIsLostAndGetsNoFurtherRequests() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                DockerClient client =
                        LabelledResources.client(
                                DefaultDockerClientConfig.createDefaultConfigBuilder()
                                        .withDockerHost("tcp://127.0.0.1:" + silent.getLocalPort())
                                        .build())) {
            EngineCalls calls = calls(SHORT);
            DockerClient docker = GuardedClient.of(client, calls);

            assertThatThrownBy(() -> docker.killContainerCmd("n1").withSignal("KILL").exec())
                    .isInstanceOf(EnvironmentFailed.class)
                    .hasMessageContaining("kill container");
            assertThatThrownBy(() -> calls.once("start", breaking(0)))
                    .isInstanceOf(EnvironmentFailed.class);
            assertThat(attempts).hasValue(0);
            assertThat(calls.isUsable()).isFalse();
            assertThat(reported).containsExactly(Kind.ENGINE_FAILED);
        }
    }

    @Test
    void aRequestIsRepeatedUntilTheEngineIsBack() throws IOException {
        assertThat(calls(Duration.ofHours(1)).repeating("inspect", breaking(2)))
                .isEqualTo("answer");
        assertThat(reported).containsExactly(Kind.ENGINE_RECONNECTED);
    }

    @Test
    void anEngineThatStaysAwayIsLost() {
        assertThatThrownBy(() ->
                        calls(Duration.ofSeconds(3))
                                .repeating("inspect", breaking(Integer.MAX_VALUE)))
                .isInstanceOf(EnvironmentFailed.class);
        assertThat(reported).containsExactly(Kind.ENGINE_LOST);
    }

    @Test
    void anUnrepeatableRequestIsSentOnceAndTheCleanUpGetsAnotherChance() {
        EngineCalls calls = calls(Duration.ofHours(1));
        calls.pingWith(() -> "pong");

        assertThatThrownBy(() -> calls.once("create", breaking(1)))
                .isInstanceOf(EnvironmentFailed.class);
        assertThat(attempts).hasValue(1);
        assertThat(calls.isUsable()).isTrue();
    }

    @Test
    void aRefusalIsLeftToTheCaller() {
        assertThatThrownBy(() ->
                        calls(Duration.ofHours(1))
                                .repeating(
                                        "kill",
                                        () -> {
                                            throw new ConflictException("it is not running");
                                        }))
                .isInstanceOf(ConflictException.class);
        assertThat(reported).isEmpty();
    }

    @Test
    void anInterruptedCallerWaitsForTheResponseAndKeepsItsInterrupt() throws IOException {
        Thread.currentThread().interrupt();

        assertThat(calls(Duration.ofHours(1)).once("create", breaking(0))).isEqualTo("answer");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void usersSeeTheWordsOfAnHttpErrorWithoutItsStatus() {
        assertThat(
                        EngineCalls.describe(
                                new ConflictException("{\"message\":\"no \\\"n1\\\" for $1\"}\n")))
                .isEqualTo("no \"n1\" for $1");
        assertThat(EngineCalls.describe(new ConflictException("plain text")))
                .isEqualTo("plain text");
    }
}
