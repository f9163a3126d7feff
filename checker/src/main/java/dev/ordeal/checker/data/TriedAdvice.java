package dev.ordeal.checker.data;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.answers.Advice;
import dev.ordeal.checker.answers.UnclearAnswer;
import dev.ordeal.checker.history.History;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// An option for an unclear answer, with the verdict that it leads to.
record TriedAdvice(Advice advice, Verdict verdict) {
    private static final int MAX_PRINTED = 4;

    /// The sentence about an answer, with those options that explain it. Those that fit the other answers come first.
    static String sentence(
            UnclearAnswer answer, History history, Function<History, Verdict> judge) {
        List<TriedAdvice> options =
                answer.advice().stream()
                        .flatMap(advice -> of(advice, answer, history, judge).stream())
                        .sorted(Comparator.comparingInt(TriedAdvice::rank))
                        .limit(MAX_PRINTED)
                        .toList();
        return answer.sentence()
                + (options.isEmpty()
                        ? ": say it with --answers"
                        : options.stream()
                                .map(TriedAdvice::text)
                                .collect(Collectors.joining(", or ", ": add ", "")));
    }

    /// Empty if the option is refused, or leaves the answer unclear.
    private static Optional<TriedAdvice> of(
            Advice advice,
            UnclearAnswer answer,
            History history,
            Function<History, Verdict> judge) {
        try {
            History other = history.doubts().withAnswers(advice.rule());
            return other.doubts().unclear().contains(answer.sentence())
                    ? Optional.empty()
                    : Optional.of(new TriedAdvice(advice, judge.apply(other)));
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    /// A rule that discards answers is easily valid, so it comes last.
    private int rank() {
        if (advice.rule().endsWith("=ignored") || advice.rule().endsWith(":unknown")) {
            return 3;
        }
        return switch (verdict) {
            case Verdict.Valid valid -> 0;
            case Verdict.Undecided undecided -> 1;
            case Verdict.Violated violated -> 2;
        };
    }

    private String text() {
        return advice.option() + " (then " + verdict.label() + ")";
    }
}
