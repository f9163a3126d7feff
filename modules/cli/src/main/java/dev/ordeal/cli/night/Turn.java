package dev.ordeal.cli.night;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.night.Night;
import dev.ordeal.search.Search;
import dev.ordeal.search.Try;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The turn of one campaign in a night: its time, its seeds, and what its runs have counted.
final class Turn {
    private static final Set<CheckRole> UNCHECKED = Set.of(CheckRole.NODES, CheckRole.USER);

    private static final int MAX_REPLAYS = 20;

    /// A violation in the last run must still get its id.
    private static final Duration TRIAGE_OVERTIME = Duration.ofSeconds(30);

    interface BlockingStep {
        void run() throws IOException, InterruptedException;
    }

    private final Campaign campaign;
    private final Ledger ledger;
    private final Set<Bound.Kind> kindsOfBounds = EnumSet.noneOf(Bound.Kind.class);
    private final Set<String> kindsOfExcuses = new HashSet<>();
    private final SeedOrder seeds;
    private final TestedLog tested;
    private final Share share;
    private final Cancellation stop;
    private final Cancellation deadline;
    private final Cancellation triageDeadline;
    private final double earlierSeconds;
    private final long beganNanos = System.nanoTime();
    private final Map<ExitCode, Long> verdicts = new EnumMap<>(ExitCode.class);
    private final Map<String, Long> coverage = new LinkedHashMap<>();
    private final Set<String> doubtedChecks = new HashSet<>();

    /// Goes on with the counts in the ledger, if the night was interrupted in this turn.
    Turn(Campaign campaign, Ledger ledger, SeedOrder seeds, Share share, Cancellation stop) {
        this.campaign = campaign;
        this.ledger = ledger;
        this.seeds = seeds;
        this.share = share;
        this.stop = stop;
        Night.Campaign earlier = ledger.counts(campaign).orElse(null);
        this.tested = ledger.tested(campaign);
        this.earlierSeconds = earlier == null ? 0 : earlier.seconds();
        Duration limit = Duration.ofMillis((long) ((share.limitSeconds() - earlierSeconds) * 1e3));
        deadline = stop.orAfter(limit);
        triageDeadline = stop.orAfter(limit.plus(TRIAGE_OVERTIME));
        if (earlier != null) {
            verdicts.put(ExitCode.VALID, earlier.valid());
            verdicts.put(ExitCode.VIOLATED, earlier.violated());
            verdicts.put(ExitCode.UNDECIDED, earlier.undecided());
            verdicts.put(ExitCode.FAILED, earlier.failed());
            coverage.putAll(earlier.coverage());
        }
    }

    Campaign campaign() {
        return campaign;
    }

    SeedOrder seeds() {
        return seeds;
    }

    TestedLog tested() {
        return tested;
    }

    /// The number of old plans that may be replayed, so that at least as many runs are fresh.
    long maxReplays() {
        // The limit of a search counts only its own tries.
        long runs =
                campaign.kind() == Campaign.Kind.EXPLORE
                        ? campaign.maxRuns()
                        : campaign.maxRuns() / 2;
        return Math.clamp(runs, 1, MAX_REPLAYS);
    }

    boolean hasTimeForReplays() {
        return secondsLeft() > share.seconds() / 2;
    }

    void count(ExitCode result) {
        count(result, 1);
    }

    void count(ExitCode result, long runs) {
        verdicts.merge(result, runs, Long::sum);
    }

    void count(String event, long times) {
        coverage.merge(event, times, Long::sum);
    }

    void countEffective(String kindOfFault, long times) {
        count(Night.Campaign.EFFECTIVE + kindOfFault, times);
    }

    void note(String note) {
        ledger.note(campaign.name() + ": " + note);
    }

    void addBound(Bound bound) {
        ledger.addBound(bound.in(campaign.name()));
    }

    /// Adds the bounds of one run, unless an earlier run had their kind.
    void addBoundsOfRun(Stream<Bound> bounds) {
        bounds.filter(bound -> kindsOfBounds.add(bound.kind())).forEach(this::addBound);
    }

    /// Notes the excuses of one run, unless an earlier run had their kind.
    void noteExcuses(long seed, List<String> quotes) {
        quotes.stream()
                .filter(quote -> kindsOfExcuses.add(ExcuseQuotes.kindOf(quote)))
                .forEach(quote -> note("seed %s, %s".formatted(seed, quote)));
    }

    /// Says why something got no verdict.
    @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the class path.
    void warn(String format, @Nullable Object... values) {
        ledger.warn(campaign.name() + ": " + String.format(Locale.ROOT, format, values));
    }

