package dev.ordeal.cli.night;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.cli.terminal.ProjectTests;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.night.Sightings;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Gives each campaign of a night its [Turn]. The runs of each have a fixed order, of fresh seeds and of the plans and seeds that failed in
/// earlier nights. So the number of finished runs in the [Ledger] says where an interrupted night goes on. Use an instance once.
final class NightRun {
    /// How long a stopped night waits for its current run. CI systems kill a job about ten seconds after SIGTERM.
    private static final Duration STOPPING = Duration.ofSeconds(5);

    private static final int MAX_PROGRESS_LINES = 50;

    private final Cancellation stop = new Cancellation();
    private final Suite suite;
    private final PrintWriter out;
    private final PrintWriter details;
    private final String night;
    private final Shard shard;
    private final Violations violations;
    private final Ledger ledger;
    private final Path results;
    private final NightTriage triage;
    private final BoardSearch boards;
    private volatile @Nullable Turn currentTurn;

    /// @param details for the lines that the short output leaves to the pages
    /// @param publisher shows the unfinished night
    NightRun(
            Suite suite,
            Path results,
            PrintWriter out,
            PrintWriter details,
            Progress begun,
            Shard shard,
            Consumer<Progress> publisher) {
        this.suite = suite;
        this.out = out;
        this.details = details;
        this.shard = shard;
        this.night = begun.night().night();
        this.violations = new Violations(begun, suite.known().keySet(), results, out);
        this.ledger = new Ledger(begun, violations, results, stop, publisher);
        this.results = results;
        this.triage = new NightTriage(violations, suite, results, details);
        this.boards = new BoardSearch(violations, results, out);
    }

    /// Makes [#run] return within seconds. Any thread may call it.
    void stop() {
        stop.cancel();
    }

