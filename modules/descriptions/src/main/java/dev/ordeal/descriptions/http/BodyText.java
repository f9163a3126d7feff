package dev.ordeal.descriptions.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.checker.io.TextFiles;
import io.airlift.compress.v3.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.hc.core5.http.ContentType;

/// Decodes the body of a response: first its `Content-Encoding`, then its characters.
public final class BodyText {
    public static final int MAX_BYTES = 16 << 20;

    /// The types that can declare a charset inside of their body, where Ordeal does not look for it.
    private static final Pattern MARKUP = Pattern.compile("(?i)(text/html|[^;]*[/+]xml)\\b");

    private static final Pattern COMMA = Pattern.compile("\\s*,\\s*");

    private BodyText() {}

    /// Decodes a complete body.
    ///
    /// @throws IOException with the words that continue "the response has"
    static String of(byte[] body, Map<String, String> headers) throws IOException {
        byte[] bytes = body;
        String codings = headers.getOrDefault("Content-Encoding", "").toLowerCase(Locale.ROOT);
        for (String coding : List.of(COMMA.split(codings, -1)).reversed()) {
            bytes = bytes.length == 0 ? bytes : decompressed(bytes, coding);
        }
        return decodeText(bytes, headers.getOrDefault("Content-Type", ""));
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
            case "deflate" ->
                    new InflaterInputStream(in, new Inflater(!hasZlibHeader(bytes))) {
                        @Override
                        public void close() {
                            inf.close();
                        }
                    };
            // The decoder in Java, because a client may run in a simulation.
            case "zstd" -> new ZstdInputStream(in);
            default -> in;
        };
    }

    /// Whether the data begins as RFC 1950 says. Some servers send raw deflate data without that wrapper.
    private static boolean hasZlibHeader(byte[] bytes) {
        return bytes.length >= 2
                && (bytes[0] & 0x8F) == 8
                && Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort()) % 31 == 0;
    }

    /// Decodes by the byte order mark, or else by the header, or else as UTF-8.
    private static String decodeText(byte[] bytes, String contentType) throws IOException {
        BOMInputStream in = TextFiles.skipMark(new ByteArrayInputStream(bytes));
        Optional<Charset> declared =
                in.hasBOM() ? Optional.of(TextFiles.charsetOf(in)) : charsetOf(contentType);
        if (declared.isPresent() || !MARKUP.matcher(contentType).lookingAt()) {
            return new String(in.readAllBytes(), declared.orElse(UTF_8));
        }
        // Replaced characters would look like a value that nobody has written.
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new IOException(
                    "a body that is not UTF-8, and no charset in its Content-Type", e);
        }
    }

    /// Empty if a `Content-Type` names no charset that Java knows.
    public static Optional<Charset> charsetOf(String contentType) {
        return Optional.ofNullable(ContentType.parseLenient(contentType))
                .map(ContentType::getCharset);
    }
}
