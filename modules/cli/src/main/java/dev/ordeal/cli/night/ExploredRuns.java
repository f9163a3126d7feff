package dev.ordeal.cli.night;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.run.ExploreCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.report.NextStep;
import dev.ordeal.search.guided.Exploration;
import dev.ordeal.search.guided.Journal;
import dev.ordeal.search.guided.SearchShard;
import dev.ordeal.search.guided.SearchSummary;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.Triaged;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.campaign.Threads;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.NextSteps;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Carries out campaigns of `ordeal explore`: the plans of earlier findings, and then a search for each combination of the options.
record ExploredRuns(
        Violations violations,
        NightTriage triage,
        Path results,
        String night,
        Shard shard,
        PrintWriter out) {
    void search(Turn turn) throws InterruptedException {
        List<List<String>> combinations = turn.campaign().combinations();
        ExploreCommand first = Campaign.explore(combinations.getFirst());
        first.loadTest();
        if (turn.finishedRuns() == 0) {
            replayEarlier(turn, first);
        }
        // The ledger counts searches, so an interrupted night begins one again.
        while (turn.finishedRuns() < combinations.size() && !turn.isStopped()) {
            List<String> arguments = combinations.get((int) turn.finishedRuns());
            if (turn.deadline().isCancelled()) {
                turn.tested().addSkipped("explore " + String.join(" ", arguments));
                turn.finishRun();
                continue;
            }
            double seconds =
                    Math.max(1, turn.secondsLeft() / (combinations.size() - turn.finishedRuns()));
            try {
                explore(
                        turn,
                        arguments,
                        Duration.ofMillis((long) (seconds * 1e3)),
                        Math.ceilDiv(turn.campaign().maxRuns(), combinations.size()));
            } catch (RuntimeException e) {
                if (EnvironmentFailures.isTemporary(e) && turn.canWaitFor(Duration.ZERO)) {
                    throw e;
                }
                turn.count(ExitCode.FAILED);
                turn.doubt(
                        "explore %s failed: %s"
                                .formatted(String.join(" ", arguments), Failure.inOneLine(e)));
            }
            violations.dismissSuspects();
            turn.finishRun();
        }
    }

    private void replayEarlier(Turn turn, ExploreCommand command) throws InterruptedException {
        long replayed = 0;
        for (Sightings bug : violations.repetitions().due(turn.campaign())) {
            Optional<Scenario> plan = violations.earlierPlanOf(bug);
            if (plan.isEmpty()) {
                violations.repetitions().note(bug, false);
                continue;
            }
            triage.replay(turn, bug, command.withRules(plan.get()));
            if (++replayed == turn.maxReplays() || !turn.hasTimeForReplays()) {
                return;
            }
        }
    }

    private void explore(Turn turn, List<String> arguments, Duration budget, long mostTries)
            throws InterruptedException {
        ExploreCommand command = Campaign.explore(arguments);
        long seed = turn.seeds().firstFresh();
        String typed =
                PluginsOption.formatCommand(
                                Stream.concat(Stream.of("explore"), arguments.stream()).toList())
                        + " --keep-going --seed "
                        + seed;
        Exploration.Listener listener =
                new Exploration.Listener() {
                    // For each finding that is a bug of an earlier night, the signature of that
                    // bug.
                    private final Map<Signature, Signature> returned = new HashMap<>();

                    @Override
                    public void note(String sentence) {
                        out.println(Printable.line(sentence));
                    }

                    @Override
                    public void excused(String quote) {
                        turn.note(quote);
                    }

                    @Override
                    public void suspected(Scenario plan, List<BugId> bugs, String sentence) {
                        bugs.forEach(bug -> violations.suspect(turn, bug, plan, sentence, null));
                    }

                    @Override
                    public void tried(Exploration.Progress progress) {
                        violations.dismissSuspects();
                    }

                    @Override
                    public void found(Confirmed finding) {
                        triage.recognizeReturned(turn, finding.violation())
                                .ifPresent(earlier -> returned.put(finding.signature(), earlier));
                        add(finding);
                    }

                    @Override
                    public void recognized(Triaged.Known known) {
                        add(known);
                    }

                    @Override
                    public void seenAgain(Signature found) {
                        Signature signature = returned.getOrDefault(found, found);
                        violations.add(
                                turn.campaign(), signature, signature.title(), typed, List.of());
                    }

                    private void add(Triaged found) {
                        violations.dismissSuspects();
                        Signature signature =
                                returned.getOrDefault(found.signature(), found.signature());
                        violations.add(
                                turn.campaign(),
                                signature,
                                found.violation().sentence(),
                                typed,
                                List.of());
                        violations.addRun(signature, found.violation(), typed, null);
                        if (signature.equals(found.signature())) {
                            triage.keepIfSmaller(turn, signature, found);
                        }
                        turn.saveBugs();
                    }
                };
        LinuxCluster.requireMachine();
        Space space = command.space(seed);
        Path corpus = command.corpusFile(space, shard, results);
        Path directory = command.createDirectory(space, results).path();
        turn.tested().addCommand(typed);
        turn.tested().addSearch(directory);
        SearchSummary summary;
        try (Journal journal = Journal.begin(directory, space.base(), shard, corpus)) {
            Exploration exploration =
                    new Exploration(space, journal, results, violations.known(), listener);
            exploration.offer(List.of(describeCommand(typed, corpus)));
            Cancellation.Registration interrupt =
                    turn.triageDeadline().onCancel(exploration::interrupt);
            try (interrupt) {
                summary =
                        exploration.run(
                                new Threads(), budget, command.shrinking(space, budget), mostTries);
            }
            PrivateFolders.createIn(results, Objects.requireNonNull(corpus.getParent()));
            exploration.saveCorpus(corpus);
        }
        if (summary.count(ExitCode.VIOLATED) == 0) {
            summary.doubts().forEach(doubt -> turn.postponeIfTemporary(doubt.sentence()));
        }
        if (!shard.equals(Shard.WHOLE)) {
            NightShard.keepSearch(
                    Night.folder(results, night),
                    command.title(space),
                    SearchShard.of(summary, directory));
        }
        summary.rows().forEach(listener::note);
        summary.rows().forEach(turn.tested()::addNote);
        turn.addBoundsOfRun(summary.boundsOfTries().stream());
        summary.results().forEach((result, tries) -> turn.count(result, tries));
        // Triage may have taken the time of a search with findings.
        (summary.count(ExitCode.VIOLATED) > 0
                        ? summary.whyIncomplete().or(summary::whyUnaccounted)
                        : summary.whyUndecided())
                .ifPresent(why -> turn.doubt(typed + ": " + why));
    }

    /// Says what the command of a search does. Outside a night, it has neither the corpus nor the experiments of one shard.
    private NextStep describeCommand(String command, Path corpus) {
        if (Files.exists(corpus)) {
            return new NextStep(
                    "to search with the same options, but other tries, because this search began with the best plans of earlier nights",
                    command);
        }
        return shard.equals(Shard.WHOLE)
                ? NextSteps.repeatSearchWith(command)
                : new NextStep(
                        "to search with the same options, but other tries, because this search was one shard of a night",
                        command);
    }
}
