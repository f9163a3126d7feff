package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOPROTOOPT;
import static dev.ordeal.virtual.kernel.abi.Errno.EOPNOTSUPP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLRDHUP;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_INET;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_INET6;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_IP;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_IPV6;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_TCP;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_UDP;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_DONTWAIT;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_STREAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOL_SOCKET;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.world.Host;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What sockets of all kinds have in common.
public abstract class Socket extends FileDescription {

    final Program program;
    final SocketOptions options = new SocketOptions();
    private final int family;
    private final int type;
    private int inode;

    Socket(Program program, int family, int type) {
        this.program = program;
        this.family = family;
        this.type = type;
    }

    /// All real sockets behind descriptors are one: programs ask whether a descriptor is a socket, and which interfaces there are.
    @Override
    public int lookalike() {
        return program.socket();
    }

    /// Tells it from the other sockets of its machine, for whoever looks for the process that has a port.
    public int inode() {
        if (inode == 0) {
            inode = MachineSockets.of(program.host).newSocketInode();
        }
        return inode;
    }

    int type() {
        return type;
    }

    int family() {
        return family;
    }

    abstract Result bind(LinuxThread thread, long name, int size);

    Result listen(int backlog) {
        return EOPNOTSUPP;
    }

    /// Whether a call that finds no new connection fails, and does not wait.
    boolean refusesAccept() {
        return !isListening();
    }

    /// The next new connection; null if there is none.
    @Nullable Socket accept() {
        return null;
    }

    abstract Result connect(LinuxThread thread, long name, int size);

    abstract byte[] localName();

    /// Null if it is not connected.
    abstract byte @Nullable [] remoteName();

    /// The failure of something that nobody waited for, once; `OK` if there is none.
    Result takeError() {
        return OK;
    }

    /// Whether it still has its peer.
    boolean isConnected() {
        return remoteName() != null;
    }

    /// The bytes that it has sent, and that the peer's kernel has not taken.
    public int unsent() {
        return 0;
    }

    boolean isListening() {
        return false;
    }

    /// Ends one direction or both. Whoever waits for the socket looks again.
    abstract Result shutdown(boolean input, boolean output);

    /// Reads into the memory of a program, as [#read] does.
    ///
    /// @param flags of the call, such as `MSG_PEEK`
    /// @param envelope is filled with what came with the bytes
    abstract Result receive(Memory memory, List<Iovec> to, int flags, Envelope envelope);

    @Override
    public final Result read(Memory memory, List<Iovec> to) {
        return receive(memory, to, 0, new Envelope());
    }

    /// What a socket for packets answers if it has none. After the end of its input, only a call that would wait hears of that end.
    Result noPacket(boolean inputShut, int flags) {
        return inputShut && !nonblocking && (flags & MSG_DONTWAIT) == 0 ? OK : BLOCKED;
    }

    /// What a poll says of the directions that have ended.
    static int readyByEnds(boolean input, boolean output) {
        if (!input) {
            return 0;
        }
        return POLLIN | POLLRDHUP | (output ? POLLHUP : 0);
    }

    // Options

    Result getsockopt(LinuxThread thread, int level, int number, long to, long sizeAt) {
        if (!hasLevel(level)) {
            return EOPNOTSUPP;
        }
        SocketOption option = SocketOption.of(level, number);
        if (option == null || option.use == SocketOption.Use.REFUSED) {
            return thread.refuse(describe(option, level, number), ENOPROTOOPT);
        }
        if (option.use == SocketOption.Use.ABSENT) {
            return ENOPROTOOPT;
        }
        int room = thread.memory().i32(sizeAt);
        if (room < 0) {
            return EINVAL;
        }
        byte[] value = value(option);
        int size = Math.min(room, value.length);
        thread.memory().put(to, value, 0, size);
        thread.memory().putInt(sizeAt, size);
        return OK;
    }

