package dev.ordeal.search.triage.migration;

import dev.ordeal.checker.Evidence;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.FaultClass;
import dev.ordeal.search.triage.Symptoms;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Recognizes the bugs that releases up to `365a9e97` have stored, or that suites list by the ids of those releases. Their signatures have
/// the path of the description, and what happened to the nodes in place of a [FaultClass].
///
/// Those releases never replaced a fault by a milder one. So their signature also matches a finding that needs less, but never one that
/// needs more.
final class SignaturesWithShapes {
    private static final String LEADER = "the leader changes";
    private static final String RESTART = "nodes restart";
    private static final String DAMAGE = "data on disks is damaged";
    private static final List<List<String>> SHAPES =
            List.of(
                    List.of(),
                    List.of(LEADER),
                    List.of(RESTART),
                    List.of(DAMAGE),
                    List.of(LEADER, RESTART),
                    List.of(LEADER, DAMAGE),
                    List.of(RESTART, DAMAGE),
                    List.of(LEADER, RESTART, DAMAGE));

    private record Stored(Sightings sightings, @Nullable Scenario plan) {}

    private final Map<String, Stored> storedById = new LinkedHashMap<>();

    /// Remembers a bug of a night, if it has such a signature.
    void add(Sightings bug, Supplier<Optional<Scenario>> plan) {
        // A bug that was only listed has no symptoms of its own, and is matched by its id.
        if (bug.signature().needs().isEmpty()
                && !bug.violations().equals(List.of(bug.signature().check()))) {
            storedById.computeIfAbsent(
                    bug.signature().id(), id -> new Stored(bug, plan.get().orElse(null)));
        }
    }

    /// Finds the signatures of the remembered bugs that match a violation, and then those that a suite may list for it.
    Stream<Signature> findAll(Violation violation) {
        BugId bug =
                violation
                        .bug()
                        .withSymptom(violation.kind())
                        .needing(FaultClass.of(violation.plan()), List.of());
        Violation found = new Violation(bug, violation.plan(), violation.judgement());
        return Stream.concat(
                storedById.values().stream()
                        .filter(stored -> matches(stored.sightings, stored.plan, found))
                        .map(stored -> stored.sightings.signature()),
                candidates(found).filter(signature -> !storedById.containsKey(signature.id())));
    }

    static FaultClass harshestClass(Signature stored) {
        return isOfWholeCheck(stored)
                        || stored.shape().contains(RESTART)
                        || stored.shape().contains(DAMAGE)
                ? FaultClass.LOST_WRITES
                : FaultClass.DELAY;
    }

    /// Campaigns of `run` had one signature for each check.
    private static boolean isOfWholeCheck(Signature stored) {
        return stored.equals(ofWholeCheck(stored));
    }

    private static Signature ofWholeCheck(Signature signature) {
        return new Signature(signature.system(), signature.check(), "", "", List.of());
    }

    /// Every signature that an earlier release may have given this violation.
    private static Stream<Signature> candidates(Violation found) {
        String system = BugId.storedName(found.plan().spec().system());
        String check = found.bug().check();
        String kind = found.evidence().map(Evidence::kind).orElse("");
        List<Signature> candidates = new ArrayList<>();
        for (List<String> shape : SHAPES) {
            candidates.add(new Signature(system, check, kind, "", shape));
            for (String rule : Symptoms.rules(found.finding())) {
                candidates.add(new Signature(system, check, kind, rule, shape));
            }
            distinctiveRule(found)
                    .ifPresent(
                            rule -> candidates.add(new Signature(system, check, "", rule, shape)));
        }
        // Only the plans of explore have a timing, and their signatures always had a symptom.
        if (found.plan().timing() == null) {
            candidates.add(ofWholeCheck(candidates.getFirst()));
        }
        return candidates.stream()
                .filter(stored -> found.bug().needs().isAtMost(harshestClass(stored)));
    }

    /// @param plan the stored plan; null if it is missing
    private static boolean matches(Sightings stored, @Nullable Scenario plan, Violation found) {
        Signature signature = stored.signature();
        BugId earlier = BugId.of(signature);
        BugId bug = found.bug();
        boolean isSameSystem =
                earlier.system().equals(found.plan().spec().system())
                        || (plan != null && plan.spec().systemName().equals(bug.system()));
        // The plan tells a kill from a power failure, which the signature does not.
        boolean needsMore =
                !bug.needs().isAtMost(earlier.needs())
                        || (bug.needs() == FaultClass.LOST_WRITES
                                && plan != null
                                && FaultClass.of(plan) != FaultClass.LOST_WRITES);
        if (!isSameSystem || !earlier.check().equals(bug.check()) || needsMore) {
            return false;
        }

        Set<String> symptoms = new HashSet<>(Set.of(earlier.symptom()));
        // Other symptoms of its runs counted as the same bug. They must not hide a new crash, or
        // a new loss of data.
        if (isOfWholeCheck(signature)
                || (bug.needs() != FaultClass.LOST_WRITES && !Symptoms.isOfNodes(bug.check()))) {
            String prefix = bug.check() + ": ";
            stored.violations().stream()
                    .filter(name -> name.startsWith(prefix))
                    .forEach(name ->
                            symptoms.add(
                                    Symptoms.ofKind(bug.check(), name.substring(prefix.length()))));
        }
        return symptoms.contains(bug.symptom())
                || distinctiveRule(found).filter(symptoms::contains).isPresent();
    }

    /// Some releases stored only the rule. All crashes break the same rule, so it identifies none of them.
    private static Optional<String> distinctiveRule(Violation found) {
        List<String> rules = Symptoms.rules(found.finding());
        return rules.contains(found.bug().symptom())
                ? Optional.of(found.bug().symptom())
                : rules.stream()
                        .findFirst()
                        .filter(rule -> !Symptoms.isOfNodes(found.bug().check()));
    }
}
