package dev.ordeal.nemesis.cluster.logs;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;

/// Reads the lines of a file while a program writes it, and skips none. The file may grow by [#BURST_BYTES] at once and by
/// [#BYTES_PER_SECOND] in the long run. Beyond that it is *flooded*, and reading stops.
public final class GrowingFile {
    public static final int BURST_BYTES = 32 << 20;

    /// Each line counts this much more than its length, because short lines cost time and memory too.
    public static final int LINE_OVERHEAD = 128;

    private static final int BYTES_PER_SECOND = 2 << 20;

    static final String LIMIT =
            "%s MiB at once, or %s MiB a second"
                    .formatted(BURST_BYTES >> 20, BYTES_PER_SECOND >> 20);

    private static final int CHUNK_BYTES = 64 << 10;
    private static final int TAIL_BYTES = 4 << 10;

    public final Path path;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long position;

    /// The bytes before the position. If they change, the file was truncated or overwritten.
    private byte[] tail = {};

    private long allowance = BURST_BYTES;
    private long refilledNanos;

    public GrowingFile(Path path, long nowNanos) {
        this.path = path;
        this.refilledNanos = nowNanos;
    }

    /// Passes on the new complete lines.
    ///
    /// @param onRewrite is called first if the file was truncated or overwritten; it is then read from its start
    public void read(long nowNanos, Consumer<String> lines, Runnable onRewrite) throws IOException {
        if (isFlooded() || path.toFile().length() == position) {
            return; // Also while there is no file.
        }
        long refill = (long) ((nowNanos - refilledNanos) / 1e9 * BYTES_PER_SECOND);
        allowance = Math.min(BURST_BYTES, allowance + refill);
        refilledNanos = nowNanos;
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            file.seek(position - tail.length);
            if (!Arrays.equals(tail, bytes(file, tail.length))) {
                onRewrite.run();
                rewind();
                file.seek(0);
            }
            for (long left = file.length() - position;
                    left > 0 && !isFlooded();
                    left -= CHUNK_BYTES) {
                split(bytes(file, (int) Math.min(left, CHUNK_BYTES)), lines);
            }
        }
    }

    /// Fewer if the file ends first.
    private static byte[] bytes(RandomAccessFile file, int count) throws IOException {
        byte[] bytes = new byte[count];
        return Arrays.copyOf(bytes, Math.max(0, file.read(bytes)));
    }

    private void split(byte[] chunk, Consumer<String> lines) {
        position += chunk.length;
        allowance -= chunk.length;
        tail = Arrays.copyOfRange(chunk, Math.max(0, chunk.length - TAIL_BYTES), chunk.length);
        int start = 0;
        for (int i = 0; i < chunk.length; i++) {
            if (chunk[i] == '\n') {
                line.write(chunk, start, i + 1 - start);
                start = i + 1;
                allowance -= LINE_OVERHEAD;
                finishLine(lines);
            }
        }
        line.write(chunk, start, chunk.length - start);
    }

    /// What was read after the last line break.
    public String unfinishedLine() {
        return line.toString(StandardCharsets.UTF_8);
    }

    /// Takes the unfinished line as complete.
    public void finishLine(Consumer<String> lines) {
        String text = unfinishedLine();
        line.reset();
        text.lines().forEach(lines);
    }

    /// The length of the lines that were passed on.
    public long consumed() {
        return position - line.size();
    }

    public boolean isFlooded() {
        return allowance < 0 || line.size() > BURST_BYTES;
    }

    /// The next read begins at the start of the file.
    void rewind() {
        position = 0;
        tail = new byte[0];
        line.reset();
    }

    /// Cuts off the part of a flood that will never be read, so that it does not fill the disk.
    public void trim() throws IOException {
        long limit = isFlooded() ? position : position + BURST_BYTES;
        if (path.toFile().length() > limit) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                file.setLength(limit);
            }
        }
    }
}
