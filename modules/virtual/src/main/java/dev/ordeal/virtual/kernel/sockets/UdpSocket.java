package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Errno.EAFNOSUPPORT;
import static dev.ordeal.virtual.kernel.abi.Errno.ECONNREFUSED;
import static dev.ordeal.virtual.kernel.abi.Errno.EDESTADDRREQ;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.ENETUNREACH;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOTCONN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.EPIPE_WITHOUT_SIGNAL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_INET;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_IP;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_IPV6;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPV6_HOPLIMIT;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPV6_PKTINFO;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_PEEK;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_DGRAM;
import static dev.ordeal.virtual.world.Nanos.SECOND;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Result.Value;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.sockets.Envelope.Cmsg;
import dev.ordeal.virtual.world.Binding;
import dev.ordeal.virtual.world.CodedException;
import dev.ordeal.virtual.world.Datagrams;
import dev.ordeal.virtual.world.Host;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A UDP socket, on the simulated network.
final class UdpSocket extends Socket {

    private final Host host;
    private final Datagrams packets;
    private boolean inputShut;
    private boolean outputShut;

    UdpSocket(Program program, int family) {
        super(program, family, SOCK_DGRAM);
        host = program.host;
        packets = program.network().datagrams(program);
        packets.waiters.add(this::wakeWaiters);
    }

    @Override
    Result bind(LinuxThread thread, long name, int size) {
        if (Sockaddr.family(thread.memory(), name) != family()) {
            return EAFNOSUPPORT;
        }
        InetSocketAddress at = Sockaddr.internet(thread.memory(), name);
        return hasPort() || !speaks(anywhere(), at) ? EINVAL : bind(at);
    }

    private Result bind(InetSocketAddress at) {
        boolean shared =
                options.isOn(SocketOption.SO_REUSEADDR) || options.isOn(SocketOption.SO_REUSEPORT);
        try {
            packets.bind(new Binding(at, shared, isOnlyIpv6()));
            return OK;
        } catch (CodedException e) {
            return Errno.of(e.code);
        }
    }

    @Override
    boolean hasPort() {
        return packets.isBound();
    }

    /// Gives it a port if it has none.
    ///
    /// @return an error if it cannot send there
    private Result autobind(InetSocketAddress to) {
        if (!speaks(hasPort() ? packets.local() : anywhere(), to)) {
            return family() == AF_INET ? EAFNOSUPPORT : ENETUNREACH;
        }
        return hasPort() ? OK : bind(anywhere());
    }

    @Override
    Result connect(LinuxThread thread, long name, int size) {
        if (Sockaddr.family(thread.memory(), name) == 0) {
            packets.connect(null);
            return OK;
        }
        InetSocketAddress to = Sockaddr.internet(thread.memory(), name);
        Result prepared = autobind(to);
        if (prepared instanceof Value) {
            packets.connect(to);
        }
        return prepared;
    }

    @Override
    byte[] localName() {
        InetSocketAddress to = packets.peer();
        InetSocketAddress local = packets.local();
        // A connected socket knows by which interface it sends.
        if (to != null && local.getAddress().isAnyLocalAddress()) {
            InetAddress own = host.source(to.getAddress());
            return Sockaddr.of(family(), new InetSocketAddress(own, local.getPort()));
        }
        return Sockaddr.of(family(), packets.isBound() ? local : null);
    }

    @Override
    byte @Nullable [] remoteName() {
        InetSocketAddress to = packets.peer();
        return to == null ? null : Sockaddr.of(family(), to);
    }

    @Override
    public int ready() {
        return (packets.canRead() ? POLLIN : 0)
                | (packets.isRefused() ? POLLERR : 0)
                | POLLOUT
                | readyByEnds(inputShut, outputShut);
    }

    @Override
    Result takeError() {
        boolean refused = packets.isRefused();
        packets.forgetRefusal();
        return refused ? ECONNREFUSED : OK;
    }

    /// Linux ends the directions even of a socket that is not connected, and programs wake their readers so.
    @Override
    Result shutdown(boolean input, boolean output) {
        inputShut |= input;
        outputShut |= output;
        wakeWaiters();
        return packets.peer() == null ? ENOTCONN : OK;
    }

    @Override
    public int available() {
        Datagrams.Packet next = packets.peek();
        return next == null ? 0 : next.bytes().length;
    }

    // Receiving

    @Override
    Result receive(Memory memory, List<Iovec> to, int flags, Envelope envelope) {
        Datagrams.Packet packet = packets.peek();
        if (packet == null) {
            return packets.isRefused() ? takeError() : noPacket(inputShut, flags);
        }
        memory.scatter(to, packet.bytes());
        if ((flags & MSG_PEEK) == 0) {
            packets.drop();
        }
        envelope.sender = Sockaddr.of(family(), packet.from());
        envelope.packetSize = packet.bytes().length;
        describe(packet, envelope.cmsgs);
        return Result.of(Math.min(packet.bytes().length, Memory.size(to)));
    }

