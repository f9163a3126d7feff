package dev.ordeal.virtual.kernel.sockets;

import static dev.ordeal.virtual.kernel.abi.Errno.EAFNOSUPPORT;
import static dev.ordeal.virtual.kernel.abi.Errno.EALREADY;
import static dev.ordeal.virtual.kernel.abi.Errno.ECONNRESET;
import static dev.ordeal.virtual.kernel.abi.Errno.EINPROGRESS;
import static dev.ordeal.virtual.kernel.abi.Errno.EINVAL;
import static dev.ordeal.virtual.kernel.abi.Errno.EISCONN;
import static dev.ordeal.virtual.kernel.abi.Errno.ENETUNREACH;
import static dev.ordeal.virtual.kernel.abi.Errno.ENOTCONN;
import static dev.ordeal.virtual.kernel.abi.Errno.EPIPE;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLERR;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLHUP;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLIN;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLOUT;
import static dev.ordeal.virtual.kernel.abi.Poll.POLLRDHUP;
import static dev.ordeal.virtual.kernel.abi.Result.Directive.BLOCKED;
import static dev.ordeal.virtual.kernel.abi.Result.OK;
import static dev.ordeal.virtual.kernel.abi.Sockets.MSG_PEEK;
import static dev.ordeal.virtual.kernel.abi.Sockets.SOCK_STREAM;
import static dev.ordeal.virtual.kernel.abi.Sockets.TCP_CLOSE;
import static dev.ordeal.virtual.kernel.abi.Sockets.TCP_CLOSE_WAIT;
import static dev.ordeal.virtual.kernel.abi.Sockets.TCP_ESTABLISHED;
import static dev.ordeal.virtual.kernel.abi.Sockets.TCP_FIN_WAIT2;
import static dev.ordeal.virtual.kernel.abi.Sockets.TCP_LISTEN;
import static dev.ordeal.virtual.kernel.abi.Sockets.TCP_SYN_SENT;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.Result;
import dev.ordeal.virtual.kernel.abi.Structs.TcpInfo;
import dev.ordeal.virtual.kernel.fd.Batchable;
import dev.ordeal.virtual.kernel.host.Memory;
import dev.ordeal.virtual.kernel.host.Memory.Iovec;
import dev.ordeal.virtual.kernel.process.LinuxThread;
import dev.ordeal.virtual.kernel.process.Program;
import dev.ordeal.virtual.world.Binding;
import dev.ordeal.virtual.world.CodedException;
import dev.ordeal.virtual.world.Endpoint;
import dev.ordeal.virtual.world.Listener;
import dev.ordeal.virtual.world.Network;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A TCP socket, on the simulated network.
final class TcpSocket extends Socket implements Batchable {
    private static final int MOST_AT_ONCE = 256 << 10;

    private @Nullable InetSocketAddress bound;

    private @Nullable Listener listener;
    private @Nullable Endpoint connection;

    /// Whether a call or a poll has heard how connecting ended.
    private boolean toldOfAnswer;

    /// Whether the last attempt to connect failed. The socket then looks as if its connection had ended, and can connect again.
    private boolean failed;

    /// Whether a call has heard why the connection broke. For later ones it has merely ended.
    private boolean toldOfBreak;

    /// Whether reading waits no more. What arrives can still be read.
    private boolean inputShut;

    TcpSocket(Program program, int family) {
        super(program, family, SOCK_STREAM);
    }

    private TcpSocket(TcpSocket listening, Endpoint connection) {
        this(listening.program, listening.family());
        options.inherit(listening.options);
        bound = connection.local;
        attach(connection);
        toldOfAnswer = true;
    }

    private Network net() {
        return program.network();
    }

    private void attach(Endpoint to) {
        connection = to;
        to.waiters.add(this::wakeWaiters);
        apply(SocketOption.SO_KEEPALIVE);
    }

