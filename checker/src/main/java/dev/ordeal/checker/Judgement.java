package dev.ordeal.checker;

import dev.ordeal.checker.judge.IncidentReview;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.checker.sufficiency.Assumptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The results of all checks of a record.
public record Judgement(List<Finding> findings) {
    public Judgement {
        findings = List.copyOf(findings);
    }

    /// The findings that are violations, in the order of the checks. Lost data matters more than a line in a log, so that comes last.
    public List<Finding> violated() {
        return ranked().filter(Finding::isViolated).toList();
    }

    /// The same findings, with the violation of this check before the other violations.
    public Judgement startingWith(String check) {
        List<Finding> violated = violated();
        List<Finding> reordered = new ArrayList<>(findings);
        violated.stream()
                .skip(1)
                .filter(finding -> finding.check().equals(check))
                .forEach(finding -> {
                    reordered.remove(finding);
                    reordered.add(reordered.indexOf(violated.getFirst()), finding);
                });
        return new Judgement(reordered);
    }

    /// The same findings, with the worst damage before the other violations, where it gives the verdict its sentence.
    /// If several checks have found lost data, the one that knows of the most comes first.
    public Judgement worstFirst() {
        Comparator<Finding> bySeverity = Comparator.comparing(Severity::of);
        return violated().stream()
                .min(bySeverity.thenComparingLong(finding -> -countLosses(finding)))
                .map(worst -> startingWith(worst.check()))
                .orElse(this);
    }

    private static long countLosses(Finding violated) {
        Damage damage = ((Verdict.Violated) violated.verdict()).evidence().getFirst().damage();
        return damage != null && damage.fate() == Damage.Fate.LOST ? damage.count() : 0;
    }

    private Stream<Finding> ranked() {
        return findings.stream().sorted(Comparator.comparing(Finding::hasOnlyLoggedFailures));
    }

    /// Whether a node has ended by itself, without an excuse.
    public boolean hasEndedNode() {
        return violated().stream()
                .anyMatch(finding ->
                        finding.check().equals(NodeFailures.NAME)
                                && !finding.hasOnlyLoggedFailures());
    }

    /// For each entry of `--faults`, the number of strikes that counted; empty if the record does not have the entries.
    public Map<String, Long> countedFaults() {
        Map<String, Long> counted = new TreeMap<>();
        if (figureOfRun(Assumptions.COUNTED) instanceof Map<?, ?> faults) {
            faults.forEach(
                    (name, count) -> counted.put(name.toString(), ((Number) count).longValue()));
        }
        return counted;
    }

    /// How far the run has tested each mistake that its checks exist to catch; empty for a workload of the user, and if the history has no goal.
    public List<TestedMistake> mistakes() {
        return figureOfRun(Assumptions.MISTAKES) instanceof List<?> figures
                ? figures.stream()
                        .flatMap(figure -> TestedMistake.ofFigure(figure).stream())
                        .toList()
                : List.of();
    }

    /// The sentences for what the run lacks, apart from the first, which is that of its finding.
    public List<String> furtherGaps() {
        return figureOfRun(Assumptions.GAPS) instanceof List<?> sentences
                ? sentences.stream().skip(1).map(String::valueOf).toList()
                : List.of();
    }

    /// The longest time for which a minority of the nodes was cut off or paused; 0 if none was.
    public long longestIsolationNanos() {
        return figureOfRun(Assumptions.LONGEST_ISOLATION) instanceof Number nanos
                ? nanos.longValue()
                : 0;
    }

    /// Whether the load ended before its planned time.
    public boolean wasCutShort() {
        return Boolean.TRUE.equals(figureOfRun(Assumptions.STOPPED_EARLY));
    }

    /// A sentence for each failure of the run's environment.
    public List<String> incidents() {
        return figureOfRun(IncidentReview.INCIDENTS) instanceof List<?> sentences
                ? sentences.stream().map(String::valueOf).toList()
                : List.of();
    }

    /// Says that an overloaded machine has slowed the run down; empty if it has not.
    public Optional<String> slowdown() {
        return Optional.ofNullable(figureOfRun(IncidentReview.SLOWDOWN)).map(String::valueOf);
    }

    private @Nullable Object figureOfRun(String name) {
        return findings.stream()
                .filter(finding -> !finding.isAboutAPromise())
                .findFirst()
                .map(finding -> finding.details().figures().get(name))
                .orElse(null);
    }

    /// What a valid judgement does not cover; empty for other judgements.
    public List<Bound> bounds() {
        return verdict() instanceof Verdict.Valid
                ? findings.stream()
                        .flatMap(finding -> finding.bounds().stream())
                        .distinct()
                        .toList()
                : List.of();
    }

    /// Changes the finding on whether the run has tested enough.
    public Judgement mapAssumptions(UnaryOperator<Finding> change) {
        return new Judgement(
                findings.stream()
                        .map(finding -> finding.isAboutAPromise() ? finding : change.apply(finding))
                        .toList());
    }

    /// The worst verdict: violated outranks undecided, and undecided outranks valid.
    public Verdict verdict() {
        return Verdict.worst(ranked().map(Finding::verdict).toList());
    }
}
