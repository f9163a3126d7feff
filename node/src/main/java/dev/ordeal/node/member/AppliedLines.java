package dev.ordeal.node.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Writes the lines of `applied.jsonl`. After each restart, a node applies the entries since its snapshot again. Consecutive
/// entries that are equal to their earlier lines, including the result and the digest, get only one line: that of the last,
/// with the index of the first as `replayedFrom`. An entry that differs in any way gets a line of its own. Not thread-safe.
final class AppliedLines implements AutoCloseable {
    static final String REPLAYED_FROM = "\"replayedFrom\":";

    private final OutputStream out;
    private final String lineStart;
    private final RecordedEntries recorded = new RecordedEntries();

    /// The last of the repeated entries whose line has not been written yet; null if there are none.
    private byte @Nullable [] lastRepeated;

    private long firstRepeatedIndex;
    private long lastRepeatedIndex;
    private long lastRepeatedNanos;

    AppliedLines(OutputStream out, String node, int incarnation) {
        this.out = out;
        String quoted = new String(JsonStringEncoder.getInstance().quoteAsString(node));
        lineStart = "{\"node\":\"" + quoted + "\",\"incarnation\":" + incarnation + ",\"nanos\":";
    }

    /// Reads the lines that earlier incarnations wrote to this file about the entries after the snapshot.
    void expectReplay(Path file, long snapshotIndex) throws IOException {
        recorded.read(file, snapshotIndex);
    }

    /// @param entry a JSON object that begins with the field `index`
    void add(long nanos, long index, byte[] entry) throws IOException {
        if (!recorded.takeIfEqual(index, entry)) {
            endReplay();
            writeLine(nanos, "", entry);
            return;
        }
        if (lastRepeated == null || index != lastRepeatedIndex + 1) {
            endReplay();
            firstRepeatedIndex = index;
        }
        lastRepeated = entry;
        lastRepeatedIndex = index;
        lastRepeatedNanos = nanos;
    }

    /// Writes the line for the entries that were repeated so far. Later ones get another line, with their own time.
    void endReplay() throws IOException {
        if (lastRepeated != null) {
            writeLine(lastRepeatedNanos, REPLAYED_FROM + firstRepeatedIndex + ",", lastRepeated);
            lastRepeated = null;
        }
    }

    private void writeLine(long nanos, String moreFields, byte[] entry) throws IOException {
        out.write((lineStart + nanos + "," + moreFields).getBytes(UTF_8));
        out.write(entry, 1, entry.length - 1);
        out.write('\n');
    }

    void flush() throws IOException {
        endReplay();
        out.flush();
    }

    @Override
    public void close() throws IOException {
        try (out) {
            endReplay();
        }
    }
}
