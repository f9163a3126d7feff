package dev.ordeal.descriptions.http;

import dev.ordeal.nemesis.virtual.ProcessLocal;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Sends HTTP requests that need no cookies or log-in, over a pool of connections.
public final class HttpConnections {
    private static final ProcessLocal<HttpConnections> SHARED =
            new ProcessLocal<>(HttpConnections::new);

    /// Older ones are closed, so that those to nodes of earlier runs do not stay.
    /// In real time it outlasts the gap between two polls, but not the shortest usual keep-alive of servers. In
    /// simulation, stored plans depend on it.
    private final long idleNanos = ProcessLocal.isSimulated() ? 250_000_000L : 1_500_000_000L;

    private record Idle(HttpConnection connection, long sinceNanos) {}

    /// The oldest first.
    private final List<Idle> idle = new ArrayList<>();

    /// Sends a request, and reads the head of its response. The caller must [#finish] or close that.
    public static HttpConnection.Response ask(
            Endpoint server,
            String method,
            String path,
            Map<String, String> headers,
            byte[] body,
            Duration timeout)
            throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        HttpConnection connection = SHARED.get().to(server, timeout);
        try {
            return connection.readResponse(
                    connection.write(method, path, new TreeMap<>(headers), body, deadline),
                    deadline);
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    /// Reads the whole body of a response, and keeps its connection if the server allows that.
    public static byte[] finish(HttpConnection.Response response) throws IOException {
        try {
            byte[] body = response.readAllBytes();
            if (response.isLast) {
                response.close();
            } else {
                SHARED.get().keep(response.connection());
            }
            return body;
        } catch (IOException e) {
            response.close();
            throw e;
        }
    }

    /// An idle connection, or a new one.
    ///
    /// @throws ConnectException if there is none, or [HttpConnectTimeoutException]: nothing was sent then
    private HttpConnection to(Endpoint server, Duration timeout) throws IOException {
        for (var kept = take(server); kept.isPresent(); kept = take(server)) {
            if (kept.get().isStillOpen()) {
                return kept.get();
            }
            kept.get().close();
        }
        try {
            return new HttpConnection(server, timeout);
        } catch (HttpTimeoutException e) {
            throw new HttpConnectTimeoutException(
                    "no connection to " + server.address() + " in time");
        } catch (IOException e) {
            throw new ConnectException(e.getMessage());
        }
    }

    private synchronized Optional<HttpConnection> take(Endpoint server) {
        closeOld();
        for (int i = idle.size() - 1; i >= 0; i--) {
            if (idle.get(i).connection.server.equals(server)) {
                return Optional.of(idle.remove(i).connection);
            }
        }
        return Optional.empty();
    }

    private synchronized void keep(HttpConnection connection) {
        idle.add(new Idle(connection, System.nanoTime()));
    }

    private void closeOld() {
        long now = System.nanoTime();
        for (var each = idle.iterator(); each.hasNext(); ) {
            Idle next = each.next();
            if (now - next.sinceNanos > idleNanos) {
                next.connection.close();
                each.remove();
            }
        }
    }
}
