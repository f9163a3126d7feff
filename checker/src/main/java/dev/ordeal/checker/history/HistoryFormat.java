package dev.ordeal.checker.history;

import java.io.IOException;
import java.nio.file.Path;

/// A file format of histories: those of other tools are in `dev.ordeal.checker.formats`. Further jars name theirs in
/// `META-INF/services/dev.ordeal.checker.history.HistoryFormat`.
public interface HistoryFormat {
    /// The name on the command line: `jepsen-edn`.
    String name();

    /// Whether a file with this beginning has this format. The first format that recognizes a file reads it.
    boolean recognizes(Beginning file);

    /// Reads a whole file. It is uncompressed and in UTF-8, even if the user's file was not.
    History read(Path file, Import how) throws IOException;

    /// The usual settings for what the format leaves open.
    default Import usual() {
        return Import.USUAL;
    }

    /// Whether users can change the meaning of *nil* and of refusals.
    default boolean leavesOpen() {
        return true;
    }

    /// Writes a history, unless this format can only be read.
    default void write(History history, Path file) {
        throw new IllegalArgumentException("the format " + name() + " is only read, not written");
    }
}
