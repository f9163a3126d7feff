package dev.ordeal.virtual.world;

import dev.ordeal.virtual.protocol.Shapes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// Chooses the messages that one of the [MessageFaults] hits. A message is one write to a connection, or one datagram. A rule never draws
/// from the random numbers of the world, so a run stays the same until its first hit.
public abstract sealed class MessageRule {
    static final long MISS = -1;

    public enum Effect {
        /// The message arrives late.
        DELAY,
        /// A datagram is dropped. TCP retransmits a segment, which is therefore only late.
        LOSE,
        /// A datagram arrives a second time, after the delay. TCP discards a repeated segment.
        REPEAT
    }

    /// One direction between two machines, by their names.
    public record Route(String from, String to) {}

    /// A late message: the first of its kind on its route from a time on.
    ///
    /// @param kind see [Shapes#withoutSize]
    /// @param afterNanos since the rule came into force
    public record Pick(Route route, String kind, long afterNanos, long delayNanos) {}

    /// A share of the messages.
    ///
    /// @param kind the only [kind][Shapes#ofMessage] that counts, with or without its size; empty: all do
    /// @param minNanos delays are log-uniform from this to `maxNanos`
    public record Share(String kind, int percent, long minNanos, long maxNanos) {}

    public final Effect effect;

    /// Of the messages that it has hit, and that may still be on their way.
    final List<Delay> delays = new ArrayList<>();

    long beganNanos;
    int hits;

    private final Map<Route, Long> lastSent = new HashMap<>();

    private MessageRule(Effect effect) {
        this.effect = effect;
    }

    /// The number of messages that it has hit.
    public final int hits() {
        return hits;
    }

    /// The delay of a message that is sent now, or [#MISS].
    final long delayNanos(Route route, String kind, long nowNanos) {
        // Several writes may happen at one instant, and a pick must tell them apart.
        long sentNanos =
                lastSent.merge(
                        route, nowNanos - beganNanos, (last, now) -> Math.max(last + 1, now));
        return choose(route, kind, sentNanos);
    }

    /// @param sentNanos since the rule came into force; it grows with each message of the route
    abstract long choose(Route route, String kind, long sentNanos);

    /// Hits messages at random, with a random stream for each route.
    public static final class Drawn extends MessageRule {
        /// No shrinker would get through more.
        private static final int MAX_PICKS = 5_000;

        private record Sort(Route route, String kind) {}

        private final Share share;
        private final long seed;
        private final Map<Route, SplittableRandom> streams = new HashMap<>();
        private final Map<Sort, Long> previous = new HashMap<>();
        private final List<Pick> picks = new ArrayList<>();

        public Drawn(Effect effect, Set<Route> routes, Share share, long seed) {
            super(effect);
            this.share = share;
            this.seed = seed;
            for (Route route : routes) {
                long ofRoute = (route.from + ">" + route.to).hashCode();
                streams.put(route, new SplittableRandom(seed ^ (ofRoute << 20)));
            }
        }

        public long seed() {
            return seed;
        }

        /// Its first hits. A [Listed] rule with all of them gives the same run.
        public List<Pick> picks() {
            return List.copyOf(picks);
        }

        @Override
        long choose(Route route, String kind, long sentNanos) {
            SplittableRandom random = streams.get(route);
            if (random == null) {
                return MISS;
            }
            String sort = Shapes.withoutSize(kind);
            Long before = previous.put(new Sort(route, sort), sentNanos);
            boolean counts =
                    share.kind.isEmpty()
                            || Shapes.isNamed(share.kind, kind)
                            || Shapes.isNamed(share.kind, sort);
            if (!counts || random.nextInt(100) >= share.percent) {
                return MISS;
            }
            double spread = (double) share.maxNanos / share.minNanos;
            long delayNanos = (long) (share.minNanos * StrictMath.pow(spread, random.nextDouble()));
            if (picks.size() < MAX_PICKS) {
                // Halfway from the message before, so that the pick still finds this one in a run
                // in which it is sent a little earlier.
                long afterNanos = before == null ? sentNanos / 2 : (before + sentNanos + 1) / 2;
                picks.add(new Pick(route, sort, afterNanos, delayNanos));
            }
            return delayNanos;
        }
    }

    /// Delays the messages of a list, and no others.
    public static final class Listed extends MessageRule {
        private final List<Pick> remaining;

        public Listed(List<Pick> picks) {
            super(Effect.DELAY);
            remaining = new ArrayList<>(picks);
        }

        @Override
        long choose(Route route, String kind, long sentNanos) {
            String sort = Shapes.withoutSize(kind);
            for (int i = 0; i < remaining.size(); i++) {
                Pick pick = remaining.get(i);
                if (pick.afterNanos <= sentNanos
                        && pick.route.equals(route)
                        && pick.kind.equals(sort)) {
                    return remaining.remove(i).delayNanos;
                }
            }
            return MISS;
        }
    }
}
