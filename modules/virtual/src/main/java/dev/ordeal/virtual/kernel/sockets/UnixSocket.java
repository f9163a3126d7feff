package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Errno.EADDRINUSE;
import static dev.ordeal.virtual.kernel.abi.Errno.ECONNREFUSED;
import static dev.ordeal.virtual.kernel.abi.Errno.ECONNRESET;
import static dev.ordeal.virtual.kernel.abi.Errno.EEXIST;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EISCONN;
import static dev.ordeal.virtual.kernel.abi.Errno.EMSGSIZE;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOENT;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOTCONN;
import static dev.ordeal.virtual.kernel.abi.Errno.EOPNOTSUPP;
import static dev.ordeal.virtual.kernel.abi.Errno.EPIPE;
import static dev.ordeal.virtual.kernel.abi.Errno.EPROTOTYPE;
import static dev.ordeal.virtual.kernel.abi.Errno.EROFS;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.EPIPE_WITHOUT_SIGNAL;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Sockets.AF_UNIX;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_PEEK;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_DGRAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_SEQPACKET;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_STREAM;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.fd.Bytes;
import dev.ordeal.virtual.kernel.fd.FileDescription;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.RootFs;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A socket between processes of one machine, or of machines that share a volume (`AF_UNIX`): a stream, or packets.
final class UnixSocket extends Socket {
    private static final int ROOM = 208 << 10;

    /// The process that made it, or connected to it.
    private final LinuxProcess owner;

    private final Bytes arrived = new Bytes(ROOM);

    private record Packet(int size, String sender) {}

    /// The packets among the bytes that have arrived; empty for a stream.
    private final ArrayDeque<Packet> packets = new ArrayDeque<>();

    /// Those that found no room here.
    private final Set<UnixSocket> senders = new LinkedHashSet<>();

    /// What travels with the bytes that have arrived.
    private final ScmRights rights = new ScmRights();

    /// What travels with the next bytes that this end writes.
    private List<ScmRights.Content> attachedRights = List.of();

    /// Its name as the program wrote it, and as others find it.
    private String name = "";

    private String key = "";
    private boolean listens;
    private final ArrayDeque<UnixSocket> backlog = new ArrayDeque<>();
    private @Nullable UnixSocket peer;
    private boolean inputShut;
    private boolean outputShut;

    /// Whether the peer was closed with bytes unread, and no call has heard of it yet.
    private boolean isReset;

    UnixSocket(LinuxProcess owner, int type) {
        super(owner.program, AF_UNIX, type);
        this.owner = owner;
    }

    static UnixSocket[] pair(LinuxProcess owner, int type) {
        UnixSocket one = new UnixSocket(owner, type);
        UnixSocket other = new UnixSocket(owner, type);
        one.peer = other;
        other.peer = one;
        return new UnixSocket[] {one, other};
    }

    // Names

    @Override
    Result bind(LinuxThread thread, long at, int size) {
        String given = Sockaddr.local(thread.memory(), at, size);
        if (!name.isEmpty()) {
            return given.isEmpty() ? OK : EINVAL;
        }
        String wanted = given.isEmpty() ? freeName() : given;
        String absolute = place(thread, wanted, false);
        if (!absolute.startsWith("@")) {
            Result made = makeFile(absolute);
            if (made instanceof Errno) {
                return made == EEXIST ? EADDRINUSE : made;
            }
        } else if (MachineSockets.of(program.host).sockets.containsKey(absolute)) {
            return EADDRINUSE;
        }
        name = wanted;
        key = key(absolute);
        MachineSockets.unixSockets(program, key).put(key, this);
        return OK;
    }

    /// For a socket that leaves its name to the kernel.
    private String freeName() {
        MachineSockets machine = MachineSockets.of(program.host);
        String free;
        do {
            free = "@" + HexFormat.of().toHexDigits(machine.namesGiven++, 5);
        } while (machine.sockets.containsKey(free));
        return free;
    }

    @Override
    Result listen(int most) {
        if (type() == SOCK_DGRAM) {
            return EOPNOTSUPP;
        }
        if (name.isEmpty() || peer != null) {
            return EINVAL;
        }
        listens = true;
        return OK;
    }

    @Override
    boolean isListening() {
        return listens;
    }

    @Override
    boolean refusesAccept() {
        return !listens || (inputShut && backlog.isEmpty() && !nonblocking);
    }

