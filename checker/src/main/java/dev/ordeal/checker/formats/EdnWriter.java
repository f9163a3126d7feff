package dev.ordeal.checker.formats;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryExport;
import dev.ordeal.checker.history.NemesisCodec;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes a history as Jepsen's EDN, where a tuple has the key and the value.
final class EdnWriter {
    private final Writer out;
    private final boolean timed;
    private long index;

    private EdnWriter(Writer out, boolean timed) {
        this.out = out;
        this.timed = timed;
    }

    static void write(History history, Path file) {
        try (Writer out = Files.newBufferedWriter(file)) {
            EdnWriter edn = new EdnWriter(out, history.timed());
            HistoryExport.replay(history, edn::operation, edn::nemesis);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void operation(long nanos, String type, Operation operation) {
        boolean ok = type.equals("ok");
        Object value =
                ok && operation.result() instanceof Result.Value(Object seen)
                        ? seen
                        : operation.argument();
        Object pair = operation.key() == null ? value : Arrays.asList(operation.key(), value);
        String error = type.equals("invoke") ? null : operation.error();
        String why = error == null ? "" : ", :error " + printed(error);
        line(nanos, HistoryExport.process(operation), type, operation.f(), printed(pair) + why);
    }

    private void nemesis(NemesisEvent event) {
        String value = printed(NemesisCodec.value(event));
        line(event.timeNanos(), ":nemesis", "info", NemesisCodec.f(event), value);
    }

    private void line(long nanos, Object process, String type, String f, String value) {
        try {
            out.append("{:index " + index++ + (timed ? ", :time " + nanos : ""))
                    .append(", :process " + process + ", :type :" + type + ", :f :" + f)
                    .append(", :value " + value + "}\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String printed(@Nullable Object value) {
        return switch (value) {
            case null -> "nil";
            case String text -> {
                String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
                yield '"' + escaped.replace("\n", "\\n") + '"';
            }
            case List<?> list ->
                    list.stream().map(EdnWriter::printed).collect(joining(" ", "[", "]"));
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .map(entry -> ":" + entry.getKey() + " " + printed(entry.getValue()))
                            .collect(joining(", ", "{", "}"));
            default -> value.toString();
        };
    }
}
