package dev.ordeal.checker;

import dev.ordeal.checker.nodes.NodeChecks;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.checker.sufficiency.Assumptions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of one check.
///
/// @param check its name, as in `spec.json`
/// @param rules the broken ones, beginning with the one in the verdict; empty if the check has none
/// @param details how the check came to its verdict
public record Finding(String check, Verdict verdict, List<Rule> rules, Details details) {
    /// The figure with the quotes of the excuses that the check has used.
    private static final String EXCUSES = "excuses";

    public Finding {
        rules = List.copyOf(rules);
    }

    /// A finding whose details are figures only.
    ///
    /// @param figures as in [Details]
    public Finding(String check, Verdict verdict, List<Rule> rules, Map<String, Object> figures) {
        this(check, verdict, rules, Details.of(figures));
    }

    /// A finding without broken rules.
    ///
    /// @param figures as in [Details]
    public Finding(String check, Verdict verdict, Map<String, Object> figures) {
        this(check, verdict, List.of(), figures);
    }

    /// A finding that is violated with evidence, otherwise undecided if anything is open, otherwise valid.
    public static Finding of(
            String check,
            List<Evidence> evidence,
            Collection<String> open,
            String valid,
            Compared compared,
            List<Rule> rules,
            Map<String, Object> figures) {
        List<Evidence> worstFirst = Severity.sortWorstFirst(check, evidence);
        Verdict verdict =
                !evidence.isEmpty()
                        ? new Verdict.Violated(Damage.formatHeadline(worstFirst), worstFirst)
                        : !open.isEmpty()
                                ? new Verdict.Undecided(String.join("; ", open))
                                : new Verdict.Valid(valid);
        return new Finding(check, verdict, rules, figures).comparing(compared);
    }

    public static Finding undecided(String check, String why) {
        return new Finding(check, new Verdict.Undecided(why), Map.of());
    }

    /// An undecided finding with its reason.
    public static Finding undecided(
            String check, UndecidedReason reason, Verdict.Undecided verdict) {
        return new Finding(check, verdict, List.of(), Details.of(Map.of()).withReason(reason));
    }

    /// Empty if the check is decided.
    public Optional<UndecidedReason> undecidedReason() {
        return verdict instanceof Verdict.Undecided
                ? Optional.of(Objects.requireNonNullElse(details.reason(), UndecidedReason.OTHER))
                : Optional.empty();
    }

    public boolean isUndecidedBecause(UndecidedReason reason) {
        return undecidedReason().equals(Optional.of(reason));
    }

    /// Whether it is about a promise of the system. The other finding is whether the run tested anything.
    public boolean isAboutAPromise() {
        return !check.equals(Assumptions.NAME);
    }

    /// Whether it has found only failures of nodes after which these kept running.
    boolean hasOnlyLoggedFailures() {
        return check.equals(NodeFailures.NAME)
                && rules().stream().map(Rule::name).toList().equals(List.of(NodeFailures.REPORTED));
    }

    /// Whether it compares the logs that the nodes applied.
    public boolean isAboutCommits() {
        return check.equals(NodeChecks.COMMIT);
    }

    /// Whether it compares the leaders and votes of the terms.
    public boolean isAboutElections() {
        return check.equals(NodeChecks.ELECTION);
    }

    /// The same finding with the warnings that an old record has stored for its check, in place of the bounds that repeat them.
    public Finding withWarningsOf(Finding stored) {
        List<String> warnings = stored.details.warnings();
        Verdict remaining =
                verdict instanceof Verdict.Valid valid
                        ? new Verdict.Valid(
                                valid.sentence(),
                                valid.witnesses(),
                                valid.bounds().stream()
                                        .filter(bound -> !warnings.contains(bound.sentence()))
                                        .toList())
                        : verdict;
        return new Finding(
                check, remaining, rules, details.withWarnings(stored.details.storedWarnings()));
    }

    public Finding comparing(Compared compared) {
        return new Finding(check, verdict, rules, details.withCompared(compared));
    }

    /// What a valid finding does not cover; empty for other findings.
    public List<Bound> bounds() {
        return verdict instanceof Verdict.Valid valid ? valid.bounds() : List.of();
    }

    /// Adds bounds to a valid finding. Other findings promise nothing, and stay as they are.
    public Finding withBounds(List<Bound> more) {
        if (!(verdict instanceof Verdict.Valid valid)) {
            return this;
        }
        List<Bound> all = Stream.concat(valid.bounds().stream(), more.stream()).distinct().toList();
        return with(new Verdict.Valid(valid.sentence(), valid.witnesses(), all));
    }

    public Finding withBound(Bound.Kind kind, String sentence) {
        return withBounds(List.of(new Bound(kind, sentence)));
    }

    /// The [quotes][dev.ordeal.checker.failure.Excuse#quote] of the evidence that the check has set aside.
    public List<String> excuses() {
        return details.figures().get(EXCUSES) instanceof List<?> quotes
                ? quotes.stream().map(String::valueOf).toList()
                : List.of();
    }

    public Finding withExcuses(List<String> quotes) {
        return quotes.isEmpty() ? this : withFigure(EXCUSES, List.copyOf(quotes));
    }

    /// Makes a valid finding undecided, because its check was cut short or weakened. Other findings stay as they are.
    ///
    /// @param sentence what may be hidden, and then the remedy
    public Finding withDoubt(String sentence) {
        return verdict instanceof Verdict.Valid
                ? with(new Verdict.Undecided(sentence)).because(UndecidedReason.WEAKENED)
                : this;
    }

    /// Whether nobody asked for this check, and the run gave it nothing to compare. It neither holds nor spoils the verdict.
    public boolean isNotExercised() {
        return verdict instanceof Verdict.Valid
                && details.compared() != null
                && details.compared().isNothing();
    }

    /// The same finding in other words.
    public Finding withSentence(String sentence) {
        Verdict reworded =
                switch (verdict) {
                    case Verdict.Valid valid ->
                            new Verdict.Valid(sentence, valid.witnesses(), valid.bounds());
                    case Verdict.Violated violated ->
                            new Verdict.Violated(sentence, violated.evidence());
                    case Verdict.Undecided undecided ->
                            new Verdict.Undecided(sentence, undecided.progress());
                };
        return new Finding(check, reworded, rules, details);
    }

    public Finding withFigure(String name, Object value) {
        return new Finding(check, verdict, rules, details.withFigure(name, value));
    }

    public Finding with(Verdict other) {
        return new Finding(check, other, rules, details.withReason(null));
    }

    public Finding because(UndecidedReason reason) {
        return new Finding(check, verdict, rules, details.withReason(reason));
    }

    public boolean isViolated() {
        return verdict instanceof Verdict.Violated;
    }
}
