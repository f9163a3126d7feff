package dev.ordeal.search.strategy;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.search.Rng;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Crashes a node once at each of many places, mostly between two steps on its disk, and restarts it at once. So one try tests many
/// recoveries.
public record CrashPoints() implements FaultStrategy {
    @Override
    public int weight(Window window) {
        return Weights.CRASH_POINTS;
    }

    @Override
    public List<Strike> strikes(Window window) {
        return draw(window, window.rng().percent(Weights.CRASH_ONLY_IN_OPERATIONS_PERCENT));
    }

    /// As [#strikes], but only at the disk calls of client operations, whose writes can tear in many ways.
    public static List<Strike> inOperations(Window window) {
        return draw(window, /* isOrdinary= */ true);
    }

    private static List<Strike> draw(Window window, boolean isOrdinary) {
        Rng rng = window.rng();
        List<Fault> crashes = window.faultsOfOne(Weights.CRASHES);
        List<Strike> strikes = new ArrayList<>();
        EventCatalog events = window.events();
        for (long count = rng.logBetween(8, 32); count > 0 && !crashes.isEmpty(); count--) {
            Optional<String> event =
                    (isOrdinary
                                    ? events.ofOperationsOnDisk(rng)
                                    : events.ofDisk(rng)
                                            .filter(kind ->
                                                    rng.percent(
                                                            Weights.CRASH_AT_DISK_EVENT_PERCENT)))
                            .or(() -> events.any(rng));
            // A rare event may come only once, so its strike must wait early.
            event.ifPresent(kind ->
                    strikes.add(
                            new EventRule(
                                            window,
                                            kind,
                                            rng.oneOf(crashes),
                                            EventRule.isAfter(kind, rng)
                                                    ? EventRule.Side.AFTER
                                                    : EventRule.Side.BEFORE,
                                            true,
                                            false)
                                    .strike(drawEarlyTime(window), 1)));
        }
        return strikes;
    }

    private static long drawEarlyTime(Window window) {
        long first = window.anyTime();
        return Math.min(first, window.anyTime());
    }

    /// Draws crashes in the first start of the nodes.
    public static List<Strike> inFirstStart(Window window) {
        Rng rng = window.rng();
        List<Fault> crashes = window.faultsOfOne(Weights.CRASHES);
        List<Strike> strikes = new ArrayList<>();
        for (int i = 0; i < 4 && !crashes.isEmpty(); i++) {
            window.events()
                    .ofStart(rng)
                    .map(event ->
                            new Trigger(
                                            event,
                                            (int) rng.logBetween(1, 2L * window.spec().nodes()),
                                            rng.percent(Weights.FIRST_START_AFTER_CALL_PERCENT))
                                    .ofStart())
                    .ifPresent(trigger ->
                            strikes.add(
                                    window.strike(0, Window.MILLI, rng.oneOf(crashes))
                                            .triggeredBy(trigger)));
        }
        return strikes;
    }
}
