package dev.ordeal.virtual.kernel;

import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NONBLOCK;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_NETLINK;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_UNIX;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_MPTCP;
import static dev.ordeal.virtual.kernel.abi.Sockets.IPPROTO_TCP;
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
import static dev.ordeal.virtual.kernel.abi.Sockets.NETLINK_SOCK_DIAG;
import static dev.ordeal.virtual.kernel.abi.Sockets.SCM_RIGHTS;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_DGRAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_SEQPACKET;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_STREAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOL_SOCKET;

import dev.ordeal.virtual.kernel.Envelope.Note;
import dev.ordeal.virtual.kernel.abi.Structs.Cmsghdr;
import dev.ordeal.virtual.kernel.abi.Structs.Mmsghdr;
import dev.ordeal.virtual.kernel.abi.Structs.Msghdr;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sockets: the simulated network, and connections within a machine.
final class SocketCalls {

    private static final int MOST_CONTROL = 1 << 16;

    private final LinuxProgram program;
    private final DescriptorCalls descriptors;

    SocketCalls(LinuxProgram program, DescriptorCalls descriptors) {
        this.program = program;
        this.descriptors = descriptors;
    }

    long answer(LinuxThread thread) {
        long[] a = thread.arguments;
        if (thread.call == SystemCall.SOCKET) {
            return open(thread);
        }
        if (thread.call == SystemCall.SOCKETPAIR) {
            if (a[0] != AF_UNIX) {
                return LinuxError.NOT_SUPPORTED;
            }
            LocalSocket[] ends = LocalSocket.pair(thread.process, (int) a[1] & 0xf);
            ends[0].nonblocking = (a[1] & O_NONBLOCK) != 0;
            ends[1].nonblocking = ends[0].nonblocking;
            return descriptors.pair(thread, ends[0], ends[1], (a[1] & O_CLOEXEC) != 0, a[3]);
        }
        Description in = thread.process.descriptors.get(a[0]);
        if (in == null) {
            return Calls.BY_KERNEL;
        }
        if (in instanceof Netlink netlink) {
            return answer(thread, netlink);
        }
        return in instanceof Socket socket ? answer(thread, socket) : LinuxError.NOT_A_SOCKET;
    }

    private long answer(LinuxThread thread, Netlink netlink) {
        return switch (thread.call) {
            case SystemCall.SENDTO, SystemCall.SENDMSG, SystemCall.SENDMMSG -> netlink.sends();
            case SystemCall.RECVFROM, SystemCall.RECVMSG, SystemCall.RECVMMSG -> {
                long flags = thread.arguments[thread.call == SystemCall.RECVMSG ? 2 : 3];
                yield netlink.receives() == Calls.WAITS
                        ? descriptors.waits(thread, netlink, (flags & MSG_DONTWAIT) != 0)
                        : Calls.BY_KERNEL;
            }
            default -> Calls.BY_KERNEL;
        };
    }

    private long open(LinuxThread thread) {
        long[] a = thread.arguments;
        int family = (int) a[0];
        int type = (int) a[1] & 0xf;
        int protocol = (int) a[2];
        if (family == AF_NETLINK && protocol == NETLINK_SOCK_DIAG) {
            return LinuxError.NO_PROTOCOL; // The kernel knows none. Programs read the tables then.
        }
        if (family == AF_NETLINK) {
            return Netlink.open(thread, (a[1] & O_NONBLOCK) != 0, (a[1] & O_CLOEXEC) != 0);
        }
        Socket made = socket(thread.process, family, type);
        if (made == null) {
            program.lacks("sockets of family " + family + " and type " + type);
            return LinuxError.NO_FAMILY;
        }
        // Linux, too, speaks plain TCP where several paths cannot be had.
        int spoken = protocol == IPPROTO_MPTCP ? IPPROTO_TCP : protocol;
        if (SocketName.isInternet(family) && spoken != 0 && spoken != made.protocol()) {
            program.lacks("sockets of protocol " + protocol);
            return LinuxError.NO_PROTOCOL;
        }
        made.nonblocking = (a[1] & O_NONBLOCK) != 0;
        return program.open(thread, made, (a[1] & O_CLOEXEC) != 0);
    }

