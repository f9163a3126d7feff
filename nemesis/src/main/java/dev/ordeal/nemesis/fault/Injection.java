package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.outside.OutsideFailure;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// A resolved fault that a cluster applies and lifts: one control, and the nodes or links that it affects, at least one.
public sealed interface Injection {
    /// The nodes that it affects directly; empty if it affects links.
    SortedSet<NodeId> nodes();

    /// Messages on these links do not arrive.
    record Cut(SortedSet<Link> links) implements Injection {
        public Cut {
            links = copyOf(links);
        }

        @Override
        public SortedSet<NodeId> nodes() {
            return Collections.emptySortedSet();
        }

        public Cut(Collection<Link> links) {
            this(new TreeSet<>(links));
        }
    }

    record Killed(SortedSet<NodeId> nodes) implements Injection {
        public Killed {
            nodes = copyOf(nodes);
        }

        public Killed(Collection<NodeId> nodes) {
            this(new TreeSet<>(nodes));
        }
    }

    /// These nodes got their stop signal. They are shutting down, or have exited.
    record Stopped(SortedSet<NodeId> nodes) implements Injection {
        public Stopped {
            nodes = copyOf(nodes);
        }
    }

    record Paused(SortedSet<NodeId> nodes) implements Injection {
        public Paused {
            nodes = copyOf(nodes);
        }

        public Paused(Collection<NodeId> nodes) {
            this(new TreeSet<>(nodes));
        }
    }

    /// The nodes that it affects, directly or by their links.
    default SortedSet<NodeId> touched() {
        SortedSet<NodeId> touched = new TreeSet<>(nodes());
        for (Link link : this instanceof Cut cut ? cut.links() : impairedLinks()) {
            touched.add(link.from());
            touched.add(link.to());
        }
        return touched;
    }

    /// Whether real nodes get it as a list of steps.
    default boolean hasSteps() {
        return this instanceof Steps
                || (this instanceof Reconfigured reconfigured
                        && reconfigured.change() == MembershipChange.REPLACE);
    }

    /// The links that it affects without cutting them.
    default SortedSet<Link> impairedLinks() {
        return switch (this) {
            case Impaired impaired -> impaired.links();
            case Late late -> late.links();
            case Sized sized -> sized.links();
            case LateMessages(var messages) ->
                    new TreeSet<>(messages.stream().map(LateMessage::link).toList());
            default -> Collections.emptySortedSet();
        };
    }

    /// Whether it hits this node, or only links of this node.
    default boolean centresOn(NodeId node) {
        return this instanceof Cut cut
                ? cut.links().stream()
                        .allMatch(link -> link.from().equals(node) || link.to().equals(node))
                : nodes().contains(node);
    }

    /// The machines of these nodes have no power. Their disks have lost unsynced data, in whole or in part.
    record PowerLoss(SortedSet<NodeId> nodes) implements Injection {
        public PowerLoss {
            nodes = copyOf(nodes);
        }
    }

    /// A [PowerLoss] in which the machines send nothing, not even the end of their connections.
    record Silenced(SortedSet<NodeId> nodes) implements Injection {
        public Silenced {
            nodes = copyOf(nodes);
        }
    }

    /// The connections of these nodes have a [Tcp] fault, with a strength in percent.
    record AtConnections(Tcp.Effect effect, int strength, SortedSet<NodeId> nodes)
            implements Injection {
        public AtConnections {
            strength = percent(strength);
            nodes = copyOf(nodes);
        }
    }

    /// These links are impaired, with a strength in percent of the strongest impairment.
    record Impaired(Impairment impairment, int strength, SortedSet<Link> links)
            implements Injection {
        /// The longest delay of a slow link.
        public static final long MAX_NANOS = 200_000_000;

        /// The largest share of messages that arrive twice.
        public static final double MAX_REPEATED = 0.8;

        /// The longest time for which a flapping link is down, and then up.
        public static final long MAX_FLAP_NANOS = 400_000_000;

        public Impaired {
            strength = percent(strength);
            boolean isAlone = impairment == Impairment.RESET && links.isEmpty();
            links = isAlone ? Collections.emptySortedSet() : copyOf(links);
        }

        @Override
        public SortedSet<NodeId> nodes() {
            return Collections.emptySortedSet();
        }

        /// Resets hit the nodes to which the links lead. A node that is alone has no links, but the connections of its clients can break.
        @Override
        public SortedSet<NodeId> touched() {
            if (impairment != Impairment.RESET) {
                return Injection.super.touched();
            }
            return new TreeSet<>(
                    links.isEmpty() ? NodeId.first(1) : links.stream().map(Link::to).toList());
        }
    }

