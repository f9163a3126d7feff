package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.AnswerTable;
import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.answers.Meaning;
import dev.ordeal.checker.answers.Request;
import dev.ordeal.checker.answers.ReturnLine;
import dev.ordeal.checker.answers.Row;
import dev.ordeal.checker.answers.SecondReading;
import dev.ordeal.checker.answers.Status;
import dev.ordeal.checker.answers.UnclearAnswer;
import dev.ordeal.checker.answers.UnsetFields;
import dev.ordeal.checker.answers.UserRules;
import dev.ordeal.checker.history.HistoryBuilder.Columns;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Looks up each answer of a history in its [AnswerTable], and records the meaning as the model understands it.
final class Answers {
    /// Longer texts are values.
    private static final int LONGEST_WORDS = 300;

    private static final String IF_PRESENT = "delete-if-present";
    private static final String OR_ABSENT = "read-or-absent";
    private static final String OR_SAME = "cas-or-same";
    private static final String ADD_AND_GET = "add-and-get";

    /// Their reads answer lists that nobody wrote.
    private static final Set<String> MODELS_WITH_LISTS =
            Set.of(
                    "",
                    "kv-lists",
                    "log",
                    "upsert",
                    "versioned-register",
                    "revision-register",
                    "versioned-put");

    private final HistoryBuilder builder;
    private final Columns columns;
    private final Values values;
    private final int blank;
    private final Import how;
    private final Vocabulary vocabulary;
    private final Map<String, UserRules> rules;
    private final Map<String, AnswerTable> tables = new LinkedHashMap<>();
    private final Map<Integer, Status> errors = new HashMap<>();
    private final Map<Integer, Boolean> wrappingFields = new HashMap<>();
    private final Map<String, UnclearAnswer> unclear = new LinkedHashMap<>();
    private final UnsetFields unsetFields = new UnsetFields();
    private final Set<String> notes = new LinkedHashSet<>();

    /// By key: the earliest return of a write that was done.
    private final Map<Integer, Integer> filledRanks = new HashMap<>();

    private @Nullable WrittenValues written;

    /// The history before the first change.
    private @Nullable History recorded;

    private Answers(HistoryBuilder builder) {
        this.builder = builder;
        columns = builder.columns;
        values = columns.values;
        blank = values.find("");
        how = columns.how;
        vocabulary = how.vocabulary();
        rules = new OperationNames(how).rules(how.rules().answers());
    }

    /// Changes outcomes and results.
    static Doubts read(HistoryBuilder builder) {
        Import how = builder.columns.how;
        boolean plain = how.vocabulary().replies().isEmpty() && how.rules().answers().isEmpty();
        boolean isInterpreted = builder.columns.verbatim && !how.vocabulary().wholeCalls();
        return plain && !isInterpreted ? Doubts.NONE : new Answers(builder).readAll();
    }

    private Doubts readAll() {
        StepNames steps = new StepNames(values);
        for (int i = 0; i < columns.size; i++) {
            String f = String.valueOf(columns.names.get(columns.f[i]));
            AnswerTable table = tables.computeIfAbsent(f, this::table);
            if (table.row() == Row.TRANSACTION) {
                columns.argument[i] = steps.usual(columns.argument[i]);
                columns.result[i] = steps.usual(columns.result[i]);
            }
            readZeroArgument(i, f, table);
            if ((columns.verbatim && !vocabulary.wholeCalls())
                    || rules.containsKey(f)
                    || (vocabulary.replies().containsKey(f)
                            && (!table.row().isOwn() || values.isText(columns.result[i])))) {
                new Call(i, f, table).read();
            }
            if (table.row() == Row.WRITE && columns.outcome[i] == HistoryBuilder.OK) {
                filledRanks.merge(columns.key[i], columns.returnRank[i], Math::min);
            }
        }
        tables.forEach((f, table) -> {
            if (table.ignoredZeros()) {
                notes.add(
                        "%1$s was done also where it answered 0; --answers %1$s=0:refused says otherwise"
                                .formatted(f));
            }
        });
        unsetFields.suggestReadings();
        List<SecondReading> readings = SecondReading.of(tables.values());
        Doubts doubts = Doubts.NONE;
        if (columns.verbatim || !readings.isEmpty() || !unclear.isEmpty()) {
            History before = recorded();
            Import first = how;
            doubts =
                    new Doubts(
                            unclear,
                            readings,
                            change -> InModelsWords.of(before, change.apply(first)),
                            before);
        }
        notes.forEach(builder::note);
        columns.others = new HashMap<>();
        return doubts;
    }

