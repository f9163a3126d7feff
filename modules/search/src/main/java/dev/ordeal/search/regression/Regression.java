package dev.ordeal.search.regression;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.applicationchecks.serial.Exposure;
import dev.ordeal.applicationchecks.serial.SerialHistory;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.events.VersionChange;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.search.Try;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.search.triage.migration.ExpectedLogLine;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.StoredFindings;
import dev.ordeal.workloads.session.UserChecks;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A finding that is kept to be tested again.
///
/// @param expected null for a bare plan, in which any violation counts as the expected one
/// @param faults the kinds of fault that were injected in its run; a retest that cannot inject them proves nothing
/// @param exposure of a finding of the serial check; null for others, and if it was not recorded
public record Regression(
        Scenario plan,
        @Nullable BugId expected,
        Roles roles,
        List<String> faults,
        @Nullable Exposure exposure) {
    public Regression {
        faults = List.copyOf(faults);
        if (expected != null) {
            plan = ExpectedLogLine.addTo(plan, expected.symptom());
        }
    }

    /// A finding of which there is no record.
    public static Regression of(Scenario plan, @Nullable BugId expected) {
        return new Regression(plan, expected, Roles.UNKNOWN, List.of(), null);
    }

    /// Judges the record of a run of this plan. It expects nothing if the run is not violated.
    public static Regression ofRun(Scenario plan, RunDirectory run) {
        RunRecord record = JudgedRun.record(run);
        // Only the record is certain to name the checks that judged the run.
        Scenario judged =
                plan.ignoring(
                        plan.checks().stream()
                                .filter(check -> !record.checks().contains(check))
                                .toList());
        Judgement judgement = StoredFindings.judge(run, record);
        BugId bug = findReportedBug(judged, judgement, TriageNotes.read(run)).orElse(null);
        return new Regression(
                judged,
                bug,
                Roles.in(record.history(), plan.spec().services()),
                faultsIn(record.history()),
                bug == null
                        ? null
                        : exposureOf(new Violation(bug, judged, judgement), run, record.history())
                                .orElse(null));
    }

    /// Finds the bug with which the report of a run begins: the one that triage has named, or else that of the verdict.
    static Optional<BugId> findReportedBug(Scenario plan, Judgement judgement, TriageNotes notes) {
        String triagedCheck = notes.check();
        Judgement reported =
                triagedCheck == null ? judgement : judgement.startingWith(triagedCheck);
        return BugId.allIn(plan, judgement).stream()
                .flatMap(each -> Stream.of(each, each.notShrunk()))
                .filter(each -> each.id().equals(notes.bugId()))
                .findFirst()
                .or(() -> BugId.ofHeadline(plan, reported));
    }

    private static Optional<Exposure> exposureOf(
            Violation found, RunDirectory run, History history) {
        return UserChecks.serialCheckOf(run)
                .map(check -> new SerialHistory(check, history))
                .flatMap(serial -> found.anomaly().map(Anomaly::field).flatMap(serial::exposureOf));
    }

    static List<String> faultsIn(History history) {
        return history.nemesis(FaultInjected.class)
                .map(event -> event.fault().kind())
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns the [Exposure] of a finding of the check `serial`, or a guess from its symptom if none was recorded. Empty for a finding of
    /// any other check.
    Optional<Exposure> findSerialExposure() {
        return Optional.ofNullable(expected)
                .filter(bug -> plan.isSerialCheck(bug.check()))
                .map(bug ->
                        Objects.requireNonNullElse(exposure, Exposure.ofSymptom(bug.symptom())));
    }

    /// Lists the kinds of fault that a retest must inject. It leaves out `hold` and `starve` for a finding of the check `serial`, because a
    /// fix may remove the call that they delayed. [SerialTries] checks that the fixed program's calls were delayed.
    List<String> listNeededFaults() {
        Set<String> delays = Set.of(CallFault.HOLD.kind(), CallFault.STARVE.kind());
        return findSerialExposure().isEmpty()
                ? faults
                : faults.stream().filter(kind -> !delays.contains(kind)).toList();
    }

    /// The expected bug, if a run shows it.
    public Optional<BugId> expectedIn(Judgement judgement) {
        if (expected == null) {
            return BugId.first(plan, judgement);
        }
        return expected.findIn(judgement);
    }

    /// Whether a try has tested the check that found the bug, or all checks if none is expected.
    boolean isTestedBy(Try run) {
        if (VersionChange.isUnfinished(run.outcome().history())) {
            return false;
        }
        return expected == null
                ? run.outcome().cut() == null
                        && !(run.outcome().verdict() instanceof Verdict.Undecided)
                : run.hasTested(expected.check());
    }

    public Regression expecting(BugId bug) {
        return new Regression(plan, bug, roles, faults, exposure);
    }

    public Regression with(Scenario other) {
        return new Regression(other, expected, roles, faults, exposure);
    }
}