    /// What a program reads as the value of an option.
    byte[] value(SocketOption option) {
        return switch (option) {
            case SO_TYPE -> SocketOptions.ints(type);
            case SO_ERROR ->
                    SocketOptions.ints(takeError() instanceof Errno errno ? errno.number : 0);
            case SO_ACCEPTCONN -> SocketOptions.ints(isListening() ? 1 : 0);
            case SO_PROTOCOL -> SocketOptions.ints(protocol());
            case SO_DOMAIN -> SocketOptions.ints(family);
            case SO_PEERCRED -> SocketOptions.ints(0, -1, -1); // no process, no user, no group
            default -> options.get(option);
        };
    }

    int protocol() {
        if (!Sockaddr.isInternet(family)) {
            return 0;
        }
        return type == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
    }

    private boolean hasLevel(int level) {
        if (level == SOL_SOCKET || !Sockaddr.isInternet(family)) {
            return level == SOL_SOCKET;
        }
        return level == IPPROTO_IP
                || level == protocol()
                || (level == IPPROTO_IPV6 && family == AF_INET6);
    }

    Result setsockopt(LinuxThread thread, int level, int number, long from, int size) {
        if (!hasLevel(level)) {
            return Sockaddr.isInternet(family) ? ENOPROTOOPT : EOPNOTSUPP;
        }
        SocketOption option = SocketOption.of(level, number);
        if (option == null) {
            thread.logIgnored(describe(null, level, number));
            return OK;
        }
        if (option.use == SocketOption.Use.REFUSED) {
            return thread.refuse(describe(option, level, number), ENOPROTOOPT);
        }
        if (option.use == SocketOption.Use.ABSENT) {
            return ENOPROTOOPT;
        }
        if (size < option.leastSize() || size > 4096) {
            return EINVAL;
        }
        if (option.use == SocketOption.Use.READ) {
            return ENOPROTOOPT;
        }
        byte[] before = options.get(option);
        options.set(option, thread.memory().bytes(from, size));
        if (!isValid(option)) {
            options.set(option, before);
            return EINVAL;
        }
        if (option.use == SocketOption.Use.IGNORED && options.number(option) != option.usual) {
            thread.logIgnored(option.name());
        }
        apply(option);
        return OK;
    }

    private boolean isValid(SocketOption option) {
        return switch (option) {
            case IPV6_V6ONLY -> !hasPort();
            case TCP_KEEPIDLE, TCP_KEEPINTVL ->
                    options.number(option) > 0 && options.number(option) <= Short.MAX_VALUE;
            case TCP_KEEPCNT ->
                    options.number(option) > 0 && options.number(option) <= Byte.MAX_VALUE;
            case TCP_USER_TIMEOUT -> options.number(option) >= 0;
            default -> true;
        };
    }

    private static String describe(@Nullable SocketOption option, int level, int number) {
        return option == null ? "option " + number + " of level " + level : option.name();
    }

    /// An option has been set.
    void apply(SocketOption option) {}

    @Override
    public long readTimeoutNanos() {
        return options.nanos(SocketOption.SO_RCVTIMEO);
    }

    @Override
    public long writeTimeoutNanos() {
        return options.nanos(SocketOption.SO_SNDTIMEO);
    }

    // Addresses of the internet

    boolean hasPort() {
        return false;
    }

    /// All addresses of the machine, and any port.
    InetSocketAddress anywhere() {
        return new InetSocketAddress(family == AF_INET ? Host.ANY : Host.ANY_6, 0);
    }

    boolean isOnlyIpv6() {
        return options.isOn(SocketOption.IPV6_V6ONLY);
    }

    /// Whether it can use an address, by the version of IP that its options and its own address leave it.
    boolean speaks(InetSocketAddress own, InetSocketAddress other) {
        if (!Host.ANY_6.equals(own.getAddress())) {
            return Host.isIpv6(own.getAddress()) == Host.isIpv6(other.getAddress());
        }
        return Host.isIpv6(other.getAddress()) || !isOnlyIpv6();
    }
}
