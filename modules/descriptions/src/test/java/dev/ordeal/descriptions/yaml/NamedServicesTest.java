package dev.ordeal.descriptions.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamedServicesTest {
    private static final String GOOD =
            """
            name: shop
            environment: {MODE: plain, NUMBER: "{n}"}
            services:
              redis: {start: [redis-server], ports: [6379]}
              api: {start: [api, "{others:{id}}"], count: 2, ports: {client: 8000}, after: [redis], environment: {MODE: fast}}
              worker: {start: [worker, "{ip}"], after: [api]}
            client: [client]
            claims: {register: linearizable}
            """;

    @TempDir private Path directory;

    private TestedSystem system(String text) throws IOException {
        return Systems.named(Files.writeString(directory.resolve("ordeal.yaml"), text).toString())
                .orElseThrow();
    }

    private Launch launch(String name) throws IOException {
        TestedSystem system = system(GOOD);
        NodeId node = new NodeId(name);
        SortedSet<NodeId> members = new TreeSet<>(system.services(4).of(node).nodes());
        return system.launch(
                new Placement(
                        node,
                        members,
                        new TreeMap<>(),
                        new TreeMap<>(),
                        directory,
                        null,
                        false,
                        true));
    }

    @Test
    void nodesAreNamedAfterTheirServices() throws IOException {
        TestedSystem system = system(GOOD);
        Services services = system.services(system.usualNodes());
        assertThat(services.nodes()).hasToString("[api-1, api-2, redis, worker]");
        assertThat(services.clientNodes()).hasToString("[api-1, api-2]");
        assertThat(system.whyNotNodes(3)).isPresent();
    }

    @Test
    void eachServiceHasItsOwnLaunch() throws IOException {
        assertThat(launch("api-2").command()).containsExactly("api", "api-1");
        assertThat(launch("api-2").environment())
                .containsEntry("MODE", "fast")
                .containsEntry("NUMBER", "2");
        assertThat(launch("worker").command()).containsExactly("worker", "worker");
        assertThat(launch("worker").environment()).containsEntry("MODE", "plain");
        assertThat(launch("worker").after()).hasToString("[api-1, api-2]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    after: [api]   | after: [apy]             | :6: after: there is no service "apy"
                    ports: [6379]  | after: [worker]          | :4: after: redis would wait for itself
                    ports: [6379]  | ports: [many]            | :4: services.redis.ports must be a whole number
                    ports: [6379]  | ready: tcp               | :4: ready must be tcp, tcp:PORT with one of the ports []
                    client: 8000   | http: 8000               | :4: no service has a port named client
                    count: 2       | cont: 2                  | :5: there is no key "services.api.cont": write count
                    worker:        | api-2:                   | :6: api-2 would be the name of a node of api
                    worker:        | My Worker:               | :6: a service name must be a host name
                    worker:        | clients:                 | :6: another machine is called clients
                    client: [      | start: [                 | :7: start belongs to a service
                    """)
    void aMistakeIsNamedWithItsLine(String right, String wrong, String message) {
        assertThatThrownBy(() -> system(GOOD.replace(right, wrong)))
                .isInstanceOf(InvalidSystemException.class)
                .hasMessageContaining(message);
    }
}
