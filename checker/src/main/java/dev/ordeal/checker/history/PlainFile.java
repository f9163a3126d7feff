package dev.ordeal.checker.history;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.airlift.compress.MalformedInputException;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// A file in UTF-8 without compression, as the readers need it: the file itself, or an unpacked or converted copy (gzip, zstd,
/// UTF-16, CR), or the [files of several clients][ClientFiles] one after the other. Closing it deletes the copy.
record PlainFile(Path path, boolean copied) implements AutoCloseable {
    private static final int GZIP = 0x1F8B;
    private static final int ZSTD = 0x28B5;
    private static final int UTF_16_BIG = 0xFEFF;
    private static final int UTF_16_LITTLE = 0xFFFE;
    private static final int CHUNK = 1 << 16;

    /// @throws HistoryFormatException if it is damaged
    static PlainFile of(Path file) {
        PlainFile plain = inUtf8(file);
        try {
            if (!endsLinesWithCr(plain.path)) {
                return plain;
            }
            try (plain) {
                return copy(out -> writeWithLf(plain.path, out));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Whether the first line ends with CR alone, as spreadsheets on a Mac save it.
    private static boolean endsLinesWithCr(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String head = new String(in.readNBytes(CHUNK), StandardCharsets.ISO_8859_1);
            int cr = head.indexOf('\r');
            int lf = head.indexOf('\n');
            return cr >= 0 && (lf < 0 || lf > cr + 1);
        }
    }

    private static void writeWithLf(Path file, OutputStream out) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            for (byte[] some = in.readNBytes(CHUNK); some.length > 0; some = in.readNBytes(CHUNK)) {
                for (int i = 0; i < some.length; i++) {
                    some[i] = some[i] == '\r' ? (byte) '\n' : some[i];
                }
                out.write(some);
            }
        }
    }

