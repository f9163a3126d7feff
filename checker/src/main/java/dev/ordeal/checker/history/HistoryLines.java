package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.answers.ReturnLine;
import dev.ordeal.checker.answers.Status;
import dev.ordeal.checker.answers.UserRules;
import dev.ordeal.checker.migration.HistoryMigration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Adds lines to a history, with the rules that Jepsen's formats and our own share. Readers fill a [Line] and [add][#add] it.
final class HistoryLines {
    /// Jepsen's threads read the clock before they wait to write, so a line may be this much late.
    private static final long SLIP_NANOS = 10_000_000;

    /// If lines are numbered, a time may be this much earlier than the previous one.
    private static final long MAX_INDEXED_SLIP_NANOS = 1_000_000_000;

    private static final Set<String> READS = Set.of("read", "get");

    /// The fields with which Jepsen's tests mark their final reads.
    static final List<String> FINAL_MARKS = List.of("final?", "final-read?");

    /// What stands in a line. Numbers are those of the builder's values, names and processes.
    static final class Line {
        static final long NO_TIME = Long.MIN_VALUE;
        static final int UNSEEN = -2;

        /// Its place in the file, from 1.
        long number;

        long time = NO_TIME;
        int process = UNSEEN;
        boolean nemesis;
        @Nullable String type;
        int f = UNSEEN;
        int key = Values.NONE;
        int value = Values.NONE;

        /// The answer, where a return has it beside its value.
        int result = Values.NONE;

        /// The fields for which the reader has no use.
        @Nullable Map<String, @Nullable Object> others;

        /// The value of a line of the nemesis.
        @Nullable Object details;

        int error = UNSEEN;
        boolean observed;
        long index = -1;
        int node = UNSEEN;
        @Nullable String command;
        long version = History.NO_VERSION;

        /// A copy of the other fields.
        Map<String, @Nullable Object> copyOthers() {
            return others == null ? Map.of() : new LinkedHashMap<>(others);
        }

        void other(String name, @Nullable Object field) {
            if (others == null) {
                others = new LinkedHashMap<>();
            }
            others.put(name, field);
        }
    }

    final HistoryBuilder builder = new HistoryBuilder();

    /// Unknown fields.
    private final Set<String> unused = new TreeSet<>();

    /// Most lines have the same other fields, and share them.
    private final Map<Fields, Fields> shared = new HashMap<>();

    /// By operation: whether each of the other fields is kept.
    private final Map<String, Map<String, Boolean>> keptFields = new HashMap<>();

    private final Map<String, UserRules> rules;
    private final RequestLines requests;

    private final HistoryBuilder.Columns columns = builder.columns;
    private final Values values = columns.values;
    private final Values names = columns.names;
    private final Import how;
    private final OperationNames operations;
    private final FileClock clock;

    /// Whether it is our own format, where `null` is a value, and only numbered lines may be late.
    private final boolean own;

    private final int mismatch = names.ofText("mismatch");

    /// The first line that each note is about.
    private final Map<String, Long> lineNotes = new LinkedHashMap<>();

    private boolean nils;
    private long events;
    private long latest = Line.NO_TIME;
    private long lastIndex = -1;
    private long slips;
    private boolean timed = true;

    HistoryLines(Import how, FileClock clock, boolean own) {
        this.how = how;
        this.operations = new OperationNames(how);
        this.rules = new OperationNames(how).rules(how.rules().answers());
        this.requests = new RequestLines(columns, how, rules);
        this.clock = clock;
        this.own = own;
    }

    /// Whether lines have times, as determined by the first one.
    boolean timed() {
        return timed;
    }

    /// Adds a field to the note about those that were not used.
    void noteUnused(String field) {
        unused.add(field);
    }

    /// Says that the lines have no times, whatever stands in them.
    void untimed() {
        events++;
        timed = false;
    }

    /// Leaves out a line of type `info` that has neither a process nor an operation, as test harnesses write them.
    void remark(long line) {
        lineNotes.putIfAbsent("lines of type info without process and f were left out", line);
    }

