package dev.ordeal.virtual.world;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The events of the watched programs. To watch draws nothing and sets no timer, so a run stays the same until a [Breakpoint] is hit.
public final class Events {
    public static final int MAX_RECORDED = 200_000;

    private static final int MAX_WRITES = 10_000;

    public final ProgramTimers timers = new ProgramTimers();
    public final SyscallCounter syscalls = new SyscallCounter();
    public final ThreadProfile threads = new ThreadProfile();

    private final Scheduler scheduler;
    private final List<Event> recorded = new ArrayList<>();
    private final List<Breakpoint> armed = new ArrayList<>();
    private final List<Breakpoint> everArmedAtPlaces = new ArrayList<>();
    private final Map<String, Event> reachedPlaces = new LinkedHashMap<>();
    private int armedAtMessages;
    private boolean isRecording;
    private final Deque<Event> latestWrites = new ArrayDeque<>();
    private boolean keepsWrites;

    Events(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /// Keeps the events from now on, up to 200,000.
    public void record() {
        isRecording = true;
    }

    public List<Event> recorded() {
        return Collections.unmodifiableList(recorded);
    }

    /// Returns the first arrival at each place that a breakpoint has waited for, and each reason why a process had
    /// [none][Event#NO_PLACES]. These events are not [#recorded].
    public List<Event> reachedPlaces() {
        return List.copyOf(reachedPlaces.values());
    }

    public void noteNoPlaces(long nanos, String machine, String reason) {
        reachedPlaces.putIfAbsent(reason, new Event(nanos, machine, Event.NO_PLACES, reason));
    }

    /// From now on, keeps the latest [calls that may write][Event#mayWriteToPeer].
    public void keepWrites() {
        keepsWrites = true;
    }

    public List<Event> latestWrites() {
        return List.copyOf(latestWrites);
    }

    public boolean areWanted() {
        return isRecording || keepsWrites || !armed.isEmpty();
    }

    public boolean mayStopAtMessage() {
        return armedAtMessages > 0;
    }

    public void arm(Breakpoint breakpoint) {
        armed.add(breakpoint);
        breakpoint.isArmed = true;
        if (Event.isPlace(breakpoint.kind)) {
            everArmedAtPlaces.add(breakpoint);
        }
        armedAtMessages += Event.isMessage(breakpoint.kind) ? 1 : 0;
    }

    /// Returns the breakpoints at places in the order in which they were armed, also those that are disarmed by now.
    public List<Breakpoint> everArmedAtPlaces() {
        return everArmedAtPlaces;
    }

    /// Whether an armed breakpoint would count this event.
    public boolean awaits(Event event) {
        return armed.stream().anyMatch(breakpoint -> breakpoint.awaits(event));
    }

    public void disarm(Breakpoint breakpoint) {
        breakpoint.isArmed = false;
        if (armed.remove(breakpoint) && Event.isMessage(breakpoint.kind)) {
            armedAtMessages--;
        }
    }

    /// A program is about to do something.
    ///
    /// @return where it must [#stop]; null: it goes on. If several are due, the others wait for their next event
    public @Nullable Breakpoint report(Event event) {
        if (Event.isPlace(event.kind())) {
            reachedPlaces.putIfAbsent(event.kind(), event);
        } else if (isRecording && recorded.size() < MAX_RECORDED) {
            recorded.add(event);
        }
        if (keepsWrites && event.mayWriteToPeer()) {
            latestWrites.add(event);
            if (latestWrites.size() > MAX_WRITES) {
                latestWrites.remove();
            }
        }
        Breakpoint first = null;
        for (Breakpoint breakpoint : armed) {
            if (breakpoint.count(event) && first == null) {
                first = breakpoint;
            }
        }
        if (first != null) {
            disarm(first);
        }
        return first;
    }

    /// Stops the program of a thread.
    ///
    /// @param connection on which the call sends; null: on none
    /// @param socket from which it sends a datagram; null: it sends none
    public StoppedCall stop(
            Breakpoint at,
            Strand thread,
            @Nullable Endpoint connection,
            @Nullable Datagrams socket) {
        StoppedCall call = new StoppedCall(scheduler, thread, connection, socket);
        at.hit(call);
        return call;
    }
}
