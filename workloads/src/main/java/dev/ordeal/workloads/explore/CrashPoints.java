package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Crashes a node once at each of many places, mostly between two steps on its disk, and restarts it at once. So one try tests many
/// recoveries.
record CrashPoints() implements Way {
    @Override
    public int weight(Stretch stretch) {
        return 6;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> crashes = stretch.faultsOfOne(EventRule.CRASHES);
        List<Strike> strikes = new ArrayList<>();
        // An ordinary write can tear in many ways, so some tries have nothing else.
        boolean isOrdinary = dice.percent(30);
        EventCatalog events = stretch.events();
        for (long count = dice.logBetween(8, 32); count > 0 && !crashes.isEmpty(); count--) {
            Optional<String> event =
                    (isOrdinary
                                    ? events.ofOperationsOnDisk(dice)
                                    : events.ofDisk(dice).filter(kind -> dice.percent(75)))
                            .or(() -> events.any(dice));
            // A rare event may come only once, so its strike must wait early.
            event.ifPresent(kind ->
                    strikes.add(
                            new EventRule(
                                            stretch,
                                            kind,
                                            dice.oneOf(crashes),
                                            EventRule.isAfter(kind, dice)
                                                    ? EventRule.Side.AFTER
                                                    : EventRule.Side.BEFORE,
                                            true,
                                            false)
                                    .strike(Math.min(stretch.anyTime(), stretch.anyTime()), 1)));
        }
        return strikes;
    }

    /// The same in the work that follows rare events, such as the receipt of a snapshot. Its calls are of usual kinds, so that no other
    /// trigger tells them apart. A strike whose event does not come costs nothing.
    static List<Strike> inRareWork(Stretch stretch, Corpus corpus) {
        Dice dice = stretch.dice();
        List<Fault> crashes = stretch.faultsOfOne(EventRule.CRASHES);
        List<Strike> strikes = new ArrayList<>();
        for (long count = dice.between(4, 12); count > 0 && !crashes.isEmpty(); count--) {
            corpus.rareEvent(dice.percent(50) ? Event::isOfDisk : EventCatalog::isLine, dice)
                    .map(event ->
                            new Trigger(event, 1, dice.percent(50))
                                    .atDiskCall((int) dice.logBetween(1, 8)))
                    .ifPresent(trigger ->
                            strikes.add(
                                    stretch.strike(
                                                    stretch.part().fromNanos(),
                                                    Stretch.MILLI,
                                                    dice.oneOf(crashes))
                                            .triggeredBy(trigger)));
        }
        return strikes;
    }

    /// The same in the first start of the nodes.
    static List<Strike> inFirstStart(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> crashes = stretch.faultsOfOne(EventRule.CRASHES);
        List<Strike> strikes = new ArrayList<>();
        for (int i = 0; i < 4 && !crashes.isEmpty(); i++) {
            stretch.events()
                    .ofStart(dice)
                    .map(event ->
                            new Trigger(
                                            event,
                                            (int) dice.logBetween(1, 2L * stretch.spec().nodes()),
                                            dice.percent(50))
                                    .ofStart())
                    .ifPresent(trigger ->
                            strikes.add(
                                    stretch.strike(0, Stretch.MILLI, dice.oneOf(crashes))
                                            .triggeredBy(trigger)));
        }
        return strikes;
    }
}
