package dev.ordeal.checker;

import dev.ordeal.checker.history.Printable;
import java.util.List;

/// The answer to the question whether the system kept its promise.
public sealed interface Verdict {
    /// The answer in one sentence.
    String sentence();

    /// It kept its promise. A witness shows how, if the check has witnesses.
    ///
    /// @param bounds what this verdict does not cover
    record Valid(String sentence, List<Witness> witnesses, List<Bound> bounds) implements Verdict {
        public Valid {
            sentence = Printable.line(sentence);
            witnesses = List.copyOf(witnesses);
            bounds = List.copyOf(bounds);
        }

        public Valid(String sentence, List<Witness> witnesses) {
            this(sentence, witnesses, List.of());
        }

        public Valid(String sentence) {
            this(sentence, List.of());
        }
    }

    /// It broke its promise. The first piece of evidence is the most important one.
    record Violated(String sentence, List<Evidence> evidence) implements Verdict {
        public Violated {
            sentence = Printable.line(sentence);
            evidence = List.copyOf(evidence);
            if (evidence.isEmpty()) {
                throw new IllegalArgumentException("violated without evidence: " + sentence);
            }
        }
    }

    /// The check could not decide. It says why, and how far it got.
    record Undecided(String sentence, List<Evidence> progress) implements Verdict {
        public Undecided {
            sentence = Printable.line(sentence);
            progress = List.copyOf(progress);
        }

        public Undecided(String sentence) {
            this(sentence, List.of());
        }
    }

    /// `valid`, `violated` or `undecided`.
    default String label() {
        return switch (this) {
            case Valid ignored -> "valid";
            case Violated ignored -> "violated";
            case Undecided ignored -> "undecided";
        };
    }

    /// 0 valid, 1 violated, 2 undecided.
    default int exitCode() {
        return switch (this) {
            case Valid ignored -> 0;
            case Violated ignored -> 1;
            case Undecided ignored -> 2;
        };
    }

    /// The most important verdict: violated outranks undecided, undecided outranks valid; the first of equals.
    static Verdict worst(List<Verdict> verdicts) {
        return verdicts.stream()
                .reduce((worst, next) -> rank(next) > rank(worst) ? next : worst)
                .orElseGet(() -> new Undecided("nothing was checked"));
    }

    private static int rank(Verdict verdict) {
        return switch (verdict) {
            case Valid ignored -> 0;
            case Undecided ignored -> 1;
            case Violated ignored -> 2;
        };
    }
}
