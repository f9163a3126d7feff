package dev.ordeal.workloads.run.strikes;

import static dev.ordeal.checker.history.Nanos.MILLI;
import static dev.ordeal.checker.history.NemesisEvent.FaultSkipped.LOAD_OVER;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Runs the planned strikes. For each one it chooses the nodes, injects the fault, probes it, waits, lifts it, and probes
/// again. Strikes that overlap in the plan run concurrently. The others follow one another, also if the one before
/// took longer than planned: see [#computeDueNanos]. Foreground and background strikes ([Fault#isBackground]) do not wait for each other.
///
/// In real time, foreground strikes also wait for the cluster to recover: see [Bursts].
/// On an [exact][Cluster#isExact] cluster no strike waits for another.
public final class Strikes {
    /// The time limit for finding a leader, for strikes that need one.
    private static final long LEADER_BOUND = 1_000 * MILLI;

    private static final long LEADER_INTERVAL = 50 * MILLI;

    /// The longest wait for the moment of a strike.
    private static final long MOMENT_BOUND = 1_000 * MILLI;

    /// The pause before a late strike, also where the plan has a shorter one: enough for an election and a few operations. Simulated
    /// nodes are quick enough for the shorter one.
    public static final long REST_NANOS = 500 * MILLI;

    /// In real time, a kind of fault gets at least this many strikes to take effect.
    private static final int ATTEMPTS = 3;

    private final Cluster cluster;
    private final Scheduler scheduler;
    private final Recorder recorder;
    private final List<Strike> planned;
    private final boolean simulated;
    private final boolean realTime;
    private final LoadTime load;
    private final ArmedTriggers triggers;
    private final StrikeProber prober;
    private StrikeOrder order = StrikeOrder.AS_PLANNED;
    private long startedNanos;

    /// The effect of an injection is checked only when this has completed.
    private CompletableFuture<Void> checkDue = completedFuture(null);

    /// What strikes wait for, so that they hit neither a silent cluster nor a probe. Null until the load begins.
    private @Nullable RecoveryWait recovery;

    /// The strikes whose triggers count from the first start.
    private final List<CompletableFuture<Long>> ofStart = new ArrayList<>();

    private final List<Strike> made = new ArrayList<>();
    private final Map<Integer, String> inForce = new TreeMap<>();

    /// For each strike of the relay, by its id, the future whose completion lifts it early.
    private final Map<Integer, CompletableFuture<Void>> reliefs = new HashMap<>();

    /// The ids of the strikes that have begun.
    private final Set<Integer> begun = new HashSet<>();

    /// The ids of the strikes that have ended, and of those that were effective.
    private final Set<Integer> finished = new HashSet<>();

    private final Set<Integer> effective = new HashSet<>();

    /// The number of steps in force with each injection. Clusters count equal injections as one, so the last of these steps lifts
    /// it.
    private final Map<Injection, Integer> holders = new HashMap<>();

    /// Completes when the first strike is in force.
    public final CompletableFuture<Void> firstInForce = new CompletableFuture<>();

    /// @param over completes at the end of the load, or of their [round][Rounds]: then no strike begins any more, and the current ones are lifted
    public Strikes(
            Cluster cluster,
            Recorder recorder,
            List<Strike> planned,
            ClusterKind kind,
            CompletableFuture<Void> over,
            StrikeProber prober) {
        this.prober = prober;
        this.simulated = kind == ClusterKind.SIM;
        this.realTime = kind.isRealTime();
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.recorder = recorder;
        this.planned = new ArrayList<>(planned);
        this.load = new LoadTime(scheduler, over);
        this.triggers = new ArmedTriggers(cluster, over);
    }

    /// Names the faults that are in force, joined by " + "; empty if there are none.
    public Optional<String> inForce() {
        return Optional.of(String.join(" + ", inForce.values())).filter(it -> !it.isEmpty());
    }

    /// The strikes so far, with their actual times and nodes. A plan with these strikes repeats them.
    public List<Strike> made() {
        return List.copyOf(made);
    }

    public boolean wasEffective(Strike strike) {
        return effective.contains(strike.id());
    }

