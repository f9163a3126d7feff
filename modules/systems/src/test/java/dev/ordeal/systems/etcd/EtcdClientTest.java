package dev.ordeal.systems.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EtcdClientTest {
    /// etcd 3.3 knows only the older paths, and answers others with 404.
    @ParameterizedTest
    @ValueSource(strings = {"/v3/", "/v3beta/"})
    void theJsonGatewayOfEachVersionIsAsked(String paths) throws IOException {
        HttpServer etcd =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        etcd.createContext(
                "/",
                exchange -> {
                    boolean known = exchange.getRequestURI().getPath().equals(paths + "kv/range");
                    byte[] body =
                            (known
                                            ? "{\"header\":{\"revision\":\"7\"},\"kvs\":[{\"value\":\"NQ==\"}]}"
                                            : "404 page not found")
                                    .getBytes(UTF_8);
                    exchange.sendResponseHeaders(known ? 200 : 404, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        etcd.start();
        try (EtcdClient client =
                new EtcdClient(new Address("127.0.0.1", etcd.getAddress().getPort()), false)) {
            assertThat(client.invoke(Operation.read("k1"), Duration.ofSeconds(10)))
                    .isEqualTo(Completion.saw("5", 7));
        } finally {
            etcd.stop(0);
        }
    }
}
