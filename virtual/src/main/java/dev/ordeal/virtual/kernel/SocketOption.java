package dev.ordeal.virtual.kernel;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The options of sockets, by Linux' names, with the value that a new socket has. A program that uses another one finds it named in its log.
enum SocketOption {
    // These work.
    SO_REUSEADDR(Level.SOCKET, 2, 0),
    SO_TYPE(Level.SOCKET, 3, 0, Use.READ),
    SO_ERROR(Level.SOCKET, 4, 0, Use.READ),
    SO_KEEPALIVE(Level.SOCKET, 9, 0),
    SO_LINGER(Level.SOCKET, 13, 0),
    SO_REUSEPORT(Level.SOCKET, 15, 0),
    SO_PEERCRED(Level.SOCKET, 17, 0, Use.READ),
    SO_RCVTIMEO(Level.SOCKET, 20, 0),
    SO_SNDTIMEO(Level.SOCKET, 21, 0),
    SO_TIMESTAMP(Level.SOCKET, 29, 0),
    SO_ACCEPTCONN(Level.SOCKET, 30, 0, Use.READ),
    SO_TIMESTAMPNS(Level.SOCKET, 35, 0),
    SO_PROTOCOL(Level.SOCKET, 38, 0, Use.READ),
    SO_DOMAIN(Level.SOCKET, 39, 0, Use.READ),
    IP_PKTINFO(Level.IP, 8, 0),
    IP_RECVTTL(Level.IP, 12, 0),
    IP_RECVTOS(Level.IP, 13, 0),
    IP_MTU(Level.IP, 14, 1500, Use.READ),
    IP_MULTICAST_LOOP(Level.IP, 34, 1),
    IP_ADD_MEMBERSHIP(Level.IP, 35, 0),
    IP_DROP_MEMBERSHIP(Level.IP, 36, 0),
    MCAST_JOIN_GROUP(Level.IP, 42, 0),
    MCAST_LEAVE_GROUP(Level.IP, 45, 0),
    IPV6_MULTICAST_LOOP(Level.IPV6, 19, 1),
    IPV6_ADD_MEMBERSHIP(Level.IPV6, 20, 0),
    IPV6_DROP_MEMBERSHIP(Level.IPV6, 21, 0),
    IPV6_V6ONLY(Level.IPV6, 26, 0),
    IPV6_MCAST_JOIN_GROUP(Level.IPV6, 42, 0),
    IPV6_MCAST_LEAVE_GROUP(Level.IPV6, 45, 0),
    IPV6_RECVPKTINFO(Level.IPV6, 49, 0),
    IPV6_RECVHOPLIMIT(Level.IPV6, 51, 0),
    IPV6_RECVTCLASS(Level.IPV6, 66, 0),
    TCP_KEEPIDLE(Level.TCP, 4, 7200),
    TCP_KEEPINTVL(Level.TCP, 5, 75),
    TCP_KEEPCNT(Level.TCP, 6, 9),
    TCP_INFO(Level.TCP, 11, 0, Use.READ),
    TCP_USER_TIMEOUT(Level.TCP, 18, 0),

    // These only tune speed, buffers and routes, or allow what is always allowed here.
    SO_DEBUG(Level.SOCKET, 1, 0),
    SO_DONTROUTE(Level.SOCKET, 5, 0),
    SO_BROADCAST(Level.SOCKET, 6, 0),
    SO_SNDBUF(Level.SOCKET, 7, 87_040),
    SO_RCVBUF(Level.SOCKET, 8, 131_072),
    SO_OOBINLINE(Level.SOCKET, 10, 0),
    SO_NO_CHECK(Level.SOCKET, 11, 0),
    SO_PRIORITY(Level.SOCKET, 12, 0),
    SO_SNDLOWAT(Level.SOCKET, 19, 1, Use.READ),
    SO_BINDTODEVICE(Level.SOCKET, 25, 0),
    SO_SNDBUFFORCE(Level.SOCKET, 32, 0),
    SO_RCVBUFFORCE(Level.SOCKET, 33, 0),
    SO_MARK(Level.SOCKET, 36, 0),
    SO_RXQ_OVFL(Level.SOCKET, 40, 0),
    SO_BUSY_POLL(Level.SOCKET, 46, 0),
    SO_MAX_PACING_RATE(Level.SOCKET, 47, -1),
    SO_INCOMING_CPU(Level.SOCKET, 49, 0),
    SO_INCOMING_NAPI_ID(Level.SOCKET, 56, 0, Use.READ),
    IP_TOS(Level.IP, 1, 0),
    IP_TTL(Level.IP, 2, 64),
    IP_OPTIONS(Level.IP, 4, 0),
    IP_MTU_DISCOVER(Level.IP, 10, 1),
    IP_RECVERR(Level.IP, 11, 0),
    IP_BIND_ADDRESS_NO_PORT(Level.IP, 24, 0),
    IP_MULTICAST_IF(Level.IP, 32, 0),
    IP_MULTICAST_TTL(Level.IP, 33, 1),
    IP_MULTICAST_ALL(Level.IP, 49, 1),
    IPV6_UNICAST_HOPS(Level.IPV6, 16, 64),
    IPV6_MULTICAST_IF(Level.IPV6, 17, 0),
    IPV6_MULTICAST_HOPS(Level.IPV6, 18, 1),
    IPV6_MTU_DISCOVER(Level.IPV6, 23, 1),
    IPV6_MTU(Level.IPV6, 24, 1500),
    IPV6_RECVERR(Level.IPV6, 25, 0),
    IPV6_MULTICAST_ALL(Level.IPV6, 29, 1),
    IPV6_DONTFRAG(Level.IPV6, 62, 0),
    IPV6_TCLASS(Level.IPV6, 67, 0),
    TCP_NODELAY(Level.TCP, 1, 0),
    TCP_MAXSEG(Level.TCP, 2, 1448),
    TCP_CORK(Level.TCP, 3, 0),
    TCP_LINGER2(Level.TCP, 8, 60),
    TCP_DEFER_ACCEPT(Level.TCP, 9, 0),
    TCP_WINDOW_CLAMP(Level.TCP, 10, 0),
    TCP_QUICKACK(Level.TCP, 12, 1),
    TCP_CONGESTION(Level.TCP, 13, 0),
    TCP_THIN_LINEAR_TIMEOUTS(Level.TCP, 16, 0),
    TCP_FASTOPEN(Level.TCP, 23, 0),
    TCP_NOTSENT_LOWAT(Level.TCP, 25, 0),
    TCP_FASTOPEN_CONNECT(Level.TCP, 30, 0),
    UDP_GRO(Level.UDP, 104, 0),

