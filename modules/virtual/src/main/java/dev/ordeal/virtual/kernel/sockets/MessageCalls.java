package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Errno.EAGAIN;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EOPNOTSUPP;
import static dev.ordeal.virtual.kernel.abi.Errno.EPIPE;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.EPIPE_WITHOUT_SIGNAL;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_UDP;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_CMSG_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_CTRUNC;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_DONTWAIT;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_ERRQUEUE;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_FASTOPEN;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_NOSIGNAL;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_OOB;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_PEEK;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_TRUNC;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_WAITALL;
import static dev.ordeal.virtual.kernel.abi.Sockets.SCM_RIGHTS;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_DGRAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_STREAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOL_SOCKET;

import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Result.Value;
import dev.ordeal.virtual.kernel.abi.Structs.Cmsghdr;
import dev.ordeal.virtual.kernel.abi.Structs.Mmsghdr;
import dev.ordeal.virtual.kernel.abi.Structs.Msghdr;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.process.BlockingIo;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.kernel.sockets.Envelope.Cmsg;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Sending and receiving at sockets.
public final class MessageCalls {
    private static final int MOST_CONTROL = 1 << 16;

    private final Program program;

    public MessageCalls(Program program) {
        this.program = program;
    }

    public Result sendto(
            LinuxThread thread,
            int sockfd,
            long buf,
            long len,
            int flags,
            long destAddr,
            int addrlen) {
        return sending(
                thread,
                sockfd,
                socket ->
                        send(
                                thread,
                                socket,
                                Iovec.single(buf, len),
                                new Target(destAddr, addrlen, List.of()),
                                flags));
    }

    public Result sendmsg(LinuxThread thread, int sockfd, long msg, int flags) {
        return sending(thread, sockfd, socket -> sendMessage(thread, socket, msg, flags));
    }

    public Result sendmmsg(LinuxThread thread, int sockfd, long msgvec, int vlen, int flags) {
        return sending(thread, sockfd, socket -> sendMessages(thread, socket, msgvec, vlen, flags));
    }

    public Result recvfrom(
            LinuxThread thread,
            int sockfd,
            long buf,
            long len,
            int flags,
            long srcAddr,
            long addrlen) {
        return receiving(
                thread,
                sockfd,
                flags,
                socket -> {
                    Envelope envelope = new Envelope();
                    Result received =
                            receive(thread, socket, Iovec.single(buf, len), flags, envelope);
                    if (received instanceof Value) {
                        Sockaddr.put(thread.memory(), srcAddr, addrlen, envelope.sender);
                    }
                    return received;
                });
    }

    public Result recvmsg(LinuxThread thread, int sockfd, long msg, int flags) {
        return receiving(
                thread, sockfd, flags, socket -> receiveMessage(thread, socket, msg, flags));
    }

    public Result recvmmsg(LinuxThread thread, int sockfd, long msgvec, int vlen, int flags) {
        return receiving(
                thread,
                sockfd,
                flags,
                socket -> receiveMessages(thread, socket, msgvec, vlen, flags));
    }

    // Sending

    private static Result sending(LinuxThread thread, int sockfd, Function<Socket, Result> call) {
        return thread.process.fds.get(sockfd) instanceof Netlink netlink
                ? netlink.send()
                : SocketCalls.at(thread, sockfd, call);
    }

    /// Where a program has the address of the receiver (0: nowhere), and what it sends with the bytes.
    private record Target(long name, int nameSize, List<Cmsg> cmsgs) {}

    private Result send(LinuxThread thread, Socket socket, List<Iovec> from, Target to, int flags) {
        if ((flags & (MSG_OOB | MSG_FASTOPEN)) != 0) {
            return thread.refuse((flags & MSG_OOB) != 0 ? "MSG_OOB" : "MSG_FASTOPEN", EOPNOTSUPP);
        }
        Memory memory = thread.memory();
        boolean dontWait = (flags & MSG_DONTWAIT) != 0;
        boolean isNamed = to.name != 0 && to.nameSize != 0;
        Result sent;
        if (socket instanceof UdpSocket udp) {
            if (to.cmsgs.stream().anyMatch(each -> each.level() == IPPROTO_UDP)) {
                thread.logIgnored("UDP_SEGMENT");
            }
            sent =
                    udp.send(
                            memory.gather(BlockingIo.part(from)),
                            isNamed ? Sockaddr.internet(memory, to.name) : null,
                            to.cmsgs);
        } else if (isNamed && socket instanceof UnixSocket local && local.type() == SOCK_DGRAM) {
            sent = local.send(thread, memory.gather(BlockingIo.part(from)), to.name, to.nameSize);
            if (sent == BLOCKED) {
                return BlockingIo.awaitWritable(thread, socket, dontWait);
            }
        } else {
            sent = BlockingIo.write(thread, socket, from, dontWait);
        }
        // Whoever asks for no signal gets none.
        return sent == EPIPE && (flags & MSG_NOSIGNAL) != 0 ? EPIPE_WITHOUT_SIGNAL : sent;
    }

