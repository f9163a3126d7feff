package dev.ordeal.workloads.run;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.HistoryLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The history so far, for checks that judge it before the run ends. It can hold back a round of reads until it is known to be the last one.
public final class DraftHistory {
    private record Line(Consumer<HistoryLog> event, boolean isOfRound) {}

    private final HistoryLog file;
    private final List<Line> lines = new ArrayList<>();
    private int written;
    private boolean isHolding;

    DraftHistory(HistoryLog file) {
        this.file = file;
    }

    /// @param isOfRound whether it is dropped with a round of reads
    void add(Consumer<HistoryLog> event, boolean isOfRound) {
        lines.add(new Line(event, isOfRound));
        if (!isHolding) {
            commit();
        }
    }

    void hold() {
        isHolding = true;
    }

    void commit() {
        isHolding = false;
        while (written < lines.size()) {
            lines.get(written++).event.accept(file);
        }
    }

    /// Drops the held reads. What happened to the nodes meanwhile stays.
    void dropRound() {
        lines.subList(written, lines.size()).removeIf(Line::isOfRound);
        commit();
    }

    public void writeTo(HistoryLog log) {
        lines.forEach(line -> line.event.accept(log));
    }

    public History history() {
        HistoryInMemory copy = new HistoryInMemory();
        writeTo(copy);
        return copy.exactHistory();
    }
}
