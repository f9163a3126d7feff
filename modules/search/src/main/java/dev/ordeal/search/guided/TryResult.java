package dev.ordeal.search.guided;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.results.site.SearchPage;
import dev.ordeal.search.Try;
import dev.ordeal.search.planning.HarmlessCause;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.strategy.PreemptedThreads;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.EvidenceTime;
import dev.ordeal.search.triage.Suspects;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.ChecksTurnedOff;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a worker sends back for a try of the guided search.
///
/// @param bugs of the unshrunk plan; empty unless it is violated
/// @param verdict its judgement as JSON, which unlike the object can be sent between machines; empty unless it is violated
/// @param cuts for each bug, what of the plan came after its evidence
/// @param maskingChecks the violated checks, if a check of the user got no verdict beside them. A violated run does not wait for late work
/// @param bounds without those that the search accounts for by itself
/// @param advice by its topic: notes that the user should read during the search, and only once
/// @param excused quotes of the evidence that was excused
/// @param refusal the error that [would rule out its size][SizeRefusal], if it is the trial of one; null: there is none
/// @param cut why the run did not reach its end; null if it did
/// @param usedFiles the paths that its programs started or read
/// @param notes for the user, on what could not be observed
record TryResult(
        Observation observation,
        List<BugId> bugs,
        String verdict,
        Map<BugId, Suspects> suspects,
        Map<BugId, EvidenceTime.Cut> cuts,
        List<String> maskingChecks,
        List<Bound> bounds,
        Map<String, String> advice,
        List<String> excused,
        @Nullable String refusal,
        Outcome.@Nullable Cause cut,
        List<String> usedFiles,
        List<String> notes,
        SearchPage.Tested tested,
        SyscallCounter.Counts syscalls)
        implements Serializable {
    /// Runs a try. The patches of a survey of places slow a program down, and one that reads its own code can notice them. So a violation
    /// or a failure of such a try counts only if it repeats without them. Otherwise the search learns no places, and preempts nothing.
    static TryResult of(Scenario plan, Executor executor) {
        Try done = Try.of(plan, executor);
        boolean hasFailed =
                done.result() == ExitCode.VIOLATED
                        || done.outcome().wasCutBy(Outcome.Cause.OVER_LIMIT)
                        || done.outcome().wasCutBy(Outcome.Cause.FAILED);
        return of(
                plan,
                PreemptedThreads.disarmSurvey(plan)
                        .filter(unpatched -> hasFailed)
                        .map(unpatched -> Try.of(unpatched, executor))
                        .filter(control ->
                                control.result() != ExitCode.VIOLATED
                                        && control.outcome().cut() == null)
                        .orElse(done));
    }

    static TryResult of(Scenario plan, Try done) {
        Outcome outcome = done.outcome();
        Observation seen = Observation.of(done);
        List<BugId> bugs = BugId.allIn(plan, outcome.judgement());
        return new TryResult(
                outcome.wasCutBy(Outcome.Cause.UNANSWERED) && bugs.isEmpty() && mayBeTooSlow(plan)
                        ? seen.excused(HarmlessCause.TOO_SLOW)
                        : seen,
                bugs,
                bugs.isEmpty() ? "" : VerdictJson.format(outcome.judgement()),
                bugs.stream()
                        .collect(
                                Collectors.toMap(
                                        bug -> bug,
                                        bug ->
                                                Suspects.of(
                                                        new Violation(
                                                                bug, plan, outcome.judgement()),
                                                        outcome.history()),
                                        (first, same) -> first)),
                findCuts(bugs, plan, outcome),
                maskingChecks(plan, outcome),
                listBounds(plan, outcome),
                collectAdvice(outcome),
                ExcuseQuotes.list(outcome.history(), outcome.judgement()),
                SizeRefusal.findIn(done).orElse(null),
                outcome.cut() == null ? null : outcome.cut().cause(),
                outcome.trace().usedFiles(),
                outcome.trace().notes(),
                SearchPageWriter.testedBy(outcome),
                outcome.trace().syscalls());
    }

    private static Map<BugId, EvidenceTime.Cut> findCuts(
            List<BugId> bugs, Scenario plan, Outcome outcome) {
        Map<BugId, EvidenceTime.Cut> cuts = new HashMap<>();
        for (BugId bug : bugs) {
            cuts.put(
                    bug,
                    EvidenceTime.findCut(
                            new Violation(bug, plan, outcome.judgement()), outcome.history()));
        }
        return cuts;
    }

    /// Other tries may compare the pairs that this one could not, and the probed one tests the mistakes. Many preemptions wait
    /// for places that run seldom.
    private static List<Bound> listBounds(Scenario plan, Outcome outcome) {
        Stream<Bound> ofChecks =
                outcome.judgement().findings().stream()
                        .filter(finding -> !plan.isSerialCheck(finding.check()))
                        .flatMap(finding -> finding.bounds().stream())
                        .filter(bound ->
                                bound.kind() != Bound.Kind.UNTESTED_MISTAKE
                                        || plan.rules().probes().sendsProbes())
                        .filter(bound ->
                                bound.kind() != Bound.Kind.FEWER_STRIKES
                                        || !plan.plan().needs(Control.PREEMPT));
        return Stream.of(
                        ChecksTurnedOff.find(plan).stream(),
                        ofChecks,
                        outcome.trace().errors().values().stream())
                .flatMap(bounds -> bounds)
                .toList();
    }

    private static Map<String, String> collectAdvice(Outcome outcome) {
        Map<String, String> advice = new TreeMap<>();
        outcome.trace().errors().forEach((status, bound) -> advice.put(status, bound.sentence()));
        OperationProgress.findSlowRecovery(outcome.record())
                .ifPresent(note -> advice.put(OperationProgress.NAME, note));
        return advice;
    }

    private static List<String> maskingChecks(Scenario plan, Outcome outcome) {
        boolean isIncomplete =
                outcome.cut() == null
                        && Try.unanswered(plan, outcome.judgement())
                                .anyMatch(
                                        finding -> plan.roleOf(finding.check()) == CheckRole.USER);
        return isIncomplete
                ? outcome.judgement().violated().stream().map(Finding::check).toList()
                : List.of();
    }

    List<String> evaluatedChecks() {
        return tested.checks().entrySet().stream()
                .filter(check -> check.getValue().tries() > 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /// The same try, in which the refusal only rules out the size that it has tried.
    TryResult rulingOutItsDataSize() {
        return new TryResult(
                observation.excused(HarmlessCause.DATA_SIZE_REJECTED).with(Map.of()),
                List.of(),
                "",
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                Map.of(),
                excused,
                refusal,
                cut,
                usedFiles,
                notes,
                tested,
                syscalls);
    }

    /// Whether the system did not start, and no violation is the reason. A segmentation fault at the start is one.
    boolean refusedToStart() {
        return (cut == Outcome.Cause.NOT_STARTED || cut == Outcome.Cause.UNANSWERED)
                && bugs.isEmpty();
    }

    /// Whether it starts with drawn speeds or settings, and no fault can have kept it from starting.
    private static boolean mayBeTooSlow(Scenario plan) {
        return plan.timing() != null
                && !plan.timing().equals(plan.timing().withCalmSpeeds())
                && (!plan.timing().startsFast() || !plan.spec().options().isEmpty())
                && plan.plan().strikes().stream()
                        .map(Strike::trigger)
                        .noneMatch(trigger -> trigger != null && trigger.inStart());
    }
}
