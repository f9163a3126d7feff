package dev.ordeal.nemesis.outside;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One kind of request that a stub answers.
///
/// @param ports each takes both HTTP and HTTPS
/// @param path with placeholders such as `{id}`, which match anything but a slash
/// @param idempotency the header with the idempotency key, or a JSON pointer to its field; empty: each request has an effect
public record StubRoute(
        String name,
        String host,
        List<Integer> ports,
        String method,
        String path,
        String idempotency,
        AnswerTemplate answer) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    public StubRoute {
        ports = List.copyOf(ports);
    }

    /// The names of the placeholders in a path.
    public static List<String> placeholders(String path) {
        return PLACEHOLDER.matcher(path).results().map(found -> found.group(1)).toList();
    }

    /// The values of the placeholders; empty if the request has another method or path.
    Optional<Map<String, String>> match(String requestMethod, String requestPath) {
        String pattern =
                Stream.of(PLACEHOLDER.split(path, -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("([^/]+)"));
        Matcher matcher = Pattern.compile(pattern).matcher(requestPath);
        if (!method.equals(requestMethod) || !matcher.matches()) {
            return Optional.empty();
        }
        Map<String, String> values = new LinkedHashMap<>();
        List<String> names = placeholders(path);
        for (int i = 0; i < names.size(); i++) {
            values.put(
                    names.get(i), StubRequest.urlDecode(matcher.group(i + 1).replace("+", "%2B")));
        }
        return Optional.of(values);
    }

    /// Whether it matches every request of another route.
    public boolean hides(StubRoute other) {
        return host.equals(other.host)
                && ports.containsAll(other.ports)
                && match(other.method, other.path).isPresent();
    }

    /// Whether a fault that is aimed at this host or route hits it. An empty name means all.
    public boolean isTarget(String target) {
        return target.isEmpty() || target.equals(name) || target.equalsIgnoreCase(host);
    }

    /// Empty if the request has none.
    String idempotencyKey(StubRequest request, JsonNode fields) {
        return idempotency.startsWith("/")
                ? AnswerTemplate.text(fields.at(idempotency))
                : request.header(idempotency);
    }
}
