package dev.ordeal.workloads.execute;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.nemesis.fault.LateMessage;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.virtual.world.ProgramTimers;
import dev.ordeal.virtual.world.SyscallCounter;
import dev.ordeal.virtual.world.ThreadProfile;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Coverage;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The result of a run that has left no record.
///
/// @param strikes those that struck; in the simulator, with their actual times and nodes
/// @param simulatedNanos the duration of the run on the cluster's clock
/// @param cut why the run did not reach its end; null if it did. The judgement then covers the part that it ran
public record Outcome(
        RunRecord record,
        Judgement judgement,
        List<Strike> strikes,
        Coverage coverage,
        long simulatedNanos,
        Trace trace,
        @Nullable Cut cut) {
    /// No simulated run of usual length is so long, whatever its faults.
    private static final long LONG_NANOS = 200_000_000_000L;

    /// What virtual time observed of the programs.
    ///
    /// @param places the first arrival at each place in the code for which a trigger waited, and [why there was none][Event#NO_PLACES]
    /// @param expected the "sometimes" assertions, and whether each one held
    /// @param usedFiles the paths that the programs started or read
    /// @param notes for the user, on what could not be observed
    /// @param errors as [dev.ordeal.results.report.advice.UncheckedErrors#byStatus] gives them
    /// @param lateMessages those that each [Injection.Late] has hit, by its seed
    public record Trace(
            List<Event> events,
            List<Event> places,
            List<ProgramTimers.Count> timers,
            SyscallCounter.Counts syscalls,
            ThreadProfile.Result threads,
            Map<String, Boolean> expected,
            List<String> usedFiles,
            List<String> notes,
            Map<String, Bound> errors,
            Map<Long, List<LateMessage>> lateMessages) {
        static final Trace NONE =
                new Trace(
                        List.of(),
                        List.of(),
                        List.of(),
                        SyscallCounter.Counts.NONE,
                        ThreadProfile.Result.NONE,
                        Map.of(),
                        List.of(),
                        List.of(),
                        Map.of(),
                        Map.of());
    }

    public record Cut(Cause cause, String reason) {
        static final Cut CANCELLED = new Cut(Cause.CANCELLED, "the run was cancelled");
    }

    public enum Cause {
        /// The run was healthy when it was cancelled.
        CANCELLED,
        /// It exceeded its limit of CPU time.
        OVER_LIMIT,
        /// A node did not start.
        NOT_STARTED,
        /// All nodes started, but the cluster never answered.
        UNANSWERED,
        /// Ordeal or its environment failed.
        FAILED
    }

    /// The outcome of a run that has left nothing to judge.
    public static Outcome empty(Cut cut) {
        return new Outcome(
                new RunRecord(Histories.empty(), List.of(), List.of(), Expectations.none()),
                new Judgement(
                        List.of(
                                new Finding(
                                        "record", new Verdict.Undecided(cut.reason), Map.of()))),
                List.of(),
                new Coverage(),
                0,
                Trace.NONE,
                cut);
    }

    /// The outcome of a recorded run on real nodes.
    public static Outcome ofRecord(
            Scenario plan, RunRecord record, Judgement judgement, Cancellation cancellation) {
        return new Outcome(
                record,
                judgement,
                plan.strikes(),
                Coverage.of(record.history()),
                record.history().endNanos(),
                Trace.NONE,
                cancellation.isCancelled() ? Cut.CANCELLED : null);
    }

    public History history() {
        return record.history();
    }

    public boolean wasCutBy(Cause cause) {
        return cut != null && cut.cause == cause;
    }

    /// The events to add to those of many runs. A run that is a hundred times as long as others has none: it would decide the sum
    /// alone.
    public Coverage inSwarm() {
        return simulatedNanos > LONG_NANOS ? new Coverage() : coverage;
    }

    /// The verdict without the check of assumptions. That check would reject runs that test too little, but in a swarm only
    /// the sum of all runs must test enough.
    public Verdict verdict() {
        Stream<Finding> promises = judgement.findings().stream().filter(Finding::isAboutAPromise);
        return Verdict.worst(promises.map(Finding::verdict).toList());
    }
}
