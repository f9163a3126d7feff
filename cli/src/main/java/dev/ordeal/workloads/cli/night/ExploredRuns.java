package dev.ordeal.workloads.cli.night;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.cli.run.ExploreCommand;
import dev.ordeal.workloads.cli.run.Plans;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.guided.Exploration;
import dev.ordeal.workloads.search.guided.SearchSummary;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.Session;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Carries out campaigns of `ordeal explore`: the plans of earlier findings, and then a search for each combination of the options.
record ExploredRuns(Violations violations, Path results, PrintWriter out) {
    void search(Turn turn) throws InterruptedException {
        List<List<String>> combinations = turn.campaign().combinations();
        if (turn.finishedRuns() == 0) {
            violations
                    .remembered(turn.campaign())
                    .forEach(earlier ->
                            replay(turn, earlier, Campaign.explore(combinations.getFirst())));
        }
        // The ledger counts searches, so an interrupted night begins one again.
        while (turn.finishedRuns() < combinations.size()) {
            List<String> arguments = combinations.get((int) turn.finishedRuns());
            double seconds =
                    Math.max(1, turn.secondsLeft() / (combinations.size() - turn.finishedRuns()));
            try {
                explore(
                        turn,
                        arguments,
                        Duration.ofMillis((long) (seconds * 1e3)),
                        Math.ceilDiv(turn.campaign().maxRuns(), combinations.size()));
            } catch (RuntimeException e) {
                turn.count(ExitCode.FAILED);
                turn.warn(
                        "explore %s failed: %s", String.join(" ", arguments), Failure.inOneLine(e));
            }
            turn.finishRun();
        }
    }

    /// A small plan proves little, so only its violation counts.
    private void replay(Turn turn, Sightings earlier, ExploreCommand command) {
        String plan = earlier.smallest().plan();
        if (plan == null || !Files.exists(results.resolve(plan))) {
            return;
        }
        try {
            Scenario scenario = Plans.read(results.resolve(plan));
            JudgedRun judged =
                    Session.begin(command.withRules(scenario), results)
                            .ofSearch()
                            .run(LiveClusters::requireFaults, Session.Watcher.NONE);
            if (judged.exitCode() == ExitCode.VIOLATED.number()) {
                turn.count(ExitCode.VIOLATED);
                report(turn, scenario, judged, earlier.smallest().command());
            }
        } catch (RuntimeException e) {
            turn.warn("%s could not be replayed: %s", plan, Failure.inOneLine(e));
        }
    }

    private void explore(Turn turn, List<String> arguments, Duration budget, long mostTries)
            throws InterruptedException {
        ExploreCommand command = Campaign.explore(arguments);
        long seed = turn.seeds().firstFresh();
        String typed =
                Program.command(Stream.concat(Stream.of("explore"), arguments.stream()).toList())
                        + " --keep-going --seed "
                        + seed;
        Exploration.Listener listener =
                new Exploration.Listener() {
                    @Override
                    public void tried(Exploration.Progress progress) {}

                    @Override
                    public void note(String sentence) {
                        out.println(Printable.line(sentence));
                    }

                    @Override
                    public Session begin(Scenario scenario) {
                        return Session.begin(scenario, results);
                    }

                    @Override
                    public boolean found(
                            Scenario shrunk, Path wholePlan, RunDirectory run, JudgedRun judged) {
                        report(turn, shrunk, judged, typed);
                        return true;
                    }
                };
        SearchSummary summary =
                command.exploration(command.space(seed), results, listener)
                        .run(new Threads(), budget, command.shrinking(budget), mostTries);
        // The search has weighed its tries: some are always too harsh to prove anything.
        if (summary.exitCode() == ExitCode.UNDECIDED) {
            turn.count(ExitCode.UNDECIDED, Math.max(1, summary.tries()));
            turn.warn("%s: %s", typed, summary.sentence());
        } else {
            turn.count(ExitCode.VALID, summary.count(ExitCode.VALID));
            turn.count(ExitCode.VIOLATED, summary.count(ExitCode.VIOLATED));
        }
    }

    /// The plan has been violated in two processes since it was found.
    private void report(Turn turn, Scenario plan, JudgedRun judged, String command) {
        ViolatedRun run = new ViolatedRun(plan, Map.of(), judged.judgement());
        Sightings seen = run.seen(turn.campaign().name(), violations.tonight(), command);
        violations
                .like(seen.signature())
                .ifPresentOrElse(
                        same -> violations.addAs(same, seen),
                        () ->
                                violations.addNew(
                                        run.saved(
                                                seen,
                                                results,
                                                ViolatedRun.REPETITIONS,
                                                0,
                                                judged.story())));
    }
}
