package dev.ordeal.lab.raft.sim;

import java.util.ArrayDeque;
import java.util.Deque;

/// Limits the messages on a link that wait for their responses, as the connections of real nodes do: further ones are dropped, and one
/// without a response counts for two seconds.
final class OpenMessages {
    private static final long TIMEOUT_NANOS = 2_000_000_000;

    private final int most;
    private final Deque<Slot> slots = new ArrayDeque<>();
    private int open;

    /// A message, which is open until its response or its time-out.
    final class Slot {
        private final long sentNanos;
        private boolean isOver;

        private Slot(long sentNanos) {
            this.sentNanos = sentNanos;
        }

        void close() {
            open -= isOver ? 0 : 1;
            isOver = true;
        }
    }

    OpenMessages(int most) {
        this.most = most;
    }

    boolean isFull(long nanos) {
        while (!slots.isEmpty()
                && (slots.getFirst().isOver
                        || nanos - slots.getFirst().sentNanos >= TIMEOUT_NANOS)) {
            slots.removeFirst().close();
        }
        return open >= most;
    }

    Slot open(long nanos) {
        Slot slot = new Slot(nanos);
        slots.add(slot);
        open++;
        return slot;
    }
}
