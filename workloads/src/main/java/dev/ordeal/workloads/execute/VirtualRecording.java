package dev.ordeal.workloads.execute;

import dev.ordeal.applicationchecks.declared.LateWork;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.virtual.ChangedFiles;
import dev.ordeal.nemesis.virtual.ContainerNotes;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.RunInputs;
import dev.ordeal.workloads.session.SetupRecorder;
import dev.ordeal.workloads.session.UserChecks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Records one run in virtual time, and confirms a violation by repeating the run in a new process. A run that is itself such a
/// [repetition][SessionOptions#repeating] needs no other.
final class VirtualRecording {
    private static final String NOT_REPEATED =
            "this violation was not yet repeated in a new process. To confirm it: ";

    private final Session session;
    private final SessionOptions.Purpose purpose;
    private final SessionOptions.@Nullable DebuggerStop debugger;
    private final RunDirectory directory;
    private final Cancellation cancellation;

    /// The note on why the plan has a longer pause than at first, if it has.
    private List<String> lateWork = List.of();

    /// A cluster like the one in the simulated process. It tells which faults are possible, and how the nodes start.
    private @Nullable Cluster neverStarted;

    /// The new process of a repetition; null for other runs.
    private @Nullable SimulatedJvm ownJvm;

    VirtualRecording(Session session, Cancellation cancellation) {
        this.session = session;
        this.purpose = session.options().purpose();
        this.debugger = session.options().setup().debugger();
        this.directory = session.directory();
        this.cancellation = cancellation;
    }

    JudgedRun run() {
        if (session.plan().spec().cluster() != ClusterKind.ONE_JVM) {
            LinuxCluster.requireMachine(); // Before there is a record: no seed is to blame.
        }
        session.writeFacts(0);
        try (Cluster cluster = session.createCluster(new EventLoop())) {
            neverStarted = cluster;
            session.adaptAndStorePlan(cluster, 0);
            return runSeries();
        }
    }

    private JudgedRun runSeries() {
        RunSeries series = new RunSeries(session.plan());
        session.replan(series.current());
        if (!purpose.isTentative()) {
            directory.publish();
        }
        try {
            return toEndOf(
                    series, runIn(debugger == null ? nextJvm() : startDebuggedJvm(debugger)));
        } finally {
            if (ownJvm != null && ownJvm.reclaim()) {
                ownJvm.close();
            }
        }
    }

    private SimulatedJvm startDebuggedJvm(SessionOptions.DebuggerStop stop) {
        String invitation =
                String.format(
                        Locale.ROOT,
                        "at %.3f s, all threads are suspended: attach a debugger to localhost:%s",
                        stop.atNanos() / 1e9,
                        stop.port());
        return SimulatedJvm.start(
                options(),
                new SimulatedJvm.Debugging(
                        stop.port(), stop.atNanos(), () -> session.note(invitation)));
    }

    private SimulatedJvm nextJvm() {
        if (purpose.hasSameViolation() == null) {
            return SimulatedJvm.idleOrNew(options());
        }
        if (ownJvm == null || !ownJvm.reclaim()) {
            ownJvm = SimulatedJvm.start(options());
        }
        return ownJvm;
    }

    /// The record is that of the last run of the series.
    private JudgedRun toEndOf(RunSeries series, @Nullable RepeatedRun run) {
        JudgedRun judged = judge();
        Scenario plan = session.plan();
        if (run == null || cancellation.isCancelled() || !series.advance(judged.judgement())) {
            return confirmed(run, judged);
        }
        Scenario longer = series.current();
        Optional<String> missing = LateWork.pending(judged.judgement().findings());
        if (missing.isPresent()) {
            session.note(
                    "seed %s: the missing work may only be late, running again with a longer wait: %s"
                            .formatted(plan.spec().seed(), missing.get()));
            lateWork =
                    List.of(
                            LateWork.note(
                                    longer.rules().waits().settle(),
                                    Patience.settle(plan.spec(), plan.rules()),
                                    missing.get()));
        }
        session.replan(longer);
        UserChecks.write(directory, longer, series.earlier());
        return toEndOf(series, runIn(nextJvm()));
    }

