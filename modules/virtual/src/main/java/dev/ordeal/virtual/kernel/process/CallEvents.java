package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CREAT;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_TRUNC;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.virtual.kernel.abi.Aio;
import dev.ordeal.virtual.kernel.abi.Structs.Iocb;
import dev.ordeal.virtual.kernel.abi.Structs.Msghdr;
import dev.ordeal.virtual.kernel.abi.Structs.OpenHow;
import dev.ordeal.virtual.kernel.fd.Console;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.virtual.world.Datagrams;
import dev.ordeal.virtual.world.Endpoint;
import dev.ordeal.virtual.world.Event;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Which [Event] a system call is, before it is carried out.
final class CallEvents {
    private static final int LINE_BYTES = 300;

    /// A longer write has a decoded name only if a request ends within so many bytes.
    private static final int DECODED_BYTES = 256 << 10;

    private CallEvents() {}

    /// Null if the thread's call is none.
    static @Nullable Event of(LinuxThread thread) {
        try {
            return ofValid(thread);
        } catch (Memory.BadAddress | Memory.Gone e) {
            return null; // Its handler finds that, too.
        }
    }

    private static @Nullable Event ofValid(LinuxThread thread) {
        Memory memory = thread.memory();
        long first = thread.arguments[0];
        long second = thread.arguments[1];
        long third = thread.arguments[2];
        return switch (thread.call) {
            case WRITE -> ofWrite(thread, () -> Iovec.single(second, third), () -> 0);
            case SENDTO ->
                    ofWrite(
                            thread,
                            () -> Iovec.single(second, third),
                            () -> (int) thread.arguments[5] == 0 ? 0 : thread.arguments[4]);
            case WRITEV -> ofWrite(thread, () -> memory.iovecs(second, (int) third), () -> 0);
            case SENDMSG -> ofMsghdr(thread, second);
            // A batch of datagrams is the event of its first one.
            case SENDMMSG -> (int) third > 0 && isUdp(thread) ? ofMsghdr(thread, second) : null;
            case PWRITE64, PWRITEV, PWRITEV2, SENDFILE -> ofOpenFile("write", thread, first);
            case SPLICE, COPY_FILE_RANGE -> ofOpenFile("write", thread, third);
            case IO_SUBMIT -> ofSubmission(thread, second, third);
            case FSYNC, FDATASYNC, SYNCFS -> ofOpenFile("fsync", thread, first);
            case FTRUNCATE, FALLOCATE -> ofOpenFile("truncate", thread, first);
            case TRUNCATE -> ofName("truncate", thread, AT_FDCWD, first);
            case MSYNC -> ofPath(thread, "fsync", "mapping");
            case RENAME -> ofPath(thread, "rename", memory.text(second));
            case RENAMEAT, RENAMEAT2 -> ofPath(thread, "rename", memory.text(thread.arguments[3]));
            case UNLINK -> ofPath(thread, "unlink", memory.text(first));
            case UNLINKAT -> ofPath(thread, "unlink", memory.text(second));
            case RMDIR -> ofName("unlink", thread, AT_FDCWD, first);
            case OPEN -> ofOpen(thread, AT_FDCWD, first, second);
            case OPENAT -> ofOpen(thread, first, second, third);
            case OPENAT2 -> ofOpen(thread, first, second, memory.i32(third + OpenHow.FLAGS));
            case CREAT, MKDIR, MKNOD -> ofName("create", thread, AT_FDCWD, first);
            case MKDIRAT, MKNODAT -> ofName("create", thread, first, second);
            case LINK, SYMLINK -> ofName("create", thread, AT_FDCWD, second);
            case LINKAT -> ofName("create", thread, third, thread.arguments[3]);
            case SYMLINKAT -> ofName("create", thread, second, third);
            default -> null;
        };
    }

    /// Opening a device such as `/dev/null` is no event, even with `O_CREAT`: no disk is involved, so no disk error may hit it.
    private static @Nullable Event ofOpen(
            LinuxThread thread, long dirfd, long pathname, long flags) {
        if ((flags & O_CREAT) != 0) {
            String name = thread.memory().text(pathname);
            return Paths.isKernels(name) ? null : ofPath(thread, "create", name);
        }
        return (flags & O_TRUNC) == 0 ? null : ofName("truncate", thread, dirfd, pathname);
    }

    /// Returns the event of the first request of an `io_submit` that writes or syncs a file.
    private static @Nullable Event ofSubmission(LinuxThread thread, long nr, long iocbpp) {
        Memory memory = thread.memory();
        for (long i = 0; i < nr; i++) {
            ByteBuffer iocb = memory.structure(memory.i64(iocbpp + Long.BYTES * i), Iocb.SIZE);
            int opcode = iocb.getShort(Iocb.AIO_LIO_OPCODE);
            if (Aio.isWrite(opcode) || Aio.isFsync(opcode)) {
                String verb = Aio.isWrite(opcode) ? "write" : "fsync";
                return ofOpenFile(verb, thread, iocb.getInt(Iocb.AIO_FILDES));
            }
        }
        return null;
    }