    @Override
    void apply(SocketOption option) {
        if (connection != null) {
            connection.setTimeouts(options.unansweredNanos(), options.silenceNanos());
            connection.setKeepAlive(
                    options.secondsAsNanos(SocketOption.TCP_KEEPIDLE),
                    options.secondsAsNanos(SocketOption.TCP_KEEPINTVL));
            connection.setBuffers(
                    options.numberOr(
                            SocketOption.SO_SNDBUF, Endpoint.WINDOW - Endpoint.RECEIVE_BUFFER),
                    options.numberOr(SocketOption.SO_RCVBUF, Endpoint.RECEIVE_BUFFER));
        }
    }

    // Listening

    @Override
    Result bind(LinuxThread thread, long name, int size) {
        if (Sockaddr.family(thread.memory(), name) != family()) {
            return EAFNOSUPPORT;
        }
        InetSocketAddress at = Sockaddr.internet(thread.memory(), name);
        if (hasPort() || !speaks(anywhere(), at)) {
            return EINVAL;
        }
        MachineSockets machine = MachineSockets.of(program.host);
        Predicate<Binding> isHeld =
                wanted ->
                        machine.boundSockets.stream().anyMatch(each -> each.keepsOut(this, wanted))
                                || program.host.timeWait.holds(
                                        wanted, options.isOn(SocketOption.SO_REUSEADDR));
        try {
            bound = net().free(program, binding(at), isHeld).at();
            machine.boundSockets.add(this);
            return OK;
        } catch (CodedException e) {
            return Errno.of(e.code);
        }
    }

    /// Whether it holds a port that another socket wants, also if it does not listen.
    private boolean keepsOut(TcpSocket other, Binding wanted) {
        return bound != null
                && !program.isDead()
                && binding(bound).overlaps(wanted)
                && !bothHave(other, SocketOption.SO_REUSEADDR)
                && !bothHave(other, SocketOption.SO_REUSEPORT);
    }

    private boolean bothHave(TcpSocket other, SocketOption option) {
        return options.isOn(option) && other.options.isOn(option);
    }

    private Binding binding(InetSocketAddress at) {
        return new Binding(at, options.isOn(SocketOption.SO_REUSEPORT), isOnlyIpv6());
    }

    @Override
    boolean hasPort() {
        return bound != null || connection != null;
    }

    @Override
    Result listen(int backlog) {
        if (connection != null) {
            return EINVAL;
        }
        if (listener != null) {
            return OK;
        }
        try {
            listener = net().listen(program, binding(bound == null ? anywhere() : bound), backlog);
            bound = listener.local;
            listener.waiters.add(this::wakeWaiters);
            return OK;
        } catch (CodedException e) {
            return Errno.of(e.code);
        }
    }

    @Override
    boolean isListening() {
        return listener != null;
    }

    @Override
    @Nullable Socket accept() {
        Endpoint accepted = listener == null ? null : listener.accept();
        return accepted == null ? null : new TcpSocket(this, accepted);
    }

    // Connecting

    @Override
    Result connect(LinuxThread thread, long name, int size) {
        boolean begins = connection == null;
        if (listener != null) {
            return EISCONN;
        }
        if (begins && thread.hasWaited()) {
            return ECONNRESET; // Another thread has ended the attempt.
        }
        if (begins) {
            if (Sockaddr.family(thread.memory(), name) != family()) {
                return EAFNOSUPPORT;
            }
            InetSocketAddress to = Sockaddr.internet(thread.memory(), name);
            if (!speaks(bound == null ? anywhere() : bound, to)) {
                return ENETUNREACH;
            }
            toldOfAnswer = false;
            failed = false;
            try {
                attach(net().connect(program, bound, to));
            } catch (CodedException e) {
                return Errno.of(e.code);
            }
        } else if (toldOfAnswer && !thread.hasWaited()) {
            return EISCONN;
        }
        if (connection != null && connection.isAnswered()) {
            return takeRefusal();
        }
        if (nonblocking) {
            return begins ? EINPROGRESS : EALREADY;
        }
        if (thread.hasTimedOut()) {
            return EINPROGRESS;
        }
        if (writeTimeoutNanos() > 0) {
            thread.setDeadline(program.nanos() + writeTimeoutNanos());
        }
        addWaiter(thread.waker);
        return BLOCKED;
    }

