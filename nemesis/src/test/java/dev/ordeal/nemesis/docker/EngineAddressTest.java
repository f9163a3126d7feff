package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EngineAddressTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "", "unix:///var/run/docker.sock", "npipe:////./pipe/docker_engine",
                "tcp://127.0.0.1:2375", "tcp://localhost:2375", "tcp://[::1]:2375"
            })
    void anEngineOnThisMachineCanBeUsed(String address) {
        assertThat(EngineAddress.whyNot(address)).isEmpty();
    }

    /// The addresses are reserved for documentation. Nothing is sent to them.
    @ParameterizedTest
    @ValueSource(strings = {"tcp://192.0.2.7:2375", "ssh://user@192.0.2.7", "https://192.0.2.7"})
    void anEngineElsewhereIsRefusedWithTheReason(String address) {
        assertThat(EngineAddress.whyNot(address))
                .hasValueSatisfying(why ->
                        assertThat(why)
                                .startsWith(
                                        "the Docker engine at "
                                                + address
                                                + " runs on another machine")
                                .contains("DOCKER_HOST"));
    }

    @Test
    void anEngineThatDoesNotAnswerIsRefusedSoon() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                DockerClient docker = client(silent.getLocalPort())) {
            assertThatThrownBy(() -> DockerJavaLauncher.version(docker, Duration.ofMillis(50)))
                    .hasMessage("no answer within 50 ms");
        }
        // A port that is held but not listened to: a port that was only given back may be another
        // program's by now.
        try (Socket held = new Socket()) {
            held.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try (DockerClient docker = client(held.getLocalPort())) {
                assertThatThrownBy(() -> DockerJavaLauncher.version(docker, Duration.ofSeconds(10)))
                        .hasRootCauseInstanceOf(ConnectException.class);
            }
        }
    }

    private static DockerClient client(int port) {
        return LabelledResources.client(
                DefaultDockerClientConfig.createDefaultConfigBuilder()
                        .withDockerHost("tcp://127.0.0.1:" + port)
                        .build());
    }
}
