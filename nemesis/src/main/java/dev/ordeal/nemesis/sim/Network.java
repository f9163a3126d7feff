package dev.ordeal.nemesis.sim;

import static dev.ordeal.checker.history.Nanos.MILLI;

import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.fault.Impairment;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.simulated.Conditions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The links between the nodes. Messages take time, and may be lost or repeated, as the [Conditions] and the injections say.
final class Network {
    /// The average delay of a message under the strongest reordering.
    private static final long REORDERED_NANOS = 100 * MILLI;

    private static final double MAX_LOST = 0.6;

    /// The longest latency of a straggler: several election time-outs.
    private static final long MAX_STRAGGLING_NANOS = 2_000 * MILLI;

    private static final long LOST = -1;
    private final Scheduler time;
    private Conditions conditions;
    private final RandomGenerator random;
    private final RandomGenerator probes;
    private final Deliveries deliveries;
    private final BiConsumer<Delivery, Object> atPlanned;
    private final @Nullable BiConsumer<Link, Object> atArrival;
    private final Map<Link, Line> lines = new TreeMap<>();
    private Collection<Injection> impaired = List.of();

    /// @param random decides the fate of messages, and `probes` that of probes
    /// @param atPlanned called when a link takes a message with a planned delivery; `atArrival` with each message that arrives
    Network(
            Scheduler time,
            Conditions conditions,
            RandomGenerator random,
            RandomGenerator probes,
            Deliveries deliveries,
            BiConsumer<Delivery, Object> atPlanned,
            @Nullable BiConsumer<Link, Object> atArrival) {
        this.time = time;
        this.conditions = conditions;
        this.random = random;
        this.probes = probes;
        this.deliveries = deliveries;
        this.atPlanned = atPlanned;
        this.atArrival = atArrival;
    }

    Line line(Link link) {
        return lines.computeIfAbsent(link, Line::new);
    }

    /// The number of messages that were sent over each link between these nodes.
    Map<Link, Long> traffic(List<NodeId> nodes) {
        Map<Link, Long> sent = new TreeMap<>();
        Link.among(nodes).forEach(link -> sent.put(link, line(link).sent));
        return sent;
    }

    final class Line {
        private final Link link;
        private boolean cut;
        private double loss;
        private double duplication;
        private boolean inOrder;

        /// The average additional latency of its messages.
        private long lateNanos;

        /// The messages that would have arrived while the link is cut, in that order.
        private final List<Parcel> caught = new ArrayList<>();

        /// The messages that were sent while the link is cut, in that order.
        private final List<Parcel> held = new ArrayList<>();

        private long lastArrival;
        private long sent;

        /// The number of messages that it has taken, if anything needs their numbers.
        private int numbered;

        private Line(Link link) {
            this.link = link;
            calm();
        }

        /// Ends all impairments, so that only the conditions remain.
        private void calm() {
            loss = conditions.loss();
            duplication = conditions.duplication();
            inOrder = conditions.ordered();
            lateNanos = 0;
        }

        private void impair(Impairment more, double strength) {
            switch (more) {
                case SLOW, SLOW_LINK -> late(strength * Injection.Impaired.MAX_NANOS);
                case REORDER -> {
                    late(strength * REORDERED_NANOS);
                    inOrder = false;
                }
                case LOSSY -> loss = Math.max(loss, strength * MAX_LOST);
                case DUPLICATE ->
                        duplication =
                                Math.max(duplication, strength * Injection.Impaired.MAX_REPEATED);
                case FLAPPING, THROTTLED, RESET -> {} // cut and opened; not simulated
            }
        }

        private void late(double nanos) {
            lateNanos = Math.max(lateNanos, (long) nanos);
        }

        private final class Parcel implements Runnable {
            private final Object content;
            private final Runnable arrival;

            Parcel(Object content, Runnable arrival) {
                this.content = content;
                this.arrival = arrival;
            }

            /// A link that is cut while a message is on its way also holds or drops that message.
            @Override
            public void run() {
                if (cut) {
                    hold(this, caught);
                    return;
                }
                if (atArrival != null) {
                    atArrival.accept(link, content);
                }
                arrival.run();
            }
        }

