package dev.ordeal.search.application;

import static dev.ordeal.checker.history.Nanos.SECOND;
import static dev.ordeal.search.strategy.Window.MILLI;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.OutsideFault;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.Rng;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.Episode.Disruption;
import dev.ordeal.workloads.plan.Episode.Recovery;
import dev.ordeal.workloads.plan.Episode.Request;
import dev.ordeal.workloads.plan.FreshKeys;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.DescribedWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Makes the episodes of one try, one for each [Experiment].
public final class EpisodeDesigns {
    /// For an event that comes after the answer. A job may wait for a poll.
    private static final long LATE_EVENT_NANOS = 12 * SECOND;

    /// The usual failover times are 10 to 60 s.
    private static final long MIN_FAILOVER_NANOS = 90 * SECOND;

    /// For a standby that has just started to copy the data. A failover before that would lose the setup, and not only the latest writes.
    static final long BEFORE_FAILOVER_NANOS = 30 * SECOND;

    /// For a former primary to notice its successor, and to drop what it had accepted alone.
    static final long AFTER_FAILOVER_NANOS = 20 * SECOND;

    /// So many requests are spread over a fault that has no event, and that one request would hardly notice.
    private static final int SPREAD_REQUESTS = 6;

    /// A probe measures no lease that is shorter.
    private static final long FIRST_RIVAL_NANOS = 10 * SECOND;

    private final Scenario base;
    private final DescribedWorkload workload;
    private final Services services;
    private final Profile profile;
    private final Calibration calibration;
    private final TimeScale scale;
    private final long fixedNanos;
    private final long operationNanos;
    private final Rng rng;
    private int nextNewClient = Episode.REGULAR_CLIENTS;

    /// Prepares one try.
    ///
    /// @param base a plan with a timing, whose load is replaced
    /// @param fixedNanos how long all faults last; 0: that is drawn
    public EpisodeDesigns(
            Scenario base,
            Profile profile,
            Calibration calibration,
            TimeScale scale,
            long fixedNanos,
            Rng rng) {
        this.base = base;
        this.profile = profile;
        this.calibration = calibration;
        this.scale = scale;
        this.fixedNanos = fixedNanos;
        this.rng = rng;
        workload = (DescribedWorkload) base.spec().workload();
        services = base.spec().services();
        operationNanos = calibration.operationNanosAt(Objects.requireNonNull(base.timing()));
    }

    /// The plan with an episode for each experiment. In the first pass, each gets its most promising form.
    public Scenario plan(Passes.Turn turn) {
        List<Episode> episodes = new ArrayList<>();
        for (Experiment experiment : turn.experiments()) {
            int number = episodes.size();
            String key =
                    profile.takesFreshKeys()
                            ? FreshKeys.key(workload, number)
                            : workload.key(1 + number % base.spec().keys());
            Leases.Stall stall = turn.stalls().get(experiment);
            episodes.add(
                    stall == null
                            ? design(experiment, key, !turn.isOfFirstPass())
                            : prolong(design(experiment, key, false), experiment, stall));
        }
        return Survey.withEpisodes(base, FreshKeys.withFreshValues(episodes));
    }

    private Episode design(Experiment experiment, String key, boolean varies) {
        EventPoint point = experiment.point();
        Episode prepared =
                Episode.of(experiment.column().words(), key)
                        .withBefore(
                                point.preparation().stream()
                                        .map(kind -> request(0, kind, key, 0))
                                        .toList());
        long duration = fixedNanos > 0 ? fixedNanos : duration(experiment, varies);
        Episode struck =
                switch (point.site().kind()) {
                    case IDLE -> whileIdle(prepared, experiment, duration);
                    case LOAD, EVERYWHERE -> underLoad(prepared, experiment, duration);
                    case CALL, REPLY, ANSWER, DISK ->
                            atEvent(prepared, experiment, duration, varies);
                };
        boolean isOverlap = experiment.column() == GridFault.OVERLAP;
        long pause =
                experiment.column() == GridFault.CUT_FROM_PEERS
                        ? AFTER_FAILOVER_NANOS
                        : isOverlap ? quietNanos() : 0;
        return struck.changingStrike(strike ->
                        strike.primary() == null
                                ? calibration.byRole(strike, point.service())
                                : strike)
                .withRecovery(isOverlap ? null : recovery(point.operation(), key))
                .withReads(
                        pause,
                        BurstLoad.repeatableReads(workload, key).stream()
                                .map(read -> new Request(1, read))
                                .toList());
    }

