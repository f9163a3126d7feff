package dev.ordeal.workloads.plan;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.Each;
import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.applicationchecks.declared.Total;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.data.LinearizableCheck;
import dev.ordeal.checker.reach.Disruption;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.workload.Lock;
import dev.ordeal.workloads.workload.Mistakes;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides which [mistakes][Mistake] the run of a plan lists, and which of them its checks are known to notice.
final class CheckedMistakes {
    private CheckedMistakes() {}

    /// Finds the mistakes of the workload. There are none if a check of its history is ignored, or if no check looks at its data.
    static List<Mistake> find(Scenario scenario, Disruptions disruptions) {
        RunSpec spec = scenario.spec();
        Judging judging = scenario.rules().judging();
        boolean isUnchecked =
                spec.checks(judging.claim()).stream()
                        .filter(check -> scenario.roleOf(check) == CheckRole.HISTORY)
                        .filter(check -> isOfWorkload(check, scenario))
                        .anyMatch(judging.ignoredChecks()::contains);
        if (isUnchecked || !scenario.plan().episodes().isEmpty()) {
            return List.of();
        }
        boolean isBuiltIn = Mistakes.isBuiltIn(spec.workload());
        if (!isBuiltIn && !canProbeOwnOperations(scenario)) {
            return List.of();
        }
        List<Mistake> mistakes =
                Mistakes.of(spec.workload(), spec.workloadChecks(judging.claim()), spec.lacking());
        return isBuiltIn || !spec.testsApplication()
                ? mistakes
                : mistakes.stream()
                        .filter(mistake -> isCrashRequested(mistake, spec, disruptions))
                        .toList();
    }

    private static boolean isOfWorkload(String check, Scenario scenario) {
        return LinearizableCheck.isName(check)
                || scenario.spec()
                        .workloadChecks(scenario.rules().judging().claim())
                        .contains(check);
    }

    /// A test command has no key. An application of several services has a search for its crashes, and so has one of a single node,
    /// whose tries need no probes.
    private static boolean canProbeOwnOperations(Scenario scenario) {
        RunSpec spec = scenario.spec();
        boolean checksData =
                scenario.checks().stream()
                        .map(scenario::roleOf)
                        .anyMatch(role -> role == CheckRole.HISTORY || role == CheckRole.USER);
        return checksData
                && spec.upgradeFrom() == null
                && !spec.workload().name().equals(OwnLoad.TESTS)
                && (!spec.testsApplication()
                        || (spec.services().nodes().size() == 1 && scenario.timing() == null));
    }

    private static boolean isCrashRequested(
            Mistake mistake, RunSpec spec, Disruptions disruptions) {
        Disruption.Kind crash =
                switch (mistake) {
                    case UNWRITTEN_WRITE -> Disruption.Kind.KILL_ALL;
                    case UNSYNCED_WRITE -> Disruption.Kind.POWER_ALL;
                    default -> null;
                };
        return crash != null
                && spec.faults().stream()
                        .anyMatch(fault ->
                                disruptions.canCause(crash, Disruptions.Role.LEADER, fault));
    }

    /// Finds those of the [classes of bugs][Mistake] that the run probes although its checks may not detect them. A model detects all. The
    /// rules `each` and `total` detect the loss of the operations that they name. A second grant of a lock shows only while the first
    /// holder's lease lasts.
    static List<Mistake> findUnjudged(Scenario scenario, List<Mistake> mistakes) {
        RunSpec spec = scenario.spec();
        if (spec.workload() instanceof Lock) {
            return mistakes.stream().filter(Mistake::needsStrike).toList();
        }
        boolean isBuiltIn = Mistakes.isBuiltIn(spec.workload());
        if (isBuiltIn || scenario.checks().stream().anyMatch(LinearizableCheck::isName)) {
            // A node that has caught up shows a wrong state only if its reads must be current, and
            // only if the probe has a second key for its further writes.
            boolean judgesCatchUp =
                    mistakes.contains(Mistake.DEPOSED_READ) && (isBuiltIn || spec.keys() > 1);
            return judgesCatchUp
                    ? List.of()
                    : mistakes.stream().filter(Mistake.OF_CATCH_UP::contains).toList();
        }
        return checksEachChange(scenario)
                ? mistakes.stream().filter(mistake -> !Mistake.OF_WRITES.contains(mistake)).toList()
                : mistakes;
    }

    private static boolean checksEachChange(Scenario scenario) {
        RunSpec spec = scenario.spec();
        Set<String> checked =
                spec.finalChecks().declared().stream()
                        .filter(check -> scenario.checks().contains(check.name()))
                        .map(DeclaredCheck::promise)
                        .filter(promise -> promise instanceof Each || promise instanceof Total)
                        .flatMap(promise -> promise.operations().stream())
                        .collect(Collectors.toSet());
        return !checked.isEmpty()
                && spec.workload().own().orElseThrow().load().stream()
                        .map(OwnLoad.Kind::name)
                        .allMatch(name -> checked.contains(name) || onlySendsGet(name, spec));
    }

    private static boolean onlySendsGet(String operation, RunSpec spec) {
        return spec.requestTemplates()
                .map(templates -> templates.operations().get(operation))
                .map(RequestTemplates.Template::steps)
                .filter(steps ->
                        !steps.isEmpty()
                                && steps.stream().allMatch(step -> step.method().equals("GET")))
                .isPresent();
    }
}
