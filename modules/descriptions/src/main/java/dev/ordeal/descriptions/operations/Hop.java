package dev.ordeal.descriptions.operations;

import dev.ordeal.descriptions.http.HttpSession;
import dev.ordeal.descriptions.http.Payload;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A request, and the server that gets it.
record Hop(HttpSession.Request request, OwnServices.Server server) {
    static final int SEE_OTHER = 303;

    private static final Pattern AUTHORITY = Pattern.compile("(\\[.*]|[^:]*)(?::(\\d{1,5})?)?");
    private static final String HOST = "Host";

    Hop with(HttpSession.Request other) {
        return new Hop(other, server);
    }

    /// The same request for a URL that a server has sent. The description says which ports speak TLS, and not the scheme,
    /// because an application behind the place where TLS ends writes `https` too.
    ///
    /// @throws ConnectException if the URL leads to none of the system's services
    Hop to(String url, OwnServices services) throws ConnectException {
        Urls.Resolved next = Urls.resolve(request.path(), url);
        if (!next.scheme().matches("(https?)?")) {
            throw new ConnectException("not sent: " + next.scheme() + ": is no URL of HTTP");
        }
        HttpSession.Request moved = request.at(next.target());
        String host = request.headers().getOrDefault(HOST, server.address().toString());
        if (next.authority().isEmpty() || next.authority().equalsIgnoreCase(host)) {
            return with(moved);
        }
        OwnServices.Server other = find(next, host, services);
        return new Hop(
                other.isSameService() && server.isSameService()
                        ? moved
                        : moved.with(HOST, next.authority()),
                other);
    }

    /// The request that a browser sends after a redirect. Another service gets no credentials.
    Hop redirected(HttpSession.Response response, OwnServices services) throws ConnectException {
        Hop next = to(response.headers().getOrDefault("Location", ""), services);
        HttpSession.Request moved = next.request;
        if (!next.server.isSameService()) {
            moved = moved.with("Authorization", null).with("Cookie", null);
        }
        // Many stores answer 301 or 302 where they mean 307. A 303 is different: the request may
        // have been done, so it is never sent again (RFC 9110 §15.4.4).
        boolean isForwarded = services.areReplicas() && next.isSamePathElsewhere(this);
        boolean becomesGet =
                response.status() == SEE_OTHER
                        ? !moved.method().equals("HEAD")
                        : response.status() < SEE_OTHER
                                && moved.method().equals("POST")
                                && !isForwarded;
        return next.with(
                becomesGet
                        ? new HttpSession.Request(
                                        "GET", moved.path(), moved.headers(), Payload.NONE)
                                .with(RequestBody.CONTENT_TYPE, null)
                                .with("Content-Encoding", null)
                        : moved);
    }

    /// Whether this asks another server for the same path, as after a follower has named its leader.
    boolean isSamePathElsewhere(Hop earlier) {
        return !server.address().equals(earlier.server.address())
                && withoutQuery(request).equals(withoutQuery(earlier.request));
    }

    private static String withoutQuery(HttpSession.Request request) {
        return request.path().split("\\?", 2)[0];
    }

    /// A proxy may add its port to the `Host` that it got, or drop it.
    private OwnServices.Server find(Urls.Resolved url, String host, OwnServices services)
            throws ConnectException {
        String authority = url.authority();
        boolean isSecure = server.endpoint().tls() != null && !url.scheme().equals("http");
        int usualPort = isSecure ? 443 : 80;
        Matcher parts = AUTHORITY.matcher(authority.toLowerCase(Locale.ROOT));
        Optional<OwnServices.Server> found = Optional.empty();
        if (parts.matches()) {
            boolean isSameHost = parts.group(1).equalsIgnoreCase(host.replaceFirst(":\\d+$", ""));
            int port = parts.group(2) == null ? usualPort : Integer.parseInt(parts.group(2));
            if (isSameHost && (port == 80 || port == 443)) {
                return server;
            }
            try {
                found = services.at(parts.group(1), port);
                if (found.isEmpty() && isSameHost && server.isSameService()) {
                    found = services.at("localhost", port);
                }
            } catch (IOException e) {
                throw new ConnectException("no connection: " + e.getMessage());
            }
        }
        return found.orElseThrow(() ->
                new ConnectException(
                        "not sent: %s is none of the description's services. If it is the application's public name, add it as  Host  under http.headers"
                                .formatted(authority)));
    }
}
