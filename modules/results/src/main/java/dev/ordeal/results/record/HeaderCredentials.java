package dev.ordeal.results.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Finds the credentials and the cookies in an HTTP header.
final class HeaderCredentials {
    private static final Pattern AUTHORIZATION = Pattern.compile("(?i)(proxy-)?authorization");
    private static final Pattern SECRET_HEADER =
            Pattern.compile(
                    "(?i)(token|secret|password|api-?key|master-key|auth|[cx]srf|session|session-?id|jwt)$");

    private HeaderCredentials() {}

    static List<String> find(String name, String value) {
        if (!AUTHORIZATION.matcher(name).matches()) {
            return SECRET_HEADER.matcher(name).find() ? List.of(value) : List.of();
        }
        String token = value.substring(value.indexOf(' ') + 1);
        if (!value.matches("(?i)basic [a-z0-9+/]+={0,2}") || token.length() % 4 != 0) {
            return List.of(token);
        }
        String login = new String(Base64.getDecoder().decode(token), UTF_8);
        // Some APIs take their key as the user, with an empty password.
        return List.of(token, login.replaceFirst("^[^:]*:(?=.)|:$", ""));
    }

    /// Returns the values of the cookies by their names.
    static Map<String, String> findCookies(String name, String value) {
        List<String> pairs =
                switch (name.toLowerCase(Locale.ROOT)) {
                    case "cookie" -> List.of(value.split(";", -1));
                    case "set-cookie" -> List.of(value.split(";", 2)[0]);
                    default -> List.of();
                };
        Map<String, String> cookies = new LinkedHashMap<>();
        for (String pair : pairs) {
            String[] parts = pair.split("=", 2);
            cookies.put(parts[0].strip(), parts[parts.length - 1].strip());
        }
        return cookies;
    }
}