    /// Gives an episode a rival that comes when a lease has expired. A probe has rivals at growing intervals. A stall lasts until they have
    /// come, whereas a crashed node returns as usual.
    private Episode prolong(Episode episode, Experiment experiment, Leases.Stall stall) {
        long lastNanos = stall.nanos();
        long duration = lastNanos + Math.max(lastNanos / 50, 2 * quietNanos() + SECOND);
        List<Request> rivals =
                LongStream.iterate(
                                lastNanos,
                                nanos ->
                                        nanos == lastNanos
                                                || (stall.isProbe() && nanos >= FIRST_RIVAL_NANOS),
                                nanos -> nanos - nanos / 5)
                        .sorted()
                        .mapToObj(nanos -> request(1, experiment.second(), episode.key(), nanos))
                        .toList();
        return episode.withDuring(rivals)
                .changingStrike(strike ->
                        experiment.column().restarts() ? strike : strike.lasting(duration));
    }

    /// One request provokes the event. Another overtakes it, or acts when its locks and leases have expired.
    private Episode atEvent(
            Episode prepared, Experiment experiment, long duration, boolean varies) {
        EventPoint point = experiment.point();
        GridFault column = experiment.column();
        String key = prepared.key();
        boolean isOverlap = column == GridFault.OVERLAP;
        // The late work of what came before must not reach the trigger.
        long quiet = quietNanos();
        Request first =
                request(
                        point.needsNewClient() ? nextNewClient++ : 0,
                        point.operation(),
                        key,
                        quiet);
        String second =
                varies && !isOverlap ? rng.oneOf(Survey.kinds(workload)) : experiment.second();
        boolean needsSecond =
                isOverlap
                        || (duration > 4 * quiet
                                && (varies
                                        || column == GridFault.PAUSE
                                        || column == GridFault.LATE_MESSAGE
                                        || (column == GridFault.PARTITION && !point.isReply()))
                                && !point.needsNewClient());
        Strike strike =
                new Strike(0, quiet, duration, experiment.fault(), rng.seed())
                        .triggeredBy(trigger(experiment, varies));
        return prepared.withFirst(first)
                .withDisruption(
                        new Disruption(
                                strike,
                                point.isLate() ? LATE_EVENT_NANOS : quiet + SECOND,
                                isOverlap && !point.isLate()))
                .withDuring(
                        needsSecond
                                ? List.of(
                                        request(
                                                point.needsNewClient() ? nextNewClient++ : 1,
                                                second,
                                                key,
                                                isOverlap ? 0 : lateIn(duration)))
                                : List.of());
    }

    private Trigger trigger(Experiment experiment, boolean varies) {
        EventPoint point = experiment.point();
        boolean changesSide =
                varies
                        && experiment.column().restarts()
                        && experiment.column() != GridFault.DISK_ERROR
                        && !rng.percent(Weights.AFTER_EVENT_PERCENT);
        Trigger trigger =
                new Trigger(point.site().event(), point.nth(), experiment.isAfter() != changesSide)
                        .at(services.named(point.service()));
        // The signal of a stop comes while the program waits for the response.
        return experiment.column() == GridFault.STOP
                ? trigger.delayed(Objects.requireNonNull(base.timing()).latencyNanos() / 2)
                : trigger;
    }

    /// One request leaves state and connections behind. Another comes while the service is away.
    private Episode whileIdle(Episode prepared, Experiment experiment, long duration) {
        String kind = experiment.second();
        Strike strike =
                new Strike(
                        0,
                        BurstPlan.BEFORE_IDLE_STRIKE_NANOS,
                        duration,
                        experiment.fault(),
                        rng.seed());
        boolean isAway = experiment.column() != GridFault.FORGOTTEN_CONNECTIONS;
        return prepared.withBefore(List.of(request(0, kind, prepared.key(), 0)))
                .withDisruption(new Disruption(strike, 0, false))
                .withDuring(
                        isAway && !experiment.column().restarts()
                                ? List.of(request(1, kind, prepared.key(), duration / 4))
                                : List.of());
    }