    /// Runs the campaigns on another thread, because some of their steps cannot be cancelled.
    Progress run() throws IOException, InterruptedException {
        FutureTask<Progress> campaigns = new FutureTask<>(this::runCampaigns);
        Cancellation givingUp = new Cancellation();
        givingUp.onCancel(() -> campaigns.cancel(false));
        stop.onCancel(() -> givingUp.cancelAfter(STOPPING));
        Thread.ofPlatform().name("night").start(campaigns);
        try {
            return awaitAndShowProgress(campaigns);
        } catch (CancellationException abandoned) {
            return ledger.close();
        } catch (ExecutionException e) {
            if (stop.isCancelled()) {
                return ledger.close();
            }
            switch (e.getCause()) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw new IllegalStateException(e);
            }
        } finally {
            stop();
        }
    }

    /// Waits for the campaigns, and says from time to time which one is running.
    private Progress awaitAndShowProgress(FutureTask<Progress> campaigns)
            throws InterruptedException, ExecutionException {
        long seconds = Math.max(60, suite.budget().toSeconds() / MAX_PROGRESS_LINES);
        while (true) {
            try {
                return campaigns.get(seconds, TimeUnit.SECONDS);
            } catch (TimeoutException stillRunning) {
                Optional.ofNullable(currentTurn)
                        .map(Turn::describeProgress)
                        .ifPresent(out::println);
            }
        }
    }

    private Progress runCampaigns() throws IOException, InterruptedException {
        try (NightEnvironment environment = new NightEnvironment(ledger, out)) {
            return runCampaigns(environment.prepareImages(suite, stop), environment);
        }
    }

    /// @param rest the suite with the budget that is left for its campaigns
    private Progress runCampaigns(Suite rest, NightEnvironment environment)
            throws IOException, InterruptedException {
        CampaignQueue queue =
                new CampaignQueue(
                        suite.campaigns().stream()
                                .filter(campaign -> !ledger.hasEnded(campaign))
                                .toList());
        while (!queue.isEmpty()) {
            Campaign campaign = queue.findNext(System.nanoTime());
            Turn turn = beginTurn(campaign, Share.of(campaign, rest, ledger.secondsOfEnded()));
            // No other campaign is due, so the rest of the pause is this one's time.
            Backoff.await(queue.pauseLeft(campaign, System.nanoTime()), turn.deadline());
            boolean hasEnded = takeTurn(turn, queue, environment);
            Night.Campaign counts = turn.counts();
            if (hasEnded) {
                queue.remove(campaign);
                ledger.end(counts);
            } else {
                ledger.save(counts);
            }
            if (stop.isCancelled()) {
                return ledger.close();
            }
            if (hasEnded) {
                print(counts);
            }
        }
        violations.known().notes().forEach(note -> ledger.note(Printable.line(note)));
        return ledger.progress();
    }

    private Turn beginTurn(Campaign campaign, Share share) {
        // A campaign of simulations repeats the smallest plan of a bug, and its seed only once that
        // plan is lost.
        List<Sightings> withSeeds =
                violations.repetitions().due(campaign).stream()
                        .filter(bug ->
                                campaign.kind() == Campaign.Kind.RUN
                                        || violations.earlierPlanOf(bug).isEmpty())
                        .toList();
        SeedOrder seeds =
                SeedOrder.of(withSeeds, Nights.firstSeed(night, shard), findLastSkipped(campaign));
        Turn turn = new Turn(campaign, ledger, seeds, share, stop);
        ledger.begin(turn.counts());
        currentTurn = turn;
        return turn;
    }

    /// Runs a campaign until it ends, or until the environment stops it. It then goes on later, as in an interrupted night.
    ///
    /// @return whether it has ended
    private boolean takeTurn(Turn turn, CampaignQueue queue, NightEnvironment environment)
            throws IOException, InterruptedException {
        List<String> ofEarlierTurns = violations.records();
        long earlierRuns = turn.finishedRuns();
        try {
            carryOut(turn, environment);
            return true;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            // More memory does not come by waiting.
            if (EnvironmentFailures.isOutOfMemory(e)) {
                turn.doubt(EnvironmentFailures.describeShortage(e));
                return true;
            }
            if (!EnvironmentFailures.isTemporary(e)) {
                throw e;
            }
            String why = turn.campaign().name() + ": " + Failure.inOneLine(e);
            if (!turn.canWaitFor(Duration.ZERO)) {
                environment.noteIncident(why);
                turn.doubt("it was not finished, because the environment did not recover in time");
                return true;
            }
            Duration pause =
                    queue.postpone(
                            turn.campaign(),
                            turn.finishedRuns() > earlierRuns,
                            Duration.ofSeconds((long) turn.secondsLeft()),
                            System.nanoTime());
            environment.noteIncident(NightEnvironment.announceRetry(why, pause));
            return false;
        } finally {
            violations.records().stream()
                    .filter(name -> !ofEarlierTurns.contains(name))
                    .forEach(turn.tested()::addFinding);
        }
    }

    private void carryOut(Turn turn, NightEnvironment environment)
            throws IOException, InterruptedException {
        // A campaign of a Java test loads its own module.
        ProjectTests.unload();
        switch (turn.campaign().kind()) {
            case TEST -> throw new IllegalStateException("the tests of a campaign are not listed");
            case SIM -> new SimulatedRuns(violations, triage).search(turn);
            case PLANS ->
                    new StoredPlans(violations, triage, results, details)
                            .search(turn, findLastSkipped(turn.campaign()));
            case RUN ->
                    new RecordedRuns(turn, triage, violations, environment, results, out).search();
            case EXPLORE ->
                    new ExploredRuns(violations, triage, results, night, shard, details)
                            .search(turn);
            case SCOREBOARD, BOARD -> boards.search(turn);
        }
    }

    private List<String> findLastSkipped(Campaign campaign) {
        return new Nights(results).lastSkipped(suite.name(), campaign.name());
    }

    private void print(Night.Campaign counts) {
        int skipped = counts.tested().skipped().size();
        out.printf(
                Locale.ROOT,
                "%s: %s, %,d violated, %,d undecided%s, %s%.0f s%n",
                counts.name(),
                Plural.of(counts.runs(), "run"),
                counts.violated(),
                counts.undecided(),
                ExitCode.formatAborted(counts.failed()),
                skipped == 0 ? "" : skipped + " skipped, ",
                counts.seconds());
    }
}