    /// Whether some kind of fault was not effective yet, but a strike of it is planned or under way.
    public boolean areLate() {
        Set<String> late = new HashSet<>();
        planned.stream()
                .filter(strike -> !finished.contains(strike.id()))
                .forEach(strike -> late.add(strike.fault().kind()));
        planned.stream()
                .filter(it -> finished.contains(it.id()) && effective.contains(it.id()))
                .forEach(strike -> late.remove(strike.fault().kind()));
        return !late.isEmpty();
    }

    /// Lets this order hold strikes back and drop them. Call it before [#run].
    void follow(StrikeOrder strikeOrder) {
        order = strikeOrder;
    }

    /// Arms the triggers of the strikes that hit the first start. Call it before the nodes start.
    public void armForStart() {
        planned.stream()
                .filter(Strikes::hitsFirstStart)
                .forEach(strike -> ofStart.add(runStrike(strike)));
    }

    private static boolean hitsFirstStart(Strike strike) {
        return strike.trigger() != null && strike.trigger().inStart();
    }

    /// Begins the strikes. Completes when the last one has been lifted, as planned or because the load is over.
    ///
    /// @param originNanos the time of the scheduler at which the load began
    public CompletableFuture<Void> run(RecoveryWait recovery, long originNanos) {
        startedNanos = originNanos;
        this.recovery = recovery;
        List<Strike> foreground = new ArrayList<>();
        List<Strike> background = new ArrayList<>();
        List<Strike> relay = new ArrayList<>();
        List<CompletableFuture<?>> running = new ArrayList<>(ofStart);
        for (Strike strike : planned) {
            if (strike.trigger() == null) {
                (runsInBackground(strike) ? background : foreground).add(strike);
            } else if (strike.trigger().inRelay() && cluster.isExact()) {
                relay.add(strike);
                finished.add(strike.id()); // The load is not extended for it.
            } else if (!hitsFirstStart(strike)) {
                running.add(runStrike(strike));
            }
        }
        running.add(new Relay(cluster, triggers, load, this::runInRelay).run(relay, startedNanos));
        running.add(
                realTime
                        ? new Bursts(load, recovery, this::runInSequences)
                                .run(foreground, startedNanos)
                        : runInSequences(foreground, startedNanos));
        running.add(runInSequences(background, startedNanos));
        return CompletableFuture.allOf(running.toArray(CompletableFuture[]::new))
                .thenRun(() ->
                        planned.stream()
                                .filter(strike -> begun.add(strike.id()))
                                .forEach(strike -> recorder.recordSkipped(strike, LOAD_OVER)));
    }

    /// Injects a strike with a fixed course at once, in place of [#run]. Completes when it has been lifted.
    ///
    /// @param checkDue completes when its effect may be checked; the strike is not lifted before that
    public CompletableFuture<Void> runNow(Strike strike, CompletableFuture<Void> checkDue) {
        this.checkDue = checkDue;
        startedNanos = scheduler.nanos();
        return aimAndInject(strike, Optional.empty()).thenAccept(took -> {});
    }

    /// Whether the strike runs independently of the foreground strikes. In real time those may be delayed, so a background fault
    /// that is planned for exactly the same period as one of them runs in the foreground, too.
    private boolean runsInBackground(Strike strike) {
        return strike.fault().isBackground()
                && !(realTime && planned.stream().anyMatch(other -> accompanies(strike, other)));
    }

    private static boolean accompanies(Strike strike, Strike other) {
        return !other.fault().isBackground()
                && other.atNanos() == strike.atNanos()
                && other.durationNanos() == strike.durationNanos();
    }

    /// Divides the strikes into sequences that do not overlap within themselves, and runs these sequences concurrently.
    ///
    /// @param originNanos the time of the scheduler from which the planned times count
    private CompletableFuture<Void> runInSequences(List<Strike> strikes, long originNanos) {
        return CompletableFuture.allOf(
                divideIntoSequences(strikes).stream()
                        .map(sequence -> runOneByOne(sequence.iterator(), originNanos, null))
                        .toArray(CompletableFuture[]::new));
    }