    /// A share of the messages on these links is late. Those that are still late when it is lifted arrive then.
    ///
    /// @param messageKind the only kind that counts, as in the event `send KIND`, with or without its size; empty: all do
    /// @param minNanos delays are log-uniform from this to `maxNanos`
    /// @param seed chooses the messages and their delays, apart from all other randomness of the run
    record Late(
            SortedSet<Link> links,
            String messageKind,
            int percent,
            long minNanos,
            long maxNanos,
            long seed)
            implements Injection {
        public Late {
            links = copyOf(links);
            if (percent < 1 || percent > 100) {
                throw new IllegalArgumentException("percent must be 1 to 100, not " + percent);
            }
            LateMessage.requireDelay(minNanos);
            LateMessage.requireDelay(maxNanos);
            if (minNanos > maxNanos) {
                throw new IllegalArgumentException(
                        "minNanos %s is greater than maxNanos %s".formatted(minNanos, maxNanos));
            }
        }

        @Override
        public SortedSet<NodeId> nodes() {
            return Collections.emptySortedSet();
        }
    }

    /// Only these messages are late. Shrinking makes it from [Late].
    record LateMessages(List<LateMessage> messages) implements Injection {
        public LateMessages {
            messages = List.copyOf(messages);
            if (messages.isEmpty()) {
                throw new IllegalArgumentException("an injection without messages");
            }
        }

        @Override
        public SortedSet<NodeId> nodes() {
            return Collections.emptySortedSet();
        }
    }

    /// The disks of these nodes fail in this way, with a strength in percent of the worst failure.
    record DiskFailed(DiskFailure failure, int strength, SortedSet<NodeId> nodes)
            implements Injection {
        private static final long MAX_SYNC_NANOS = 300_000_000;

        public DiskFailed {
            strength = percent(strength);
            nodes = copyOf(nodes);
        }

        /// The additional time that a sync takes on a slow disk, at most.
        public long syncNanos() {
            return failure == DiskFailure.SLOW ? strength * MAX_SYNC_NANOS / 100 : 0;
        }
    }

    /// These nodes are killed, and one data file of each is damaged.
    record FilesDamaged(FileDamage.Kind damage, SortedSet<NodeId> nodes) implements Injection {
        public FilesDamaged {
            nodes = copyOf(nodes);
        }
    }

    /// The clocks of these nodes are wrong in this way, with a strength in percent of the largest error.
    record ClockSkew(ClockError error, int strength, SortedSet<NodeId> nodes) implements Injection {
        private static final double FASTEST = 10;
        private static final long MAX_LEAP_NANOS = 2_000_000_000;
        private static final long MIN_FAR_NANOS = 60_000_000_000L;
        private static final long MAX_FAR_NANOS = 300_000_000_000L;

        /// The time between two jumps; the first comes at once.
        public static final long BETWEEN_LEAPS_NANOS = 300_000_000;

        public ClockSkew {
            strength = percent(strength);
            nodes = copyOf(nodes);
        }

        /// The speed of the clocks as a multiple of the right one, between two jumps if they jump.
        public double rate() {
            double times = 1 + (FASTEST - 1) * strength / 100;
            return switch (error) {
                case FAST -> times;
                case SLOW -> 1 / times;
                case JUMP, BACK, FAR_AHEAD, FAR_BACK -> 1;
                case FREEZE -> 0;
            };
        }

        /// The size of a jump; negative if it goes back.
        public long leapNanos() {
            long near = strength * MAX_LEAP_NANOS / 100;
            long far = MIN_FAR_NANOS + strength * (MAX_FAR_NANOS - MIN_FAR_NANOS) / 100;
            return switch (error) {
                case FAST, SLOW, FREEZE -> 0;
                case JUMP -> near;
                case BACK -> -near;
                case FAR_AHEAD -> far;
                case FAR_BACK -> -far;
            };
        }

        /// How far ahead a clock is that was right when this was injected.
        public long aheadNanos(long lastedNanos) {
            boolean repeats = error == ClockError.JUMP || error == ClockError.BACK;
            long leaps = repeats ? 1 + lastedNanos / BETWEEN_LEAPS_NANOS : 1;
            return leaps * leapNanos() + (long) ((rate() - 1) * lastedNanos);
        }
    }

