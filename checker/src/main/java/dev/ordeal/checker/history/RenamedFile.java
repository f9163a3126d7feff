package dev.ordeal.checker.history;

import static dev.ordeal.checker.io.Json.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Copies a JSON file or a table with the names that [FieldRoles] gives its fields, so that its format can be recognized and read as usual.
/// Every operation stays in its line.
final class RenamedFile {
    private static final Pattern COLUMN =
            Pattern.compile("[^,;\\t\"\\s]([^,;\\t\"]*[^,;\\t\"\\s])?");

    /// A title and empty rows may stand above the names of the columns.
    private static final int MAX_HEADER_LINE = 5;

    private final FieldRoles roles;
    private final Writer out;
    private long line = 1;
    private String separator = "";

    private RenamedFile(FieldRoles roles, Writer out) {
        this.roles = roles;
        this.out = out;
    }

    /// Whether the fields of a file are renamed here. Those of EDN are renamed by [JepsenEvents], because JSON cannot hold all its values.
    static boolean isNeeded(Path file, List<String> rules) {
        if (rules.isEmpty()) {
            return false;
        }
        Beginning beginning = Beginning.of(Histories.rawHead(file));
        return !Formats.JEPSEN_EDN.recognizes(beginning)
                && !Formats.PORCUPINE_KV.recognizes(beginning);
    }

    static PlainFile of(Path file, List<String> rules, Consumer<String> notes) throws IOException {
        FieldRoles roles = new FieldRoles(rules);
        try (PlainFile plain = PlainFile.of(file)) {
            plain.requireUtf8();
            String head = Histories.rawHead(plain.path());
            return PlainFile.copy(bytes -> {
                try (Writer out = new OutputStreamWriter(bytes, UTF_8)) {
                    RenamedFile copy = new RenamedFile(roles, out);
                    String text = head.stripLeading();
                    if (text.startsWith("{") || text.startsWith("[")) {
                        copy.objects(
                                plain.path(),
                                text.startsWith("[") || JsonObjects.isWrapped(text),
                                notes);
                    } else {
                        copy.table(plain.path());
                    }
                }
                roles.unusedRules().forEach(notes);
            });
        }
    }

    private void objects(Path file, boolean isArray, Consumer<String> notes) throws IOException {
        out.write(isArray ? "[" : "");
        JsonObjects.read(
                file,
                notes,
                (number, object) -> {
                    write(number, roles.apply(object));
                    separator = isArray ? "," : "";
                });
        out.write(isArray ? "]\n" : "\n");
    }

    private void write(long number, Map<?, ?> object) {
        try {
            out.write(separator);
            for (; line < number; line++) {
                out.write('\n');
            }
            out.write(JSON.writeValueAsString(object));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void table(Path file) throws IOException {
        try (BufferedReader in = Histories.reader(file)) {
            for (String row = in.readLine();
                    row != null && line++ <= MAX_HEADER_LINE;
                    row = in.readLine()) {
                String header =
                        COLUMN.matcher(row)
                                .replaceAll(name ->
                                        Matcher.quoteReplacement(roles.column(name.group())));
                out.write(header + "\n");
                if (!Formats.FOREIGN.tableHeader(header).isEmpty()) {
                    in.transferTo(out);
                    return;
                }
            }
        }
        throw new HistoryFormatException(
                "--fields is for JSON, EDN and tables; a table needs a column for op, and one for start, end or time");
    }
}
