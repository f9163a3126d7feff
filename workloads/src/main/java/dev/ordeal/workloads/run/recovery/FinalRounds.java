package dev.ordeal.workloads.run.recovery;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.LateWork;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.history.History;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.recording.DraftHistory;
import dev.ordeal.workloads.run.recording.Recorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The end of a run with checks of the user: it reads and waits as its [ReadSchedule] says. The history gets all reads of declared checks,
/// the operations of the end only from the last round, and a note for each wait.
public final class FinalRounds {
    private final Cluster cluster;
    private final Recorder recorder;
    private final DraftHistory draft;
    private final Supplier<CheckReads> reads;
    private final Scenario plan;
    private final List<DeclaredCheck> declared;
    private final List<String> ignored;
    private final Patience patience;

    /// Judges each round, which then includes the operations of the end; null: these run only once.
    private final @Nullable Function<DraftHistory, List<Finding>> programs;

    public FinalRounds(
            Scenario plan,
            Cluster cluster,
            Recorder recorder,
            Supplier<CheckReads> reads,
            @Nullable Function<DraftHistory, List<Finding>> programs) {
        this.plan = plan;
        this.cluster = cluster;
        this.recorder = recorder;
        this.reads = reads;
        this.programs = programs;
        draft = recorder.beginDraft();
        declared = plan.spec().finalChecks().declared();
        ignored = plan.rules().judging().ignoredChecks();
        patience = Patience.of(plan);
    }

    /// Reads and checks, in rounds, until no check waits for late work.
    ///
    /// @param waited the pause since healing
    /// @param last carries out the operations of the end
    public CompletableFuture<Void> run(Duration waited, Supplier<CompletableFuture<Void>> last) {
        ReadSchedule schedule = new ReadSchedule(plan, waited, patience.longest());
        return programs == null
                ? last.get()
                        .thenCompose(done ->
                                runRound(
                                        schedule,
                                        schedule.first(),
                                        () -> CompletableFuture.completedFuture(null)))
                : runRound(schedule, schedule.first(), last);
    }

    private CompletableFuture<Void> runRound(
            ReadSchedule schedule,
            ReadSchedule.Step step,
            Supplier<CompletableFuture<Void>> repeated) {
        draft.hold();
        return repeated.get()
                .thenCompose(done -> read(step.checks()))
                .thenCompose(done -> runNextStep(schedule, repeated));
    }

    private CompletableFuture<Void> read(List<DeclaredCheck> checks) {
        History history = draft.history();
        List<DeclaredCheck.Reads> all =
                checks.stream().map(check -> check.allReads(history)).toList();
        List<DeclaredCheck.Read> required =
                all.stream().flatMap(each -> each.required().stream()).toList();
        List<DeclaredCheck.Read> optional =
                all.stream().flatMap(each -> each.optional().stream()).toList();
        return reads.get().run(required).thenCompose(done -> reads.get().runOnce(optional));
    }

    private CompletableFuture<Void> runNextStep(
            ReadSchedule schedule, Supplier<CompletableFuture<Void>> repeated) {
        ReadSchedule.Step step = schedule.next(this::judgeDraft).orElse(null);
        if (step == null) {
            draft.commit();
            return CompletableFuture.completedFuture(null);
        }
        return step.before()
                .map(wait -> waitFor(wait).thenCompose(later -> runRound(schedule, step, repeated)))
                .orElseGet(() ->
                        read(step.checks()).thenCompose(done -> runNextStep(schedule, repeated)));
    }

    private CompletableFuture<Void> waitFor(ReadSchedule.Wait wait) {
        draft.drop(DraftHistory.Part.WORKLOAD);
        return sleep(cluster, wait.length())
                .thenRun(() -> recorder.add(now -> LateWork.event(now, wait.note())));
    }

    private List<Finding> judgeDraft() {
        History history = draft.history();
        List<Finding> findings = new ArrayList<>();
        declared.forEach(check -> findings.add(check.judge(history, patience.ofDeclared())));
        if (programs != null) {
            findings.addAll(programs.apply(draft));
        }
        findings.removeIf(finding -> ignored.contains(finding.check()));
        return findings;
    }

    public static CompletableFuture<Void> sleep(Cluster cluster, Duration time) {
        cluster.sleepWhenIdle();
        CompletableFuture<Void> over = new CompletableFuture<>();
        var _ = cluster.scheduler().after(time.toNanos(), () -> over.complete(null));
        return over;
    }

    /// Writes what a run that was cut has held back.
    public void close() {
        draft.commit();
    }
}