    /// Go writes a zero value for a field that was never set. So a `cas` that expects one may expect a missing key, and an increment
    /// by 0 may have no amount.
    private void readZeroArgument(int i, String f, AnswerTable table) {
        int argument = columns.argument[i];
        boolean isPair =
                f.equals("cas") && values.isList(argument) && values.listSize(argument) == 2;
        boolean isStep = f.equals("increment") || f.equals("decrement");
        if (!(isPair || isStep) || !(columns.verbatim || rules.containsKey(f))) {
            return;
        }
        int operand = isPair ? values.element(argument, 0) : argument;
        boolean isBlank = operand == blank && values.isText(operand) && how.nothing() == null;
        if (!isBlank && !(values.isLong(operand) && values.asLong(operand) == 0)) {
            return;
        }
        if (table.takesZeroForUnset(isBlank)) {
            recorded();
            int[] pair = {Values.ABSENT, isPair ? values.element(argument, 1) : 0};
            columns.argument[i] = isPair ? values.ofList(pair, 2) : Values.NONE;
            if (columns.result[i] == argument && !columns.verbatim) {
                columns.result[i] = columns.argument[i];
            }
        }
    }

    private History recorded() {
        if (recorded == null) {
            recorded = builder.snapshot();
        }
        return recorded;
    }

    private AnswerTable table(String f) {
        Denial denial = vocabulary.denial(f);
        Row row =
                switch (vocabulary.replies().getOrDefault(f, Reply.usual(f))) {
                    case VALUE -> denial == Denial.NOTHING ? Row.READ : Row.SWAP;
                    case ELEMENTS -> Row.ELEMENTS;
                    case ENTRIES -> Row.ENTRIES;
                    case NUMBER -> f.equals("generate") || f.equals("send") ? Row.ID : Row.NUMBER;
                    case TRUTH -> Row.EXISTS;
                    case RECEIPT -> Row.WRITE;
                    case SUCCESS ->
                            f.matches("cas|put-if-absent|compare-and-delete")
                                    ? Row.CAS
                                    : Row.ATTEMPT;
                    case GRANT -> Row.LOCK;
                    case REMOVAL -> Row.DELETE;
                    case SUM -> Row.SUM;
                    case STEPS -> Row.TRANSACTION;
                    case OWN -> {
                        if (f.equals("watch") && how.model().equals("watch")) {
                            yield Row.ELEMENTS;
                        }
                        yield denial.asksOrUnknown() ? Row.OWN : Row.OWN_CHANGE;
                    }
                };
        return new AnswerTable(f, row, rules.getOrDefault(f, new UserRules()));
    }

    /// One operation of the history.
    private final class Call implements Request {
        private final int i;
        private final String f;
        private final AnswerTable table;
        private final Row row;

        Call(int i, String f, AnswerTable table) {
            this.i = i;
            this.f = f;
            this.table = table;
            row = table.row();
        }

