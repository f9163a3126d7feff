package dev.ordeal.search.store;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Membership;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StartCost;
import dev.ordeal.search.planning.StrikeDraws;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.Bursts;
import dev.ordeal.search.strategy.CatchUpStrikes;
import dev.ordeal.search.strategy.FaultStrategy;
import dev.ordeal.search.strategy.LastingLearners;
import dev.ordeal.search.strategy.MemberChanges;
import dev.ordeal.search.strategy.QuickSuccession;
import dev.ordeal.search.strategy.Reactions;
import dev.ordeal.search.strategy.RestartBudget;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.ExamPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Draws the reactive tries: several rounds of dense faults in one life of the cluster, with [Reactions] to rare events in each. The more
/// the start of the nodes costs, the more rounds share it.
final class RoundPlanner {
    /// The most rounds if the start is cheap. A longer try would be slow to repeat and to shrink.
    private static final int MAX_CHEAP_ROUNDS = 5;

    private static final int MAX_ROUNDS = 15;

    /// The load of a try may cost as much as this many first starts. A longer try would save little, and take too long to shrink.
    private static final int STARTS_PER_LOAD = 8;

    /// A try begins no further round after about this many system calls. The limit is low because every violated try is run again.
    private static final long MAX_SYSCALLS_OF_LOAD = 300_000;

    /// The most restarts that a try plans for each node. It is high because many triggers never fire.
    private static final int RESTARTS_PER_NODE = 10;

    /// The most reads with which a round checks the keys of the round before.
    private static final int MAX_READS_OF_EARLIER_KEYS = 12;

    /// A round with a learner has few keys, so that both sides of a cut use the same one.
    private static final int KEYS_WITH_LEARNER = 2;

    private enum RoundKind {
        DENSE,

        /// A node is away during many writes, and meets faults while it catches up.
        CATCH_UP,

        /// The cluster has a learner throughout.
        LEARNER
    }

    private record Round(RoundKind kind, Window window) {}

    private final Swarm swarm;
    private final StateSizes sizes;
    private final CatchUpRounds catchUp;

    /// That of the survey; null if the start is cheap.
    private @Nullable StartCost start;

    /// The calls in a virtual second of each try so far, in ascending order.
    private final List<Long> callRates = new ArrayList<>();

    RoundPlanner(Swarm swarm, StateSizes sizes, CatchUpRounds catchUp) {
        this.swarm = swarm;
        this.sizes = sizes;
        this.catchUp = catchUp;
    }

    /// Whether tries can have rounds: the cluster must be simulated, and the search must be free to shape the load. With test commands,
    /// rounds would save nothing, because the commands cost more than the start.
    static boolean isPossibleIn(Space space) {
        return space.base().cluster().isVirtual()
                && space.base().workload().own().map(OwnLoad::pace).isEmpty();
    }

    void learnSurvey(StartCost cost) {
        start = cost;
        callRates.clear();
        learn(cost);
    }

    /// Takes a try of the generation that is over.
    void learn(StartCost cost) {
        callRates.add(cost.callsPerSecond());
        Collections.sort(callRates);
    }

    boolean isStartExpensive() {
        return start != null;
    }

    /// The longest load that the price of the start justifies, at the median rate of calls.
    private long computeMaxLoadNanos() {
        long calls =
                Math.min(
                        MAX_SYSCALLS_OF_LOAD,
                        STARTS_PER_LOAD * Objects.requireNonNull(start).inCallsOfLoad());
        return calls * Window.SECOND / Math.max(1, callRates.get((callRates.size() - 1) / 2));
    }