    private @Nullable Socket socket(LinuxProcess owner, int family, int type) {
        if (family == AF_UNIX) {
            boolean isKnown = type == SOCK_STREAM || type == SOCK_DGRAM || type == SOCK_SEQPACKET;
            return isKnown ? new LocalSocket(owner, type) : null;
        }
        if (!SocketName.isInternet(family)) {
            return null;
        }
        return switch (type) {
            case SOCK_STREAM -> new TcpSocket(program, family);
            case SOCK_DGRAM -> new UdpSocket(program, family);
            default -> null;
        };
    }

    private long answer(LinuxThread thread, Socket socket) {
        long[] a = thread.arguments;
        Memory memory = thread.memory();
        return switch (thread.call) {
            case SystemCall.BIND -> {
                long bound = socket.bind(thread, a[1], (int) a[2]);
                if (bound == LinuxError.NO_ADDRESS
                        && socket.options.isOn(SocketOption.IP_FREEBIND)) {
                    program.lacks("socket option " + SocketOption.IP_FREEBIND);
                }
                yield bound;
            }
            case SystemCall.LISTEN -> socket.listen((int) a[1]);
            case SystemCall.ACCEPT, SystemCall.ACCEPT4 -> accept(thread, socket);
            case SystemCall.CONNECT -> socket.connect(thread, a[1], (int) a[2]);
            case SystemCall.GETSOCKNAME -> {
                SocketName.put(memory, a[1], a[2], socket.localName());
                yield 0;
            }
            case SystemCall.GETPEERNAME -> {
                byte[] name = socket.remoteName();
                if (name == null) {
                    yield LinuxError.NOT_CONNECTED;
                }
                SocketName.put(memory, a[1], a[2], name);
                yield 0;
            }
            case SystemCall.GETSOCKOPT -> socket.option(memory, (int) a[1], (int) a[2], a[3], a[4]);
            case SystemCall.SETSOCKOPT ->
                    socket.setOption(memory, (int) a[1], (int) a[2], a[3], (int) a[4]);
            case SystemCall.SHUTDOWN -> {
                int how = (int) a[1];
                yield how < 0 || how > 2 ? LinuxError.INVALID : socket.shutdown(how != 1, how != 0);
            }
            case SystemCall.SENDTO ->
                    send(
                            thread,
                            socket,
                            DescriptorCalls.piece(a),
                            new Target(a[4], (int) a[5], List.of()),
                            (int) a[3]);
            case SystemCall.RECVFROM -> {
                Envelope envelope = new Envelope();
                long received =
                        receive(thread, socket, DescriptorCalls.piece(a), (int) a[3], envelope);
                if (received >= 0) {
                    SocketName.put(memory, a[4], a[5], envelope.sender);
                }
                yield received;
            }
            case SystemCall.SENDMSG -> sendMessage(thread, socket, a[1], (int) a[2]);
            case SystemCall.RECVMSG -> receiveMessage(thread, socket, a[1], (int) a[2]);
            case SystemCall.SENDMMSG -> sendMessages(thread, socket);
            default -> receiveMessages(thread, socket);
        };
    }

    private long accept(LinuxThread thread, Socket socket) {
        long[] a = thread.arguments;
        if (socket.refusesAccept()) {
            return LinuxError.INVALID;
        }
        if (!thread.process.hasRoomFor(1)) {
            return LinuxError.TOO_MANY_DESCRIPTORS;
        }
        Socket accepted = socket.accept();
        if (accepted == null) {
            return descriptors.waits(thread, socket, false);
        }
        long flags = thread.call == SystemCall.ACCEPT4 ? a[3] : 0;
        accepted.nonblocking = (flags & O_NONBLOCK) != 0;
        byte[] from = accepted.remoteName();
        if (from != null) {
            SocketName.put(thread.memory(), a[1], a[2], from);
        }
        return program.open(thread, accepted, (flags & O_CLOEXEC) != 0);
    }

    // Sending

    /// Where a program has the address of the receiver (0: nowhere), and what it sends with the bytes.
    private record Target(long name, int nameSize, List<Note> notes) {}

