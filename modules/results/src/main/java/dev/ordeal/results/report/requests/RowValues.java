package dev.ordeal.results.report.requests;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The values of a row that violates a check, and how to recognize them in the text of a request. A short value such as 7 counts only
/// where the text assigns it to its column.
record RowValues(List<Cell> cells) {
    private static final Pattern ASSIGNMENT =
            Pattern.compile(
                    "(\\w++)[\\\\\"'`]*+ ?[:=] ?(?:'([^']*+)'|\\\\?\"([^\"\\\\]*+)\\\\?\"(?!\\.)|([\\w.-]++))");
    private static final Pattern RETURNED =
            Pattern.compile("(?s)(?:^|[,;:] )(\\w+)=(.*?)(?=[,;] \\w+=|; …|$)");
    private static final Pattern INSERT =
            Pattern.compile("(?is)\\b(?:insert|replace)\\b[^(]*+\\(([^)]*+)\\) ?values ?(?=\\()");

    /// From this length on, a value with a digit is recognized anywhere. One without needs twice as many characters.
    private static final int DISTINCTIVE_LENGTH = 6;

    /// @param column in lower case; empty if the row is a single value
    record Cell(String column, String value) {
        /// Most writes set one, which tells nothing.
        boolean isTime() {
            return value.matches("(?i)\\d{4}-\\d\\d-\\d\\d.+|current_timestamp|now|1[5-9]\\d{8,}");
        }

        private boolean isDistinctive() {
            boolean hasDigit = value.chars().anyMatch(Character::isDigit);
            return value.length() >= (hasDigit ? 1 : 2) * DISTINCTIVE_LENGTH;
        }

        private boolean isWordOf(String text) {
            for (int start = text.indexOf(value);
                    start >= 0;
                    start = text.indexOf(value, start + 1)) {
                if (!isInWord(text, start - 1) && !isInWord(text, start + value.length())) {
                    return true;
                }
            }
            return false;
        }

        private static boolean isInWord(String text, int index) {
            return index >= 0
                    && index < text.length()
                    && (Character.isLetterOrDigit(text.charAt(index))
                            || "-_".indexOf(text.charAt(index)) >= 0);
        }
    }

    static RowValues of(JsonNode row) {
        List<Cell> cells = new ArrayList<>();
        addCells("", row, cells);
        return new RowValues(cells);
    }

    /// The values that a statement assigns or compares.
    static RowValues ofStatement(String text) {
        return new RowValues(List.copyOf(assignments(text)));
    }

    /// The cells of the rows that a database has returned.
    static RowValues ofResponse(String text) {
        return new RowValues(
                RETURNED.matcher(text)
                        .results()
                        .map(cell ->
                                new Cell(cell.group(1).toLowerCase(Locale.ROOT), cell.group(2)))
                        .toList());
    }

    private static void addCells(String column, JsonNode node, List<Cell> cells) {
        if (node.isObject()) {
            node.properties()
                    .forEach(field ->
                            addCells(
                                    field.getKey().toLowerCase(Locale.ROOT),
                                    field.getValue(),
                                    cells));
        } else if ((node.isTextual() || node.isNumber()) && !node.asText().isEmpty()) {
            cells.add(new Cell(column, node.asText()));
        }
    }

    /// A value counts 2 with its column, and a distinctive one 1 elsewhere.
    int agreement(String text) {
        if (cells.stream().noneMatch(cell -> cell.isWordOf(text))) {
            return 0;
        }
        Set<Cell> assigned = assignments(text);
        return cells.stream().mapToInt(cell -> agreement(cell, assigned, text)).sum();
    }

    private static int agreement(Cell cell, Set<Cell> assigned, String text) {
        if (assigned.contains(cell)) {
            return 2;
        }
        return cell.isDistinctive() && cell.isWordOf(text) ? 1 : 0;
    }

    /// The value of a column in a response. An ORM puts an alias of the table before the name of each column.
    Optional<Cell> cellOf(String table, String column) {
        String lastWord = stem(table.substring(table.lastIndexOf('_') + 1));
        return cells.stream()
                .filter(cell ->
                        cell.column.equals(column)
                                || (cell.column.endsWith("_" + column)
                                        && stem(cell.column.substring(
                                                        0, cell.column.length() - column.length()))
                                                .endsWith(lastWord)))
                .map(cell -> new Cell(column, cell.value))
                .findFirst();
    }

    /// The same for `order_lines` and `OrderLine`.
    static String stem(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "").replaceFirst("s$", "");
    }

    /// `seat = 3, paid = true`, with the columns as a text spells them.
    static String inWords(List<Cell> cells, String sign, String text) {
        return cells.stream()
                .map(cell -> {
                    Matcher name =
                            Pattern.compile("(?i)" + Pattern.quote(cell.column) + "\\b")
                                    .matcher(text);
                    return (name.find() ? name.group() : cell.column) + sign + cell.value;
                })
                .collect(Collectors.joining(", "));
    }

    /// Those that the text assigns to their columns.
    List<Cell> assignedIn(String text) {
        return cells.stream().filter(assignments(text)::contains).toList();
    }

    private static Set<Cell> assignments(String text) {
        Set<Cell> cells = new LinkedHashSet<>();
        for (Matcher match = ASSIGNMENT.matcher(text); match.find(); ) {
            for (int group = 2; group <= match.groupCount(); group++) {
                if (match.group(group) != null) {
                    cells.add(
                            new Cell(match.group(1).toLowerCase(Locale.ROOT), match.group(group)));
                }
            }
        }
        Matcher insert = INSERT.matcher(text);
        if (insert.find()) {
            String[] columns =
                    insert.group(1)
                            .toLowerCase(Locale.ROOT)
                            .replaceAll("[^\\w,]", "")
                            .split(",", -1);
            List<String> values = insertedValues(text.substring(insert.end()));
            for (int i = 0; i < values.size(); i++) {
                cells.add(new Cell(columns[i % columns.length], values.get(i)));
            }
        }
        return cells;
    }

    /// The values of the tuples with which a text begins, without their quotes and casts.
    private static List<String> insertedValues(String tuples) {
        List<String> values = new ArrayList<>();
        int depth = 0;
        int start = 0;
        boolean isQuoted = false;
        for (int i = 0; i < tuples.length(); i++) {
            char next = tuples.charAt(i);
            if (next == '\'') {
                isQuoted = !isQuoted;
            } else if (isQuoted) {
                i += next == '\\' ? 1 : 0;
            } else if (next == '(') {
                start = ++depth == 1 ? i + 1 : start;
            } else if (depth == 0 && next != ',' && next != ' ') {
                break;
            } else if (next == ')' || next == ',') {
                if (depth == 1) {
                    values.add(
                            tuples.substring(start, i)
                                    .strip()
                                    .replaceAll("^'|'?::[\\w ]+$|'$", ""));
                    start = i + 1;
                }
                depth -= next == ')' ? 1 : 0;
            }
        }
        return values;
    }
}
