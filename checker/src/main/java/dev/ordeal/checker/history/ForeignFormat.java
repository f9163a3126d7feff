package dev.ordeal.checker.history;

import java.io.IOException;
import java.nio.file.Path;

/// Stands for the format with this name in `dev.ordeal.checker.formats`, which the judge does not import.
record ForeignFormat(String name) implements HistoryFormat {
    private HistoryFormat implementation() {
        for (HistoryFormat format : Formats.FOREIGN.formats()) {
            if (format.name().equals(name)) {
                return format;
            }
        }
        throw new IllegalStateException("there is no format " + name);
    }

    @Override
    public boolean recognizes(Beginning file) {
        return implementation().recognizes(file);
    }

    @Override
    public History read(Path file, Import how) throws IOException {
        return implementation().read(file, how);
    }

    @Override
    public Import usual() {
        return implementation().usual();
    }

    @Override
    public boolean leavesOpen() {
        return implementation().leavesOpen();
    }

    @Override
    public void write(History history, Path file) {
        implementation().write(history, file);
    }
}
