package dev.ordeal.results.page;

import static java.util.stream.Collectors.joining;

import dev.ordeal.results.record.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/// Makes a page that is one file: its style, scripts and data are inside.
///
/// Recorded values reach the page in two ways only: as escaped text, and in a block of JSON that cannot end its element. The page's
/// security policy allows only the scripts that it was made with, by their hash, so even a mistake here could run nothing.
public final class HtmlPage {
    private static final String CHARTS = "uplot/";
    private static final String DIRECTIONS =
            "\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069";
    private static final Pattern PLACE = Pattern.compile("@([A-Z]+)@");

    private HtmlPage() {}

    /// Fills the places in the template, such as `@TITLE@`.
    ///
    /// @param parts by their place, as HTML. `STYLE`, `HASHES`, `DATA`, `LICENCE` and `SCRIPTS` are added to them
    /// @param json the data, which scripts find in the element `#data`
    /// @param scripts run after the building blocks, and after the charting library if the template has a place for its licence
    public static String of(
            String template, Map<String, String> parts, String json, List<String> scripts) {
        List<String> all = new ArrayList<>();
        if (template.contains("@LICENCE@")) {
            all.add(own(CHARTS + "uPlot.iife.min.js").strip());
        }
        List.of("blocks.js", "finding.js", "words.js", "address.js")
                .forEach(name -> all.add(own(name)));
        all.addAll(scripts);
        all.add(own("terms.js"));
        Map<String, String> filled = new HashMap<>(parts);
        filled.put("STYLE", own(CHARTS + "uPlot.min.css") + own("page.css"));
        filled.put("HASHES", all.stream().map(HtmlPage::hash).collect(joining(" ")));
        filled.put("DATA", embedded(json));
        filled.put("LICENCE", own(CHARTS + "LICENSE").replace("--", "- -").strip());
        filled.put("SCRIPTS", "<script>" + String.join("</script>\n<script>", all) + "</script>");
        // In one pass, so that inserted text is never searched for placeholders.
        return PLACE.matcher(template)
                .replaceAll(place ->
                        Matcher.quoteReplacement(
                                Objects.requireNonNull(
                                        filled.get(place.group(1)),
                                        () -> "nothing fills the place " + place.group())));
    }

    /// Returns the data with its secrets masked, in a form that cannot end its element.
    public static String embedded(String json) {
        String text = Secrets.KNOWN.maskedJson(json);
        StringBuilder safe = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == '<') {
                safe.append("\\u003c");
            } else if (next > 127 && DIRECTIONS.indexOf(next) >= 0) {
                // Values may change the direction of the text after them, as in Printable.
                safe.append("\\\\u").append(HexFormat.of().toHexDigits(next));
            } else {
                safe.append(next);
            }
        }
        return safe.toString();
    }

    /// The data with its secrets masked, compressed with gzip, in Base64.
    public static String packed(String json) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(embedded(json).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    public static String link(String url, String text) {
        return "<a href=\"%s\">%s</a>".formatted(escape(url), escape(text));
    }

    /// A name as one segment of a URL.
    public static String urlEncode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /// The size that this data has in a page.
    public static int bytesOf(String json) {
        return embedded(json).getBytes(StandardCharsets.UTF_8).length;
    }

    /// The text as HTML, also within an attribute, with its secrets masked.
    public static String escape(String text) {
        String tags =
                Secrets.KNOWN
                        .masked(text)
                        .replace("&", "&amp;")
                        .replace("<", "&lt;")
                        .replace(">", "&gt;");
        return tags.replace("\"", "&quot;").replace("'", "&#39;");
    }

    private static String own(String name) {
        return resource(HtmlPage.class, name);
    }

    public static String resource(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing from the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String script) {
        return "'sha256-" + Base64.getEncoder().encodeToString(sha256(script)) + "'";
    }

    public static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256")
                    .digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
