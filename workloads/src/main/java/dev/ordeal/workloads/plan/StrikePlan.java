package dev.ordeal.workloads.plan;

import static dev.ordeal.checker.history.Nanos.MILLI;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Fault.Lasting;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Moment;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Plans the strikes of a run. Many short strikes find more than a few long ones, because most bugs show in the first second of a
/// fault or in the first second after it.
///
/// The kinds of fault alternate in random order, each with its own frequency. So do the variants of a kind; variants that hit the
/// leader are three times as frequent. As a result, every requested kind strikes several times even in a short run, and many
/// strikes depose a leader.
///
/// In one of three runs, a second succession of foreground strikes overlaps the first, so that nodes are killed while the network is
/// partitioned, for example. Half of its strikes at leaders wait for a [Moment] instead, and hit the node that reaches it.
///
/// If the [FaultPace] says so, the first succession is a rolling laggard instead ([#inTurn]).
///
/// Nodes that run in real time cannot keep up with that. At the usual pace, they get fewer strikes: see [RealTimeSpacing] and
/// [ClockPairing].
record StrikePlan(RunSpec spec, FaultPace pace) {
    /// The longest time before the first strike.
    private static final long QUIET_NANOS = 800 * MILLI;

    /// The time that a short run leaves for each kind that has not struck yet: it proves nothing of a fault that it did not have.
    private static final long ROOM_NANOS = 1_000 * MILLI;

    /// One of this many runs has overlapping strikes.
    private static final int RUNS_PER_OVERLAPPING = 3;

    /// The moments of most strikes that wait for one.
    private static final List<Moment> MOMENTS =
            List.of(Moment.VOTED, Moment.APPENDED, Moment.SNAPSHOT, Moment.ELECTED);

    /// One of this many such strikes waits for [Moment#STORING] instead, decided by its `choice`, which is random.
    private static final int STRIKES_PER_STORING = 3;

    /// @param random draws the foreground strikes
    /// @param background draws the strikes in the background ([Fault#isBackground])
    /// @param overlapping draws whether there are overlapping strikes, and which
    List<Strike> drawn(
            RandomGenerator random, RandomGenerator background, RandomGenerator overlapping) {
        List<Strike> strikes =
                spec.cluster().isRealTime() && pace.equals(FaultPace.USUAL)
                        ? spaced(random, background, overlapping)
                        : dense(random, background, overlapping);
        strikes.sort(Comparator.comparingLong(Strike::atNanos));
        return IntStream.range(0, strikes.size())
                .mapToObj(i -> strikes.get(i).numbered(i + 1))
                .toList();
    }

    private List<Strike> spaced(
            RandomGenerator random, RandomGenerator background, RandomGenerator overlapping) {
        boolean overlaps = overlapping.nextInt(RUNS_PER_OVERLAPPING) == 0;
        RealTimeSpacing spacing = new RealTimeSpacing(spec, endOfStrikes(), overlapping);
        return new ClockPairing(spec.services().nodes().stream().sorted().toList())
                .paired(
                        spacing.spread(strikes(false, random), overlaps),
                        spacing.spread(strikes(true, background), false));
    }

    private List<Strike> dense(
            RandomGenerator random, RandomGenerator background, RandomGenerator overlapping) {
        List<Fault> againstOne = pace.inTurn() ? againstOne() : List.of();
        List<Strike> strikes =
                againstOne.isEmpty() ? strikes(false, random) : inTurn(againstOne, random);
        strikes.addAll(strikes(true, background));
        if (overlapping.nextInt(RUNS_PER_OVERLAPPING) == 0) {
            strikes(false, overlapping).forEach(strike -> strikes.add(aimed(strike, overlapping)));
        }
        return strikes;
    }

    private static Strike aimed(Strike strike, RandomGenerator random) {
        if (!strike.fault().aimsAtTheLeader() || !random.nextBoolean()) {
            return strike;
        }
        Moment moment = MOMENTS.get(random.nextInt(MOMENTS.size()));
        boolean storing = strike.choice() % STRIKES_PER_STORING == 0;
        return strike.at(storing ? Moment.STORING : moment);
    }

