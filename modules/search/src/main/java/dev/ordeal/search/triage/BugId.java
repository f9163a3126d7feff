package dev.ordeal.search.triage;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.search.triage.migration.BugIdMigration;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The identity of a bug. Grouping, shrinking, nights and `bisect` all use this one. When in doubt, two findings are two bugs.
///
/// @param system its name, which does not depend on where its description is
/// @param symptom one of the [Symptoms] of the check's finding; empty if the check names none
/// @param needs the harshest fault of the plan. Shrinking may reach a milder one, so only the id of a shrunk plan is final
/// @param victims the services that must crash or lose disk writes, in alphabetical order; empty if [Victims] names none
public record BugId(
        String system,
        String check,
        String symptom,
        FaultClass needs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> victims)
        implements Serializable {
    public BugId {
        victims = List.copyOf(victims);
    }

    /// A bug that needs no particular service to fail.
    public BugId(String system, String check, String symptom, FaultClass needs) {
        this(system, check, symptom, needs, List.of());
    }

    /// The bug of the first violated check. The judge may begin its verdict with a more severe consequence of a mistake inside the nodes,
    /// which must not change the id of a stored run.
    public static Optional<BugId> first(Scenario plan, Judgement judgement) {
        List<Finding> violated = new ArrayList<>(judgement.violated());
        if (violated.stream().map(Finding::check).anyMatch(CheckRole.INTERNAL_CHECKS::contains)) {
            Comparator<String> causesFirst =
                    Comparator.comparingInt(check ->
                            switch (plan.roleOf(check)) {
                                case NODES -> judgement.hasEndedNode() ? 0 : 3;
                                case INTERNAL, HISTORY, TESTS, USER, ASSUMPTIONS -> 1;
                                case PROGRESS -> 2;
                            });
            violated.sort(
                    Comparator.comparing(
                            Finding::check, causesFirst.thenComparingInt(plan.checks()::indexOf)));
        }
        return violated.stream().flatMap(finding -> in(plan, finding)).findFirst();
    }

    /// The bug that the headline of the verdict names. It differs from [#first] only if an internal check is violated.
    public static Optional<BugId> ofHeadline(Scenario plan, Judgement judgement) {
        return judgement.violated().stream().flatMap(finding -> in(plan, finding)).findFirst();
    }

    /// The bugs of a run that may be independent, so that a known one hides no other: each crash, each failed test, each finding of a user's
    /// check, the first anomaly in the history, and a lack of progress. Further anomalies are usually consequences, and so is a lack of
    /// progress after a node has ended, and everything after a mistake that was seen inside a node.
    public static List<BugId> allIn(Scenario plan, Judgement judgement) {
        List<Finding> violated = judgement.violated();
        Optional<BugId> internal =
                CheckRole.INTERNAL_CHECKS.stream()
                        .flatMap(check ->
                                violated.stream().filter(finding -> finding.check().equals(check)))
                        .filter(finding -> plan.roleOf(finding.check()) == CheckRole.INTERNAL)
                        .flatMap(finding -> in(plan, finding))
                        .findFirst();
        if (internal.isPresent()) {
            return List.of(internal.get());
        }
        List<BugId> bugs = new ArrayList<>();
        boolean hasAnomaly = false;
        for (Finding finding : violated) {
            CheckRole role = plan.roleOf(finding.check());
            boolean isConsequence =
                    role == CheckRole.PROGRESS
                            ? judgement.hasEndedNode()
                            : !role.isIndependent() && hasAnomaly;
            if (!isConsequence) {
                in(plan, finding)
                        .limit(role.isIndependent() ? Long.MAX_VALUE : 1)
                        .forEach(bugs::add);
            }
            hasAnomaly |= role == CheckRole.HISTORY;
        }
        return Collections.unmodifiableList(bugs);
    }

    /// The bugs of a run that are neither this one nor likely to be its consequences.
    public List<BugId> othersIn(Scenario plan, Judgement judgement) {
        boolean isIndependent = plan.roleOf(check).isIndependent();
        return allIn(plan, judgement).stream()
                .filter(other -> {
                    CheckRole role = plan.roleOf(other.check);
                    return role.isIndependent() || (isIndependent && role != CheckRole.PROGRESS);
                })
                .filter(other -> !other.check.equals(check) || !other.symptom.equals(symptom))
                .toList();
    }

    private static Stream<BugId> in(Scenario plan, Finding finding) {
        // If several operations hang, it is chance which of them was tried first.
        Stream<String> symptoms =
                plan.roleOf(finding.check()) == CheckRole.PROGRESS
                        ? Symptoms.of(finding).sorted()
                        : Symptoms.of(finding);
        return symptoms.map(symptom -> of(plan, finding.check(), symptom));
    }

    /// A symptom that this plan has shown. The site of a crash already says where it is, so it gets no victims.
    public static BugId of(Scenario plan, String check, String symptom) {
        FaultClass needs = FaultClass.of(plan);
        String system = plan.spec().systemName();
        return plan.roleOf(check) == CheckRole.NODES
                ? new BugId(system, check, symptom, needs.forCrashIn(plan))
                : new BugId(system, check, symptom, needs, Victims.certain(plan, needs));
    }

    /// Whether a run has this symptom, possibly among others.
    public boolean isIn(Judgement judgement) {
        return symptomsIn(judgement).anyMatch(symptom::equals);
    }

    /// Returns this bug if a run has its symptom. If a secret in the stored symptom is masked, the result has the symptom of the run.
    public Optional<BugId> findIn(Judgement judgement) {
        return isIn(judgement)
                ? Optional.of(this)
                : symptomsIn(judgement)
                        .filter(this::isMaskedFormOf)
                        .findFirst()
                        .map(this::withSymptom);
    }

    /// Whether the symptom of this bug is the other one with some secrets masked.
    public boolean isMaskedFormOf(String other) {
        return other.matches(
                Stream.of(symptom.split(Pattern.quote(Secrets.MASK), -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".+")));
    }

    /// All names of what the check of this bug has found in a run, with their aliases.
    public Stream<String> symptomsIn(Judgement judgement) {
        return judgement.violated().stream()
                .filter(finding -> finding.check().equals(check))
                .flatMap(finding ->
                        Stream.concat(
                                Symptoms.of(finding), BugIdMigration.findOldSymptoms(finding)));
    }

    public BugId withSymptom(String other) {
        return new BugId(system, check, other, needs, victims);
    }

    public BugId needing(FaultClass otherClass, List<String> otherVictims) {
        return new BugId(system, check, symptom, otherClass, otherVictims);
    }

    /// The same symptom, without a claim about the faults that it needs. A plan without faults cannot need fewer.
    public BugId notShrunk() {
        if (needs == FaultClass.NONE || !needs.isKnown()) {
            return this;
        }
        boolean mayLoseData = needs == FaultClass.LOST_WRITES && !Symptoms.isOfNodes(check);
        return needing(
                mayLoseData ? FaultClass.UNKNOWN_WITH_LOST_WRITES : FaultClass.UNKNOWN, List.of());
    }

    /// Ten hexadecimal digits, by which suites and `--known` name it.
    public String id() {
        return toSignature().id();
    }

    /// `etcd: linearizable register: stale read, needs a delay`
    public String title() {
        return toSignature().title();
    }

    /// The form in which nights store it.
    public Signature toSignature() {
        return Signature.of(storedName(system), check, symptom, needs.needed(), victims);
    }

    /// Reads a stored signature.
    public static BugId of(Signature stored) {
        Signature signature = BugIdMigration.upgrade(stored);
        return new BugId(
                signature.system().isEmpty() ? RunSpec.DEFAULT_SYSTEM : signature.system(),
                signature.check(),
                signature.kind(),
                Stream.of(FaultClass.values())
                        .filter(needs -> signature.shape().contains(needs.needed()))
                        .findFirst()
                        .orElse(FaultClass.UNKNOWN),
                signature.victims());
    }

    public static String storedName(String system) {
        return system.equals(RunSpec.DEFAULT_SYSTEM) ? "" : system;
    }
}
