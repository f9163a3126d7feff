package dev.ordeal.checker;

import dev.ordeal.checker.nodes.FailedAssertions;
import dev.ordeal.checker.nodes.Invariants;
import dev.ordeal.checker.nodes.MemberChanges;
import dev.ordeal.checker.nodes.NodeChecks;
import dev.ordeal.checker.nodes.NodeFailures;
import dev.ordeal.checker.nodes.RemovedNodes;
import dev.ordeal.checker.nodes.TestCommands;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.progress.Progress;
import dev.ordeal.checker.sufficiency.Assumptions;
import java.util.Collection;
import java.util.List;

/// What a check looks at. Searches and triage decide by this, and not by its name.
public enum CheckRole {
    /// Crashes, failures in logs, and the assertions of the nodes.
    NODES,
    /// The algorithm inside the nodes. It notices a mistake before clients do.
    INTERNAL,
    /// What clients saw. One mistake often violates several of these.
    HISTORY,
    /// Whether the system answers after healing.
    PROGRESS,
    /// The user's test commands.
    TESTS,
    /// A check that the user has declared or programmed.
    USER,
    /// Whether the run tested anything.
    ASSUMPTIONS;

    /// The checks of the role [#INTERNAL], the one that notices a mistake earliest first.
    public static final List<String> INTERNAL_CHECKS =
            List.of(
                    Invariants.NAME,
                    NodeChecks.ELECTION,
                    NodeChecks.COMMIT,
                    RemovedNodes.NAME,
                    MemberChanges.NAME);

    /// The role of a check of a run that has these checks of the user.
    public static CheckRole of(String check, Collection<String> userChecks) {
        return userChecks.contains(check) ? USER : ofBuiltIn(check);
    }

    public static CheckRole ofBuiltIn(String check) {
        return switch (check) {
            case NodeFailures.NAME -> NODES;
            case Progress.NAME, OperationProgress.NAME -> PROGRESS;
            case TestCommands.NAME -> TESTS;
            case FailedAssertions.NAME -> USER;
            case Assumptions.NAME -> ASSUMPTIONS;
            default -> INTERNAL_CHECKS.contains(check) ? INTERNAL : HISTORY;
        };
    }

    /// Whether none of these checks looks at what an application answered.
    public static boolean areOnlyOfProgress(List<String> checks) {
        return checks.contains(OperationProgress.NAME)
                && List.of(
                                OperationProgress.NAME,
                                NodeFailures.NAME,
                                RemovedNodes.NAME,
                                MemberChanges.NAME)
                        .containsAll(checks);
    }

    /// Whether each piece of its evidence may be a bug of its own.
    public boolean isIndependent() {
        return this == NODES || this == TESTS || this == USER;
    }

    /// Whether it is undecided only if the faults have let too few operations through.
    public boolean isAboutLoad() {
        return this == ASSUMPTIONS || this == TESTS;
    }
}
