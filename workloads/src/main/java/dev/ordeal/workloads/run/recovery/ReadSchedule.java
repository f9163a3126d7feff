package dev.ordeal.workloads.run.recovery;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.LateWork;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Decides when the declared checks read at the end of a run. All read first. While nothing is wrong but missing work, only the checks
/// that miss it read again, at growing intervals. The others then read once more, so that all judge the same final state.
public final class ReadSchedule {
    /// Reads, perhaps after a wait.
    public record Step(Optional<Wait> before, List<DeclaredCheck> checks) {}

    /// A pause before the next round of reads.
    ///
    /// @param note for the history
    public record Wait(Duration length, String note) {}

    private final List<DeclaredCheck> declared;
    private final Patience patience;
    private final Duration plannedWait;
    private final Duration longest;

    /// The time since healing.
    private Duration waited;

    /// The checks that have not read since the last wait.
    private List<DeclaredCheck> outdated = List.of();

    /// @param waited the pause between healing and the first reads
    /// @param longest it plans no read later after healing than this
    public ReadSchedule(Scenario plan, Duration waited, Duration longest) {
        this.waited = waited;
        this.longest = longest;
        declared = plan.spec().finalChecks().declared();
        patience = Patience.of(plan);
        plannedWait = Patience.plannedWait(plan.spec(), plan.rules());
    }

    public Step first() {
        return new Step(Optional.empty(), declared);
    }

    /// Call it after the reads of each step; empty if they were the last.
    ///
    /// @param judge judges all reads so far. It is called only if there is time for another wait
    public Optional<Step> next(Supplier<List<Finding>> judge) {
        Duration next =
                patience.readAfter(waited)
                        .filter(time -> time.compareTo(longest) <= 0)
                        .orElse(null);
        List<Finding> findings = next == null ? List.of() : judge.get();
        Optional<String> missing = LateWork.pending(findings);
        if (next != null && missing.isPresent()) {
            return Optional.of(
                    waitUntil(
                            next,
                            LateWork.note(next, waited, missing.get()),
                            missingWork(findings)));
        }
        if (!outdated.isEmpty()) {
            Step rest = new Step(Optional.empty(), outdated);
            outdated = List.of();
            return Optional.of(rest);
        }
        return waited.compareTo(plannedWait) < 0 && new Judgement(findings).violated().isEmpty()
                ? Optional.of(
                        waitUntil(plannedWait, LateWork.noteOfLateRead(plannedWait), declared))
                : Optional.empty();
    }

    private List<DeclaredCheck> missingWork(List<Finding> findings) {
        List<String> names =
                findings.stream()
                        .filter(finding -> LateWork.pending(List.of(finding)).isPresent())
                        .map(Finding::check)
                        .toList();
        return declared.stream().filter(check -> names.contains(check.name())).toList();
    }

    private Step waitUntil(Duration time, String note, List<DeclaredCheck> checks) {
        Wait wait = new Wait(time.minus(waited), note);
        waited = time;
        outdated = declared.stream().filter(check -> !checks.contains(check)).toList();
        return new Step(Optional.of(wait), checks);
    }
}
