package dev.ordeal.workloads.session;

import dev.ordeal.checker.Verdict;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// The exit codes of commands. Codes of verdicts begin at 0 and go up. Codes of failures begin at 255 and go down. So there is
/// room for more of both.
public enum ExitCode {
    /// Every check passed, or the command succeeded.
    VALID(0),
    /// A check found a violation.
    VIOLATED(1),
    /// The judge could not decide: it reached a bound, evidence is missing, or the run tested nothing.
    UNDECIDED(2),
    /// An argument is wrong, or an input cannot be read. The message says what to do.
    BAD_ARGUMENTS(254),
    /// Ordeal or its environment failed. The message names the problem and the file with the details.
    FAILED(255);

    /// From best to worst. A violation is worst, so that a bad file among the inputs never hides it from a build. An input that
    /// was not judged is worse than an undecided one.
    private static final List<ExitCode> SEVERITY =
            List.of(VALID, UNDECIDED, BAD_ARGUMENTS, FAILED, VIOLATED);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    public static ExitCode of(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Valid ignored -> VALID;
            case Verdict.Violated ignored -> VIOLATED;
            case Verdict.Undecided ignored -> UNDECIDED;
        };
    }

    /// Returns the end of a list of counts, for the runs that ended with [#FAILED]; empty if there are none. It avoids the word
    /// "failed", which readers take for a violation.
    public static String formatAborted(long runs) {
        return runs == 0
                ? ""
                : String.format(
                        Locale.ROOT,
                        ", %,d aborted by an error of Ordeal or its environment",
                        runs);
    }

    /// The worst of several codes, for a command with several inputs; [#BAD_ARGUMENTS] if there is none.
    public static ExitCode worst(Collection<ExitCode> codes) {
        return codes.stream().max(Comparator.comparingInt(SEVERITY::indexOf)).orElse(BAD_ARGUMENTS);
    }
}