    /// Makes the night undecided, however many other runs are valid.
    void doubt(String why) {
        count(Night.Campaign.DOUBTS, 1);
        warn("%s", why);
    }

    /// Doubts the night if a check of the user did not answer, or a log was not read. Unlike a run that tested too little, that may have
    /// hidden a violation, so it is not among the undecided runs that a suite allows.
    ///
    /// @return whether it did
    boolean doubtIfUnchecked(Scenario plan, Judgement judgement, String command) {
        Optional<Finding> unchecked =
                Try.unanswered(plan, judgement)
                        .filter(finding -> UNCHECKED.contains(plan.roleOf(finding.check())))
                        .findFirst();
        if (unchecked.isPresent() && doubtedChecks.add(unchecked.get().check())) {
            doubt(command + ": " + unchecked.get().verdict().sentence());
        }
        return unchecked.isPresent();
    }

    /// A search with the runs and the time that are left.
    ///
    /// @param minRuns made even after its share, until the deadline, so that a night has room for both old and fresh runs
    Search search(ClusterKind cluster, long minRuns) {
        // Runs in `sim` take too little time to cancel them for the budget.
        return new Search(cluster, cluster == ClusterKind.SIM ? stop : deadline)
                .startingAt(finishedRuns())
                .atLeast(minRuns)
                .atMost(Math.max(minRuns, campaign.maxRuns()))
                .within(Duration.ofMillis((long) (secondsLeft() * 1e3)));
    }

    private double seconds() {
        return earlierSeconds + (System.nanoTime() - beganNanos) / 1e9;
    }

    /// Says how long the campaign will still take. Any thread may call it.
    String describeProgress() {
        double minutes = Math.ceil((share.limitSeconds() - seconds()) / 60);
        return minutes > 0
                ? "%s: running, for at most %s min more".formatted(campaign.name(), (long) minutes)
                : campaign.name() + ": its time is up; finishing the current run";
    }

    double secondsLeft() {
        return share.seconds() - seconds();
    }

    /// Whether work of this length would end before the [#deadline].
    boolean hasTimeFor(Duration work) {
        return !deadline.isCancelled() && seconds() + work.toMillis() / 1e3 <= share.limitSeconds();
    }

    /// Whether work of this length still fits into its share after a pause, in which the environment may recover.
    boolean canWaitFor(Duration work) {
        return !deadline.isCancelled() && secondsLeft() >= work.plus(Backoff.FIRST).toSeconds();
    }

    /// Ends this turn if the environment is the reason why some work has no verdict, and the campaign can wait. The campaign gets
    /// another turn after a pause, which begins with that work.
    ///
    /// @throws ClusterException.EnvironmentFailed to end the turn
    void postponeIfTemporary(String reason) {
        if (EnvironmentFailures.isTemporary(reason) && canWaitFor(Duration.ZERO)) {
            throw new ClusterException.EnvironmentFailed(reason);
        }
    }

    /// Happens when the campaign has used up its share and the night's reserve, or when the night is stopped.
    Cancellation deadline() {
        return deadline;
    }

    Cancellation triageDeadline() {
        return triageDeadline;
    }

    boolean isStopped() {
        return stop.isCancelled();
    }

    /// Runs a step that only an interrupt can end, such as a build.
    ///
    /// @return whether it finished before the deadline
    boolean finishesInTime(BlockingStep step) throws IOException, InterruptedException {
        Cancellation.Registration interrupt = deadline.onCancel(Thread.currentThread()::interrupt);
        try (interrupt) {
            step.run();
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (!deadline.isCancelled()) {
                throw e;
            }
        }
        return !Thread.interrupted() && !deadline.isCancelled();
    }

    void saveBugs() {
        ledger.saveBugs();
    }

    long finishedRuns() {
        return ledger.finishedRuns(campaign);
    }

    boolean hasRunsLeft() {
        return finishedRuns() < campaign.maxRuns();
    }

    /// Counts a finished run. Progress is saved only between runs, so that their number always fits what was counted.
    void finishRun() {
        ledger.finishRun(campaign);
        if (ledger.isSaveDue()) {
            ledger.save(counts());
        }
    }

    Night.Campaign counts() {
        return new Night.Campaign(
                campaign.name(),
                campaign.kind().key(),
                verdicts.values().stream().mapToLong(Long::longValue).sum(),
                verdicts.getOrDefault(ExitCode.VALID, 0L),
                verdicts.getOrDefault(ExitCode.VIOLATED, 0L),
                verdicts.getOrDefault(ExitCode.UNDECIDED, 0L),
                verdicts.getOrDefault(ExitCode.FAILED, 0L),
                seconds(),
                share.seconds(),
                coverage,
                tested.toTested());
    }
}
