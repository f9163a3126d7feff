package dev.ordeal.search.regression;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.PlanSource;
import dev.ordeal.search.Rng;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Episode;
import dev.ordeal.workloads.plan.NodeNames;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// The plans around a finding. A shrunk plan fits one build of a program exactly: who leads, how long an election takes, which request is in
/// flight. Its variants have the same faults, with other nodes in the roles, other times and randomness, and more or less load. Pure.
final class Variants implements PlanSource {
    /// So many of the first variants only move the roles: all permutations of three nodes.
    private static final int PERMUTATIONS = 6;

    private static final int NEW_SEED_PERCENT = 25;
    private static final int RETARGET_PERCENT = 25;
    private static final int STRETCH_PERCENT = 80;
    private static final int JITTER_PERCENT = 50;
    private static final int LOAD_PERCENT = 60;
    private static final int THIN_PERCENT = 50;
    private static final int MANY_OPERATIONS = 30;
    private static final int CLIENTS_PER_NODE = 6;

    /// The operations of the heaviest added load, however short the plan is.
    private static final int MIN_FULL_LOAD = 150;

    private final Scenario finding;
    private final Services services;
    private final Roles recorded;
    private final Roles replayed;
    private final long loadStartNanos;
    private final long seed;
    private final long roundTripNanos;
    private final List<Map<String, String>> firstMoves;

    /// @param replayed the roles in a replay on today's program, which a variant with the same seed has too
    /// @param loadStartNanos when the load began in that replay
    Variants(Scenario finding, Roles recorded, Roles replayed, long loadStartNanos, long seed) {
        this.finding = finding;
        this.services = finding.spec().services();
        this.recorded = recorded;
        this.replayed = replayed;
        this.loadStartNanos = loadStartNanos;
        this.seed = seed;
        Timing timing = Objects.requireNonNullElse(finding.timing(), Timing.CALM);
        roundTripNanos = 2 * timing.latencyNanos() + timing.syncNanos();
        firstMoves =
                IntStream.range(0, PERMUTATIONS)
                        .mapToObj(number -> recorded.movedTo(replayed, services, number))
                        .distinct()
                        .filter(moves ->
                                moves.entrySet().stream()
                                        .anyMatch(move -> !move.getKey().equals(move.getValue())))
                        .toList();
    }

    @Override
    public Scenario plan(long index) {
        if (index < firstMoves.size()) {
            return moved(firstMoves.get((int) index));
        }
        Rng rng = Rng.of(seed, index);
        boolean hasNewSeed = rng.percent(NEW_SEED_PERCENT);
        Scenario variant =
                moved(
                        recorded.movedTo(
                                hasNewSeed ? Roles.UNKNOWN : replayed, services, rng.seed()));
        if (hasNewSeed) {
            variant = variant.withSeed(rng.seed());
        } else if (variant.timing() != null) {
            variant = variant.withTiming(variant.timing().branched(loadStartNanos, rng.seed()));
        }
        if (!variant.plan().episodes().isEmpty()) {
            return variant.withEpisodes(
                    variant.plan().episodes().stream()
                            .map(episode -> stretched(episode, rng))
                            .toList());
        }
        if (rng.percent(RETARGET_PERCENT)) {
            variant =
                    variant.withStrikes(
                            variant.strikes().stream()
                                    .map(strike -> retargeted(strike, rng))
                                    .toList());
        }
        if (rng.percent(JITTER_PERCENT)) {
            variant = jittered(variant, rng);
        }
        // Without a timing, only other times make another run of the same seed.
        if (variant.timing() == null || rng.percent(STRETCH_PERCENT)) {
            variant = stretched(variant, rng);
        }
        if (variant.plan().arrivals().size() > MANY_OPERATIONS && rng.percent(THIN_PERCENT)) {
            return thinned(variant, rng);
        }
        return rng.percent(LOAD_PERCENT) ? loaded(variant, rng) : variant;
    }

    /// The finding, with the leader of the replay in the place of its own.
    Scenario withTodaysRoles() {
        return moved(recorded.movedTo(replayed, services, 0));
    }

    /// Moves the strikes and the operations of each node to another one.
    private Scenario moved(Map<String, String> moves) {
        List<String> nodes = services.clientNodes().stream().map(NodeId::name).toList();
        int count = Math.max(1, nodes.size());
        Scenario widened =
                withAtLeast(Math.ceilDiv(finding.spec().clients(), count) * count, finding);
        List<Arrival> arrivals = new ArrayList<>();
        for (Arrival arrival : widened.plan().arrivals()) {
            int node = arrival.slot() % count;
            int target = nodes.isEmpty() ? 0 : nodes.indexOf(moves.get(nodes.get(node)));
            arrivals.add(arrival.by(arrival.slot() - node + target));
        }
        return widened.withArrivals(arrivals)
                .withStrikes(
                        finding.strikes().stream()
                                .map(strike -> NodeNames.renamed(aimed(strike), moves))
                                .toList());
    }

