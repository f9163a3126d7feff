package dev.ordeal.virtual.world;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// One direction between two machines. It loses nothing of a live connection: what cannot pass waits, as TCP sends again until an
/// answer comes. Connections that wait for a quarter of an hour break, as they do on Linux (`tcp_retries2`).
final class Link {
    private static final long PATIENCE = 924_000_000_000L;
    private static final long MAX_GAPS_NANOS = 10_000_000;

    private record Held(Lane lane, Node to, Runnable arrival, @Nullable Delay delay) {
        boolean isLate() {
            return delay != null && !delay.isOver();
        }
    }

    private final Scheduler scheduler;
    final SplittableRandom random;
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    long usualNanos;

    /// How often a program has sent something over it, or has tried to.
    long uses;

    /// Whether a connection over it fails at once while it is cut.
    boolean isUnreachable;

    private boolean cut;
    private boolean isPartitioned;
    private boolean isUnpowered;
    private int cuts;
    private long extraNanos;

    Link(Scheduler scheduler, long seed, long usualNanos) {
        this.scheduler = scheduler;
        random = new SplittableRandom(seed);
        this.usualNanos = usualNanos;
    }

    void cut(boolean on) {
        isPartitioned = on;
        update();
    }

    /// Sets whether a machine at one of its ends has no power, which also cuts it.
    void setUnpowered(boolean on) {
        isUnpowered = on;
        update();
    }

    boolean isUnpowered() {
        return isUnpowered;
    }

    private void update() {
        boolean on = isPartitioned || isUnpowered;
        if (on && !cut) {
            cuts++;
        }
        cut = on;
        while (!cut && !held.isEmpty()) {
            Held first = held.poll();
            first.lane.held--;
            first.lane.deliver(first);
        }
    }

    boolean isCut() {
        return cut;
    }

    List<Lane> waitingLanes() {
        return held.stream().map(Held::lane).distinct().toList();
    }

    /// Does something if the link stays cut for a time.
    void afterCutOf(long nanos, Node node, Runnable task) {
        int current = cuts;
        scheduler.after(
                node,
                nanos,
                () -> {
                    if (cut && cuts == current) {
                        task.run();
                    }
                });
    }

    void delay(long nanos) {
        extraNanos = nanos;
    }

    /// Draws how long something takes that is sent now.
    long latency() {
        return extraNanos
                + usualNanos / 2
                + (long) (-Math.log(1 - random.nextDouble()) * usualNanos / 2);
    }

    /// What one end of a connection sends: it arrives late, in order, and not before the link is open.
    final class Lane {
        private final Node from;
        private final Runnable timeout;
        private final Runnable breaking;
        private int held;
        private long heldSince;
        private long lastArrival;

        /// Whatever would arrive earlier arrives at this time, in one piece.
        private long notBefore = -1;

        /// What waits although the link is open; null: nothing has to.
        private @Nullable List<Held> withheld;

        /// A late segment, and those that have reached the receiver's kernel before it and must wait for it.
        private final ArrayDeque<Held> outOfOrder = new ArrayDeque<>(0);

        /// How long something may wait; 0: as long as usual.
        long patienceNanos;

        /// @param timeout happens when something has waited for too long
        /// @param breaking resets its connection
        Lane(Node from, Runnable timeout, Runnable breaking) {
            this.breaking = breaking;
            this.from = from;
            this.timeout = timeout;
        }

        boolean isCut() {
            return cut;
        }

        boolean isOf(Link link) {
            return link == Link.this;
        }

        boolean holdsSomething() {
            return held > 0;
        }

        void withhold(boolean on) {
            List<Held> waiting = withheld == null ? List.of() : withheld;
            withheld = on ? new ArrayList<>() : null;
            waiting.forEach(message -> carry(message.to, message.arrival, message.delay));
        }

        void reset() {
            forget();
            breaking.run();
        }

        boolean delays() {
            return cut || withheld != null;
        }

        /// Leaves a gap before what is sent next. Gaps do not add up without limit on a busy connection.
        void leaveGap(long nanos) {
            long now = scheduler.nanos();
            if (lastArrival - now < extraNanos + 2 * usualNanos + MAX_GAPS_NANOS) {
                notBefore = Math.max(lastArrival, now) + nanos;
            }
        }

        SplittableRandom random() {
            return random;
        }

        void carry(Node to, Runnable arrival) {
            carry(to, arrival, null);
        }

        /// @param delay until whose end neither this nor anything behind it arrives; null: there is none
        void carry(Node to, Runnable arrival, @Nullable Delay delay) {
            uses++;
            Held segment = new Held(this, to, arrival, delay);
            if (withheld != null) {
                withheld.add(segment);
                return;
            }
            if (!cut) {
                deliver(segment);
                return;
            }
            Link.this.held.add(segment);
            if (held++ == 0) {
                long since = scheduler.nanos();
                heldSince = since;
                scheduler.after(
                        from,
                        patienceNanos == 0 ? PATIENCE : patienceNanos,
                        () -> {
                            if (held > 0 && heldSince == since) {
                                timeout.run();
                            }
                        });
            }
        }

        private void deliver(Held segment) {
            long now = scheduler.nanos();
            long due = now + latency();
            lastArrival =
                    Math.max(lastArrival, due) <= notBefore
                            ? notBefore
                            : Math.max(lastArrival + 1, due);
            scheduler.reaches(segment.to, lastArrival - now, () -> receive(segment));
        }

        private void receive(Held segment) {
            outOfOrder.add(segment);
            if (segment.delay != null) {
                segment.delay.then(() -> scheduler.reaches(segment.to, 0, this::passOnInOrder));
            }
            passOnInOrder();
        }

        private void passOnInOrder() {
            while (!outOfOrder.isEmpty() && !outOfOrder.element().isLate()) {
                outOfOrder.remove().arrival.run();
            }
        }

        /// Forgets what waits: the connection is broken.
        void forget() {
            withheld = null;
            if (held > 0) {
                Link.this.held.removeIf(each -> each.lane == this);
                held = 0;
            }
        }
    }
}
