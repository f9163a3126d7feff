package dev.ordeal.descriptions.http;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cookie that a server has set.
///
/// @param expiry null if it lasts for the session
record Cookie(String name, String value, String path, @Nullable Instant expiry) {
    private static final BigInteger MAX_AGE_SECONDS = BigInteger.valueOf(Integer.MAX_VALUE);

    /// Reads a `Set-Cookie` header as browsers do (RFC 6265 §5.2): the value stays as it is, and a malformed attribute is ignored.
    /// The JDK's `HttpCookie` would remove the quotes of a value, and take `Expires=0` for a date in the past.
    ///
    /// @param requested the path of the request
    static Optional<Cookie> parse(String header, String requested) {
        List<String[]> pairs =
                Stream.of(header.split(";", -1)).map(pair -> pair.split("=", 2)).toList();
        String[] first = pairs.getFirst();
        if (first.length < 2
                || first[0].trim().isEmpty()
                || (first[0] + first[1]).chars().anyMatch(HeaderText::isForbidden)) {
            return Optional.empty();
        }
        List<String[]> attributes = pairs.subList(1, pairs.size());
        String path =
                findValues("Path", attributes)
                        .findFirst()
                        .filter(typed -> typed.startsWith("/"))
                        .orElse(requested.substring(0, Math.max(1, requested.lastIndexOf('/'))));
        Instant expiry =
                Stream.concat(
                                findValues("Max-Age", attributes).map(Cookie::parseMaxAge),
                                findValues("Expires", attributes).map(HttpDates::parse))
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElse(null);
        return Optional.of(new Cookie(first[0].trim(), first[1].trim(), path, expiry));
    }

    /// Returns the values of an attribute. The last one comes first, because it overrides the others.
    private static Stream<String> findValues(String attribute, List<String[]> attributes) {
        return attributes.reversed().stream()
                .filter(pair -> pair.length == 2 && pair[0].trim().equalsIgnoreCase(attribute))
                .map(pair -> pair[1].trim());
    }

    private static Optional<Instant> parseMaxAge(String typed) {
        if (!typed.matches("-?\\d+")) {
            return Optional.empty();
        }
        BigInteger seconds = new BigInteger(typed).min(MAX_AGE_SECONDS);
        return Optional.of(
                seconds.signum() > 0
                        ? Instant.now().plusSeconds(seconds.longValue())
                        : Instant.EPOCH);
    }

    boolean isExpired() {
        return expiry != null && !expiry.isAfter(Instant.now());
    }

    /// Whether a request for this path gets the cookie.
    boolean appliesTo(String requested) {
        return (requested + "/").startsWith(path.endsWith("/") ? path : path + "/");
    }
}