    /// Strikes that hit one node after the other, again and again. Each node is away until it is far behind, and returns just
    /// before the next one fails. If as many as possible are away, every majority needs the node that returned last. Often only
    /// some of the nodes take turns, so that the same ones lead again and again.
    private List<Strike> inTurn(List<Fault> faults, RandomGenerator random) {
        List<NodeId> nodes = spec.services().nodes();
        int away = 1 + random.nextInt((nodes.size() - 1) / 2);
        int taking = away + 1 + random.nextInt(nodes.size() - away);
        Deck<NodeId> order = new Deck<>(nodes, random);
        List<NodeId> turns = Stream.generate(order::draw).limit(taking).toList();
        long lasting = (long) (pace.lasting() * random.nextLong(1_000, 2_401) * MILLI);
        List<Strike> strikes = new ArrayList<>();
        long at = beginningOfStrikes();
        for (int turn = 0; at + away * lasting <= endOfStrikes(); turn++) {
            Fault fault = faults.get(random.nextInt(faults.size()));
            Optional<NodeId> node = Optional.of(turns.get(turn % taking));
            long choice = random.nextLong();
            Course course = fault.aim(nodes, node, random).orElseThrow();
            strikes.add(new Strike(0, at, away * lasting, fault, choice, course, null));
            at += lasting + (long) (pace.apart() * random.nextLong(150, 701) * MILLI);
        }
        return strikes;
    }

    /// The foreground faults that can hit a node of our choice: those that hit the leader, whoever that is. There are none if the
    /// cluster is so small that it needs every node.
    private List<Fault> againstOne() {
        return spec.nodes() <= 2 || spec.services().areNamed()
                ? List.of()
                : spec.faults().stream()
                        .filter(it -> it.aimsAtTheLeader() && !it.isBackground())
                        .toList();
    }

    /// The first strike begins after a time in which clients see the cluster work.
    private long beginningOfStrikes() {
        return Math.min(QUIET_NANOS, spec.time().toNanos() / 10);
    }

    /// The last strike is lifted before the load ends, so that the run shows how the cluster recovers under load.
    private long endOfStrikes() {
        long length = spec.time().toNanos();
        return length - Math.min(1_000 * MILLI, length / 5);
    }

    private List<Strike> strikes(boolean background, RandomGenerator random) {
        // The order is that of the list of all faults, so that the order in --faults does not
        // matter.
        Map<String, List<Fault>> ofKind = new LinkedHashMap<>();
        Faults.kinds().forEach(kind -> ofKind.put(kind, new ArrayList<>()));
        for (Fault fault : spec.faults()) {
            if (fault.isBackground() == background) {
                ofKind.computeIfAbsent(fault.kind(), kind -> new ArrayList<>()).add(fault);
            }
        }
        ofKind.values().removeIf(List::isEmpty);
        List<Strike> strikes = new ArrayList<>();
        if (ofKind.isEmpty()) {
            return strikes;
        }
        Map<String, Deck<Fault>> faults = new LinkedHashMap<>();
        ofKind.forEach((kind, some) -> faults.put(kind, new Deck<>(weighted(some), random)));
        List<String> turns = new ArrayList<>(faults.keySet());
        ofKind.forEach((kind, some) ->
                turns.addAll(Collections.nCopies(some.getFirst().turns() - 1, kind)));
        Deck<String> kinds = new Deck<>(turns, random);
        long end = endOfStrikes();
        long at = beginningOfStrikes();
        // Simulated runs are so many that each kind strikes in some of them.
        Set<String> missing =
                new LinkedHashSet<>(spec.cluster() == ClusterKind.SIM ? Set.of() : ofKind.keySet());
        while (true) {
            String kind = kinds.draw();
            Lasting lasting = Objects.requireNonNull(ofKind.get(kind)).getFirst().lasting();
            long duration = pace.lastingNanos(random, lasting.minMillis(), lasting.maxMillis());
            int others = missing.contains(kind) ? missing.size() - 1 : missing.size();
            if (!missing.isEmpty() && at + duration + others * ROOM_NANOS > end) {
                kind = missing.iterator().next();
                duration = Math.min(duration, (end - at) / missing.size() * 2 / 3);
            }
            missing.remove(kind);
            Fault fault = Objects.requireNonNull(faults.get(kind)).draw();
            if (at + duration > end) {
                return strikes;
            }
            strikes.add(new Strike(0, at, duration, fault, random.nextLong()));
            at += duration + pace.gapNanos(random);
        }
    }

    private static List<Fault> weighted(List<Fault> faults) {
        List<Fault> weighted = new ArrayList<>(faults);
        for (Fault fault : faults) {
            if (fault.aimsAtTheLeader()) {
                weighted.addAll(List.of(fault, fault));
            }
        }
        return weighted;
    }

    /// Draws elements in random order. It draws every element once before it shuffles again.
    private static final class Deck<T> {
        private final List<T> cards;
        private final RandomGenerator random;
        private int dealt;

        Deck(List<T> cards, RandomGenerator random) {
            this.cards = new ArrayList<>(cards);
            this.random = random;
            this.dealt = cards.size();
        }

        T draw() {
            if (dealt == cards.size()) {
                for (int i = cards.size() - 1; i > 0; i--) {
                    Collections.swap(cards, i, random.nextInt(i + 1));
                }
                dealt = 0;
            }
            return cards.get(dealt++);
        }
    }
}
