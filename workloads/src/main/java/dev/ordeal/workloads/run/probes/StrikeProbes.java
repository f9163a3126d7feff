package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Disruption;
import dev.ordeal.checker.reach.ProbeEvents;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Disruptions;
import dev.ordeal.workloads.plan.Extension;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import dev.ordeal.workloads.run.strikes.StrikeProber;
import dev.ordeal.workloads.run.strikes.Strikes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Gives a probe to each strike that isolates a node or crashes all of them, and to the one after which a node must catch up, one probe at a time. Most probes take what time their
/// strike leaves them. A [held strike][ProbePlan#heldStrikes] waits for its probe instead, and the following strikes wait for it.
final class StrikeProbes implements StrikeProber {
    private final RunSpec spec;
    private final List<Strike> planned;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final Disruptions disruptions;
    private final boolean hasReplicas;
    private final ProbeTurns turns;
    private final Isolations isolations;
    private final Crashes crashes;
    private final CatchUpProbe catchUp;
    private final ServiceProbes service;
    private final RetryProbe retries;
    private final MemberProbe members;
    private final LearnerProbe learners;
    private final StrikeQueue queue = new StrikeQueue();
    private final Recorder recorder;
    private ProbePlan plan;

    /// Completes when the probes are over that come before all strikes; null until they begin.
    private @Nullable CompletableFuture<Void> ofMembers;

    /// The ids of the held strikes that are in the plan and not over.
    private final Set<Integer> pending = new HashSet<>();

    StrikeProbes(
            Scenario scenario,
            ProbePlanner planner,
            Cluster cluster,
            Recorder recorder,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load,
            RetryProbe retries) {
        this.spec = scenario.spec();
        this.planned = scenario.strikes();
        this.plan = scenario.rules().probes();
        this.recorder = recorder;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.disruptions = new Disruptions(spec.services().nodes());
        this.hasReplicas = planner.hasReplicas();
        this.turns = new ProbeTurns(calls, recorder, recovery, load, spec.cluster().isRealTime());
        ProbeStrikes strikes = new ProbeStrikes(scenario, cluster, recorder, load);
        this.retries = retries;
        this.isolations =
                new Isolations(
                        scenario, planner, cluster, recorder, calls, recovery, load, strikes);
        this.learners =
                new LearnerProbe(planner.planMembers(), cluster, calls, strikes, isolations, load);
        this.crashes =
                new Crashes(
                        planner.planHardestCases(),
                        cluster,
                        recorder,
                        calls,
                        recovery,
                        load,
                        strikes,
                        isolations,
                        spec.seed());
        this.service = new ServiceProbes(spec, planner, cluster, calls, recovery, load, strikes);
        this.catchUp =
                new CatchUpProbe(
                        scenario,
                        planner,
                        cluster,
                        recorder,
                        calls,
                        recovery,
                        load,
                        isolations,
                        strikes,
                        retries);
        this.members =
                new MemberProbe(
                        planner,
                        spec,
                        cluster,
                        recorder,
                        calls,
                        strikes,
                        isolations,
                        catchUp,
                        load);
        planned.stream().filter(this::isHeld).forEach(strike -> pending.add(strike.id()));
    }

    /// Keeps a key of the load without data for each held strike that isolates a node, unless probes have fresh keys.
    void keepKeysUnchanged() {
        if (hasReplicas && !calls.keys.hasFreshProbeKeys()) {
            long isolations =
                    planned.stream()
                            .filter(strike ->
                                    isHeld(strike)
                                            && !plan.catchesUpAfter(strike)
                                            && disruptions.canIsolate(strike.fault()))
                            .count();
            calls.keys.borrowed.keepUnchanged(Math.toIntExact(isolations));
        }
    }

    /// Prepares the keys of the first probe. Call it before the load.
    CompletableFuture<Void> prepare() {
        return turns.prepareFirstKeys(spec.cluster().healing().toNanos());
    }

    @Override
    public void hold(Extension extension, List<Strike> added) {
        plan = extension.addProbes(plan, added);
    }

    @Override
    public boolean awaitsHeldStrikes() {
        return !pending.isEmpty();
    }

    @Override
    public void noteOver(Strike strike) {
        queue.leave(strike);
        // The load goes on for a moment, so that each node can answer again.
        var _ =
                load.waitFor(pending.contains(strike.id()) ? Strikes.REST_NANOS : 0)
                        .thenRun(() -> pending.remove(strike.id()));
    }

    private boolean isHeld(Strike strike) {
        return plan.holds(strike);
    }

    @Override
    public CompletableFuture<Void> awaitTurn(Strike strike) {
        if (ofMembers == null) {
            ofMembers = members.run().thenCompose(probed -> learners.run());
        }
        return recovery.delayStrikesUntil(ofMembers, load).thenCompose(done -> awaitQueue(strike));
    }