    /// Divides strikes into as few lists as possible, so that those of a list do not overlap in the plan. Each strike follows the one
    /// that ended first, whose nodes have had the longest time to recover. Simulated strikes whose nodes are known wait for no other,
    /// because they must repeat an earlier run.
    private List<List<Strike>> divideIntoSequences(List<Strike> strikes) {
        List<List<Strike>> sequences = new ArrayList<>();
        strikes.stream()
                .sorted(Comparator.comparingLong(Strike::atNanos))
                .forEach(strike ->
                        sequences.stream()
                                .filter(sequence -> !cluster.isExact())
                                .filter(sequence -> !simulated || strike.course() == null)
                                .filter(sequence ->
                                        latestEnd(sequence.getLast()) <= strike.atNanos())
                                .min(
                                        Comparator.comparingLong(
                                                sequence -> latestEnd(sequence.getLast())))
                                .ifPresentOrElse(
                                        free -> free.add(strike),
                                        () -> sequences.add(new ArrayList<>(List.of(strike)))));
        return sequences;
    }

    private static long latestEnd(Strike strike) {
        return strike.endNanos() + (strike.moment() == null ? 0 : MOMENT_BOUND);
    }

    /// Runs the remaining strikes one after the other, each when it is due, until the load is over.
    private CompletableFuture<Void> runOneByOne(
            Iterator<Strike> strikes, long originNanos, @Nullable Lifted before) {
        Strike strike = takeNextNotDropped(strikes).orElse(null);
        if (load.isOver() || strike == null) {
            return completedFuture(null);
        }
        RecoveryWait wait = Objects.requireNonNull(recovery);
        boolean followsRecovery = !realTime && before != null && strike.course() == null;
        return order.awaitEarlier(strike)
                .thenCompose(
                        over -> followsRecovery ? wait.awaitIfSlow(load) : completedFuture(null))
                .thenCompose(answered ->
                        awaitTurn(strike, computeDueNanos(strike, originNanos, before), wait))
                .thenCompose(due -> prober.awaitTurn(strike))
                .thenCompose(due -> runUnlessTooLate(strike))
                .thenCompose(took -> runOneByOne(strikes, originNanos, new Lifted(strike, took)));
    }

    private Optional<Strike> takeNextNotDropped(Iterator<Strike> strikes) {
        while (strikes.hasNext()) {
            Strike strike = strikes.next();
            if (!order.drops(strike)) {
                return Optional.of(strike);
            }
        }
        return Optional.empty();
    }

    /// Runs a strike whose turn has come. One that does not begin is recorded as skipped at the end of [#run].
    private CompletableFuture<Long> runUnlessTooLate(Strike strike) {
        if (load.isOver()) {
            return completedFuture(0L);
        }
        if (order.drops(strike)) {
            prober.noteOver(strike);
            return completedFuture(0L);
        }
        return runWithRetries(strike).whenComplete((took, failure) -> order.noteOver(strike));
    }

    /// Waits until a strike is due. In simulated time, one that has yet to choose its nodes comes later by the time that probes and
    /// recoveries have taken. In real time, [Bursts] sees to that.
    private CompletableFuture<Void> awaitTurn(Strike strike, long dueNanos, RecoveryWait wait) {
        long lostNanos = wait.lostNanos();
        boolean isShifted = !realTime && strike.course() == null;
        return load.waitUntil(dueNanos + (isShifted ? lostNanos : 0))
                .thenCompose(due -> wait.recovered())
                .thenCompose(recovered ->
                        isShifted && wait.lostNanos() > lostNanos && !load.isOver()
                                ? awaitTurn(strike, dueNanos, wait)
                                : completedFuture(null));
    }

    /// Runs a strike, and in real time repeats it under a new id if no strike of its kind was effective. A short plan may have only
    /// one strike of a kind, and on a busy machine that one may find no leader, or its probe may time out, which would leave the run
    /// undecided. Plans with requested faults have [Overtime] instead.
    private CompletableFuture<Long> runWithRetries(Strike strike) {
        return runStrike(strike)
                .thenCompose(took -> {
                    finished.add(strike.id());
                    prober.noteOver(strike);
                    if (!realTime || load.isOver() || !needsRetry(strike.fault().kind())) {
                        return completedFuture(took);
                    }
                    int lastId = planned.stream().mapToInt(Strike::id).max().orElseThrow();
                    Strike retry = strike.numbered(lastId + 1);
                    planned.add(retry);
                    return load.waitFor(REST_NANOS).thenCompose(rested -> runWithRetries(retry));
                });
    }