    private static Scenario withAtLeast(int clients, Scenario scenario) {
        return scenario.withClients(
                Math.clamp(clients, scenario.spec().clients(), RunSpec.MAX_CLIENTS));
    }

    /// Names the nodes of a strike, unless the run chooses them by their role or by an event.
    private Strike aimed(Strike strike) {
        if (strike.fault().aimsAtTheLeader()) {
            return strike.open();
        }
        if (strike.course() != null || strike.trigger() != null || strike.moment() != null) {
            return strike;
        }
        return strike.drawCourse(services.nodes(), recorded.leader().map(NodeId::new))
                .map(course -> strike.resolved(strike.atNanos(), course))
                .orElse(strike);
    }

    /// Lets half of the strikes choose their nodes again, and wait for another occurrence of their event.
    private static Strike retargeted(Strike strike, Rng rng) {
        if (rng.percent(50)) {
            return strike;
        }
        Trigger trigger = strike.trigger();
        if (trigger != null) {
            trigger =
                    new Trigger(
                            trigger.event(),
                            null,
                            (int) rng.between(1, trigger.nth() + 1L),
                            (int)
                                    rng.between(
                                            Math.max(0, trigger.diskCalls() - 2),
                                            trigger.diskCalls() == 0
                                                    ? 0
                                                    : trigger.diskCalls() + 2L),
                            trigger.after(),
                            trigger.delayNanos(),
                            trigger.inStart(),
                            trigger.inRelay());
        }
        return strike.open().withChoice(rng.seed()).triggeredBy(trigger).at(strike.moment());
    }

    private Scenario jittered(Scenario variant, Rng rng) {
        long maxNanos = rng.between(roundTripNanos / 8, roundTripNanos);
        return variant.withArrivals(
                variant.plan().arrivals().stream()
                        .map(arrival ->
                                arrival.at(
                                        Math.clamp(
                                                arrival.atNanos()
                                                        + rng.between(-maxNanos, maxNanos),
                                                0,
                                                variant.spec().time().toNanos() - 1)))
                        .sorted(Comparator.comparingLong(Arrival::atNanos))
                        .toList());
    }

    /// Mostly longer, because shrinking has left no slack.
    private static double drawStretch(Rng rng) {
        return (rng.percent(85) ? rng.logBetween(100, 300) : rng.logBetween(40, 700)) / 100.0;
    }

    /// The same episode with another length of its fault, and other random choices.
    static Episode stretched(Episode episode, Rng rng) {
        double factor = drawStretch(rng);
        return episode.changingStrike(strike ->
                        strike.lasting((long) Math.ceil(factor * strike.durationNanos()))
                                .withChoice(rng.seed()))
                .withDuring(
                        episode.during().stream()
                                .map(request ->
                                        new Episode.Request(
                                                request.client(),
                                                request.operation(),
                                                (long) (factor * request.delayNanos())))
                                .toList());
    }

    /// Clients wait longer, too.
    private Scenario stretched(Scenario variant, Rng rng) {
        double factor = drawStretch(rng);
        Scenario warped =
                new TimeWarp(
                                variant,
                                2 * roundTripNanos,
                                () -> factor * rng.logBetween(75, 133) / 100)
                        .apply();
        long timeoutMillis = variant.spec().timeout().toMillis();
        Duration timeout =
                Duration.ofMillis(
                        Math.clamp(
                                (long) (1.33 * factor * timeoutMillis),
                                timeoutMillis,
                                RunSpec.MAX_TIMEOUT.toMillis()));
        return rng.percent(75)
                ? warped.with(
                        warped.spec().withClientPace(warped.spec().rate(), timeout), warped.plan())
                : warped;
    }

    /// A heavy load can hide a symptom: a lost write is soon overwritten.
    private static Scenario thinned(Scenario variant, Rng rng) {
        int keptPercent = (int) rng.logBetween(15, 80);
        return variant.withArrivals(
                variant.plan().arrivals().stream()
                        .filter(arrival -> rng.percent(keptPercent))
                        .toList());
    }

    private Scenario loaded(Scenario variant, Rng rng) {
        Scenario widened = withAtLeast(CLIENTS_PER_NODE * services.clientNodes().size(), variant);
        RunSpec spec = widened.spec();
        double rate = Math.max(spec.rate(), MIN_FULL_LOAD * 1e3 / spec.time().toMillis());
        return widened.with(
                widened.plan()
                        .withAddedLoad(
                                spec.withClientPace(rate, spec.timeout()),
                                rng.logBetween(10, 100) / 100.0,
                                rng.random()));
    }
}