    private Result sendMessage(LinuxThread thread, Socket socket, long message, int flags) {
        Memory memory = thread.memory();
        int size = controlRoom(memory, message);
        List<Cmsg> cmsgs =
                size < Cmsghdr.SIZE
                        ? List.of()
                        : Cmsg.all(
                                memory.structure(memory.i64(message + Msghdr.MSG_CONTROL), size));
        if (socket instanceof UnixSocket local && thread.transferred == 0) {
            local.attachRights(given(thread.process, cmsgs));
        }
        return send(
                thread,
                socket,
                iovecs(memory, message),
                new Target(memory.i64(message), memory.i32(message + Msghdr.MSG_NAMELEN), cmsgs),
                flags);
    }

    private static List<Iovec> iovecs(Memory memory, long message) {
        return memory.iovecs(
                memory.i64(message + Msghdr.MSG_IOV),
                (int) memory.i64(message + Msghdr.MSG_IOVLEN));
    }

    private static int controlRoom(Memory memory, long message) {
        return Math.clamp(memory.i64(message + Msghdr.MSG_CONTROLLEN), 0, MOST_CONTROL);
    }

    /// The descriptors that a program sends with a message.
    private static List<ScmRights.Content> given(LinuxProcess sender, List<Cmsg> cmsgs) {
        List<ScmRights.Content> contents = new ArrayList<>();
        for (Cmsg each : cmsgs) {
            if (each.is(SOL_SOCKET, SCM_RIGHTS)) {
                for (ByteBuffer numbers = each.numbers(); numbers.remaining() >= 4; ) {
                    contents.add(content(sender, numbers.getInt()));
                }
            }
        }
        return contents;
    }

    private static ScmRights.Content content(LinuxProcess process, int fd) {
        FileDescription known = process.fds.get(fd);
        if (known != null) {
            known.share();
            return new ScmRights.Content(known, -1);
        }
        return new ScmRights.Content(null, Linux.pidfdGetfd(process.pidfd, fd));
    }

    private Result sendMessages(
            LinuxThread thread, Socket socket, long msgvec, int vlen, int flags) {
        Memory memory = thread.memory();
        for (int count = 0; count < vlen; count++) {
            long message = msgvec + (long) count * Mmsghdr.SIZE;
            Result result =
                    sendMessage(thread, socket, message, flags | (count > 0 ? MSG_DONTWAIT : 0));
            if (!(result instanceof Value(long sent))) {
                return count > 0 ? Result.of(count) : result;
            }
            memory.putInt(message + Mmsghdr.MSG_LEN, (int) sent);
            thread.transferred = 0;
            if (sent < Memory.size(iovecs(memory, message))) {
                return Result.of(count + 1L);
            }
        }
        return Result.of(vlen);
    }

    // Receiving

    private static Result receiving(
            LinuxThread thread, int sockfd, int flags, Function<Socket, Result> call) {
        return thread.process.fds.get(sockfd) instanceof Netlink netlink
                        && netlink.receive() == BLOCKED
                ? BlockingIo.awaitReadable(thread, netlink, (flags & MSG_DONTWAIT) != 0)
                : SocketCalls.at(thread, sockfd, call);
    }

