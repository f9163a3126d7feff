package dev.ordeal.checker.data;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.answers.SecondReading;
import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Reply;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.history.Vocabulary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// Nothing observed, nothing proved: a history in which no answer depends on the state is valid for every store.
final class Observations {
    private Observations() {}

    /// The same finding, but undecided where it is valid and nothing was observed.
    ///
    /// @param words of the model; an operation that they do not explain observes whenever it succeeds
    static Finding require(Finding finding, History history, Vocabulary words) {
        if (!(finding.verdict() instanceof Verdict.Valid valid)) {
            return finding;
        }
        long done = count(history, Outcome.OK);
        long failed = count(history, Outcome.FAILED);
        long open = count(history, Outcome.UNKNOWN);
        String counts = "%s succeeded, %s failed, %s stayed open".formatted(done, failed, open);
        if (observesAnything(history, words)) {
            // Whoever reads "valid" must know if most operations proved nothing.
            boolean thin = failed + open > done && !words.replies().isEmpty();
            return thin ? finding.withSentence(valid.sentence() + "; " + counts) : finding;
        }
        if (history.size() == 0) {
            return finding.with(
                    new Verdict.Undecided("there is no operation, so nothing was tested"));
        }
        String why =
                done == 0
                        ? "none of %s operations succeeded".formatted(history.size())
                        : "no answer depends on the state, as that of a read does";
        List<String> parts = new ArrayList<>();
        parts.add(why + ", so nothing was tested: " + counts);
        finding.bounds().forEach(bound -> parts.add(bound.sentence()));
        List<SecondReading> strong =
                history.doubts().readings().stream()
                        .filter(reading -> reading.weight() == SecondReading.Weight.STRONG)
                        .toList();
        DoubtfulAnswers.combinations(strong).reversed().stream()
                .filter(readings -> observesAnything(history.doubts().under(readings), words))
                .findFirst()
                .ifPresent(readings ->
                        parts.add(
                                "--answers "
                                        + DoubtfulAnswers.rules(readings)
                                        + " reads the answers otherwise"));
        return finding.with(new Verdict.Undecided(String.join("; ", parts)));
    }

    private static boolean observesAnything(History history, Vocabulary words) {
        return IntStream.range(0, history.size()).anyMatch(i -> observes(history, words, i));
    }

    private static long count(History history, Outcome outcome) {
        return IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == outcome)
                .count();
    }

    static boolean observes(History history, Vocabulary words, int i) {
        if (history.outcome(i) != Outcome.OK) {
            return history.observed(i);
        }
        String f = history.f(i);
        Reply reply = words.replies().get(f);
        int answer = history.resultId(i);
        boolean answered = answer > Values.ABSENT && answer != history.argumentId(i);
        return switch (reply) {
            case null -> true;
            case GRANT -> true;
            case VALUE, ELEMENTS, ENTRIES, NUMBER, TRUTH -> answer != Values.NONE;
            case RECEIPT, REMOVAL -> false;
            case SUM -> answered || (answer > Values.ABSENT && !f.equals("add"));
            case SUCCESS ->
                    f.matches("add|remove")
                            ? answered
                            : !f.matches("transfer|n?ack|release|unlock|refresh|renew");
            case STEPS ->
                    history.argument(i) instanceof List<?> steps
                            && steps.stream()
                                    .anyMatch(step ->
                                            Operation.reads(
                                                    "txn", Collections.singletonList(step)));
            case OWN -> answered || words.denial(f) != Denial.NOT_DONE;
        };
    }
}
