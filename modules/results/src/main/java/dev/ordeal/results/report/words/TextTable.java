package dev.ordeal.results.report.words;

import dev.ordeal.checker.history.Printable;
import java.util.ArrayList;
import java.util.List;

/// Lays out rows as lines of text with aligned columns.
public final class TextTable {
    private TextTable() {}

    /// Returns a line for each row. A column that is empty in all rows is left out.
    public static List<String> align(String indent, List<List<String>> rows) {
        List<List<String>> printable =
                rows.stream().map(row -> row.stream().map(Printable::line).toList()).toList();
        int[] widths = new int[rows.isEmpty() ? 0 : rows.getFirst().size()];
        for (List<String> row : printable) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        List<String> lines = new ArrayList<>();
        for (List<String> row : printable) {
            StringBuilder line = new StringBuilder(indent);
            for (int i = 0; i < widths.length; i++) {
                if (widths[i] > 0) {
                    line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + 2));
                }
            }
            lines.add(line.toString().stripTrailing());
        }
        return List.copyOf(lines);
    }
}
