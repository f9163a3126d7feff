package dev.ordeal.checker.history;

import java.io.BufferedReader;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Without `ordeal-formats` on the class path, only our own format is read.
final class NoForeignFormats implements ForeignFormats {
    static final String ADVICE = "add dev.ordeal:ordeal-formats to the class path";

    private static final Pattern PROCESS = Pattern.compile("\"process\"\\s*:");
    private static final Pattern TYPE = Pattern.compile("\"type\"\\s*:");

    /// Whether a file has our own words. A brace does not tell: most files of other tools begin with one, too.
    static boolean isOurs(Beginning file) {
        String text = file.text();
        boolean hasOurFields = PROCESS.matcher(text).find() && TYPE.matcher(text).find();
        return text.isEmpty() || (hasOurFields && !JsonObjects.isWrapped(text));
    }

    @Override
    public List<HistoryFormat> formats() {
        return List.of(Formats.JSONL);
    }

    @Override
    public String tableHeader(String head) {
        return "";
    }

    @Override
    public void writeRows(BufferedReader table, String header, Writer objects) {
        throw new HistoryFormatException("is a table: " + ADVICE);
    }

    @Override
    public Function<Map<String, @Nullable Object>, Origin> origins() {
        return line -> new Origin(line.get("process"), line.get("key"), line.get("time"));
    }
}
