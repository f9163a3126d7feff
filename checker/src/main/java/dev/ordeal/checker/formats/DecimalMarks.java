package dev.ordeal.checker.formats;

import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Vocabulary;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Makes sure that no number of a table is guessed. A spreadsheet that separates cells with semicolons or tabs writes `1.500` for fifteen
/// hundred in some countries, and for one and a half in others. The mark in such a cell counts as a decimal mark only if another cell of
/// its column, such as `0.25`, shows that. The columns with times count as one.
final class DecimalMarks {
    private static final Pattern AMBIGUOUS = Pattern.compile("-?[1-9]\\d{0,2}([.,])\\d{3}");
    private static final Pattern FRACTION = Pattern.compile("-?\\d+([.,])\\d+([eE][+-]?\\d+)?");
    private static final Pattern SMALL_INTEGER = Pattern.compile("-?[1-9]\\d{0,2}");
    private static final String TIMES = "";

    private record Mark(String column, String character) {}

    private record Cell(long line, String column, String text) {}

    private final char separator;
    private final Set<Mark> decimalMarks = new HashSet<>();
    private final Set<String> columnsWithIntegers = new HashSet<>();
    private final Map<Mark, Cell> firstAmbiguous = new LinkedHashMap<>();

    DecimalMarks(char separator) {
        this.separator = separator;
    }

    /// Returns the cell as JSON spells its number; any other cell as it is.
    String read(long line, String column, String cell) {
        Matcher fraction = FRACTION.matcher(cell);
        if (separator == '\t' && SMALL_INTEGER.matcher(cell).matches()) {
            columnsWithIntegers.add(groupOf(column));
        }
        if (separator == ',' || !fraction.matches() || (separator == '\t' && cell.contains(","))) {
            return cell;
        }
        Mark mark = new Mark(groupOf(column), fraction.group(1));
        if (AMBIGUOUS.matcher(cell).matches()) {
            firstAmbiguous.putIfAbsent(mark, new Cell(line, column, cell));
        } else {
            decimalMarks.add(mark);
        }
        return cell.replace(',', '.');
    }

    private static String groupOf(String column) {
        return Envelope.namesATime(Vocabulary.plain(column)) ? TIMES : column;
    }

    /// Call it after the last cell. Programs also write tabs, so there a cell is ambiguous only beside whole numbers.
    ///
    /// @throws HistoryFormatException if a cell has two meanings
    void requireUnambiguous() {
        firstAmbiguous.forEach((mark, cell) -> {
            if (!decimalMarks.contains(mark)
                    && (separator == ';' || columnsWithIntegers.contains(mark.column))) {
                String whole = cell.text.replace(mark.character, "");
                throw new HistoryFormatException(
                        cell.line,
                        "has the %s %s, in which \"%s\" may separate thousands or decimals: save the file without thousands separators (%s), or with four decimals (%s0)"
                                .formatted(
                                        cell.column, cell.text, mark.character, whole, cell.text));
            }
        });
    }
}
