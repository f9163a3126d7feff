package dev.ordeal.virtual.world;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// What real networks do to TCP connections between machines: segments that are not the writes, small buffers, an end in the middle of a
/// message, and connections that one side no longer knows. It draws nothing while no fault is in force.
public final class TcpFaults {
    private static final int MAX_SPLITS = 4;

    /// Enough for the receiver to read one segment before the next arrives.
    private static final long SEGMENT_GAP_NANOS = 300_000;

    private static final long MAX_JOIN_NANOS = 5_000_000;

    /// Linux's smallest send buffer.
    private static final int MIN_WINDOW = 4_608;

    private static final int MAX_WINDOW = 16_384;

    private static final long MIN_PROBE_NANOS = 1_000_000_000L;

    public enum Kind {
        SPLIT,
        SMALL_BUFFERS,
        BREAK
    }

    /// A fault in force on all connections of some machines, in both directions.
    public static final class Rule {
        private final Kind kind;
        private final List<Host> hosts;
        private final int strength;
        private int hits;

        private Rule(Kind kind, List<Host> hosts, int strength) {
            this.kind = kind;
            this.hosts = List.copyOf(hosts);
            this.strength = strength;
        }

        /// The number of writes that it has affected.
        public int hits() {
            return hits;
        }

        private double between(double weakest, double strongest) {
            return weakest + (strongest - weakest) * strength / 100;
        }
    }

    private final Scheduler scheduler;
    private final Machines machines;
    private final Set<Endpoint> connections;
    private final MessageFaults messageFaults;
    private final List<Rule> rules = new ArrayList<>();
    private List<Host> unpowered = List.of();

    TcpFaults(
            Scheduler scheduler,
            Machines machines,
            Set<Endpoint> connections,
            MessageFaults messageFaults) {
        this.messageFaults = messageFaults;
        this.scheduler = scheduler;
        this.machines = machines;
        this.connections = connections;
    }

    long nanos() {
        return scheduler.nanos();
    }

    /// Puts a fault into force, with a strength from 1 to 100.
    public Rule add(Kind kind, List<Host> hosts, int strength) {
        Rule rule = new Rule(kind, hosts, strength);
        rules.add(rule);
        return rule;
    }

    public void remove(Rule rule) {
        rules.remove(rule);
        if (rule.kind == Kind.SMALL_BUFFERS) {
            List.copyOf(connections).forEach(end -> end.waiters.wake());
        }
    }

    private @Nullable Rule find(Kind kind, Endpoint end) {
        for (Rule rule : rules) {
            if (rule.kind == kind && touches(end, rule.hosts)) {
                return rule;
            }
        }
        return null;
    }

    private static boolean touches(Endpoint end, List<Host> hosts) {
        return !end.isLocal()
                && (hosts.contains(end.node.host) || hosts.contains(end.peer().node.host));
    }

    // Segments

    /// How many bytes of this sender may be under way or unread.
    int windowLimit(Endpoint sender) {
        Rule small = find(Kind.SMALL_BUFFERS, sender);
        return small == null ? Integer.MAX_VALUE : (int) small.between(MAX_WINDOW, MIN_WINDOW);
    }

    /// Sends the bytes of one write.
    ///
    /// @param isShort whether the program wanted to write more
    void transmit(Endpoint sender, byte[] bytes, @Nullable Message message, boolean isShort) {
        SplittableRandom random = sender.out.random();
        Rule small = find(Kind.SMALL_BUFFERS, sender);
        Rule breaking = find(Kind.BREAK, sender);
        Rule splitting = find(Kind.SPLIT, sender);
        if (small != null && isShort) {
            small.hits++;
        }
        // What a cut holds is not on its way yet.
        Delay delay =
                sender.out.delays()
                        ? null
                        : messageFaults.delayOfWrite(
                                sender.node.host, sender.peer().node.host, bytes);
        if (delay != null) {
            mark(message, Message.Trouble.LATE);
        }
        if (sender.isHalfOpen) {
            mark(message, Message.Trouble.FORGOTTEN);
        }
        boolean canBreak =
                bytes.length > 1 && !sender.isHalfOpen && !sender.isMuted() && !sender.out.delays();
        if (breaking != null && canBreak && random.nextDouble() < breaking.between(0.05, 0.25)) {
            breaking.hits++;
            mark(message, Message.Trouble.TRUNCATED);
            sender.sendSegment(
                    ByteBuffer.wrap(bytes, 0, random.nextInt(1, bytes.length)), null, delay);
            sender.out.leaveGap(SEGMENT_GAP_NANOS);
            sender.breakOff(random.nextBoolean());
        } else if (splitting != null && random.nextDouble() < splitting.between(0.3, 1)) {
            splitting.hits++;
            splitOrJoin(sender, bytes, message, delay, random);
        } else {
            sender.sendSegment(ByteBuffer.wrap(bytes), message, delay);
        }
    }

