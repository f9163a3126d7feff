package dev.ordeal.workloads.session;

import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.results.record.RecordDigests;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Coverage;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.sim.Trials;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;

/// Carries out runs in virtual time for the shrinker. Each violation is looked for once more in a new JVM.
public final class JvmTrials implements Trials {
    private final List<String> options;

    /// @param scenario whose system all trials have
    public JvmTrials(Scenario scenario) {
        options =
                LiveClusters.options(
                        scenario.spec().cluster(), LiveClusters.spec(scenario, Path.of("")));
    }

    @Override
    public Simulation.Outcome run(Scenario scenario, List<String> checks) {
        SimulatedJvm jvm = SimulatedJvm.idleOrNew(options);
        boolean isNew = jvm.isNew();
        Simulation.Outcome outcome = run(jvm, scenario, checks, NodeOptions.USUAL);
        jvm.release();
        if (isNew || outcome.judgement().violated().isEmpty()) {
            return outcome;
        }
        try (SimulatedJvm fresh = SimulatedJvm.start(options)) {
            return run(fresh, scenario, checks, NodeOptions.USUAL);
        }
    }

    /// Carries out a run and judges it. No record stays.
    static Simulation.Outcome run(
            SimulatedJvm jvm, Scenario scenario, List<String> checks, NodeOptions options) {
        try {
            long nanos = jvm.attempt(scenario, options).nanos();
            RunDirectory directory = jvm.lastTry();
            OffsetDateTime now = OffsetDateTime.now(ZoneId.systemDefault());
            directory.write(Session.facts(scenario.spec(), checks, 0, now, "", List.of()));
            CheckPrograms.write(directory, scenario.spec().checkPrograms());

            RecordDigests.write(directory);
            RunRecord record = JudgedRun.record(directory);
            Judgement judgement = new Judge().judge(record, Bounds.defaults());
            Coverage coverage = Coverage.of(record.history());
            List<Strike> strikes = scenario.plan().strikes();
            return new Simulation.Outcome(record, judgement, strikes, coverage, nanos);
        } catch (RuntimeException e) {
            jvm.close();
            throw e;
        }
    }
}
