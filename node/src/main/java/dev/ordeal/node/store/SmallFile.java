package dev.ordeal.node.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/// Stores one line of text with a format version, the name of the node, and a checksum. The file is replaced atomically
/// ([Directory#replace]):
///
/// ```
/// v2 n1 3 n2 #52d1a0c4
/// ```
final class SmallFile {
    private static final int VERSION = 2;
    private static final String PREFIX = "v" + VERSION + " ";
    private static final String WITHOUT_OWNER = "v1 ";

    private final Directory directory;
    private final String name;

    SmallFile(Directory directory, String name) {
        this.directory = directory;
        this.name = name;
    }

    /// Replaces the line; durable when this returns.
    void write(String line) throws IOException {
        directory.replace(name, ByteBuffer.wrap(encoded(PREFIX + directory.owner() + " " + line)));
    }

    /// Whether the file has format version 1, which lacks the name of the node: `v1 3 n2 #1080f994`.
    boolean hasNoOwner() throws IOException {
        return directory.has(name) && checked().startsWith(WITHOUT_OWNER);
    }

    /// Converts the file from version 1; durable when this returns.
    void addOwner() throws IOException {
        write(checked().substring(WITHOUT_OWNER.length()));
    }

    /// The last line written; empty if there is none.
    Optional<String> read() throws IOException {
        if (!directory.has(name)) {
            return Optional.empty();
        }
        String text = checked();
        if (!text.startsWith(PREFIX)) {
            int space = text.indexOf(' ');
            String found =
                    text.startsWith("v")
                            ? "format version " + text.substring(1, space)
                            : "no format version";
            throw Format.otherVersion(directory.path(name), found, VERSION);
        }
        String whose = PREFIX + directory.owner() + " ";
        if (!text.startsWith(whose)) {
            throw damaged(
                    "it belongs to another node than "
                            + directory.owner()
                            + " (check the directory and the name of the node first)");
        }
        return Optional.of(text.substring(whose.length()));
    }

    /// The text before the checksum, which matches.
    private String checked() throws IOException {
        byte[] bytes = directory.read(name);
        String text = new String(bytes, StandardCharsets.UTF_8);
        int end = text.lastIndexOf(" #");
        // Encoding the text again and comparing all bytes also detects changes that decode to the
        // same text.
        if (end < 0 || !Arrays.equals(bytes, encoded(text.substring(0, end)))) {
            throw damaged("its checksum does not match its content");
        }
        return text.substring(0, end);
    }

    DamagedException damaged(String what) {
        return new DamagedException(directory.path(name), what);
    }

    private static byte[] encoded(String line) {
        byte[] text = line.getBytes(StandardCharsets.UTF_8);
        String checksum = HexFormat.of().toHexDigits(Format.checksum(ByteBuffer.wrap(text)));
        byte[] end = (" #" + checksum + "\n").getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(text.length + end.length).put(text).put(end).array();
    }
}