        void read() {
            ReturnLine line = line();
            if (columns.verbatim && columns.outcome[i] != HistoryBuilder.UNKNOWN) {
                recordFields();
            }
            if (columns.outcome[i] != HistoryBuilder.OK) {
                if (line != null
                        && columns.outcome[i] != HistoryBuilder.UNKNOWN
                        && columns.result[i] == Values.NONE) {
                    take(line.failure());
                }
                readError();
                return;
            }
            Map<String, @Nullable Object> whole = line == null ? Map.of() : line.answer();
            if (!whole.isEmpty()) {
                done(values.of(whole));
            }
            int answer = columns.result[i];
            if (answer == Values.NONE) {
                Meaning meaning =
                        columns.verbatim || row == Row.DELETE ? table.missing() : Status.DONE;
                if (meaning != Status.DONE) {
                    take(meaning);
                }
            } else if (!isPlain(answer)) {
                take(table.meaning(this, values.get(answer)));
                if (how.model().equals("watch") && !row.shows()) {
                    recorded();
                    table.revision(this, values.get(answer))
                            .ifPresent(revision -> builder.version(i, revision));
                }
            }
        }

        private void recordFields() {
            Fields others = columns.others.get(i);
            if (others != null) {
                unsetFields.add(table, others);
            }
            if (values.isMap(columns.result[i])
                    && row != Row.ENTRIES
                    && values.get(columns.result[i]) instanceof Map<?, ?> answer) {
                unsetFields.add(table, Fields.of(answer));
            }
        }

        /// The fields of its return, with the result unless that only repeats the argument; null if there are no others.
        private @Nullable ReturnLine line() {
            Fields others = columns.others.get(i);
            if (others == null) {
                return null;
            }
            Map<String, @Nullable Object> fields = new LinkedHashMap<>(others.all());
            int result = columns.result[i];
            boolean echo =
                    result == columns.argument[i]
                            && !columns.verbatim
                            && !row.shows()
                            && row != Row.TRANSACTION;
            if (result != Values.NONE && !echo) {
                fields.put(ReturnLine.RESULT, values.get(result));
            }
            return new ReturnLine(table, this, new Fields(fields), !columns.verbatim);
        }

        /// Whether the model takes an answer as it is. Most are such, and need no object.
        private boolean isPlain(int answer) {
            if (answer == columns.argument[i] && !columns.verbatim && !row.shows()) {
                return table.isEcho();
            }
            if (rules.containsKey(f)) {
                return false;
            }
            if (values.isMap(answer)) {
                // etcd's requests and responses are judged whole.
                boolean whole =
                        values.isMap(columns.argument[i])
                                && (row.isOwn() || row == Row.TRANSACTION)
                                && values.get(answer) instanceof Map<?, ?> map
                                && Fields.of(map).revision() != null;
                return whole || (row == Row.ENTRIES && !mayWrap(answer));
            }
            if (values.isList(answer)) {
                return (row == Row.ELEMENTS && !areRows(answer))
                        || row == Row.TRANSACTION
                        || row.isOwn()
                        || (row == Row.READ && MODELS_WITH_LISTS.contains(how.model()));
            }
            if (values.isLong(answer)) {
                long number = values.asLong(answer);
                return row.shows()
                        && number != -1
                        && (number != 0 || (isWritten(answer) && !mayBeAbsent()))
                        && (number < 400 || number > 599);
            }
            return row.shows()
                    && values.isText(answer)
                    && answer != blank
                    && (values.bytes(answer) > LONGEST_WORDS || isWritten(answer));
        }

        private boolean mayWrap(int map) {
            return IntStream.range(0, values.listSize(map) / 2)
                    .map(entry -> values.element(map, 2 * entry))
                    .anyMatch(field ->
                            wrappingFields.computeIfAbsent(
                                    field, name -> AnswerTable.mayWrap("" + values.get(name))));
        }

        /// Whether the elements of a list may be wrapped.
        private boolean areRows(int list) {
            int first = values.listSize(list) == 0 ? Values.ABSENT : values.element(list, 0);
            return (values.isMap(first) || values.isList(first))
                    && vocabulary.replies().containsKey(f)
                    && !holdsMaps()
                    && !holdsLists();
        }

