package dev.ordeal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/// Runs the code on the pages of earlier releases, as those builds compiled it: who copied it has a jar that goes on working. `pages.jar` has
/// the classes, and their sources are beside it. The pages of `365a9e97` compile to the same classes as those of `e6e91d45`.
@ParameterizedClass
@ValueSource(strings = {"a182eaa1", "437e636e", "e6e91d45", "270f23da"})
@Tag("landing")
final class ReleasedPagesTest {
    private final URLClassLoader pages;

    ReleasedPagesTest(String release) throws MalformedURLException {
        Path jar = Path.of("src", "test", "resources", "released", release, "pages", "pages.jar");
        pages =
                new URLClassLoader(
                        new URL[] {jar.toUri().toURL()}, ReleasedPagesTest.class.getClassLoader());
    }

    @AfterEach
    void close() throws Exception {
        pages.close();
    }

    private TestedSystem system(String name) throws ReflectiveOperationException {
        return (TestedSystem) pages.loadClass("com.example." + name).getConstructor().newInstance();
    }

    /// One node, whose ports all have this number.
    private static Placement placement(int port) {
        NodeId node = new NodeId("n1");
        Address address = new Address("127.0.0.1", port);
        SortedMap<String, Address> ports =
                new TreeMap<>(Map.of(TestedSystem.PEER, address, TestedSystem.CLIENT, address));
        return new Placement(
                node,
                new TreeSet<>(List.of(node)),
                new TreeMap<>(Map.of(node, ports)),
                ports,
                Path.of("n1"),
                null,
                false,
                true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Etcd", "Ratis", "StoreSystem"})
    void systemsStartTheirNodes(String name) throws Exception {
        TestedSystem system = system(name);
        assertThat(system.ports()).isNotEmpty();
        assertThat(system.claims().of("register")).contains("linearizable");
        Launch launch = system.launch(placement(8000));
        assertThat(launch.command()).anyMatch(word -> word.contains("8000"));
        if (name.equals("Ratis")) {
            assertThat(system.inMode("stale-reads").launch(placement(8000)).command())
                    .endsWith("stale-reads");
            assertThat(launch.files().get("Node.java"))
                    .startsWith("/// Stands for the program with the library.")
                    .contains("LinePort");
        }
    }

    @Test
    void aClientAsksItsNode() throws Exception {
        InetAddress here = InetAddress.getLoopbackAddress();
        HttpServer node = HttpServer.create(new InetSocketAddress(here, 0), 0);
        byte[] answer =
                "{\"header\": {\"revision\": \"7\"}, \"kvs\": [{\"value\": \"MQ==\"}]}"
                        .getBytes(StandardCharsets.UTF_8);
        node.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(200, answer.length);
                    exchange.getResponseBody().write(answer);
                    exchange.close();
                });
        node.start();
        try (Client client = system("Etcd").open(placement(node.getAddress().getPort()), 0)) {
            Duration limit = Duration.ofSeconds(30);
            assertThat(client.invoke(Operation.read("x"), limit)).isEqualTo(Completion.saw("1", 7));
            assertThat(client.invoke(Operation.write("x", "1"), limit))
                    .isEqualTo(Completion.done(7));
        } finally {
            node.stop(0);
        }
    }

    /// Whether a hit is lost depends on the machine.
    @ParameterizedTest
    @ValueSource(strings = {"HitCounterTest", "AnyHistoryTest"})
    void testsRun(String name) throws Exception {
        var tests =
                EngineTestKit.engine("junit-jupiter")
                        .selectors(selectClass(pages.loadClass("com.example." + name)))
                        .execute()
                        .testEvents();
        assertThat(tests.finished().count()).isPositive();
        tests.failed().stream()
                .flatMap(event -> event.getPayload(TestExecutionResult.class).stream())
                .flatMap(result -> result.getThrowable().stream())
                .forEach(failure -> assertThat(failure).hasMessageContaining("hits"));
    }
}
