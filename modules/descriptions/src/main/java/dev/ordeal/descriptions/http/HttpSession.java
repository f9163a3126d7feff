package dev.ordeal.descriptions.http;

import dev.ordeal.checker.io.SecretSink;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.jspecify.annotations.Nullable;

/// The requests of one client to one server, one at a time. It keeps its connection, follows no redirect, and never sends a request again.
public final class HttpSession implements AutoCloseable {
    private final Endpoint server;
    private volatile @Nullable HttpConnection connection;

    /// A request. Its path is encoded already.
    public record Request(String method, String path, Map<String, String> headers, Payload body) {
        /// The same with another header, or without it if the value is null.
        public Request with(String header, @Nullable String value) {
            Map<String, String> changed = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            changed.putAll(headers);
            changed.compute(header, (name, old) -> value);
            return new Request(method, path, changed, body);
        }

        public Request at(String otherPath) {
            return new Request(method, otherPath, headers, body);
        }

        /// Registers the credentials that it carries.
        public void addTo(SecretSink secrets) {
            headers.forEach(secrets::addHeader);
            secrets.addText(path);
            secrets.addText(body.text());
        }
    }

    /// A response. The names of its headers ignore case.
    ///
    /// @param isCloseDelimited whether the body had no length, so that a crash of the server looks like its end
    /// @param undecodable what kind of body it has, if that could not be decoded; otherwise empty
    public record Response(
            int status,
            Map<String, String> headers,
            List<String> setCookies,
            String body,
            boolean isCloseDelimited,
            String undecodable) {
        /// Registers the credentials that it carries.
        public void addTo(SecretSink secrets) {
            headers.forEach(secrets::addHeader);
            setCookies.forEach(cookie -> secrets.addHeader("Set-Cookie", cookie));
            secrets.addText(body);
        }

        /// How long a 429 or 503 asks its client to wait, at most a day; 0 if it does not say.
        public int retryAfterSeconds() {
            String typed = headers.getOrDefault("Retry-After", "");
            if (typed.isEmpty() || (status != 429 && status != 503)) {
                return 0;
            }
            long seconds =
                    typed.matches("\\d{1,18}")
                            ? Long.parseLong(typed)
                            : HttpDates.parse(typed).map(this::secondsUntil).orElse(0L);
            return Math.clamp(seconds, 0, 86_400);
        }

        /// By the server's clock, if it tells that.
        private long secondsUntil(Instant time) {
            Instant now = HttpDates.parse(headers.getOrDefault("Date", "")).orElseGet(Instant::now);
            return Duration.between(now, time).toSeconds();
        }
    }

    /// A request that has been written.
    public interface Pending {
        Response response(long deadlineNanos) throws IOException;
    }

    public HttpSession(Endpoint server) {
        this.server = server;
    }

    /// Sends a request, and reads its whole response.
    ///
    /// @throws ConnectException if nothing was sent
    public Response send(Request request, long deadlineNanos) throws IOException {
        return begin(request, deadlineNanos).response(deadlineNanos);
    }

    public Endpoint server() {
        return server;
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
            ClassicHttpRequest sent =
                    open.write(
                            request.method,
                            request.path,
                            request.headers,
                            request.body.bytes(),
                            deadlineNanos);
            return untilNanos -> read(open, sent, untilNanos);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private Response read(HttpConnection open, ClassicHttpRequest request, long deadlineNanos)
            throws IOException {
        try {
            HttpConnection.Response response = open.readResponse(request, deadlineNanos);
            byte[] body = response.readNBytes(BodyText.MAX_BYTES);
            if (body.length == BodyText.MAX_BYTES) {
                throw new IOException("the response has 16 MiB or more");
            }
            if (response.isLast) {
                close();
            }
            return decoded(response, body);
        } catch (IOException e) {
            close();
            // TLS wraps a time-out in an alert about an unexpected message.
            throw e instanceof SSLException && e.getCause() instanceof HttpTimeoutException late
                    ? late
                    : e;
        }
    }

    private static Response decoded(HttpConnection.Response response, byte[] body) {
        String text = "";
        String undecodable = "";
        try {
            text = BodyText.of(body, response.headers);
        } catch (IOException e) {
            undecodable = String.valueOf(e.getMessage());
        }
        return new Response(
                response.status,
                response.headers,
                response.setCookies,
                text,
                response.isCloseDelimited(),
                undecodable);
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