        /// A failure may say what the operation found.
        private void readError() {
            if (columns.outcome[i] == HistoryBuilder.UNKNOWN
                    || i >= columns.error.length
                    || columns.error[i] == 0) {
                return;
            }
            Object error = columns.names.get(columns.error[i] - 1);
            Status why =
                    table.said(
                            errors.computeIfAbsent(columns.error[i], name -> Status.error(error)));
            // Among events, `false` is how such an operation observes, and `fail` is a failure.
            boolean observes = columns.verbatim || vocabulary.denial(f) != Denial.FALSE;
            if (columns.outcome[i] == HistoryBuilder.FAILED
                    && (why == Status.ABSENT
                            || (why == Status.MISMATCH && observes)
                            || "refused".equals(error))) {
                denied(why, Values.NONE);
            }
        }

        private void take(Meaning meaning) {
            switch (meaning) {
                case Meaning.Value(Object value) -> value(value);
                case Meaning.Found(Object value) -> denied(Status.MISMATCH, values.of(value));
                case Meaning.Changed() when row == Row.DELETE -> deleted(IF_PRESENT, true);
                case Meaning.Changed() when vocabulary.denial(f) == Denial.FALSE ->
                        done(values.of(true));
                case Meaning.Changed() -> take(Status.DONE);
                case Meaning.ValueOrAbsent(Object zero) -> valueOrAbsent(zero);
                case Meaning.SwappedOrSame() -> {
                    take(Status.DONE);
                    if (f.equals("cas") && mayBecome(OR_SAME)) {
                        rename(OR_SAME);
                    }
                }
                case Meaning.Bare bare -> throw new IllegalStateException("not looked up: " + bare);
                case Status.DONE -> done(plainSuccess());
                case Status.UNKNOWN -> {
                    notes.add(
                            "answers of "
                                    + f
                                    + " were taken for errors, after which the outcome is unknown");
                    ended(HistoryBuilder.UNKNOWN, Values.NONE, answer());
                }
                case Status.UNCLEAR -> unclear();
                case Status why -> denied(why, Values.NONE);
            }
        }

        /// What the model gets for an answer that says only that the operation was done.
        private int plainSuccess() {
            boolean isNull = columns.result[i] == Values.ABSENT;
            return switch (row) {
                case EXISTS -> isNull ? Values.NONE : values.of(true);
                case TRANSACTION -> columns.verbatim ? columns.argument[i] : Values.NONE;
                default -> isNull && !row.shows() ? Values.ABSENT : Values.NONE;
            };
        }

        private String answer() {
            return columns.result[i] == Values.NONE
                    ? "nothing"
                    : "" + values.get(columns.result[i]);
        }

        /// A model of somebody else gets such an answer as it is.
        private void unclear() {
            if (vocabulary.replies().containsKey(f)) {
                String sentence =
                        "%s: %s answered %.200s, whose meaning is unknown"
                                .formatted(columns.place(i), f, answer());
                unclear.merge(
                        f,
                        new UnclearAnswer(
                                sentence, table.candidates(this, values.get(columns.result[i]))),
                        UnclearAnswer::and);
                ended(HistoryBuilder.UNKNOWN, Values.NONE, "unclear answer");
            }
        }

        private void value(@Nullable Object value) {
            if (row == Row.DELETE) {
                deleted("get-and-delete", value == null ? how.nothing() : value);
                return;
            }
            done(values.of(value == null && row == Row.READ ? how.nothing() : value));
            if (row == Row.SUM && argument() != null && mayBecome(ADD_AND_GET)) {
                rename(ADD_AND_GET);
                columns.argument[i] =
                        values.isLong(columns.argument[i]) || f.equals("decrement")
                                ? values.ofLong(amount())
                                : columns.argument[i];
            }
        }

        private void valueOrAbsent(Object zero) {
            boolean possible =
                    mayBecome(OR_ABSENT) && (isValue(zero) || isWritten(WrittenValues.A_SUM));
            value(possible ? zero : null);
            if (possible && mayBeAbsent()) {
                rename(OR_ABSENT);
            }
        }

