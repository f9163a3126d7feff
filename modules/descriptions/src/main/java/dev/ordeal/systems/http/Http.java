package dev.ordeal.systems.http;

import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.virtual.ProcessLocal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends HTTP requests and limits the whole call. The time-out of [HttpRequest] ends when the headers have arrived, so a server that
/// then stalls would block its client for ever.
public final class Http {
    private static final ProcessLocal<HttpClient> CLIENT =
            new ProcessLocal<>(
                    () -> HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());

    /// The JDK's own time-out comes first, because it knows whether there was a connection.
    private static final Duration GRACE = Duration.ofMillis(50);

    private Http() {}

    /// Asks a node whether it is ready, or leads. Runs do that many times a second, which the JDK's client would make dear.
    ///
    /// @return the body of a response with a status from 200 to 299; empty for another status
    /// @throws IllegalArgumentException if that is no address of HTTP
    public static Optional<String> probe(URI url, Duration timeout) throws IOException {
        return probe(url, "", timeout);
    }

    /// The same with a `Host` header for plain HTTP, unless that is empty.
    public static Optional<String> probe(URI url, String host, Duration timeout)
            throws IOException {
        if (!"http".equalsIgnoreCase(url.getScheme()) || url.getHost() == null) {
            HttpResponse<String> response =
                    send(HttpRequest.newBuilder(url), BodyHandlers.ofString(), timeout);
            return Optional.of(response.body()).filter(body -> response.statusCode() / 100 == 2);
        }
        URI ascii = URI.create(url.toASCIIString());
        String path = ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath();
        String query = ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery();
        Address server = new Address(url.getHost(), url.getPort() < 0 ? 80 : url.getPort());
        return new JsonApi(server).textIfSuccessful(path + query, host, timeout);
    }

    /// Sends a request, and returns the response with its complete body.
    ///
    /// @param timeout from the connection to the end of the body
    public static <T> HttpResponse<T> send(
            HttpRequest.Builder request, BodyHandler<T> bodies, Duration timeout)
            throws IOException {
        return send(CLIENT.get(), request, bodies, timeout);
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