    private long send(
            LinuxThread thread, Socket socket, List<Memory.Piece> from, Target to, int flags) {
        if ((flags & (MSG_OOB | MSG_FASTOPEN)) != 0) {
            program.lacks((flags & MSG_OOB) != 0 ? "MSG_OOB" : "MSG_FASTOPEN");
            return LinuxError.NOT_SUPPORTED;
        }
        Memory memory = thread.memory();
        boolean doesNotWait = (flags & MSG_DONTWAIT) != 0;
        boolean isNamed = to.name != 0 && to.nameSize != 0;
        long sent;
        if (socket instanceof UdpSocket udp) {
            sent =
                    udp.send(
                            memory.gather(DescriptorCalls.part(from)),
                            isNamed ? SocketName.internet(memory, to.name) : null,
                            to.notes);
        } else if (isNamed && socket instanceof LocalSocket local && local.type() == SOCK_DGRAM) {
            sent =
                    local.send(
                            thread,
                            memory.gather(DescriptorCalls.part(from)),
                            to.name,
                            to.nameSize);
            if (sent == Calls.WAITS) {
                return descriptors.waits(thread, socket, doesNotWait);
            }
        } else {
            sent = descriptors.write(thread, socket, from, doesNotWait);
        }
        // Whoever asks for no signal gets none.
        return sent == LinuxError.BROKEN_PIPE && (flags & MSG_NOSIGNAL) != 0
                ? Turns.BROKEN_PIPE_WITHOUT_SIGNAL
                : sent;
    }

    private long sendMessage(LinuxThread thread, Socket socket, long message, int flags) {
        Memory memory = thread.memory();
        int size = controlRoom(memory, message);
        List<Note> notes =
                size < Cmsghdr.SIZE
                        ? List.of()
                        : Note.all(
                                memory.structure(memory.i64(message + Msghdr.MSG_CONTROL), size));
        if (socket instanceof LocalSocket local && thread.transferred == 0) {
            local.gives(given(thread.process, notes));
        }
        return send(
                thread,
                socket,
                pieces(memory, message),
                new Target(memory.i64(message), memory.i32(message + Msghdr.MSG_NAMELEN), notes),
                flags);
    }

    private static List<Memory.Piece> pieces(Memory memory, long message) {
        return memory.pieces(
                memory.i64(message + Msghdr.MSG_IOV),
                (int) memory.i64(message + Msghdr.MSG_IOVLEN));
    }

    private static int controlRoom(Memory memory, long message) {
        return Math.clamp(memory.i64(message + Msghdr.MSG_CONTROLLEN), 0, MOST_CONTROL);
    }

    /// The descriptors that a program sends with a message.
    private static List<Parcels.Content> given(LinuxProcess sender, List<Note> notes) {
        List<Parcels.Content> contents = new ArrayList<>();
        for (Note each : notes) {
            if (each.is(SOL_SOCKET, SCM_RIGHTS)) {
                for (ByteBuffer numbers = each.numbers(); numbers.remaining() >= 4; ) {
                    contents.add(content(sender, numbers.getInt()));
                }
            }
        }
        return contents;
    }

    private static Parcels.Content content(LinuxProcess process, int descriptor) {
        Description known = process.descriptors.get(descriptor);
        if (known != null) {
            known.share();
            return new Parcels.Content(known, -1);
        }
        return new Parcels.Content(null, Linux.copy(process.handle, descriptor));
    }

    private long sendMessages(LinuxThread thread, Socket socket) {
        long[] a = thread.arguments;
        for (int count = 0; count < (int) a[2]; count++) {
            long message = a[1] + (long) count * (Mmsghdr.MSG_LEN + 8);
            int flags = (int) a[3] | (count > 0 ? MSG_DONTWAIT : 0);
            long sent = sendMessage(thread, socket, message, flags);
            if (sent < 0) {
                return count > 0 ? count : sent;
            }
            Memory memory = thread.memory();
            memory.putInt(message + Mmsghdr.MSG_LEN, (int) sent);
            thread.transferred = 0;
            if (sent < Memory.size(pieces(memory, message))) {
                return count + 1L;
            }
        }
        return a[2];
    }

    // Receiving

