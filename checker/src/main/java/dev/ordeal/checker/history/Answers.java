package dev.ordeal.checker.history;

import dev.ordeal.checker.history.HistoryBuilder.Columns;
import dev.ordeal.checker.history.Wrappings.Inside;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides what the answers in a history mean, for all formats alike. Readers pass on what clients recorded, and the model's
/// [Vocabulary] says what each operation can answer. A value that somebody wrote is never taken for anything else.
///
/// Errors, words and [Wrappings] speak for themselves, and are read here. What `0`, `false` and `null` mean depends on the other
/// answers of the file: [BareAnswers] reads them afterwards.
final class Answers {
    /// Longer answers are values.
    private static final int LONGEST_WORDS = 300;

    private final Answered operations;
    private final Columns columns;
    private final Values values;
    private final Wrappings wrappings = new Wrappings();
    private final Map<Integer, Said> errors = new HashMap<>();
    private final Map<Integer, Boolean> wrappingFields = new HashMap<>();

    /// Operations with an answer that has a note, and what that says.
    private final Set<String> named = new HashSet<>();

    private @Nullable Boolean documents;
    private @Nullable Boolean cells;

    private Answers(HistoryBuilder builder) {
        operations = new Answered(builder);
        columns = builder.columns;
        values = columns.values;
    }

    /// Changes outcomes and results, and returns notes about what was guessed or not understood.
    static List<String> read(HistoryBuilder builder) {
        if (builder.columns.vocabulary.replies().isEmpty() && !builder.columns.verbatim) {
            return List.of();
        }
        Answers answers = new Answers(builder);
        answers.readAll();
        BareAnswers.read(answers.operations);
        List<String> notes = new ArrayList<>(answers.operations.notes);
        if (!answers.wrappings.unused.isEmpty()) {
            notes.add(
                    "fields of answers that were not used: "
                            + String.join(", ", answers.wrappings.unused));
        }
        return notes;
    }

    private void readAll() {
        for (int i = 0; i < columns.size; i++) {
            if (mayWrap(columns.result[i])
                    && values.get(columns.result[i]) instanceof Map<?, ?> map) {
                wrappings.status.look(FieldNames.plain(map));
            }
        }
        StepNames steps = new StepNames(values);
        for (int i = 0; i < columns.size; i++) {
            Reply reply = operations.reply(i);
            if (reply == Reply.STEPS) {
                columns.argument[i] = steps.usual(columns.argument[i]);
                columns.result[i] = steps.usual(columns.result[i]);
            }
            if (reply == null || (reply == Reply.OWN && !columns.verbatim)) {
                continue;
            }
            if (columns.outcome[i] == HistoryBuilder.FAILED) {
                failed(i);
            } else if (operations.isOk(i)) {
                answered(i, reply);
            }
        }
    }

    /// A failure may say what the operation found.
    private void failed(int i) {
        if (i < columns.error.length && columns.error[i] > 0) {
            Said why =
                    errors.computeIfAbsent(
                            columns.error[i] - 1, name -> Said.error(columns.names.get(name)));
            if (why == Said.MISMATCH || "refused".equals(columns.names.get(columns.error[i] - 1))) {
                operations.noteRefusedLock(i);
            }
            // Among events, `false` is how such an operation observes: `fail` says that it was not
            // done.
            boolean answersFalse = operations.denial(i) == Denial.FALSE && why == Said.MISMATCH;
            if (columns.verbatim || !answersFalse) {
                operations.denied(i, why);
            }
        }
    }

    private void answered(int i, Reply reply) {
        int answer = columns.result[i];
        boolean text = values.isText(answer) && values.bytes(answer) <= LONGEST_WORDS;
        boolean rows = values.isList(answer) && reply != Reply.STEPS && values.listSize(answer) < 2;
        boolean map = values.isMap(answer) && (reply != Reply.ENTRIES || mayWrap(answer));
        if (!(text || rows || map) || answer == columns.argument[i]) {
            return;
        }
        // Also `closed` or `not found` may be what was there.
        if (operations.written().get(answer) && (reply.shows() || !values.isNumberText(answer))) {
            return;
        }
        switch (values.get(answer)) {
            case String words -> {
                if (Wrappings.ofText(words) instanceof Inside.Bare) {
                    words(i, reply, words);
                } else {
                    take(i, reply, Wrappings.ofText(words));
                }
            }
            case Map<?, ?> fields when !isEtcds(i, fields) ->
                    take(i, reply, wrappings.of(fields, reply, hasDocuments()));
            case List<?> list when isOneValue(reply) && hasCells() -> {
                if (list.isEmpty() || Wrappings.isOneCell(list)) {
                    take(i, reply, new Inside.Value(wrappings.rows(list, reply)));
                }
            }
            case null, default -> {}
        }
    }

