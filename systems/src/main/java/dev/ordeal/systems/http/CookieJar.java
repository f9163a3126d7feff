package dev.ordeal.systems.http;

import java.net.HttpCookie;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The cookies of one client of one site. It ignores `Domain` and `Secure`, because clients reach the application by its address, and behind the
/// place where TLS ends. The JDK's `CookieManager` would drop such cookies, and sends those with `Max-Age` in the obsolete syntax of RFC 2965.
public final class CookieJar {
    private record Cookie(String name, String value, String path, HttpCookie attributes) {
        /// RFC 6265, section 5.1.4.
        boolean isFor(String requested) {
            return requested.equals(path)
                    || requested.startsWith(path.endsWith("/") ? path : path + "/");
        }
    }

    private final List<Cookie> cookies = new ArrayList<>();

    /// The request with the cookies for its path, after any that it has already.
    public synchronized HttpSession.Request addTo(HttpSession.Request request) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        unexpired()
                .filter(cookie -> cookie.isFor(path(request)))
                .sorted(Comparator.comparingInt(cookie -> -cookie.path.length()))
                .forEach(cookie ->
                        headers.merge(
                                "Cookie",
                                cookie.name + "=" + cookie.value,
                                (first, next) -> first + "; " + next));
        return new HttpSession.Request(request.method(), request.path(), headers, request.body());
    }

    public synchronized void store(HttpSession.Request request, HttpSession.Response response) {
        for (String header : response.setCookies()) {
            parse(header, path(request))
                    .ifPresent(cookie -> {
                        cookies.removeIf(old ->
                                old.name.equals(cookie.name) && old.path.equals(cookie.path));
                        cookies.add(cookie);
                    });
        }
    }

    /// The value of the newest cookie with this name.
    public synchronized Optional<String> value(String name) {
        return unexpired()
                .filter(cookie -> cookie.name.equals(name))
                .map(Cookie::value)
                .reduce((older, newer) -> newer);
    }

    public synchronized void clear() {
        cookies.clear();
    }

    private Stream<Cookie> unexpired() {
        return cookies.stream().filter(cookie -> !cookie.attributes.hasExpired());
    }

    /// Empty for a malformed cookie, which browsers ignore too.
    private static Optional<Cookie> parse(String header, String requested) {
        String pair = header.split(";", 2)[0];
        int equals = pair.indexOf('=');
        if (equals < 1 || pair.chars().anyMatch(Character::isISOControl)) {
            return Optional.empty();
        }
        HttpCookie attributes;
        try {
            // The JDK would strip the value's quotes, and split it at commas.
            attributes =
                    HttpCookie.parse("name=value" + header.substring(pair.length())).getFirst();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        String path = attributes.getPath();
        if (path == null || !path.startsWith("/")) {
            path = requested.substring(0, Math.max(1, requested.lastIndexOf('/')));
        }
        return Optional.of(
                new Cookie(
                        pair.substring(0, equals).strip(),
                        pair.substring(equals + 1).strip(),
                        path,
                        attributes));
    }

    private static String path(HttpSession.Request request) {
        return request.path().split("\\?", 2)[0];
    }
}
