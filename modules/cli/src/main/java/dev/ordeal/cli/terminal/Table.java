package dev.ordeal.cli.terminal;

import dev.ordeal.checker.history.Printable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Prints a table whose columns are as wide as their contents. Columns of numbers are aligned to the right.
public final class Table {
    private static final String NUMBER = "[\\d.,]*|–";

    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... head) {
        rows.add(List.of(head));
    }

    public void row(String... cells) {
        if (cells.length != rows.getFirst().size()) {
            throw new IllegalArgumentException(
                    cells.length + " cells for " + rows.getFirst().size() + " columns");
        }
        rows.add(Stream.of(cells).map(Printable::line).toList());
    }

    public void print(PrintWriter out, boolean markdown) {
        List<String> columns = new ArrayList<>();
        List<String> rules = new ArrayList<>();
        for (int c = 0; c < rows.getFirst().size(); c++) {
            int column = c;
            List<String> cells = rows.stream().map(row -> row.get(column)).toList();
            int width = cells.stream().mapToInt(String::length).max().orElse(0);
            boolean isNumber = cells.stream().skip(1).allMatch(it -> it.matches(NUMBER));
            String aligned = isNumber ? "%" + width + "s" : "%-" + width + "s";
            columns.add(markdown || width == 0 ? "%s" : aligned);
            rules.add(isNumber ? "---:" : "---");
        }
        String line = String.join(markdown ? " | " : "  ", columns);
        for (int r = 0; r < rows.size(); r++) {
            String text = line.formatted(rows.get(r).toArray());
            out.println(markdown ? "| " + text + " |" : text.stripTrailing());
            if (markdown && r == 0) {
                out.println("|" + String.join("|", rules) + "|");
            }
        }
    }
}
