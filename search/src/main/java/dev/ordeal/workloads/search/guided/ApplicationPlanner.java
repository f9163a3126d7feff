package dev.ordeal.workloads.search.guided;

import static dev.ordeal.workloads.search.strategy.Window.SECOND;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Rng;
import dev.ordeal.workloads.search.application.Calibration;
import dev.ordeal.workloads.search.application.Combination;
import dev.ordeal.workloads.search.application.BurstPlan;
import dev.ordeal.workloads.search.application.Grid;
import dev.ordeal.workloads.search.application.GridFault;
import dev.ordeal.workloads.search.application.Measurements;
import dev.ordeal.workloads.search.application.TimeScale;
import dev.ordeal.workloads.search.coverage.Candidate;
import dev.ordeal.workloads.search.strategy.Weights;
import dev.ordeal.workloads.search.strategy.Window;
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

/// Draws the tries of an application. Most go through the [Grid]; some have a few very long faults; and the rest are left to the
/// [strategies][FaultStrategy], which reach the faults and moments that the grid lacks.
final class ApplicationPlanner {
    private static final int TRIES_PER_RANDOM = 5;
    private static final int TRIES_PER_LONG = 10;
    private static final int MAX_FAILOVERS = 6;

    /// Comes after the survey and the first mild try.
    private static final int FAILOVER_TRY = 2;

    /// A shorter outage was no failover.
    private static final long MIN_FAILOVER_NANOS = SECOND / 2;

    private enum Kind {
        SURVEY,
        FAILOVER,
        GRID,
        LONG,
        RANDOM,
        RANDOM_WITHOUT_POWER
    }

    private record Assignment(Kind kind, List<List<Combination>> episodes) {
        Assignment(Kind kind) {
            this(kind, List.of());
        }
    }

    final Grid grid;

    private final Space space;
    private final Swarm swarm;
    private final Services services;
    private final List<Fault> faults;
    private final SortedSet<Long> timers = new TreeSet<>();
    private final List<Assignment> assignments =
            new ArrayList<>(List.of(new Assignment(Kind.SURVEY)));
    private Calibration calibration = Calibration.ASSUMED;
    private long failoverNanos;

    ApplicationPlanner(Space space, Swarm swarm) {
        this.space = space;
        this.swarm = swarm;
        services = space.base().services();
        faults = space.faults(space.base().nodes());
        grid = new Grid(faults, services);
    }

    /// The longest that clients had to wait for one; 0 if none was seen.
    long failoverNanos() {
        return failoverNanos;
    }

    Calibration calibration() {
        return calibration;
    }

    /// Takes a try of the generation that is over.
    void learn(int index, Observation seen) {
        Measurements measured = seen.measurements();
        if (measured == null) {
            return;
        }
        measured.timers().forEach(timer -> timers.add(timer.nanos()));
        if (index == 0 && measured.calibration() != null) {
            calibration = measured.calibration();
            grid.calibrate(calibration);
        }
        if (assignments.get(index).kind == Kind.FAILOVER
                && seen.outageNanos() > MIN_FAILOVER_NANOS + 4 * calibration.operationNanos()) {
            failoverNanos = seen.outageNanos();
            timers.add(failoverNanos);
        }
    }

    /// Decides what the tries before this one do.
    void assignUpTo(int end) {
        while (assignments.size() < end) {
            int index = assignments.size();
            assignments.add(assign(index, Rng.of(space.base().seed(), -index)));
        }
    }