    private boolean needsRetry(String kind) {
        List<Integer> ids =
                planned.stream()
                        .filter(strike -> strike.fault().kind().equals(kind))
                        .map(Strike::id)
                        .toList();
        return !recorder.isExtendedForMissingStrikes()
                && ids.size() < ATTEMPTS
                && finished.containsAll(ids)
                && ids.stream().noneMatch(effective::contains);
    }

    /// A strike that has ended, and how long it took to lift it. A killed process takes time to start, for example.
    private record Lifted(Strike strike, long tookNanos) {}

    /// The time at which the next strike begins: the planned time or, if the previous strike ended too late, after a pause. The
    /// nodes need the pause, because many bugs show only when the nodes work together again after a fault.
    private long computeDueNanos(Strike strike, long originNanos, @Nullable Lifted before) {
        long planned = originNanos + strike.atNanos();
        if (before == null) {
            return planned;
        }
        long gapNanos = strike.atNanos() - before.strike.endNanos();
        long rest = simulated ? Math.min(gapNanos, REST_NANOS) : REST_NANOS;
        return before.tookNanos <= gapNanos ? planned : Math.max(planned, scheduler.nanos() + rest);
    }

    /// Runs one strike. Completes when it was lifted, with the time that the lifting took, in nanoseconds.
    private CompletableFuture<Long> runStrike(Strike strike) {
        begun.add(strike.id());
        Primary primary = strike.primary();
        if (primary == null) {
            return runWhenTriggered(strike);
        }
        if (strike.trigger() == null) {
            return runAtPrimary(strike, primary);
        }
        finished.add(strike.id()); // The load is not extended for it.
        return load.waitUntil(startedNanos + strike.atNanos())
                .thenCompose(due -> runAtPrimary(strike, primary));
    }

    /// Aims the strike at the current primary, and runs it. If the primary is unknown, a strike with fixed nodes and no trigger is
    /// skipped, because it would count as effective at an idle standby, too. A trigger shows by itself whether it was aimed at the
    /// right node.
    private CompletableFuture<Long> runAtPrimary(Strike strike, Primary primary) {
        Optional<Strike> aimed = recorder.roles.aim(strike, primary, cluster);
        return aimed.isEmpty() && strike.course() != null && strike.trigger() == null
                ? skip(strike, "no acknowledged write has shown which node is the primary")
                : runWhenTriggered(aimed.orElse(strike));
    }

    /// Waits for the strike's trigger or moment, if it has one, and runs it. If the moment does not come in time, it runs without
    /// it.
    private CompletableFuture<Long> runWhenTriggered(Strike strike) {
        if (strike.trigger() != null) {
            return awaitTrigger(strike, strike.trigger());
        }
        return strike.moment() == null
                ? aimAndInject(strike, Optional.empty())
                : awaitMoment(
                                strike,
                                strike.moment(),
                                load.waitUntil(scheduler.nanos() + MOMENT_BOUND))
                        .thenCompose(node ->
                                aimAndInject(node.isEmpty() ? strike.at(null) : strike, node));
    }

    private CompletableFuture<Long> awaitTrigger(Strike strike, Trigger trigger) {
        finished.add(strike.id()); // The load is not extended for it.
        if (!cluster.isExact()) {
            return skip(strike, "a trigger needs --cluster virtual");
        }
        return triggers.awaitReached(trigger, startedNanos + strike.atNanos())
                .thenCompose(node -> {
                    if (node.isEmpty()) {
                        return skip(strike, "its event did not come");
                    }
                    return load.waitFor(trigger.delayNanos())
                            .thenCompose(due -> runAtNode(node.get(), strike));
                });
    }

    private CompletableFuture<Long> runInRelay(
            Strike strike, NodeId node, CompletableFuture<Void> relief) {
        begun.add(strike.id());
        reliefs.put(strike.id(), relief);
        return runAtNode(node, strike);
    }

    /// Runs the strike at the node that has reached its trigger. A fault of the leader hits the leader instead.
    private CompletableFuture<Long> runAtNode(NodeId node, Strike strike) {
        Optional<Course> course =
                load.isOver() || needsLeader(strike)
                        ? Optional.empty()
                        : strike.drawCourseAt(node, cluster.targets());
        return course.isPresent()
                ? inject(strike, course.get(), null)
                : aimAndInject(strike, Optional.empty());
    }

