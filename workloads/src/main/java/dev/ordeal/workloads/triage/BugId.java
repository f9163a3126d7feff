package dev.ordeal.workloads.triage;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.Verdict;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.results.night.Signature;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The identity of a bug. Grouping, shrinking, nights and `bisect` all use this one. When in doubt, two findings are two bugs.
///
/// @param system its name, which does not depend on where its description is
/// @param symptom the anomaly, the broken rule or the crash message, without numbers; empty if the check names none
/// @param needs the harshest fault of the plan. Shrinking may reach a milder one, so only the id of a shrunk plan is final
public record BugId(String system, String check, String symptom, FaultClass needs)
        implements Serializable {
    /// The check of crashes, assertions and log invariants.
    public static final String NODES = "nodes";

    /// The checks that see inside the nodes, the one that notices a mistake earliest first.
    private static final List<String> INTERNAL_CHECKS = List.of("invariants", "election", "commit");

    private static final Pattern NUMBER = Pattern.compile("\\b[a-fN]*N[a-fN]*\\b|\\w*\\d\\w*");

    /// The words in a timestamp such as `Fri N Jan N`, whose numbers are already replaced.
    private static final Pattern DAY_OR_MONTH =
            Pattern.compile(
                    "\\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)"
                            + "(?=[ ,/-]+([A-Z][a-z]{2} +)?N\\b)");

    /// The same crash has other remarks at another time, and none on real processes.
    private static final Pattern SIMULATION_REMARKS =
            Pattern.compile(Pattern.quote(ExitWords.BEFORE_REMARKS) + ".*");

    /// The bug that the verdict of a run names.
    public static Optional<BugId> first(Scenario plan, Judgement judgement) {
        return judgement.violated().stream().flatMap(finding -> in(plan, finding)).findFirst();
    }

    /// The bugs of a run that may be independent, so that a known one hides no other: each crash message, each finding of a user's check,
    /// and the first anomaly in the history. Further anomalies and a lack of progress are usually consequences. So is everything after a
    /// mistake that was seen inside a node.
    public static List<BugId> allIn(Scenario plan, Judgement judgement) {
        List<Finding> violated = judgement.violated();
        Optional<BugId> internal =
                INTERNAL_CHECKS.stream()
                        .flatMap(check ->
                                violated.stream().filter(finding -> finding.check().equals(check)))
                        .flatMap(finding -> in(plan, finding))
                        .findFirst();
        if (violated.isEmpty() || internal.isPresent()) {
            return internal.stream().toList();
        }
        Set<String> independent = independentChecks(plan);
        List<BugId> bugs = new ArrayList<>();
        boolean hasAnomaly = false;
        for (Finding finding : violated) {
            if (independent.contains(finding.check())) {
                in(plan, finding).forEach(bugs::add);
            } else if (!hasAnomaly && (bugs.isEmpty() || !finding.check().startsWith("progress"))) {
                in(plan, finding).findFirst().ifPresent(bugs::add);
                hasAnomaly = true;
            }
        }
        return bugs;
    }

    /// The bugs of a run that are neither this one nor likely to be its consequences.
    public List<BugId> othersIn(Scenario plan, Judgement judgement) {
        Set<String> independent = independentChecks(plan);
        return allIn(plan, judgement).stream()
                .filter(other ->
                        independent.contains(other.check)
                                || (independent.contains(check)
                                        && !other.check.startsWith("progress")))
                .filter(other -> !other.check.equals(check) || !other.symptom.equals(symptom))
                .toList();
    }

    private static Set<String> independentChecks(Scenario plan) {
        Set<String> checks = new HashSet<>(Set.of(NODES, "test commands"));
        checks.addAll(plan.spec().userChecks());
        return checks;
    }

    private static Stream<BugId> in(Scenario plan, Finding finding) {
        String system = plan.spec().systemName();
        return symptoms(finding)
                .map(symptom -> new BugId(system, finding.check(), symptom, FaultClass.of(plan)));
    }

    /// At least one, and first that of the finding's sentence.
    private static Stream<String> symptoms(Finding finding) {
        List<String> kinds = kinds(finding);
        List<String> rules = rules(finding);
        return (kinds.getFirst().isEmpty() && !rules.isEmpty() ? rules : kinds)
                .stream().map(name -> symptom(finding.check(), name)).distinct();
    }

    /// The kinds of its evidence; at least one, which may be empty.
    static List<String> kinds(Finding finding) {
        return finding.verdict() instanceof Verdict.Violated violated
                        && !violated.evidence().isEmpty()
                ? violated.evidence().stream().map(Evidence::kind).toList()
                : List.of("");
    }

    static List<String> rules(Finding finding) {
        return finding.rules().stream().map(Rule::name).toList();
    }

    /// A refused compare-and-set only reads, so a wrong refusal is the same anomaly as a stale read. The digits in the name of an anomaly
    /// stay: G1a is not G2.
    static String symptom(String check, String name) {
        if (check.equals(NODES)) {
            return withoutNumbers(SIMULATION_REMARKS.matcher(name).replaceFirst(""));
        }
        return check.equals("linearizable register") && name.equals("wrong refusal")
                ? "stale read"
                : name;
    }

    /// Replaces numbers, dates, addresses and node names, which differ between two runs with the same cause.
    public static String withoutNumbers(String message) {
        return DAY_OR_MONTH.matcher(NUMBER.matcher(message).replaceAll("N")).replaceAll("N");
    }

    /// Whether a run has this symptom, possibly among others.
    public boolean isIn(Judgement judgement) {
        return judgement.violated().stream()
                .filter(finding -> finding.check().equals(check))
                .anyMatch(finding ->
                        symptoms(finding).anyMatch(symptom::equals)
                                || (!check.equals(NODES) && rules(finding).contains(symptom)));
    }

    /// The same symptom in another plan.
    BugId shownBy(Scenario plan) {
        return new BugId(system, check, symptom, FaultClass.of(plan));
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
        return new Signature(storedName(system), check, symptom, "", List.of(needs.needed()));
    }

    /// Reads a stored signature. One of an earlier release gets the harshest class that it may have needed.
    public static BugId of(Signature stored) {
        return new BugId(
                stored.system().isEmpty() ? RunSpec.DEFAULT_SYSTEM : stored.system(),
                stored.check(),
                symptom(stored.check(), stored.kind().isEmpty() ? stored.rule() : stored.kind()),
                Stream.of(FaultClass.values())
                        .filter(needs -> stored.shape().contains(needs.needed()))
                        .findFirst()
                        .orElseGet(() -> LegacySignatures.harshestClass(stored)));
    }

    static String storedName(String system) {
        return system.equals(RunSpec.DEFAULT_SYSTEM) ? "" : system;
    }
}