    /// Servers set it in any case. It is named when an address is refused.
    IP_FREEBIND(Level.IP, 15, 0),

    SO_PASSCRED(Level.SOCKET, 16, 0, Use.IGNORED),
    SO_RCVLOWAT(Level.SOCKET, 18, 1, Use.IGNORED),
    IP_TRANSPARENT(Level.IP, 19, 0, Use.IGNORED),
    TCP_SYNCNT(Level.TCP, 7, 6, Use.IGNORED),
    UDP_CORK(Level.UDP, 1, 0, Use.IGNORED),

    SO_TIMESTAMPING(Level.SOCKET, 37, 0, Use.REFUSED),
    SO_ZEROCOPY(Level.SOCKET, 60, 0, Use.REFUSED),
    TCP_ULP(Level.TCP, 31, 0, Use.REFUSED),
    TCP_INQ(Level.TCP, 36, 0, Use.REFUSED),
    UDP_SEGMENT(Level.UDP, 103, 0, Use.REFUSED);

    /// The protocols that have options.
    static final class Level {
        static final int IP = 0;
        static final int SOCKET = 1;
        static final int TCP = 6;
        static final int UDP = 17;
        static final int IPV6 = 41;

        private Level() {}
    }

    enum Use {
        /// A program can set it, and read it.
        KEPT,
        /// It can only be read.
        READ,
        /// It is kept, has no effect, and the log says so.
        IGNORED,
        /// Refused as by an older Linux, and the log says so: a program that relied on it would go wrong.
        REFUSED
    }

    private static final Map<Long, SocketOption> ALL = new HashMap<>();

    static {
        for (SocketOption each : values()) {
            ALL.put(key(each.level, each.number), each);
        }
    }

    final int level;
    final int number;
    final int usual;
    final Use use;

    SocketOption(int level, int number, int usual) {
        this(level, number, usual, Use.KEPT);
    }

    SocketOption(int level, int number, int usual, Use use) {
        this.level = level;
        this.number = number;
        this.usual = usual;
        this.use = use;
    }

    private static long key(int level, int number) {
        return (long) level << 32 | Integer.toUnsignedLong(number);
    }

    /// Null if it is not known.
    static @Nullable SocketOption of(int level, int number) {
        return ALL.get(key(level, number));
    }

    /// The fewest bytes that a program may give as its value.
    int leastSize() {
        return switch (this) {
            case SO_BINDTODEVICE, IP_OPTIONS -> 0;
            case TCP_CONGESTION -> 1;
            case SO_LINGER, IP_ADD_MEMBERSHIP, IP_DROP_MEMBERSHIP -> 8;
            case SO_RCVTIMEO, SO_SNDTIMEO -> 16;
            case IPV6_ADD_MEMBERSHIP, IPV6_DROP_MEMBERSHIP -> 20;
            case MCAST_JOIN_GROUP,
                    MCAST_LEAVE_GROUP,
                    IPV6_MCAST_JOIN_GROUP,
                    IPV6_MCAST_LEAVE_GROUP ->
                    136;
            default -> level == Level.IP ? 1 : 4;
        };
    }
}