    @Override
    @Nullable Socket accept() {
        return backlog.poll();
    }

    /// What a name means on the machine: a path without links, or an abstract name.
    private static String place(LinuxThread thread, String name, boolean follows) {
        return name.startsWith("@")
                ? name
                : Paths.resolved(
                        thread.process, Paths.absolute(thread.process, AT_FDCWD, name), follows);
    }

    /// The same for all names of a socket, on all machines that have it; empty if there is none at a path.
    private String key(String place) {
        if (!place.startsWith("/")) {
            return place;
        }
        Path file = Path.of(program.paths.real(place));
        return HostFiles.kind(file) == HostFiles.Kind.OTHER
                ? program.inodes.of(file).toString()
                : "";
    }

    /// The supervisor makes the file, and is not kept from the real file system as the program is.
    private Result makeFile(String path) {
        if (path.isEmpty()) {
            return ENOENT;
        }
        Path file = program.paths.onDisk(path);
        if (file == null) {
            program.logRefusedWrite(path);
            return EROFS;
        }
        program.disk.beforeBind(file);
        return Result.ofRaw(Linux.makeSocket(file.toString()));
    }

    @Override
    Result connect(LinuxThread thread, long at, int size) {
        String wanted = place(thread, Sockaddr.local(thread.memory(), at, size), true);
        UnixSocket there = MachineSockets.unixSockets(program, wanted).get(key(wanted));
        if (there == null) {
            return wanted.startsWith("@")
                            || (!wanted.isEmpty() && Linux.exists(program.paths.real(wanted)))
                    ? ECONNREFUSED
                    : ENOENT;
        }
        if (there.type() != type()) {
            return wanted.startsWith("@") ? ECONNREFUSED : EPROTOTYPE;
        }
        if (type() == SOCK_DGRAM) {
            peer = there;
            return OK;
        }
        if (peer != null) {
            return EISCONN;
        }
        if (!there.listens || there.inputShut) {
            return ECONNREFUSED;
        }
        UnixSocket accepted = new UnixSocket(there.owner, type());
        accepted.name = there.name;
        accepted.peer = this;
        peer = accepted;
        there.backlog.add(accepted);
        there.wakeWaiters();
        return OK;
    }

    @Override
    byte[] localName() {
        return Sockaddr.of(name);
    }

    @Override
    byte @Nullable [] remoteName() {
        return peer == null ? null : Sockaddr.of(peer.name);
    }

    @Override
    byte[] value(SocketOption option) {
        if (option != SocketOption.SO_PEERCRED || peer == null) {
            return super.value(option);
        }
        LinuxProcess by = peer.owner;
        if (by.credentials != null) {
            RootFs.Owner ids = by.credentials.owner();
            // A process of another container has no number in this one.
            return SocketOptions.ints(
                    by.program.host.equals(program.host) ? by.pid : 0, ids.uid(), ids.gid());
        }
        String status = Linux.text("/proc/" + by.hostPid + "/status");
        return SocketOptions.ints(by.pid, user(status, "Uid:"), user(status, "Gid:"));
    }

    private static int user(String status, String which) {
        int line = status.indexOf(which);
        return line < 0
                ? 0
                : Integer.parseInt(status.substring(line + 4).strip().split("\\s", 2)[0]);
    }

    // Data

    @Override
    public int ready() {
        int ready = readyByEnds(inputShut, outputShut) | (isReset ? POLLERR : 0);
        if (listens) {
            return ready | (backlog.isEmpty() ? 0 : POLLIN);
        }
        ready |= arrived.size() > 0 || !packets.isEmpty() ? POLLIN : 0;
        if (peer == null) {
            return ready | POLLOUT | (type() == SOCK_STREAM ? POLLHUP : 0);
        }
        return ready | (peer.arrived.room() > 0 || peer.isClosed() ? POLLOUT : 0);
    }

    @Override
    Result takeError() {
        Result error = isReset ? ECONNRESET : OK;
        isReset = false;
        return error;
    }

    @Override
    public int available() {
        if (type() == SOCK_STREAM) {
            return arrived.size();
        }
        return packets.isEmpty() ? 0 : packets.element().size;
    }

