package dev.ordeal.checker.answers;

import java.util.List;
import java.util.stream.Stream;

/// The first answer of an operation that neither the table nor the user explains.
///
/// @param sentence has its line and its text
/// @param advice the rules that could explain it
public record UnclearAnswer(String sentence, List<Advice> advice) {
    private static final int MAX_ADVICE = 12;

    /// Adds the advice for a later answer, which may show which field matters.
    public UnclearAnswer and(UnclearAnswer later) {
        return new UnclearAnswer(
                sentence,
                Stream.concat(advice.stream(), later.advice.stream())
                        .distinct()
                        .limit(MAX_ADVICE)
                        .toList());
    }
}
