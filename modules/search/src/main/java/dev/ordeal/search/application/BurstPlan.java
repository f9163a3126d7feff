package dev.ordeal.search.application;

import static dev.ordeal.search.strategy.Window.MILLI;
import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.Rng;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Builds a try with crowds of requests and timed faults, one fault after the other.
///
/// ```
/// quiet    burst          burst   burst    recovery    reads
///          ||||||||        ||||   ||||                 | | |
///            [------ fault ------]
/// ```
///
/// The first burst leads to the event. The second one acts when leases have expired, and the third meets what was held back.
public final class BurstPlan {
    static final int SURVEYED_OF_KIND = 3;

    private static final int FIRST_BURST = 10;
    private static final int LATER_BURST = 4;
    private static final int BURSTS_WITH_BROKEN_CONNECTIONS = 3;
    private static final long RECONNECT_NANOS = 500 * MILLI;
    private static final long SURVEY_IDLE_NANOS = 10 * SECOND;

    /// Workers have no port that tells when they are ready, and would still be starting during the first burst.
    public static final long WARM_UP_NANOS = 5 * SECOND;

    /// Between a burst and a fault that strikes an idle service.
    public static final long BEFORE_IDLE_STRIKE_NANOS = 2 * SECOND;

    /// Bursts are shorter if an operation has more messages than this.
    private static final long MESSAGES_OF_CHEAP_OPERATION = 20;

    /// Docker's default for `stop_grace_period`.
    private static final long GRACE_NANOS = 10 * SECOND;

    /// What the user or a description has fixed; 0 for what is drawn.
    ///
    /// @param gapNanos between two operations of a burst
    public record Fixed(long gapNanos, long faultNanos) {}

    private final Scenario supply;
    private final Services services;
    private final Timing timing;
    private final Calibration calibration;
    private final TimeScale scale;
    private final Fixed fixed;
    private final Rng rng;
    private final BurstLoad load;
    private final long operationNanos;
    private final boolean runsCommands;
    private final List<Strike> strikes = new ArrayList<>();
    private final Map<Integer, Combination> combinations = new HashMap<>();
    private long nowNanos;
    private int keys;

    /// @param supply a plan without strikes, with many more operations than are needed
    public BurstPlan(
            Scenario supply, Calibration calibration, TimeScale scale, Fixed fixed, Rng rng) {
        this.supply = supply;
        this.calibration = calibration;
        this.scale = scale;
        this.fixed = fixed;
        this.rng = rng;
        services = supply.spec().services();
        timing = Objects.requireNonNull(supply.timing());
        load = new BurstLoad(supply);
        nowNanos = Math.min(WARM_UP_NANOS, scale.maxNanos() / 4);
        operationNanos = calibration.operationNanosAt(timing);
        runsCommands = supply.spec().workload().own().map(OwnLoad::pace).isPresent();
    }

    /// Each kind of operation alone, so that its round trips can be counted; then many at once; then nothing, for the timers.
    public void addSurvey() {
        List<String> kinds = load.kinds();
        long gap = Math.max(fixed.gapNanos, Math.min(SECOND / 3, scale.maxNanos() / 10));
        for (int i = 0; i < SURVEYED_OF_KIND * kinds.size(); i++) {
            String kind = kinds.get(i % kinds.size());
            load.add(nowNanos, operation -> operation.f().equals(kind));
            nowNanos += gap;
        }
        for (int key = 0; key < 3; key++) {
            nowNanos = burst(nowNanos, FIRST_BURST, MILLI << (2 * key), load.onKey(key), "") + gap;
        }
        nowNanos += SURVEY_IDLE_NANOS;
    }

    /// Takes a node away for long, and asks at growing intervals whether the others have taken over.
    public void addFailover(Fault fault, NodeId node) {
        Strike strike = strike(nowNanos, scale.maxNanos(), fault);
        strikes.add(strike.aimAt(node, services.nodes()));
        for (long after = 20 * MILLI; after < strike.durationNanos(); after *= 2) {
            burst(nowNanos + after, 2, MILLI, operation -> !operation.reads(), "");
        }
        nowNanos = load.readAll(strike.endNanos() + recoveryNanos(), operationNanos) + SECOND;
    }

    /// Cuts a primary off from all but its callers until a standby has taken over, while clients go on writing.
    public void addCutFromPeers(Fault partition, Primary primary) {
        Predicate<Operation> writes = operation -> primary.operations().contains(operation.f());
        nowNanos += EpisodeDesigns.BEFORE_FAILOVER_NANOS;
        nowNanos = burst(nowNanos, LATER_BURST, operationNanos, writes, "") + SECOND;
        Strike strike = strike(nowNanos, EpisodeDesigns.failoverNanos(scale), partition);
        strikes.add(
                strike.resolved(nowNanos, Course.of(primary.cutFromPeers(services.nodes())))
                        .following(primary));
        for (long after = 20 * MILLI; after < strike.durationNanos(); after *= 2) {
            burst(nowNanos + after, 2, MILLI, writes, "");
        }
        addReads(strike.endNanos() + EpisodeDesigns.AFTER_FAILOVER_NANOS);
    }

