package dev.ordeal.descriptions.operations;

import static dev.ordeal.checker.io.Json.EXACT_JSON;

import dev.ordeal.descriptions.http.CookieJar;
import dev.ordeal.descriptions.http.HttpSession;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Where a response has a value to keep.
///
/// @param place a JSON pointer, or the name of a header or cookie; empty for the body
/// @param pattern whose only group is the value; null: all of it
public record Keep(Source source, String place, @Nullable Pattern pattern) {
    /// What template engines write for the special characters of an attribute.
    private static final Pattern ENTITY =
            Pattern.compile("&(amp|lt|gt|quot|apos|#\\d{1,5}|#x\\p{XDigit}{1,4});");

    public enum Source {
        JSON,
        HEADER,
        COOKIE,
        BODY
    }

    /// Empty if the response lacks the value, or has `null` there.
    Optional<Object> from(HttpSession.Response response, CookieJar cookies) {
        Optional<Object> whole =
                switch (source) {
                    case JSON ->
                            Optional.of(HttpCall.parsed(response.body()).at(place))
                                    .filter(found -> !found.isMissingNode())
                                    .map(found -> EXACT_JSON.convertValue(found, Object.class));
                    case HEADER ->
                            Optional.ofNullable(
                                    place.equalsIgnoreCase("Set-Cookie") && pattern != null
                                            ? String.join("\n", response.setCookies())
                                            : response.headers().get(place));
                    case COOKIE -> cookies.value(place).map(Urls::decoded);
                    case BODY -> Optional.of(response.body());
                };
        if (pattern == null) {
            return whole;
        }
        boolean isHtml =
                source == Source.BODY
                        && response.headers().getOrDefault("Content-Type", "").contains("html");
        String text = whole.map(Variables::text).orElse(null);
        Matcher match = pattern.matcher(Objects.requireNonNullElse(text, ""));
        if (text == null || !match.find() || match.group(1) == null) {
            return Optional.empty();
        }
        String value = isHtml ? unescaped(match.group(1)) : match.group(1);
        return Optional.of(decodedIfInUrl(value, text.substring(0, match.start(1))));
    }

    /// A part of a URL is kept without its percent-encoding, because it is encoded again where it is used.
    ///
    /// @param before the text in front of the value
    private String decodedIfInUrl(String value, String before) {
        int start = before.length();
        while (start > 0 && " \t\r\n\"'<>".indexOf(before.charAt(start - 1)) < 0) {
            start--;
        }
        String url = before.substring(start);
        boolean isInUrl =
                Urls.isRooted(url)
                        || (source == Source.HEADER && place.matches("(?i)(content-)?location"));
        if (!isInUrl || (Urls.isRooted(value) && !url.contains("?"))) {
            return value;
        }
        return Urls.decoded(url.contains("?") ? value.replace('+', ' ') : value);
    }

    private static String unescaped(String html) {
        return ENTITY.matcher(html)
                .replaceAll(entity -> Matcher.quoteReplacement(character(entity.group(1))));
    }

    private static String character(String entity) {
        return switch (entity) {
            case "amp" -> "&";
            case "lt" -> "<";
            case "gt" -> ">";
            case "quot" -> "\"";
            case "apos" -> "'";
            default ->
                    Character.toString(
                            entity.startsWith("#x")
                                    ? Integer.parseInt(entity.substring(2), 16)
                                    : Integer.parseInt(entity.substring(1)));
        };
    }

    /// For a message that begins with "no".
    String description() {
        String where =
                switch (source) {
                    case JSON -> place;
                    case HEADER -> "header " + place;
                    case COOKIE -> "cookie " + place;
                    case BODY -> "text";
                };
        return pattern == null ? where : where + " that matches " + pattern;
    }
}
