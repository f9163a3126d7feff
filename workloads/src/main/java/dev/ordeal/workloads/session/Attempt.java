package dev.ordeal.workloads.session;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Coverage;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// A run in virtual time that was judged where it ran, and has left no record.
///
/// @param expected what the programs and their description expect to happen sometimes, and whether it did
public record Attempt(
        Simulation.Outcome outcome, List<Event> events, Map<String, Boolean> expected) {
    /// A finding is explained again, for its report.
    private static final Bounds BOUNDS = Bounds.defaults().withExplainTime(Duration.ofSeconds(1));

    private static final Map<SimulatedJvm, Thread> BUSY = new HashMap<>();

    /// Carries out a scenario in a JVM that may have carried out others. So a violation has yet to be repeated in a new one.
    ///
    /// @throws RuntimeException if the run failed
    public static Attempt of(Scenario scenario) {
        SimulatedJvm jvm = SimulatedJvm.idleOrNew(LiveClusters.options(scenario));
        synchronized (BUSY) {
            BUSY.put(jvm, Thread.currentThread());
        }
        try {
            return in(jvm, scenario);
        } finally {
            synchronized (BUSY) {
                BUSY.remove(jvm);
            }
            jvm.release();
        }
    }

    /// Lets the attempts of this process that are under way fail at once.
    public static void abortAll() {
        synchronized (BUSY) {
            BUSY.forEach((jvm, judge) -> {
                jvm.kill();
                judge.interrupt();
            });
        }
    }

    static Attempt in(SimulatedJvm jvm, Scenario scenario) {
        long nanos = jvm.attempt(scenario).nanos();
        RunDirectory directory = jvm.lastTry();
        OffsetDateTime now = OffsetDateTime.now(ZoneId.systemDefault());
        directory.write(Session.facts(scenario, 0, now, "", List.of()).inSearch());
        CheckPrograms.write(directory, scenario.spec().checkPrograms());
        RecordDigests.write(directory);
        RunRecord record = JudgedRun.record(directory);
        Judgement judgement = new Judge().judge(record, BOUNDS);
        Set<Integer> struck =
                record.history()
                        .nemesis(FaultInjected.class)
                        .map(event -> event.fault().id())
                        .collect(Collectors.toSet());
        List<Strike> strikes =
                scenario.plan().strikes().stream()
                        .filter(strike -> strike.trigger() == null || struck.contains(strike.id()))
                        .toList();
        return new Attempt(
                new Simulation.Outcome(
                        record, judgement, strikes, Coverage.of(record.history()), nanos),
                EventFile.read(directory.path().resolve(EventFile.NAME)),
                directory.expected());
    }

    public History history() {
        return outcome.record().history();
    }
}
