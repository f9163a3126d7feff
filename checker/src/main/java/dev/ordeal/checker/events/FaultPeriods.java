package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import java.util.ArrayList;
import java.util.List;

/// When the faults of a run were in force.
public final class FaultPeriods {
    /// The time in which one fault was in force.
    ///
    /// @param toNanos the end of the history if it was never lifted
    public record Period(FaultInjected fault, long toNanos) {
        public long fromNanos() {
            return fault.timeNanos();
        }
    }

    private final List<Period> periods = new ArrayList<>();

    public FaultPeriods(History history) {
        List<FaultInjected> inForce = new ArrayList<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof FaultInjected injected) {
                inForce.add(injected);
            } else if (event instanceof FaultLifted lifted) {
                inForce.stream()
                        .filter(injected ->
                                injected.fault().strike().equals(lifted.fault().strike()))
                        .findFirst()
                        .ifPresent(injected -> {
                            inForce.remove(injected);
                            periods.add(new Period(injected, lifted.timeNanos()));
                        });
            }
        }
        inForce.forEach(injected -> periods.add(new Period(injected, history.endNanos())));
    }

    /// The faults that were in force at some moment of this time.
    public List<Period> during(long fromNanos, long toNanos) {
        return periods.stream()
                .filter(period -> period.fromNanos() <= toNanos && fromNanos < period.toNanos)
                .toList();
    }
}
