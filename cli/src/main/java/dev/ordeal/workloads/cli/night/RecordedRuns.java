package dev.ordeal.workloads.cli.night;

import dev.ordeal.checker.Verdict;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.report.RunSummary;
import dev.ordeal.workloads.cli.run.RunCommand;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.Session;
import dev.ordeal.workloads.sim.Coverage;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Carries out campaigns of `ordeal run`, one run after the other, and repeats the run of each new violation.
final class RecordedRuns {
    private final Violations violations;
    private final Path results;
    private final PrintWriter out;

    RecordedRuns(Violations violations, Path results, PrintWriter out) {
        this.violations = violations;
        this.results = results;
        this.out = out;
    }

    /// Goes through the combinations of the campaign's options. One that fails several times in a row is left out.
    void search(Turn turn) {
        List<List<String>> combinations = turn.campaign().combinations();
        Map<List<String>, Integer> failures = new HashMap<>();
        Predicate<List<String>> isBroken =
                combination -> failures.getOrDefault(combination, 0) >= Session.MAX_FAILURES;
        boolean goesOn = turn.hasRunsLeft();
        while (goesOn) {
            long seed = turn.seeds().at(turn.finishedRuns());
            // The first seed of a night has its date, so that each night begins with another one.
            int place = Math.floorMod(seed + seed / Nights.SEEDS, combinations.size());
            List<String> combination = combinations.get(place);
            if (!isBroken.test(combination)) {
                try {
                    run(turn, combination, seed);
                    failures.remove(combination);
                } catch (RuntimeException e) {
                    reportFailure(
                            turn, combination, failures.merge(combination, 1, Integer::sum), e);
                }
            }
            goesOn = turn.finishRun() && !combinations.stream().allMatch(isBroken);
        }
    }

    private void reportFailure(
            Turn turn, List<String> combination, int inARow, RuntimeException failure) {
        turn.count(ExitCode.FAILED);
        String why = Failure.inOneLine(failure);
        if (inARow < Session.MAX_FAILURES) {
            out.printf("a run failed: %s%n", why);
        } else {
            turn.warn(
                    "%s failed %s times in a row and was left out: %s",
                    command(combination), inARow, why);
        }
    }

    private static String command(List<String> arguments) {
        return Program.command(Stream.concat(Stream.of("run"), arguments.stream()).toList());
    }

    private void run(Turn turn, List<String> combination, long seed) {
        List<String> arguments = new ArrayList<>(combination);
        arguments.addAll(List.of("--seed", Long.toString(seed)));
        RunCommand run = Campaign.run(arguments);
        Scenario scenario = run.scenario(run.spec());
        Session session = Session.begin(scenario, results).ofSearch();
        JudgedRun judged = carryOut(session.repeatedBy(command(arguments)));
        turn.count(ExitCode.of(judged.judgement().verdict()));
        RunSummary summary = RunSummary.read(session.directory());
        RunSummary.Measured measured = summary.figures();
        if (measured != null) {
            // Also those that never take effect are counted.
            summary.faults().forEach(kind -> turn.countEffective(kind, 0));
            turn.count(Coverage.OPERATIONS, measured.operations());
            turn.count(Coverage.UNKNOWN, measured.unknown());
            measured.events().forEach(turn::count);
            measured.effective().forEach(turn::countEffective);
        }
        if (judged.judgement().verdict() instanceof Verdict.Violated) {
            Map<String, Long> events = measured == null ? Map.of() : measured.events();
            ViolatedRun violated = new ViolatedRun(scenario, events, judged.judgement());
            report(turn.campaign().name(), violated, command(arguments), judged);
        }
    }

    private static JudgedRun carryOut(Session session) {
        JudgedRun judged = session.run(LiveClusters::requireFaults, Session.Watcher.NONE);
        if (judged.exitCode() == 0) {
            session.directory().deleteNodeData();
        }
        return judged;
    }

    /// A campaign has one signature for each check.
    private void report(String campaign, ViolatedRun run, String command, JudgedRun judged) {
        Sightings symptom = run.seen(campaign, violations.tonight(), command);
        Signature ofCheck = symptom.signature().ofCheck();
        Sightings seen = symptom.as(ofCheck);
        // The first releases stored one for each symptom.
        Optional<Sightings> same =
                violations.first(other ->
                        other.campaign().equals(campaign)
                                && other.signature().ofCheck().equals(ofCheck));
        if (same.isPresent()) {
            violations.addAs(same.get(), seen);
        } else {
            violations.addNew(repeated(run, seen, judged.story()));
        }
    }

    private Sightings repeated(ViolatedRun run, Sightings seen, List<String> story) {
        String title = run.scenario().spec().title() + "-again";
        int violated = 0;
        int failed = 0;
        for (int i = 0; i < ViolatedRun.REPETITIONS; i++) {
            try {
                JudgedRun judged = carryOut(Session.begin(run.scenario(), results, title));
                violated += run.violation().isIn(judged.judgement()) ? 1 : 0;
            } catch (RuntimeException e) {
                // The violation was found before, and must not be lost with the environment.
                out.printf("a repetition failed: %s%n", Failure.inOneLine(e));
                failed++;
            }
        }
        return run.saved(seen, results, violated, failed, story);
    }
}