    Candidate draw(StrikeDraws draws, int nodes, long electionNanos, Rng rng) {
        Space space = draws.space();
        boolean hasOtherFaults =
                space.faults(nodes).stream()
                        .anyMatch(fault ->
                                !RestartBudget.restarts(fault) && !(fault instanceof Chore));
        boolean restarts =
                rng.percent(Weights.ROUNDS_WITH_RESTARTS_PERCENT) || nodes == 1 || !hasOtherFaults;
        RestartBudget budget = new RestartBudget(restarts ? RESTARTS_PER_NODE * nodes : 0);
        long recoveryNanos = Window.SECOND + 2 * electionNanos;
        long maxRounds =
                space.either(
                        Space.Part.TIME,
                        1L,
                        isStartExpensive() ? MAX_ROUNDS : rng.between(2, MAX_CHEAP_ROUNDS));
        long maxLoadNanos = isStartExpensive() ? computeMaxLoadNanos() : Long.MAX_VALUE;
        RunSpec cluster = swarm.calm(nodes, Window.SECOND).whole().spec().with(space.faults(nodes));
        boolean hasLearnerRounds = LastingLearners.mayDecideMajority(cluster);
        List<Candidate> loads = new ArrayList<>();
        List<Round> rounds = new ArrayList<>();
        List<Strike> strikes = new ArrayList<>();
        long fromNanos = 0;
        NodeId laggard;
        do {
            RoundKind kind =
                    hasLearnerRounds && loads.size() % 2 == 0
                            ? RoundKind.LEARNER
                            : drawKind(space, nodes, loads.size() + 1 == maxRounds, rng);
            loads.add(drawLoad(kind, nodes, electionNanos, rng));
            Window window = budget.narrow(window(draws, loads, fromNanos, electionNanos, rng));
            rounds.add(new Round(kind, window));
            laggard =
                    kind == RoundKind.CATCH_UP && CatchUpStrikes.canUse(window.spec().faults())
                            ? rng.oneOf(window.spec().services().nodes())
                            : null;
            strikes.addAll(budget.spend(within(window, drawStrikes(kind, window, laggard)), nodes));
            // Reactions would keep a learner from joining, and the sides of a cut from serving.
            if (kind != RoundKind.LEARNER) {
                // Most reactions never come, so they are not paid from the budget.
                strikes.addAll(within(window, new Reactions(window).draw(draws.corpus())));
            }
            fromNanos = window.toNanos() + recoveryNanos;
        } while (loads.size() < maxRounds && fromNanos < maxLoadNanos);
        Candidate load =
                swarm.joined(
                        loads, recoveryNanos, CatchUpRounds.drawSettings(space.system(), rng), rng);
        List<Arrival> arrivals = planArrivals(load, rounds, strikes, recoveryNanos, rng);
        Scenario plan =
                sizes.withDrawnValueSize(
                        load.whole().withArrivals(arrivals), Weights.LONG_VALUES_PERCENT, rng);
        ExamPlan exam =
                laggard == null ? null : ExamPlan.of(laggard, space.faults(nodes)).orElse(null);
        return new Candidate(plan.withExam(exam), load.endNanos())
                .continued(0, strikes, load.endNanos());
    }

    private static RoundKind drawKind(Space space, int nodes, boolean isLastRound, Rng rng) {
        // The exam shows a transfer that hangs, unless an election of a later round cures it.
        int catchUpPercent =
                isLastRound
                        ? Weights.CATCH_UP_LAST_ROUNDS_PERCENT
                        : Weights.CATCH_UP_ROUNDS_PERCENT;
        return nodes >= 3 && CatchUpRounds.arePossibleIn(space) && rng.percent(catchUpPercent)
                ? RoundKind.CATCH_UP
                : RoundKind.DENSE;
    }

    private Candidate drawLoad(RoundKind kind, int nodes, long electionNanos, Rng rng) {
        return switch (kind) {
            case DENSE -> swarm.drawRound(nodes, electionNanos, rng);
            case CATCH_UP ->
                    swarm.drawBusyRound(
                            nodes,
                            electionNanos,
                            sizes.drawKeys(Weights.CATCH_UP_MANY_KEYS_PERCENT, rng),
                            rng);
            case LEARNER ->
                    onQuickMachines(
                            swarm.drawBusyRound(
                                    nodes, electionNanos, OptionalInt.of(KEYS_WITH_LEARNER), rng));
        };
    }

    /// On slow machines, a transfer of leadership would not finish before the old leader misses its followers.
    private static Candidate onQuickMachines(Candidate round) {
        Timing quick =
                Objects.requireNonNull(round.whole().timing())
                        .withSpeeds(Timing.CALM.latencyNanos(), Timing.CALM.syncNanos());
        return new Candidate(round.whole().withTiming(quick), round.endNanos());
    }

    /// @param laggard the node that must catch up, if any
    private List<Strike> drawStrikes(RoundKind kind, Window window, @Nullable NodeId laggard) {
        if (kind == RoundKind.LEARNER) {
            return new LastingLearners(window).draw();
        }
        return laggard == null ? drawDenseFaults(window) : catchUp.drawStrikes(window, laggard);
    }