    @Override
    Result takeError() {
        if (connection == null || !connection.isBroken() || toldOfBreak) {
            return takeRefusal();
        }
        toldOfBreak = true;
        Errno error = Errno.of(connection.error());
        boolean followsEnd = error == ECONNRESET && connection.hasEnded();
        return followsEnd ? EPIPE : error;
    }

    private Result takeRefusal() {
        if (connection == null || !connection.isAnswered() || toldOfAnswer) {
            return OK;
        }
        toldOfAnswer = true;
        if (!connection.isRefused()) {
            return OK;
        }
        Errno refusal = Errno.of(connection.error());
        connection = null;
        failed = true;
        return refusal;
    }

    @Override
    byte[] localName() {
        return Sockaddr.of(family(), connection == null ? bound : connection.local);
    }

    @Override
    byte @Nullable [] remoteName() {
        return connection == null || !connection.isAnswered()
                ? null
                : Sockaddr.of(family(), connection.remote);
    }

    @Override
    boolean isConnected() {
        return connection != null && isOpen() && !connection.isBroken();
    }

    // The connection

    @Override
    public int ready() {
        if (listener != null) {
            return listener.canAccept() ? POLLIN : 0;
        }
        if (connection == null) {
            return POLLOUT | POLLHUP | (failed ? POLLIN | POLLRDHUP : 0);
        }
        if (!connection.isAnswered()) {
            return 0;
        }
        if (connection.isRefused()) {
            return POLLIN | POLLOUT | POLLERR | POLLHUP | POLLRDHUP;
        }
        boolean isWritable =
                connection.hasPlentyOfRoom() || connection.isOutputShut() || connection.isBroken();
        int ready = (connection.canRead() ? POLLIN : 0) | (isWritable ? POLLOUT : 0);
        if (connection.isBroken()) {
            return ready | (toldOfBreak ? 0 : POLLERR) | POLLHUP | POLLRDHUP;
        }
        return ready | readyByEnds(inputShut || connection.hasEnded(), connection.isOutputShut());
    }

    @Override
    public int available() {
        return connection == null ? 0 : connection.available();
    }

    @Override
    public int room() {
        return connection == null ? 0 : connection.room();
    }

    @Override
    public int unsent() {
        return connection == null ? 0 : connection.unsent();
    }

    private boolean isOpen() {
        return connection != null && connection.isAnswered() && !connection.isRefused();
    }

    @Override
    Result receive(Memory memory, List<Iovec> to, int flags, Envelope envelope) {
        if (connection == null) {
            return failed ? OK : ENOTCONN;
        }
        if (connection.isRefused()) {
            return takeRefusal();
        }
        if (!connection.isAnswered()) {
            return BLOCKED;
        }
        int size = Math.min(Memory.size(to), connection.available());
        if (size == 0) {
            if (Memory.size(to) > 0 && connection.isBroken()) {
                return connection.hasEnded() ? OK : takeError();
            }
            return Memory.size(to) == 0 || inputShut || connection.canRead() ? OK : BLOCKED;
        }
        if ((flags & MSG_PEEK) != 0) {
            memory.scatter(to, connection.peek(size));
            return Result.of(size);
        }
        ByteBuffer bytes = ByteBuffer.allocate(size);
        try {
            int count = connection.read(bytes);
            memory.scatter(to, bytes.array());
            return Result.of(count);
        } catch (IOException e) {
            return Errno.of(connection.error());
        }
    }

    @Override
    public boolean isPlain() {
        return nonblocking && !inputShut && connection != null && connection.isEstablished();
    }

    @Override
    public byte[] unread() {
        return connection == null ? new byte[0] : connection.peek(connection.available());
    }

    @Override
    public Result skip(int size) {
        Endpoint plain = Objects.requireNonNull(connection);
        try {
            return Result.of(plain.read(ByteBuffer.allocate(size)));
        } catch (IOException e) {
            return Errno.of(plain.error());
        }
    }

