package dev.ordeal.descriptions.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The cookies of one client of one site. It ignores `Domain` and `Secure`, because clients reach the application by its address, and often
/// behind the place where TLS ends. Cookies expire by the system's clock, which in a simulation is the simulated one.
public final class CookieJar {
    private final List<Cookie> cookies = new ArrayList<>();

    /// The request with the cookies for its path, after any that it has already.
    public synchronized HttpSession.Request addTo(HttpSession.Request request) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        unexpired()
                .filter(cookie -> cookie.appliesTo(path(request)))
                .sorted(Comparator.comparingInt(cookie -> -cookie.path().length()))
                .forEach(cookie ->
                        headers.merge(
                                "Cookie",
                                cookie.name() + "=" + cookie.value(),
                                (first, next) -> first + "; " + next));
        return new HttpSession.Request(request.method(), request.path(), headers, request.body());
    }

    public synchronized void store(HttpSession.Request request, HttpSession.Response response) {
        for (String header : response.setCookies()) {
            Cookie.parse(header, path(request))
                    .ifPresent(cookie -> {
                        cookies.removeIf(old ->
                                old.name().equals(cookie.name())
                                        && old.path().equals(cookie.path()));
                        cookies.add(cookie);
                    });
        }
    }

    /// The value of the newest cookie with this name.
    public synchronized Optional<String> value(String name) {
        return unexpired()
                .filter(cookie -> cookie.name().equals(name))
                .map(Cookie::value)
                .reduce((older, newer) -> newer);
    }

    public synchronized void clear() {
        cookies.clear();
    }

    private Stream<Cookie> unexpired() {
        return cookies.stream().filter(cookie -> !cookie.isExpired());
    }

    private static String path(HttpSession.Request request) {
        return request.path().split("\\?", 2)[0];
    }
}
