package dev.ordeal.checker.nodes;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.Titles;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.checker.reach.MemberComparison;
import dev.ordeal.checker.reach.MemberComparison.Cause;
import dev.ordeal.checker.reach.MemberComparison.Loss;
import java.util.List;
import java.util.Map;

/// Checks that a committed change of members stays. It is violated if a leader lacks one right after its restart, or after it has
/// caught up. A change that is undone in another way may be the system's own decision, so it leaves the check undecided.
public final class MemberChanges {
    public static final String NAME = "member changes";

    private static final String RULE = "a committed change of members stays";

    private MemberChanges() {}

    public static Finding check(History history) {
        MemberComparison comparison = new MemberComparison(history);
        List<Loss> losses = comparison.losses();
        // A system that has changed its members within a term may also do so right after a restart.
        boolean mayChangeByItself = losses.stream().anyMatch(Loss::isWithinTerm);
        List<Evidence> violated =
                losses.stream()
                        .filter(loss -> loss.cause() != Cause.NONE && !mayChangeByItself)
                        .limit(1)
                        .map(loss -> toEvidence(loss, history))
                        .toList();
        List<String> doubts =
                losses.stream()
                        .filter(loss -> loss.cause() == Cause.NONE)
                        .limit(1)
                        .map(MemberChanges::describeDoubt)
                        .toList();
        Compared compared = Compared.of(comparison.committedChanges(), Unit.CHANGE);
        return Finding.of(
                NAME,
                violated,
                doubts,
                comparison.committedChanges() == 0
                        ? "no write was acknowledged after a change of members"
                        : "no later leader lacked a committed change of members (%s)"
                                .formatted(compared.words(Unit.CHANGE)),
                compared,
                Rule.of(Rule.Kind.ALGORITHM, violated.isEmpty() ? List.of() : List.of(RULE)),
                Map.of());
    }

    private static Evidence toEvidence(Loss loss, History history) {
        String sentence =
                "%s: after %s, %s led with the voters %s, although %s was committed by %s"
                        .formatted(
                                Titles.of(NAME, RULE),
                                loss.cause() == Cause.RESTART ? "its restart" : "catching up",
                                loss.list().leader(),
                                loss.list().voters(),
                                describeChange(loss),
                                Descriptions.time(
                                        history, history.returnedNanos(loss.commitWrite())));
        long seenNanos = loss.list().timeNanos();
        return new Evidence(
                        Invariants.timed(sentence, seenNanos),
                        List.of(loss.commitWrite(), loss.laterWrite()),
                        List.of())
                .breaking(RULE)
                .seenAt(seenNanos);
    }

    private static String describeDoubt(Loss loss) {
        String problem =
                "%s was committed, and then undone without a request"
                        .formatted(describeChange(loss));
        return Invariants.timed(problem, loss.list().timeNanos())
                + ": if the system does that on purpose, add  changes_by_itself: true  under members; in Java, changesMembersByItself";
    }

    private static String describeChange(Loss loss) {
        String change =
                switch (loss.change().role()) {
                    case REMOVED -> "removal";
                    case LEARNER -> "demotion";
                    case VOTER, LEADER -> "addition";
                };
        return "the %s of %s".formatted(change, loss.change().node());
    }
}