    private static boolean isOneValue(Reply reply) {
        return reply == Reply.VALUE || reply == Reply.NUMBER || reply == Reply.SUM;
    }

    /// etcd's requests and responses are judged whole.
    private boolean isEtcds(int i, Map<?, ?> answer) {
        return values.isMap(columns.argument[i])
                && FieldNames.plain(answer).containsKey("revision");
    }

    private void take(int i, Reply reply, Inside inside) {
        switch (inside) {
            case Inside.Bare(Object answer) -> {
                operations.answer(i, values.of(answer));
                answered(i, reply);
            }
            case Inside.Value(Object value) -> {
                boolean number = value instanceof String && reply == Reply.SUM;
                operations.answer(i, values.of(number ? FileClock.number("" + value) : value));
                operations.settled.set(i, reply != Reply.TRUTH);
            }
            case Inside.Changed() -> {
                operations.changed.set(i);
                said(i, reply, Said.DONE);
            }
            case Inside.Status(Said said) -> said(i, reply, said);
        }
    }

    private void words(int i, Reply reply, String words) {
        boolean shows = reply.shows() && operations.denial(i) == Denial.NOTHING;
        boolean foreign = reply == Reply.OWN && operations.denial(i).asksOrUnknown();
        if (shows || foreign) {
            if (Said.error(words) == Said.ABSENT && !WordsForNothing.isNothing(words) && shows) {
                said(i, reply, Said.ABSENT);
            } else if (shows && Said.isTrouble(words)) {
                name(i, words, "was taken for an error, and not for a value");
                operations.open(i, words);
            }
            return;
        }
        Object bare = Said.bare(words);
        if (!(bare instanceof String)) {
            if (!reply.shows() || bare == null) {
                operations.answer(i, values.of(bare));
            }
            return;
        }
        Said said = Said.answer(words);
        if (said == Said.UNCLEAR) {
            if (reply == Reply.GRANT || reply == Reply.SUCCESS || reply == Reply.REMOVAL) {
                name(i, words, "was not understood, and taken for success");
            } else if (reply == Reply.RECEIPT || reply == Reply.SUM) {
                name(i, words, "was not understood: only that it was done counts");
            }
        } else if (said == Said.ABSENT && reply == Reply.VALUE) {
            operations.answer(i, values.of(columns.nothing));
        } else if (said == Said.UNKNOWN) {
            name(i, words, "was taken for an error, after which the outcome is unknown");
            operations.open(i, words);
        } else {
            said(i, reply, said);
        }
    }

    private void said(int i, Reply reply, Said said) {
        if (said == Said.DONE) {
            operations.affirmed.set(i);
            boolean steps = reply == Reply.STEPS && columns.verbatim;
            operations.answer(i, steps ? columns.argument[i] : Values.NONE);
        } else if (said == Said.UNKNOWN) {
            operations.open(i, String.valueOf(values.get(columns.result[i])));
        } else {
            operations.denied(i, said);
        }
    }

    /// One answer of each operation stands for all that are read alike.
    private void name(int i, String words, String meaning) {
        if (named.add(operations.f(i) + meaning)) {
            operations.notes.add(
                    "the answer \"%s\" of %s %s".formatted(words, operations.f(i), meaning));
        }
    }

    /// Whether a value is a map with a field that clients put around answers. It makes no object, because reads may have large maps.
    private boolean mayWrap(int answer) {
        for (int place = 0; values.isMap(answer) && place < values.listSize(answer); place += 2) {
            if (wrappingFields.computeIfAbsent(values.element(answer, place), this::isWrapping)) {
                return true;
            }
        }
        return false;
    }

    private boolean isWrapping(int field) {
        return wrappings.mayWrap(String.valueOf(values.get(field)));
    }

    /// Whether maps were written as values.
    private boolean hasDocuments() {
        if (documents == null) {
            documents =
                    operations
                            .all(i -> operations.reply(i) == Reply.RECEIPT)
                            .anyMatch(i -> values.isMap(columns.argument[i]));
        }
        return documents;
    }

    /// Whether lists are rows: some answer is one cell, and only single values were written.
    private boolean hasCells() {
        if (cells == null) {
            BitSet written = operations.written();
            cells =
                    written.stream().noneMatch(it -> values.isList(it) || values.isMap(it))
                            && operations.all(this::answersOneCell).findAny().isPresent();
        }
        return cells;
    }

    private boolean answersOneCell(int i) {
        int answer = columns.result[i];
        return values.isList(answer)
                && values.listSize(answer) == 1
                && values.get(answer) instanceof List<?> list
                && Wrappings.isOneCell(list);
    }
}
