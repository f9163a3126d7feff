package dev.ordeal.search.application.planner;

import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.Rng;
import dev.ordeal.search.application.BurstPlan;
import dev.ordeal.search.application.Calibration;
import dev.ordeal.search.application.Combination;
import dev.ordeal.search.application.Grid;
import dev.ordeal.search.application.GridFault;
import dev.ordeal.search.application.LongHistories;
import dev.ordeal.search.application.TimeScale;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.Measurements;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses and draws the tries of an application that have crowds of requests: bursts at the combinations of the [Grid], a few very long
/// faults, [long histories][LongHistories], or the [strategies][FaultStrategy], which reach the faults and moments that the others lack.
final class Crowds {
    private static final int TRIES_PER_RANDOM = 5;
    private static final int TRIES_PER_LONG = 10;
    private static final int TRIES_PER_CUT = 10;
    private static final int MAX_FAILOVERS = 6;

    /// Comes after the survey and the first mild try.
    private static final int FAILOVER_TRY = 2;

    /// A shorter outage was no failover.
    private static final long MIN_FAILOVER_NANOS = SECOND / 2;

    /// What a try does.
    ///
    /// @param bursts its faults, each one combination or a pair
    /// @param history null unless its kind is [Kind#LONG_HISTORY]
    record Crowd(Kind kind, List<List<Combination>> bursts, LongHistories.@Nullable Turn history) {
        /// For a load that has no episodes.
        static final Crowd SURVEY = new Crowd(Kind.SURVEY, List.of());

        static final Crowd FAILOVER = new Crowd(Kind.FAILOVER, List.of());
        static final Crowd RANDOM = new Crowd(Kind.RANDOM, List.of());

        Crowd(Kind kind, List<List<Combination>> bursts) {
            this(kind, bursts, null);
        }
    }

    enum Kind {
        SURVEY,
        FAILOVER,
        /// Each primary loses all but its callers, until a standby has taken over.
        CUTS_FROM_PEERS,
        BURSTS,
        /// A few faults that outlast the usual timers.
        LONG_FAULTS,
        LONG_HISTORY,
        RANDOM,
        RANDOM_WITHOUT_POWER
    }

    final Grid grid;

    private final Space space;
    private final Swarm swarm;
    private final Services services;
    private final List<Fault> faults;
    private final LongHistories histories;
    private final SortedSet<Long> timers = new TreeSet<>();
    private Calibration calibration = Calibration.ASSUMED;
    private long failoverNanos;
    private boolean hasPlannedFailover;
    private int turns;
    private int turnsOfOthers;

    Crowds(Space space, Swarm swarm) {
        this.space = space;
        this.swarm = swarm;
        services = space.base().services();
        faults = space.faults(space.base().nodes());
        grid = new Grid(faults, services);
        histories = new LongHistories(grid);
    }

    Calibration calibration() {
        return calibration;
    }

    /// The longest that clients had to wait for one; 0 if none was seen.
    long failoverNanos() {
        return failoverNanos;
    }

    TimeScale timeScale() {
        return TimeScale.usual(timers, calibration);
    }

    void calibrate(Calibration ofSurvey) {
        calibration = ofSurvey;
        grid.calibrate(ofSurvey);
    }

    /// Takes any try of the generation that is over.
    ///
    /// @param crowd null if the try had episodes
    void learn(@Nullable Crowd crowd, Observation seen) {
        Measurements measured = seen.measurements();
        measured.timers().forEach(timer -> timers.add(timer.nanos()));
        if (Crowd.FAILOVER.equals(crowd)
                && seen.outageNanos() > MIN_FAILOVER_NANOS + 4 * calibration.operationNanos()) {
            failoverNanos = seen.outageNanos();
            timers.add(failoverNanos);
        }
        if (crowd != null
                && crowd.history != null
                && measured.application().calibration() != null) {
            histories.learn(calibration, measured.application().calibration());
        }
    }

