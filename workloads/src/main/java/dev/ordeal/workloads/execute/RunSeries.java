package dev.ordeal.workloads.execute;

import dev.ordeal.applicationchecks.declared.EarlierResult;
import dev.ordeal.applicationchecks.declared.LateWork;
import dev.ordeal.checker.Judgement;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The runs of one plan in virtual time. The operations of the end may change something, so a check program cannot read twice in one run.
/// Instead the plan runs again with a longer pause before them: first without one, then with the planned one, and then with longer ones
/// while work is missing.
final class RunSeries {
    private final Scenario planned;
    private final Map<String, EarlierResult> earlier = new TreeMap<>();
    private Scenario current;

    RunSeries(Scenario plan) {
        planned = plan;
        current = Patience.withoutPause(plan);
    }

    Scenario current() {
        return current;
    }

    /// By the names of the checks, what they made of the runs before the current one.
    Map<String, EarlierResult> earlier() {
        return earlier;
    }

    /// Moves on to the next run; false if the judgement of the current one is final.
    boolean advance(Judgement judgement) {
        Optional<Scenario> next = next(judgement);
        next.ifPresent(plan -> {
            current = plan;
            judgement.findings().stream()
                    .filter(finding -> plan.spec().userChecks().contains(finding.check()))
                    .forEach(finding ->
                            earlier.put(
                                    finding.check(),
                                    earlier.getOrDefault(finding.check(), EarlierResult.NONE)
                                            .then(finding)));
        });
        return next.isPresent();
    }

    private Optional<Scenario> next(Judgement judgement) {
        boolean isBeforePlanned =
                current.rules().waits().settle().compareTo(planned.rules().waits().settle()) < 0;
        if (isBeforePlanned && judgement.violated().isEmpty()) {
            return Optional.of(planned);
        }
        return LateWork.pending(judgement.findings()).flatMap(missing -> Patience.longer(current));
    }
}