    private CompletableFuture<Void> awaitQueue(Strike strike) {
        // A change of the members runs in the background, but can move the leader or take the
        // majority from a probe.
        boolean disturbsProbes =
                !strike.fault().isBackground() || strike.fault() instanceof Membership;
        // The user's pace and a schedule keep their overlaps.
        boolean takesTurn = plan.awaitsFailover() && strike.course() == null && disturbsProbes;
        CompletableFuture<Void> turn =
                takesTurn ? queue.enter(strike, isHeld(strike)) : completedFuture(null);
        return (turn.isDone() ? turn : turn.runAfterEither(load.over(), () -> {}))
                .thenCompose(due -> isHeld(strike) ? awaitReady(strike) : completedFuture(null));
    }

    private CompletableFuture<Void> awaitReady(Strike held) {
        boolean needsRoles =
                hasReplicas && plan.awaitsFailover() && disruptions.canIsolate(held.fault());
        return turns.awaitFree()
                .thenCompose(free -> retries.awaitIdle())
                .thenCompose(free ->
                        needsRoles ? isolations.awaitSingleLeader() : completedFuture(null));
    }

    @Override
    public Course aim(Strike strike, Course drawn, Optional<NodeId> leader) {
        if (!isHeld(strike) || !hasReplicas) {
            return drawn;
        }
        if (plan.catchesUpAfter(strike)) {
            return catchUp.aim(strike, drawn, leader);
        }
        if (isOnlyForService(strike)) {
            return service.aim(strike, drawn, leader);
        }
        boolean hasLaterStrike =
                planned.stream()
                        .filter(other ->
                                isHeld(other)
                                        && !plan.catchesUpAfter(other)
                                        && disruptions.cutsGroups(other.fault())
                                                == disruptions.cutsGroups(strike.fault())
                                        && other.fault().kind().equals(strike.fault().kind()))
                        .anyMatch(other -> other.atNanos() > strike.atNanos());
        return isolations.choice.aim(strike, drawn, leader, hasLaterStrike);
    }

    /// Whether a strike is held until the other nodes serve, although it isolates nobody.
    private boolean isOnlyForService(Strike strike) {
        return isHeld(strike)
                && plan.awaitsFailover()
                && !disruptions.canIsolate(strike.fault())
                && service.canProbe(strike.fault());
    }

    @Override
    public StrikeProbe attachTo(Strike strike, Course course, Optional<NodeId> leader) {
        if (plan.catchesUpAfter(strike)) {
            return catchUp.findAbsence(strike, course, leader)
                    .map(absence ->
                            retries.addToAbsence(
                                    catchUp.newProbe(turns.begin(strike, plan), absence),
                                    absence.away(),
                                    leader))
                    .orElse(StrikeProbe.NONE);
        }
        if (isOnlyForService(strike)) {
            return service.classify(strike, course)
                    .map(hit -> service.newProbe(turns.begin(strike, plan), course, hit))
                    .orElse(StrikeProbe.NONE);
        }
        boolean isHeld = isHeld(strike);
        Disruption disruption =
                disruptions
                        .classify(strike.fault(), course, leader)
                        .or(() -> isHeld ? findLeadersHalf(course, leader) : Optional.empty())
                        .orElse(null);
        boolean isReady = turns.isFree() && strike.moment() == null && strike.trigger() == null;
        if (disruption == null
                || (disruption.kind().isolates() && !hasReplicas)
                || !(isReady || isHeld)) {
            return StrikeProbe.NONE;
        }
        if (course.steps().getFirst().injection().hasSteps()) {
            recorder.annotate(now -> ProbeEvents.disrupts(now, strike.id(), disruption));
        }
        ProbeTurns.Turn turn = turns.begin(strike, plan);
        if (!disruption.kind().isolates()) {
            StrikeProbe probe = crashes.newProbe(turn, disruption.kind());
            return isHeld ? retries.addToCrash(probe) : probe;
        }
        StrikeProbe probe = isolations.newProbe(turn, disruption, leader);
        List<NodeId> victims = disruption.victims().stream().map(NodeId::new).toList();
        if (!isHeld) {
            return probe;
        }
        StrikeProbe withRetries = retries.addToAbsence(probe, victims, leader);
        boolean forcesFailover =
                turn.awaitsFailover
                        && disruption.kind() == Disruption.Kind.CUT
                        && disruption.fits(disruptions.nodes().size());
        return leader.filter(node -> forcesFailover && victims.contains(node))
                .map(node -> retries.addToCutOfLeader(withRetries, node, catchUp::newPromotion))
                .orElse(withRetries);
    }

    /// A cut into two equal halves isolates no minority. The half with the leader is probed like one.
    private Optional<Disruption> findLeadersHalf(Course course, Optional<NodeId> leader) {
        return disruptions.findHalfOf(isolations.choice.guessLeaders(leader).getFirst(), course);
    }
}