        private void rename(String name) {
            recorded();
            columns.f[i] = columns.names.ofText(name);
        }

        private void deleted(String name, @Nullable Object found) {
            if (mayBecome(name)) {
                done(values.of(found));
                rename(name);
            } else if (how.rules().operations().contains(f + "=" + f)) {
                // If it found nothing, it is still a delete that left nothing.
                done(Values.NONE);
            } else if (Boolean.FALSE.equals(found)) {
                ended(HistoryBuilder.FAILED, Values.NONE, "absent");
            }
        }

        /// The user may say that an operation keeps its name, as `--ignore delete` does.
        private boolean mayBecome(String name) {
            return vocabulary.operations().containsKey(name)
                    && !how.rules().operations().contains(f + "=" + f);
        }

        private void denied(Status why, int found) {
            boolean absent = why == Status.ABSENT;
            boolean observed = absent || why == Status.MISMATCH;
            Denial denial = vocabulary.denial(f);
            boolean asks =
                    denial == Denial.NOTHING
                            || (denial == Denial.UNKNOWN && argument() == null)
                            || (row == Row.SWAP && columns.outcome[i] == HistoryBuilder.OK);
            if (absent && row == Row.DELETE) {
                deleted(IF_PRESENT, false);
            } else if (observed && (row == Row.EXISTS || denial == Denial.FALSE)) {
                done(values.of(false));
            } else if (absent && asks) {
                done(values.of(how.nothing()));
            } else if (observed && denial == Denial.MISMATCH) {
                ended(HistoryBuilder.OBSERVED, found, "mismatch");
            } else if (columns.outcome[i] == HistoryBuilder.OK) {
                ended(HistoryBuilder.FAILED, Values.NONE, absent ? "absent" : "refused");
            }
            if (row == Row.LOCK && denial == Denial.NOT_DONE) {
                builder.noteOmission(
                        "refusals of a lock were not checked, because a client may give up while it is free; --model lease-lock checks them");
            }
        }

        private void done(int answer) {
            if (answer != columns.result[i] || columns.outcome[i] != HistoryBuilder.OK) {
                ended(HistoryBuilder.OK, answer, null);
            }
        }

        private void ended(byte outcome, int answer, @Nullable String error) {
            recorded();
            columns.outcome[i] = outcome;
            columns.result[i] = answer;
            builder.error(i, error == null ? Values.NONE : columns.names.ofText(error));
        }

        private boolean isWritten(int value) {
            if (written == null) {
                written = new WrittenValues(columns);
            }
            return written.has(columns.key[i], value);
        }

        @Override
        public @Nullable Object argument() {
            return values.get(Math.max(Values.ABSENT, columns.argument[i]));
        }

        @Override
        public @Nullable Object expected() {
            if (f.equals("cas") && argument() instanceof List<?> pair && !pair.isEmpty()) {
                return pair.getFirst();
            }
            return f.equals("put-if-absent") ? null : argument();
        }

        @Override
        public boolean hasStrictTypes() {
            return how.conventions().strictTypes();
        }

        @Override
        public long amount() {
            long by = FileClock.number("" + argument()) instanceof Long number ? number : 1;
            return f.equals("decrement") ? -by : by;
        }

        @Override
        public boolean isValue(@Nullable Object answer) {
            return isWritten(values.of(answer));
        }

        @Override
        public boolean mayBeAbsent() {
            boolean filled =
                    filledRanks.getOrDefault(columns.key[i], History.NEVER) < columns.invokeRank[i];
            return (!filled || isWritten(WrittenValues.A_DELETION))
                    && Fields.matches(f, "get|read")
                    && mayBecome(OR_ABSENT);
        }

        @Override
        public boolean holdsMaps() {
            return isWritten(WrittenValues.A_MAP);
        }

        @Override
        public boolean holdsLists() {
            return MODELS_WITH_LISTS.contains(how.model()) || isWritten(WrittenValues.A_LIST);
        }
    }
}
