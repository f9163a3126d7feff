package dev.ordeal.checker.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One check at work on one history: the answers to its reads, and what it has found so far.
public final class Inspection {
    /// Of pieces of evidence of one kind, and of operations for one row.
    private static final int MAX_SHOWN = 3;

    final DeclaredCheck check;
    final History history;

    /// The last attempt of each read, which is the answered one if there is any.
    private final Map<List<?>, Operation> attempts = new HashMap<>();

    private final List<Evidence> wrong = new ArrayList<>();
    private final List<Evidence> missing = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private @Nullable String whyEmpty;
    private long firstReadNanos = Long.MAX_VALUE;

    /// The rows of an answered read or operation.
    record Answer(Operation read, List<JsonNode> rows) {
        String ofKey() {
            return read.key() == null ? "" : " for " + read.key();
        }
    }

    Inspection(DeclaredCheck check, History history) {
        this.check = check;
        this.history = history;
        for (Operation read : named(history, DeclaredCheck.READ_PREFIX + check.name())) {
            attempts.put(
                    Arrays.asList(
                            read.key(), Objects.requireNonNullElse(read.argument(), Map.of())),
                    read);
            firstReadNanos = Math.min(firstReadNanos, read.invokedNanos());
        }
    }

    static List<Operation> named(History history, String f) {
        return IntStream.range(0, history.size())
                .filter(index -> history.f(index).equals(f))
                .mapToObj(history::operation)
                .toList();
    }

    /// Empty if the read got no answer. The check is then undecided at best.
    Optional<Answer> answer(DeclaredCheck.Read read) {
        Operation attempt = attempts.get(Arrays.asList(read.key(), read.values()));
        if (attempt == null || attempt.outcome() != Outcome.OK) {
            undecided(
                    "could not read: "
                            + (attempt == null || attempt.error() == null
                                    ? "the run ended before"
                                    : attempt.error()));
            return Optional.empty();
        }
        return Optional.of(new Answer(attempt, Cells.rows(attempt.result())));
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
        List<String> wanted = wanted(Map.of());
        return new Answer(
                answer.read,
                answer.rows.stream().filter(row -> compared(row).equals(wanted)).toList());
    }

    /// The texts that `where` asks for, with the values of an operation.
    List<String> wanted(Map<String, Object> values) {
        return check.where().values().stream()
                .map(template -> Cells.fill(template, values))
                .map(Inspection::withoutTrailingZeros)
                .toList();
    }

    /// The texts of a row that `where` compares.
    List<String> compared(JsonNode row) {
        return check.where().keySet().stream()
                .map(pointer -> Cells.text(row.at(pointer)))
                .map(Inspection::withoutTrailingZeros)
                .toList();
    }

    /// The history has the price 12.50 as 12.5.
    private static String withoutTrailingZeros(String text) {
        return text.matches("-?\\d+\\.\\d+") ? text.replaceFirst("\\.?0+$", "") : text;
    }

    /// Reports what no later work can excuse.
    void wrong(String kind, String sentence, Supplier<Stream<Operation>> operations) {
        report(wrong, kind, sentence, operations);
    }

    /// Reports work that was not done when the check read.
    void missing(String kind, String sentence, Supplier<Stream<Operation>> operations) {
        report(missing, kind, sentence, operations);
    }

    private void report(
            List<Evidence> evidence,
            String kind,
            String sentence,
            Supplier<Stream<Operation>> operations) {
        if (evidence.size() < MAX_SHOWN) {
            evidence.add(
                    new Evidence(
                            kind,
                            check.name() + ": " + sentence,
                            operations.get().map(Operation::index).distinct().toList()));
        }
    }

    void undecided(String why) {
        doubts.add(why);
    }

    void nothingToCheck(String why) {
        whyEmpty = why;
    }

    /// The operations whose values a row has. They illustrate a violation, and decide nothing.
    Stream<Operation> originsOf(JsonNode row, String query) {
        return RowOrigins.of(row, query, history).limit(MAX_SHOWN);
    }

    private Finding withoutEvidence(String valid) {
        String name = check.name();
        if (!doubts.isEmpty()) {
            return new Finding(
                    name, new Verdict.Undecided(name + ": " + doubts.getFirst()), Map.of());
        }
        if (whyEmpty != null) {
            return Finding.undecided(
                    name,
                    UndecidedReason.NOTHING_TO_CHECK,
                    new Verdict.Undecided(name + " had nothing to check: " + whyEmpty));
        }
        return new Finding(name, new Verdict.Valid(valid), Map.of());
    }

    Finding finding(String valid, Duration patience) {
        List<Evidence> evidence = Stream.concat(wrong.stream(), missing.stream()).toList();
        if (evidence.isEmpty()) {
            return withoutEvidence(valid);
        }
        return new LateWork(history, firstReadNanos, patience)
                .finding(check.name(), evidence, missing::contains);
    }
}
