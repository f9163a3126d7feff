package dev.ordeal.checker.history;

import dev.ordeal.checker.io.Library;
import dev.ordeal.checker.io.TextFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads histories from files of every known format, and writes them in some.
public final class Histories {
    static {
        Library.requireJackson();
    }

    /// Enough for the first object of most files that write one on many lines.
    private static final int SNIFFED = 1 << 16;

    /// Enough for the title, the column names and the first row of a table.
    private static final int SNIFFED_LINES = 6;

    /// The limit for the length of these lines.
    private static final int MAX_SNIFFED = 1 << 24;

    private static final String JEPSEN_BINARY =
            "is Jepsen's own binary file: check the history.edn beside it, or make one in the directory of the test: lein run -m clojure.main -e"
                    + " \"(require '[jepsen.store :as s]) (run! prn (:history (s/test -1)))\" > history.edn";

    /// What packed files begin with, read as text, and who packs so.
    private static final Map<String, String> PACKED =
            Map.of(
                    "PK\u0003\u0004", "zip",
                    "\uFFFD7zXZ", "xz",
                    "BZh", "bzip2",
                    "7z\uFFFD", "7-Zip",
                    "\u0004\"M\u0018", "lz4");

    /// The fields that every operation has in every format.
    private static final Pattern OPERATION =
            Pattern.compile(
                    "\"type\"\\s*:\\s*\"(invoke|ok|fail|info)\"|:type\\s+:?(invoke|ok|fail|info)|:(invoke|ok|fail|info)\\s+:|\"action\"\\s*:\\s*\"(call|return)\"");

    /// The names of three or more columns.
    private static final Pattern TABLE = Pattern.compile("[\\w\" -]+([,;\\t][\\w\" -]+){2,}");

    private Histories() {}

    public static History empty() {
        return new HistoryBuilder().build();
    }

    /// Whether a process is a nemesis, which injects faults; some tests have several.
    static boolean isNemesis(String process) {
        return process.startsWith("nemesis");
    }

    /// Reads a history, and recognizes its format by its beginning. A [HistoryFormatException] has the line and the problem.
    public static History read(Path file) {
        return read(file, sniff(file));
    }

    /// Reads a history that [HistoryWriter] wrote.
    public static History readWritten(Path file) {
        return read(file, Formats.JSONL, Import.USUAL.withUnit(TimeUnits.NANOSECONDS));
    }

    /// The same with each value as it was recorded: no text is taken for a number, and no number for a text.
    public static History readWrittenExactly(Path file) {
        return read(
                file,
                Formats.JSONL,
                Import.USUAL.withUnit(TimeUnits.NANOSECONDS).withStrictTypes(true));
    }

    /// Reads a history in the given format, with its usual settings.
    public static History read(Path file, HistoryFormat format) {
        return read(file, format, format.usual());
    }

