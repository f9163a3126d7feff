package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.Beginning;
import dev.ordeal.checker.history.FileClock;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormat;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.JepsenEvents;
import dev.ordeal.checker.history.JsonObjects;
import java.io.IOException;
import java.nio.file.Path;

/// Jepsen's operations as JSON objects: in an array, one after the other, or in an object that has them as its `history`.
record JepsenJsonFormat(String name) implements HistoryFormat {
    @Override
    public boolean recognizes(Beginning file) {
        return (file.fits("\\[\\s*\\{\\s*\".*")
                        || (file.text().startsWith("{") && JsonObjects.isWrapped(file.text())))
                && !Envelope.recognized(file)
                && !PorcupineEvents.recognizes(file);
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        JepsenEvents events = new JepsenEvents(how, FileClock.of(file, how));
        JsonObjects.read(file, events::noteOmission, events::add);
        return events.history();
    }
}