    /// These nodes are removed from the members, demoted to learners or, for a transfer, made leader.
    record Reconfigured(MembershipChange change, SortedSet<NodeId> nodes) implements Injection {
        public Reconfigured {
            nodes = copyOf(nodes);
        }
    }

    /// These nodes always use the shortest election time-out.
    record Storm(SortedSet<NodeId> nodes) implements Injection {
        public Storm {
            nodes = copyOf(nodes);
        }
    }

    /// The call at which a trigger has just stopped this node has a fault.
    record AtCall(CallFault fault, NodeId node) implements Injection {
        @Override
        public SortedSet<NodeId> nodes() {
            return new TreeSet<>(Set.of(node));
        }
    }

    /// The thread that a trigger has just stopped at a place on this node is held there.
    ///
    /// @param id tells preemptions of one node apart, so that each is lifted at its own time
    record Preempted(NodeId node, int id) implements Injection {
        @Override
        public SortedSet<NodeId> nodes() {
            return new TreeSet<>(Set.of(node));
        }
    }

    /// Outside services fail a share of the requests, in percent.
    ///
    /// @param target a host or a route; empty: all
    record AtOutside(OutsideFailure failure, String target, int strength) implements Injection {
        public AtOutside {
            strength = percent(strength);
        }

        @Override
        public SortedSet<NodeId> nodes() {
            return Collections.emptySortedSet();
        }
    }

    /// This node does a [Chore].
    record Maintained(String chore, NodeId node) implements Injection {
        @Override
        public SortedSet<NodeId> nodes() {
            return new TreeSet<>(Set.of(node));
        }
    }

    /// These links lose a given share of their packets, or delay them by a given time.
    ///
    /// @param size in percent, or in milliseconds
    record Sized(Impairment impairment, int size, SortedSet<Link> links) implements Injection {
        public Sized {
            if (!Set.of(Impairment.LOSSY, Impairment.SLOW, Impairment.SLOW_LINK)
                    .contains(impairment)) {
                throw new IllegalArgumentException(impairment + " has no size");
            }
            if (size < 1 || (impairment == Impairment.LOSSY && size > 100)) {
                throw new IllegalArgumentException(impairment + " cannot have the size " + size);
            }
            links = copyOf(links);
        }

        /// The share of the packets that are lost, from 0 to 1.
        public double lost() {
            return impairment == Impairment.LOSSY ? size / 100.0 : 0;
        }

        public long delayNanos() {
            return impairment == Impairment.LOSSY ? 0 : size * 1_000_000L;
        }

        @Override
        public SortedSet<NodeId> nodes() {
            return Collections.emptySortedSet();
        }
    }

    /// While one of these links is [cut][Cut], a new connection over it fails at once with "no route to host".
    record Unreachable(SortedSet<Link> links) implements Injection {
        public Unreachable {
            links = copyOf(links);
        }

        @Override
        public SortedSet<NodeId> nodes() {
            return Collections.emptySortedSet();
        }

        @Override
        public SortedSet<Link> impairedLinks() {
            return links;
        }

        @Override
        public boolean centresOn(NodeId node) {
            return links.stream().allMatch(link -> link.touches(node));
        }
    }

    /// These nodes are killed, and stay down for the rest of the run. If no majority would be left, they are only [Killed].
    record Lost(SortedSet<NodeId> nodes) implements Injection {
        public Lost {
            nodes = copyOf(nodes);
        }
    }

    /// The steps of a fault that the system defines, or of `wipe`.
    ///
    /// @param fault the name of its definition
    /// @param targets the nodes that the strike has chosen
    /// @param nodes all nodes that the steps may take away
    record Steps(String fault, SortedSet<NodeId> targets, SortedSet<NodeId> nodes)
            implements Injection {
        public Steps {
            targets = copyOf(targets);
            nodes = copyOf(nodes);
        }
    }

    private static int percent(int strength) {
        if (strength < 1 || strength > 100) {
            throw new IllegalArgumentException(
                    "a strength must be 1 to 100 percent, not " + strength);
        }
        return strength;
    }

    private static <T> SortedSet<T> copyOf(SortedSet<T> victims) {
        if (victims.isEmpty()) {
            throw new IllegalArgumentException("an injection without victims");
        }
        return Collections.unmodifiableSortedSet(new TreeSet<>(victims));
    }
}
