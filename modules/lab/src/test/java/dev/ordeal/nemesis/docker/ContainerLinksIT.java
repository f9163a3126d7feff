package dev.ordeal.nemesis.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Impairs the link to a container that has several addresses, and connects to each as a node would.
@Tag("docker")
final class ContainerLinksIT {
    private static final Link LINK = new Link(new NodeId("n1"), new NodeId("n2"));
    private static final String IMAGE =
            System.getenv().getOrDefault("ORDEAL_BASE_IMAGE", "debian:trixie-slim");
    private static final String NETWORK = "ordeal-test-" + UUID.randomUUID();
    private static final String IPV4 = "198.19.77.3";
    private static final String IPV6 = "fd77:dea1::3";
    private static final String SECOND_IPV4 = "169.254.77.3";
    private static final String LINK_LOCAL = "fe80::77:3%eth0";
    private static final int PATIENT_SECONDS = 30;
    private static final List<String> CONTAINERS = new ArrayList<>();

    private ContainerFaults faults;

    private static String docker(String line, String... more) throws IOException {
        Command command =
                Command.run(
                        new ProcessBuilder(
                                Stream.concat(
                                                Stream.of(("docker " + line).split(" ")),
                                                Stream.of(more))
                                        .toList()));
        assertThat(command.succeeded()).as(command.said()).isTrue();
        return command.said().substring(command.said().lastIndexOf('\n') + 1);
    }

    @BeforeAll
    static void startContainers() throws IOException {
        docker("network create --ipv6 --subnet 198.19.77.0/24 --subnet fd77:dea1::/64", NETWORK);
        String addresses =
                "--ip 198.19.77.N --ip6 fd77:dea1::N --link-local-ip 169.254.77.N --link-local-ip fe80::77:N";
        for (String host : List.of("2", "3")) {
            CONTAINERS.add(
                    docker(
                            "run -d " + addresses.replace("N", host),
                            "--network",
                            NETWORK,
                            IMAGE,
                            "sleep",
                            "900"));
        }
    }

    @AfterAll
    static void removeContainers() throws IOException {
        for (String container : CONTAINERS) {
            docker("rm -f", container);
        }
        docker("network rm", NETWORK);
    }

    @BeforeEach
    void startHelpers(@TempDir Path directory) {
        faults =
                new ContainerFaults(
                        ContainerEngine.ofCommand(new EngineCalls(new Incidents())),
                        directory,
                        new Incidents());
        faults.started(LINK.from(), CONTAINERS.getFirst());
        faults.started(LINK.to(), CONTAINERS.getLast());
    }

    @AfterEach
    void closeHelpers() {
        faults.close();
    }

    /// Nothing listens, so the receiver's kernel answers with a refusal. New addresses of IPv6 take a moment to work.
    private static boolean answers(String address, int seconds) throws IOException {
        String connect = "until (: > /dev/tcp/$0/9) 2>&1 | grep refused; do :; done";
        return docker(
                        "exec " + CONTAINERS.getFirst(),
                        "sh",
                        "-c",
                        "timeout %s bash -c '%s' %s; true".formatted(seconds, connect, address))
                .contains("refused");
    }

    @ParameterizedTest
    @ValueSource(strings = {IPV4, IPV6, SECOND_IPV4, LINK_LOCAL})
    void aCutHoldsAtEachAddressUntilTheHelperEnds(String address) throws IOException {
        assertThat(answers(address, PATIENT_SECONDS)).isTrue();
        faults.cut(Set.of(LINK));
        Map<Link, Long> before = faults.traffic();

        assertThat(answers(address, 2)).isFalse();
        assertThat(faults.arrivals(Set.of(LINK, LINK.reverse()), 60))
                .isEqualTo(Map.of(LINK, 0, LINK.reverse(), 60));
        assertThat(faults.traffic())
                .containsEntry(LINK, before.getOrDefault(LINK, 0L) + 1)
                .containsEntry(LINK.reverse(), before.get(LINK.reverse()));

        faults.close();
        assertThat(answers(address, PATIENT_SECONDS)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {IPV4, IPV6, SECOND_IPV4})
    void delayedPacketsArriveLate(String address) throws IOException {
        long delay = Duration.ofSeconds(2).toNanos();
        faults.impair(
                new LinkTrouble(
                        Map.of(LINK, delay), Map.of(), Set.of(), Map.of(), 0, Map.of(), Set.of()));
        long began = System.nanoTime();
        assertThat(answers(address, PATIENT_SECONDS)).isTrue();
        assertThat(System.nanoTime() - began).isGreaterThan(delay);
    }

    @Test
    void probesAreNoTraffic() throws IOException {
        assertThat(faults.reaches(LINK, Duration.ofSeconds(PATIENT_SECONDS))).isTrue();
        faults.cut(Set.of(LINK));
        assertThat(faults.arrivals(Set.of(LINK, LINK.reverse()), 60)).hasSize(2);
        assertThat(faults.traffic()).isEqualTo(Map.of(LINK, 0L, LINK.reverse(), 0L));
    }
}