    /// Waits until a node reaches the moment; if the nodes of the strike are known, until one of them does.
    ///
    /// @param bound completes when the wait is over
    /// @return the node; empty if none reached it in time
    private CompletableFuture<Optional<NodeId>> awaitMoment(
            Strike strike, Moment moment, CompletableFuture<Void> bound) {
        CompletableFuture<NodeId> next = cluster.next(moment);
        return CompletableFuture.anyOf(next, bound)
                .thenCompose(either -> {
                    if (!next.isDone()) {
                        next.cancel(false);
                        return completedFuture(Optional.empty());
                    }
                    NodeId node = next.join();
                    Course fixedCourse = strike.course();
                    return fixedCourse == null || fixedCourse.touched().contains(node)
                            ? completedFuture(Optional.of(node))
                            : awaitMoment(strike, moment, bound);
                });
    }

    /// Chooses the strike's nodes, unless the plan fixes them, and injects it. Skips it if the load is over or no nodes fit.
    ///
    /// @param reached the node that has just reached the moment of the strike, which then hits it like a leader
    private CompletableFuture<Long> aimAndInject(Strike strike, Optional<NodeId> reached) {
        if (load.isOver()) {
            return skip(strike, LOAD_OVER);
        }
        Course fixedCourse = strike.course();
        if (fixedCourse != null) {
            return inject(strike, fixedCourse, null);
        }
        CompletableFuture<Optional<NodeId>> target =
                reached.isPresent()
                        ? completedFuture(reached)
                        : findLeader(strike, scheduler.nanos() + LEADER_BOUND);
        return target.thenCompose(leader -> {
            Optional<Course> course =
                    strike.drawCourse(listTargets(strike), leader)
                            .map(drawn -> prober.aim(strike, drawn, leader));
            boolean lacksLeader = leader.isEmpty() && needsLeader(strike);
            String why =
                    lacksLeader ? "there is no leader" : "the cluster has too few nodes for it";
            boolean isLeader = reached.isEmpty() || strike.moment() == Moment.ELECTED;
            return course.map(it -> inject(strike, it, isLeader ? leader.orElse(null) : null))
                    .orElseGet(() -> skip(strike, why));
        });
    }

    private List<NodeId> listTargets(Strike strike) {
        if (strike.fault() instanceof AtService) {
            return cluster.targets();
        }
        // A node that is gone for good cannot take over, so a transfer to it would test nothing.
        Set<NodeId> unfit = strike.fault().equals(Membership.TRANSFER) ? cluster.lost() : Set.of();
        return cluster.targets().stream()
                .filter(node -> !isSpared(node, strike) && !unfit.contains(node))
                .filter(node -> !Membership.spares(strike.fault(), node, cluster.roles()))
                .toList();
    }

    private boolean isSpared(NodeId node, Strike strike) {
        return cluster.testTemplates()
                .filter(templates -> templates.sparedBy(strike.fault()).contains(node))
                .isPresent();
    }

    private CompletableFuture<Long> skip(Strike strike, String why) {
        recorder.recordSkipped(strike, why);
        return completedFuture(0L);
    }

    /// Injects and lifts the steps of the course, with the probes before and after the strike.
    ///
    /// @param leader null unless the strike has just found it
    private CompletableFuture<Long> inject(Strike strike, Course course, @Nullable NodeId leader) {
        if (course.touched().stream().anyMatch(node -> isSpared(node, strike))) {
            return skip(strike, "it would hit the container of the test drivers");
        }
        if (course.nodes().stream()
                .anyMatch(node -> Membership.spares(strike.fault(), node, cluster.roles()))) {
            return skip(strike, "the role of its node is fixed");
        }
        made.add(strike.resolved(scheduler.nanos() - startedNanos, course));
        StrikeProbe probe = prober.attachTo(strike, course, Optional.ofNullable(leader));
        CompletableFuture<Void> ready = probe.runBeforeStrike();
        boolean waits = !ready.isDone();
        return ready.thenCompose(due ->
                        waits
                                ? findLeaderAgain(course, leader)
                                : completedFuture(Optional.ofNullable(leader)))
                .thenCompose(current ->
                        waits && load.isOver()
                                ? skip(strike, LOAD_OVER)
                                : injectSteps(strike, course, current.orElse(null), probe))
                .thenCompose(took -> probe.runAfterLift().thenApply(done -> took));
    }

