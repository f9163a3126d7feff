package dev.ordeal.virtual.world;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The latest calls on a disk, for whoever explains a run afterwards. It draws nothing and sets no timer, so it does not change the run.
public final class DiskLog {
    static final int KEPT = 10_000;

    private record Call(long nanos, String name, @Nullable Path file) {}

    private final LongSupplier nanos;
    private final ArrayDeque<Call> calls = new ArrayDeque<>();
    private long leftOut;

    DiskLog(LongSupplier nanos) {
        this.nanos = nanos;
    }

    public void add(String call, DiskFile file) {
        if (!file.isElsewhere) {
            add(call, file.path);
        }
    }

    /// @param file null for a call on the whole disk
    void add(String call, @Nullable Path file) {
        if (calls.size() == KEPT) {
            calls.remove();
            leftOut++;
        }
        calls.add(new Call(nanos.getAsLong(), call, file));
    }

    /// Writes a JSON object for each call. Without calls there is no file.
    public void write(Path target) throws IOException {
        if (calls.isEmpty()) {
            return;
        }
        try (Writer out = Files.newBufferedWriter(target)) {
            if (leftOut > 0) {
                new JsonLine().put("leftOut", leftOut).writeTo(out);
            }
            for (Call call : calls) {
                String file =
                        call.file == null ? "" : Objects.toString(call.file.getFileName(), "/");
                new JsonLine()
                        .put("at", call.nanos)
                        .put("call", call.name)
                        .put("file", file)
                        .writeTo(out);
            }
        }
    }
}
