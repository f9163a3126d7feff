package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_IP;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_IPV6;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_TCP;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_UDP;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOL_SOCKET;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The options of sockets, by Linux' names, with the value that a new socket has. A program that uses another one finds it named in its log.
public enum SocketOption {
    // These work.
    SO_REUSEADDR(SOL_SOCKET, 2, 0),
    SO_TYPE(SOL_SOCKET, 3, 0, Use.READ),
    SO_ERROR(SOL_SOCKET, 4, 0, Use.READ),
    SO_SNDBUF(SOL_SOCKET, 7, 87_040),
    SO_RCVBUF(SOL_SOCKET, 8, 131_072),
    SO_SNDBUFFORCE(SOL_SOCKET, 32, 0),
    SO_RCVBUFFORCE(SOL_SOCKET, 33, 0),
    SO_KEEPALIVE(SOL_SOCKET, 9, 0),
    SO_LINGER(SOL_SOCKET, 13, 0),
    SO_REUSEPORT(SOL_SOCKET, 15, 0),
    SO_PEERCRED(SOL_SOCKET, 17, 0, Use.READ),
    SO_RCVTIMEO(SOL_SOCKET, 20, 0),
    SO_SNDTIMEO(SOL_SOCKET, 21, 0),
    SO_TIMESTAMP(SOL_SOCKET, 29, 0),
    SO_ACCEPTCONN(SOL_SOCKET, 30, 0, Use.READ),
    SO_TIMESTAMPNS(SOL_SOCKET, 35, 0),
    SO_PROTOCOL(SOL_SOCKET, 38, 0, Use.READ),
    SO_DOMAIN(SOL_SOCKET, 39, 0, Use.READ),
    IP_PKTINFO(IPPROTO_IP, 8, 0),
    IP_RECVTTL(IPPROTO_IP, 12, 0),
    IP_RECVTOS(IPPROTO_IP, 13, 0),
    IP_MTU(IPPROTO_IP, 14, 1500, Use.READ),
    IP_MULTICAST_LOOP(IPPROTO_IP, 34, 1),
    IP_ADD_MEMBERSHIP(IPPROTO_IP, 35, 0),
    IP_DROP_MEMBERSHIP(IPPROTO_IP, 36, 0),
    MCAST_JOIN_GROUP(IPPROTO_IP, 42, 0),
    MCAST_LEAVE_GROUP(IPPROTO_IP, 45, 0),
    IPV6_MULTICAST_LOOP(IPPROTO_IPV6, 19, 1),
    IPV6_ADD_MEMBERSHIP(IPPROTO_IPV6, 20, 0),
    IPV6_DROP_MEMBERSHIP(IPPROTO_IPV6, 21, 0),
    IPV6_V6ONLY(IPPROTO_IPV6, 26, 0),
    IPV6_MCAST_JOIN_GROUP(IPPROTO_IPV6, 42, 0),
    IPV6_MCAST_LEAVE_GROUP(IPPROTO_IPV6, 45, 0),
    IPV6_RECVPKTINFO(IPPROTO_IPV6, 49, 0),
    IPV6_RECVHOPLIMIT(IPPROTO_IPV6, 51, 0),
    IPV6_RECVTCLASS(IPPROTO_IPV6, 66, 0),
    TCP_KEEPIDLE(IPPROTO_TCP, 4, 7200),
    TCP_KEEPINTVL(IPPROTO_TCP, 5, 75),
    TCP_KEEPCNT(IPPROTO_TCP, 6, 9),
    TCP_INFO(IPPROTO_TCP, 11, 0, Use.READ),
    TCP_USER_TIMEOUT(IPPROTO_TCP, 18, 0),