    /// Adds what the program's options ask for, in the order of Linux.
    private void describe(Datagrams.Packet packet, List<Cmsg> cmsgs) {
        long nanos = packet.wallNanos() % SECOND;
        int seconds = (int) (packet.wallNanos() / SECOND);
        if (options.isOn(SocketOption.SO_TIMESTAMPNS)) {
            cmsgs.add(
                    cmsg(
                            SocketOption.SO_TIMESTAMPNS,
                            SocketOptions.ints(seconds, 0, (int) nanos, 0)));
        } else if (options.isOn(SocketOption.SO_TIMESTAMP)) {
            cmsgs.add(
                    cmsg(
                            SocketOption.SO_TIMESTAMP,
                            SocketOptions.ints(seconds, 0, (int) (nanos / 1_000), 0)));
        }
        InetAddress at = packet.to();
        byte[] device = SocketOptions.ints(at.isLoopbackAddress() ? 1 : 2);
        if (options.isOn(SocketOption.IPV6_RECVPKTINFO)) {
            byte[] info = ByteBuffer.allocate(20).put(Sockaddr.asIpv6(at)).put(device).array();
            cmsgs.add(new Cmsg(IPPROTO_IPV6, IPV6_PKTINFO, info));
        }
        byte[] hops = SocketOptions.ints(SocketOption.IP_TTL.usual);
        if (Host.isIpv6(at)) {
            if (options.isOn(SocketOption.IPV6_RECVHOPLIMIT)) {
                cmsgs.add(new Cmsg(IPPROTO_IPV6, IPV6_HOPLIMIT, hops));
            }
            if (options.isOn(SocketOption.IPV6_RECVTCLASS)) {
                cmsgs.add(new Cmsg(IPPROTO_IPV6, SocketOption.IPV6_TCLASS.number, new byte[4]));
            }
            return;
        }
        if (options.isOn(SocketOption.IP_PKTINFO)) {
            InetAddress own =
                    host.has(at) ? at : host.address; // A group is no address to answer from.
            ByteBuffer info = ByteBuffer.allocate(12).put(device);
            cmsgs.add(
                    cmsg(
                            SocketOption.IP_PKTINFO,
                            info.put(own.getAddress()).put(at.getAddress()).array()));
        }
        if (options.isOn(SocketOption.IP_RECVTTL)) {
            cmsgs.add(new Cmsg(IPPROTO_IP, SocketOption.IP_TTL.number, hops));
        }
        if (options.isOn(SocketOption.IP_RECVTOS)) {
            cmsgs.add(new Cmsg(IPPROTO_IP, SocketOption.IP_TOS.number, new byte[1]));
        }
    }

    private static Cmsg cmsg(SocketOption option, byte[] data) {
        return new Cmsg(option.level, option.number, data);
    }

    // Sending

    @Override
    public Datagrams datagrams() {
        return packets;
    }

    @Override
    public @Nullable InetSocketAddress destination(Memory memory, long name) {
        return name == 0 ? packets.peer() : Sockaddr.internet(memory, name);
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        return writeBytes(memory.gather(from));
    }

    @Override
    public Result writeBytes(byte[] bytes) {
        return send(bytes, null, List.of());
    }

    /// @param named null: to its peer
    /// @param cmsgs can choose the address from which it is sent
    Result send(byte[] bytes, @Nullable InetSocketAddress named, List<Cmsg> cmsgs) {
        InetSocketAddress to = named == null ? packets.peer() : named;
        if (to == null) {
            return EDESTADDRREQ;
        }
        if (outputShut) {
            return EPIPE_WITHOUT_SIGNAL;
        }
        Result prepared = autobind(to);
        if (prepared instanceof Errno) {
            return prepared;
        }
        InetAddress source = source(cmsgs);
        boolean isChosen = !source.isAnyLocalAddress();
        if (!host.has(source)
                || (isChosen && Host.isIpv6(source) != Host.isIpv6(to.getAddress()))) {
            return Host.isIpv6(source) ? EINVAL : ENETUNREACH;
        }
        try {
            packets.send(bytes, source, to);
            return Result.of(bytes.length);
        } catch (CodedException e) {
            return Errno.of(e.code);
        }
    }

    private InetAddress source(List<Cmsg> cmsgs) {
        InetAddress chosen = Host.ANY;
        for (Cmsg each : cmsgs) {
            if (each.is(IPPROTO_IP, SocketOption.IP_PKTINFO.number)) {
                chosen = address(each.data(), 4, 4);
            } else if (each.is(IPPROTO_IPV6, IPV6_PKTINFO)) {
                chosen = address(each.data(), 0, 16);
            }
        }
        return chosen.isAnyLocalAddress() ? packets.local().getAddress() : chosen;
    }

    /// Missing bytes count as zeros.
    private static InetAddress address(byte[] bytes, int from, int size) {
        return Sockaddr.address(
                Arrays.copyOfRange(Arrays.copyOf(bytes, from + size), from, from + size));
    }

    // Groups

    @Override
    void apply(SocketOption option) {
        switch (option) {
            case IP_ADD_MEMBERSHIP, IPV6_ADD_MEMBERSHIP, MCAST_JOIN_GROUP, IPV6_MCAST_JOIN_GROUP ->
                    packets.groups.add(group(option));
            case IP_DROP_MEMBERSHIP,
                    IPV6_DROP_MEMBERSHIP,
                    MCAST_LEAVE_GROUP,
                    IPV6_MCAST_LEAVE_GROUP ->
                    packets.groups.remove(group(option));
            case IP_MULTICAST_LOOP, IPV6_MULTICAST_LOOP ->
                    packets.hearsItself = options.isOn(option);
            default -> {}
        }
    }

    private InetAddress group(SocketOption option) {
        byte[] request = options.get(option);
        return switch (option) {
            case IP_ADD_MEMBERSHIP, IP_DROP_MEMBERSHIP -> address(request, 0, 4);
            case IPV6_ADD_MEMBERSHIP, IPV6_DROP_MEMBERSHIP -> address(request, 0, 16);
            default -> Sockaddr.internet(Arrays.copyOfRange(request, 8, 32)).getAddress();
        };
    }

    @Override
    public void close() {
        packets.close();
    }
}