    void add(Line line, String type) {
        boolean invokes = type.equals("invoke");
        String f = String.valueOf(names.get(line.f));
        if (!line.nemesis) {
            f = operations.of(f);
            line.f = names.ofText(f);
        }
        long time = timeOrPlace(line, line.nemesis || invokes);
        if (line.nemesis) {
            Map<String, @Nullable Object> details = details(line.details);
            if (own) {
                HistoryMigration.upgradeEvent(f, details);
            }
            builder.nemesis(NemesisCodec.read(time, f, details));
            return;
        }
        if (type.equals("fail")) {
            takeObservedMark(line);
        }
        boolean isFinal = takeFinalMark(line);
        Responses responses = takeResponses(line, invokes);
        if (invokes && line.version >= 0) {
            line.other("version", line.version);
        }
        Map<String, @Nullable Object> recorded = line.copyOthers();
        if (how.vocabulary().wholeCalls() && !columns.verbatim) {
            takeWhole(line, type, f);
        }
        if (invokes && !how.model().equals("watch")) {
            line.others = null;
        }
        Fields others = others(line, type, f);
        if (!invokes && line.result != Values.NONE) {
            takeResult(line, f);
        }
        if (isCasWithKey(line, f)) {
            line.key = values.element(line.value, 0);
            int[] pair = {values.element(line.value, 1), values.element(line.value, 2)};
            line.value = values.ofList(pair, pair.length);
        } else if (how.conventions().tuples()
                && (own ? line.value > Values.ABSENT : values.isList(line.value))) {
            if (!values.isList(line.value) || values.listSize(line.value) != 2) {
                throw new HistoryFormatException(
                        "the value " + values.get(line.value) + " is not a tuple [key value]");
            }
            int key = values.element(line.value, 0);
            line.key = key == Values.ABSENT ? Values.NONE : key;
            line.value = values.element(line.value, 1);
        } else if (!how.conventions().tuples()
                && invokes
                && READS.contains(f)
                && isTuple(line.value)) {
            throw new HistoryFormatException(
                    "a %s is invoked with %s: these are [key value] tuples of Jepsen's independent keys, to be read with --tuples"
                            .formatted(f, values.get(line.value)));
        }
        if (!own && line.value <= Values.ABSENT) {
            line.value = nil(line, type, f);
        }
        if (invokes) {
            requests.readCall(line, f, recorded, timed);
        } else {
            requests.readReturn(line, f, recorded, builder.openOperation(line.process));
        }
        int operation =
                invokes
                        ? builder.invoke(time, line.process, line.f, line.key, line.value)
                        : complete(line, time, type, f);
        builder.line(operation, line.number);
        if (isFinal) {
            columns.markedFinal.set(operation);
        }
        if (invokes) {
            builder.invocationLine(operation, line.number);
        }
        builder.responses(operation, responses);
        if (others != null && !invokes) {
            columns.others.put(operation, shared.computeIfAbsent(others, first -> first));
        }
        if (others != null && how.model().equals("watch")) {
            takeRevisions(others, line, operation);
        }
        if (line.node >= 0) {
            columns.node[operation] = line.node + 1;
        }
        if (line.command != null) {
            builder.command(operation, line.command);
        }
        if (line.version >= 0 && !invokes) {
            builder.version(operation, line.version);
        }
    }

    /// Makes the value of a call, or of a return with an answer, a map of all that its line says about the operation.
    private void takeWhole(Line line, String type, String f) {
        Map<String, @Nullable Object> whole = new LinkedHashMap<>(line.copyOthers());
        line.others = null;
        if (type.equals("invoke")) {
            whole.put("f", f);
            if (line.key != Values.NONE) {
                whole.put("key", values.get(line.key));
            }
        } else if (!type.equals("ok") && !line.observed) {
            return;
        }
        if (line.value != Values.NONE) {
            whole.put("value", values.get(line.value));
        }
        if (line.result != Values.NONE) {
            whole.put("result", values.get(line.result));
        }
        if (line.version >= 0) {
            whole.put("version", line.version);
        }
        line.value = values.of(whole);
        line.result = Values.NONE;
    }

