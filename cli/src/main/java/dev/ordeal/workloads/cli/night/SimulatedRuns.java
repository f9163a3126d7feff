package dev.ordeal.workloads.cli.night;

import dev.ordeal.checker.FaultCounts;
import dev.ordeal.checker.Verdict;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.workloads.campaign.SimulatedRun;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.cli.run.Plans;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.sim.Violation;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Carries out campaigns in the simulator, and shrinks the runs that are violated.
final class SimulatedRuns {
    /// The number of runs that are shrunk in a night for one broken rule, besides those that look new.
    private static final int MAX_SHRUNK = 3;

    private static final int MIN_SHRINKING_SECONDS = 10;
    private static final int MAX_SHRINKING_SECONDS = 60;

    /// The number of seeds of each workload whose work is compared with that of another revision.
    private static final int COMPARED = 300;

    private final Violations violations;
    private final Path results;
    private final Map<String, Integer> runsByViolation = new HashMap<>();

    SimulatedRuns(Violations violations, Path results) {
        this.violations = violations;
        this.results = results;
    }

    /// Simulates the smallest plans of remembered violations, then seeds.
    void search(Turn turn) throws IOException, InterruptedException {
        String revision = turn.campaign().option("against");
        if (turn.finishedRuns() == 0 && revision != null) {
            compare(turn, revision);
        }
        List<Sightings> withPlans =
                violations.remembered(turn.campaign()).filter(this::hasPlan).toList();
        boolean goesOn = turn.hasRunsLeft();
        while (goesOn && turn.finishedRuns() < withPlans.size()) {
            Sightings remembered = withPlans.get((int) turn.finishedRuns());
            replay(turn, plan(remembered), remembered.smallest().command(), remembered);
            goesOn = turn.finishRun();
        }
        if (goesOn) {
            simulateSeeds(turn, turn.finishedRuns() - withPlans.size());
        }
    }

    /// Simulates all plans of the campaign, also after the budget: they are small.
    void replay(Turn turn) {
        List<Path> plans = turn.campaign().plans();
        while (turn.hasRunsLeft() && turn.finishedRuns() < plans.size()) {
            Path plan = plans.get((int) turn.finishedRuns());
            replay(turn, plan, Program.command("replay", plan), null);
            turn.finishRun();
        }
    }

    /// Simulates a plan. Small plans often prove nothing else, so only a violation matters.
    ///
    /// @param remembered the violation whose smallest run it is; null: none is known
    private void replay(Turn turn, Path plan, String command, @Nullable Sightings remembered) {
        Scenario scenario = Plans.read(plan).on(ClusterKind.SIM).planting(turn.campaign().bug());
        Simulation.Outcome outcome = Simulation.run(scenario);
        boolean isViolated = outcome.verdict() instanceof Verdict.Violated;
        count(turn, outcome, isViolated ? ExitCode.VIOLATED : ExitCode.VALID);
        if (remembered != null && violation(remembered).isIn(outcome.judgement())) {
            Signature signature = new ViolatedRun(scenario, outcome).signature();
            if (signature.check().equals(remembered.signature().check())) {
                violations.rename(remembered, signature);
            }
            List<String> broken = ViolatedRun.violations(outcome.judgement());
            violations.add(
                    turn.campaign(),
                    remembered.signature(),
                    remembered.sentence(),
                    command,
                    broken);
        } else if (isViolated) {
            report(turn, new ViolatedRun(scenario, outcome), command);
        }
    }

    private static Violation violation(Sightings remembered) {
        Signature signature = remembered.signature();
        return new Violation(signature.check(), signature.rule());
    }

    private boolean hasPlan(Sightings remembered) {
        return remembered.smallest().plan() != null && Files.exists(plan(remembered));
    }

    private Path plan(Sightings remembered) {
        return results.resolve(Objects.requireNonNull(remembered.smallest().plan()));
    }

    /// Other work than before breaks no promise, so it is only a warning.
    private static void compare(Turn turn, String revision)
            throws IOException, InterruptedException {
        long firstSeed = turn.seeds().firstFresh();
        String seeds = firstSeed + ".." + (firstSeed + COMPARED - 1);
        for (String workload : turn.campaign().subjects()) {
            try {
                for (String difference : turn.campaign().differences(workload, seeds, revision)) {
                    turn.warn("%s differs from %s: %s", workload, revision, difference);
                }
            } catch (RecordException | UncheckedIOException e) {
                turn.warn("%s", Failure.inOneLine(e));
            }
        }
    }

    private void simulateSeeds(Turn turn, long firstPlace) throws InterruptedException {
        Campaign campaign = turn.campaign();
        List<Workload> workloads = campaign.workloads();
        var units =
                LongStream.iterate(firstPlace, place -> place + 1)
                        .map(turn.seeds()::at)
                        .mapToObj(seed ->
                                campaign.draw(
                                        workloads.get(Math.floorMod(seed, workloads.size())), seed))
                        .map(draw -> SimulatedRun.unit(draw, List.of()))
                        .iterator();
        new Threads().run(units, (SimulatedRun run) -> finish(turn, run));
    }

    /// @return whether another run may follow
    private boolean finish(Turn turn, SimulatedRun run) {
        Simulation.Outcome outcome = run.outcome();
        count(turn, outcome, ExitCode.of(outcome.verdict()));
        if (outcome.verdict() instanceof Verdict.Violated) {
            RunSpec spec = run.draw().spec();
            List<String> command = new ArrayList<>(List.of(turn.campaign().kind().command()));
            command.addAll(
                    turn.campaign().ofSeeds(spec.workload().name(), Long.toString(spec.seed())));
            report(turn, new ViolatedRun(run.draw().scenario(), outcome), Program.command(command));
        }
        return turn.finishRun();
    }

    private static void count(Turn turn, Simulation.Outcome outcome, ExitCode result) {
        turn.count(result);
        outcome.coverage().counts().forEach(turn::count);
        FaultCounts faults = FaultCounts.of(outcome.record().history());
        faults.kinds().forEach(counts -> turn.countEffective(counts.kind(), counts.effective()));
    }

    private void report(Turn turn, ViolatedRun run, String command) {
        Sightings seen = run.seen(turn.campaign().name(), violations.tonight(), command);
        boolean isKnown = violations.like(seen.signature()).isPresent();
        boolean isAmongFirst =
                runsByViolation.merge(run.violation().toString(), 1, Integer::sum) <= MAX_SHRUNK;
        if (!isKnown || (isAmongFirst && turn.secondsLeft() > 0)) {
            long wanted = isKnown ? 0 : (long) turn.secondsLeft() / 2;
            long seconds = Math.clamp(wanted, MIN_SHRINKING_SECONDS, MAX_SHRINKING_SECONDS);
            seen = shownBy(run.shrunk(seconds, command), seen);
        }
        violations.add(seen);
    }

    /// The story of a violation belongs to its plan, so both stay those of its first run.
    private Sightings shownBy(ViolatedRun smallest, Sightings seen) {
        Sightings named = seen.as(smallest.signature());
        boolean hasPlan =
                violations.like(named.signature()).map(same -> same.smallest().plan()).isPresent();
        return hasPlan ? named : smallest.recorded(named, results);
    }
}
