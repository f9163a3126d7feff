package dev.ordeal.workloads.session;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Check;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.nodes.RepeatedAnswers;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import java.util.ArrayList;
import java.util.List;

/// The bounds that the judge cannot see, because only the folder of the run has them: those of its plan and its cluster, and the
/// expectations that it has not met.
record FolderBounds(List<Bound> bounds) {
    static FolderBounds of(RunDirectory directory) {
        RunFacts facts = directory.facts();
        List<Bound> bounds = new ArrayList<>(facts.bounds());
        // The runs of a series meet the expectations together.
        if (!facts.ofSearch()) {
            directory
                    .expected()
                    .forEach((what, happened) -> {
                        if (!happened) {
                            bounds.add(
                                    new Bound(
                                            Bound.Kind.NOT_REACHED, "never in this run: " + what));
                        }
                    });
        }
        return new FolderBounds(bounds);
    }

    /// Adds the bounds to the judgement, and an undecided finding if the run has skipped its only check of the data.
    Judgement addTo(Judgement judgement, RunRecord run) {
        List<Finding> findings =
                new ArrayList<>(
                        judgement.mapAssumptions(finding -> finding.withBounds(bounds)).findings());
        if (!checksData(run)) {
            bounds.stream()
                    .filter(bound -> bound.kind() == Bound.Kind.SKIPPED_CHECK)
                    .findFirst()
                    .map(skipped -> "nothing has checked the data: " + skipped.sentence())
                    .map(why ->
                            Finding.undecided(
                                    "data", UndecidedReason.WEAKENED, new Verdict.Undecided(why)))
                    .ifPresent(findings::add);
        }
        return new Judgement(findings);
    }

    /// Their sentences, for the report of a run that is not valid, and so has no bounds.
    List<String> toNotes() {
        return bounds.stream().map(Bound::sentence).toList();
    }

    private static boolean checksData(RunRecord run) {
        List<String> userChecks = run.ownChecks().stream().map(Check::name).toList();
        return run.checks().stream()
                .filter(check -> !check.equals(RepeatedAnswers.NAME))
                .map(check -> CheckRole.of(check, userChecks))
                .anyMatch(role -> role != CheckRole.NODES && role != CheckRole.PROGRESS);
    }
}
