package dev.ordeal.checker;

import dev.ordeal.checker.commit.CommitRules;
import dev.ordeal.checker.commit.Divergence;
import java.util.Set;

/// How much a violation matters to the users of a system, the worst first. What a client lost or saw comes before what only the nodes
/// recorded.
public enum Severity {
    LOST_DATA,
    WRONG_ANSWER,
    DIVERGED_REPLICAS,
    NODE_FAILURE,
    NO_PROGRESS,
    INTERNAL_RULE;

    private static final Set<String> LOSSES =
            Set.of(
                    CommitRules.ACKNOWLEDGED,
                    "lost",
                    "lost write",
                    "lost commit",
                    "lost update",
                    "lost element");

    /// The severity of what a check has found.
    ///
    /// @param symptom the anomaly or the broken rule, as in a bug id
    public static Severity of(String check, String symptom) {
        if (LOSSES.contains(symptom)) {
            return LOST_DATA;
        }
        return switch (CheckRole.ofBuiltIn(check)) {
            case HISTORY, USER, TESTS, ASSUMPTIONS -> WRONG_ANSWER;
            case NODES -> NODE_FAILURE;
            case PROGRESS -> NO_PROGRESS;
            case INTERNAL -> ofRule(symptom);
        };
    }

    private static Severity ofRule(String rule) {
        if (CommitRules.ABOUT_CLIENTS.contains(rule)) {
            return WRONG_ANSWER;
        }
        return Divergence.RULES.contains(rule) ? DIVERGED_REPLICAS : INTERNAL_RULE;
    }

    /// The severity of the evidence that the sentence of a violated finding describes.
    static Severity of(Finding violated) {
        Evidence first = ((Verdict.Violated) violated.verdict()).evidence().getFirst();
        Severity severity = of(violated.check(), first.symptom());
        // No client notices a node that only lags behind.
        return severity == NO_PROGRESS && !first.nodeFacts().isEmpty() ? INTERNAL_RULE : severity;
    }
}
