package dev.ordeal.descriptions.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Percent-encoding, and the parts of the URLs that servers send. These often have characters that [java.net.URI] refuses.
final class Urls {
    /// RFC 3986, appendix B.
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "(?s)(?:([A-Za-z][\\w+.-]*):)?(?://([^/?#]*))?([^?#]*)(\\?[^#]*)?(?:#.*)?");

    private static final Pattern ESCAPES = Pattern.compile("(%\\p{XDigit}{2})+");
    private static final Pattern UNSENDABLE = Pattern.compile("[^!-~]+");
    private static final Pattern ROOTED = Pattern.compile("(?is)(/|https?://).*");

    /// A URL that is relative to a request.
    ///
    /// @param scheme and `authority`: empty if the URL has none
    /// @param target the path and the query for the request line
    record Resolved(String scheme, String authority, String target) {}

    private Urls() {}

    static String encoded(@Nullable Object value) {
        return URLEncoder.encode(Variables.text(value), UTF_8).replace("+", "%20");
    }

    /// Leaves a text with a broken escape as it is.
    static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return text;
        }
    }

    /// Changes the escapes of a form from UTF-8 to another charset.
    static String reencoded(String form, Charset charset) {
        return ESCAPES.matcher(form)
                .replaceAll(escapes -> URLEncoder.encode(decoded(escapes.group()), charset));
    }

    /// Whether a text begins like an absolute URL or path.
    static boolean isRooted(String text) {
        return ROOTED.matcher(text).matches();
    }

    /// @param base the path and query of the request
    static Resolved resolve(String base, String reference) {
        Matcher parts = REFERENCE.matcher(reference.strip());
        var _ = parts.matches(); // Every part is optional.
        String authority = Objects.requireNonNullElse(parts.group(2), "");
        String path = parts.group(3);
        String query = Objects.requireNonNullElse(parts.group(4), "");
        String basePath = base.split("\\?", 2)[0];
        if (path.isEmpty()) {
            path = authority.isEmpty() ? (query.isEmpty() ? base : basePath) : "/";
        } else if (!path.startsWith("/")) {
            path = withoutDotSegments(basePath.substring(0, basePath.lastIndexOf('/') + 1) + path);
        }
        return new Resolved(
                Objects.requireNonNullElse(parts.group(1), "").toLowerCase(Locale.ROOT),
                authority.substring(authority.lastIndexOf('@') + 1),
                UNSENDABLE.matcher(path + query).replaceAll(text -> encoded(text.group())));
    }

    private static String withoutDotSegments(String path) {
        List<String> kept = new ArrayList<>();
        for (String segment : path.replaceFirst("/(\\.\\.?)$", "/$1/").split("/", -1)) {
            if (segment.equals("..") && kept.size() > 1) {
                kept.removeLast();
            } else if (!segment.matches("\\.\\.?")) {
                kept.add(segment);
            }
        }
        return String.join("/", kept);
    }

    /// The value of a parameter in the query; empty if it has none.
    static Optional<String> parameter(String target, String name) {
        return pairs(target)
                .filter(pair -> isNamed(pair, name))
                .map(pair -> decoded(pair.substring(pair.indexOf('=') + 1)))
                .findFirst();
    }

    static String withParameter(String target, String name, Object value) {
        return Stream.concat(
                        pairs(target).filter(pair -> !isNamed(pair, name)),
                        Stream.of(encoded(name) + "=" + encoded(value)))
                .collect(Collectors.joining("&", target.split("\\?", 2)[0] + "?", ""));
    }

    private static Stream<String> pairs(String target) {
        return Stream.of(target.split("\\?", 2))
                .skip(1)
                .flatMap(query -> Stream.of(query.split("&", -1)))
                .filter(pair -> !pair.isEmpty());
    }

    private static boolean isNamed(String pair, String name) {
        return decoded(pair.split("=", 2)[0]).equals(name);
    }
}
