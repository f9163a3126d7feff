package dev.ordeal.systems.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends HTTP requests and limits the whole call. The time-out of [HttpRequest] ends when the headers have arrived, so a server that
/// then stalls would block its client for ever.
public final class Http {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /// The JDK's own time-out comes first, because it knows whether there was a connection.
    private static final Duration GRACE = Duration.ofMillis(50);

    private Http() {}

    /// Sends a request, and returns the response with its complete body.
    ///
    /// @param timeout from the connection to the end of the body
    public static <T> HttpResponse<T> send(
            HttpRequest.Builder request, BodyHandler<T> bodies, Duration timeout)
            throws IOException {
        return send(CLIENT, request, bodies, timeout);
    }

    public static <T> HttpResponse<T> send(
            HttpClient client, HttpRequest.Builder request, BodyHandler<T> bodies, Duration timeout)
            throws IOException {
        // A time-out of zero or less is not allowed, and means that it is too late.
        Duration limit = timeout.isPositive() ? timeout : Duration.ofMillis(1);
        HttpRequest built = request.timeout(limit).build();
        CompletableFuture<HttpResponse<T>> response = client.sendAsync(built, bodies);
        try {
            return response.get(limit.plus(GRACE).toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (TimeoutException e) {
            throw new HttpTimeoutException(
                    "%s did not end its response within %s ms"
                            .formatted(built.uri(), limit.toMillis()));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException(built.uri() + ": " + e.getCause(), e);
        } finally {
            response.cancel(true); // Closes the connection if the response is not complete.
        }
    }
}
