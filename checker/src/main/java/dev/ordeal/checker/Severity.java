package dev.ordeal.checker;

import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.nodes.RepeatedAnswers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// The classes of damage, the worst first. Reports begin with the worst class of a run, and each class is a bug of its own.
public enum Severity {
    LOST_DATA,
    /// A read has missed a write, and the record cannot tell whether that write is gone.
    POSSIBLY_LOST_DATA,
    /// The system holds what nobody wrote, or an operation took effect twice or on an outdated state.
    CHANGED_DATA,
    /// Logs, states or leaders disagree.
    DIVERGED_REPLICAS,
    WRONG_ANSWER,
    STALE_READ,
    NODE_FAILURE,
    NO_PROGRESS,
    INTERNAL_RULE;

    private static final Set<String> LOSSES =
            Set.of(
                    CommitRules.ACKNOWLEDGED,
                    RepeatedAnswers.APPLIED,
                    "lost",
                    Damage.LOST_WRITE,
                    "lost commit",
                    Damage.LOST_ELEMENT);

    private static final Set<String> CHANGES =
            Set.of(
                    CommitRules.ONCE,
                    CommitRules.FAILED,
                    CommitRules.AS_ASKED,
                    "lost update",
                    "dirty update",
                    "a value came back",
                    "phantom read",
                    "garbage read",
                    "aborted read",
                    "phantom element",
                    "unexpected element",
                    "duplicate",
                    "duplicate element",
                    "element twice",
                    "element taken twice",
                    "count too high",
                    "wrong total",
                    "wrong final state",
                    "impossible state");

    private static final Set<String> DISAGREEMENTS =
            Set.of(ElectionRules.ONE_LEADER, "no convergence", "missing commit");

    /// The severity of what a check has found.
    ///
    /// @param symptom the anomaly or the broken rule, as in a bug id
    public static Severity of(String check, String symptom) {
        if (LOSSES.contains(symptom)) {
            return LOST_DATA;
        }
        if (CHANGES.contains(symptom)) {
            return CHANGED_DATA;
        }
        if (DISAGREEMENTS.contains(symptom) || Divergence.RULES.contains(symptom)) {
            return DIVERGED_REPLICAS;
        }
        return switch (CheckRole.ofBuiltIn(check)) {
            case HISTORY, USER, TESTS, ASSUMPTIONS -> ofAnomaly(symptom);
            case NODES -> NODE_FAILURE;
            case PROGRESS -> NO_PROGRESS;
            case INTERNAL ->
                    CommitRules.ABOUT_CLIENTS.contains(symptom) ? WRONG_ANSWER : INTERNAL_RULE;
        };
    }

    private static Severity ofAnomaly(String anomaly) {
        return switch (anomaly) {
            case Damage.LOSS_OR_STALE_READ -> POSSIBLY_LOST_DATA;
            case Damage.STALE_READ -> STALE_READ;
            default -> WRONG_ANSWER;
        };
    }

    /// The severity of the evidence that the sentence of a violated finding describes.
    static Severity of(Finding violated) {
        Evidence first = ((Verdict.Violated) violated.verdict()).evidence().getFirst();
        Severity severity = of(violated.check(), first.symptom());
        // No client notices a node that only lags behind.
        return severity == NO_PROGRESS && !first.nodeFacts().isEmpty() ? INTERNAL_RULE : severity;
    }

    /// Sorts the evidence of a check by its class, and keeps the order within each class.
    public static List<Evidence> sortWorstFirst(String check, List<Evidence> evidence) {
        Comparator<Evidence> byClass = Comparator.comparing(piece -> of(check, piece.symptom()));
        List<Evidence> sorted = new ArrayList<>(evidence);
        if (sorted.stream().allMatch(piece -> piece.initialKind().isEmpty())
                && sorted.stream()
                        .anyMatch(piece -> byClass.compare(piece, evidence.getFirst()) < 0)) {
            sorted.set(0, sorted.getFirst().withInitialKind(sorted.getFirst().kind()));
        }
        sorted.sort(byClass);
        return List.copyOf(sorted);
    }

    public boolean isWorseThan(Severity other) {
        return compareTo(other) < 0;
    }

    /// Whether the stored data is damaged or may be, and not only an answer or a node.
    public boolean harmsData() {
        return isWorseThan(WRONG_ANSWER);
    }
}
