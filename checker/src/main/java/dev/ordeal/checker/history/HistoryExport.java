package dev.ordeal.checker.history;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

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
}
