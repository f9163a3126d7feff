package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import java.util.List;

/// A planned operation. A client begins it at the planned time, even if earlier operations are still open.
///
/// @param slot the index of the client; if that client is busy, another one takes the operation
/// @param retries the repetitions of the operation, if it is a change and the system recognizes them
public record Arrival(long atNanos, int slot, Operation operation, List<Retry> retries) {
    private static final long DAY_NANOS = 86_400_000_000_000L;

    public Arrival {
        if (atNanos < 0 || atNanos > DAY_NANOS || slot < 0) {
            throw new IllegalArgumentException(
                    "an operation must begin at 0 to %s ns, and its slot be 0 or more, not %s and %s"
                            .formatted(DAY_NANOS, atNanos, slot));
        }
        retries = List.copyOf(retries);
    }

    public Arrival(long atNanos, int slot, Operation operation) {
        this(atNanos, slot, operation, List.of());
    }

    public Arrival repeated(List<Retry> others) {
        return new Arrival(atNanos, slot, operation, others);
    }

    public Arrival at(long nanos) {
        return new Arrival(nanos, slot, operation, retries);
    }

    public Arrival by(int otherSlot) {
        return new Arrival(atNanos, otherSlot, operation, retries);
    }

    Arrival with(Operation other) {
        return new Arrival(atNanos, slot, other, retries);
    }
}
