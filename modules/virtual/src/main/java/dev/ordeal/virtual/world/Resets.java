package dev.ordeal.virtual.world;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/// Breaks connections to some machines when a request has arrived and its answer has not: the worst moment, because the client cannot tell
/// whether the request was carried out. A router that starts again does it.
final class Resets {
    /// A server has time to carry out the request before it hears of the reset, or has not.
    private static final long LONGEST_NANOS = 20_000_000;

    private static final class Rate {
        private double share;
        private int count;
    }

    private final Scheduler scheduler;
    private final SplittableRandom random;
    private final Map<Host, Rate> rates = new HashMap<>();

    Resets(Scheduler scheduler, long seed) {
        this.scheduler = scheduler;
        this.random = new SplittableRandom(seed);
    }

    void share(Host machine, double share) {
        Rate rate = rates.computeIfAbsent(machine, each -> new Rate());
        if (rate.share == 0 && share > 0) {
            rate.count = 0;
        }
        rate.share = share;
    }

    int count(Host machine) {
        Rate rate = rates.get(machine);
        return rate == null ? 0 : rate.count;
    }

    /// Something has arrived at a server from its client.
    void arrived(Endpoint server) {
        Rate rate = rates.get(server.node.host);
        if (rate == null
                || rate.share == 0
                || server.isMuted()
                || random.nextDouble() >= rate.share) {
            return;
        }
        rate.count++;
        server.mute();
        // Not the node's own timer: the client hears of it even if the server crashes.
        scheduler.after(null, random.nextLong(LONGEST_NANOS), server::reset);
    }
}
