package dev.ordeal.applicationchecks.declared;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a check made of earlier reads that the history does not have, because they were repeated for a check program.
///
/// @param hasPassed whether it was valid at one of them
/// @param suspicion the first violation that did not look like late work; null: none
public record EarlierResult(boolean hasPassed, @Nullable String suspicion, List<String> warnings) {
    public static final EarlierResult NONE = new EarlierResult(false, null, List.of());

    public EarlierResult {
        warnings = List.copyOf(warnings);
    }

    /// Adds the finding of the next read.
    public EarlierResult then(Finding finding) {
        boolean isFirstSuspicion =
                suspicion == null && finding.isUndecidedBecause(UndecidedReason.UNCLEAR_IF_LATE);
        return new EarlierResult(
                hasPassed || finding.verdict() instanceof Verdict.Valid,
                isFirstSuspicion ? LateWork.awaited(finding) : suspicion,
                Stream.concat(warnings.stream(), finding.details().warnings().stream())
                        .distinct()
                        .toList());
    }
}