    /// Reads a history in the given format, with these settings for what the format leaves open.
    public static History read(Path file, HistoryFormat format, Import how) {
        List<Path> joined = ClientFiles.in(file);
        History history =
                RenamedFile.isNeeded(file, how.rules().fields())
                        ? readRenamed(file, format, how)
                        : readPlain(file, joined, format, how);
        if (joined.isEmpty()) {
            return history;
        }
        History whole =
                history.noted(
                        "%s files, each with clients of its own, were checked as one history"
                                .formatted(joined.size()));
        try {
            return SkippedFiles.describe(file, joined).map(whole::noted).orElse(whole);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param joined the files of the history, if it is a directory
    private static History readPlain(
            Path file, List<Path> joined, HistoryFormat format, Import how) {
        try (PlainFile plain = joined.isEmpty() ? PlainFile.of(file) : PlainFile.joined(joined)) {
            plain.requireUtf8();
            // The events of one client come after those of another.
            Import sorted = joined.isEmpty() ? how : how.withSorted(true);
            try (PlainFile objects = plain.asObjects()) {
                return format.read(objects.path(), sorted);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static History readRenamed(Path file, HistoryFormat format, Import how) {
        List<String> notes = new ArrayList<>();
        try (PlainFile renamed = RenamedFile.of(file, how.rules().fields(), notes::add)) {
            boolean sorted = how.times().sorted() || Files.isDirectory(file);
            History history =
                    read(renamed.path(), format, how.withFields(List.of()).withSorted(sorted));
            for (String note : notes) {
                history = history.noted(note);
            }
            return history;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes a history in our own format or as Jepsen's EDN, where a tuple has the key and the value; the others can only be read.
    public static void write(History history, Path file, HistoryFormat format) {
        format.write(history, file);
    }

    /// Recognizes the format of a file whose fields have [names of their own][Import.Rules#fields].
    public static HistoryFormat sniff(Path file, List<String> fields) {
        if (!RenamedFile.isNeeded(file, fields)) {
            return sniff(file);
        }
        try (PlainFile renamed = RenamedFile.of(file, fields, note -> {})) {
            return sniff(renamed.path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Recognizes the format of a file, or throws a [HistoryFormatException].
    public static HistoryFormat sniff(Path file) {
        return sniffHead(head(file));
    }

    private static HistoryFormat sniffHead(String head) {
        if (head.startsWith("JEPSEN")) {
            throw new HistoryFormatException(JEPSEN_BINARY);
        }
        PACKED.forEach((first, with) -> {
            if (head.startsWith(first)) {
                throw new HistoryFormatException(
                        "is packed with %s, which is not supported: unpack it, or pack it with gzip or zstd"
                                .formatted(with));
            }
        });
        if (head.indexOf('\0') >= 0) {
            throw new HistoryFormatException(TextFiles.ZERO_BYTES);
        }
        Beginning beginning = Beginning.of(head);

        for (HistoryFormat format : Formats.all()) {
            if (format.recognizes(beginning)) {
                return format;
            }
        }

        throw new HistoryFormatException(
                1,
                TABLE.matcher(beginning.firstLine()).matches()
                        ? "is a table, which needs known column names, such as client, op, key, value, start, end: map yours with --fields COLUMN=op,COLUMN=start"
                        : "looks like no known format: name it with --format, one of "
                                + String.join(", ", Formats.names()));
    }

    /// Recognizes the format of a file while a folder is searched; empty for what is no history or cannot be read.
    public static Optional<HistoryFormat> recognized(Path file) {
        try {
            String head = head(file);
            // Jepsen's verdict quotes operations.
            if (file.endsWith("results.edn")
                    && (Files.exists(file.resolveSibling("history.edn"))
                            || head.contains(":valid?"))) {
                return Optional.empty();
            }
            HistoryFormat format = sniffHead(head);
            boolean operations = List.of(Formats.OPERATIONS, Formats.ETCD).contains(format);
            return Optional.of(format)
                    .filter(known -> operations || OPERATION.matcher(head).find());
        } catch (HistoryFormatException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /// The beginning of a file; that of a table as JSON objects.
    static String head(Path file) {
        try {
            return tableAsObjects(rawHead(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The beginning of a file with its whole first lines, however long their values are.
    static String rawHead(Path file) {
        StringBuilder head = new StringBuilder();
        char[] some = new char[1 << 13];
        try (PlainFile plain = PlainFile.of(file);
                BufferedReader in = reader(plain.path())) {
            // The limit doubles, so that a long line is not searched again after each chunk.
            int limit = SNIFFED;
            for (int read = in.read(some); read >= 0; read = in.read(some)) {
                head.append(some, 0, read);
                if (head.length() >= limit) {
                    if (limit >= MAX_SNIFFED || hasEnoughLinesToSniff(head)) {
                        break;
                    }
                    limit *= 2;
                }
            }
            return head.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasEnoughLinesToSniff(StringBuilder head) {
        return head.toString().lines().skip(SNIFFED_LINES).findAny().isPresent();
    }

    /// The same text, but if it is a table, as JSON objects.
    private static String tableAsObjects(String text) throws IOException {
        String header = Formats.FOREIGN.tableHeader(text);
        if (header.isEmpty()) {
            return text;
        }
        StringWriter objects = new StringWriter();
        try {
            Formats.FOREIGN.writeRows(new BufferedReader(new StringReader(text)), header, objects);
        } catch (HistoryFormatException e) {
            // The text may end inside a quoted cell. Reading the whole file reports a real problem.
            if (objects.toString().isBlank()) {
                throw e;
            }
        }
        return objects.toString();
    }

    /// Opens a file in UTF-8 for a [HistoryFormat], behind its byte order mark.
    public static BufferedReader reader(Path file) throws IOException {
        // Unlike that of Files, it replaces what is malformed, as at the end of a cut file.
        InputStream bytes = TextFiles.skipMark(Files.newInputStream(file));
        return new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8));
    }

    /// Whether the last line of a file is whole.
    public static boolean endsWithNewline(Path file) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(Math.max(0, in.length() - 1));
            int last = in.read();
            return last < 0 || last == '\n' || last == '\r';
        }
    }
}