    private Episode underLoad(Episode prepared, Experiment experiment, long duration) {
        Strike strike = new Strike(0, 0, duration, experiment.fault(), rng.seed());
        int requests = SPREAD_REQUESTS;
        if (experiment.fault() instanceof OutsideFault outside) {
            strike =
                    strike.resolved(
                            0,
                            Course.of(
                                    new Injection.AtOutside(
                                            outside.failure(), outside.target(), 100)));
            requests = 1;
        } else if (experiment.column() == GridFault.CUT_FROM_PEERS) {
            NodeId node = new NodeId(experiment.node());
            Primary primary = calibration.primaryAmong(List.of(node)).orElse(null);
            Injection cut =
                    primary == null ? cutFromPeers(node) : primary.cutFromPeers(services.nodes());
            strike = strike.resolved(0, Course.of(cut)).following(primary);
        }
        // This write shows which node is the primary now.
        List<Request> before =
                strike.primary() == null
                        ? prepared.before()
                        : List.of(
                                request(
                                        0,
                                        experiment.second(),
                                        prepared.key(),
                                        BEFORE_FAILOVER_NANOS));
        int count = requests;
        return prepared.withBefore(before)
                .withDisruption(new Disruption(strike, 0, false))
                .withDuring(
                        IntStream.range(0, count)
                                .mapToObj(place ->
                                        request(
                                                place % Episode.REGULAR_CLIENTS,
                                                experiment.second(),
                                                prepared.key(),
                                                duration / count * place))
                                .toList());
    }

    private Injection cutFromPeers(NodeId node) {
        List<String> callers = profile.callers().getOrDefault(services.of(node).name(), List.of());
        return Primary.cutOff(
                node,
                services.nodes().stream()
                        .filter(other -> !callers.contains(services.of(other).name()))
                        .toList());
    }

    /// Long enough for a standby to take over.
    static long failoverNanos(TimeScale scale) {
        return Math.max(MIN_FAILOVER_NANOS, scale.maxNanos());
    }

    /// A probe on the episode's key notices a lock that stays. But it could overwrite what a check program is to read there.
    private Recovery recovery(String kind, String key) {
        List<Trigger> events =
                profile.backgroundWork().getOrDefault(kind, List.of()).stream()
                        .map(site ->
                                new Trigger(site.event(), 1, false)
                                        .at(services.named(site.service())))
                        .toList();
        String probed = base.spec().checkPrograms().isEmpty() ? key : workload.key(1);
        return new Recovery(request(0, kind, probed, 0), events, 2 * quietNanos() + 5 * SECOND);
    }

    private long duration(Experiment experiment, boolean varies) {
        boolean isIdle = !experiment.point().site().hasEvent();
        return switch (experiment.column()) {
            // It ends earlier, unless the second request waits for a lock, or has late work to do.
            // That request may have to log in first.
            case OVERLAP -> 12 * operationNanos + quietNanos();
            case SPLIT_WRITES, SMALL_BUFFERS, BROKEN_CONNECTIONS ->
                    SPREAD_REQUESTS * (operationNanos + quietNanos()) + SECOND;
            case FORGOTTEN_CONNECTIONS -> MILLI;
            case CUT_FROM_PEERS -> failoverNanos(scale);
            case OUTSIDE_LOST, OUTSIDE_429, OUTSIDE_503 ->
                    varies ? LATE_EVENT_NANOS + scale.draw(rng) : LATE_EVENT_NANOS;
            // Each call has a long pause before it, and each reply a long delay, so its partition
            // need not be long as well.
            case PARTITION -> varies || !isIdle ? scale.draw(rng) : scale.drawLong(rng);
            case OUTSIDE_LATE, LATE_MESSAGE, PAUSE ->
                    varies ? scale.draw(rng) : scale.drawLong(rng);
            case ROLLING_STOP -> SPREAD_REQUESTS * SECOND;
            case STOP, KILL, POWER, DISK_ERROR -> {
                if (isIdle && profile.holdsData(experiment.point().service())) {
                    yield varies ? scale.draw(rng) : scale.drawLong(rng);
                }
                yield varies && !rng.percent(Weights.IMMEDIATE_RESTART_PERCENT)
                        ? scale.draw(rng)
                        : MILLI;
            }
        };
    }

    /// The time in which the work of one request is done.
    private long quietNanos() {
        return 2 * operationNanos + profile.lateNanos();
    }

    private long lateIn(long duration) {
        return duration - Math.max(duration / 20, 2 * quietNanos());
    }

    private Request request(int client, String kind, String key, long delayNanos) {
        return new Request(
                client, workload.ofKind(kind, key, Long.toString(rng.seed())), delayNanos);
    }
}
