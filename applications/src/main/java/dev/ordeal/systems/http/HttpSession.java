package dev.ordeal.systems.http;

import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The requests of one client to one server, one at a time. It keeps its connection, follows no redirect, and never sends a request again.
public final class HttpSession implements AutoCloseable {
    private static final int MOST_BYTES = 16 << 20;

    private final Address server;
    private volatile @Nullable HttpConnection connection;

    /// A request. Its path is encoded already.
    public record Request(String method, String path, Map<String, String> headers, String body) {}

    /// A response. The names of its headers ignore case.
    ///
    /// @param isCloseDelimited whether the body had no length, so that a crash of the server looks like its end
    public record Response(
            int status,
            Map<String, String> headers,
            List<String> setCookies,
            String body,
            boolean isCloseDelimited) {}

    /// A request that has been written.
    public interface Pending {
        Response response(long deadlineNanos) throws IOException;
    }

    public HttpSession(Address server) {
        this.server = server;
    }

    /// Sends a request, and reads its whole response.
    ///
    /// @throws ConnectException if nothing was sent
    public Response send(Request request, long deadlineNanos) throws IOException {
        return begin(request, deadlineNanos).response(deadlineNanos);
    }

    /// For a concurrent request to the same server.
    public HttpSession another() {
        return new HttpSession(server);
    }

    /// Sends a request without waiting for its response.
    ///
    /// @throws ConnectException if nothing was sent
    public Pending begin(Request request, long deadlineNanos) throws IOException {
        HttpConnection open = connected(deadlineNanos);
        try {
            open.write(
                    request.method,
                    request.path,
                    request.headers,
                    request.body.getBytes(StandardCharsets.UTF_8),
                    deadlineNanos);
        } catch (IOException e) {
            close();
            throw e;
        }
        return untilNanos -> read(open, request, untilNanos);
    }

    private Response read(HttpConnection open, Request request, long deadlineNanos)
            throws IOException {
        try {
            HttpConnection.Response response = open.response(request.method, deadlineNanos);
            byte[] body = response.readNBytes(MOST_BYTES);
            if (body.length == MOST_BYTES) {
                throw new IOException("the response has 16 MiB or more");
            }
            if (response.isLast()) {
                close();
            }
            return new Response(
                    response.status,
                    response.headers,
                    response.setCookies,
                    new String(body, StandardCharsets.UTF_8),
                    response.isCloseDelimited());
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private HttpConnection connected(long deadlineNanos) throws ConnectException {
        HttpConnection open = connection;
        if (open == null || !open.isStillOpen()) {
            close();
            try {
                open =
                        new HttpConnection(
                                server, Duration.ofNanos(deadlineNanos - System.nanoTime()));
            } catch (IOException e) {
                throw new ConnectException("no connection: " + e.getMessage());
            }
            connection = open;
        }
        return open;
    }

    @Override
    public void close() {
        HttpConnection open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }
}
