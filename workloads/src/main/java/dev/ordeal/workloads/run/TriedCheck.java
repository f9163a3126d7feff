package dev.ordeal.workloads.run;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import java.util.List;

/// The result of a check in a [Trial]: one of the user's, or the check that a node leads.
///
/// @param details what it expected and what it compared
public record TriedCheck(String name, Result result, String sentence, List<String> details) {
    public enum Result {
        HOLDS,
        /// One operation of each kind was not enough for it.
        UNTESTED,
        UNDECIDED,
        VIOLATED
    }

    static TriedCheck ofDeclared(Finding finding, List<String> details) {
        return of(finding, finding.isUndecidedBecause(UndecidedReason.NOTHING_TO_CHECK), details);
    }

    /// A trial does not wait for a program.
    public static TriedCheck ofProgram(Finding finding) {
        return of(finding, !finding.isUndecidedBecause(UndecidedReason.PROGRAM_FAILED), List.of());
    }

    private static TriedCheck of(Finding finding, boolean isUntested, List<String> details) {
        Result result =
                switch (finding.verdict()) {
                    case Verdict.Valid valid -> Result.HOLDS;
                    case Verdict.Violated violated -> Result.VIOLATED;
                    case Verdict.Undecided undecided ->
                            isUntested ? Result.UNTESTED : Result.UNDECIDED;
                };
        return new TriedCheck(finding.check(), result, finding.verdict().sentence(), details);
    }
}
