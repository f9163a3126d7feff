package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Rng;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps a minority away all the time, and exchanges it at events. Two quorums in a row then share a single node, which often crashes at
/// that event: nobody else can make up for what it forgets. Nodes also lag in turn, and one failover is cut short by the next.
record BareQuorums() implements FaultStrategy {
    private static final String ANY_SEND = Event.SEND + " *";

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
    public int weight(Window window) {
        return Weights.BARE_QUORUMS;
    }

    @Override
    public List<Strike> strikes(Window window) {
        Rng rng = window.rng();
        List<Fault> possible = window.faultsOfOne(Weights.QUORUM_ABSENCES);
        List<Strike> strikes = new ArrayList<>();
        if (possible.isEmpty() || window.minority() == 0) {
            return strikes;
        }
        boolean cascades = rng.percent(Weights.QUORUM_CASCADE_PERCENT);
        List<Fault> absences = cascades ? List.of(possible.getFirst()) : someOf(possible, rng);
        List<Exchange> exchanges =
                cascades
                        ? cascade(window)
                        : Stream.generate(() ->
                                        exchange(
                                                window,
                                                rng.percent(Weights.QUORUM_SETTLED_PERCENT)))
                                .limit(rng.logBetween(2, 8))
                                .toList();
        long election = window.electionNanos();
        long at = window.fromNanos();
        Exchange exchange = new Exchange(ANY_SEND, false, null);
        for (long legs = 3 * window.lengthNanos() / election / 2; legs > 0; legs--) {

            at += exchange.isSettled ? rng.logBetween(election, 2 * election) : Window.MILLI;
            strikes.addAll(leg(window, at, exchange, rng.oneOf(absences)));
            // Clients see what a crash in a failover has done only if the new quorum serves them.
            exchange =
                    exchange.isCrashInFailover()
                                    && rng.percent(Weights.QUORUM_SETTLED_AFTER_CRASH_PERCENT)
                            ? exchange(window, true)
                            : rng.oneOf(exchanges);
        }
        return strikes;
    }

    private static List<Fault> someOf(List<Fault> faults, Rng rng) {
        return rng.percent(Weights.QUORUM_ONE_KIND_OF_ABSENCE_PERCENT)
                ? List.of(rng.oneOf(faults))
                : faults;
    }

    /// One failover after the other is cut short at the same event, so that each node is left with a past that the others do not share.
    private static List<Exchange> cascade(Window window) {
        return List.of(
                new Exchange(
                        window.events().lateInFailover(window.rng()).orElse(ANY_SEND),
                        false,
                        null));
    }

    private static Exchange exchange(Window window, boolean isSettled) {
        Rng rng = window.rng();
        EventCatalog events = window.events();

        Optional<String> drawn =
                rng.percent(Weights.QUORUM_ANY_EVENT_PERCENT)
                        ? events.any(rng)
                        : isSettled ? events.ofOperations(rng) : events.ofFailover(rng);
        String event = drawn.orElse(ANY_SEND);
        // Crash more often at sends and writes: the node may have acknowledged something
        // that is not durable yet.
        int crashPercent =
                EventCatalog.isLine(event)
                        ? Weights.QUORUM_CRASH_AT_LOG_LINE_PERCENT
                        : Weights.QUORUM_CRASH_AT_CALL_PERCENT;
        List<Fault> crashes = window.faultsOfOne(Weights.CRASHES);
        return new Exchange(
                event,
                isSettled,
                !crashes.isEmpty() && rng.percent(crashPercent) ? rng.oneOf(crashes) : null);
    }

    private static List<Strike> leg(Window window, long atNanos, Exchange exchange, Fault absence) {
        Rng rng = window.rng();
        long roundTrip = window.roundTripNanos();
        Trigger trigger =
                new Trigger(
                                exchange.event,
                                rng.percent(
                                                exchange.isSettled
                                                        ? Weights
                                                                .QUORUM_FIRST_EVENT_IF_SETTLED_PERCENT
                                                        : Weights
                                                                .QUORUM_FIRST_EVENT_IN_FAILOVER_PERCENT)
                                        ? 1
                                        : 2,
                                EventRule.isAfter(exchange.event, rng))
                        .at(Objects.requireNonNull(window.replicas()))
                        .ofRelay();
        List<Strike> strikes = new ArrayList<>();
        long delay;
        if (exchange.crash == null) {
            delay =
                    rng.percent(Weights.QUORUM_IMMEDIATE_EXCHANGE_PERCENT)
                            ? 0
                            : rng.between(0, 4 * roundTrip);
        } else if (rng.percent(
                Event.isOfDisk(exchange.event)
                        ? Weights.QUORUM_EARLY_RESTART_AT_DISK_PERCENT
                        : Weights.QUORUM_EARLY_RESTART_ELSEWHERE_PERCENT)) {
            // The others first build on what it has recovered.
            delay =
                    3 * roundTrip
                            + rng.between(window.electionNanos() / 8, window.electionNanos() / 2);
            strikes.add(window.strike(atNanos, Window.MILLI, exchange.crash).triggeredBy(trigger));
        } else {
            // It returns when the others have left, so that they mend nothing.
            delay = rng.between(roundTrip, 3 * roundTrip);
            strikes.add(
                    window.strike(atNanos, delay + Window.MILLI, exchange.crash)
                            .triggeredBy(trigger));
        }
        long longest = rng.between(2 * window.electionNanos(), 3 * window.electionNanos());
        for (int i = 0; i < window.minority(); i++) {
            strikes.add(
                    window.strike(atNanos, longest, absence).triggeredBy(trigger.delayed(delay)));
        }
        return strikes;
    }
}