    public void addQuietTime() {
        nowNanos += scale.draw(rng);
    }

    /// Sends many operations to one key, mostly one at a time.
    void addHistory(int key, int operations, boolean hasAllKinds) {
        List<String> writers = new ArrayList<>(calibration.writingOperations());
        Collections.shuffle(writers, rng.random());
        List<String> chosen =
                hasAllKinds || writers.isEmpty()
                        ? load.kinds()
                        : writers.subList(0, Math.ceilDiv(writers.size(), 2));
        load.keepPassedOver();
        addReads(
                burst(
                                nowNanos,
                                operations,
                                2 * operationNanos,
                                load.onKey(key).and(operation -> chosen.contains(operation.f())),
                                "")
                        + SECOND);
    }

    /// Adds a brief fault that waits for its event while a key gets its history.
    void addWithinHistory(Combination cell, int key, int operations) {
        addStrike(
                cell,
                nowNanos,
                cell.column().restarts() ? MILLI : 2 * LATER_BURST * operationNanos);
        addHistory(key, operations, true);
        addReads(nowNanos + recoveryNanos(cell.column()));
    }

    /// Adds one fault, or several that overlap, with their bursts. The operations share a key, so that they conflict.
    public void add(List<Combination> cells) {
        add(cells, keys++);
    }

    void add(List<Combination> cells, int key) {
        Predicate<Operation> onKey = load.onKey(key);
        if (cells.getFirst().column() == GridFault.OVERLAP) {
            addOverlap(cells.getFirst(), onKey);
            return;
        }
        if (cells.size() == 1 && cells.getFirst().column() == GridFault.BROKEN_CONNECTIONS) {
            addBrokenConnections(cells.getFirst(), onKey);
            return;
        }
        if (rng.percent(Weights.QUIET_TIME_PERCENT)) {
            addQuietTime();
        }
        long end = nowNanos;
        for (Combination cell : cells) {
            // The first of two faults has to last until the second comes.
            boolean mayBeBrief = scale.includesBriefFaults() && cell.equals(cells.getLast());
            end = Math.max(end, addFault(cell, onKey, mayBeBrief));
            nowNanos = rng.between(nowNanos, strikes.getLast().endNanos());
        }
        addReads(end);
    }

    private void addOverlap(Combination cell, Predicate<Operation> onKey) {
        long held = operationNanos * rng.between(3, 6);
        long end = burst(nowNanos, FIRST_BURST + LATER_BURST, operationNanos, onKey, cause(cell));
        addStrike(cell, nowNanos, held);
        addStrike(cell, (nowNanos + end) / 2, held);
        addReads(end + held);
    }

    /// It matters at which byte of which message a connection ends, so it has to break many times. Operations come slowly enough for
    /// services to reconnect in between.
    private void addBrokenConnections(Combination cell, Predicate<Operation> onKey) {
        for (int i = 0; i < affordable(BURSTS_WITH_BROKEN_CONNECTIONS); i++) {
            long gap = rng.logBetween(operationNanos, operationNanos + RECONNECT_NANOS);
            long end = burst(nowNanos + MILLI, 3 * FIRST_BURST, gap, onKey, "");
            addStrike(cell, nowNanos, end - nowNanos + SECOND);
            addReads(strikes.getLast().endNanos() + recoveryNanos(cell.column()));
        }
    }

    private void addReads(long fromNanos) {
        nowNanos =
                load.readAll(fromNanos, Math.max(fixed.gapNanos, operationNanos))
                        + 2 * operationNanos;
    }

    /// @return when the application has probably recovered
    private long addFault(Combination cell, Predicate<Operation> onKey, boolean mayBeBrief) {
        GridFault column = cell.column();
        long gap = rng.logBetween(operationNanos / 3, 2 * operationNanos);
        long begin = nowNanos;
        if (cell.spansBurst()) {
            long end =
                    burst(
                            begin + MILLI,
                            3 * FIRST_BURST,
                            column.restarts() ? recoveryNanos() / FIRST_BURST : gap,
                            onKey,
                            "");
            // Background jobs come a little later than their requests.
            long lasting = column.restarts() ? MILLI : end - begin + SECOND;
            return Math.max(end, begin + addStrike(cell, begin, lasting)) + recoveryNanos(column);
        }
        boolean isIdle = cell.site().kind() == Site.Kind.IDLE;
        long latestBegin =
                burst(begin + MILLI, isIdle ? LATER_BURST : FIRST_BURST, gap, onKey, cause(cell));
        if (isIdle) {
            begin = latestBegin + Math.min(scale.maxNanos(), BEFORE_IDLE_STRIKE_NANOS);
            latestBegin = begin;
        }
        boolean isBrief =
                !cell.hasDrawnDuration()
                        || (column.restarts()
                                && !isIdle
                                && mayBeBrief
                                && rng.percent(Weights.IMMEDIATE_RESTART_PERCENT));
        long duration = addStrike(cell, begin, isBrief ? MILLI : scale.draw(rng));
        long late = begin + duration - Math.max(duration / 20, 2 * LATER_BURST * gap);
        if (late > latestBegin && !isIdle) {
            burst(late, LATER_BURST, gap, onKey, cause(cell));
        }
        long end = latestBegin + duration;
        if (!column.restarts()) {
            end = load.readAll(end + operationNanos, Math.max(fixed.gapNanos, gap));
            end = burst(end, LATER_BURST, gap, onKey, "");
        }
        return end + recoveryNanos(column);
    }

