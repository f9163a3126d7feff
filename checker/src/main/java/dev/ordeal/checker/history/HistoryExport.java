package dev.ordeal.checker.history;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes whole histories in the order of ranks. When calls with an unknown outcome ended is not known, so these ends are last.
public final class HistoryExport {
    private HistoryExport() {}

    /// Receives a line of the type `invoke`, `ok`, `fail` or `info`.
    public interface Sink {
        void operation(long timeNanos, String type, Operation operation);
    }

    /// Passes on the calls, returns and faults of a history, in the order in which a file has them.
    public static void replay(History history, Sink sink, Consumer<NemesisEvent> faults) {
        int[] byRank = history.operationByRank();
        Queue<NemesisEvent> nemesis = new ArrayDeque<>(history.nemesis());
        for (int rank = 0; rank < byRank.length; rank++) {
            Operation operation = history.operation(byRank[rank]);
            boolean invokes = history.invokeRank(byRank[rank]) == rank;
            long time = invokes ? operation.invokedNanos() : operation.returnedNanos();
            while (!nemesis.isEmpty() && nemesis.element().timeNanos() < time) {
                faults.accept(nemesis.remove());
            }
            String type = operation.outcome() == Outcome.OK ? "ok" : "fail";
            sink.operation(time, invokes ? "invoke" : type, operation);
        }
        nemesis.forEach(faults);
        for (Operation operation : history.operations()) {
            if (history.returnRank(operation.index()) == History.NEVER) {
                sink.operation(history.endNanos(), "info", operation);
            }
        }
    }

    static void jsonl(History history, Path file) {
        try (HistoryWriter out = new HistoryWriter(file)) {
            replay(
                    history,
                    (nanos, type, it) -> out.operation(nanos, process(it), type, it, history),
                    out::nemesis);
        }
    }

    /// The process of an operation, as a number if it is one.
    public static Object process(Operation operation) {
        String process = operation.process();
        return process.matches("\\d{1,18}") ? (Object) Long.valueOf(process) : process;
    }

    static void edn(History history, Path file) {
        try (Writer out = Files.newBufferedWriter(file)) {
            Edn edn = new Edn(out, history.timed());
            replay(history, edn::operation, edn::nemesis);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Edn {
        private final Writer out;
        private final boolean timed;
        private long index;

        Edn(Writer out, boolean timed) {
            this.out = out;
            this.timed = timed;
        }

        void operation(long nanos, String type, Operation it) {
            boolean ok = type.equals("ok");
            Object value =
                    ok && it.result() instanceof Result.Value(Object seen) ? seen : it.argument();
            Object pair = it.key() == null ? value : Arrays.asList(it.key(), value);
            String error = type.equals("invoke") ? null : it.error();
            String why = error == null ? "" : ", :error " + printed(error);
            line(nanos, process(it), type, it.f(), printed(pair) + why);
        }

        void nemesis(NemesisEvent event) {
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
    }

    private static String printed(@Nullable Object value) {
        return switch (value) {
            case null -> "nil";
            case String text -> {
                String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
                yield '"' + escaped.replace("\n", "\\n") + '"';
            }
            case List<?> list ->
                    list.stream().map(HistoryExport::printed).collect(joining(" ", "[", "]"));
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .map(entry -> ":" + entry.getKey() + " " + printed(entry.getValue()))
                            .collect(joining(", ", "{", "}"));
            default -> value.toString();
        };
    }
}
