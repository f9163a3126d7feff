package dev.ordeal.checker.serial;

import static dev.ordeal.checker.serial.SerialCheck.ANSWERS;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.checker.Judgement;
import java.io.Serializable;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A result of a pair that no serial order has. It is identified by its pair and its field.
///
/// @param pair as the user names it: `close + rename`, or `interrupted pay`
/// @param field the path of the first of the rows
/// @param isConfirmed whether the history has it on several keys, after late work, with enough references and controls
/// @param keys the episodes that show it
/// @param fault that of the first of these episodes, in words
/// @param operations the indexes of that episode's pair, and of the last read of the field
/// @param headings of the columns: two serial results, and what happened
/// @param rows the fields that differ
public record Anomaly(
        String pair,
        String field,
        Kind kind,
        boolean isConfirmed,
        List<String> keys,
        String fault,
        List<Integer> operations,
        List<String> headings,
        List<Row> rows)
        implements Serializable {
    /// A verdict that was read from its file has the anomalies as maps.
    private static final ObjectMapper JSON =
            JsonMapper.builder().enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS).build();

    /// The most serious first.
    public enum Kind {
        LOST_UPDATE,
        DUPLICATE,
        BOTH_ACCEPTED,
        HALF_DONE,
        WRONG_STATE;

        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// A field, with a cell for each heading.
    public record Row(String field, List<String> cells) implements Serializable {}

    /// Those that violate the check.
    public static List<Anomaly> allIn(Judgement judgement) {
        return judgement.violated().stream()
                .filter(finding -> finding.check().equals(SerialCheck.NAME))
                .flatMap(finding ->
                        Stream.ofNullable(finding.details().figures().get(SerialCheck.ANOMALIES)))
                .flatMap(anomalies -> Stream.of(JSON.convertValue(anomalies, Anomaly[].class)))
                .toList();
    }

    /// Whether no late work can repair it: an outside service has got a request too often.
    public boolean cannotBeRepaired() {
        return kind == Kind.DUPLICATE && Field.isWithin(field, SerialCheck.OUTSIDE);
    }

    /// Part of the id of a bug, so the wording must not change.
    public String symptom() {
        return pair + ": " + field;
    }

    public String sentence() {
        List<String> cells = rows.getFirst().cells();
        int matching = cells.indexOf(cells.get(2));
        Optional<Row> contradicting =
                rows.stream()
                        .filter(row -> !row.cells.get(matching).equals(row.cells.get(2)))
                        .findFirst();
        if (contradicting.isPresent()) {
            return "%s: after %s, %s is %s and %s is %s, but serial requests never give both"
                    .formatted(
                            kind.words(),
                            pair,
                            field,
                            cells.get(2),
                            contradicting.get().field,
                            contradicting.get().cells.get(2));
        }
        String serial =
                cells.get(0).equals(cells.get(1))
                        ? cells.get(0)
                        : cells.get(0) + " or " + cells.get(1);
        return "%s: after %s, %s %s %s, but serial requests give %s"
                .formatted(
                        kind.words(),
                        pair,
                        field.equals(ANSWERS) ? "the answers" : field,
                        field.equals(ANSWERS) ? "are" : "is",
                        cells.get(2),
                        serial);
    }

    /// The line under `serial` with which the user tolerates it.
    public String acceptingLine() {
        List<String> fields =
                rows.stream().map(Row::field).distinct().map(Anomaly::inYaml).toList();
        return "accept: {%s: %s}"
                .formatted(pair, fields.size() == 1 ? fields.getFirst() : fields.toString());
    }

    private static String inYaml(String path) {
        return path.matches("\\w[\\w/*.@~-]*") ? path : "'" + path.replace("'", "''") + "'";
    }

    Anomaly seenOn(List<String> allKeys, boolean confirmed) {
        return new Anomaly(
                pair, field, kind, confirmed, allKeys, fault, operations, headings, rows);
    }
}
