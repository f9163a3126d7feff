package dev.ordeal.workloads.run.recording;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.RecordState;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Judges the history so far, whenever it is half as long again, until it finds a violation. That costs at most three times as much as
/// judging the whole history once. The violation only ends the load; the verdict is that of the complete record.
public final class ViolationWatch {
    private static final int FIRST_EVENTS = 100;

    /// For each event, and for a short history. A search that needs more is left to the end of the run.
    private static final long STEPS_OF_AN_EVENT = 100;

    private static final long LEAST_STEPS = 1_000_000;

    private final List<String> checks;
    private final Executor judges;
    private final Consumer<Seen> atViolation;
    private final EventList events = new EventList();
    private int next = FIRST_EVENTS;
    private volatile boolean busy;

    /// A violation that the history so far shows.
    ///
    /// @param operation the last one in the evidence, or in the history if the evidence has none
    public record Seen(int operation, String sentence) {}

    /// Creates a watch for the checks of this plan, which calls `atViolation` on the scheduler's thread. In real time it judges on another
    /// thread. In simulated time it does not, because the moment of the violation must not depend on the speed of the machine.
    public static ViolationWatch of(
            Scenario scenario, Scheduler scheduler, Consumer<Seen> atViolation) {
        Executor thread =
                task ->
                        RunThreads.of(scheduler, Thread.ofPlatform().daemon().name("judge"))
                                .newThread(task)
                                .start();
        return new ViolationWatch(
                scenario.checks(),
                scenario.spec().cluster().isRealTime() ? thread : Runnable::run,
                seen -> scheduler.after(0, () -> atViolation.accept(seen)));
    }

    ViolationWatch(List<String> checks, Executor judges, Consumer<Seen> atViolation) {
        this.checks = checks;
        this.judges = judges;
        this.atViolation = atViolation;
    }

    void add(Consumer<HistoryLog> event) {
        events.add(event);
        if (events.size() >= next && !busy) {
            next = events.size() + events.size() / 2;
            busy = true;
            EventList soFar = events.copy();
            judges.execute(() -> judge(soFar));
        }
    }

    private void judge(EventList soFar) {
        HistoryInMemory log = new HistoryInMemory();
        soFar.writeTo(log);
        History history = log.history();
        RecordState state = new RecordState(true, List.of(), List.of(), List.of());
        RunRecord record = new RunRecord(history, List.of(), checks, Expectations.none(), state);
        long steps = LEAST_STEPS + STEPS_OF_AN_EVENT * soFar.size();
        Bounds bounds = Bounds.defaults().withSteps(steps).withExplainTime(Duration.ZERO);
        List<Finding> violated = new Judge().judge(record, bounds).violated();
        if (violated.isEmpty()) {
            busy = false;
        } else if (violated.getFirst().verdict()
                instanceof Verdict.Violated(String sentence, List<Evidence> evidence)) {
            int operation =
                    evidence.stream()
                            .flatMap(piece -> piece.operations().stream())
                            .max(Integer::compare)
                            .orElse(history.size() - 1);
            atViolation.accept(new Seen(operation, sentence));
        }
    }
}
