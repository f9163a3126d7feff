package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CREAT;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.virtual.kernel.abi.Structs.Msghdr;
import dev.ordeal.virtual.kernel.fd.Console;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.virtual.world.Endpoint;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.List;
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
            case WRITE, SENDTO -> ofWrite(thread, () -> Iovec.single(second, third));
            case WRITEV -> ofWrite(thread, () -> memory.iovecs(second, (int) third));
            case SENDMSG ->
                    ofWrite(
                            thread,
                            () ->
                                    memory.iovecs(
                                            memory.i64(second + Msghdr.MSG_IOV),
                                            memory.i32(second + Msghdr.MSG_IOVLEN)));
            case PWRITE64, PWRITEV, PWRITEV2 -> ofOpenFile("write", thread);
            case FSYNC, FDATASYNC -> ofOpenFile("fsync", thread);
            case FTRUNCATE, FALLOCATE -> ofOpenFile("truncate", thread);
            case MSYNC -> ofPath(thread, "fsync", "mapping");
            case RENAME -> ofPath(thread, "rename", memory.text(second));
            case RENAMEAT, RENAMEAT2 -> ofPath(thread, "rename", memory.text(thread.arguments[3]));
            case UNLINK -> ofPath(thread, "unlink", memory.text(first));
            case UNLINKAT -> ofPath(thread, "unlink", memory.text(second));
            case OPEN ->
                    (second & O_CREAT) == 0 ? null : ofPath(thread, "create", memory.text(first));
            case OPENAT ->
                    (third & O_CREAT) == 0 ? null : ofPath(thread, "create", memory.text(second));
            default -> null;
        };
    }

    private static @Nullable Event ofWrite(LinuxThread thread, Supplier<List<Iovec>> buffers) {
        int fd = (int) thread.arguments[0];
        FileDescription description = thread.process.fds.get(fd);
        if (description == null) {
            return ofOpenFile("write", thread);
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

    private static @Nullable Event ofOpenFile(String verb, LinuxThread thread) {
        String path =
                Linux.readlink(
                        "/proc/" + thread.process.hostPid + "/fd/" + (int) thread.arguments[0]);
        return thread.process.program.paths.isAtRisk(path) ? ofPath(thread, verb, path) : null;
    }

    private static Event ofPath(LinuxThread thread, String verb, String path) {
        Program program = thread.process.program;
        String kind = verb + " " + Shapes.ofPath(path);
        String decoded = Shapes.ofTemporaryFile(path).map(shape -> verb + " " + shape).orElse("");
        return new Event(program.nanos(), program.name, kind, "", decoded, "", "", false, null);
    }
}
