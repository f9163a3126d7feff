package dev.ordeal.workloads.execute;

import dev.ordeal.applicationchecks.declared.EarlierResult;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.results.record.EncryptedLinks;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.advice.UncheckedErrors;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.OldSystems;
import dev.ordeal.workloads.session.RunInputs;
import dev.ordeal.workloads.session.SystemSecrets;
import dev.ordeal.workloads.session.UserChecks;
import dev.ordeal.workloads.sim.Coverage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs unmodified programs in virtual time, in a pool of [child JVMs][SimulatedJvm].
record VirtualExecutor(Cancellation cancellation) implements Executor {
    /// A finding is explained again, for its report.
    private static final Bounds BOUNDS = Bounds.defaults().withExplainTime(Duration.ofSeconds(1));

    @Override
    public Outcome run(Scenario plan) {
        SystemSecrets.register(plan.spec().system());
        OldSystems.prepare(plan.spec(), note -> {});
        RunSeries series = new RunSeries(plan);
        SyscallCounter.Counts calls = SyscallCounter.Counts.NONE;
        Outcome outcome;
        do {
            outcome = runOnce(series.current(), series.earlier(), calls);
            calls = outcome.trace().syscalls();
        } while (outcome.cut() == null && series.advance(outcome.judgement()));
        return outcome;
    }

    /// @param earlierCalls the system calls of the earlier runs of its series
    private Outcome runOnce(
            Scenario plan, Map<String, EarlierResult> earlier, SyscallCounter.Counts earlierCalls) {
        List<String> options;
        try {
            options =
                    Preparation.run(
                            plan.spec().cluster(),
                            LiveClusters.spec(plan, Path.of("")),
                            cancellation);
        } catch (ClusterException e) {
            if (cancellation.isCancelled()) {
                return Outcome.empty(Outcome.Cut.CANCELLED);
            }
            throw e;
        }
        SimulatedJvm jvm = SimulatedJvm.idleOrNew(options);
        try {
            Outcome.Cut cut = attempt(jvm, plan).orElse(null);
            boolean hasHistory =
                    cut == null
                            || switch (cut.cause()) {
                                case NOT_STARTED, UNANSWERED -> false;
                                case CANCELLED, OVER_LIMIT, FAILED -> jvm.hasBegunLoad();
                            };
            return hasHistory
                    ? judge(jvm.lastTry(), plan, earlier, earlierCalls, cut)
                    : Outcome.empty(Objects.requireNonNull(cut));
        } finally {
            jvm.release();
        }
    }

    @Override
    public JudgedRun record(Session session) {
        return session.recordOrCleanUp(() -> {
            JudgedRun judged =
                    new ExtendedRecording(session, cancellation)
                            .record(() -> new VirtualRecording(session, cancellation).run());
            return new UpgradeControls(session, cancellation).addTo(judged);
        });
    }

    @Override
    public boolean isDeterministic() {
        return true;
    }

    /// @return empty if the run has reached its end
    private Optional<Outcome.Cut> attempt(SimulatedJvm jvm, Scenario plan) {
        CpuLimit limit = CpuLimit.watch(jvm, plan);
        Cancellation.Registration stop = cancellation.onCancel(limit::stopIfHealthy);
        try (limit;
                stop) {
            jvm.attempt(plan);
            limit.countAsHealthy();
            return Optional.empty();
        } catch (ClusterException e) {
            if (jvm.awaitExitIfKilled()) {
                return Optional.of(
                        limit.whyExceeded()
                                .map(why -> new Outcome.Cut(Outcome.Cause.OVER_LIMIT, why))
                                .orElse(Outcome.Cut.CANCELLED));
            }
            return Optional.of(new Outcome.Cut(causeOf(e, jvm), Failure.inOneLine(e)));
        }
    }

    private static Outcome.Cause causeOf(ClusterException failure, SimulatedJvm jvm) {
        if (!jvm.isInStep() || jvm.hasBegunLoad()) {
            jvm.kill(); // The next try must not inherit what is wrong with this JVM.
            return Outcome.Cause.FAILED;
        }
        return Failure.isUnanswered(failure) ? Outcome.Cause.UNANSWERED : Outcome.Cause.NOT_STARTED;
    }

    private Outcome judge(
            RunDirectory directory,
            Scenario plan,
            Map<String, EarlierResult> earlier,
            SyscallCounter.Counts earlierCalls,
            Outcome.@Nullable Cut cut) {
        List<CheckProgram> programs = plan.spec().checkPrograms();
        // A user's check may take the missing final reads of a cut history for a loss.
        Scenario judged =
                cut == null
                        ? plan
                        : plan.ignoring(programs.stream().map(CheckProgram::name).toList());
        directory.write(
                RecordFacts.of(
                                judged,
                                judged.spec().time(),
                                0,
                                OffsetDateTime.now(ZoneId.systemDefault()),
                                "",
                                List.of(),
                                List.of())
                        .inSearch());
        UserChecks.write(directory, plan, earlier);
        CleanStartRun.discardEarlier(directory);
        RecordDigests.write(directory);
        RunRecord record = JudgedRun.record(directory);
        Judgement judgement = new Judge().judge(record, BOUNDS);
        CleanStartRun cleanStart = new CleanStartRun(plan, directory, cancellation);
        if (cleanStart.isNeededBy(judgement)) {
            cleanStart.addToRecord();
            judgement = new Judge().judge(record, BOUNDS);
        }
        // A search has new tokens in each try, and quotes only the tries that fail.
        if (!judgement.violated().isEmpty() || cut != null) {
            RecordedSecrets.register(directory.nodes());
        }
        History history = record.history();
        // The assumptions of a try need not hold, so each valid finding gets them.
        List<Bound> bounds = RecordFacts.listContainerBounds(plan.spec(), directory);
        judgement =
                new Judgement(
                        judgement.findings().stream()
                                .map(finding -> finding.withBounds(bounds))
                                .toList());

        Set<Integer> struck =
                history.nemesis(NemesisEvent.FaultInjected.class)
                        .map(event -> event.fault().id())
                        .collect(Collectors.toSet());
        List<Strike> strikes =
                plan.strikes().stream()
                        .filter(strike -> strike.trigger() == null || struck.contains(strike.id()))
                        .toList();
        Outcome.Trace trace =
                cut == null
                        ? new Outcome.Trace(
                                EventFile.read(directory.path().resolve(EventFile.NAME)),
                                EventFile.read(directory.path().resolve(EventFile.PLACES)),
                                TimerFile.read(directory.path()),
                                earlierCalls.plus(SyscallFile.read(directory.path())),
                                ThreadProfileFile.read(directory.path()),
                                directory.expected(),
                                RunInputs.takeUsedFiles(directory),
                                EncryptedLinks.notes(directory),
                                UncheckedErrors.of(directory, history).byStatus(),
                                LateMessageFile.read(directory.path()))
                        : Outcome.Trace.NONE;
        return new Outcome(
                record, judgement, strikes, Coverage.of(history), history.endNanos(), trace, cut);
    }
}
