package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Holds single messages, or starves single threads, best before a write or an fsync.
record Delays() implements Way {
    private static final long LONGEST_STARVING = 2_000 * Stretch.MILLI;

    @Override
    public int percent() {
        return 35;
    }

    @Override
    public List<Strike> strikes(Stretch stretch) {
        Dice dice = stretch.dice();
        List<Fault> faults =
                stretch.faults(fault -> fault == CallFault.HOLD || fault == CallFault.STARVE);
        List<Strike> strikes = new ArrayList<>();
        for (long rules = dice.logBetween(1, 4); rules > 0 && !faults.isEmpty(); rules--) {
            Fault fault = dice.oneOf(faults);
            Optional<String> event = event(fault, stretch.events(), dice);
            for (long repeats = dice.logBetween(2, 24);
                    repeats > 0 && event.isPresent();
                    repeats--) {
                long duration =
                        fault == CallFault.HOLD
                                ? stretch.anyDuration()
                                : dice.logBetween(Stretch.MILLI, LONGEST_STARVING);
                Trigger trigger =
                        new Trigger(event.get(), null, (int) dice.logBetween(1, 3), false, false);
                strikes.add(
                        stretch.strike(stretch.anyTime(), duration, fault).triggeredBy(trigger));
            }
        }
        return strikes;
    }

    private static Optional<String> event(Fault fault, EventCatalog events, Dice dice) {
        if (fault == CallFault.HOLD) {
            return events.message(dice);
        }
        return events.ofDisk(dice).filter(kind -> dice.percent(70)).or(() -> events.any(dice));
    }
}
