package dev.ordeal.systems.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.airlift.compress.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/// Decodes the body of a response: first its `Content-Encoding`, then its characters.
public final class BodyText {
    public static final int MAX_BYTES = 16 << 20;

    private static final Pattern CHARSET =
            Pattern.compile("(?i);\\s*charset\\s*=\\s*\"?([\\w.:-]+)");
    private static final Pattern DECLARATION =
            Pattern.compile(
                    "(?i)(?:^<\\?xml\\b[^>]*\\bencoding|<meta\\b[^>]*\\bcharset)\\s*=\\s*[\"']?([\\w.:-]+)");

    /// HTML must declare its charset within so many bytes.
    private static final int DECLARATION_BYTES = 1024;

    private BodyText() {}

    /// Decodes a complete body.
    ///
    /// @throws IOException with the words that continue "the response has"
    static String of(byte[] body, Map<String, String> headers) throws IOException {
        byte[] bytes = body;
        String codings = headers.getOrDefault("Content-Encoding", "").toLowerCase(Locale.ROOT);
        for (String coding : List.of(codings.split("\\s*,\\s*", -1)).reversed()) {
            bytes = bytes.length == 0 ? bytes : decompressed(bytes, coding);
        }
        return characters(bytes, headers.getOrDefault("Content-Type", ""));
    }

    private static byte[] decompressed(byte[] bytes, String coding) throws IOException {
        if (List.of("br", "compress", "x-compress").contains(coding)) {
            throw new IOException(
                    "a body in %s, and Ordeal decodes only gzip, deflate and zstd"
                            .formatted(coding));
        }
        byte[] plain;
        try (InputStream in = decompressing(bytes, coding)) {
            plain = in.readNBytes(MAX_BYTES);
        } catch (IOException | RuntimeException e) {
            throw new IOException("a body that is no complete " + coding, e);
        }
        if (plain.length == MAX_BYTES) {
            throw new IOException("a body of 16 MiB or more");
        }
        return plain;
    }

    /// Some servers write a charset, or `none`, where the coding belongs.
    private static InputStream decompressing(byte[] bytes, String coding) throws IOException {
        InputStream in = new ByteArrayInputStream(bytes);
        return switch (coding) {
            case "gzip", "x-gzip" -> new GZIPInputStream(in);
            case "deflate" -> new InflaterInputStream(in, new Inflater(!hasZlibHeader(bytes)));
            case "zstd" -> new ZstdInputStream(in);
            default -> in;
        };
    }

    /// `deflate` means zlib's format, but some servers leave out its header.
    private static boolean hasZlibHeader(byte[] bytes) {
        return bytes.length > 1
                && (bytes[0] & 0x0f) == 8
                && ((bytes[0] & 0xff) << 8 | (bytes[1] & 0xff)) % 31 == 0;
    }

    /// In the order of browsers: a byte order mark, the header, a declaration in the markup, UTF-8.
    private static String characters(byte[] bytes, String contentType) {
        String start = new String(bytes, 0, Math.min(bytes.length, DECLARATION_BYTES), ISO_8859_1);
        if (start.startsWith("\u00ef\u00bb\u00bf")) {
            return new String(bytes, 3, bytes.length - 3, UTF_8);
        }
        if (start.startsWith("\u00fe\u00ff") || start.startsWith("\u00ff\u00fe")) {
            return new String(bytes, UTF_16);
        }
        // Markup that could be read as ASCII is no UTF-16, whatever it says.
        Optional<Charset> declared =
                start.stripLeading().startsWith("<")
                        ? named(DECLARATION, start).filter(named -> !named.name().startsWith("UTF"))
                        : Optional.empty();
        return new String(bytes, charsetOf(contentType).or(() -> declared).orElse(UTF_8));
    }

    /// Empty if a `Content-Type` names no charset that Java knows.
    public static Optional<Charset> charsetOf(String contentType) {
        return named(CHARSET, contentType);
    }

    private static Optional<Charset> named(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .findFirst()
                .map(found -> Charset.forName(found.group(1), null));
    }
}
