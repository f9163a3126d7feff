package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.OffendingRows;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One check at work on one round of its reads: their answers, and what it has found so far.
public final class Inspection {
    /// Ends a sentence about something that an earlier read had found.
    static final String IF_ROWS_EXPIRE = " (if rows may expire, add  wait: false  to the check)";

    /// Of pieces of evidence of one kind, and of operations for one row.
    private static final int MAX_SHOWN = 3;

    final DeclaredCheck check;
    final History history;

    /// The last attempt of each read, which is the answered one if there is any.
    private final Map<List<?>, Operation> attempts = new HashMap<>();

    /// By the index of their reads.
    private final Map<Integer, Answer> answers = new HashMap<>();

    private final List<Inspection> earlierRounds;
    private final boolean hasPassedEarlierRun;

    /// Null until an `each` check asks the first round for it.
    private @Nullable ExpectedRows expectedRows;

    final List<Evidence> wrong = new ArrayList<>();
    final List<Evidence> missing = new ArrayList<>();
    final List<Evidence> unclear = new ArrayList<>();
    final List<String> doubts = new ArrayList<>();
    final List<Supplier<String>> comparisons = new ArrayList<>();

    /// The doubts that come from reads without an answer.
    final List<String> unread = new ArrayList<>();

    @Nullable String whyEmpty;
    long firstReadNanos = Long.MAX_VALUE;

    /// The sentence for the case that nothing is wrong.
    String valid = "";

    /// Null if the promise has compared whole reads.
    private @Nullable Compared compared;

    /// The rows of an answered read or operation.
    static final class Answer {
        private final Operation read;
        private final List<JsonNode> rows;

        /// By the texts that `where` compares; null until it is needed. Thousands of operations may look into one list.
        private @Nullable Map<List<String>, List<JsonNode>> index;

        Answer(Operation read, List<JsonNode> rows) {
            this.read = read;
            this.rows = rows;
        }

        Operation read() {
            return read;
        }

        List<JsonNode> rows() {
            return rows;
        }

        /// The rows that `where` selects, with the values of an operation.
        List<JsonNode> matching(DeclaredCheck check, Map<String, Object> values) {
            if (index == null) {
                index = rows.stream().collect(Collectors.groupingBy(check::compared));
            }
            return index.getOrDefault(check.wanted(values), List.of());
        }

        boolean isList() {
            return read.result() instanceof Result.Value(List<?> elements);
        }

        String ofKey() {
            return read.key() == null ? "" : " for " + read.key();
        }
    }

    private Inspection(
            DeclaredCheck check,
            History history,
            List<Inspection> earlierRounds,
            boolean hasPassedEarlierRun) {
        this.check = check;
        this.history = history;
        this.earlierRounds = earlierRounds;
        this.hasPassedEarlierRun = hasPassedEarlierRun;
    }

    /// Inspects one round of reads.
    static Inspection of(
            DeclaredCheck check,
            History history,
            List<Operation> reads,
            List<Inspection> earlierRounds,
            EarlierResult earlierRuns) {
        Inspection round = new Inspection(check, history, earlierRounds, earlierRuns.hasPassed());
        for (Operation read : reads) {
            round.attempts.put(
                    identity(
                            read.key(),
                            read.argument() instanceof Map<?, ?> values ? values : Map.of()),
                    read);
            round.firstReadNanos = Math.min(round.firstReadNanos, read.invokedNanos());
        }
        round.valid = check.promise().inspect(round);
        return round;
    }

    /// They follow from the load alone, so all rounds share them.
    ExpectedRows expectedRows(Each promise) {
        if (!earlierRounds.isEmpty()) {
            return earlierRounds.getFirst().expectedRows(promise);
        }
        if (expectedRows == null) {
            expectedRows = new ExpectedRows(promise, check, history);
        }
        return expectedRows;
    }

    /// A number has another type in an event than in an operation, so reads are compared by their texts.
    private static List<?> identity(@Nullable Object key, Map<?, ?> values) {
        Map<String, String> texts = new HashMap<>();
        values.forEach((name, value) -> texts.put(String.valueOf(name), Cells.text(value)));
        return Arrays.asList(key, texts);
    }

    static List<Operation> named(History history, String f) {
        return IntStream.range(0, history.size())
                .filter(index -> history.f(index).equals(f))
                .mapToObj(history::operation)
                .toList();
    }

    /// Empty if the read got no answer. The check is then undecided at best.
    Optional<Answer> answer(DeclaredCheck.Read read) {
        Optional<Answer> answer = answerIfAny(read);
        if (answer.isEmpty()) {
            String why = attempt(read).map(Operation::error).orElse("the run ended before");
            unread.add("could not read: " + why);
            undecided(unread.getLast());
        }
        return answer;
    }

    private Optional<Operation> attempt(DeclaredCheck.Read read) {
        return Optional.ofNullable(attempts.get(identity(read.key(), read.values())));
    }