    // These only tune speed and routes, or allow what is always allowed here.
    SO_DEBUG(SOL_SOCKET, 1, 0),
    SO_DONTROUTE(SOL_SOCKET, 5, 0),
    SO_BROADCAST(SOL_SOCKET, 6, 0),
    SO_OOBINLINE(SOL_SOCKET, 10, 0),
    SO_NO_CHECK(SOL_SOCKET, 11, 0),
    SO_PRIORITY(SOL_SOCKET, 12, 0),
    SO_SNDLOWAT(SOL_SOCKET, 19, 1, Use.READ),
    SO_BINDTODEVICE(SOL_SOCKET, 25, 0),
    SO_MARK(SOL_SOCKET, 36, 0),
    SO_RXQ_OVFL(SOL_SOCKET, 40, 0),
    SO_BUSY_POLL(SOL_SOCKET, 46, 0),
    SO_MAX_PACING_RATE(SOL_SOCKET, 47, -1),
    SO_INCOMING_CPU(SOL_SOCKET, 49, 0),
    SO_INCOMING_NAPI_ID(SOL_SOCKET, 56, 0, Use.READ),
    IP_TOS(IPPROTO_IP, 1, 0),
    IP_TTL(IPPROTO_IP, 2, 64),
    IP_OPTIONS(IPPROTO_IP, 4, 0),
    IP_MTU_DISCOVER(IPPROTO_IP, 10, 1),
    IP_RECVERR(IPPROTO_IP, 11, 0),
    IP_BIND_ADDRESS_NO_PORT(IPPROTO_IP, 24, 0),
    IP_MULTICAST_IF(IPPROTO_IP, 32, 0),
    IP_MULTICAST_TTL(IPPROTO_IP, 33, 1),
    IP_MULTICAST_ALL(IPPROTO_IP, 49, 1),
    IPV6_UNICAST_HOPS(IPPROTO_IPV6, 16, 64),
    IPV6_MULTICAST_IF(IPPROTO_IPV6, 17, 0),
    IPV6_MULTICAST_HOPS(IPPROTO_IPV6, 18, 1),
    IPV6_MTU_DISCOVER(IPPROTO_IPV6, 23, 1),
    IPV6_MTU(IPPROTO_IPV6, 24, 1500),
    IPV6_RECVERR(IPPROTO_IPV6, 25, 0),
    IPV6_MULTICAST_ALL(IPPROTO_IPV6, 29, 1),
    IPV6_DONTFRAG(IPPROTO_IPV6, 62, 0),
    IPV6_TCLASS(IPPROTO_IPV6, 67, 0),
    TCP_NODELAY(IPPROTO_TCP, 1, 0),
    TCP_MAXSEG(IPPROTO_TCP, 2, 1448),
    TCP_CORK(IPPROTO_TCP, 3, 0),
    TCP_LINGER2(IPPROTO_TCP, 8, 60),
    TCP_DEFER_ACCEPT(IPPROTO_TCP, 9, 0),
    TCP_WINDOW_CLAMP(IPPROTO_TCP, 10, 0),
    TCP_QUICKACK(IPPROTO_TCP, 12, 1),
    TCP_CONGESTION(IPPROTO_TCP, 13, 0),
    TCP_THIN_LINEAR_TIMEOUTS(IPPROTO_TCP, 16, 0),
    TCP_FASTOPEN(IPPROTO_TCP, 23, 0),
    TCP_NOTSENT_LOWAT(IPPROTO_TCP, 25, 0),
    TCP_FASTOPEN_CONNECT(IPPROTO_TCP, 30, 0),
    UDP_GRO(IPPROTO_UDP, 104, 0),

    /// Servers set it in any case. It is named when an address is refused.
    IP_FREEBIND(IPPROTO_IP, 15, 0),

    SO_PASSCRED(SOL_SOCKET, 16, 0, Use.IGNORED),
    SO_RCVLOWAT(SOL_SOCKET, 18, 1, Use.IGNORED),
    IP_TRANSPARENT(IPPROTO_IP, 19, 0, Use.IGNORED),
    TCP_SYNCNT(IPPROTO_TCP, 7, 6, Use.IGNORED),
    UDP_CORK(IPPROTO_UDP, 1, 0, Use.IGNORED),

    SO_TIMESTAMPING(SOL_SOCKET, 37, 0, Use.REFUSED),
    SO_ZEROCOPY(SOL_SOCKET, 60, 0, Use.REFUSED),
    TCP_ULP(IPPROTO_TCP, 31, 0, Use.REFUSED),
    TCP_INQ(IPPROTO_TCP, 36, 0, Use.REFUSED),

    /// Netty and QUIC libraries try it at their start, to learn whether Linux has it.
    UDP_SEGMENT(IPPROTO_UDP, 103, 0, Use.ABSENT);

    enum Use {
        /// A program can set it, and read it.
        KEPT,
        /// It can only be read.
        READ,
        /// It is kept, has no effect, and the log says so.
        IGNORED,
        /// Refused as by an older Linux, and the log says so: a program that relied on it would go wrong.
        REFUSED,
        /// Refused with `ENOPROTOOPT`, but not logged: programs expect that, and the line would be taken for the cause of a later crash.
        ABSENT
    }

    private static final Map<Long, SocketOption> ALL = new HashMap<>();

    static {
        for (SocketOption each : values()) {
            ALL.put(key(each.level, each.number), each);
        }
    }

    final int level;
    public final int number;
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
            default -> level == IPPROTO_IP ? 1 : 4;
        };
    }
}