    private long receive(
            LinuxThread thread,
            Socket socket,
            List<Memory.Piece> to,
            int flags,
            Envelope envelope) {
        if ((flags & MSG_ERRQUEUE) != 0) {
            return LinuxError.AGAIN; // The queue of errors is always empty.
        }
        if ((flags & MSG_OOB) != 0) {
            return LinuxError.INVALID; // Nothing urgent was sent.
        }
        boolean waitsForAll = (flags & (MSG_WAITALL | MSG_PEEK | MSG_DONTWAIT)) == MSG_WAITALL;
        if (waitsForAll && socket.type() == SOCK_STREAM && !socket.nonblocking) {
            return receiveAll(thread, socket, to);
        }
        long received = socket.receive(thread.memory(), to, flags, envelope);
        if (received == Calls.WAITS) {
            return descriptors.waits(thread, socket, (flags & MSG_DONTWAIT) != 0);
        }
        return received >= 0 && (flags & MSG_TRUNC) != 0
                ? Math.max(received, envelope.packetSize)
                : received;
    }

    /// Reads until the memory is full, or the connection ends.
    private long receiveAll(LinuxThread thread, Socket socket, List<Memory.Piece> to) {
        int size = Memory.size(to);
        while (thread.transferred < size) {
            if (thread.transferred > 0 && socket.hasFailed() && socket.available() == 0) {
                return thread.transferred; // The next call hears why.
            }
            long received = socket.read(thread.memory(), Memory.behind(to, thread.transferred));
            if (received == Calls.WAITS) {
                received = descriptors.waits(thread, socket, false);
                if (received == Calls.WAITS) {
                    return received;
                }
            }
            if (received <= 0) {
                return thread.transferred > 0 ? thread.transferred : received;
            }
            thread.transferred += (int) received;
        }
        return size;
    }

    private long receiveMessage(LinuxThread thread, Socket socket, long message, int flags) {
        Memory memory = thread.memory();
        List<Memory.Piece> to = pieces(memory, message);
        Envelope envelope = new Envelope();
        long received = receive(thread, socket, to, flags, envelope);
        if (received < 0) {
            return received;
        }
        SocketName.put(memory, memory.i64(message), message + Msghdr.MSG_NAMELEN, envelope.sender);
        List<Parcels.Content> given =
                socket instanceof LocalSocket local && (flags & MSG_PEEK) == 0
                        ? local.given()
                        : List.of();
        int cuts = envelope.packetSize > Memory.size(to) ? MSG_TRUNC : 0;
        byte[] control = {};
        if (!given.isEmpty() || !envelope.notes.isEmpty()) {
            int room = controlRoom(memory, message);
            int fitting = Math.clamp((room - Cmsghdr.SIZE) / 4, 0, given.size());
            if (fitting > 0) {
                envelope.notes.add(take(thread, given.subList(0, fitting), flags));
            }
            given.subList(fitting, given.size()).forEach(Parcels.Content::drop);
            control = envelope.control(room);
            memory.put(memory.i64(message + Msghdr.MSG_CONTROL), control);
            cuts |= fitting < given.size() || envelope.controlSize() > room ? MSG_CTRUNC : 0;
        }
        memory.putLongs(message + Msghdr.MSG_CONTROLLEN, control.length);
        memory.putInt(message + Msghdr.MSG_FLAGS, cuts);
        return received;
    }

    /// Gives a program the descriptors that came with a message.
    private Note take(LinuxThread thread, List<Parcels.Content> contents, int flags) {
        boolean closes = (flags & MSG_CMSG_CLOEXEC) != 0;
        int[] numbers = new int[contents.size()];
        for (int i = 0; i < numbers.length; i++) {
            Parcels.Content each = contents.get(i);
            if (each.description() != null) {
                numbers[i] = program.open(thread, each.description(), closes);
            } else {
                numbers[i] = program.openFile(thread, each.file(), closes);
                each.drop();
            }
        }
        return new Note(SOL_SOCKET, SCM_RIGHTS, SocketOptions.ints(numbers));
    }

    private long receiveMessages(LinuxThread thread, Socket socket) {
        long[] a = thread.arguments;
        for (int count = 0; count < (int) a[2]; count++) {
            long message = a[1] + (long) count * (Mmsghdr.MSG_LEN + 8);
            int flags = (int) a[3] | (count > 0 ? MSG_DONTWAIT : 0);
            long received = receiveMessage(thread, socket, message, flags);
            if (received < 0) {
                return count > 0 ? count : received;
            }
            thread.memory().putInt(message + Mmsghdr.MSG_LEN, (int) received);
        }
        return a[2];
    }
}
