package dev.ordeal.virtual.kernel.fd;

import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The standard output or error of a program, line by line.
public final class Console extends FileDescription {
    /// A longer line is split, so that output without line breaks cannot fill the memory.
    private static final int MAX_LINE_BYTES = 32 << 20;

    private final Consumer<String> lines;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    /// Null: nobody wants the bytes as they are.
    private @Nullable ByteArrayOutputStream raw;

    public Console(Consumer<String> lines) {
        this.lines = lines;
    }

    @Override
    public int ready() {
        return POLLOUT;
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        return writeBytes(memory.gather(from));
    }

    @Override
    public Result writeBytes(byte[] bytes) {
        if (raw != null) {
            raw.writeBytes(bytes);
            return Result.of(bytes.length);
        }
        for (byte each : bytes) {
            if (each == '\n') {
                flush();
            } else {
                line.write(each);
                if (line.size() == MAX_LINE_BYTES) {
                    flush();
                }
            }
        }
        return Result.of(bytes.length);
    }

    /// From now on it collects bytes there, and makes no lines.
    public void redirect(ByteArrayOutputStream to) {
        raw = to;
    }

    private void flush() {
        lines.accept(line.toString(StandardCharsets.UTF_8));
        line.reset();
    }

    /// What was printed since the last line break.
    public String unfinishedLine() {
        return line.toString(StandardCharsets.UTF_8);
    }

    /// What a program printed last may lack the end of its line.
    public void flushLastLine() {
        if (line.size() > 0) {
            flush();
        }
    }
}
