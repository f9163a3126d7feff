package dev.ordeal.results.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.results.record.JsonStrings;
import dev.ordeal.results.record.Secrets;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// Masks the secrets in a stored file, so that it keeps its format: JSON still parses, and a page still runs its scripts.
final class MaskedFiles {
    /// The parts of a page or an XML file that are more than markup. Each alternative matches only the content.
    private static final Pattern CONTENT =
            Pattern.compile(
                    "(?s)(?<code>(?<=<script>).*?(?=</script>)|(?<=<style>).*?(?=</style>))"
                            + "|(?<json>(?<=<script type=\"application/json\" id=\"data\">)[^<]+)"
                            + "|(?<packed>(?<=>)H4sI[A-Za-z0-9+/=]+(?=<))"
                            + "|(?<=>)[^<]+|(?<==\")[^\"]+");

    /// A whole plan, which the corpus stores as a string.
    private static final Pattern NESTED_PLAN =
            Pattern.compile("(?s)\\{\\s*\"version\": ?\\d+,.*\"strikes\".*}\\s*");

    private MaskedFiles() {}

    /// Returns the content of a file without the secrets in [Secrets#KNOWN]; empty if the file is damaged.
    static Optional<byte[]> mask(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".html") || name.endsWith(".xml")) {
            return convert(file, MaskedFiles::maskMarkup);
        }
        return name.endsWith(".md")
                ? convert(file, Secrets.KNOWN::withoutKnownValues)
                : replaceInJson(file, Secrets.KNOWN::masked);
    }

    /// Returns the content of a JSON file with each string replaced; empty if the file is damaged.
    static Optional<byte[]> replaceInJson(Path file, UnaryOperator<String> replacement)
            throws IOException {
        return convert(file, json -> replaceStrings(json, replacement) + "\n");
    }

    private static String replaceStrings(String json, UnaryOperator<String> replacement) {
        return JsonStrings.replace(
                json,
                text ->
                        NESTED_PLAN.matcher(text).matches()
                                ? replaceStrings(text, replacement)
                                : replacement.apply(text));
    }

    private static Optional<byte[]> convert(Path file, UnaryOperator<String> conversion)
            throws IOException {
        byte[] content = Files.readAllBytes(file);
        try {
            return Optional.of(
                    file.toString().endsWith(".gz")
                            ? compress(conversion.apply(decompress(content)))
                            : conversion.apply(new String(content, UTF_8)).getBytes(UTF_8));
        } catch (UncheckedIOException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private static String maskMarkup(String markup) {
        return CONTENT.matcher(markup).replaceAll(part -> Matcher.quoteReplacement(maskPart(part)));
    }

    private static String maskPart(MatchResult part) {
        if (part.group("code") != null) {
            return part.group(); // It is ours, and the page allows its scripts by their hashes.
        }
        if (part.group("json") != null) {
            return HtmlPage.embedded(part.group());
        }
        return part.group("packed") != null
                ? HtmlPage.packed(decompress(Base64.getDecoder().decode(part.group())))
                : Secrets.KNOWN.withoutKnownValues(part.group());
    }

    /// Passes on each text of a page or an XML file, also those in its data.
    static void forEachText(String markup, Consumer<String> reader) {
        UnaryOperator<String> visitor =
                text -> {
                    reader.accept(text);
                    return text;
                };
        for (MatchResult part : CONTENT.matcher(markup).results().toList()) {
            if (part.group("json") != null) {
                var _ = JsonStrings.replace(part.group(), visitor);
            } else if (part.group("packed") != null) {
                var _ =
                        JsonStrings.replace(
                                decompress(Base64.getDecoder().decode(part.group())), visitor);
            } else if (part.group("code") == null) {
                reader.accept(part.group());
            }
        }
    }

    private static String decompress(byte[] compressed) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] compress(String text) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(compressed)) {
            out.write(text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return compressed.toByteArray();
    }
}
