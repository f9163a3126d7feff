package dev.ordeal.descriptions.yaml;

import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The key `http.to`: the service that gets the requests, and its client port.
///
/// @param http the section, for problems
/// @param scheme "http", "https", or empty if none is typed
record HttpTarget(Section http, String scheme, String service, int port) {
    private static final Pattern FORM =
            Pattern.compile("(?:(https?)://)?([\\w.-]+)(?::([1-9]\\d{0,4}))?/?");
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    static Optional<HttpTarget> read(Section file) {
        return file.section("http")
                .flatMap(http -> http.optionalText("to").map(typed -> parse(http, typed)));
    }

    private static HttpTarget parse(Section http, String typed) {
        Matcher parts = FORM.matcher(typed);
        if (parts.matches()) {
            String scheme = Objects.requireNonNullElse(parts.group(1), "");
            int usualPort = scheme.equals("https") ? HTTPS_PORT : HTTP_PORT;
            int port = parts.group(3) == null ? usualPort : Integer.parseInt(parts.group(3));
            if (port <= 65_535) {
                return new HttpTarget(http, scheme, parts.group(2), port);
            }
        }
        http.problem(
                "to",
                "http.to must be a service and its port, such as \"api:8000\" or \"https://api:8443\"; not \"%s\""
                        .formatted(typed));
        return new HttpTarget(http, "", typed, HTTP_PORT);
    }

    /// The ports of the service, with this one as the client port.
    List<Port> addTo(List<Port> ports) {
        Port client = new Port(TestedSystem.CLIENT, port);
        List<Port> result = new ArrayList<>(List.of(client));
        for (Port other : ports) {
            if (other.number() != port && !other.name().equals(client.name())) {
                result.add(other);
            } else if (!other.equals(client) && !other.name().equals(Integer.toString(port))) {
                http.problem(
                        "to",
                        "http.to makes %s the client port, but ports has %s: %s; write  client: %s  there"
                                .formatted(port, other.name(), other.number(), port));
            }
        }
        return result;
    }

    void requireAmong(Collection<String> services) {
        if (!services.contains(service)) {
            http.problem(
                    "to",
                    "http.to: there is no service \"%s\"; choose from %s"
                            .formatted(service, String.join(", ", services)));
        }
    }
}
