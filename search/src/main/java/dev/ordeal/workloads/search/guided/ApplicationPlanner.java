package dev.ordeal.workloads.search.guided;

import static dev.ordeal.workloads.search.strategy.Window.SECOND;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Rng;
import dev.ordeal.workloads.search.application.BurstPlan;
import dev.ordeal.workloads.search.application.Calibration;
import dev.ordeal.workloads.search.application.Combination;
import dev.ordeal.workloads.search.application.EpisodeDesigns;
import dev.ordeal.workloads.search.application.EpisodeResults;
import dev.ordeal.workloads.search.application.Grid;
import dev.ordeal.workloads.search.application.GridFault;
import dev.ordeal.workloads.search.application.Measurements;
import dev.ordeal.workloads.search.application.Passes;
import dev.ordeal.workloads.search.application.Profile;
import dev.ordeal.workloads.search.application.Share;
import dev.ordeal.workloads.search.application.Site;
import dev.ordeal.workloads.search.application.Survey;
import dev.ordeal.workloads.search.application.TimeScale;
import dev.ordeal.workloads.search.coverage.Candidate;
import dev.ordeal.workloads.search.serial.SerialLesson;
import dev.ordeal.workloads.search.serial.SerialSearch;
import dev.ordeal.workloads.search.strategy.Weights;
import dev.ordeal.workloads.search.strategy.Window;
import dev.ordeal.workloads.session.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Draws the tries of an application. Most are episodes, which go through the [Passes]. The others have crowds of requests: bursts at the
/// combinations of the [Grid], a few very long faults, or the [strategies][FaultStrategy], which reach the faults and moments that both
/// lack. A load that has no episodes, such as test commands, gets only crowds.
final class ApplicationPlanner {
    private static final int TRIES_PER_RANDOM = 5;
    private static final int TRIES_PER_LONG = 10;
    private static final int MAX_FAILOVERS = 6;

    /// Comes after the survey and the first mild try.
    private static final int FAILOVER_TRY = 2;

    /// A shorter outage was no failover.
    private static final long MIN_FAILOVER_NANOS = SECOND / 2;

    private static final int TRIES_PER_CROWD_IN_FIRST_PASS = 4;

    /// A generation may end early, so that the episodes which did not count are planned again soon. It has work for this many cores.
    private static final int MIN_GENERATION = 2;

    /// Generations are short while the serial check has work, because an anomaly is confirmed only in the next one.
    private static final int MAX_SERIAL_GENERATION = 4;

    /// What a try does.
    private sealed interface Assignment {}

    private record OfPass(Passes.Turn turn) implements Assignment {}

    private record OfSerialCheck(List<Episode> episodes) implements Assignment {}

    /// @param isLong whether its few faults outlast the usual timers
    private record OfGrid(List<List<Combination>> bursts, boolean isLong) implements Assignment {}

    private enum Other implements Assignment {
        SURVEY,
        FAILOVER,
        RANDOM,
        RANDOM_WITHOUT_POWER
    }

    final Grid grid;

    /// Null unless the serial check is on.
    final @Nullable SerialSearch serial;

    private final Space space;
    private final Swarm swarm;
    private final Services services;
    private final List<Fault> faults;
    private final SortedSet<Long> timers = new TreeSet<>();
    private final List<Assignment> assignments = new ArrayList<>();
    private Calibration calibration = Calibration.ASSUMED;
    private long failoverNanos;

    /// Both are null until a survey has reached its end, and stay so unless the load has episodes.
    private @Nullable Profile profile;

    private @Nullable Passes passes;
    private int turns;
    private int crowds;

    ApplicationPlanner(Space space, Swarm swarm) {
        this.space = space;
        this.swarm = swarm;
        services = space.base().services();
        faults = space.faults(space.base().nodes());
        grid = new Grid(faults, services);
        Share share = space.share();
        serial =
                space.checksSerially()
                        ? new SerialSearch(
                                space.base(),
                                faults,
                                pair -> SerialSearch.shardOf(pair, share.shards()) == share.shard())
                        : null;
        // Serial tries skip the user's checks, so the survey that evaluates them comes first.
        assignments.add(
                Optional.ofNullable(serial)
                        .filter(search -> space.ownChecks().isEmpty())
                        .flatMap(search -> search.assign(0))
                        .<Assignment>map(OfSerialCheck::new)
                        .orElse(Other.SURVEY));
    }

    /// The longest that clients had to wait for one; 0 if none was seen.
    long failoverNanos() {
        return failoverNanos;
    }

    Calibration calibration() {
        return calibration;
    }

    Optional<Passes> passes() {
        return Optional.ofNullable(passes);
    }

    /// The options that shape a crowd also ask for one.
    private boolean hasEpisodes() {
        return space.base().workload().name().equals(OwnLoad.OPERATIONS)
                && Collections.disjoint(
                        space.fixed(),
                        Set.of(Space.Part.TIME, Space.Part.RATE, Space.Part.CLIENTS));
    }

