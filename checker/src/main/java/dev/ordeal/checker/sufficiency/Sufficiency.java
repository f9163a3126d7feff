package dev.ordeal.checker.sufficiency;

import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.nodes.Invariants;
import dev.ordeal.checker.progress.Progress;
import dev.ordeal.checker.reach.Gap;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.TestedMistake;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The one rule for whether a run has tested enough. A run without a violation is valid if it has no [gaps][#gaps]:
///
/// 1. the clients got answers while the cluster was healthy,
/// 2. each requested fault was felt, and its strikes kept working,
/// 3. the run came to its end, with its upgrade and its final reads, and
/// 4. each required [mistake][dev.ordeal.checker.reach.Mistake] had an opportunity to show.
///
/// Every kind of run and every version of a plan is judged by it. They differ only in their [Goal].
public final class Sufficiency {
    private final RunRecord run;
    private final History history;
    private final Goal goal;
    private final OperationCounts operations;

    /// Empty for a seed of a swarm. The simulator checks each step inside its nodes, also while they answer nobody.
    private final Optional<Reach> reach;

    /// False for a run of a series or a search, whose other runs may supply the faults that it lacks.
    private final boolean standsAlone;

    private Sufficiency(RunRecord run, Goal goal) {
        this.run = run;
        this.history = run.history();
        this.goal = goal;
        this.operations = OperationCounts.of(run);
        this.standsAlone = !run.expectations().faults().isEmpty();
        boolean isOfSwarm =
                run.checks().contains(Invariants.NAME)
                        && goal.faults().isEmpty()
                        && FaultCounts.of(history).planned() > 0;
        this.reach = isOfSwarm ? Optional.empty() : run.reach();
    }

    /// Empty if the record has no goal, as when its run never reached the load.
    public static Optional<Sufficiency> of(RunRecord run) {
        return Goal.in(run.history()).map(goal -> new Sufficiency(run, goal));
    }

    /// What the run lacks, causes before their effects.
    public List<Gap> gaps() {
        if (history.size() == 0) {
            return List.of(new Gap.NoOperations());
        }
        return Stream.of(
                        findMissingAnswers(),
                        findMissingFaults(),
                        findMissingEnd(),
                        findMissingOpportunities())
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<Gap> findMissingAnswers() {
        List<Gap> missingOperations = operations.findGaps();
        if (reach.isEmpty()) {
            return missingOperations.stream();
        }
        LoadAnswers load = LoadAnswers.of(run);
        // A run with requested faults is extended until each node has answered. Nothing extends
        // the others, which may have too few calls to judge each node by.
        Optional<Gap> failure =
                (goal.faults().isEmpty() || !goal.answers().areNeededAroundStrikes()
                                ? load.shortcoming()
                                : load.totalFailure())
                        .map(Gap.LoadFailed::new);
        Optional<Gap> silence =
                goal.answers() == Goal.Answers.TO_OWN_REQUESTS || load.endsAtOutage()
                        ? Optional.empty()
                        : reach.get().findSilence(standsAlone);
        // A kind of operation that fails for a known reason explains the other gaps.
        return Stream.of(failure.stream(), silence.stream(), missingOperations.stream())
                .flatMap(Function.identity())
                .sorted(
                        Comparator.comparing(gap ->
                                !(gap instanceof Gap.KindNeverSucceeded kind
                                        && kind.hasKnownCause())));
    }

    private Stream<Gap> findMissingFaults() {
        if (!goal.faults().isEmpty()) {
            return standsAlone ? reach.orElseThrow().findMissedFaults().stream() : Stream.empty();
        }
        // Each episode says whether its own fault came, and one with a few requests is a test.
        if (EpisodeRecord.allIn(history).stream().anyMatch(EpisodeRecord::reached)) {
            return Stream.empty();
        }
        return findKindsWithoutEffect(run);
    }

    /// For a plan that does not say what the user has requested, each kind of fault in it must have taken effect.
    static Stream<Gap> findKindsWithoutEffect(RunRecord run) {
        FaultCounts faults = FaultCounts.of(run.history());
        return run.expectations().faults().stream()
                .filter(kind -> !faults.isEffective(kind))
                .map(kind -> new Gap.KindWithoutEffect(kind, faults.sentence(kind)));
    }

    private Stream<Gap> findMissingEnd() {
        Stream<Gap> upgrade =
                VersionChange.isUnfinished(history)
                        ? Stream.of(new Gap.UpgradeUnfinished())
                        : Stream.empty();
        return Stream.of(
                        upgrade,
                        findMissingFinalReads().stream(),
                        AgedKeys.findUnreadKeys(history).stream())
                .flatMap(Function.identity());
    }

    /// The checks of described operations know their own final reads.
    private Optional<Gap> findMissingFinalReads() {
        if (reach.isEmpty()
                || !goal.answers().areNeededAroundStrikes()
                || !history.hasEnded()
                || !run.checks().contains(Progress.NAME)) {
            return Optional.empty();
        }
        long finalNanos = history.enteredNanos(RunPhase.FINAL);
        Map<Integer, Boolean> answeredByKey = new HashMap<>();
        for (int i = history.size() - 1; i >= 0 && history.invokedNanos(i) >= finalNanos; i--) {
            if (Operation.reads(history.f(i), history.argument(i))) {
                answeredByKey.merge(
                        history.keyId(i), history.outcome(i) == Outcome.OK, Boolean::logicalOr);
            }
        }
        int unread = Collections.frequency(answeredByKey.values(), false);
        boolean hasNone =
                goal.needsFinalReads() && history.invokedNanos(history.size() - 1) < finalNanos;
        return unread > 0 || hasNone
                ? Optional.of(new Gap.FinalReadsMissing(unread))
                : Optional.empty();
    }

    private Stream<Gap> findMissingOpportunities() {
        return mistakes().stream()
                .filter(tested ->
                        tested.isLacking() && (standsAlone || !tested.mistake().needsStrike()))
                .map(tested -> reach.orElseThrow().explainLack(tested.mistake()));
    }

    /// How far the run has tested each mistake that its checks exist to catch.
    public List<TestedMistake> mistakes() {
        return reach.map(Reach::mistakes).orElse(List.of());
    }

    Goal goal() {
        return goal;
    }

    Optional<Reach> reach() {
        return reach;
    }

    OperationCounts operations() {
        return operations;
    }
}
