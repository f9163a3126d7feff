package dev.ordeal.descriptions.http;

import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/// Asks nodes whether they are ready, or lead.
public final class Http {
    public record Answer(int status, String body) {
        public boolean isSuccess() {
            return status / 100 == 2;
        }
    }

    private Http() {}

    /// Sends a GET request, and returns the response, whatever its status.
    ///
    /// @param host the header `Host`; empty: that of the URL
    /// @param tls for a URL with `https`
    /// @throws IllegalArgumentException if that is no address of HTTP
    public static Answer probe(URI url, String host, Tls tls, Duration timeout) throws IOException {
        boolean isSecure = "https".equalsIgnoreCase(url.getScheme());
        if (url.getHost() == null || !(isSecure || "http".equalsIgnoreCase(url.getScheme()))) {
            throw new IllegalArgumentException(
                    "it must begin with http:// or https://, and a host");
        }
        URI ascii = URI.create(url.toASCIIString());
        String path = ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath();
        String query = ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery();
        int usualPort = isSecure ? 443 : 80;
        Address server = new Address(url.getHost(), url.getPort() < 0 ? usualPort : url.getPort());
        HttpConnection.Response response =
                HttpConnections.ask(
                        new Endpoint(server, isSecure ? tls : null),
                        "GET",
                        path + query,
                        host.isEmpty() ? Map.of() : Map.of("Host", host),
                        new byte[0],
                        timeout);
        String body = new String(HttpConnections.finish(response), StandardCharsets.UTF_8);
        return new Answer(response.status, body);
    }
}