    /// Takes a try at once. That changes no plan, because turns are given out only between generations.
    ///
    /// @return the combinations of the grid that it has struck
    List<Combination> count(int index, Observation seen) {
        Measurements measured = seen.measurements();
        Assignment assignment = assignments.get(index);
        if (serial != null && assignment instanceof OfSerialCheck) {
            serial.learn(
                    index,
                    Optional.ofNullable(measured)
                            .map(Measurements::serial)
                            .orElse(SerialLesson.NONE));
            return List.of();
        }
        if (passes != null && assignment instanceof OfPass(var turn)) {
            passes.learn(
                    turn,
                    Optional.ofNullable(measured)
                            .map(Measurements::episodes)
                            .orElse(EpisodeResults.NONE),
                    seen.result() == ExitCode.VALID || seen.result() == ExitCode.VIOLATED,
                    seen.result() == ExitCode.VIOLATED);
        }
        if (measured == null) {
            return List.of();
        }
        for (Site site : measured.sites()) {
            grid.add(site, /* isRare= */ index > 1 && assignment != Other.SURVEY);
            if (passes != null && grid.has(site)) {
                passes.add(site);
            }
        }
        // An earlier release gave this try another plan.
        boolean isUnknown = hasEpisodes() && measured.episodes() == null;
        return isUnknown || passes != null
                ? List.of()
                : bursts(index, Rng.of(space.base().seed(), index))
                        .map(plan -> plan.combinationsOf(measured.struck()))
                        .orElse(List.of());
    }

    /// The number of sites at which no try can strike.
    int leftOutSites() {
        Set<Site> leftOut = new HashSet<>(grid.leftOut());
        if (profile != null) {
            profile.points().forEach(point -> leftOut.remove(point.site()));
        }
        return leftOut.size();
    }

    /// Takes a try of the generation that is over.
    void learn(int index, Observation seen) {
        Measurements measured = seen.measurements();
        if (measured == null) {
            return;
        }
        measured.timers().forEach(timer -> timers.add(timer.nanos()));
        if (assignments.get(index) == Other.SURVEY && measured.calibration() != null) {
            calibration = measured.calibration();
            grid.calibrate(calibration);
        }
        if (measured.profile() != null) {
            profile = measured.profile();
            passes = new Passes(profile, calibration, space.base(), faults, space.share());
        }
        if (assignments.get(index) == Other.FAILOVER
                && seen.outageNanos() > MIN_FAILOVER_NANOS + 4 * calibration.operationNanos()) {
            failoverNanos = seen.outageNanos();
            timers.add(failoverNanos);
        }
    }

    /// Decides what the tries of the next generation do, and returns the index after them, which is at most `end`.
    int assignUpTo(int end) {
        int first = assignments.size();
        for (int index = first; index < end; index++) {
            Rng rng = Rng.of(space.base().seed(), -index);
            if (serial != null && !serial.isFinished()) {
                if (index - first == MAX_SERIAL_GENERATION) {
                    break;
                }
                // Retries leave half of a generation to the other faults, and races nothing.
                Optional<List<Episode>> episodes =
                        serial.isUrgent() || index - first < MAX_SERIAL_GENERATION / 2
                                ? serial.assign(index)
                                : Optional.empty();
                if (episodes.isPresent()) {
                    assignments.add(new OfSerialCheck(episodes.get()));
                    continue;
                }
                if (serial.isUrgent()) {
                    break;
                }
            }
            if (!assignments.contains(Other.SURVEY)) {
                assignments.add(Other.SURVEY);
                break;
            }
            if (passes == null) {
                assignments.add(
                        index == first && hasEpisodes() ? Other.SURVEY : assignCrowd(index, rng));
            } else if (index - first < MIN_GENERATION || !passes.awaitsResultsOfFirstPass()) {
                assignments.add(assign(passes, rng));
            } else {
                break;
            }
        }
        return assignments.size();
    }

    private Assignment assign(Passes open, Rng rng) {
        int turn = turns++;
        boolean replicates = !calibration.replicated().isEmpty();
        if (replicates && turn == 1 && !failovers().isEmpty()) {
            return Other.FAILOVER;
        }
        boolean isCrowd =
                (open.hasUnplannedFirstPass() && !replicates)
                        ? turn % TRIES_PER_CROWD_IN_FIRST_PASS == 2
                        : turn % 2 == 1;
        Optional<Passes.Turn> episodes = isCrowd ? Optional.empty() : open.takeTurn(rng);
        return episodes.<Assignment>map(OfPass::new)
                .orElseGet(() -> crowdBesideEpisodes(replicates, rng));
    }

    /// Takes the kinds of crowd in turn. Only the strategies know quorums, so they get most turns if a service replicates.
    private Assignment crowdBesideEpisodes(boolean replicates, Rng rng) {
        int turn = crowds++;
        if (replicates && turn % 3 != 2) {
            return Other.RANDOM;
        }
        OfGrid ofGrid =
                switch ((replicates ? turn / 3 : turn) % 6) {
                    case 0 -> new OfGrid(grid.takeConnectionFaults(rng), false);
                    case 1 -> new OfGrid(grid.pairs(rng), false);
                    case 3 -> new OfGrid(grid.singleFaults(rng), false);
                    case 4 -> new OfGrid(grid.takeLongFaults(rng), true);
                    default -> null;
                };
        return ofGrid == null || ofGrid.bursts.isEmpty() ? Other.RANDOM : ofGrid;
    }

