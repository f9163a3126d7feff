package dev.ordeal.results.report.nodes;

import static dev.ordeal.results.report.words.Descriptions.count;
import static dev.ordeal.results.report.words.Descriptions.cut;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.record.RecordedMessage;
import dev.ordeal.results.record.RecordedMessages;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The messages around a violation as a sequence diagram: a column for each node and one for all clients, and time from top to bottom.
///
/// @param caption how many of the messages of that time it shows
/// @param marks what else happened meanwhile
public record MessageDiagram(
        String caption, List<String> columns, List<Arrow> arrows, List<Mark> marks) {
    private static final String CLIENTS = "clients";
    private static final Pattern NODE = Pattern.compile("n[0-9]+");
    private static final Pattern HTTP_VERSION = Pattern.compile("HTTP/1\\.[01] ");
    private static final Pattern PADDING = Pattern.compile(" {3,}");
    private static final long LATE_NANOS = 2_000_000;
    private static final int MAX_MARKED_OPERATIONS = 12;

    /// A line of a terminal has so much of a message; the page has all that was kept.
    private static final int MAX_TEXT = 130;

    /// @param from a place in the columns
    /// @param arrivedNanos null if it never arrived
    /// @param trouble in words; empty if it simply arrived
    /// @param remark on a message without trouble; empty if there is none
    record Arrow(
            long sentNanos,
            @Nullable Long arrivedNanos,
            int from,
            int to,
            String text,
            String trouble,
            String remark) {}

    record Mark(long atNanos, String text) {}

    /// Empty if the record has no messages of that time.
    ///
    /// @param most about so many messages are shown
    public static Optional<MessageDiagram> of(RunData run, ChosenViolation violation, int most) {
        RunFacts facts = run.facts().orElseThrow();
        RecordedMessages recorded = run.messages();
        Set<String> nodes = nodes(recorded);
        List<LateArrival> late = LateArrival.before(violation, recorded);
        List<RecordedMessage> shown =
                new MessageChoice(recorded.all(), nodes, facts.timeoutNanos(), most)
                        .around(violation, late);
        if (shown.isEmpty()) {
            return Optional.empty();
        }
        List<String> columns = columns(shown, nodes);
        List<Arrow> arrows = shown.stream().map(message -> arrow(message, columns, late)).toList();
        long from = Math.min(shown.getFirst().sentNanos(), violation.sinceNanos());
        long to = Math.max(shown.getLast().sentNanos(), violation.atNanos);
        String caption = caption(recorded, shown.size(), from, to);
        List<Mark> marks = new ArrayList<>(marks(run, violation, from, to));
        late.stream().filter(LateArrival::hasArrived).map(MessageDiagram::mark).forEach(marks::add);
        return Optional.of(new MessageDiagram(caption, columns, arrows, marks));
    }

    private static Mark mark(LateArrival late) {
        RecordedMessage message = late.message();
        return new Mark(
                message.arrivalOrNever(),
                "%s→%s: %s".formatted(message.from(), message.to(), late.sentence()));
    }

    public static Set<String> nodes(RecordedMessages recorded) {
        return recorded.all().stream()
                .flatMap(message -> Stream.of(message.from(), message.to()))
                .distinct()
                .filter(NODE.asMatchPredicate().or(recorded.nodes()::contains))
                .collect(Collectors.toSet());
    }

    private static List<String> columns(List<RecordedMessage> shown, Set<String> nodes) {
        Set<String> ordered =
                new TreeSet<>(
                        Comparator.comparingInt(String::length)
                                .thenComparing(Comparator.naturalOrder()));
        ordered.addAll(nodes);
        List<String> columns = new ArrayList<>(ordered);
        if (shown.stream().anyMatch(it -> !nodes.contains(it.from()) || !nodes.contains(it.to()))) {
            columns.addFirst(CLIENTS);
        }
        return columns;
    }

    private static String caption(RecordedMessages recorded, int shown, long from, long to) {
        long sent =
                recorded.all().stream()
                        .filter(message -> message.sentNanos() >= from && message.sentNanos() <= to)
                        .count();
        String lacking =
                recorded.lacksSome(from, to)
                        ? "; the record of this long run lacks others, so shrink it"
                        : "";
        return "%s of the %s of that time%s"
                .formatted(count(shown), Plural.of(sent, "message"), lacking);
    }

    private static Arrow arrow(
            RecordedMessage message, List<String> columns, List<LateArrival> late) {
        return new Arrow(
                message.sentNanos(),
                message.arrivedNanos(),
                Math.max(0, columns.indexOf(message.from())),
                Math.max(0, columns.indexOf(message.to())),
                text(message),
                trouble(message),
                LateArrival.remarkOn(message, late));
    }

    static String text(RecordedMessage message) {
        if (message.bytes() == 0 && message.trouble() != null) {
            return "tries to connect";
        }
        String text = HTTP_VERSION.matcher(message.text()).replaceFirst("");
        return Printable.line(PADDING.matcher(text).replaceAll(" "));
    }

    static String trouble(RecordedMessage message) {
        Long arrived = message.arrivedNanos();
        return switch (String.valueOf(message.trouble())) {
            case "held" ->
                    arrived == null
                            ? "held by a cut, never arrived"
                            : "held by a cut until " + time(arrived);
            case "late" -> arrived == null ? "late, never arrived" : "late until " + time(arrived);
            case "lost" -> "lost";
            case "repeated" ->
                    arrived == null
                            ? "a copy, never arrived"
                            : "a copy, arrived at " + time(arrived);
            case "dropped" -> "stopped by a cut";
            case "truncated" -> "arrived in part, then the connection ended";
            case "forgotten" -> "lost: the other side no longer knew the connection";
            case "refused" -> "refused: nobody listens";
            case "unread" -> "not read: the receiver had closed or ended";
            default -> arrived == null ? "never arrived" : "";
        };
    }

    /// The operations of the evidence, and the faults and failures between two times.
    private static List<Mark> marks(RunData run, ChosenViolation violation, long from, long to) {
        List<Mark> marks = new ArrayList<>();
        for (Timeline.Strike strike : run.timeline.strikes()) {
            if (strike.skipped() == null) {
                marks.add(new Mark(strike.fromNanos(), strike.begins()));
                marks.add(new Mark(strike.toNanos(), strike.ends()));
            }
        }
        run.timeline.failures().forEach(it -> marks.add(new Mark(it.atNanos(), it.words())));
        marks.removeIf(mark -> mark.atNanos < from || mark.atNanos > to);
        for (Operation operation : Lists.first(violation.withWriters(), MAX_MARKED_OPERATIONS)) {
            String name = "#" + operation.index();
            String node = operation.node() == null ? "" : " at " + operation.node();
            String what = Descriptions.what(operation);
            marks.add(new Mark(operation.invokedNanos(), name + " begins" + node + ": " + what));
            if (operation.returnedNanos() != Operation.NEVER) {
                String outcome = Descriptions.outcome(operation);
                marks.add(new Mark(operation.returnedNanos(), name + " ends: " + outcome));
            }
        }
        return marks.stream()
                .sorted(Comparator.comparingLong(Mark::atNanos))
                .map(mark -> new Mark(mark.atNanos, Printable.line(mark.text)))
                .toList();
    }

    /// Messages are often less than a millisecond apart.
    static String time(long nanos) {
        return String.format(Locale.ROOT, "%.4f s", nanos / 1e9);
    }

    /// The diagram for a terminal: a line for each message, at the time when it was sent.
    public List<String> lines() {
        List<Mark> rows = new ArrayList<>();
        marks.forEach(mark -> rows.add(new Mark(mark.atNanos, "── " + mark.text)));
        arrows.forEach(arrow -> rows.add(new Mark(arrow.sentNanos, line(arrow))));
        rows.sort(Comparator.comparingLong(Mark::atNanos));
        List<String> lines = new ArrayList<>();
        lines.add(" ".repeat(13) + String.join("   ", columns));
        rows.forEach(row -> lines.add("%11s  %s".formatted(time(row.atNanos), row.text)));
        return lines;
    }

    private String line(Arrow arrow) {
        StringBuilder drawn = new StringBuilder(" ".repeat(offset(columns.size() - 1) + 1));
        for (int column = 0; column < columns.size(); column++) {
            drawn.setCharAt(offset(column), '│');
        }
        int from = offset(arrow.from);
        int to = offset(arrow.to);
        for (int at = Math.min(from, to); at < Math.max(from, to); at++) {
            drawn.setCharAt(at, '─');
        }
        char tip = from < to ? '>' : '<';
        drawn.setCharAt(from, 'o');
        drawn.setCharAt(to, arrow.trouble.isEmpty() ? tip : '✕');
        String link = columns.get(arrow.from) + "→" + columns.get(arrow.to);
        String trouble = arrow.trouble.isEmpty() ? remark(arrow) : " [" + arrow.trouble + "]";
        return drawn + "  " + link + trouble + ": " + cut(arrow.text, MAX_TEXT);
    }

    /// Without a remark of its own, says when a message arrived that took long.
    private static String remark(Arrow arrow) {
        if (!arrow.remark.isEmpty()) {
            return " [" + arrow.remark + "]";
        }
        Long arrived = arrow.arrivedNanos;
        return arrived != null && arrived - arrow.sentNanos > LATE_NANOS
                ? " [arrived at " + time(arrived) + "]"
                : "";
    }

    private int offset(int column) {
        return columns.subList(0, column).stream().mapToInt(name -> name.length() + 3).sum();
    }
}