    @Override
    public Result write(Memory memory, List<Iovec> from) {
        if (connection != null && isOpen() && !connection.canWrite()) {
            return BLOCKED;
        }
        int size = Memory.size(from);
        if (size <= MOST_AT_ONCE) {
            return writeBytes(memory.gather(from));
        }
        Iovec first = from.getFirst();
        return writeBytes(memory.bytes(first.address(), Math.min(first.size(), MOST_AT_ONCE)));
    }

    @Override
    public Result writeBytes(byte[] bytes) {
        if (connection == null) {
            return EPIPE;
        }
        if (!connection.isAnswered()) {
            return BLOCKED;
        }
        if (connection.isRefused()) {
            return takeRefusal();
        }
        if (connection.isBroken() && !toldOfBreak) {
            return takeError();
        }
        try {
            int written = connection.write(ByteBuffer.wrap(bytes));
            return written == 0 && bytes.length > 0 ? BLOCKED : Result.of(written);
        } catch (IOException shutOrBroken) {
            return EPIPE;
        }
    }

    @Override
    Result shutdown(boolean input, boolean output) {
        if (listener != null) {
            if (input) {
                net().unlisten(listener);
                listener = null;
            }
            return OK;
        }
        if (connection == null || connection.isRefused() || connection.isBroken()) {
            return ENOTCONN;
        }
        if (!connection.isAnswered()) {
            connection.close(true);
            connection = null;
            failed = true;
            return OK;
        }
        if (input) {
            inputShut = true;
            wakeWaiters();
        }
        if (output) {
            connection.shutOutput();
        }
        return OK;
    }

    @Override
    byte[] value(SocketOption option) {
        return option == SocketOption.TCP_INFO ? info() : super.value(option);
    }

    /// `struct tcp_info`: the state, and the figures of a quiet network. A socket that listens tells of its backlog instead.
    private byte[] info() {
        ByteBuffer info = ByteBuffer.allocate(232).order(ByteOrder.LITTLE_ENDIAN);
        info.put(TcpInfo.TCPI_STATE, (byte) state());
        if (listener != null) {
            info.putInt(TcpInfo.TCPI_UNACKED, listener.waiting())
                    .putInt(TcpInfo.TCPI_SACKED, listener.most());
        } else if (isOpen()) {
            int segment = SocketOption.TCP_MAXSEG.usual;
            info.putInt(TcpInfo.TCPI_RTO, 200_000);
            info.putInt(TcpInfo.TCPI_SND_MSS, segment)
                    .putInt(TcpInfo.TCPI_RCV_MSS, segment)
                    .putInt(TcpInfo.TCPI_ADVMSS, segment);
            info.putInt(TcpInfo.TCPI_PMTU, SocketOption.IP_MTU.usual);
            info.putInt(TcpInfo.TCPI_RTT, 600).putInt(TcpInfo.TCPI_RTTVAR, 300);
            info.putInt(TcpInfo.TCPI_SND_CWND, 10);
        }
        return info.array();
    }

    private int state() {
        if (listener != null) {
            return TCP_LISTEN;
        }
        if (connection != null && !connection.isAnswered()) {
            return TCP_SYN_SENT;
        }
        if (connection == null || connection.isRefused() || connection.isBroken()) {
            return TCP_CLOSE;
        }
        if (connection.hasEnded()) {
            return connection.isOutputShut() ? TCP_CLOSE : TCP_CLOSE_WAIT;
        }
        return connection.isOutputShut() ? TCP_FIN_WAIT2 : TCP_ESTABLISHED;
    }

    @Override
    public void close() {
        MachineSockets.of(program.host).boundSockets.remove(this);
        if (listener != null) {
            net().unlisten(listener);
        }
        if (connection != null) {
            connection.close(options.abortsAtClose());
            if (bound != null) {
                program.host.timeWait.add(
                        connection,
                        binding(connection.local),
                        options.isOn(SocketOption.SO_REUSEADDR));
            }
        }
    }

    @Override
    public @Nullable Endpoint endpoint() {
        return connection;
    }
}