    private long recoveryNanos() {
        return Math.min(scale.maxNanos(), SECOND + 2 * calibration.startNanos());
    }

    private long recoveryNanos(GridFault column) {
        boolean stops = column.ending() == GridFault.Ending.SHUTDOWN;
        return Math.min(
                scale.maxNanos(),
                (column.restarts() ? recoveryNanos() : SECOND) + (stops ? GRACE_NANOS : 0));
    }

    private String cause(Combination cell) {
        return calibration.operationBefore(cell.site()).orElse("");
    }

    /// @param leading the kind of the first operation and of many others; empty: any
    /// @return the time after the last operation
    private long burst(
            long fromNanos, int size, long gapNanos, Predicate<Operation> wanted, String leading) {
        long gap = fixed.gapNanos > 0 ? fixed.gapNanos : gapNanos;
        long at = fromNanos;
        for (int i = 0; i < affordable(size); i++) {
            boolean leads =
                    !leading.isEmpty()
                            && (i == 0 || rng.percent(Weights.LEADING_OPERATION_PERCENT));
            load.add(at, leads ? wanted.and(operation -> operation.f().equals(leading)) : wanted);
            at += rng.between(0, 2 * gap);
        }
        return at;
    }

    private long affordable(int operations) {
        if (runsCommands) {
            // A test command is many requests, and far more expensive than one.
            return Math.max(1, operations / 5);
        }
        return Math.clamp(
                operations * MESSAGES_OF_CHEAP_OPERATION / Math.max(1, calibration.messages()),
                operations / 2,
                operations);
    }

    /// @return its duration
    private long addStrike(Combination cell, long atNanos, long durationNanos) {
        Strike strike = strike(atNanos, durationNanos, cell.fault());
        strikes.add(
                calibration.byRole(
                        cell.site().hasEvent() ? strike.triggeredBy(trigger(cell)) : strike,
                        cell.site().service()));
        combinations.put(strike.id(), cell);
        return strike.durationNanos();
    }

    private Strike strike(long atNanos, long durationNanos, Fault fault) {
        return new Strike(
                strikes.size() + 1,
                atNanos,
                fixed.faultNanos > 0 ? fixed.faultNanos : durationNanos,
                fault,
                rng.seed());
    }

    private Trigger trigger(Combination cell) {
        Site site = cell.site();
        Service service = services.named(site.service());
        int nth = site.isAmbiguous() ? rng.oneOf(Weights.OCCURRENCES_OF_AMBIGUOUS_EVENT) : 1;
        if (cell.column() == GridFault.STOP) {
            // The signal comes while the program waits for the response.
            return new Trigger(site.event(), nth, true)
                    .at(service)
                    .delayed(timing.latencyNanos() / 2);
        }
        boolean losesReply = cell.column() == GridFault.PARTITION && site.kind() == Site.Kind.REPLY;
        boolean isAfter =
                !(cell.fault() instanceof CallFault)
                        && !losesReply
                        && rng.percent(
                                cell.column() == GridFault.PAUSE && !calibration.onlyReads(site)
                                        ? Weights.PAUSE_AFTER_WRITE_PERCENT
                                        : Weights.AFTER_EVENT_PERCENT);
        return new Trigger(site.event(), nth, isAfter).at(service);
    }

    /// Adds a burst that shows whether the application still does its work after the last fault.
    public void addLastBurst() {
        nowNanos = burst(nowNanos, LATER_BURST, operationNanos, operation -> true, "") + SECOND;
    }

    /// The combinations of the strikes with these ids.
    public List<Combination> combinationsOf(List<Integer> ids) {
        return ids.stream()
                .flatMap(id -> Stream.ofNullable(combinations.get(id)))
                .distinct()
                .toList();
    }

    public Scenario scenario() {
        return supply.withArrivals(load.arrivals())
                .withStrikes(strikes)
                .until(Math.ceilDiv(nowNanos, MILLI) * MILLI);
    }
}
