package dev.ordeal.virtual.world;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Stops a program in the system call of an [Event], or at a place in its code.
public final class Breakpoint {
    public final String kind;
    public final boolean isAfter;
    private final Predicate<Event> counts;
    private final Consumer<StoppedCall> onHit;
    private int left;
    private int diskCallsLeft;
    boolean isArmed;

    /// The places that a wildcard has counted. Each counts only once, because to look at a place is slow.
    private final Set<String> countedPlaces = new HashSet<>();

    /// The machine whose calls on the disk are counted; null: the event has not come.
    private @Nullable String followed;

    /// @param kind with `*` as its last word, all kinds that begin so
    /// @param counts chooses among the events of this kind
    /// @param nth at which of those it stops, from 1
    /// @param diskCalls it stops so many events of that machine's disk later; 0: at the event
    /// @param isAfter whether the call is carried out first
    /// @param onHit is called in the step of the stopped thread, and must see to it that the call is released
    public Breakpoint(
            String kind,
            Predicate<Event> counts,
            int nth,
            int diskCalls,
            boolean isAfter,
            Consumer<StoppedCall> onHit) {
        this.kind = kind;
        this.counts = counts;
        this.left = nth;
        this.diskCallsLeft = diskCalls;
        this.isAfter = isAfter;
        this.onHit = onHit;
    }

    public boolean isArmed() {
        return isArmed;
    }

    /// Whether this event would count.
    public boolean awaits(Event event) {
        return event.isNamed(kind) && counts.test(event) && !countedPlaces.contains(event.kind());
    }

    /// Counts the event, and tells whether it is time to stop.
    boolean count(Event event) {
        if (followed != null) {
            return followed.equals(event.machine())
                    && Event.isOfDisk(event.kind())
                    && --diskCallsLeft <= 0;
        }
        if (!awaits(event)) {
            return false;
        }
        if (Event.isPlace(kind) && Event.hasWildcard(kind)) {
            countedPlaces.add(event.kind());
        }
        if (--left > 0) {
            return false;
        }
        followed = diskCallsLeft > 0 ? event.machine() : null;
        return followed == null;
    }

    void hit(StoppedCall call) {
        onHit.accept(call);
    }
}
