package dev.ordeal.checker.history;

import static dev.ordeal.checker.io.Json.JSON;

import dev.ordeal.checker.io.NotTextException;
import dev.ordeal.checker.io.TextFiles;
import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.zstd.ZstdInputStream;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/// A file in UTF-8 without compression, as the readers need it: the file itself, or an unpacked or converted copy (gzip, zstd,
/// UTF-16), or the [files of several clients][ClientFiles] one after the other. Closing it deletes the copy.
record PlainFile(Path path, boolean copied) implements AutoCloseable {
    /// The first two bytes of the magic numbers in RFC 1952 and RFC 8878.
    private static final int GZIP = 0x1F8B;

    private static final int ZSTD = 0x28B5;
    private static final int CHUNK = 1 << 16;

    /// @throws HistoryFormatException if it is damaged
    static PlainFile of(Path file) {
        try {
            if (Files.isDirectory(file)) {
                return joined(ClientFiles.in(file));
            }
            return switch (readMagic(file)) {
                case GZIP -> unpack(file, "gzip", GZIPInputStream::new);
                case ZSTD -> unpack(file, "zstd", ZstdInputStream::create);
                default -> new PlainFile(file, false).inUtf8();
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int readMagic(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return (in.read() << 8) | in.read();
        }
    }

    private static PlainFile unpack(
            Path file, String format, IOFunction<InputStream, InputStream> unpacker)
            throws IOException {
        PlainFile unpacked =
                copy(out -> {
                    try (InputStream packed = Files.newInputStream(file);
                            InputStream in = unpacker.apply(packed)) {
                        in.transferTo(out);
                    } catch (FileSystemException e) {
                        throw e;
                    } catch (IOException | MalformedInputException e) {
                        throw new HistoryFormatException(
                                "is compressed with %s and damaged or cut off: %s"
                                        .formatted(format, e.getMessage()));
                    }
                });
        return unpacked.inUtf8();
    }

    /// Returns this file, unless its byte order mark names another encoding. Then it returns a converted copy, and closes this one.
    private PlainFile inUtf8() throws IOException {
        Charset charset;
        try (InputStream in = Files.newInputStream(path)) {
            charset = TextFiles.charsetOf(TextFiles.skipMark(in));
        }
        if (charset.equals(StandardCharsets.UTF_8)) {
            return this;
        }
        try (Reader in = TextFiles.open(Files.newInputStream(path))) {
            return copy(out -> IOUtils.copy(in, out, StandardCharsets.UTF_8));
        } catch (CharacterCodingException e) {
            throw new HistoryFormatException(
                    "begins as %s, but has bytes that are not: save it again as UTF-8"
                            .formatted(charset));
        } finally {
            close();
        }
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
                                (JSON.writeValueAsString(named) + "\n")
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
                            Writer objects =
                                    new BufferedWriter(
                                            new OutputStreamWriter(out, StandardCharsets.UTF_8))) {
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

    /// Refuses a file that is not in UTF-8. A reader would replace all wrong bytes by one character, and make different values equal.
    void requireUtf8() throws IOException {
        try {
            TextFiles.requireUtf8(path);
        } catch (NotTextException e) {
            throw new HistoryFormatException(e.line(), String.valueOf(e.getMessage()));
        }
    }
}
