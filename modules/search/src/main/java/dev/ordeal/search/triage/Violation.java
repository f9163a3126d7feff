package dev.ordeal.search.triage;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.triage.migration.BugIdMigration;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A bug, with a plan whose run has shown it.
public record Violation(BugId bug, Scenario plan, Judgement judgement) {
    /// A known bug is looked for with up to this number of the services that a plan hits, and with all of them.
    private static final int MAX_VICTIMS = 2;

    /// Empty if the run does not have the symptom of this bug. A stored symptom gets the name that it has today.
    public static Optional<Violation> of(BugId bug, Scenario plan, Judgement judgement) {
        if (!bug.isIn(judgement)) {
            return Optional.empty();
        }
        String symptom =
                new Violation(bug, plan, judgement)
                        .evidence()
                        .map(evidence -> Symptoms.of(bug.check(), evidence))
                        .orElse(bug.symptom());
        return Optional.of(new Violation(BugId.of(plan, bug.check(), symptom), plan, judgement));
    }

    /// The same violation, for a plan that may have harsher faults than its bug needs.
    public Violation notShrunk() {
        return new Violation(bug.notShrunk(), plan, judgement);
    }

    public boolean isShrunk() {
        return bug.needs().isKnown();
    }

    /// The bugs that this may be, the most specific first. One that is not shrunk may be any bug with its symptom whose class of fault and
    /// victims its plan has. A crash is identified by its site, so it is also the one that was not shrunk earlier.
    public List<BugId> possibleBugs() {
        if (isShrunk()) {
            return Symptoms.isOfNodes(bug.check()) ? List.of(bug, bug.notShrunk()) : List.of(bug);
        }
        List<BugId> bugs = new ArrayList<>();
        for (FaultClass needs : FaultClass.allIn(plan).reversed()) {
            if (Symptoms.isOfNodes(bug.check())) {
                bugs.add(bug.needing(needs.forCrashIn(plan), List.of()));
            }
            victimSets(Victims.possible(plan, needs))
                    .forEach(victims -> bugs.add(bug.needing(needs, victims)));
        }
        bugs.add(bug);
        return bugs;
    }

    private static Stream<List<String>> victimSets(List<String> hit) {
        List<List<String>> sets = new ArrayList<>(List.of(List.of()));
        for (String service : hit) {
            for (List<String> set : List.copyOf(sets)) {
                if (set.size() < MAX_VICTIMS) {
                    sets.add(Stream.concat(set.stream(), Stream.of(service)).toList());
                }
            }
        }
        return Stream.concat(Stream.of(hit), sets.reversed().stream()).distinct();
    }

    /// The check and the [#kind] of the violation.
    public String cause() {
        return Signature.violation(bug.check(), kind());
    }

    /// The kind of its evidence, or else its symptom. For a crash, that is its message and not its site.
    public String kind() {
        return evidence()
                .map(piece -> Symptoms.ofKind(bug.check(), piece.kind()))
                .orElse(bug.symptom());
    }

    /// The sentence about this bug, which need not be the first one of its run.
    public String sentence() {
        return evidence()
                .or(() ->
                        Symptoms.evidence(finding()).stream()
                                .filter(piece -> piece.rule().equals(bug.symptom()))
                                .findFirst())
                .map(Evidence::headline)
                .orElseGet(() -> finding().verdict().sentence());
    }

    /// Empty unless the serial check has found it.
    public Optional<Anomaly> anomaly() {
        return evidence()
                .flatMap(evidence ->
                        Anomaly.allIn(judgement).stream()
                                .filter(anomaly -> anomaly.site().equals(evidence.site()))
                                .findFirst());
    }

    public Finding finding() {
        return judgement.violated().stream()
                .filter(finding -> finding.check().equals(bug.check()))
                .findFirst()
                .orElseThrow();
    }

    public Optional<Evidence> evidence() {
        return allEvidence().findFirst();
    }

    /// The pieces of evidence that have the symptom of this bug.
    public Stream<Evidence> allEvidence() {
        return Symptoms.evidence(finding()).stream()
                .filter(evidence ->
                        Symptoms.of(bug.check(), evidence).equals(bug.symptom())
                                || BugIdMigration.findOldSymptoms(finding(), evidence)
                                        .anyMatch(bug.symptom()::equals));
    }
}
