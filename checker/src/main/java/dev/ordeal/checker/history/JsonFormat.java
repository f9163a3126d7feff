package dev.ordeal.checker.history;

import java.io.IOException;
import java.nio.file.Path;

/// Operations as JSON objects: our own, one in each line; or Jepsen's, in an array, one after the other, or in an object that has
/// them as its `history`.
record JsonFormat(String name, boolean own) implements HistoryFormat {
    @Override
    public boolean recognizes(Beginning file) {
        return own
                ? file.text().isEmpty() || file.text().startsWith("{")
                : (file.fits("\\[\\s*\\{\\s*\".*") || JsonObjects.isWrapped(file.text()))
                        && !Operations.recognized(file);
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        // Sorting needs all lines at once, which the fast reader never keeps.
        if (own && !how.sorted()) {
            return JsonlReader.read(file, how);
        }
        JepsenEvents events = new JepsenEvents(how, FileClock.of(file, how));
        JsonObjects.read(file, events::note, events::add);
        return events.history();
    }

    @Override
    public boolean leavesOpen() {
        return !own;
    }

    @Override
    public void write(History history, Path file) {
        if (!own) {
            HistoryFormat.super.write(history, file);
        }
        HistoryExport.jsonl(history, file);
    }
}
