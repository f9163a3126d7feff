package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.agent.Shadows.Place;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The last things that threads did with what they share, as a table with a column for each thread.
final class Interleaving {
    /// So many are remembered, since most turn out to concern one thread only.
    private static final int MOST = 20_000;

    private static final int SHOWN = 30;

    /// More columns fit into no line.
    private static final int MOST_COLUMNS = 4;

    private static final int MOST_LETTERS = 24;

    private static final class Event {
        final String thread;
        final String what;
        final String sign;
        final @Nullable String where;

        /// Null: the thread lets others go on.
        final @Nullable Place place;

        String value = "";

        Event(
                String thread,
                String what,
                String sign,
                @Nullable String where,
                @Nullable Place place) {
            this.thread = thread;
            this.what = what;
            this.sign = sign;
            this.where = where;
            this.place = place;
        }

        @Override
        public String toString() {
            String line = where == null ? "" : "  " + where.replaceFirst(".*\\((.*)\\)", "$1");
            return what + value + line;
        }
    }

    private final Deque<Event> events = new ArrayDeque<>();
    private @Nullable Event last;

    void add(String thread, String what, String sign, @Nullable String where, Place place) {
        if (events.size() == MOST) {
            events.removeFirst();
        }
        last = new Event(thread, what, sign, where, place);
        events.add(last);
    }

    void addNothing() {
        last = null;
    }

    void yields(String thread) {
        events.add(new Event(thread, "(others go on)", "", null, null));
        last = null;
    }

    /// What the last event has read or written.
    void value(@Nullable Object value) {
        if (last != null && last.value.isEmpty() && !last.sign.isEmpty()) {
            last.value = last.sign + text(value);
        }
    }

    /// Of an object only its class: the code of its own text would be part of the run.
    private static String text(@Nullable Object value) {
        String text =
                value == null
                                || value instanceof Number
                                || value instanceof Boolean
                                || value instanceof Character
                        ? String.valueOf(value)
                        : value instanceof String string
                                ? "\"" + string + "\""
                                : value instanceof Enum<?> constant
                                        ? constant.name()
                                        : value.getClass().getSimpleName();
        return text.length() <= MOST_LETTERS ? text : text.substring(0, MOST_LETTERS) + "…";
    }

    List<String> lines() {
        List<Event> shared = new ArrayList<>();
        for (Event event : events) {
            Event before = shared.isEmpty() ? null : shared.getLast();
            if (before != null && before.place == null && before.thread.equals(event.thread)) {
                shared.removeLast(); // It went on itself.
            }
            boolean counts =
                    event.place == null
                            ? before != null && before.thread.equals(event.thread)
                            : event.place.shared && event.place.changed;
            if (counts) {
                shared.add(event);
            }
        }
        List<Event> shown = shared.subList(Math.max(0, shared.size() - SHOWN), shared.size());
        Set<String> names =
                shown.stream()
                        .map(event -> event.thread)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        if (names.size() < 2) {
            return List.of();
        }
        return names.size() > MOST_COLUMNS
                ? shown.stream().map(event -> event.thread + ": " + event).toList()
                : columns(shown, List.copyOf(names));
    }

    private static List<String> columns(List<Event> shown, List<String> names) {
        List<Integer> widths = new ArrayList<>();
        for (String name : names) {
            widths.add(
                    2
                            + shown.stream()
                                    .filter(event -> event.thread.equals(name))
                                    .mapToInt(event -> event.toString().length())
                                    .reduce(name.length(), Math::max));
        }
        List<String> lines = new ArrayList<>();
        lines.add(row(widths, names));
        for (Event event : shown) {
            List<String> cells =
                    names.stream()
                            .map(name -> name.equals(event.thread) ? event.toString() : "")
                            .toList();
            lines.add(row(widths, cells));
        }
        return lines;
    }

    private static String row(List<Integer> widths, List<String> cells) {
        StringBuilder row = new StringBuilder();
        for (int i = 0; i < cells.size(); i++) {
            String cell = cells.get(i);
            row.append(cell).repeat(' ', widths.get(i) - cell.length());
        }
        return row.toString().stripTrailing();
    }
}