    /// For a search with episodes. Every second crowd has a long history, which their fresh keys never get. Only the strategies know
    /// quorums, so they get two turns in three if a service replicates.
    Crowd besideEpisodes(Rng rng) {
        boolean replicates = !calibration.replicated().isEmpty();
        if (replicates && !hasPlannedFailover && !failovers().isEmpty()) {
            hasPlannedFailover = true;
            return Crowd.FAILOVER;
        }
        int turn = turns++;
        if (replicates && turn % 3 != 2) {
            return Crowd.RANDOM;
        }
        if (turn % 2 == 1) {
            LongHistories.Turn history = histories.takeTurn(rng);
            return new Crowd(Kind.LONG_HISTORY, List.of(), history);
        }
        Crowd crowd =
                switch (turnsOfOthers++ % 5) {
                    case 0 -> new Crowd(Kind.BURSTS, grid.takeConnectionFaults(rng));
                    case 1 -> new Crowd(Kind.BURSTS, grid.pairs(rng));
                    case 3 -> new Crowd(Kind.LONG_FAULTS, grid.takeLongFaults(rng));
                    default -> Crowd.RANDOM;
                };
        return crowd.bursts.isEmpty() ? Crowd.RANDOM : crowd;
    }

    /// For a search without episodes, whose bursts have to cover the whole grid.
    Crowd withoutEpisodes(int index, Rng rng) {
        if (index == FAILOVER_TRY && !failovers().isEmpty()) {
            return Crowd.FAILOVER;
        }
        if (!cuts().isEmpty() && turns++ % TRIES_PER_CUT == 0) {
            return new Crowd(Kind.CUTS_FROM_PEERS, List.of());
        }
        Crowd random =
                grid.postponesPower()
                        ? new Crowd(Kind.RANDOM_WITHOUT_POWER, List.of())
                        : Crowd.RANDOM;
        if (index > FAILOVER_TRY
                && index % (calibration.replicated().isEmpty() ? TRIES_PER_RANDOM : 2) == 1) {
            return random;
        }
        Crowd crowd =
                index % TRIES_PER_LONG == 0
                        ? new Crowd(Kind.LONG_FAULTS, grid.takeLongFaults(rng))
                        : new Crowd(Kind.BURSTS, grid.takeTurn(rng));
        return crowd.bursts.isEmpty() ? random : crowd;
    }

    /// The nodes that others of their service could stand in for, each with the fault that pauses it.
    private Map<NodeId, Fault> failovers() {
        Map<NodeId, Fault> pauses = new LinkedHashMap<>();
        for (Combination cell : grid.combinations()) {
            if (cell.column() == GridFault.PAUSE && cell.fault() instanceof AtService pause) {
                List<NodeId> nodes = Service.nodesNamed(pause.service(), services.nodes());
                if (nodes.size() > 1 && pauses.size() < MAX_FAILOVERS) {
                    nodes.stream().limit(3).forEach(node -> pauses.put(node, pause));
                }
            }
        }
        return pauses;
    }

    /// The primaries that may be cut off, each with that fault.
    private Map<Primary, Fault> cuts() {
        Map<Primary, Fault> cuts = new LinkedHashMap<>();
        for (Primary primary : calibration.primaries()) {
            GridFault.partitionOf(services.of(new NodeId(primary.node())), faults, services)
                    .ifPresent(partition -> cuts.put(primary, partition));
        }
        return cuts;
    }

    /// Empty if the try is left to the strategies.
    Optional<Candidate> draw(Crowd crowd, int index) {
        Rng rng = Rng.of(space.base().seed(), index);
        return bursts(crowd, index, rng)
                .map(bursts -> {
                    Scenario plan = bursts.scenario();
                    long length =
                            space.either(Space.Part.TIME, space.base().time(), plan.spec().time())
                                    .toNanos();
                    plan = withAverageRate(plan.until(length));
                    boolean outwaits =
                            crowd.kind != Kind.FAILOVER
                                    && crowd.kind != Kind.CUTS_FROM_PEERS
                                    && !space.fixed().contains(Space.Part.TIMEOUT)
                                    && pace().isEmpty()
                                    && rng.percent(Weights.PATIENT_CLIENTS_PERCENT);
                    return new Candidate(outwaits ? withPatientClients(plan) : plan, length);
                });
    }

    /// The combinations of the strikes with these ids.
    List<Combination> combinationsOf(Crowd crowd, int index, List<Integer> ids) {
        return bursts(crowd, index, Rng.of(space.base().seed(), index))
                .map(plan -> plan.combinationsOf(ids))
                .orElse(List.of());
    }