    private static PlainFile inUtf8(Path file) {
        try {
            if (Files.isDirectory(file)) {
                return joined(ClientFiles.in(file));
            }
            byte[] first;
            try (InputStream in = Files.newInputStream(file)) {
                // Zeros follow a shorter file.
                first = Arrays.copyOf(in.readNBytes(4), 4);
            }
            return switch (((first[0] & 0xFF) << 8) | (first[1] & 0xFF)) {
                case GZIP -> unpacked(file, "gzip", GZIPInputStream::new);
                case ZSTD -> unpacked(file, "zstd", ZstdInputStream::new);
                case UTF_16_BIG, UTF_16_LITTLE -> recoded(file, StandardCharsets.UTF_16);
                default -> {
                    boolean big = isAscii(first, 1);
                    Charset wide = big ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
                    yield big || isAscii(first, 0)
                            ? recoded(file, wide)
                            : new PlainFile(file, false);
                }
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Whether a file begins with two ASCII characters in UTF-16, each with its byte at this place, and no byte order mark.
    private static boolean isAscii(byte[] first, int place) {
        return first[place] > 0
                && first[place + 2] > 0
                && first[1 - place] == 0
                && first[3 - place] == 0;
    }

    private interface Unpacking {
        InputStream of(InputStream packed) throws IOException;
    }

    private static PlainFile unpacked(Path file, String with, Unpacking unpacking)
            throws IOException {
        PlainFile plain =
                copy(out -> {
                    try (InputStream packed = Files.newInputStream(file);
                            InputStream in = unpacking.of(packed)) {
                        in.transferTo(out);
                    } catch (FileSystemException e) {
                        throw e;
                    } catch (IOException | MalformedInputException e) {
                        throw new HistoryFormatException(
                                "is compressed with %s and damaged or cut off: %s"
                                        .formatted(with, e.getMessage()));
                    }
                });
        // The unpacked file may be in UTF-16.
        try (PlainFile inner = of(plain.path)) {
            if (inner.copied) {
                Files.copy(inner.path, plain.path, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return plain;
    }

    private static PlainFile recoded(Path file, Charset from) throws IOException {
        return copy(out -> {
            try (Reader in = new InputStreamReader(Files.newInputStream(file), from.newDecoder());
                    Writer recoded = new OutputStreamWriter(out, StandardCharsets.UTF_8)) {
                in.transferTo(recoded);
            } catch (CharacterCodingException e) {
                throw new HistoryFormatException("begins as UTF-16, but has bytes that are not");
            }
        });
    }

    static PlainFile joined(List<Path> files) throws IOException {
        boolean renames = ClientFiles.repeatNames(files);
        return copy(out -> {
            for (Path file : files) {
                try (PlainFile part = of(file);
                        PlainFile objects = part.asObjects()) {
                    if (renames) {
                        writeAs("file " + (files.indexOf(file) + 1), objects.path, out);
                    } else {
                        Files.copy(objects.path, out);
                    }
                    out.write('\n');
                }
            }
        });
    }

    /// Copies the objects of a file, with a name for its client that no other file has.
    private static void writeAs(String name, Path file, OutputStream out) throws IOException {
        ObjectMapper json = new ObjectMapper();
        var origins = Formats.FOREIGN.origins();
        JsonObjects.read(
                file,
                cutOff -> {},
                (line, object) -> {
                    Object client = origins.apply(object).client();
                    // Of several fields that name a client, the first counts.
                    Map<String, @Nullable Object> named = new LinkedHashMap<>();
                    if (client == null || !Histories.isNemesis(client.toString())) {
                        named.put("process", client == null ? name : client + " of " + name);
                    }
                    object.forEach(named::putIfAbsent);
                    try {
                        out.write(
                                (json.writeValueAsString(named) + "\n")
                                        .getBytes(StandardCharsets.UTF_8));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    /// The rows of a table as JSON objects, or the same file.
    PlainFile asObjects() throws IOException {
        String header;
        try (BufferedReader in = Histories.reader(path)) {
            char[] head = new char[CHUNK];
            header = Formats.FOREIGN.tableHeader(new String(head, 0, Math.max(0, in.read(head))));
        }
        return header.isEmpty()
                ? new PlainFile(path, false)
                : copy(out -> {
                    try (BufferedReader in = Histories.reader(path);
                            Writer objects = new OutputStreamWriter(out, StandardCharsets.UTF_8)) {
                        Formats.FOREIGN.writeRows(in, header, objects);
                    }
                });
    }

    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    static PlainFile copy(Content content) throws IOException {
        PlainFile plain = new PlainFile(Files.createTempFile("ordeal-history-", ".txt"), true);
        try (OutputStream out = Files.newOutputStream(plain.path)) {
            content.writeTo(out);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
        return plain;
    }

    @Override
    public void close() {
        if (copied) {
            try {
                Files.deleteIfExists(path);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Refuses a file that is not in UTF-8. A reader would replace all wrong bytes by one character, and make different values equal. The
    /// last character may be incomplete, because killed programs leave such files.
    void requireUtf8() throws IOException {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CharBuffer unused = CharBuffer.allocate(CHUNK);
        ByteBuffer bytes = ByteBuffer.allocate(CHUNK);
        long passed = 0;
        try (InputStream in = Files.newInputStream(path)) {
            for (int read = 0; read >= 0; ) {
                bytes.position(bytes.position() + read).flip();
                if (decoder.decode(bytes, unused.clear(), false).isError()) {
                    throw new HistoryFormatException(
                            line(path, passed + bytes.position()),
                            String.format(
                                    Locale.ROOT,
                                    "is not in UTF-8 (byte 0x%02X): convert the file from its code page, for example with iconv -f WINDOWS-1252 -t UTF-8",
                                    bytes.get()));
                }
                passed += bytes.position();
                bytes.compact();
                read = in.read(bytes.array(), bytes.position(), bytes.remaining());
            }
        }
    }

    /// The line of a place in a file, from 1.
    static long line(Path file, long place) throws IOException {
        long line = 1;
        try (InputStream in = Files.newInputStream(file)) {
            for (long left = place; left > 0; left -= CHUNK) {
                for (byte each : in.readNBytes((int) Math.min(left, CHUNK))) {
                    line += each == '\n' ? 1 : 0;
                }
            }
        }
        return line;
    }
}
