package dev.ordeal.search.store;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.StartCost;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.Bursts;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.strategy.FaultStrategy;
import dev.ordeal.search.strategy.QuickSuccession;
import dev.ordeal.search.strategy.RestartBudget;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Draws tries with several rounds of faults, for replicated systems whose start is expensive. Most tries have rounds, and a few of those
/// restart no node. Every sixth stays short, because short tries vary the settings, and test first starts and empty logs.
final class RoundPlanner {
    /// So many tries with drawn faults come first, and are brief.
    private static final int FIRST_TRY = 2;

    private static final int TRIES_PER_SHORT_ONE = 6;

    private static final int MAX_ROUNDS = 15;

    /// The load of a try may cost as much as this many first starts. A longer try would save little, and take too long to shrink.
    private static final int STARTS_PER_LOAD = 8;

    /// A try begins no further round after about this many system calls. The limit is low because every violated try is run again.
    private static final long MAX_SYSCALLS_OF_LOAD = 300_000;

    /// Of planned restarts, of which many wait for an event that never comes.
    private static final int RESTARTS_PER_NODE = 10;

    /// The most reads with which a round checks the keys of the round before.
    private static final int MAX_READS_OF_EARLIER_KEYS = 12;

    private final Space space;
    private final Swarm swarm;
    private final EventCatalog events;

    /// That of the survey; null if the start is cheap.
    private @Nullable StartCost start;

    /// The calls in a virtual second of each try so far, in ascending order.
    private final List<Long> callRates = new ArrayList<>();

    RoundPlanner(Space space, Swarm swarm, EventCatalog events) {
        this.space = space;
        this.swarm = swarm;
        this.events = events;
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

    /// @param index counted from the first try with drawn faults
    boolean plans(int index) {
        return isStartExpensive()
                && index >= FIRST_TRY
                && index % TRIES_PER_SHORT_ONE != 0
                && !space.fixed().contains(Space.Part.TIME)
                // The price of test commands is in the commands.
                && space.base().workload().own().map(OwnLoad::pace).isEmpty();
    }

    Candidate draw(int nodes, long electionNanos, Rng rng) {
        boolean hasOtherFaults =
                space.faults(nodes).stream()
                        .anyMatch(fault ->
                                !RestartBudget.restarts(fault) && !(fault instanceof Chore));
        boolean restarts =
                rng.percent(Weights.ROUNDS_WITH_RESTARTS_PERCENT) || nodes == 1 || !hasOtherFaults;
        RestartBudget budget = new RestartBudget(restarts ? RESTARTS_PER_NODE * nodes : 0);
        long recoveryNanos = Window.SECOND + 2 * electionNanos;
        List<Candidate> rounds = new ArrayList<>();
        List<Window> windows = new ArrayList<>();
        List<Strike> strikes = new ArrayList<>();
        long maxLoadNanos = computeMaxLoadNanos();
        long fromNanos = 0;
        do {
            Candidate round = swarm.drawRound(nodes, electionNanos, rng);
            rounds.add(round);
            Window window = budget.narrow(window(rounds, fromNanos, electionNanos, rng));
            windows.add(window);
            strikes.addAll(budget.spend(within(window, drawStrikes(window)), nodes));
            fromNanos = window.toNanos() + recoveryNanos;
        } while (rounds.size() < MAX_ROUNDS && fromNanos < maxLoadNanos);
        Candidate load = swarm.joined(rounds, recoveryNanos, rng);
        List<Arrival> arrivals = new ArrayList<>();
        List<Arrival> own = List.of();
        for (Window window : windows) {
            arrivals.addAll(
                    planReadBack(
                            own,
                            load.whole().spec(),
                            window.fromNanos() - recoveryNanos / 2,
                            window.fromNanos()));
            own = arrivals(load, window.fromNanos(), window.toNanos());
            arrivals.addAll(
                    rng.percent(Weights.BURSTS_PERCENT)
                            ? Bursts.around(within(window, strikes), own, window)
                            : own);
        }
        arrivals.addAll(arrivals(load, load.endNanos(), Long.MAX_VALUE)); // For new tails.
        return new Candidate(load.whole().withArrivals(arrivals), load.endNanos())
                .continued(0, strikes, load.endNanos());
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

    private static List<Strike> drawStrikes(Window window) {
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
        return quick.isEmpty() ? FaultStrategy.drawSome(window) : quick;
    }

    private static List<Arrival> arrivals(Candidate load, long fromNanos, long toNanos) {
        return load.whole().plan().arrivals().stream()
                .filter(arrival -> arrival.atNanos() >= fromNanos && arrival.atNanos() < toNanos)
                .toList();
    }

    /// The window of the last of these rounds. Whether cuts reset connections is decided by the first.
    private Window window(List<Candidate> rounds, long fromNanos, long electionNanos, Rng rng) {
        Candidate round = rounds.getLast();
        Timing speeds = Objects.requireNonNull(round.whole().timing());
        Timing timing =
                Objects.requireNonNull(rounds.getFirst().whole().timing())
                        .withSpeeds(speeds.latencyNanos(), speeds.syncNanos());
        return new Window(
                round.whole().spec().with(space.faults(round.whole().spec().nodes())),
                fromNanos,
                fromNanos + round.endNanos(),
                electionNanos,
                timing,
                space.pace(),
                events,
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