    /// Empty unless the try has bursts.
    private Optional<BurstPlan> bursts(Crowd crowd, int index, Rng rng) {
        if (crowd.kind == Kind.RANDOM || crowd.kind == Kind.RANDOM_WITHOUT_POWER) {
            return Optional.empty();
        }
        TimeScale usual = timeScale();
        // The longer a search runs, the more it can spend on one try.
        TimeScale scale =
                (crowd.kind == Kind.LONG_FAULTS
                                ? usual.beyond(Math.max(index, TRIES_PER_LONG) / 2)
                                : usual)
                        .atMost(
                                space.either(
                                        Space.Part.TIME,
                                        space.base().time().toNanos() / 3,
                                        Long.MAX_VALUE));

        BurstPlan plan = new BurstPlan(supply(crowd, rng), calibration, scale, fixed(), rng);
        if (crowd.kind == Kind.SURVEY) {
            plan.addSurvey();
        } else if (crowd.kind == Kind.FAILOVER) {
            failovers().forEach((node, pause) -> plan.addFailover(pause, node));
        } else if (crowd.kind == Kind.CUTS_FROM_PEERS) {
            cuts().forEach((primary, partition) -> plan.addCutFromPeers(partition, primary));
        } else if (crowd.history != null) {
            crowd.history.addTo(plan);
        }
        List<List<Combination>> ordered = new ArrayList<>(crowd.bursts);
        if (space.fixed().contains(Space.Part.TIME)) {
            Collections.shuffle(ordered, rng.random()); // The last ones may not fit.
        }
        ordered.forEach(plan::add);
        if (crowd.kind == Kind.LONG_FAULTS) {
            plan.addQuietTime();
        }
        plan.addLastBurst();
        return Optional.of(plan);
    }

    private Scenario supply(Crowd crowd, Rng rng) {
        if (crowd.history != null) {
            return swarm.drawnSupply(
                    crowd.history.keys(), calibration.drawTiming(rng), calibration, rng);
        }
        return crowd.kind == Kind.SURVEY || crowd.kind == Kind.FAILOVER
                ? swarm.calmSupply()
                : swarm.drawnSupply(calibration, rng);
    }

    private Optional<OwnLoad.Pace> pace() {
        return space.base().workload().own().map(OwnLoad::pace);
    }

    BurstPlan.Fixed fixed() {
        return new BurstPlan.Fixed(
                space.either(
                        Space.Part.RATE,
                        (long) (SECOND / space.base().rate()),
                        pace().map(pace -> SECOND / pace.rate()).orElse(0L)),
                space.pace() == null || space.pace().chosen() == null
                        ? 0
                        : space.pace().chosen().lasting().toNanos());
    }

    /// Reports show the rate, and a retest adds load by it.
    private Scenario withAverageRate(Scenario plan) {
        RunSpec spec = plan.spec();
        double average =
                Math.ceilDiv(
                                100_000L * Math.max(1, plan.plan().arrivals().size()),
                                spec.time().toMillis())
                        / 100.0;
        return plan.with(
                spec.withClientPace(
                        space.either(Space.Part.RATE, space.base().rate(), average),
                        spec.timeout()),
                plan.plan());
    }

    /// What a stalled request does afterwards is evidence only if its client is still there.
    private static Scenario withPatientClients(Scenario plan) {
        long longest =
                plan.plan().strikes().stream().mapToLong(Strike::durationNanos).max().orElse(0);
        return plan.withTiming(
                Objects.requireNonNull(plan.timing())
                        .forApplication(longest + plan.spec().timeout().toNanos()));
    }

    /// Narrows the window of a try that is left to the strategies. It has quorums only if its faults stay in a service that replicates.
    Window narrow(Crowd crowd, Window whole) {
        Rng rng = whole.rng();
        Stream<Fault> possible =
                faults.stream()
                        .filter(fault ->
                                crowd.kind == Kind.RANDOM
                                        || (!fault.needs().contains(Control.POWER)
                                                && fault != CallFault.FAIL));
        if (calibration.replicated().isEmpty() || !rng.percent(Weights.AT_REPLICAS_PERCENT)) {
            return whole.narrowed(possible.toList(), null);
        }
        Service service = services.named(rng.oneOf(calibration.replicated()));
        return whole.narrowed(
                possible.filter(fault ->
                                (!fault.isBackground()
                                                || fault.needs().contains(Control.DELAY_MESSAGES))
                                        && !(fault instanceof CallFault || fault instanceof Chore))
                        .map(fault ->
                                fault instanceof AtService aimed
                                        ? aimed
                                        : new AtService(fault, service.name()))
                        .filter(aimed ->
                                aimed.service().equals(service.name())
                                        && aimed.canHit(services.nodes()))
                        .map(Fault.class::cast)
                        .toList(),
                service);
    }
}
