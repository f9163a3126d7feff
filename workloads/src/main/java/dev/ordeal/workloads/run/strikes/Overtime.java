package dev.ordeal.workloads.run.strikes;

import static dev.ordeal.checker.history.Nanos.SECOND;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.reach.Gap;
import dev.ordeal.checker.reach.Obstacle;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Extension;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Outline;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Prolongs a load in real time while the run has [gaps][Gap]: it waits for missing answers, and strikes again.
/// A run in simulated time starts over with a longer plan instead, so that its stored plan repeats it exactly.
public final class Overtime {
    /// Enough for several slow failovers.
    private static final long MAX_NANOS = 180 * SECOND;

    /// It waits for the answers of single nodes in steps that double up to this, before it strikes again.
    private static final long MAX_STEP_NANOS = 4 * SECOND;

    private final Scenario scenario;
    private final Cluster cluster;
    private final Recorder recorder;
    private final RecoveryWait recovery;
    private final StrikeProber prober;
    private final LoadTime load;
    private final Supplier<History> history;

    /// The planned strikes, followed by the added ones.
    private final List<Strike> strikes;

    /// The indexes of the strikes after which a node must catch up, among the added ones.
    private final List<Integer> catchUpPlaces = new ArrayList<>();

    private @Nullable Strikes current;
    private long loadStartNanos;
    private long endNanos;

    public Overtime(
            Scenario scenario,
            Cluster cluster,
            Recorder recorder,
            RecoveryWait recovery,
            StrikeProber prober,
            LoadTime load) {
        this(scenario, cluster, recorder, recovery, prober, load, keepOutline(scenario, recorder));
    }

    /// @param history supplies the run so far, in which the gaps are found
    public Overtime(
            Scenario scenario,
            Cluster cluster,
            Recorder recorder,
            RecoveryWait recovery,
            StrikeProber prober,
            LoadTime load,
            Supplier<History> history) {
        this.prober = prober;
        this.scenario = scenario;
        this.cluster = cluster;
        this.recorder = recorder;
        this.recovery = recovery;
        this.load = load;
        this.history = history;
        this.strikes = new ArrayList<>(scenario.strikes());
    }

    private static Supplier<History> keepOutline(Scenario scenario, Recorder recorder) {
        Outline outline = new Outline(scenario);
        recorder.keep(outline);
        return outline::toHistory;
    }

    /// Whether a run of this plan may have an overtime. A stored plan may not, because it keeps its faults.
    public static boolean isAllowedIn(Scenario scenario) {
        return scenario.plan().requests().mayAddStrikes() && scenario.spec().cluster().isRealTime();
    }

    public boolean isNeeded() {
        return !gaps().isEmpty();
    }

    private List<Gap> gaps() {
        return Reach.of(history.get()).map(Reach::findGapsOfLoad).orElse(List.of());
    }

    /// Call it when the planned faults are lifted. Completes when its own are lifted, too.
    public CompletableFuture<Void> run(long loadStartNanos) {
        this.loadStartNanos = loadStartNanos;
        LoadTime time = new LoadTime(load.scheduler(), load.waitFor(MAX_NANOS));
        CompletableFuture<Void> done =
                recovery.await(time, 0)
                        .thenCompose(recovered -> makeUpForSilence(time))
                        .thenCompose(answered -> attempt(0, time))
                        .thenRun(() -> endNanos = load.nanos());
        return recovery.track("further faults, because too little was tested", MAX_NANOS, done);
    }

    /// Lets the load go on without faults while the clients have had too few answers, up to a limit.
    private CompletableFuture<Void> makeUpForSilence(LoadTime time) {
        long limitNanos = Extension.computeMakeUpNanos(scenario.spec());
        LoadTime limit = new LoadTime(time.scheduler(), time.waitFor(limitNanos));
        return recovery.track("more answers without faults", limitNanos, awaitEnoughAnswers(limit));
    }

    private CompletableFuture<Void> awaitEnoughAnswers(LoadTime time) {
        return time.isOver() || gaps().stream().noneMatch(Gap.Unanswered.class::isInstance)
                ? completedFuture(null)
                : time.waitFor(2 * SECOND).thenCompose(later -> awaitEnoughAnswers(time));
    }

    private CompletableFuture<Void> attempt(int number, LoadTime time) {
        long answersBefore = recovery.answers();
        return awaitAnswers(time, SECOND)
                .thenCompose(gaps -> {
                    boolean staysDown =
                            !recovery.awaitsOverdue() && recovery.answers() == answersBefore;
                    Optional<Extension> extension = Extension.closing(gaps, scenario, number);
                    return time.isOver() || staysDown || extension.isEmpty()
                            ? completedFuture(null)
                            : strike(extension.get(), time)
                                    .thenCompose(lifted -> attempt(number + 1, time));
                });
    }

    /// Completes with the gaps that waiting has not closed.
    private CompletableFuture<List<Gap>> awaitAnswers(LoadTime time, long stepNanos) {
        return time.waitFor(stepNanos)
                .thenCompose(later -> {
                    List<Gap> gaps = gaps();
                    boolean mayHelp =
                            gaps.stream()
                                    .anyMatch(gap ->
                                            gap instanceof Gap.FaultsMissed missed
                                                    && missed.obstacle().cause()
                                                            == Obstacle.Cause.NOT_OBSERVED);
                    return mayHelp && stepNanos < MAX_STEP_NANOS && !time.isOver()
                            ? awaitAnswers(time, 2 * stepNanos)
                            : completedFuture(gaps);
                });
    }

    private CompletableFuture<Void> strike(Extension extension, LoadTime time) {
        List<Strike> added = extension.strikesFrom(time.nanos() - loadStartNanos, strikes);
        int earlierAdded = strikes.size() - scenario.strikes().size();
        extension.catchUpPlaces().forEach(place -> catchUpPlaces.add(earlierAdded + place));
        strikes.addAll(added);
        prober.hold(extension, added);
        current =
                new Strikes(
                        cluster, recorder, added, scenario.spec().cluster(), time.over(), prober);
        return current.run(recovery, loadStartNanos);
    }

    public Optional<String> inForce() {
        return Optional.ofNullable(current).flatMap(Strikes::inForce);
    }

    /// The plan with the strikes that were added; empty if there are none.
    public Optional<Scenario> extendedPlan() {
        long planned = scenario.spec().time().toNanos();
        List<Strike> added =
                strikes.stream()
                        .skip(scenario.strikes().size())
                        .map(strike -> strike.beginningAt(strike.atNanos() - planned))
                        .toList();
        if (added.isEmpty()) {
            return Optional.empty();
        }
        long length = Math.max(added.getLast().endNanos(), endNanos - loadStartNanos - planned);
        return Optional.of(new Extension(added, length, catchUpPlaces).appendedTo(scenario));
    }
}
