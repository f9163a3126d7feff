package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.ordeal.checker.Bound;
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
/// @param bounds those of the reads at which it was valid
public record EarlierResult(
        boolean hasPassed,
        @Nullable String suspicion,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Bound> bounds) {
    public static final EarlierResult NONE = new EarlierResult(false, null, List.of());

    public EarlierResult {
        bounds = List.copyOf(bounds);
    }

    /// Adds the finding of the next read.
    public EarlierResult then(Finding finding) {
        return new EarlierResult(
                hasPassed || finding.verdict() instanceof Verdict.Valid,
                suspicion == null ? findSuspicion(finding) : suspicion,
                Stream.concat(bounds.stream(), finding.bounds().stream()).distinct().toList());
    }

    private static @Nullable String findSuspicion(Finding finding) {
        if (finding.isUndecidedBecause(UndecidedReason.WEAKENED)) {
            return finding.verdict().sentence();
        }
        return finding.isUndecidedBecause(UndecidedReason.UNCLEAR_IF_LATE)
                ? LateWork.awaited(finding)
                : null;
    }
}
