package dev.ordeal.workloads.run;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.declared.DeclaredCheck;
import dev.ordeal.checker.declared.LateWork;
import dev.ordeal.checker.history.History;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The end of a run with checks of the user: it reads, and reads again later while the checks miss nothing but work, or if the plan says
/// so. The history gets all reads of declared checks, the operations of the end only from the last round, and a note for each wait.
final class FinalRounds {
    private final Cluster cluster;
    private final Recorder recorder;
    private final DraftHistory draft;
    private final Supplier<CheckReads> reads;
    private final List<DeclaredCheck> declared;
    private final List<String> ignored;
    private final Patience patience;
    private final Duration plannedWait;
    private final boolean hasLegacyReads;

    /// Judges each round, which then includes the operations of the end; null: these run only once.
    private final @Nullable Function<DraftHistory, List<Finding>> programs;

    FinalRounds(
            Scenario plan,
            Cluster cluster,
            Recorder recorder,
            Supplier<CheckReads> reads,
            @Nullable Function<DraftHistory, List<Finding>> programs) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.reads = reads;
        this.programs = programs;
        draft = recorder.beginDraft();
        declared = plan.spec().finalChecks().declared();
        ignored = plan.rules().ignoredChecks();
        patience = Patience.of(plan);
        plannedWait = Patience.plannedWait(plan.spec(), plan.rules());
        hasLegacyReads = plan.rules().hasLegacyReads();
    }

    /// @param waited the pause since healing
    /// @param last carries out the operations of the end
    CompletableFuture<Void> run(Duration waited, Supplier<CompletableFuture<Void>> last) {
        return programs == null
                ? last.get()
                        .thenCompose(done ->
                                round(waited, () -> CompletableFuture.completedFuture(null)))
                : round(waited, last);
    }

    private CompletableFuture<Void> round(
            Duration waited, Supplier<CompletableFuture<Void>> repeated) {
        draft.hold();
        return repeated.get()
                .thenCompose(done -> read())
                .thenCompose(done -> waitIfLate(waited, repeated));
    }

    private CompletableFuture<Void> read() {
        History history = draft.history();
        List<DeclaredCheck.Read> required =
                declared.stream().flatMap(check -> check.reads(history).stream()).toList();
        List<DeclaredCheck.Read> optional =
                declared.stream()
                        .filter(check -> !hasLegacyReads)
                        .flatMap(check -> check.optionalReads(history).stream())
                        .toList();
        return reads.get().run(required).thenCompose(done -> reads.get().runOnce(optional));
    }

    private CompletableFuture<Void> waitIfLate(
            Duration waited, Supplier<CompletableFuture<Void>> repeated) {
        Duration next = patience.readAfter(waited).orElse(null);
        List<Finding> findings = next == null ? List.of() : findings();
        Optional<String> missing = LateWork.pending(findings);
        if (next != null && missing.isPresent()) {
            return roundAfter(waited, next, LateWork.note(next, waited, missing.get()), repeated);
        }
        if (waited.compareTo(plannedWait) < 0 && new Judgement(findings).violated().isEmpty()) {
            return roundAfter(waited, plannedWait, LateWork.noteOfLateRead(plannedWait), repeated);
        }
        draft.commit();
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> roundAfter(
            Duration waited,
            Duration next,
            String note,
            Supplier<CompletableFuture<Void>> repeated) {
        draft.drop(
                !hasLegacyReads
                        ? Set.of(DraftHistory.Part.WORKLOAD)
                        : Set.of(DraftHistory.Part.WORKLOAD, DraftHistory.Part.CHECK_READ));
        return sleep(cluster, next.minus(waited))
                .thenCompose(later -> {
                    recorder.add(now -> LateWork.event(now, note));
                    return round(next, repeated);
                });
    }

    private List<Finding> findings() {
        History history = draft.history();
        List<Finding> findings = new ArrayList<>();
        declared.forEach(check -> findings.add(check.judge(history, patience.ofDeclared())));
        if (programs != null) {
            findings.addAll(programs.apply(draft));
        }
        findings.removeIf(finding -> ignored.contains(finding.check()));
        return findings;
    }

    static CompletableFuture<Void> sleep(Cluster cluster, Duration time) {
        cluster.sleepWhenIdle();
        CompletableFuture<Void> over = new CompletableFuture<>();
        var unused = cluster.scheduler().after(time.toNanos(), () -> over.complete(null));
        return over;
    }

    /// Writes what a run that was cut has held back.
    void close() {
        draft.commit();
    }
}
