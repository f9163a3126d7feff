package dev.ordeal.checker.history;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What `dev.ordeal.checker.formats` knows about the files of other tools. It names its implementation in `META-INF/services`. A format of your
/// own is a [HistoryFormat], and needs nothing of this.
public interface ForeignFormats {
    /// Who made a call or a return, on which key, and when.
    record Origin(@Nullable Object client, @Nullable Object key, @Nullable Object time) {}

    /// The formats with [Formats#JSONL] among them, in the order in which they try to recognize a file.
    List<HistoryFormat> formats();

    /// The line with the names of the columns, if a file begins with a table; otherwise empty.
    String tableHeader(String head);

    /// Writes each row of the table with this header as a JSON object, in the same line.
    void writeRows(BufferedReader table, String header, Writer objects) throws IOException;

    /// Reads the origins of the JSON objects of one file.
    Function<Map<String, @Nullable Object>, Origin> origins();

    /// Whether readers take the fields with these plain names for the same thing, as `op` and `kind`.
    default boolean haveSameRole(String name, String other) {
        return name.equals(other);
    }
}