    @Override
    Result receive(Memory memory, List<Iovec> to, int flags, Envelope envelope) {
        if (peer == null && type() != SOCK_DGRAM) {
            return type() == SOCK_STREAM ? EINVAL : ENOTCONN;
        }
        if (isReset && (type() == SOCK_SEQPACKET || arrived.size() == 0)) {
            return takeError();
        }
        int room = Memory.size(to);
        int size;
        String sender;
        if (type() == SOCK_STREAM) {
            if (arrived.size() == 0) {
                return inputShut || room == 0 ? OK : BLOCKED;
            }
            size = rights.readable(room);
            sender = peer == null ? "" : peer.name;
        } else {
            Packet packet = packets.peek();
            if (packet == null) {
                return type() == SOCK_SEQPACKET && inputShut ? OK : noPacket(inputShut, flags);
            }
            size = packet.size;
            sender = packet.sender;
            envelope.packetSize = size;
        }
        if (!sender.isEmpty()) {
            envelope.sender = Sockaddr.of(sender);
        }
        byte[] bytes = (flags & MSG_PEEK) == 0 ? take(size) : arrived.peek(size);
        memory.scatter(to, bytes);
        return Result.of(Math.min(bytes.length, room));
    }

    private byte[] take(int most) {
        byte[] bytes = arrived.take(most);
        packets.poll();
        rights.take(bytes.length);
        if (peer != null) {
            senders.add(peer);
        }
        wakeSenders();
        return bytes;
    }

    private void wakeSenders() {
        senders.forEach(FileDescription::wakeWaiters);
        senders.clear();
    }

    /// Lets descriptors travel with the next bytes that are written.
    void attachRights(List<ScmRights.Content> contents) {
        attachedRights.forEach(ScmRights.Content::drop);
        attachedRights = contents;
    }

    /// The descriptors that came with the bytes that were read last.
    List<ScmRights.Content> takeRights() {
        return rights.arrived();
    }

    @Override
    public int room() {
        return peer == null ? 0 : peer.arrived.room();
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        return writeBytes(memory.gather(from));
    }

    @Override
    public Result writeBytes(byte[] bytes) {
        UnixSocket to = peer;
        if (to == null) {
            return ENOTCONN;
        }
        if (type() == SOCK_DGRAM && to.isClosed()) {
            return ECONNREFUSED;
        }
        if (outputShut || to.inputShut) {
            return type() == SOCK_STREAM ? EPIPE : EPIPE_WITHOUT_SIGNAL;
        }
        boolean whole = type() != SOCK_STREAM;
        if (whole && bytes.length > ROOM) {
            return EMSGSIZE;
        }
        if (to.arrived.room() == 0 || (whole && to.arrived.room() < bytes.length)) {
            to.senders.add(this);
            return BLOCKED;
        }
        byte[] part =
                bytes.length <= to.arrived.room() ? bytes : Arrays.copyOf(bytes, to.arrived.room());
        to.arrived.add(part);
        to.rights.add(part.length, attachedRights);
        attachedRights = List.of();
        if (whole) {
            to.packets.add(new Packet(part.length, name));
        }
        to.wakeWaiters();
        return Result.of(part.length);
    }

    /// Sends a packet to a name.
    Result send(LinuxThread thread, byte[] bytes, long at, int size) {
        UnixSocket before = peer;
        Result found = connect(thread, at, size);
        Result sent = found instanceof Errno ? found : writeBytes(bytes);
        peer = before;
        return sent;
    }

    @Override
    Result shutdown(boolean input, boolean output) {
        inputShut |= input;
        outputShut |= output;
        wakeWaiters();
        tellPeer(input, output);
        wakeSenders();
        return OK;
    }

    /// The other end of a connection has the opposite directions ended.
    private void tellPeer(boolean input, boolean output) {
        if (peer != null && type() != SOCK_DGRAM) {
            peer.inputShut |= output;
            peer.outputShut |= input;
            peer.wakeWaiters();
        }
    }

    @Override
    public void close() {
        MachineSockets.unixSockets(program, key).remove(key, this);
        if (peer != null && type() != SOCK_DGRAM) {
            peer.isReset = arrived.size() > 0 || !packets.isEmpty();
        }
        for (UnixSocket each : backlog) {
            each.release();
            Objects.requireNonNull(each.peer).isReset = true;
        }
        rights.dropAll();
        attachRights(List.of());
        tellPeer(true, true);
        wakeSenders();
    }
}
