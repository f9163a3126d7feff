package dev.ordeal.cli.night;

import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.checker.sufficiency.FaultCounts;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.search.PlanSource;
import dev.ordeal.search.Try;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/// Runs campaigns of `ordeal sim`: the smallest plans of remembered bugs, and then seeds.
record SimulatedRuns(Violations violations, NightTriage triage) {
    /// The number of seeds of each workload whose work is compared with that of another revision.
    private static final int COMPARED = 300;

    void search(Turn turn) throws IOException, InterruptedException {
        Campaign campaign = turn.campaign();
        String revision = campaign.option("against");
        if (turn.finishedRuns() == 0
                && revision != null
                && !turn.finishesInTime(() -> compare(turn, revision))) {
            turn.tested().addSkipped("the comparison with " + revision);
        }
        List<Sightings> withPlans =
                violations.repetitions().due(campaign).stream()
                        .filter(bug -> violations.earlierPlanOf(bug).isPresent())
                        .limit(turn.maxReplays())
                        .toList();
        while (turn.finishedRuns() < withPlans.size()) {
            Sightings remembered = withPlans.get((int) turn.finishedRuns());
            triage.replay(
                    turn,
                    remembered,
                    violations
                            .planOf(remembered.signature())
                            .orElseThrow()
                            .planting(campaign.bug()));
            turn.finishRun();
        }

        List<Workload> workloads = campaign.workloads();
        PlanSource seeds =
                index -> {
                    long seed = turn.seeds().at(index - withPlans.size());
                    return campaign.draw(workloads.get(Math.floorMod(seed, workloads.size())), seed)
                            .scenario();
                };
        workloads.forEach(workload ->
                turn.tested()
                        .addCommand(
                                Program.command(
                                        List.of(campaign.kind().command(), workload.name()))));
        turn.search(ClusterKind.SIM, 2L * (withPlans.size() + turn.seeds().failed().size()))
                .run(
                        seeds,
                        done -> {
                            finish(turn, done);
                            return true;
                        });
    }

    /// Other work than before breaks no promise, so it is only a note.
    private static void compare(Turn turn, String revision)
            throws IOException, InterruptedException {
        long firstSeed = turn.seeds().firstFresh();
        String seeds = firstSeed + ".." + (firstSeed + COMPARED - 1);
        for (String workload : turn.campaign().subjects()) {
            try {
                for (String difference : turn.campaign().differences(workload, seeds, revision)) {
                    turn.note("%s differs from %s: %s".formatted(workload, revision, difference));
                }
            } catch (RecordException | UncheckedIOException e) {
                turn.note(Failure.inOneLine(e));
            }
        }
    }

    private void finish(Turn turn, Try done) throws InterruptedException {
        Outcome outcome = done.outcome();
        turn.count(ExitCode.of(outcome.verdict()));
        outcome.coverage().counts().forEach(turn::count);
        FaultCounts.of(outcome.history())
                .kinds()
                .forEach(counts -> turn.countEffective(counts.kind(), counts.effective()));
        turn.noteExcuses(
                done.plan().spec().seed(),
                ExcuseQuotes.list(outcome.history(), outcome.judgement()));
        violations.repetitions().noteSeed(turn, done.plan(), outcome.judgement());
        if (done.result() == ExitCode.VIOLATED) {
            triage.report(
                    turn,
                    done.plan(),
                    outcome.judgement(),
                    null,
                    command(turn.campaign(), done.plan().spec()));
        } else if (outcome.verdict() instanceof Verdict.Undecided undecided) {
            turn.tested()
                    .addUndecided(
                            undecided.sentence(), command(turn.campaign(), done.plan().spec()));
        }
        turn.finishRun();
    }

    private static String command(Campaign campaign, RunSpec spec) {
        List<String> words = new ArrayList<>(List.of(campaign.kind().command()));
        words.addAll(campaign.ofSeeds(spec.workload().name(), Long.toString(spec.seed())));
        return Program.command(words);
    }
}
