package dev.ordeal.workloads.run.recording;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.HistoryLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The history so far, for checks that judge it before the run ends. It can hold back a round of reads until it is known to be the last one.
public final class DraftHistory {
    /// What a line belongs to.
    public enum Part {
        /// A phase, or an operation of the workload.
        WORKLOAD,
        CHECK_READ,
        /// What happened to the nodes.
        OTHER
    }

    private record Line(Consumer<HistoryLog> event, Part part) {}

    private final HistoryLog file;
    private final EventList written = new EventList();
    private final List<Line> held = new ArrayList<>();
    private boolean isHolding;

    DraftHistory(HistoryLog file) {
        this.file = file;
    }

    void add(Consumer<HistoryLog> event, Part part) {
        held.add(new Line(event, part));
        if (!isHolding) {
            commit();
        }
    }

    public void hold() {
        isHolding = true;
    }

    public void commit() {
        isHolding = false;
        for (Line line : held) {
            line.event.accept(file);
            written.add(line.event);
        }
        held.clear();
    }

    /// Drops this part of the held lines, and writes the rest.
    public void drop(Part part) {
        held.removeIf(line -> line.part == part);
        commit();
    }

    public void writeTo(HistoryLog log) {
        written.writeTo(log);
        held.forEach(line -> line.event.accept(log));
    }

    public History history() {
        HistoryInMemory copy = new HistoryInMemory();
        writeTo(copy);
        return copy.exactHistory();
    }
}
