package dev.ordeal.checker.history;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes our own history format during a run: one JSON object in each line. Each line goes to the operating system at once, so a
/// killed run loses at most the end of its last line.
public final class HistoryWriter implements HistoryLog, AutoCloseable {
    /// The field with the number of a line's operation, as reports print it: `#12`.
    static final String NUMBER_FIELD = "ref";

    private static final int USUAL_LINE_LENGTH = 160;

    private final OutputStream out;
    private long index;
    private long operations;

    /// The number of the open operation of each process.
    private final Map<Object, Long> numberByProcess = new HashMap<>();

    /// For the next line.
    private Responses responses = Responses.NONE;

    /// Creates the file, or empties it.
    public HistoryWriter(Path file) {
        try {
            out = Files.newOutputStream(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes to a stream, and closes it at the end.
    public HistoryWriter(OutputStream out) {
        this.out = out;
    }

    /// A call without an argument, such as a read.
    public void invoke(
            long timeNanos,
            long process,
            String f,
            @Nullable Object key,
            @Nullable String node,
            @Nullable String command) {
        line(timeNanos, process, "invoke", f, "key", key, "node", node, "command", command);
    }

    @Override
    public void invoke(
            long timeNanos,
            long process,
            String f,
            @Nullable Object key,
            Result argument,
            @Nullable String node,
            @Nullable String session,
            long sequence) {
        String name = session == null ? null : session + "-" + sequence;
        line(
                timeNanos, process, "invoke", f, "key", key, "value", argument, "node", node,
                "command", name);
    }

    /// A call with an argument; null is absent.
    public void invoke(
            long timeNanos,
            long process,
            String f,
            @Nullable Object key,
            @Nullable Object value,
            @Nullable String node,
            @Nullable String command) {
        Result given = new Result.Value(value);
        line(
                timeNanos, process, "invoke", f, "key", key, "value", given, "node", node,
                "command", command);
    }

    @Override
    public void responded(long timeNanos, long process, Responses responses) {
        this.responses = responses;
    }

    /// A call succeeded without a result.
    public void ok(long timeNanos, long process, String f, @Nullable Object key) {
        line(timeNanos, process, "ok", f, "key", key);
    }

    /// A call succeeded with a result; null is absent.
    public void ok(
            long timeNanos, long process, String f, @Nullable Object key, @Nullable Object value) {
        line(timeNanos, process, "ok", f, "key", key, "value", new Result.Value(value));
    }

    @Override
    public void ok(
            long nanos, long process, String f, @Nullable Object key, Result result, long version) {
        line(nanos, process, "ok", f, "key", key, "value", result, "version", known(version));
    }

    @Override
    public void mismatch(long nanos, long process, String f, @Nullable Object key, long version) {
        line(nanos, process, "fail", f, "key", key, "error", "mismatch", "version", known(version));
    }

    @Override
    public void fail(long timeNanos, long process, String f, @Nullable Object key, String error) {
        line(timeNanos, process, "fail", f, "key", key, "error", error);
    }

    @Override
    public void info(long timeNanos, long process, String f, @Nullable Object key, String error) {
        line(timeNanos, process, "info", f, "key", key, "error", error);
    }

    @Override
    public void nemesis(NemesisEvent event) {
        String f = NemesisCodec.f(event);
        line(event.timeNanos(), "nemesis", "info", f, "value", NemesisCodec.value(event));
    }

    /// The call or the return of an operation of a finished history.
    void operation(long nanos, Object process, String type, Operation it, History history) {
        boolean invokes = type.equals("invoke");
        Result given = history.known(history.argumentId(it.index()));
        Result seen = type.equals("ok") ? it.result() : new Result.Unknown();
        Result value = invokes ? given : seen;
        String node = invokes ? it.node() : null;
        String name = invokes ? it.command() : null;
        String error = invokes ? null : it.error();
        Object version = invokes ? null : known(history.version(it.index()));
        Object isFinal = (invokes && history.isMarkedFinal(it.index())) ? true : null;
        responses = invokes ? Responses.NONE : history.responses(it.index());
        line(
                nanos,
                process,
                type,
                it.f(),
                "key",
                it.key(),
                "value",
                value,
                "node",
                node,
                "command",
                name,
                "error",
                error,
                "version",
                version,
                HistoryLines.FINAL_MARKS.getFirst(),
                isFinal);
    }

    private static @Nullable Object known(long version) {
        return version == History.NO_VERSION ? null : version;
    }

    /// @param more names, each followed by its value; null and [Result.Unknown] are left out
    private void line(long nanos, Object process, String type, String f, @Nullable Object... more) {
        Responses ofLine = responses;
        responses = Responses.NONE;
        StringBuilder line = new StringBuilder(USUAL_LINE_LENGTH);
        line.append("{\"index\":").append(index++).append(",\"time\":").append(nanos);
        try {
            appendField(line, "process", process);
            appendField(line, "type", type);
            appendField(line, "f", f);
            for (int i = 0; i < more.length; i += 2) {
                Object value = more[i + 1];
                if (value != null && !(value instanceof Result.Unknown)) {
                    Object plain = value instanceof Result.Value(Object given) ? given : value;
                    appendField(line, String.valueOf(more[i]), plain);
                }
            }
            for (Map.Entry<String, Object> field : ofLine.fields().entrySet()) {
                appendField(line, field.getKey(), field.getValue());
            }
            if (type.equals("invoke")) {
                numberByProcess.put(process, operations++);
            }
            Long number =
                    type.equals("invoke")
                            ? numberByProcess.get(process)
                            : numberByProcess.remove(process);
            if (number != null) {
                appendField(line, NUMBER_FIELD, "#" + number);
            }
            out.write(line.append("}\n").toString().getBytes(StandardCharsets.UTF_8));
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Appends a field whose name needs no escaping. Texts and integers bypass the mapper, which would take most of a fast run's time.
    private static void appendField(StringBuilder line, String name, @Nullable Object value)
            throws IOException {
        line.append(",\"").append(name).append("\":");
        if (value instanceof String text) {
            JsonStringEncoder.getInstance().quoteAsString(text, line.append('"'));
            line.append('"');
        } else if (value instanceof Long number) {
            line.append(number.longValue());
        } else {
            line.append(JSON.writeValueAsString(value));
        }
    }

    @Override
    public void close() {
        try {
            out.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