    private Assignment assign(int index, Rng rng) {
        if (index == FAILOVER_TRY && !failovers().isEmpty()) {
            return new Assignment(Kind.FAILOVER);
        }
        Assignment random =
                new Assignment(grid.postponesPower() ? Kind.RANDOM_WITHOUT_POWER : Kind.RANDOM);
        if (index > FAILOVER_TRY
                && index % (calibration.replicated().isEmpty() ? TRIES_PER_RANDOM : 2) == 1) {
            return random;
        }
        Assignment ofGrid =
                index % TRIES_PER_LONG == 0
                        ? new Assignment(Kind.LONG, grid.takeLongFaults(rng))
                        : new Assignment(Kind.GRID, grid.takeTurn(rng));
        return ofGrid.episodes.isEmpty() ? random : ofGrid;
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

    /// Empty if the try is left to the strategies.
    Optional<Candidate> draw(int index) {
        Rng rng = Rng.of(space.base().seed(), index);
        return episodes(index, rng)
                .map(episodes -> {
                    Scenario plan = episodes.scenario();
                    long length =
                            space.either(Space.Part.TIME, space.base().time(), plan.spec().time())
                                    .toNanos();
                    plan = withAverageRate(plan.until(length));
                    boolean outwaits =
                            assignments.get(index).kind != Kind.FAILOVER
                                    && !space.fixed().contains(Space.Part.TIMEOUT)
                                    && pace().isEmpty()
                                    && rng.percent(Weights.PATIENT_CLIENTS_PERCENT);
                    return new Candidate(outwaits ? withPatientClients(plan) : plan, length);
                });
    }

    /// The combinations of a try whose strikes with these ids took effect.
    List<Combination> struck(int index, List<Integer> ids) {
        return episodes(index, Rng.of(space.base().seed(), index))
                .map(episodes -> episodes.combinationsOf(ids))
                .orElse(List.of());
    }

    private Optional<BurstPlan> episodes(int index, Rng rng) {
        Assignment assignment = assignments.get(index);
        Kind kind = assignment.kind;
        if (kind == Kind.RANDOM || kind == Kind.RANDOM_WITHOUT_POWER) {
            return Optional.empty();
        }
        TimeScale usual = TimeScale.usual(timers, calibration);
        // The longer a search runs, the more it can spend on one try.
        TimeScale scale =
                (kind == Kind.LONG ? usual.beyond(index / 2) : usual)
                        .atMost(
                                space.either(
                                        Space.Part.TIME,
                                        space.base().time().toNanos() / 3,
                                        Long.MAX_VALUE));
        Scenario supply =
                kind == Kind.SURVEY || kind == Kind.FAILOVER
                        ? swarm.calmSupply()
                        : swarm.drawnSupply(calibration, rng);
        BurstPlan episodes = new BurstPlan(supply, calibration, scale, fixed(), rng);
        if (kind == Kind.SURVEY) {
            episodes.addSurvey();
        } else if (kind == Kind.FAILOVER) {
            failovers().forEach((node, pause) -> episodes.addFailover(pause, node));
        }
        List<List<Combination>> ordered = new ArrayList<>(assignment.episodes);
        if (space.fixed().contains(Space.Part.TIME)) {
            Collections.shuffle(ordered, rng.random()); // The last ones may not fit.
        }
        ordered.forEach(episodes::add);
        if (kind == Kind.LONG) {
            episodes.addQuietTime();
        }
        episodes.addLastBurst();
        return Optional.of(episodes);
    }

    private Optional<OwnLoad.Pace> pace() {
        return space.base().workload().own().map(OwnLoad::pace);
    }

    private BurstPlan.Fixed fixed() {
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
    Window narrow(int index, Window whole) {
        Rng rng = whole.rng();
        Stream<Fault> possible =
                faults.stream()
                        .filter(fault ->
                                assignments.get(index).kind == Kind.RANDOM
                                        || (!fault.needs().contains(Control.POWER)
                                                && fault != CallFault.FAIL));
        if (calibration.replicated().isEmpty() || !rng.percent(Weights.AT_REPLICAS_PERCENT)) {
            return whole.narrowed(possible.toList(), null);
        }
        Service service = services.named(rng.oneOf(calibration.replicated()));
        return whole.narrowed(
                possible.filter(fault ->
                                !fault.isBackground()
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
