package dev.ordeal.cli.night;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.night.Trail;
import dev.ordeal.search.Try;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Recognizes a bug of an earlier night in a run that would give it another id. That happens by chance: an id has the first rule that a
/// node broke, and the class of fault at which shrinking ended.
///
/// A run counts as an earlier bug if it does the same harm, and the plan of that bug fails again. A bug that does not fail the job is never
/// recognized in this way, so that it cannot hide a new one.
record ReturningBugs(Violations violations, Suite suite) {
    /// Returns the earlier bug that a violation without a known id is.
    Optional<Signature> recognize(Turn turn, Violation found) {
        List<Signature> symptoms =
                Violations.symptomsIn(found).stream()
                        .map(bug -> BugGroups.symptomOf(bug.toSignature()))
                        .toList();
        return violations.ofEarlierNights().stream()
                .filter(bug ->
                        bug.campaign().equals(turn.campaign().name()) && mayHaveOtherId(bug, found))
                .filter(bug -> listSymptoms(bug).anyMatch(symptoms::contains))
                .filter(bug -> failsAgain(turn, bug, found.plan()))
                .map(Sightings::signature)
                .findFirst();
    }

    /// Whether a violation may be this bug under another id. It never is with another class of damage. While the bug is open, only two
    /// broken rules inside the nodes can be the same bug.
    private boolean mayHaveOtherId(Sightings bug, Violation found) {
        String id = bug.signature().id();
        if (bug.signature().severity() != found.bug().severity()) {
            return false;
        }
        if (bug.count().gone()) {
            return !suite.known().containsKey(id);
        }
        return suite.failsOn(id, Night.State.KNOWN)
                && found.plan().roleOf(found.bug().check()) == CheckRole.INTERNAL
                && found.plan().roleOf(bug.signature().check()) == CheckRole.INTERNAL;
    }

    /// Lists the bug's own symptom, and the worse ones after which reports name it.
    private static Stream<Signature> listSymptoms(Sightings bug) {
        return Stream.concat(
                Stream.of(BugGroups.symptomOf(bug.signature())),
                bug.worseSymptoms().map(Trail.Symptom::signature));
    }

    /// Replays the smallest plan of an earlier bug on tonight's build of the system, and returns whether it still fails. It returns false
    /// on real nodes, where a run does not repeat exactly.
    private boolean failsAgain(Turn turn, Sightings bug, Scenario tonight) {
        return violations
                .earlierPlanOf(bug)
                .map(plan -> plan.planting(tonight.spec().bug()))
                .filter(plan -> Executor.of(plan).isDeterministic())
                .map(plan -> Try.of(plan, Executor.of(plan, turn.triageDeadline())))
                .flatMap(done -> BugId.of(bug.signature()).findIn(done.outcome().judgement()))
                .isPresent();
    }
}