        /// The latencies of this many messages of the algorithm, as far as they would arrive if nothing changed. They have their own random
        /// numbers and do not delay others.
        long[] probe(int messages) {
            long[] took = new long[2 * messages];
            int arrived = 0;
            long last = 0;
            for (int i = 0; i < messages && !cut; i++) {
                int copies = repeats(probes) ? 2 : 1;
                for (int copy = 0; copy < copies; copy++) {
                    long takes = draw(true, probes);
                    if (takes != LOST) {
                        last = inOrder ? Math.max(last, takes) : takes;
                        took[arrived++] = last;
                    }
                }
            }
            return Arrays.copyOf(took, arrived);
        }

        void send(Object message, Runnable arrival) {
            send(new Parcel(message, arrival), true);
        }

        /// Sends a call or a response. These arrive at most once, as on a connection.
        void sendOnce(Object message, Runnable arrival) {
            send(new Parcel(message, arrival), false);
        }

        private void send(Parcel parcel, boolean mayRepeat) {
            sent++;
            if (cut) {
                hold(parcel, held);
                if (mayRepeat && repeats(random)) {
                    hold(parcel, held);
                }
                return;
            }
            carry(parcel, true, mayRepeat);
        }

        /// Draws the fate of a message, or takes it from the plan.
        private void carry(Parcel parcel, boolean mayBeLost, boolean mayRepeat) {
            long takes = draw(mayBeLost, random);
            long again = mayRepeat && repeats(random) ? draw(mayBeLost, random) : LOST;
            if (!deliveries.nobodyAsks()) {
                asPlanned(parcel, takes, again);
            } else {
                copy(parcel, takes);
                copy(parcel, again);
            }
        }

        private void asPlanned(Parcel parcel, long takes, long again) {
            int number = ++numbered;
            Delivery planned = deliveries.planned(link, number);
            if (planned != null) {
                atPlanned.accept(planned, parcel.content);
            }
            List<Long> copies =
                    planned != null
                            ? planned.takesNanos()
                            : LongStream.of(takes, again).filter(it -> it != LOST).boxed().toList();
            List<Long> took = copies.stream().map(nanos -> copy(parcel, nanos)).toList();
            deliveries.carried(new Delivery(link, number, took));
        }

        /// Delivers one copy of a message after this time or later, unless it is lost, and returns its latency.
        private long copy(Parcel parcel, long nanos) {
            if (nanos == LOST) {
                return LOST;
            }
            long takes = behindOthers(nanos);
            time.after(takes, parcel);
            return takes;
        }

        private boolean repeats(RandomGenerator from) {
            return from.nextDouble() < duplication;
        }

        /// The latency of one copy of a message that is not lost.
        private long draw(boolean mayBeLost, RandomGenerator from) {
            if (mayBeLost && from.nextDouble() < loss) {
                return LOST;
            }
            double stragglers = conditions.stragglers();
            return stragglers > 0 && from.nextDouble() < stragglers
                    ? from.nextLong(MAX_STRAGGLING_NANOS)
                    : Exponential.around(conditions.latencyNanos() + lateNanos, from);
        }

        /// The latency of a message that must not overtake earlier ones, if links keep the order.
        private long behindOthers(long nanos) {
            if (!inOrder) {
                return nanos;
            }
            long now = time.nanos();
            lastArrival = Math.max(now + nanos, lastArrival);
            return lastArrival - now;
        }

        private void hold(Parcel parcel, List<Parcel> among) {
            if (conditions.holding()) {
                among.add(parcel);
            }
        }

        /// Delivers the held messages now: before those still on their way, which come before later ones.
        private void release() {
            caught.forEach(parcel -> time.after(0, parcel));
            caught.clear();
            held.forEach(parcel -> carry(parcel, false, false));
            held.clear();
        }
    }

    void under(Conditions now) {
        conditions = now;
        trouble(impaired);
    }

    /// Cuts exactly these links, and opens all others, which deliver their held messages.
    void cut(Set<Link> links) {
        for (Link link : links) {
            line(link).cut = true;
        }
        for (Line line : lines.values()) {
            if (line.cut && !links.contains(line.link)) {
                line.cut = false;
                line.release();
            }
        }
    }

    /// Impairs exactly the links that these injections impair.
    void trouble(Collection<Injection> injections) {
        impaired = injections;
        for (Line line : lines.values()) {
            line.calm();
        }
        for (Injection injection : injections) {
            for (Link link : injection.impairedLinks()) {
                Line line = line(link);
                if (injection instanceof Injection.Impaired drawn) {
                    line.impair(drawn.impairment(), drawn.strength() / 100.0);
                } else if (injection instanceof Injection.Sized sized) {
                    line.loss = Math.max(line.loss, sized.lost());
                    line.late((double) sized.delayNanos());
                }
            }
        }
    }
}
