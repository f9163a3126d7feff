package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.Field.Aspect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// Puts a field into words for each column of an anomaly. If what happened differs from a serial result, so do their words.
///
/// @param columns the serial results, and last what happened
/// @param key of the episode, which replaces the common one
record Cells(List<State> columns, String key) {
    private static final int MAX_CELL = 200;
    private static final int MAX_VALUES = 4;

    /// So many characters stay on each side of a difference in a long text.
    private static final int CONTEXT = 40;

    /// For a sentence, in which a list is only counted.
    List<String> brief(Field field) {
        return field.aspect() == Aspect.LENGTH
                ? columns.stream().map(column -> lengths(column.at(field))).toList()
                : shortened(values(field));
    }

    /// For a table, in which a list also has the elements that some other column lacks.
    List<String> of(Field field) {
        if (field.aspect() != Aspect.LENGTH) {
            return brief(field);
        }
        Field rows = new Field(field.path(), Aspect.ROWS);
        List<List<String>> elements =
                withoutShared(
                        columns.stream().anyMatch(column -> !column.at(rows).isEmpty())
                                ? rows
                                : new Field(field.path() + Field.ELEMENTS, Aspect.VALUE));
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            List<String> lengths = columns.get(i).at(field);
            String own = renamed(String.join(", ", elements.get(i)));
            cells.add(
                    (lengths.size() > 1 ? "lists of " : "a list of ")
                            + lengths(lengths)
                            + (own.isEmpty() ? "" : ", with " + part(own, 0, MAX_CELL)));
        }
        return cells;
    }

    private static String lengths(List<String> lengths) {
        return lengths.isEmpty() ? "0" : String.join(" and ", lengths);
    }

    private List<String> values(Field field) {
        boolean isLong = columns.stream().anyMatch(column -> column.at(field).size() > MAX_VALUES);
        List<List<String>> unshared = withoutShared(field);
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            List<String> all = columns.get(i).at(field);
            List<String> shown = new ArrayList<>(isLong ? unshared.get(i) : all);
            if (shown.size() < all.size()) {
                shown.add("…");
            }
            if (all.isEmpty()) {
                texts.add(withoutValue(field));
            } else {
                texts.add(renamed(all.size() == 1 && !isLong ? all.getFirst() : shown.toString()));
            }
        }
        return texts;
    }

    private static String withoutValue(Field field) {
        if (field.aspect() == Aspect.STATUS) {
            return "found";
        }
        boolean isChange =
                RowsRead.Place.of(field.path())
                        .filter(place -> place.kind().equals(RowChange.CHANGED))
                        .isPresent();
        return isChange ? "none" : "absent";
    }

    /// The values of each column, apart from those that all columns have.
    private List<List<String>> withoutShared(Field field) {
        List<List<String>> values =
                columns.stream()
                        .<List<String>>map(column -> new ArrayList<>(column.at(field)))
                        .toList();
        for (String value : columns.getLast().at(field)) {
            if (values.stream().allMatch(own -> own.contains(value))) {
                values.forEach(own -> own.remove(value));
            }
        }
        return values;
    }

    private String renamed(String text) {
        return SerialKeys.renamed(text, SerialKeys.COMMON_KEY, key);
    }

    /// Long texts keep the places at which the last one begins to differ from each of the others.
    private static List<String> shortened(List<String> texts) {
        if (texts.stream().allMatch(text -> text.length() <= MAX_CELL)) {
            return texts;
        }
        char[] happened = texts.getLast().toCharArray();
        int[] places =
                texts.stream()
                        .mapToInt(text -> Arrays.mismatch(text.toCharArray(), happened))
                        .filter(place -> place >= 0)
                        .distinct()
                        .sorted()
                        .toArray();
        int first = places.length == 0 ? 0 : places[0];
        int last = places.length == 0 ? 0 : places[places.length - 1];
        return texts.stream()
                .map(text ->
                        last - first < 2 * CONTEXT
                                ? part(text, first - CONTEXT, last + CONTEXT)
                                : Arrays.stream(places)
                                        .mapToObj(at -> part(text, at - CONTEXT, at + CONTEXT))
                                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static String part(String text, int from, int to) {
        int start = boundary(text, from);
        int end = boundary(text, to);
        return (start > 0 ? "…" : "")
                + text.substring(start, end)
                + (end < text.length() ? "…" : "");
    }

    /// The nearest index that splits no character.
    private static int boundary(String text, int index) {
        int inside = Math.clamp(index, 0, text.length());
        return inside < text.length() && Character.isLowSurrogate(text.charAt(inside))
                ? inside + 1
                : inside;
    }
}