    /// Plans the operations of all rounds, some of them in bursts around the strikes, and the reads in the pauses between them.
    private static List<Arrival> planArrivals(
            Candidate load, List<Round> rounds, List<Strike> strikes, long recoveryNanos, Rng rng) {
        List<Arrival> arrivals = new ArrayList<>();
        List<Arrival> own = List.of();
        for (Round round : rounds) {
            Window window = round.window();
            arrivals.addAll(
                    planReadBack(
                            own,
                            load.whole().spec(),
                            window.fromNanos() - recoveryNanos / 2,
                            window.fromNanos()));
            own = arrivals(load, window.fromNanos(), window.toNanos());
            if (round.kind() == RoundKind.LEARNER) {
                arrivals.addAll(Bursts.afterCuts(within(window, strikes), own, window));
            } else if (rng.percent(Weights.BURSTS_PERCENT)) {
                arrivals.addAll(Bursts.around(within(window, strikes), own, window));
            } else {
                arrivals.addAll(own);
            }
        }
        arrivals.addAll(arrivals(load, load.endNanos(), Long.MAX_VALUE)); // For new tails.
        // A burst at the very beginning of a round may overtake the last reads of the pause.
        arrivals.sort(Comparator.comparingLong(Arrival::atNanos));
        return arrivals;
    }

    /// Plans reads of the keys that a round has written most recently, for the pause after it. A lost write then shows in that pause, and not
    /// only in the final reads, so replaying and shrinking can leave out all later rounds.
    private static List<Arrival> planReadBack(
            List<Arrival> round, RunSpec spec, long fromNanos, long toNanos) {
        List<Operation> reads =
                round.reversed().stream()
                        .map(Arrival::operation)
                        .filter(operation -> !operation.reads())
                        .flatMap(change -> spec.workload().keys(change).stream())
                        .distinct()
                        .flatMap(key -> spec.workload().finalReads(key).stream())
                        .filter(Operation::reads)
                        .limit(MAX_READS_OF_EARLIER_KEYS)
                        .toList();
        // Neighbouring slots ask different nodes, of which perhaps only one serves.
        int nodes = spec.nodes();
        int count = Math.min(MAX_READS_OF_EARLIER_KEYS, nodes * reads.size());
        List<Arrival> arrivals = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int key = i % reads.size();
            int slot = (key + i / reads.size()) % spec.clients();
            arrivals.add(
                    new Arrival(
                            fromNanos + i * (toNanos - fromNanos) / count, slot, reads.get(key)));
        }
        return arrivals;
    }

    private static List<Strike> drawDenseFaults(Window window) {
        // A restart costs about the same in all such systems, but the time of a strike costs more
        // the slower their elections are.
        int crashPercent =
                Math.clamp(
                        3 * window.electionNanos() / Window.SECOND,
                        Weights.ROUND_MIN_CRASH_PERCENT,
                        Weights.ROUND_MAX_CRASH_PERCENT);
        FaultStrategy strategy = new QuickSuccession(crashPercent);
        boolean isQuick =
                strategy.weight(window) > 0 && window.rng().percent(Weights.QUICK_ROUNDS_PERCENT);
        List<Strike> quick = isQuick ? strategy.strikes(window) : List.of();
        List<Strike> strikes =
                new ArrayList<>(quick.isEmpty() ? FaultStrategy.drawSome(window) : quick);
        FaultStrategy changes = new MemberChanges();
        if (changes.weight(window) > 0
                && strikes.stream().noneMatch(strike -> strike.fault() instanceof Membership)
                && window.rng().percent(Weights.ROUND_MEMBER_CHANGES_PERCENT)) {
            strikes.addAll(changes.strikes(window));
        }
        return strikes;
    }

    private static List<Arrival> arrivals(Candidate load, long fromNanos, long toNanos) {
        return load.whole().plan().arrivals().stream()
                .filter(arrival -> arrival.atNanos() >= fromNanos && arrival.atNanos() < toNanos)
                .toList();
    }

    /// The window of the last of these rounds. Whether cuts reset connections is decided by the first.
    private static Window window(
            StrikeDraws draws,
            List<Candidate> rounds,
            long fromNanos,
            long electionNanos,
            Rng rng) {
        Candidate round = rounds.getLast();
        Timing speeds = Objects.requireNonNull(round.whole().timing());
        Timing timing =
                Objects.requireNonNull(rounds.getFirst().whole().timing())
                        .withSpeeds(speeds.latencyNanos(), speeds.syncNanos());
        return new Window(
                round.whole().spec().with(draws.space().faults(round.whole().spec().nodes())),
                fromNanos,
                fromNanos + round.endNanos(),
                electionNanos,
                timing,
                draws.space().pace(),
                draws.events(),
                rng);
    }

    /// The strikes that begin in a window, cut off at its end.
    private static List<Strike> within(Window window, List<Strike> strikes) {
        return strikes.stream()
                .filter(strike ->
                        strike.atNanos() >= window.fromNanos()
                                && strike.atNanos() < window.toNanos())
                .map(strike ->
                        strike.lasting(
                                Math.min(
                                        strike.durationNanos(),
                                        window.toNanos() - strike.atNanos())))
                .toList();
    }
}
