package dev.ordeal.workloads.cli.night;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.workloads.campaign.Shard;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// Gives each campaign of a night its [Turn]. The runs of each have a fixed order, of fresh seeds and of the plans and seeds that failed in
/// earlier nights. So the number of finished runs in the [Ledger] says where an interrupted night goes on. Use an instance once, in one thread.
final class NightRun {
    private final Suite suite;
    private final PrintWriter out;
    private final String night;
    private final Shard shard;
    private final Violations violations;
    private final Ledger ledger;
    private final Path results;
    private final NightTriage triage;
    private final BoardSearch boards;

    NightRun(Suite suite, Path results, PrintWriter out, Progress begun, Shard shard) {
        this.suite = suite;
        this.out = out;
        this.shard = shard;
        this.night = begun.night().night();
        this.violations = new Violations(begun, suite.known().keySet(), results, out);
        this.ledger = new Ledger(begun, violations, results);
        this.results = results;
        this.triage = new NightTriage(violations, results, out);
        this.boards = new BoardSearch(violations, results, out);
    }

    Progress run() throws IOException, InterruptedException {
        for (Campaign campaign : suite.campaigns()) {
            if (!ledger.hasEnded(campaign)) {
                Night.Campaign counts = carryOut(campaign);
                ledger.end(counts);
                print(counts);
            }
        }
        violations.known().notes().forEach(note -> ledger.warn(Printable.line(note)));
        return ledger.progress();
    }

    private Night.Campaign carryOut(Campaign campaign) throws IOException, InterruptedException {
        // A campaign of simulations repeats the smallest plan of a bug, and its seed only once that
        // plan is lost.
        List<Sightings> withSeeds =
                violations.repetitions().due(campaign).stream()
                        .filter(bug ->
                                campaign.kind() == Campaign.Kind.RUN
                                        || violations.earlierPlanOf(bug).isEmpty())
                        .toList();
        SeedOrder seeds = SeedOrder.of(withSeeds, Nights.firstSeed(night, shard));
        Turn turn = new Turn(campaign, ledger, seeds, budgetSeconds(campaign));
        List<String> ofEarlierTurns = violations.records();
        switch (campaign.kind()) {
            case SIM -> new SimulatedRuns(violations, triage).search(turn);
            case PLANS -> new StoredPlans(violations, triage, results, out).search(turn);
            case RUN -> new RecordedRuns(turn, triage, violations, results, out).search();
            case EXPLORE ->
                    new ExploredRuns(violations, triage, results, night, shard, out).search(turn);
            case SCOREBOARD, BOARD -> boards.search(turn);
        }
        violations.records().stream()
                .filter(name -> !ofEarlierTurns.contains(name))
                .forEach(turn.tested()::addFinding);
        return turn.counts();
    }

    /// Its part of the time that the ended campaigns have left.
    private double budgetSeconds(Campaign campaign) {
        double secondsLeft = suite.budget().toMillis() / 1e3;
        int openWeights = 0;
        for (Campaign each : suite.campaigns()) {
            if (ledger.hasEnded(each)) {
                secondsLeft -= ledger.counts(each).orElseThrow().seconds();
            } else {
                openWeights += each.weight();
            }
        }
        return Math.max(0, secondsLeft * campaign.weight() / openWeights);
    }

    private void print(Night.Campaign counts) {
        out.printf(
                Locale.ROOT,
                "%s: %s, %,d violated, %,d undecided, %,d failed, %.0f s%n",
                counts.name(),
                Plural.of(counts.runs(), "run"),
                counts.violated(),
                counts.undecided(),
                counts.failed(),
                counts.seconds());
    }
}
