package dev.ordeal.checker.history;

import java.io.IOException;
import java.nio.file.Path;

/// Our own format: a JSON object in each line.
record JsonlFormat(String name) implements HistoryFormat {
    @Override
    public boolean recognizes(Beginning file) {
        return file.text().isEmpty() || file.text().startsWith("{");
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        if (!how.times().sorted()) {
            return JsonlReader.read(file, how);
        }
        // Sorting needs all lines at once, which the fast reader never keeps.
        JepsenEvents events = new JepsenEvents(how, FileClock.of(file, how));
        JsonObjects.read(file, events::noteOmission, events::add);
        return events.history();
    }

    @Override
    public boolean leavesOpen() {
        return false;
    }

    @Override
    public void write(History history, Path file) {
        HistoryExport.jsonl(history, file);
    }
}
