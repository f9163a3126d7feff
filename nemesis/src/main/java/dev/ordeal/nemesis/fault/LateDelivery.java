package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.Link;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `network:late`: a share of the messages between nodes arrives late, so that messages on other connections overtake them.
public record LateDelivery() implements OwnFault {
    private static final int MAX_PERCENT = 30;

    /// From a fraction of a usual failover to several. A search measures the failover, and sets its own.
    private static final long MIN_NANOS = 20_000_000;

    private static final long MAX_NANOS = 2_000_000_000;

    private enum Variant {
        LATE
    }

    @Override
    public Traits traits() {
        return new Traits("network", Variant.LATE, Network.LASTING, Set.of(Control.DELAY_MESSAGES))
                .inBackground(true)
                .drawn(false);
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        List<Link> links = choice.aroundEach();
        int percent = 1 + choice.random().nextInt(MAX_PERCENT);
        long seed = choice.random().nextInt(Integer.MAX_VALUE);
        return Choice.hit(
                links, them -> new Injection.Late(them, "", percent, MIN_NANOS, MAX_NANOS, seed));
    }
}
