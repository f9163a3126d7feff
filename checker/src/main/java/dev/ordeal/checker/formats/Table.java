package dev.ordeal.checker.formats;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.JsonObjects;
import dev.ordeal.checker.history.Vocabulary;
import dev.ordeal.checker.io.Library;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/// Reads a table (CSV) as JSON objects: each row is one on its own line, whose fields have the names in the first row. Cells are numbers where
/// they look like one, and JSON where they are a list, an object, `true`, `false` or `null`.
final class Table {
    static {
        Library.COMMONS_CSV.require();
    }

    /// The names of three or more columns.
    private static final Pattern NAMES =
            Pattern.compile("\"?[\\p{L}_][^,;\\t{}\\[\\]:]*([,;\\t][^,;\\t{}\\[\\]:]*){2,}");

    /// The columns of JMeter, by the names that they have in other files.
    private static final Map<String, String> JMETER =
            Map.of(
                    "timeStamp", "start_ms",
                    "elapsed", "duration_ms",
                    "label", "op",
                    "responseCode", "http_status",
                    "threadName", "client");

    /// The same for k6, which measures a request when it ends.
    private static final Map<String, String> K6 =
            Map.of(
                    "timestamp",
                    "end",
                    "metric_value",
                    "duration_ms",
                    "method",
                    "op",
                    "url",
                    "key",
                    "status",
                    "http_status",
                    "vu",
                    "client");

    private static final String METRIC = "metric_name";

    /// Each row of k6 is one of many measurements of a request. This one is its duration.
    private static final Pattern DURATION = Pattern.compile("(http|grpc)_req_duration");

    /// What k6 keeps of the tags that a test gave to a request: `key=a&value=5`.
    private static final Set<String> TAGS = Set.of("extra_tags", "metadata");

    /// What stands above the names: a title, and empty rows.
    private static final int MOST_ABOVE = 5;

    private static final Set<String> LITERALS = Set.of("true", "false", "null");

    /// An exponent needs a sign or a fraction before it, because `12e3` may be a hexadecimal id.
    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9]\\d{0,17})(\\.\\d+([eE][+-]?\\d{1,3})?|[eE][+-]\\d{1,3})?");

    /// Blanks around a cell count only inside quotes. Empty lines are rows, so that the others keep their numbers.
    private static final CSVFormat CSV =
            CSVFormat.RFC4180.builder().setIgnoreSurroundingSpaces(true).get();

    private static final String WRONG_QUOTES =
            "has a quote that is not closed, or text after a closing quote: quote the whole cell, and double the quotes in it";

    private Table() {}

    /// The names of the columns, if a file begins with them; otherwise empty.
    static String names(String head) {
        return head.lines()
                .limit(MOST_ABOVE)
                .filter(line -> NAMES.matcher(line).matches() && hasOperations(cells(line)))
                .findFirst()
                .orElse("");
    }

    /// Whether one of these columns says what was done, and another when.
    private static boolean hasOperations(List<String> columns) {
        List<String> names = columns.stream().map(Vocabulary::plain).toList();
        return names.stream().anyMatch(Operations::namesTheOperation)
                && names.stream().anyMatch(Envelope::namesATime);
    }

    private static List<String> cells(String line) {
        String[] cells = line.replace("\"", "").split("[,;\\t]", -1);
        return Stream.of(cells).map(String::strip).toList();
    }

    /// @param names what [#names] returned
    static void write(BufferedReader in, String names, Writer out) throws IOException {
        Library.requireCsvParser();
        char separator = names.replaceAll("[^,;\\t]", "").charAt(0);
        CSVFormat format = CSV.builder().setDelimiter(separator).get();
        long headerLine = 1 + in.lines().takeWhile(line -> !line.equals(names)).count();
        out.write("\n".repeat((int) headerLine));
        long line = headerLine;
        DecimalMarks marks = new DecimalMarks(separator);
        try (CSVParser header = CSVParser.parse(names, format);
                CSVParser rows = format.parse(in)) {
            List<String> columns = header.iterator().next().stream().map(String::strip).toList();
            line++;
            for (CSVRecord row : rows) {
                Map<String, String> fields = fields(columns, cells(row, line, columns, marks));
                if (!fields.isEmpty()) {
                    write(fields, out);
                }
                // A cell with several lines keeps the numbers of those that follow.
                for (; line <= headerLine + rows.getCurrentLineNumber(); line++) {
                    out.write('\n');
                }
            }
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof CSVException) {
                throw new HistoryFormatException(line, WRONG_QUOTES);
            }
            throw e;
        }
        marks.requireUnambiguous();
    }

    private static List<String> cells(
            CSVRecord row, long line, List<String> columns, DecimalMarks marks) {
        return IntStream.range(0, Math.min(columns.size(), row.size()))
                .mapToObj(i -> marks.read(line, columns.get(i), row.get(i)))
                .toList();
    }

    /// The fields of a row; empty if it is none of an operation.
    private static Map<String, String> fields(List<String> names, List<String> row) {
        Map<String, String> fields = new LinkedHashMap<>();
        boolean k6 = names.contains(METRIC);
        Map<String, String> known = k6 ? K6 : names.contains("timeStamp") ? JMETER : Map.of();
        for (int i = 0; i < Math.min(names.size(), row.size()); i++) {
            String name = names.get(i);
            if (k6 && TAGS.contains(name)) {
                for (String tag : row.get(i).split("&", -1)) {
                    String[] parts = tag.split("=", 2);
                    fields.put(known.getOrDefault(parts[0], parts[0]), parts[parts.length - 1]);
                }
            } else if (!row.get(i).isBlank()) {
                fields.put(known.getOrDefault(name, name), row.get(i));
            }
        }

        fields.entrySet().removeIf(field -> field.getKey().isEmpty() || field.getValue().isBlank());
        if (k6 && fields.getOrDefault("end", "").matches("\\d{1,10}")) {
            // In whole seconds, so that the request ended somewhere in this one.
            fields.computeIfPresent("end", (name, second) -> "" + (Long.parseLong(second) + 1));
            fields.computeIfPresent(
                    "duration_ms",
                    (name, ms) -> new BigDecimal(ms).add(BigDecimal.valueOf(1_000)).toString());
        }
        String metric = fields.remove(METRIC);
        return metric == null || DURATION.matcher(metric).matches() ? fields : Map.of();
    }

    private static void write(Map<String, String> fields, Writer out) throws IOException {
        try (JsonGenerator json = JsonObjects.FACTORY.createGenerator(out)) {
            json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                    .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
                    .writeStartObject();
            for (Map.Entry<String, String> field : fields.entrySet()) {
                String cell = field.getValue();
                json.writeFieldName(field.getKey());
                if (LITERALS.contains(cell)) {
                    json.writeRawValue(cell);
                } else if (NUMBER.matcher(cell).matches()) {
                    json.writeNumber(new BigDecimal(cell));
                } else if (isJson(cell)) {
                    json.writeRawValue(cell);
                } else {
                    json.writeString(cell);
                }
            }
            json.writeEndObject();
        }
    }

    /// Whether a cell is a whole list or object.
    private static boolean isJson(String cell) {
        if (!cell.startsWith("[") && !cell.startsWith("{")) {
            return false;
        }
        try (JsonParser parser = JsonObjects.FACTORY.createParser(cell)) {
            JsonToken first = parser.nextToken();
            parser.skipChildren();
            return first != null && parser.nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }
}