    /// @return null if the run was cancelled or exceeded its limit, so that its record is cut
    private @Nullable RepeatedRun runIn(SimulatedJvm jvm) {
        Scenario plan = session.plan();
        boolean isNew = jvm.isNew();
        if (debugger == null) {
            jvm.reportTo(session::showProgress);
        }
        CpuWatch limit = watchCpu(jvm, plan);
        Cancellation.Registration stop = cancellation.onCancel(jvm::kill);
        SimulatedJvm.Result result;
        try (limit;
                stop) {
            session.keepTrace(null);
            result =
                    purpose.isTentative()
                            ? jvm.runWithTrace(plan, directory)
                            : jvm.run(plan, directory, null);
        } catch (ClusterException e) {
            if (jvm.awaitExitIfKilled()) {
                Optional<String> why = Optional.ofNullable(limit).flatMap(CpuWatch::whyExceeded);
                if (!jvm.cut(directory)) {
                    throw new ClusterException(
                            why.orElse("interrupted before the first node had started"), e);
                }
                why.ifPresent(session::note);
                writeNotes(why.stream().toList());
                return null;
            }
            jvm.close();
            if (isNew) {
                // Without a verdict, nothing else shows these notes, and one may name the cause.
                new ContainerNotes(directory.nodes())
                        .sentences()
                        .forEach(sentence -> session.note("note: " + Printable.line(sentence)));
                throw e;
            }
            return runIn(SimulatedJvm.start(options()));
        }
        if (purpose.isTentative()) {
            Path files = jvm.lastTry().path();
            session.keepTrace(
                    new Outcome.Trace(
                            EventFile.read(files.resolve(EventFile.NAME)),
                            EventFile.read(files.resolve(EventFile.PLACES)),
                            TimerFile.read(files),
                            SyscallFile.read(files),
                            ThreadProfileFile.read(files),
                            Map.of(),
                            List.of(),
                            List.of(),
                            Map.of(),
                            Map.of()));
        }
        jvm.release();
        RunInputs.write(directory, plan);
        writeNotes(List.of());
        return new RepeatedRun(plan, result, isNew);
    }

    /// Limits the CPU time of a run. In a single run only the starts have a limit, because its user sees the progress of the rest.
    private @Nullable CpuWatch watchCpu(SimulatedJvm jvm, Scenario plan) {
        if (purpose.isOfSearch()) {
            return CpuLimit.watch(jvm, plan);
        }
        return debugger == null ? StartLimit.watch(jvm, plan) : null;
    }

    /// A violation counts only if the same seed gives it again: otherwise something decided that no seed does. Until then its record
    /// says so, however this process ends.
    private JudgedRun confirmed(@Nullable RepeatedRun run, JudgedRun judged) {
        if (judged.judgement().violated().isEmpty()) {
            return judged;
        }
        if (run != null
                && purpose.hasSameViolation() != null
                && purpose.hasSameViolation().test(judged.judgement())) {
            return withDiskNotes(judged);
        }
        JudgedRun unrepeated =
                noted(judged, List.of(NOT_REPEATED + Program.command("replay", directory.plan())));
        if (run == null || cancellation.isCancelled()) {
            return unrepeated;
        }
        session.note(
                "seed %s: found, repeating it: %s"
                        .formatted(
                                session.plan().spec().seed(),
                                Printable.line(judged.judgement().verdict().sentence())));

        Optional<String> difference;
        try {
            difference = run.difference(directory, this::newJvm);
        } catch (ClusterException e) {
            if (cancellation.isCancelled()) {
                return unrepeated;
            }
            throw e;
        }
        if (difference.isEmpty()) {
            return withDiskNotes(judged);
        }

        writeNotes(List.of());
        if (!run.isInNewJvm() && !cancellation.isCancelled()) {
            // Earlier runs in the JVM decided, which no seed repeats: a run in a new one may.
            RepeatedRun second = runIn(SimulatedJvm.start(options()));
            JudgedRun again = judge();
            if (!again.judgement().violated().isEmpty()) {
                return confirmed(second, again);
            }
        }
        RepeatedRun.setAside(directory, difference.get());
        return new SessionJudge(session, cancellation).judge();
    }

    private JudgedRun withDiskNotes(JudgedRun judged) {
        Executor variants = new VirtualExecutor(cancellation);
        return noted(
                judged,
                DiskNotes.ofViolation(
                        session.plan(),
                        directory,
                        variant -> variants.run(variant).judgement().verdict()));
    }

    private JudgedRun judge() {
        CleanStartRun.discardEarlier(directory);
        SetupRecorder.write(
                directory, session.plan(), Objects.requireNonNull(neverStarted).describeSetup());
        RecordDigests.write(directory);
        return new SessionJudge(session, cancellation).judge();
    }

    private JudgedRun noted(JudgedRun judged, List<String> sentences) {
        writeNotes(sentences);
        RecordDigests.write(directory);
        return judged.reportedAgain(directory);
    }

    /// Gives the record its usual notes, and these.
    private void writeNotes(List<String> more) {
        List<String> sentences = new ArrayList<>();
        DiskNotes.kind(session.plan()).ifPresent(sentences::add);
        int valueBytes = session.plan().rules().settings().valueBytes();
        if (valueBytes > 0) {
            sentences.add(
                    "the nodes got each value padded to %1$s bytes (--value-size %1$s)"
                            .formatted(valueBytes));
        }
        ChangedFiles.sentence(directory.nodes()).ifPresent(sentences::add);
        sentences.addAll(new ContainerNotes(directory.nodes()).sentences());
        sentences.addAll(lateWork);
        sentences.addAll(more);
        session.writeFacts(0, sentences);
    }

    private SimulatedJvm newJvm() {
        SimulatedJvm jvm = SimulatedJvm.start(options());
        jvm.reportTo(line -> session.showProgress("again " + line));
        cancellation.onCancel(jvm::kill);
        return jvm;
    }

    private List<String> options() {
        return Preparation.run(
                session.plan().spec().cluster(), session.clusterSpec(), cancellation);
    }
}
