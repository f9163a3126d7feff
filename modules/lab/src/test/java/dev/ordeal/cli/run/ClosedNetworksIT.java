package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.isolation.DockerCommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a server on the engine that starts only if it reaches a listener of this test, at an address of this machine in another network.
@Tag("docker")
@Timeout(180)
final class ClosedNetworksIT {
    private static final String NETWORK = "outside-" + ProcessHandle.current().pid();
    private static final String OPERATIONS =
            "ports: {client: 8000}\noperations: {get: {http: GET /}}\n";
    private static final String RUN =
            "run operations --system ordeal.yaml --faults none --time 1s --rate 10";

    @TempDir private Path project;
    private final AtomicInteger calls = new AtomicInteger();
    private HttpServer listener;
    private String image;

    @BeforeEach
    void startTheListener() throws IOException {
        var _ = DockerCommand.run("network", "create", NETWORK);
        String address =
                DockerCommand.lines(
                                "network",
                                "inspect",
                                "-f",
                                "{{(index .IPAM.Config 0).Gateway}}",
                                NETWORK)
                        .getFirst();
        listener = HttpServer.create(new InetSocketAddress(address, 0), 0);
        listener.createContext(
                "/",
                exchange -> {
                    calls.incrementAndGet();
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        listener.start();
        image =
                DockerCommand.lines("images", "-q", "ordeal-base:bookworm").isEmpty()
                        ? "debian:bookworm-slim"
                        : "ordeal-base:bookworm";
        Files.writeString(
                project.resolve("server.pl"),
                """
                use IO::Socket::INET;
                $outside = IO::Socket::INET->new(PeerAddr => "%s:%s", Timeout => 1) or die "no way out\\n";
                print $outside "GET / HTTP/1.0\\r\\n\\r\\n";
                <$outside>;
                $server = IO::Socket::INET->new(LocalPort => 8000, Listen => 20);
                $SIG{PIPE} = "IGNORE";
                while ($client = $server->accept) {
                  while (<$client>) { last if /^\\r$/ }
                  print $client "HTTP/1.0 204 OK\\r\\n\\r\\n";
                  close $client;
                }
                """
                        .formatted(address, listener.getAddress().getPort()));
        Files.writeString(
                project.resolve("compose.yaml"),
                """
                services:
                  app:
                    image: %s
                    command: [perl, /server.pl]
                    ports: ["127.0.0.1::8000"]
                    volumes: ["./server.pl:/server.pl:ro"]
                """
                        .formatted(image));
    }

    @AfterEach
    void stopTheListener() throws IOException {
        listener.stop(0);
        var _ = DockerCommand.run("network", "rm", NETWORK);
    }

    private String run(String description, String line) throws Exception {
        Files.writeString(project.resolve("ordeal.yaml"), description + "\n" + OPERATIONS);
        return NewJvm.outputOf(
                NewJvm.start(
                        project, Map.of("ORDEAL_BASE_IMAGE", image), List.of(line.split(" "))));
    }

    @Test
    void aProjectThatCannotStartWithoutTheNetworkIsToldHowToShareIt() throws Exception {
        assertThat(run("compose: {file: compose.yaml, nodes: [app]}", RUN))
                .contains("add  share: [network]  under compose")
                .endsWith("exit code 255");
        assertThat(calls).hasValue(0);
    }

    @Test
    void aProjectThatSharesTheNetworkReachesIt() throws Exception {
        assertThat(run("compose: {file: compose.yaml, nodes: [app], share: [network]}", RUN))
                .contains("reach the real network");
        assertThat(calls).hasValue(1);
    }

    /// The resolver waits a minute for an answer, which is longer than the run waits for the node.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnknownNameFailsWithoutATimeout(boolean isCompose) throws Exception {
        Files.writeString(
                project.resolve("server.pl"),
                """
                $ENV{RES_OPTIONS} = "timeout:30 attempts:2";
                gethostbyname($_) and die "$_ is known\\n" for ("nobody", "nobody.invalid");
                gethostbyname("%s") or die "its own name is unknown\\n";
                die "all lookups have ended\\n";
                """
                        .formatted(isCompose ? "app" : "n1"));
        String nodes =
                isCompose
                        ? "compose: {file: compose.yaml, nodes: [app]}"
                        : "nodes: 1\nstart: [perl, server.pl]\ndocker: {image: \"%s\"}"
                                .formatted(image);

        assertThat(
                        run(
                                nodes,
                                RUN
                                        + " --start-timeout 20s"
                                        + (isCompose ? "" : " --cluster docker")))
                .contains("all lookups have ended");
    }

    @Test
    void aClientPortThatCannotBePublishedIsNamed() throws Exception {
        Files.writeString(
                project.resolve("compose.yaml"),
                "services: {app: {image: '%s', command: [sleep, '100'], network_mode: none}}"
                        .formatted(image));

        assertThat(run("compose: {file: compose.yaml, nodes: [app]}", RUN))
                .contains("runs, but the engine does not publish its port 8000")
                .doesNotContain("does not run", "share: [network]");
    }

    @Test
    void theNodesOfTheDockerClusterHaveNoWayOut() throws Exception {
        assertThat(
                        run(
                                "nodes: 1\nstart: [perl, server.pl]\ndocker: {image: \"%s\"}"
                                        .formatted(image),
                                RUN + " --cluster docker"))
                .contains("no way out");
        assertThat(calls).hasValue(0);
    }
}
