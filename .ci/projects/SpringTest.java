import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;

/// Spring chooses its HTTP client from the class path, and some clients repeat a request after a 503.
class SpringTest {
    @Test
    void aPostIsSentOnce() throws IOException {
        AtomicInteger posts = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            posts.incrementAndGet();
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        server.start();
        try {
            RestClient.create().post().uri("http://127.0.0.1:" + server.getAddress().getPort()).exchange((request, response) -> 0);
        } finally {
            server.stop(0);
        }

        assertEquals(1, posts.get());
    }
}
