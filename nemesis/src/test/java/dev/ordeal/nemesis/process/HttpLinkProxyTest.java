package dev.ordeal.nemesis.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
final class HttpLinkProxyTest {
    private static final Link LINK = new Link(new NodeId("n1"), new NodeId("n2"));

    private HttpServer node;
    private LinkProxy links;
    private ServerSocketChannel proxy;
    private HttpClient client;
    private Address door;

    @BeforeEach
    void open() throws IOException {
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
        node.createContext(
                "/",
                exchange -> {
                    byte[] body =
                            (exchange.getRequestMethod()
                                            + " "
                                            + exchange.getRequestURI()
                                            + " "
                                            + new String(
                                                    exchange.getRequestBody().readAllBytes(),
                                                    StandardCharsets.UTF_8))
                                    .getBytes(StandardCharsets.UTF_8);
                    // It closes the connection when the request asks for that, but does not say so
                    // by itself. The client would use the connection again.
                    exchange.getResponseHeaders().set("Connection", "close");
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        node.start();
        links = LinkProxy.open();
        door = links.listen(LINK, new Address("127.0.0.1", node.getAddress().getPort()));
        proxy =
                HttpLinkProxy.open(
                        links,
                        host -> host.equals("n2.ordeal") ? Optional.of(door) : Optional.empty());
        client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(
                                ProxySelector.of(
                                        new InetSocketAddress(
                                                InetAddress.getLoopbackAddress(),
                                                Splice.address(proxy).port())))
                        .build();
    }

    @AfterEach
    void close() {
        Splice.close(proxy);
        links.close();
        node.stop(0);
    }

    private HttpResponse<String> post(String url) throws IOException, InterruptedException {
        return post(url, Duration.ofSeconds(15));
    }

    private HttpResponse<String> post(String url, Duration timeout)
            throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create(url))
                        .timeout(timeout)
                        .POST(HttpRequest.BodyPublishers.ofString("vote"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void aRequestReachesTheNodeThatItIsFor() throws Exception {
        for (int request = 0; request < 3; request++) {
            assertThat(post("http://n2.ordeal:2380/raft?n=" + request).body())
                    .isEqualTo("POST /raft?n=" + request + " vote");
        }
    }

    @Test
    void nobodyElseIsReached() throws Exception {
        assertThat(post("http://n3.ordeal:2380/raft").statusCode()).isEqualTo(502);
    }

    @Test
    void aCutLinkCarriesNothingUntilItHeals() throws Exception {
        links.cut(Set.of(LINK));
        assertThatThrownBy(() -> post("http://n2.ordeal:2380/raft", Duration.ofMillis(500)))
                .isInstanceOf(HttpTimeoutException.class);
        assertThat(links.carries(LINK, Duration.ofMillis(200))).isFalse();
        links.cut(Set.of());
        assertThat(links.carries(LINK, Duration.ofSeconds(5))).isTrue();
        assertThat(post("http://n2.ordeal:2380/raft").statusCode()).isEqualTo(200);
    }

    @Test
    void oneDirectionThatIsCutIsEnoughForNoAnswer() throws Exception {
        links.cut(Set.of(LINK.reverse()));
        assertThat(links.carries(LINK, Duration.ofMillis(200))).isFalse();
    }

    @Test
    void theHeadThatIsForwardedAsksForOneRequestAConnection() throws IOException {
        HttpLinkProxy.Head head =
                HttpLinkProxy.Head.parse(
                        String.join(
                                "\r\n",
                                "GET http://n2.ordeal:2380/raft/stream?a=b HTTP/1.1",
                                "Host: n2.ordeal",
                                "Proxy-Connection: keep-alive",
                                "Connection: keep-alive",
                                "",
                                ""));
        assertThat(head.host()).isEqualTo("n2.ordeal");
        assertThat(head.tunnel()).isFalse();
        assertThat(head.forwarded())
                .isEqualTo(
                        "GET /raft/stream?a=b HTTP/1.1\r\nHost: n2.ordeal\r\nConnection: close\r\n\r\n");
        assertThat(HttpLinkProxy.Head.parse("CONNECT n2.ordeal:2380 HTTP/1.1\r\n\r\n").tunnel())
                .isTrue();
        assertThatThrownBy(() -> HttpLinkProxy.Head.parse("nonsense\r\n\r\n"))
                .isInstanceOf(IOException.class);
    }
}