    Optional<Answer> answerIfAny(DeclaredCheck.Read read) {
        return attempt(read)
                .filter(attempt -> attempt.outcome() == Outcome.OK)
                .map(attempt ->
                        answers.computeIfAbsent(
                                attempt.index(),
                                first -> new Answer(attempt, Cells.rows(attempt.result()))));
    }

    /// As [#answer], for a read that the history may lack.
    Optional<Answer> answerIfSent(DeclaredCheck.Read read) {
        return attempt(read).flatMap(sent -> answer(read));
    }

    /// None if the lookup got no answer.
    List<JsonNode> rowsOf(Lookup lookup) {
        return answerIfAny(lookup.read()).map(lookup::rowsIn).orElse(List.of());
    }

    /// The answers that the same read got in earlier rounds.
    Stream<Answer> earlierAnswers(DeclaredCheck.Read read) {
        return earlierRounds.stream().flatMap(round -> round.answerIfAny(read).stream());
    }

    /// Whether nothing was missing at an earlier read, so that what is missing now has vanished.
    boolean hasPassedEarlier() {
        return hasPassedEarlierRun
                || earlierRounds.stream()
                        .anyMatch(round ->
                                round.missing.isEmpty()
                                        && round.unclear.isEmpty()
                                        && round.doubts.isEmpty());
    }

    /// Whether an answer is the whole list. If it is not, the check is undecided at best.
    boolean requireWhole(Answer answer) {
        String pages = history.responses(answer.read.index()).nextPage();
        if (!pages.isEmpty()) {
            undecided(
                    "the response names a next page, so it is not the whole list. Write  pages: %s  in the check, or  pages: false  if the first page has all that matters"
                            .formatted(pages));
        }
        return pages.isEmpty();
    }

    /// The answers to all reads, with the rows that `where` selects.
    List<Answer> answers() {
        List<DeclaredCheck.Read> reads = check.reads(history);
        if (reads.isEmpty()) {
            undecided("it reads for each key, and no operation has one");
        }
        return reads.stream().flatMap(read -> answer(read).stream()).map(this::selected).toList();
    }

    /// A mistyped pointer would select nothing, and so pass.
    Answer selected(Answer answer) {
        for (String pointer : check.where().keySet()) {
            if (!answer.rows.isEmpty()
                    && answer.rows.stream().allMatch(row -> row.at(pointer).isMissingNode())) {
                undecided(
                        "there is no %s in %s"
                                .formatted(pointer, Cells.shown(answer.rows.getFirst())));
            }
        }
        return new Answer(answer.read, answer.matching(check, Map.of()));
    }

    /// Reports what no later work can excuse.
    void wrong(String kind, String sentence, Supplier<Stream<Operation>> operations) {
        report(wrong, kind, () -> sentence, null, operations);
    }

    /// The same for a sentence that quotes rows.
    void wrong(
            String kind,
            String sentence,
            OffendingRows rows,
            Supplier<Stream<Operation>> operations) {
        report(wrong, kind, () -> sentence, rows, operations);
    }

    /// Reports work that was not done when the check read. Only the first few pieces of evidence are made.
    void missing(String kind, Supplier<String> sentence, Supplier<Stream<Operation>> operations) {
        report(missing, kind, sentence, null, operations);
    }

    /// The same for a sentence that quotes rows.
    void missing(
            String kind,
            Supplier<String> sentence,
            OffendingRows rows,
            Supplier<Stream<Operation>> operations) {
        report(missing, kind, sentence, rows, operations);
    }

    /// Reports what may be missing, where the description does not say enough. Later work can settle it; otherwise the check is undecided.
    void unclear(String sentence, Operation operation) {
        report(unclear, "", () -> sentence, null, () -> Stream.of(operation));
    }

    private void report(
            List<Evidence> evidence,
            String kind,
            Supplier<String> sentence,
            @Nullable OffendingRows rows,
            Supplier<Stream<Operation>> operations) {
        if (evidence.size() < MAX_SHOWN) {
            evidence.add(
                    new Evidence(
                                    kind,
                                    check.name() + ": " + sentence.get(),
                                    operations.get().map(Operation::index).distinct().toList())
                            .withRows(rows));
        }
    }

    /// Tells somebody who debugs a description what the check expected, and what it got.
    void compared(Supplier<String> sentence) {
        if (comparisons.size() < MAX_SHOWN) {
            comparisons.add(sentence);
        }
    }

    void undecided(String why) {
        doubts.add(why);
    }

    void noteCompared(long count, Unit unit) {
        compared = Compared.of(count, unit);
    }

    Compared compared() {
        return compared == null ? Compared.of(attempts.size(), Unit.READ) : compared;
    }

    void nothingToCheck(String why) {
        whyEmpty = why;
    }

    /// The operations whose values a row has. They illustrate a violation, and decide nothing.
    Stream<Operation> originsOf(JsonNode row, String query) {
        return RowOrigins.of(row, query, history).limit(MAX_SHOWN);
    }
}