    private static boolean isFinalMark(String field) {
        return field.endsWith("?")
                && FINAL_MARKS.contains(field.toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /// Reads `observed` on a failure, if it is a word such as `TRUE`. With any other value it is an ordinary field.
    private static void takeObservedMark(Line line) {
        if (line.others != null
                && line.others.get("observed") instanceof String word
                && Marks.read(word).isPresent()) {
            line.observed = Marks.read(word).orElseThrow();
            line.others.remove("observed");
        }
    }

    /// Removes the marks of a final read from a line, and returns whether one was set. A mark that cannot be read is refused, because
    /// the check of durability would be off without it.
    private static boolean takeFinalMark(Line line) {
        if (line.others == null) {
            return false;
        }
        boolean isFinal = false;
        for (var fields = line.others.entrySet().iterator(); fields.hasNext(); ) {
            var field = fields.next();
            if (isFinalMark(field.getKey())) {
                isFinal |=
                        Marks.read(field.getValue())
                                .orElseThrow(() ->
                                        new HistoryFormatException(
                                                "\"%s\" must be true or false, not %s"
                                                        .formatted(
                                                                field.getKey(), field.getValue())));
                fields.remove();
            }
        }
        if (line.others.isEmpty()) {
            line.others = null;
        }
        return isFinal;
    }

    private Responses takeResponses(Line line, boolean invokes) {
        if (!own || invokes) {
            return Responses.NONE;
        }
        if (line.error >= 0
                && (line.others == null || !line.others.containsKey(Responses.ERROR_KIND))) {
            HistoryMigration.findErrorKind(String.valueOf(names.get(line.error)))
                    .ifPresent(kind -> line.other(Responses.ERROR_KIND, kind));
        }
        if (line.others == null) {
            return Responses.NONE;
        }
        Responses responses = Responses.takeFrom(line.others);
        if (line.others.isEmpty()) {
            line.others = null;
        }
        return responses;
    }

    /// The fields of a line that may belong to its answer; null if it has none.
    private @Nullable Fields others(Line line, String type, String f) {
        if (!columns.verbatim && line.error >= 0 && (line.others != null || type.equals("ok"))) {
            line.other("error", names.get(line.error));
        }
        if (line.version >= 0 && how.vocabulary().replies().get(f) == Reply.GRANT) {
            line.other("version", line.version);
        }
        if (line.others == null) {
            return null;
        }
        if (!columns.verbatim
                && type.equals("ok")
                && line.others.entrySet().removeIf(field -> isOverruledError(line, f, field))) {
            lineNotes.putIfAbsent(
                    "operations of type ok were taken as done, although they have an error",
                    line.number);
        }
        Map<String, Boolean> known = keptFields.computeIfAbsent(f, first -> new HashMap<>());
        line.others
                .entrySet()
                .removeIf(field ->
                        !known.computeIfAbsent(
                                field.getKey(), name -> keeps(f, name, field.getValue())));
        if (line.others.isEmpty()) {
            return null;
        }
        Fields others = Fields.of(line.others);
        if (!columns.verbatim
                && !type.equals("ok")
                && others.first("status") instanceof Long code
                && Fields.status("status", code) == Status.ABSENT) {
            line.error = names.ofText("not found");
        }
        return others;
    }

    /// The type `ok` says that an operation was done; its error may be that of an earlier attempt. But "not found" is the answer of a
    /// read that has no other.
    private boolean isOverruledError(
            Line line, String f, Map.Entry<String, @Nullable Object> field) {
        String name = Fields.plainName(field.getKey());
        if (!Fields.isError(name) || isNamed(f, name)) {
            return false;
        }
        Status error = Status.error(field.getValue());
        boolean needsAnswer =
                how.vocabulary().denial(f) == Denial.NOTHING
                        && line.value <= Values.ABSENT
                        && line.result <= Values.ABSENT;
        return error != Status.DONE && !(error == Status.ABSENT && needsAnswer);
    }

    /// Decides about a field at its first sight, and notes an unknown one.
    private boolean keeps(String f, String field, @Nullable Object value) {
        String name = Fields.plainName(field);
        if (!columns.verbatim && !isUsed(f, name, value) && !requests.reads(f, field)) {
            unused.add(field);
        }
        Reply reply = how.vocabulary().replies().getOrDefault(f, Reply.usual(f));
        return isNamed(f, name)
                || ReturnLine.mayNeed(
                        name,
                        reply == Reply.VALUE || reply == Reply.RECEIPT || reply == Reply.STEPS);
    }

    private boolean isNamed(String f, String field) {
        return rules.containsKey(f) && rules.get(f).names(field);
    }

    private boolean isUsed(String f, String name, @Nullable Object value) {
        boolean usual =
                Fields.isStatus(name, value)
                        || Fields.matches(
                                name, Fields.TOKEN + "|" + Fields.ROWS + "|" + Fields.CHANGED);
        return isNamed(f, name)
                || Fields.matches(name, "error|version")
                || (usual && how.vocabulary().replies().getOrDefault(f, Reply.OWN) != Reply.OWN)
                || (how.model().equals("watch")
                        && Fields.matches(name, Fields.REVISION + "|" + Fields.START_REVISION));
    }

    private void takeResult(Line line, String f) {
        Reply reply = how.vocabulary().replies().getOrDefault(f, Reply.OWN);
        if (reply == Reply.OWN || reply == Reply.STEPS || how.conventions().tuples()) {
            unused.add("result");
        } else if (line.result > Values.ABSENT || line.value == Values.NONE) {
            line.value = line.result;
        }
    }

    private void takeRevisions(Fields others, Line line, int operation) {
        if (others.revision() instanceof Long revision && revision < Long.MAX_VALUE) {
            line.version = revision;
        }
        Object start = others.first(Fields.START_REVISION);
        if (start != null
                && columns.argument[operation] <= Values.ABSENT
                && "watch".equals(names.get(line.f))) {
            columns.argument[operation] = values.of(start);
        }
    }

    /// The details of a nemesis event; a value that is not a map is under `value`.
    private static Map<String, @Nullable Object> details(@Nullable Object value) {
        Map<String, @Nullable Object> details = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, detail) -> details.put(String.valueOf(name), detail));
        } else if (value != null) {
            details.put("value", value);
        }
        return details;
    }

    /// Whether the line has a `cas` as `[key old new]`. Without `--tuples`, the line must also have that key in its own field.
    private boolean isCasWithKey(Line line, String f) {
        if (!f.equals("cas") || !values.isList(line.value) || values.listSize(line.value) != 3) {
            return false;
        }
        int key = values.element(line.value, 0);
        boolean repeatsKey = key == line.key && how.vocabulary().replies().get(f) == Reply.SUCCESS;
        return key != Values.ABSENT && (how.conventions().tuples() || repeatsKey);
    }

    /// Before a read, its value is unknown. So a pair without a second element is a key; as a value it would spoil every verdict.
    private boolean isTuple(int value) {
        return values.isList(value)
                && values.listSize(value) == 2
                && values.element(value, 0) != Values.ABSENT
                && !values.isList(values.element(value, 0))
                && values.element(value, 1) == Values.ABSENT;
    }

    /// The meaning of Jepsen's `nil`. A written nil will be read as absent, but there must be a value.
    private int nil(Line line, String type, String f) {
        if (type.equals("ok")) {
            Reply reply = how.vocabulary().replies().get(f);
            if (line.value == Values.NONE
                    && reply != null
                    && !reply.shows()
                    && reply != Reply.OWN) {
                // A change may answer nothing, which is not nil.
                return Values.NONE;
            }
            nils |= READS.contains(f);
            return how.conventions().nilIsUnknown() ? Values.NONE : Values.ABSENT;
        }
        return type.equals("invoke") && f.equals("write") ? line.value : Values.NONE;
    }

    /// The time of an event, or its position if the file has no times.
    ///
    /// Jepsen stamps what begins with the time at which it was due, which may be long before its line. The order of lines is right, so
    /// it then counts as begun now, after all that had returned.
    private long timeOrPlace(Line line, boolean begins) {
        boolean hasTime = line.time != Line.NO_TIME;
        if (events++ == 0) {
            timed = hasTime;
        }
        if (timed != hasTime) {
            throw new HistoryFormatException(
                    timed
                            ? "has no \"time\", though the lines before had"
                            : "has a \"time\", though the lines before had none");
        }
        if (!timed) {
            return events - 1;
        }
        boolean ordered = line.index >= 0 && line.index > lastIndex;
        lastIndex = line.index;
        long slip = ordered ? MAX_INDEXED_SLIP_NANOS : SLIP_NANOS;
        if (line.time < latest
                && (ordered || !own)
                && (begins || latest - line.time <= slip || followsItsCall(line))) {
            slips++;
            builder.separate();
        } else {
            latest = line.time;
        }
        return latest;
    }

    /// Whether a return is stamped after its call. It has then only waited to be written. In the logs of several clients, one after the
    /// other, the call would have been too early as well.
    private boolean followsItsCall(Line line) {
        int open = builder.openOperation(line.process);
        return open >= 0 && line.time >= columns.invoked[open];
    }

    private int complete(Line line, long time, String type, String f) {
        int open = builder.openOperation(line.process);
        if (open >= 0 && columns.f[open] != line.f && (own || !type.equals("info"))) {
            Object process = columns.processes.get(line.process);
            throw new HistoryFormatException(
                    "process %s returns from a %s but its open call is a %s"
                            .formatted(process, f, names.get(columns.f[open])));
        }
        if (open >= 0 && line.key != Values.NONE && line.key != columns.key[open]) {
            int called = columns.key[open];
            if (called != Values.NONE || !how.conventions().tuples()) {
                String other = called == Values.NONE ? "no key" : "key " + values.get(called);
                throw new HistoryFormatException(
                        "returns from key %s, but its call was of %s: both must have the same key"
                                .formatted(values.get(line.key), other));
            }
            columns.key[open] = line.key;
        }
        boolean observed = type.equals("fail") && (line.observed || observes(line, f));
        byte outcome =
                switch (type) {
                    case "ok" -> HistoryBuilder.OK;
                    case "fail" -> observed ? HistoryBuilder.OBSERVED : HistoryBuilder.FAILED;
                    case "info" -> HistoryBuilder.UNKNOWN;
                    default ->
                            throw new HistoryFormatException(
                                    "type \"" + type + "\" is none of invoke, ok, fail, info");
                };
        // Many clients repeat the argument of a refused operation, which is not what it found.
        boolean found =
                observed
                        && open >= 0
                        && line.value != columns.argument[open]
                        && (line.observed || line.value != Values.ABSENT);
        int result = outcome == HistoryBuilder.OK || found ? line.value : Values.NONE;
        int operation = builder.complete(time, line.process, outcome, result);
        if (observed && !own) {
            builder.error(operation, mismatch);
        } else if (outcome != HistoryBuilder.OK && line.error >= 0) {
            builder.error(operation, line.error);
        }
        return operation;
    }

    /// Whether a failure says that the operation found another value than it expected.
    private boolean observes(Line line, String f) {
        return (f.equals("cas") || f.equals("declare"))
                && (line.error == mismatch || (how.conventions().refusals() && line.error < 0));
    }

    /// @param coarse whether to look for times that are too coarse
    History history(boolean coarse) {
        if (timed) {
            clock.notes().forEach(builder::note);
        } else {
            builder.untimed();
        }
        if (nils) {
            columns.takesNilForUnknown = how.conventions().nilIsUnknown();
            builder.note(
                    how.conventions().nilIsUnknown()
                            ? "a read of nil was taken as a read of any value"
                            : "a read of nil was taken as absent");
        }
        operations.notes().forEach(builder::note);
        lineNotes.forEach((note, line) -> builder.note(note + "; the first is in line " + line));
        columns.how = how;
        if (coarse) {
            builder.noteCoarseTimes();
        }
        if (slips > 0) {
            String times = slips == 1 ? " time was" : " times were";
            builder.note(
                    slips + times + " earlier than the one before; the order of lines was taken");
        }
        unused.addAll(requests.unreadPaths());
        if (!unused.isEmpty()) {
            builder.note("fields that were not used: " + String.join(", ", unused));
        }
        return requests.complete(builder.build());
    }
}