    private static void mark(@Nullable Message message, Message.Trouble trouble) {
        if (message != null) {
            message.trouble = trouble;
        }
    }

    /// A write that is not split waits, so that it arrives together with the next ones.
    private static void splitOrJoin(
            Endpoint sender,
            byte[] bytes,
            @Nullable Message message,
            @Nullable Delay delay,
            SplittableRandom random) {
        int splits = random.nextInt(Math.min(MAX_SPLITS + 1, bytes.length));
        int start = 0;
        if (splits == 0) {
            sender.out.leaveGap(random.nextLong(MAX_JOIN_NANOS));
        } else {
            for (int end : random.ints(splits, 1, bytes.length).sorted().distinct().toArray()) {
                sender.sendSegment(ByteBuffer.wrap(bytes, start, end - start), null, delay);
                sender.out.leaveGap(SEGMENT_GAP_NANOS);
                start = end;
            }
        }
        sender.sendSegment(ByteBuffer.wrap(bytes, start, bytes.length - start), message, delay);
    }

    // Half-open connections

    /// Drops the idle connections of these machines as a load balancer does, without telling either end.
    ///
    /// @return their number
    public int forgetIdle(List<Host> hosts, long idleNanos) {
        int forgotten = 0;
        for (Endpoint end : connections) {
            Endpoint peer = end.peer();
            if (touches(end, hosts)
                    && !end.isHalfOpen
                    && end.isEstablished()
                    && peer.isEstablished()
                    && nanos() - Math.max(end.lastActiveNanos, peer.lastActiveNanos) >= idleNanos) {
                forget(end);
                forget(peer);
                forgotten++;
            }
        }
        return forgotten;
    }

    /// Sets the machines that have no power. They answer nothing, and afterwards know none of their connections. Call it before their
    /// processes are ended, so that no peer hears of that.
    public void setUnpowered(List<Host> hosts) {
        if (hosts.equals(unpowered)) {
            return;
        }
        unpowered = List.copyOf(hosts);
        for (Endpoint end : connections) {
            if (touches(end, hosts)) {
                forget(end);
            }
        }
        for (Host from : machines.all()) {
            for (Host to : machines.all()) {
                if (from != to) {
                    machines.link(from, to)
                            .setUnpowered(hosts.contains(from) || hosts.contains(to));
                }
            }
        }
    }

    private void forget(Endpoint end) {
        if (!end.isHalfOpen && end.silenceNanos > 0 && end.keepIdleNanos > 0) {
            // Each earlier probe was answered, and restarted the timer.
            long heardNanos = nanos() - (nanos() - end.lastActiveNanos) % end.keepIdleNanos;
            scheduler.after(
                    end.node,
                    heardNanos + end.keepIdleNanos - nanos(),
                    () -> probe(end, heardNanos));
        }
        end.isHalfOpen = true;
    }

    /// Linux sends no keep-alive probes while it retransmits data; see tcp(7).
    private void probe(Endpoint end, long heardNanos) {
        if (!connections.contains(end) || end.silenceNanos == 0 || end.out.holdsSomething()) {
            return;
        }
        if (nanos() - heardNanos >= end.silenceNanos) {
            end.breakWith(ErrorCode.ETIMEDOUT);
            return;
        }
        if (!end.out.isCut()) {
            end.sendKeepAlive();
        }
        scheduler.after(
                end.node,
                Math.max(MIN_PROBE_NANOS, end.keepIntervalNanos),
                () -> probe(end, heardNanos));
    }
}