    private Assignment assignCrowd(int index, Rng rng) {
        if (index == FAILOVER_TRY && !failovers().isEmpty()) {
            return Other.FAILOVER;
        }
        Assignment random = grid.postponesPower() ? Other.RANDOM_WITHOUT_POWER : Other.RANDOM;
        if (index > FAILOVER_TRY
                && index % (calibration.replicated().isEmpty() ? TRIES_PER_RANDOM : 2) == 1) {
            return random;
        }
        OfGrid ofGrid =
                index % TRIES_PER_LONG == 0
                        ? new OfGrid(grid.takeLongFaults(rng), true)
                        : new OfGrid(grid.takeTurn(rng), false);
        return ofGrid.bursts.isEmpty() ? random : ofGrid;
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
        Assignment assignment = assignments.get(index);
        if (assignment == Other.SURVEY && hasEpisodes()) {
            return Optional.of(
                    whole(Survey.of(swarm.calmSupply(), !space.fixed().contains(Space.Part.KEYS))));
        }
        if (assignment instanceof OfSerialCheck(var episodes)) {
            return Optional.of(whole(Survey.withEpisodes(swarm.calmSupply(), episodes)));
        }
        if (assignment instanceof OfPass(var turn)) {
            return Optional.of(whole(episodes(turn, rng)));
        }
        return bursts(index, rng)
                .map(bursts -> {
                    Scenario plan = bursts.scenario();
                    long length =
                            space.either(Space.Part.TIME, space.base().time(), plan.spec().time())
                                    .toNanos();
                    plan = withAverageRate(plan.until(length));
                    boolean outwaits =
                            assignments.get(index) != Other.FAILOVER
                                    && !space.fixed().contains(Space.Part.TIMEOUT)
                                    && pace().isEmpty()
                                    && rng.percent(Weights.PATIENT_CLIENTS_PERCENT);
                    return new Candidate(outwaits ? withPatientClients(plan) : plan, length);
                });
    }

    private static Candidate whole(Scenario plan) {
        return new Candidate(plan, plan.spec().time().toNanos());
    }

    /// The first pass has each power failure once, so it takes the disks that lose most.
    private Scenario episodes(Passes.Turn turn, Rng rng) {
        Scenario supply = swarm.drawnSupply(calibration, rng);
        Scenario base =
                turn.isOfFirstPass()
                        ? supply.withDisk(Objects.requireNonNullElse(space.disk(), DiskKind.STRICT))
                        : supply;
        return new EpisodeDesigns(
                        base,
                        Objects.requireNonNull(profile),
                        calibration,
                        TimeScale.usual(timers, calibration),
                        fixed().faultNanos(),
                        rng)
                .plan(turn.experiments(), !turn.isOfFirstPass());
    }

    /// Empty unless the try has bursts.
    private Optional<BurstPlan> bursts(int index, Rng rng) {
        Assignment assignment = assignments.get(index);
        if (!(assignment instanceof OfGrid
                || assignment == Other.FAILOVER
                || (assignment == Other.SURVEY && !hasEpisodes()))) {
            return Optional.empty();
        }
        OfGrid ofGrid = assignment instanceof OfGrid given ? given : new OfGrid(List.of(), false);
        TimeScale usual = TimeScale.usual(timers, calibration);
        // The longer a search runs, the more it can spend on one try.
        TimeScale scale =
                (ofGrid.isLong ? usual.beyond(Math.max(index, TRIES_PER_LONG) / 2) : usual)
                        .atMost(
                                space.either(
                                        Space.Part.TIME,
                                        space.base().time().toNanos() / 3,
                                        Long.MAX_VALUE));
        Scenario supply =
                assignment == Other.SURVEY || assignment == Other.FAILOVER
                        ? swarm.calmSupply()
                        : swarm.drawnSupply(calibration, rng);
        BurstPlan plan = new BurstPlan(supply, calibration, scale, fixed(), rng);
        if (assignment == Other.SURVEY) {
            plan.addSurvey();
        } else if (assignment == Other.FAILOVER) {
            failovers().forEach((node, pause) -> plan.addFailover(pause, node));
        }
        List<List<Combination>> ordered = new ArrayList<>(ofGrid.bursts);
        if (space.fixed().contains(Space.Part.TIME)) {
            Collections.shuffle(ordered, rng.random()); // The last ones may not fit.
        }
        ordered.forEach(plan::add);
        if (ofGrid.isLong) {
            plan.addQuietTime();
        }
        plan.addLastBurst();
        return Optional.of(plan);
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
                                assignments.get(index) == Other.RANDOM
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
