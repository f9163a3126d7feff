package dev.ordeal.descriptions.compose;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads which TCP ports of a service have a fixed number on the engine's host.
final class PublishedPorts {
    /// `[ADDRESS:]HOST:CONTAINER[/tcp]`, where each port may be a range.
    private static final Pattern SHORT_FORM =
            Pattern.compile(
                    "(?:.*:)?(?<host>\\d{1,5})(?:-\\d+)?:(?<first>\\d{1,5})(?:-(?<last>\\d{1,5}))?(?:/tcp)?");

    private static final int MAX_PORT = 65_535;

    private PublishedPorts() {}

    /// The ports in the container, by their addresses on the host.
    static Map<InetSocketAddress, Integer> read(Value ports, InetAddress host) {
        Map<InetSocketAddress, Integer> published = new LinkedHashMap<>();
        for (Value entry : ports.list()) {
            Matcher parts = SHORT_FORM.matcher(shortForm(entry));
            if (parts.matches()) {
                int outer = Integer.parseInt(parts.group("host"));
                int first = Integer.parseInt(parts.group("first"));
                int last =
                        parts.group("last") == null ? first : Integer.parseInt(parts.group("last"));
                for (int port = first; port <= last && Math.max(port, outer) <= MAX_PORT; port++) {
                    published.put(new InetSocketAddress(host, outer++), port);
                }
            }
        }
        return published;
    }

    private static String shortForm(Value entry) {
        return entry.isMap()
                ? "%s:%s/%s"
                        .formatted(
                                entry.get("published").text(),
                                entry.get("target").text(),
                                entry.get("protocol").textOr("tcp"))
                : entry.text();
    }
}
