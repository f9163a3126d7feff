package dev.ordeal.checker.io;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.LineNumberReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/// Turns the bytes of a user's file into text. A file is in UTF-8, unless a byte order mark names another encoding of Unicode.
/// Nothing is guessed, and nothing is replaced, since that could make different values equal.
public final class TextFiles {
    /// The problem of a file with zero bytes, which are valid UTF-8 but occur in no text.
    public static final String ZERO_BYTES =
            "has zero bytes, so the file is binary, or UTF-16 without a byte order mark: save it as text in UTF-8";

    private static final int CHUNK = 1 << 16;

    static {
        Library.COMMONS_IO.require();
    }

    private TextFiles() {}

    /// The bytes after the byte order mark, if there is one.
    // The builder needs Commons IO 2.12, and the libraries of a user's tests may bring an older
    // one.
    @SuppressWarnings("deprecation")
    public static BOMInputStream skipMark(InputStream bytes) throws IOException {
        return new BOMInputStream(
                bytes,
                ByteOrderMark.UTF_8,
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE,
                ByteOrderMark.UTF_32LE,
                ByteOrderMark.UTF_32BE);
    }

    public static Charset charsetOf(BOMInputStream bytes) throws IOException {
        return bytes.hasBOM() ? Charset.forName(bytes.getBOMCharsetName()) : UTF_8;
    }

    /// Opens a text that may be long. Its reader throws a `CharacterCodingException` at malformed bytes.
    public static BufferedReader open(InputStream bytes) throws IOException {
        BOMInputStream text = skipMark(bytes);
        return new BufferedReader(new InputStreamReader(text, charsetOf(text).newDecoder()));
    }

    /// Decodes a whole file.
    ///
    /// @throws NotTextException with the first line that is not text
    public static String decode(byte[] file) throws IOException {
        BOMInputStream unmarked = skipMark(new ByteArrayInputStream(file));
        Charset charset = charsetOf(unmarked);
        ByteBuffer bytes = ByteBuffer.wrap(unmarked.readAllBytes());
        CharBuffer decoded = CharBuffer.allocate(file.length);
        boolean malformed = charset.newDecoder().decode(bytes, decoded, true).isError();
        String text = decoded.flip().toString();
        if (text.contains("\0")) {
            throw NotTextException.zeroByte(findLine(new StringReader(text), text.indexOf(0)));
        }
        if (malformed) {
            long line = findLine(new StringReader(text), text.length());
            throw NotTextException.malformed(line, charset, bytes.get());
        }
        return text;
    }

    /// Checks a file of any length, for readers that decode it themselves. The last character may be incomplete, because killed
    /// programs leave such files.
    ///
    /// @throws NotTextException with the first line that is not UTF-8
    public static void requireUtf8(Path file) throws IOException {
        CharsetDecoder decoder = UTF_8.newDecoder();
        CharBuffer unused = CharBuffer.allocate(CHUNK);
        ByteBuffer bytes = ByteBuffer.allocate(CHUNK);
        long passed = 0;
        try (InputStream in = Files.newInputStream(file)) {
            // Later zero bytes are left to the reader, because a power failure can leave them at
            // the end.
            bytes.put(in.readNBytes(2));
            if (bytes.position() == 2 && (bytes.get(0) == 0 || bytes.get(1) == 0)) {
                throw NotTextException.zeroByte(1);
            }
            for (int read = 0; read >= 0; ) {
                bytes.position(bytes.position() + read).flip();
                if (decoder.decode(bytes, unused.clear(), false).isError()) {
                    long line = findLine(file, passed + bytes.position());
                    throw NotTextException.malformed(line, UTF_8, bytes.get());
                }
                passed += bytes.position();
                bytes.compact();
                read = in.read(bytes.array(), bytes.position(), bytes.remaining());
            }
        }
    }

    /// Returns the line, from 1, of the byte at this offset of a file in UTF-8.
    public static long findLine(Path file, long offset) throws IOException {
        try (Reader bytes = Files.newBufferedReader(file, ISO_8859_1)) {
            return findLine(bytes, offset);
        }
    }

    private static long findLine(Reader text, long offset) throws IOException {
        LineNumberReader lines = new LineNumberReader(text);
        return lines.skip(offset) == 0 ? 1 : lines.getLineNumber() + 1L;
    }
}