    /// Finds the leader after a strike has waited for its probe, if it had found one before. A crash of all nodes does not ask, because
    /// it must follow its probe at once.
    private CompletableFuture<Optional<NodeId>> findLeaderAgain(
            Course course, @Nullable NodeId earlier) {
        return earlier == null || course.nodes().containsAll(cluster.nodes())
                ? completedFuture(Optional.empty())
                : cluster.leaders()
                        .thenApply(
                                leaders -> NodeStatus.newestLeader(leaders).map(NodeStatus::node));
    }

    private CompletableFuture<Long> injectSteps(
            Strike strike, Course course, @Nullable NodeId leader, StrikeProbe strikeProbe) {
        if (!simulated && course.steps().stream().anyMatch(this::repeatsStepsInForce)) {
            return skip(strike, "the same fault was still in force at its target");
        }
        long began = scheduler.nanos();
        recorder.recordStrikeBegan(strike, course, leader);
        inForce.put(strike.id(), strike.fault().text());
        Set<Course.Step> remainingSteps = new HashSet<>(course.steps());
        List<CompletableFuture<Long>> steps = new ArrayList<>();
        // If a step repeats an injection, it waits until the earlier one was lifted.
        // A rolling stop waits until the previous node serves again.
        Map<Injection, CompletableFuture<Long>> before = new HashMap<>();
        for (Course.Step step : course.steps()) {
            CompletableFuture<Void> due =
                    step.from() == 0
                            ? completedFuture(null)
                            : load.waitUntil(began + percentOfDuration(strike, step.from()));
            CompletableFuture<Long> last =
                    step.injection() instanceof Injection.Stopped && !steps.isEmpty()
                            ? steps.getLast()
                            : before.getOrDefault(step.injection(), completedFuture(0L));
            CompletableFuture<Long> done =
                    CompletableFuture.allOf(due, last)
                            .thenCompose(ready ->
                                    runStep(strike, step, began, remainingSteps, strikeProbe));
            before.put(step.injection(), done);
            steps.add(done);
        }
        return CompletableFuture.allOf(steps.toArray(CompletableFuture[]::new))
                .thenApply(
                        all -> steps.stream().mapToLong(CompletableFuture::join).max().orElse(0));
    }

    /// Whether the steps of this injection have run for another strike, and are not undone yet. They would not run again.
    private boolean repeatsStepsInForce(Course.Step step) {
        return step.injection().hasSteps() && holders.containsKey(step.injection());
    }

    /// Returns this percentage of the strike's duration, in nanoseconds.
    private static long percentOfDuration(Strike strike, int percent) {
        long duration = strike.durationNanos();
        return percent == 100 ? duration : duration / 100 * percent;
    }

    /// Removes the step from the remaining ones. After the last one, the strike is no longer in force.
    private void markStepEnded(Strike strike, Course.Step step, Set<Course.Step> remainingSteps) {
        remainingSteps.remove(step);
        if (remainingSteps.isEmpty()) {
            inForce.remove(strike.id());
        }
    }

