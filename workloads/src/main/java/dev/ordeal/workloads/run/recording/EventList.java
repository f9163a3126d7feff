package dev.ordeal.workloads.run.recording;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.HistoryLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The events of a run so far, for the few parts of the runner that look back at them. An event is a function that writes it to a log.
/// Those of a long run are packed into [blocks of bytes][EventBlock], in which an operation takes about 45 bytes.
final class EventList {
    /// So many events stay objects, because packing would only slow a short run down.
    static final int UNPACKED_EVENTS = 50_000;

    private static final int BLOCK_SIZE = 512;

    /// The first events, followed by the blocks.
    private final List<Consumer<HistoryLog>> older = new ArrayList<>();

    /// The events of the next block.
    private final List<Consumer<HistoryLog>> latest = new ArrayList<>();

    private int size;

    void add(Consumer<HistoryLog> event) {
        (size++ < UNPACKED_EVENTS ? older : latest).add(event);
        if (latest.size() == BLOCK_SIZE) {
            older.add(EventBlock.pack(latest));
            latest.clear();
        }
    }

    int size() {
        return size;
    }

    /// Returns a copy that another thread may read. It shares the blocks.
    EventList copy() {
        EventList copy = new EventList();
        copy.older.addAll(older);
        copy.latest.addAll(latest);
        copy.size = size;
        return copy;
    }

    void writeTo(HistoryLog log) {
        older.forEach(event -> event.accept(log));
        latest.forEach(event -> event.accept(log));
    }

    /// Builds the history of these events, with the types that their values have.
    History toHistory() {
        HistoryInMemory log = new HistoryInMemory();
        writeTo(log);
        return log.exactHistory();
    }
}
