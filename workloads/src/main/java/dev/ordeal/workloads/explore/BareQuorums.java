package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps a minority away all the time, and exchanges it at events. Two quorums in a row then share a single node, which often crashes at
/// that event: nobody else can make up for what it forgets. Nodes also lag in turn, and one failover is cut short by the next.
record BareQuorums() implements Way {
    private static final String ANY_SEND = Event.SEND + " *";
    private static final int CASCADES_PERCENT = 25;

    /// A cascade takes the first that is possible: a partitioned node still accepts requests.
    private static final List<String> ABSENCES =
            List.of("partition", "partition", "partition", "kill", "kill", "power", "pause");

    /// At which event the minority is exchanged, and how.
    ///
    /// @param isSettled whether the quorum first gets the time for a failover
    /// @param crash of the node at the event, which then stays; null: that node leaves
    private record Exchange(String event, boolean isSettled, @Nullable Fault crash) {
        boolean isCrashInFailover() {
            return crash != null && !isSettled;
        }
    }

    @Override
    public int weight(Stretch stretch) {
        return 12;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> possible = stretch.faultsOfOne(ABSENCES);
        List<Strike> strikes = new ArrayList<>();
        if (possible.isEmpty() || stretch.minority() == 0) {
            return strikes;
        }
        boolean cascades = dice.percent(CASCADES_PERCENT);
        List<Fault> absences = cascades ? List.of(possible.getFirst()) : someOf(possible, dice);
        List<Exchange> exchanges =
                cascades
                        ? cascade(stretch)
                        : Stream.generate(() -> exchange(stretch, dice.percent(45)))
                                .limit(dice.logBetween(2, 8))
                                .toList();
        long election = stretch.electionNanos();
        long at = stretch.fromNanos();
        Exchange exchange = new Exchange(ANY_SEND, false, null);
        for (long legs = 3 * stretch.lengthNanos() / election / 2; legs > 0; legs--) {

            at += exchange.isSettled ? dice.logBetween(election, 2 * election) : Stretch.MILLI;
            strikes.addAll(leg(stretch, at, exchange, dice.oneOf(absences)));
            // Clients see what a crash in a failover has done only if the new quorum serves them.
            exchange =
                    exchange.isCrashInFailover() && dice.percent(80)
                            ? exchange(stretch, true)
                            : dice.oneOf(exchanges);
        }
        return strikes;
    }

    private static List<Fault> someOf(List<Fault> faults, Dice dice) {
        return dice.percent(20) ? List.of(dice.oneOf(faults)) : faults;
    }

    /// One failover after the other is cut short at the same event, so that each node is left with a past that the others do not share.
    private static List<Exchange> cascade(Stretch stretch) {
        return List.of(
                new Exchange(
                        stretch.events().lateInFailover(stretch.dice()).orElse(ANY_SEND),
                        false,
                        null));
    }

    private static Exchange exchange(Stretch stretch, boolean isSettled) {
        Dice dice = stretch.dice();
        EventCatalog events = stretch.events();

        Optional<String> drawn =
                dice.percent(15)
                        ? events.any(dice)
                        : isSettled ? events.ofOperations(dice) : events.ofFailover(dice);
        String event = drawn.orElse(ANY_SEND);
        // A message may be a promise, and a write a half of one.
        int crashPercent = EventCatalog.isLine(event) ? 25 : 70;
        List<Fault> crashes = stretch.faultsOfOne(EventRule.CRASHES);
        return new Exchange(
                event,
                isSettled,
                !crashes.isEmpty() && dice.percent(crashPercent) ? dice.oneOf(crashes) : null);
    }

    private static List<Strike> leg(
            Stretch stretch, long atNanos, Exchange exchange, Fault absence) {
        Dice dice = stretch.dice();
        long roundTrip = stretch.roundTripNanos();
        Trigger trigger =
                new Trigger(
                                exchange.event,
                                dice.percent(exchange.isSettled ? 40 : 85) ? 1 : 2,
                                EventRule.isAfter(exchange.event, dice))
                        .ofRelay();
        List<Strike> strikes = new ArrayList<>();
        long delay;
        if (exchange.crash == null) {
            delay = dice.percent(40) ? 0 : dice.between(0, 4 * roundTrip);
        } else if (dice.percent(Event.isOfDisk(exchange.event) ? 55 : 15)) {
            // The others first build on what it has recovered.
            delay =
                    3 * roundTrip
                            + dice.between(
                                    stretch.electionNanos() / 8, stretch.electionNanos() / 2);
            strikes.add(
                    stretch.strike(atNanos, Stretch.MILLI, exchange.crash).triggeredBy(trigger));
        } else {
            // It returns when the others have left, so that they mend nothing.
            delay = dice.between(roundTrip, 3 * roundTrip);
            strikes.add(
                    stretch.strike(atNanos, delay + Stretch.MILLI, exchange.crash)
                            .triggeredBy(trigger));
        }
        long longest = dice.between(2 * stretch.electionNanos(), 3 * stretch.electionNanos());
        for (int i = 0; i < stretch.minority(); i++) {
            strikes.add(
                    stretch.strike(atNanos, longest, absence).triggeredBy(trigger.delayed(delay)));
        }
        return strikes;
    }
}
