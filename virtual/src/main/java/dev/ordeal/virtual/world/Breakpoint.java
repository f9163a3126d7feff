package dev.ordeal.virtual.world;

import java.util.function.Consumer;
import java.util.function.Predicate;

/// Stops a program in the system call of an [Event].
public final class Breakpoint {
    final String kind;
    public final boolean isAfter;
    private final Predicate<Event> counts;
    private final Consumer<StoppedCall> onHit;
    private int left;

    /// @param kind with `*` as its last word, all kinds that begin so
    /// @param counts chooses among the events of this kind
    /// @param nth at which of those it stops, from 1
    /// @param isAfter whether the call is carried out first
    /// @param onHit is called in the step of the stopped thread, and must see to it that the call is released
    public Breakpoint(
            String kind,
            Predicate<Event> counts,
            int nth,
            boolean isAfter,
            Consumer<StoppedCall> onHit) {
        this.kind = kind;
        this.counts = counts;
        this.left = nth;
        this.isAfter = isAfter;
        this.onHit = onHit;
    }

    /// Counts the event, and tells whether it is time to stop.
    boolean count(Event event) {
        return (kind.endsWith(" *")
                        ? event.kind().regionMatches(0, kind, 0, kind.length() - 1)
                        : event.kind().equals(kind))
                && counts.test(event)
                && --left <= 0;
    }

    void hit(StoppedCall call) {
        onHit.accept(call);
    }
}