    private static boolean isUdp(LinuxThread thread) {
        int fd = (int) thread.arguments[0];
        FileDescription description = thread.process.fds.get(fd);
        return description != null && description.datagrams() != null;
    }

    private static @Nullable Event ofMsghdr(LinuxThread thread, long header) {
        Memory memory = thread.memory();
        return ofWrite(
                thread,
                () ->
                        memory.iovecs(
                                memory.i64(header + Msghdr.MSG_IOV),
                                memory.i32(header + Msghdr.MSG_IOVLEN)),
                () -> memory.i32(header + Msghdr.MSG_NAMELEN) == 0 ? 0 : memory.i64(header));
    }

    /// @param name the place of the receiver's address in the program's memory; 0: the call names none
    private static @Nullable Event ofWrite(
            LinuxThread thread, Supplier<List<Iovec>> buffers, LongSupplier name) {
        int fd = (int) thread.arguments[0];
        FileDescription description = thread.process.fds.get(fd);
        if (description == null) {
            return ofOpenFile("write", thread, fd);
        }
        Program program = thread.process.program;
        if (description instanceof Console) {
            String text = new String(head(thread, buffers.get(), LINE_BYTES), UTF_8);
            String line = text.lines().findFirst().orElse("");
            String words = Shapes.ofLine(line);
            return words.isEmpty()
                    ? null
                    : new Event(program.nanos(), program.name, Event.LOG + " " + words, line);
        }
        Datagrams socket = description.datagrams();
        if (socket != null) {
            InetSocketAddress to = description.destination(thread.memory(), name.getAsLong());
            List<Iovec> packet = buffers.get();
            return to == null
                    ? null
                    : socket.eventOfSending(
                            to, head(thread, packet, Shapes.HEAD_BYTES), Memory.size(packet));
        }
        Endpoint connection = description.endpoint();
        if (connection == null) {
            return null;
        }
        List<Iovec> sent = buffers.get();
        return ofMessage(
                program,
                connection,
                head(thread, sent, Shapes.HEAD_BYTES),
                Memory.size(sent),
                () -> head(thread, sent, DECODED_BYTES));
    }

    /// Null for what stays on the machine.
    static @Nullable Event ofMessage(
            Program program, Endpoint connection, byte[] head, int size, Supplier<byte[]> content) {
        if (size == 0 || connection.isLocal()) {
            return null;
        }
        String verb = connection.leadsToWatched() ? Event.SEND : Event.ANSWER;
        String decoded = connection.nameWrite(head, content);
        String route =
                connection.isClient()
                        ? " to :" + connection.remote.getPort()
                        : " from :" + connection.local.getPort();
        boolean hasTellingWords = connection.hasKnownProtocol() && Shapes.isText(head);
        return new Event(
                program.nanos(),
                program.name,
                verb + " " + Shapes.ofMessage(head, size),
                "",
                decoded,
                hasTellingWords ? "" : verb + route + " " + Shapes.classOfMessage(head, size),
                connection.peerMachine(),
                connection.isClient(),
                connection.isClient() && size > DECODED_BYTES
                        ? Access.UNKNOWN
                        : connection.accessOfWrite(head, size));
    }

    private static byte[] head(LinuxThread thread, List<Iovec> buffers, int most) {
        List<Iovec> parts = new ArrayList<>();
        int left = most;
        for (int i = 0; i < buffers.size() && left > 0; i++) {
            parts.add(new Iovec(buffers.get(i).address(), Math.min(left, buffers.get(i).size())));
            left -= parts.getLast().size();
        }
        return thread.memory().gather(parts);
    }

    private static @Nullable Event ofOpenFile(String verb, LinuxThread thread, long fd) {
        String path = Linux.readlink("/proc/" + thread.process.hostPid + "/fd/" + (int) fd);
        return ofPathAtRisk(verb, thread, path);
    }

    /// @param pathname the address of a path, which may be relative to `dirfd`
    private static @Nullable Event ofName(
            String verb, LinuxThread thread, long dirfd, long pathname) {
        return ofPathAtRisk(verb, thread, Paths.argument(thread, (int) dirfd, pathname));
    }

    /// Null unless a power failure can undo changes of this file.
    private static @Nullable Event ofPathAtRisk(String verb, LinuxThread thread, String path) {
        return thread.process.program.paths.isAtRisk(path) ? ofPath(thread, verb, path) : null;
    }

    private static Event ofPath(LinuxThread thread, String verb, String path) {
        Program program = thread.process.program;
        String kind = verb + " " + Shapes.ofPath(path);
        String decoded = Shapes.ofTemporaryFile(path).map(shape -> verb + " " + shape).orElse("");
        return new Event(program.nanos(), program.name, kind, "", decoded, "", "", false, null);
    }
}
