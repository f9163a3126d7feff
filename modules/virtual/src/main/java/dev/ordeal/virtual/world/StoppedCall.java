package dev.ordeal.virtual.world;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A thread at a [Breakpoint]. No thread of its program runs until the call is released.
public final class StoppedCall {
    private final Scheduler scheduler;
    private final Strand thread;
    private final @Nullable Endpoint connection;
    private final @Nullable Datagrams socket;
    private @Nullable Delay heldDatagram;
    private boolean fails;
    private boolean isPreempted;

    /// Null unless the thread has stopped at a place in its code.
    private @Nullable Supplier<String> placeDescription;

    StoppedCall(
            Scheduler scheduler,
            Strand thread,
            @Nullable Endpoint connection,
            @Nullable Datagrams socket) {
        this.socket = socket;
        this.scheduler = scheduler;
        this.thread = thread;
        this.connection = connection;
        thread.node.isAtBreakpoint = true;
    }

    public String machine() {
        return thread.node.name;
    }

    public void release() {
        thread.node.isAtBreakpoint = false;
        scheduler.continues(thread.node);
    }

    /// Keeps the processor from this thread alone, or gives it back.
    public void starve(boolean on) {
        thread.isStarved = on;
        if (on) {
            thread.starved();
        } else {
            scheduler.continues(thread.node);
        }
    }

    /// Holds the thread or goroutine that has stopped at a place in its code, or lets it go on.
    public void preempt(boolean on) {
        isPreempted = on;
        if (!on) {
            thread.preemptionEnded();
        }
    }

    public boolean isPreempted() {
        return isPreempted;
    }

    public void markAsAtPlace(Supplier<String> description) {
        placeDescription = description;
    }

    public boolean isAtPlace() {
        return placeDescription != null;
    }

    /// Says at which place the thread has stopped, and what has run since.
    public String describePlace() {
        return Objects.requireNonNull(placeDescription).get();
    }

    /// Holds back what the call sends, and so all that follows on its connection; or delivers it.
    public void holdMessage(boolean on) {
        if (connection != null) {
            connection.withhold(on);
        } else if (socket != null && on) {
            heldDatagram = socket.holdNext();
        } else if (heldDatagram != null) {
            heldDatagram.end();
        }
    }

    /// The call returns `EIO` and has no effect.
    public void fail() {
        fails = true;
    }

    public boolean fails() {
        return fails;
    }
}
