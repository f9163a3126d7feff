package dev.ordeal.descriptions.http;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.hc.client5.http.cookie.CommonCookieAttributeHandler;
import org.apache.hc.client5.http.cookie.Cookie;
import org.apache.hc.client5.http.cookie.CookieOrigin;
import org.apache.hc.client5.http.cookie.MalformedCookieException;
import org.apache.hc.client5.http.impl.cookie.BasicClientCookie;
import org.apache.hc.client5.http.impl.cookie.BasicPathHandler;
import org.apache.hc.client5.http.impl.cookie.LaxExpiresHandler;
import org.apache.hc.client5.http.impl.cookie.LaxMaxAgeHandler;

/// The cookies of one client of one site. It ignores `Domain` and `Secure`, because clients reach the application by its address, and often
/// behind the place where TLS ends. Cookies expire by the system's clock, which in a simulation is the simulated one.
public final class CookieJar {
    /// `Max-Age` comes after `Expires`, because it overrides it.
    private static final List<CommonCookieAttributeHandler> ATTRIBUTES =
            List.of(
                    BasicPathHandler.INSTANCE,
                    LaxExpiresHandler.INSTANCE,
                    LaxMaxAgeHandler.INSTANCE);

    private final List<Cookie> cookies = new ArrayList<>();

    /// The request with the cookies for its path, after any that it has already.
    public synchronized HttpSession.Request addTo(HttpSession.Request request) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        CookieOrigin origin = new CookieOrigin("any", 0, path(request), false);
        unexpired()
                .filter(cookie -> BasicPathHandler.INSTANCE.match(cookie, origin))
                .sorted(Comparator.comparingInt(cookie -> -cookie.getPath().length()))
                .forEach(cookie ->
                        headers.merge(
                                "Cookie",
                                cookie.getName() + "=" + cookie.getValue(),
                                (first, next) -> first + "; " + next));
        return new HttpSession.Request(request.method(), request.path(), headers, request.body());
    }

    public synchronized void store(HttpSession.Request request, HttpSession.Response response) {
        for (String header : response.setCookies()) {
            parse(header, path(request))
                    .ifPresent(cookie -> {
                        cookies.removeIf(old ->
                                old.getName().equals(cookie.getName())
                                        && old.getPath().equals(cookie.getPath()));
                        cookies.add(cookie);
                    });
        }
    }

    /// Reads a `Set-Cookie` header as browsers do (RFC 6265 §5.2): the value stays as it is, and a malformed attribute is ignored.
    /// HttpClient's `CookieSpec` would change the quotes and backslashes in a value, and drop a cookie with `Expires=0`.
    ///
    /// @param requested the path of the request
    static Optional<Cookie> parse(String header, String requested) {
        List<String[]> pairs =
                Stream.of(header.split(";", -1)).map(pair -> pair.split("=", 2)).toList();
        String[] first = pairs.getFirst();
        if (first.length < 2
                || first[0].isBlank()
                || (first[0] + first[1]).chars().anyMatch(Character::isISOControl)) {
            return Optional.empty();
        }
        BasicClientCookie cookie = new BasicClientCookie(first[0].strip(), first[1].strip());
        for (CommonCookieAttributeHandler attribute : ATTRIBUTES) {
            for (String[] pair : pairs.subList(1, pairs.size())) {
                if (pair.length == 2
                        && pair[0].strip().equalsIgnoreCase(attribute.getAttributeName())) {
                    try {
                        attribute.parse(cookie, pair[1].strip());
                    } catch (MalformedCookieException | DateTimeException e) {
                        // The cookie counts without this attribute.
                    }
                }
            }
        }
        if (cookie.getPath() == null || !cookie.getPath().startsWith("/")) {
            cookie.setPath(requested.substring(0, Math.max(1, requested.lastIndexOf('/'))));
        }
        return Optional.of(cookie);
    }

    /// The value of the newest cookie with this name.
    public synchronized Optional<String> value(String name) {
        return unexpired()
                .filter(cookie -> cookie.getName().equals(name))
                .map(Cookie::getValue)
                .reduce((older, newer) -> newer);
    }

    public synchronized void clear() {
        cookies.clear();
    }

    private Stream<Cookie> unexpired() {
        return cookies.stream().filter(cookie -> !cookie.isExpired(Instant.now()));
    }

    private static String path(HttpSession.Request request) {
        return request.path().split("\\?", 2)[0];
    }
}
