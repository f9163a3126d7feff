package dev.ordeal.node.member;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// What a node last wrote to `applied.jsonl` about the entries that it is about to replay. It reads only the end of the file,
/// back to the node's snapshot. An entry that it does not find is simply recorded in full again.
final class RecordedEntries {
    private static final int FIRST_TAIL_BYTES = 1 << 16;
    private static final int MAX_TAIL_BYTES = 1 << 26;
    private static final String INDEX = "\"index\":";

    /// By index, the rest of the entry's latest line from the field `index` on, with a character for each byte.
    private final Map<Long, String> lines = new HashMap<>();

    /// Reads what the file has about the entries after a snapshot's last one.
    void read(Path file, long snapshotIndex) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            long size = channel.size();
            int length = FIRST_TAIL_BYTES;
            while (!addLines(readTail(channel, (int) Math.min(size, length)), snapshotIndex)
                    && length < Math.min(size, MAX_TAIL_BYTES)) {
                length *= 4;
            }
        }
    }

    private static String readTail(FileChannel channel, int length) throws IOException {
        ByteBuffer tail = ByteBuffer.allocate(length);
        channel.position(channel.size() - length);
        while (tail.hasRemaining()) {
            if (channel.read(tail) < 0) {
                throw new IOException("applied.jsonl was cut while it was read");
            }
        }
        return new String(tail.array(), ISO_8859_1);
    }

    /// Adds the entries of these lines, the latest first. Returns whether they reach back to the snapshot.
    private boolean addLines(String tail, long snapshotIndex) {
        for (String line : tail.lines().toList().reversed()) {
            int start = line.indexOf(INDEX);
            boolean isWhole = line.startsWith("{\"node\":") && line.endsWith("\"}") && start > 0;
            if (!isWhole || line.contains("\"kind\":\"snapshot\"")) {
                continue;
            }
            long index;
            try {
                index = Long.parseLong(line, start + INDEX.length(), line.indexOf(',', start), 10);
            } catch (NumberFormatException | IndexOutOfBoundsException damaged) {
                continue;
            }
            lines.putIfAbsent(index, line.substring(start));
            // A replay stands for entries whose own lines come earlier.
            if (index <= snapshotIndex + 1 && !line.contains(AppliedLines.REPLAYED_FROM)) {
                return true;
            }
        }
        return false;
    }

    /// Whether the entry's latest line says exactly the same. It forgets that line, because a node applies an index only once
    /// in each incarnation.
    ///
    /// @param object the entry as a JSON object that begins with the field `index`
    boolean takeIfEqual(long index, byte[] object) {
        String recorded = lines.isEmpty() ? null : lines.remove(index);
        return recorded != null
                && recorded.equals(new String(object, 1, object.length - 1, ISO_8859_1));
    }
}
