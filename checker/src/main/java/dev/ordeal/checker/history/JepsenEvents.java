package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.history.HistoryLines.Line;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts Jepsen's operations, from files of any format, to a history. It uses their times if every operation has one.
public final class JepsenEvents {
    /// The fields that are used, and others that Jepsen writes.
    private static final Set<String> FIELDS =
            Set.of(
                    "type,process,f,value,result,time,index,key,error,node,command,version,exception,debug"
                            .split(",", -1));

    private final HistoryLines lines;
    private final HistoryBuilder builder;
    private final Import how;
    private final FileClock clock;
    private final FieldRoles roles;

    /// The lines to sort, kept until the last one has been read.
    private final List<Waiting> waiting = new ArrayList<>();

    /// Whether there was any call. Files for checkers of transactions often contain only their results.
    private boolean invoked;

    private long unnamed;

    private record Waiting(long atNanos, long line, Map<?, ?> operation) {}

    public JepsenEvents(Import how, FileClock clock) {
        this.how = how;
        this.clock = clock;
        this.roles = new FieldRoles(how.rules().fields());
        this.lines = new HistoryLines(how, clock, false);
        this.builder = lines.builder;
    }

    /// Adds one line of Jepsen's history.
    public void add(long line, Map<?, ?> operation) {
        HistoryFormatException.within(
                line,
                () -> {
                    Map<?, ?> renamed = roles.isEmpty() ? operation : roles.apply(operation);
                    if (isRemark(renamed)) {
                        lines.remark(line);
                    } else if (how.times().sorted()) {
                        wait(line, renamed);
                    } else {
                        take(line, renamed);
                    }
                });
    }

    private static boolean isRemark(Map<?, ?> line) {
        return line.get("process") == null
                && line.get("f") == null
                && line.get("type") instanceof String type
                && type(type).equals("info")
                && !isTransaction(line.get("value"));
    }

    private void wait(long line, Map<?, ?> operation) {
        Object time = operation.get(clock.field());
        if (time == null) {
            throw new HistoryFormatException(
                    "has no time, and cannot be sorted by it: leave out --sort");
        }
        waiting.add(new Waiting(clock.at(time), line, operation));
    }

    private static long index(Map<?, ?> operation) {
        return operation.get("index") instanceof Long number ? number : -1;
    }

    private void take(long number, Map<?, ?> operation) {
        Line line = new Line();
        operation.forEach((field, content) -> {
            if (content instanceof Fields fields) {
                fields.all().forEach(line::other);
            } else if ("observed".equals(field) && content instanceof Boolean observed) {
                line.observed = observed;
            } else if (!FIELDS.contains(String.valueOf(field)) && !clock.field().equals(field)) {
                line.other(String.valueOf(field), content);
            }
        });
        Object value = operation.get("value");
        boolean transaction = isTransaction(value);
        String type = type(text(operation, "type"));
        String f = transaction && operation.get("f") == null ? "txn" : text(operation, "f");
        invoked |= type.equals("invoke");
        Object process = operation.get("process");
        if (transaction && !invoked) {
            result(process, type, f, value);
            return;
        }
        if (process == null) {
            throw missing("process");
        }
        Values names = builder.columns.names;

        line.number = number;
        line.nemesis = process instanceof String name && Histories.isNemesis(name);
        line.f = names.ofText(f);
        line.index = index(operation);
        Object time = operation.get(clock.field());
        if (time != null && lines.timed()) {
            line.time = clock.at(time);
        }
        if (line.nemesis) {
            line.details = value;
        } else {
            Object key = operation.get("key");
            line.process = builder.columns.processes.of(process);
            line.key = key == null ? Values.NONE : builder.values().of(key);
            line.value = operation.containsKey("value") ? builder.values().of(value) : Values.NONE;
            line.result =
                    operation.containsKey("result")
                            ? builder.values().of(operation.get("result"))
                            : Values.NONE;

            line.command = operation.get("command") instanceof String command ? command : null;
            Object error = operation.get("error");
            line.error = error == null ? Line.UNSEEN : names.ofText(error.toString());
            Object node = operation.get("node");
            if (node instanceof String || node instanceof Number) {
                line.node = names.ofText(node.toString());
            }
            if (operation.get("version") instanceof Long version && version < Long.MAX_VALUE) {
                line.version = version;
            }
        }
        lines.add(line, type);
    }

    /// The result of a transaction in a file without calls. Its time is unknown, so it overlaps with every other one.
    private void result(@Nullable Object process, String type, String f, @Nullable Object value) {
        Object own = "T" + unnamed++ + (process == null ? "" : " of " + process);
        lines.untimed();
        builder.invoke(0, own, f, null, new Result.Value(value), null, null);
        switch (type) {
            case "ok" -> builder.ok(0, own, new Result.Value(value));
            case "fail" -> builder.fail(0, own, null);
            default -> builder.unknown(0, own, null);
        }
    }

    /// The type in our spelling, for files with `INVOKE` or additional spaces.
    static String type(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }

    /// Whether a value is a list of lists that each begin with a name: `[[:append 1 2] [:r 1 nil]]`.
    private static boolean isTransaction(@Nullable Object value) {
        return value instanceof List<?> steps
                && !steps.isEmpty()
                && steps.stream()
                        .allMatch(step ->
                                step instanceof List<?> words
                                        && words.size() == 3
                                        && words.getFirst() instanceof String);
    }

    private static String text(Map<?, ?> operation, String field) {
        Object value = operation.get(field);
        if (value == null) {
            throw missing(field);
        }
        if (!(value instanceof String text)) {
            throw new HistoryFormatException(":" + field + " " + value + " is not a name");
        }
        return text;
    }

    private static HistoryFormatException missing(String field) {
        return new HistoryFormatException(
                "has no :"
                        + field
                        + ": every operation needs process, type, f and value; if it has another name, add --fields NAME="
                        + field);
    }

    /// Says that answers are as a client printed them, so that words and wrappings are read also where the model is unknown.
    public void verbatim() {
        builder.columns.verbatim = true;
    }

    public void note(String note) {
        builder.note(note);
    }

    /// See [HistoryBuilder#noteOmission].
    public void noteOmission(String note) {
        builder.noteOmission(note);
    }

    /// Adds a field to the note about those that were not used.
    public void noteUnused(String field) {
        lines.noteUnused(field);
    }

    public History history() {
        roles.unusedRules().forEach(this::note);
        Stream<Long> known = waiting.stream().map(one -> index(one.operation));
        List<Long> numbers = Stream.concat(Stream.of(-1L), known).toList();
        boolean numbered = numbers.equals(numbers.stream().distinct().sorted().toList());
        if (numbered && !waiting.isEmpty()) {
            note(
                    "the lines are numbered in their order, which was kept: --sort does not apply to such files");
        } else {
            waiting.sort(Comparator.comparingLong(Waiting::atNanos));
        }
        waiting.forEach(one ->
                HistoryFormatException.within(one.line, () -> take(one.line, one.operation)));
        if (unnamed > 0) {
            noteOmission(
                    "the file has only completions and no invocations: their timing is unknown, and every transaction was taken to overlap with all others");
        }
        return lines.history(true);
    }
}
