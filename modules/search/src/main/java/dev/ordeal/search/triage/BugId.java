package dev.ordeal.search.triage;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Severity;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.search.triage.migration.BugIdMigration;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /// The bug that the headline of the verdict names.
    public static Optional<BugId> ofHeadline(Scenario plan, Judgement judgement) {
        return judgement.violated().stream()
                .findFirst()
                .flatMap(finding ->
                        plan.roleOf(finding.check()).isIndependent()
                                ? in(plan, finding).findFirst()
                                : in(plan, finding).min(Comparator.comparing(BugId::severity)));
    }

    /// The bug with the worst damage among [#allIn].
    public static Optional<BugId> worst(Scenario plan, Judgement judgement) {
        return allIn(plan, judgement).stream()
                .filter(bug -> bug.severity().harmsData())
                .min(Comparator.comparing(BugId::severity))
                .or(() -> first(plan, judgement));
    }

    /// The bugs of a run, so that a known one hides no other: each crash, each failed test, each finding of a user's check, each
    /// [class of damage][Severity] in the history, and a lack of progress unless a node has ended.
    public static List<BugId> allIn(Scenario plan, Judgement judgement) {
        List<BugId> firstOfClasses = listFirstOfEachClass(plan, judgement);
        return judgement.violated().stream()
                .flatMap(finding ->
                        switch (plan.roleOf(finding.check())) {
                            case NODES, TESTS, USER -> in(plan, finding);
                            case PROGRESS ->
                                    in(plan, finding).limit(judgement.hasEndedNode() ? 0 : 1);
                            case INTERNAL, HISTORY, ASSUMPTIONS ->
                                    in(plan, finding).filter(firstOfClasses::contains);
                        })
                .toList();
    }

    /// One mistake violates several checks, so the first that has found a class of damage names it. Internal checks come first.
    private static List<BugId> listFirstOfEachClass(Scenario plan, Judgement judgement) {
        List<String> order =
                Stream.concat(CheckRole.INTERNAL_CHECKS.stream(), plan.checks().stream()).toList();
        Map<Severity, BugId> byClass = new LinkedHashMap<>();
        judgement.violated().stream()
                .filter(finding -> !plan.roleOf(finding.check()).isIndependent())
                .filter(finding -> plan.roleOf(finding.check()) != CheckRole.PROGRESS)
                .sorted(
                        Comparator.comparingInt(finding ->
                                order.contains(finding.check())
                                        ? order.indexOf(finding.check())
                                        : order.size()))
                .flatMap(finding -> in(plan, finding))
                .forEach(bug -> byClass.putIfAbsent(bug.severity(), bug));
        return List.copyOf(byClass.values());
    }

    /// The bugs of a run that are neither this one nor its milder causes or consequences.
    public List<BugId> othersIn(Scenario plan, Judgement judgement) {
        boolean isIndependent = plan.roleOf(check).isIndependent();
        return allIn(plan, judgement).stream()
                .filter(other ->
                        switch (plan.roleOf(other.check)) {
                            case NODES, TESTS, USER -> true;
                            case PROGRESS -> other.severity().isWorseThan(severity());
                            case HISTORY, ASSUMPTIONS ->
                                    isIndependent || other.severity() != severity();
                            case INTERNAL ->
                                    isIndependent || other.severity().isWorseThan(severity());
                        })
                .filter(other -> !other.check.equals(check) || !other.symptom.equals(symptom))
                .toList();
    }

    /// Whether listing this stored bug accepts the bug that [#findIn] has found for it.
    public boolean accepts(BugId today) {
        return BugIdMigration.stillAccepts(check, symptom, today.severity());
    }

    public Severity severity() {
        return Severity.of(check, symptom);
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

    /// Returns this bug if a run has its symptom. If the stored symptom has since been renamed, or a secret in it is masked, the result has
    /// the symptom of the run.
    public Optional<BugId> findIn(Judgement judgement) {
        return isIn(judgement)
                ? Optional.of(this)
                : symptomsIn(judgement)
                        .filter(this::isMaskedFormOf)
                        .findFirst()
                        .or(() -> BugIdMigration.findNewSymptom(this, judgement))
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