    private Result receive(
            LinuxThread thread, Socket socket, List<Iovec> to, int flags, Envelope envelope) {
        if ((flags & MSG_ERRQUEUE) != 0) {
            return EAGAIN; // The queue of errors is always empty.
        }
        if ((flags & MSG_OOB) != 0) {
            return EINVAL; // Nothing urgent was sent.
        }
        boolean waitsForAll = (flags & (MSG_WAITALL | MSG_PEEK | MSG_DONTWAIT)) == MSG_WAITALL;
        if (waitsForAll && socket.type() == SOCK_STREAM && !socket.nonblocking) {
            return receiveAll(thread, socket, to);
        }
        Result received = socket.receive(thread.memory(), to, flags, envelope);
        if (received == BLOCKED) {
            return BlockingIo.awaitReadable(thread, socket, (flags & MSG_DONTWAIT) != 0);
        }
        return received instanceof Value(long size) && (flags & MSG_TRUNC) != 0
                ? Result.of(Math.max(size, envelope.packetSize))
                : received;
    }

    /// Reads until the memory is full, or the connection ends.
    private Result receiveAll(LinuxThread thread, Socket socket, List<Iovec> to) {
        int size = Memory.size(to);
        while (thread.transferred < size) {
            if (thread.transferred > 0 && socket.hasFailed() && socket.available() == 0) {
                return Result.of(thread.transferred); // The next call hears why.
            }
            Result received = socket.read(thread.memory(), Memory.behind(to, thread.transferred));
            if (received == BLOCKED) {
                received = BlockingIo.awaitReadable(thread, socket, false);
                if (received == BLOCKED) {
                    return received;
                }
            }
            if (!(received instanceof Value(long count)) || count == 0) {
                return thread.transferredOr(received);
            }
            thread.transferred += (int) count;
        }
        return Result.of(size);
    }

    private Result receiveMessage(LinuxThread thread, Socket socket, long message, int flags) {
        Memory memory = thread.memory();
        List<Iovec> to = iovecs(memory, message);
        Envelope envelope = new Envelope();
        Result received = receive(thread, socket, to, flags, envelope);
        if (!(received instanceof Value)) {
            return received;
        }
        Sockaddr.put(memory, memory.i64(message), message + Msghdr.MSG_NAMELEN, envelope.sender);
        List<ScmRights.Content> given =
                socket instanceof UnixSocket local && (flags & MSG_PEEK) == 0
                        ? local.takeRights()
                        : List.of();
        int cuts = envelope.packetSize > Memory.size(to) ? MSG_TRUNC : 0;
        byte[] control = {};
        if (!given.isEmpty() || !envelope.cmsgs.isEmpty()) {
            int room = controlRoom(memory, message);
            int fitting = Math.clamp((room - Cmsghdr.SIZE) / 4, 0, given.size());
            if (fitting > 0) {
                envelope.cmsgs.add(take(thread, given.subList(0, fitting), flags));
            }
            given.subList(fitting, given.size()).forEach(ScmRights.Content::drop);
            control = envelope.control(room);
            memory.put(memory.i64(message + Msghdr.MSG_CONTROL), control);
            cuts |= fitting < given.size() || envelope.controlSize() > room ? MSG_CTRUNC : 0;
        }
        memory.putLongs(message + Msghdr.MSG_CONTROLLEN, control.length);
        memory.putInt(message + Msghdr.MSG_FLAGS, cuts);
        return received;
    }

    /// Gives a program the descriptors that came with a message.
    private Cmsg take(LinuxThread thread, List<ScmRights.Content> contents, int flags) {
        boolean cloexec = (flags & MSG_CMSG_CLOEXEC) != 0;
        int[] numbers = new int[contents.size()];
        for (int i = 0; i < numbers.length; i++) {
            ScmRights.Content each = contents.get(i);
            if (each.description() != null) {
                numbers[i] = (int) program.open(thread, each.description(), cloexec).raw();
            } else {
                numbers[i] = (int) program.openFile(thread, each.file(), cloexec).raw();
                each.drop();
            }
        }
        return new Cmsg(SOL_SOCKET, SCM_RIGHTS, SocketOptions.ints(numbers));
    }

    private Result receiveMessages(
            LinuxThread thread, Socket socket, long msgvec, int vlen, int flags) {
        for (int count = 0; count < vlen; count++) {
            long message = msgvec + (long) count * Mmsghdr.SIZE;
            Result result =
                    receiveMessage(thread, socket, message, flags | (count > 0 ? MSG_DONTWAIT : 0));
            if (!(result instanceof Value(long received))) {
                return count > 0 ? Result.of(count) : result;
            }
            thread.memory().putInt(message + Mmsghdr.MSG_LEN, (int) received);
        }
        return Result.of(vlen);
    }
}
