package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.failure.FailureSite;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.record.VersionsAlone;
import dev.ordeal.results.record.VersionsAlone.Result;
import dev.ordeal.workloads.plan.OldVersion;
import dev.ordeal.workloads.plan.OldVersion.Runs;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.session.JudgedRun;
import java.util.List;
import java.util.Objects;

/// Tells whether the violation of a recorded run needs its upgrade, by running its plan on each version alone.
record UpgradeControls(Session session, Cancellation cancellation) {
    UpgradeControls {
        cancellation =
                Objects.requireNonNullElse(
                        session.options().purpose().endOfControls(), cancellation);
    }

    /// Returns the run unchanged unless it is a violated upgrade.
    JudgedRun addTo(JudgedRun judged) {
        Scenario plan = session.plan();
        OldVersion old = plan.spec().upgradeFrom();
        List<Finding> violated = judged.judgement().violated();
        if (old == null
                || old.runs() != Runs.BOTH
                || plan.plan().upgrade().isEmpty()
                || violated.isEmpty()) {
            return judged;
        }
        String reported = TriageNotes.read(session.directory()).check();
        Finding finding =
                violated.stream()
                        .filter(each -> each.check().equals(reported))
                        .findFirst()
                        .orElse(violated.getFirst());
        session.note("running the same plan on each version alone");
        session.showProgress("on each version alone");
        new VersionsAlone(
                        run(old.running(Runs.ONLY_OLD), finding),
                        run(old.running(Runs.ONLY_NEW), finding),
                        Executor.of(plan).isDeterministic())
                .write(session.directory());
        return judged.reportedAgain(session.directory());
    }

    private Result run(OldVersion alone, Finding found) {
        if (cancellation.isCancelled()) {
            return Result.NO_VERDICT;
        }
        Scenario plan = session.plan();
        Scenario control =
                plan.with(plan.spec().upgradingFrom(alone), plan.plan())
                        .checkingOnly(found.check());
        Outcome outcome;
        try {
            outcome = Executor.of(control, cancellation).run(control);
        } catch (ClusterException | RunException e) {
            return Result.NO_VERDICT;
        }
        Finding again =
                outcome.judgement().findings().stream()
                        .filter(each -> each.check().equals(found.check()))
                        .findFirst()
                        .orElse(null);
        if (again != null && again.verdict() instanceof Verdict.Violated) {
            return isSame(found, again) ? Result.SHOWS : Result.NO_VERDICT;
        }
        boolean isComplete =
                outcome.cut() == null
                        && again != null
                        && again.undecidedReason().isEmpty()
                        && !VersionChange.isUnfinished(outcome.history());
        return isComplete ? Result.DOES_NOT_SHOW : Result.NO_VERDICT;
    }

    /// One bug can give several anomalies, but a crash at another site is another bug.
    private static boolean isSame(Finding found, Finding again) {
        FailureSite site = evidenceOf(found).getFirst().site();
        return site == null
                || evidenceOf(again).stream()
                        .map(Evidence::site)
                        .anyMatch(other ->
                                other != null
                                        && other.error().equals(site.error())
                                        && other.frame().equals(site.frame()));
    }

    private static List<Evidence> evidenceOf(Finding violated) {
        return ((Verdict.Violated) violated.verdict()).evidence();
    }
}
