package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Errno.EADDRNOTAVAIL;
import static dev.ordeal.virtual.kernel.abi.Errno.EAFNOSUPPORT;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EMFILE;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOTCONN;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOTSOCK;
import static dev.ordeal.virtual.kernel.abi.Errno.EOPNOTSUPP;
import static dev.ordeal.virtual.kernel.abi.Errno.EPROTONOSUPPORT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BY_KERNEL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_NETLINK;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_UNIX;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_MPTCP;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_TCP;
import static dev.ordeal.virtual.kernel.abi.Sockets.NETLINK_SOCK_DIAG;
import static dev.ordeal.virtual.kernel.abi.Sockets.SHUT_RD;
import static dev.ordeal.virtual.kernel.abi.Sockets.SHUT_RDWR;
import static dev.ordeal.virtual.kernel.abi.Sockets.SHUT_WR;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_DGRAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_SEQPACKET;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_STREAM;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.process.BlockingIo;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Making, naming and connecting sockets. [MessageCalls] sends and receives.
public final class SocketCalls {
    private static final int TYPE_MASK = ~(SOCK_NONBLOCK | SOCK_CLOEXEC);

    private final Program program;

    public SocketCalls(Program program) {
        this.program = program;
    }

    public Result socket(LinuxThread thread, int domain, int typeAndFlags, int protocol) {
        if (domain == AF_NETLINK && protocol == NETLINK_SOCK_DIAG) {
            return EPROTONOSUPPORT; // The kernel knows no sockets. Programs read /proc/net then.
        }
        if (domain == AF_NETLINK) {
            return Netlink.open(
                    thread,
                    (typeAndFlags & SOCK_NONBLOCK) != 0,
                    (typeAndFlags & SOCK_CLOEXEC) != 0);
        }
        int type = typeAndFlags & TYPE_MASK;
        Socket socket = create(thread.process, domain, type);
        if (socket == null) {
            return thread.refuse("family " + domain + ", type " + type, EAFNOSUPPORT);
        }
        // Linux, too, speaks plain TCP where several paths cannot be had.
        int spoken = protocol == IPPROTO_MPTCP ? IPPROTO_TCP : protocol;
        if (Sockaddr.isInternet(domain) && spoken != 0 && spoken != socket.protocol()) {
            return thread.refuse("protocol " + protocol, EPROTONOSUPPORT);
        }
        return program.openNew(thread, socket, typeAndFlags);
    }

    private @Nullable Socket create(LinuxProcess owner, int family, int type) {
        if (family == AF_UNIX) {
            boolean isKnown = type == SOCK_STREAM || type == SOCK_DGRAM || type == SOCK_SEQPACKET;
            return isKnown ? new UnixSocket(owner, type) : null;
        }
        if (!Sockaddr.isInternet(family)) {
            return null;
        }
        return switch (type) {
            case SOCK_STREAM -> new TcpSocket(program, family);
            case SOCK_DGRAM -> new UdpSocket(program, family);
            default -> null;
        };
    }

    public Result socketpair(
            LinuxThread thread, int domain, int typeAndFlags, int protocol, long sv) {
        if (domain != AF_UNIX) {
            return EOPNOTSUPP;
        }
        UnixSocket[] ends = UnixSocket.pair(thread.process, typeAndFlags & TYPE_MASK);
        return program.openPair(thread, ends, typeAndFlags, sv);
    }

    /// Makes a call at a simulated socket. The kernel answers for its own descriptors, and for netlink.
    static Result at(LinuxThread thread, int sockfd, Function<Socket, Result> call) {
        FileDescription description = thread.process.fds.get(sockfd);
        if (description instanceof Socket socket) {
            return call.apply(socket);
        }
        return description == null || description instanceof Netlink ? BY_KERNEL : ENOTSOCK;
    }

    public Result bind(LinuxThread thread, int sockfd, long addr, int addrlen) {
        return at(
                thread,
                sockfd,
                socket -> {
                    Result result = socket.bind(thread, addr, addrlen);
                    return result == EADDRNOTAVAIL && socket.options.isOn(SocketOption.IP_FREEBIND)
                            ? thread.refuse("IP_FREEBIND", EADDRNOTAVAIL)
                            : result;
                });
    }

    public Result listen(LinuxThread thread, int sockfd, int backlog) {
        return at(thread, sockfd, socket -> socket.listen(backlog));
    }

    public Result accept(LinuxThread thread, int sockfd, long addr, long addrlen) {
        return accept4(thread, sockfd, addr, addrlen, 0);
    }

    public Result accept4(LinuxThread thread, int sockfd, long addr, long addrlen, int flags) {
        return at(thread, sockfd, socket -> acceptAt(thread, socket, addr, addrlen, flags));
    }

    private Result acceptAt(
            LinuxThread thread, Socket listening, long addr, long addrlen, int flags) {
        if (listening.refusesAccept()) {
            return EINVAL;
        }
        if (!thread.process.hasRoomFor(1)) {
            return EMFILE;
        }
        Socket accepted = listening.accept();
        if (accepted == null) {
            return BlockingIo.awaitReadable(thread, listening, false);
        }
        byte[] peer = accepted.remoteName();
        if (peer != null) {
            Sockaddr.put(thread.memory(), addr, addrlen, peer);
        }
        return program.openNew(thread, accepted, flags);
    }

    public Result connect(LinuxThread thread, int sockfd, long addr, int addrlen) {
        return at(thread, sockfd, socket -> socket.connect(thread, addr, addrlen));
    }

    public Result getsockname(LinuxThread thread, int sockfd, long addr, long addrlen) {
        return at(thread, sockfd, socket -> putName(thread, socket.localName(), addr, addrlen));
    }

    public Result getpeername(LinuxThread thread, int sockfd, long addr, long addrlen) {
        return at(
                thread,
                sockfd,
                socket ->
                        putName(
                                thread,
                                socket.isConnected() ? socket.remoteName() : null,
                                addr,
                                addrlen));
    }

    private static Result putName(
            LinuxThread thread, byte @Nullable [] name, long addr, long addrlen) {
        if (name == null) {
            return ENOTCONN;
        }
        Sockaddr.put(thread.memory(), addr, addrlen, name);
        return OK;
    }

    public Result getsockopt(
            LinuxThread thread, int sockfd, int level, int optname, long optval, long optlen) {
        return at(
                thread,
                sockfd,
                socket -> socket.getsockopt(thread, level, optname, optval, optlen));
    }

    public Result setsockopt(
            LinuxThread thread, int sockfd, int level, int optname, long optval, int optlen) {
        return at(
                thread,
                sockfd,
                socket -> socket.setsockopt(thread, level, optname, optval, optlen));
    }

    public Result shutdown(LinuxThread thread, int sockfd, int how) {
        boolean isValid = how == SHUT_RD || how == SHUT_WR || how == SHUT_RDWR;
        return at(
                thread,
                sockfd,
                socket -> isValid ? socket.shutdown(how != SHUT_WR, how != SHUT_RD) : EINVAL);
    }
}