    /// Injects one step, probes it, waits for its end, lifts it, and probes again. Completes with the time that the lifting took.
    private CompletableFuture<Long> runStep(
            Strike strike,
            Course.Step step,
            long began,
            Set<Course.Step> remainingSteps,
            StrikeProbe strikeProbe) {
        if (step.from() > 0 && load.isOver()) {
            markStepEnded(strike, step, remainingSteps);
            return completedFuture(0L);
        }
        Injection injection = step.injection();
        holders.merge(injection, 1, Integer::sum);
        ImpactMeter meter = new ImpactMeter(cluster, injection);
        return meter.begin()
                .thenCompose(measured -> cluster.strike(injection))
                .thenCompose(done -> {
                    meter.noteInForce();
                    recorder.recordInjected(strike, injection);
                    firstInForce.complete(null);
                    if (!(injection instanceof Injection.Steps)) {
                        strikeProbe.beginDuringStrike();
                    }
                    if (cluster.countsHits(injection)) {
                        return load.waitUntil(began + percentOfDuration(strike, step.to()))
                                .thenCompose(over -> cluster.probe(injection, true));
                    }
                    return checkDue.thenCompose(due -> cluster.probe(injection, true));
                })
                .thenCompose(probe -> {
                    recorder.recordProbe(strike, probe);
                    if (probe.asExpected()) {
                        effective.add(strike.id());
                        if (injection instanceof Injection.Steps) {
                            // Such a fault is in force only now that its steps have ended.
                            strikeProbe.beginDuringStrike();
                        }
                    }
                    // Steps may have waited for their turn, and take time themselves.
                    long from = injection instanceof Injection.Steps ? scheduler.nanos() : began;
                    CompletableFuture<Void> end =
                            awaitEnd(strike, from + percentOfDuration(strike, step.to()));
                    CompletableFuture<Void> relief = reliefs.get(strike.id());
                    return relief == null ? end : end.runAfterEither(relief, () -> {});
                })
                .thenCompose(over -> strikeProbe.runBeforeLift())
                .exceptionally(failure -> {
                    new ToolLog(Strikes.class).warn("{} failed", strike, failure);
                    Throwable cause =
                            failure instanceof CompletionException && failure.getCause() != null
                                    ? failure.getCause()
                                    : failure;
                    recorder.recordSkipped(
                            strike,
                            "it failed: "
                                    + Objects.requireNonNullElse(
                                            cause.getMessage(), cause.toString()));
                    return null;
                })
                .thenCompose(done -> meter.end())
                .thenCompose(impact -> {
                    recorder.recordImpact(strike, impact);
                    if (realTime && step.to() == 100 && effective.contains(strike.id())) {
                        finished.add(strike.id()); // The load is not extended for a restart.
                    }
                    return lift(injection);
                })
                .thenCompose(took -> {
                    markStepEnded(strike, step, remainingSteps);
                    List<NodeId> restoredNodes = new ArrayList<>(injection.nodes());
                    restoredNodes.removeAll(cluster.lost());
                    recorder.recordLifted(strike, restoredNodes);
                    return probeLifted(injection)
                            .thenAccept(probe -> recorder.recordProbeAfterLift(strike, probe))
                            .thenApply(healed -> took);
                });
    }

    /// Waits until a step of the strike is due to be lifted. The progress line names that wait, unless the run goes on beside it.
    private CompletableFuture<Void> awaitEnd(Strike strike, long endNanos) {
        CompletableFuture<Void> end = load.waitUntil(endNanos);
        return recovery == null || strike.fault().isBackground()
                ? end
                : recovery.track("the end of the fault", endNanos - load.nanos(), end);
    }

    private CompletableFuture<ProbeResult> probeLifted(Injection injection) {
        // Each strike undoes its own steps, even if the next strike of that fault is already
        // waiting.
        return holders.containsKey(injection) && (simulated || !injection.hasSteps())
                ? completedFuture(new ProbeResult(true, "another fault still has the same effect"))
                : cluster.probe(injection, false);
    }

    private CompletableFuture<Long> lift(Injection injection) {
        if (holders.merge(injection, -1, Integer::sum) > 0) {
            return completedFuture(0L);
        }
        holders.remove(injection);
        long began = scheduler.nanos();
        return cluster.heal(injection).thenApply(lifted -> scheduler.nanos() - began);
    }

    private static boolean needsLeader(Strike strike) {
        return strike.fault().aimsAtTheLeader() || strike.fault().needs().contains(Control.LEADER);
    }

    /// Finds the current leader. If the strike needs a leader and there is none, it tries again until the time limit.
    private CompletableFuture<Optional<NodeId>> findLeader(Strike strike, long untilNanos) {
        return cluster.leaders()
                .thenCompose(leaders -> {
                    var leader = NodeStatus.newestLeader(leaders).map(NodeStatus::node);
                    if (leader.isPresent()
                            || !needsLeader(strike)
                            || scheduler.nanos() >= untilNanos
                            || load.isOver()) {
                        return completedFuture(leader);
                    }
                    return load.waitUntil(scheduler.nanos() + LEADER_INTERVAL)
                            .thenCompose(later -> findLeader(strike, untilNanos));
                });
    }
}
