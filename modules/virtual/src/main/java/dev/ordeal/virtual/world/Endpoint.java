package dev.ordeal.virtual.world;

import dev.ordeal.virtual.protocol.Access;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One end of a TCP connection, as its kernel sees it. Nothing here waits: the [#waiters] hear of each change.
public final class Endpoint {
    /// What may be underway or unread in one direction: the buffers of both kernels.
    public static final int WINDOW = 2 << 20;

    /// The part of that at the receiver, unless its program chooses.
    public static final int RECEIVE_BUFFER = 128 << 10;

    final Node node;
    public final InetSocketAddress local;
    public final InetSocketAddress remote;
    public final Waiters waiters = new Waiters();
    final Link.Lane out;
    private final TcpFaults faults;

    /// All connections of the network that live.
    private final Set<Endpoint> live;

    private final Traffic traffic;

    /// What it wrote last; null if that is not recorded.
    private @Nullable Message written;

    /// Shared with the peer; null if the connection is not decoded.
    private @Nullable Conversation conversation;

    private boolean isClient;
    private @Nullable Endpoint peer;

    /// Told after bytes have arrived.
    private final Consumer<Endpoint> arrival;

    // Connecting
    private boolean answered;
    private @Nullable ErrorCode refusal;

    // Reading
    private final ArrayDeque<ByteBuffer> arrived = new ArrayDeque<>();
    private int unread;
    private int unconfirmed;
    private boolean ended;
    private boolean inputShut;

    // Writing
    private int underway;
    private boolean outputShut;
    private boolean muted;
    private boolean sentFirstFin;
    private int sendBuffer = WINDOW - RECEIVE_BUFFER;
    private int receiveBuffer = RECEIVE_BUFFER;

    /// After how long a silence it gives up; 0: never.
    long silenceNanos;

    long keepIdleNanos;
    long keepIntervalNanos;

    /// When it last sent or received data.
    long lastActiveNanos;

    /// Whether the other side no longer knows the connection, and answers each segment with a reset.
    boolean isHalfOpen;

    private boolean closed;
    private @Nullable ErrorCode broken;

    Endpoint(
            Node node,
            InetSocketAddress local,
            InetSocketAddress remote,
            Link out,
            Set<Endpoint> live,
            Traffic traffic,
            TcpFaults faults,
            Consumer<Endpoint> arrival) {
        this.node = node;
        this.local = local;
        this.remote = remote;
        this.out = out.new Lane(node, () -> breakWith(ErrorCode.ETIMEDOUT), this::reset);
        this.live = live;
        this.traffic = traffic;
        this.arrival = arrival;
        this.faults = faults;
        lastActiveNanos = faults.nanos();
    }

    Endpoint peer() {
        return Objects.requireNonNull(peer);
    }

    private void send(Runnable arrives) {
        send(arrives, null);
    }

    private void send(Runnable arrives, @Nullable Delay delay) {
        if (!muted) {
            out.carry(peer().node, () -> arrive(arrives), delay);
        }
    }

    private void arrive(Runnable arrives) {
        if (!isHalfOpen) {
            arrives.run();
        } else if (out.isCut()) {
            send(arrives); // The power failed while it was under way, so it is retransmitted.
        } else {
            peer().out.carry(node, () -> breakWith(ErrorCode.ECONNRESET));
        }
    }

    void sendKeepAlive() {
        send(() -> {});
    }

    // Connecting

    static void connect(Endpoint client, Endpoint server) {
        client.peer = server;
        server.peer = client;
        client.isClient = true;
        client.conversation = client.traffic.follow(client, server);
        server.conversation = client.conversation;
        server.answered = true;
        client.live.add(client);
        server.live.add(server);
    }

    void answer(@Nullable ErrorCode refused) {
        answered = true;
        refusal = refused;
        waiters.wake();
    }

    /// Whether the attempt to connect has ended, so that [#check] says how.
    public boolean isAnswered() {
        return answered;
    }

    /// Throws if the attempt to connect failed.
    public void check() throws IOException {
        if (refusal != null) {
            throw refusal == ErrorCode.EHOSTUNREACH
                    ? new NoRouteToHostException(refusal.message)
                    : new ConnectException(refusal.message);
        }
    }

    /// Whether the attempt to connect failed.
    public boolean isRefused() {
        return refusal != null;
    }

    /// Whether it is connected, and neither direction has ended.
    public boolean isEstablished() {
        boolean isOver = ended || inputShut || outputShut || closed || broken != null;
        return answered && refusal == null && !isOver;
    }

    /// Whether the peer has said that it writes no more.
    public boolean hasEnded() {
        return ended;
    }

    /// Whether the connection was reset or timed out.
    public boolean isBroken() {
        return broken != null;
    }

    /// Why it is [refused][#isRefused] or [broken][#isBroken].
    public ErrorCode error() {
        return Objects.requireNonNull(refusal == null ? broken : refusal);
    }

    public boolean isOutputShut() {
        return outputShut;
    }

    // Reading

    /// The first bytes that have arrived, which stay there.
    public byte[] peek(int most) {
        ByteBuffer bytes = ByteBuffer.allocate(Math.min(most, unread));
        for (ByteBuffer each : arrived) {
            int size = Math.min(each.remaining(), bytes.remaining());
            bytes.put(each.slice(each.position(), size));
        }
        return bytes.array();
    }

    /// Whether a read does something: it gives bytes or the end, or throws.
    public boolean canRead() {
        return unread > 0 || ended || inputShut || broken != null || closed;
    }

    /// The number of bytes that have arrived.
    public int available() {
        return unread;
    }

    /// Takes what has arrived, without waiting.
    ///
    /// @return the number of bytes, 0 if nothing has arrived, or -1 at the end
    public int read(ByteBuffer to) throws SocketException {
        if (closed) {
            throw new SocketException("Socket closed");
        }
        if (inputShut) {
            return -1;
        }
        int before = to.remaining();
        while (to.hasRemaining() && unread > 0) {
            ByteBuffer first = arrived.element();
            int size = Math.min(first.remaining(), to.remaining());
            to.put(to.position(), first, first.position(), size);
            to.position(to.position() + size);
            first.position(first.position() + size);
            unread -= size;
            if (!first.hasRemaining()) {
                arrived.remove();
            }
        }
        int count = before - to.remaining();
        if (count > 0) {
            if (conversation != null) {
                conversation.read(isClient, count);
            }
            confirm(count);
        } else if (broken != null) {
            throw new SocketException(broken.message);
        } else if (ended && before > 0) {
            return -1;
        }
        return count;
    }

    /// Tells the peer that there is room again. While the link back is cut the peer does not hear of it.
    private void confirm(int count) {
        if (isHalfOpen) {
            return;
        }
        if (!out.isCut()) {
            peer().confirmed(count);
        } else {
            unconfirmed += count;
            if (unconfirmed == count) {
                send(() -> {
                    peer().confirmed(unconfirmed);
                    unconfirmed = 0;
                });
            }
        }
    }

    private void confirmed(int count) {
        boolean wasFull = room() == 0;
        boolean wasTight = !hasPlentyOfRoom();
        underway -= count;
        if (wasFull || (wasTight && hasPlentyOfRoom())) {
            waiters.wake();
        }
    }

    private void deliver(ByteBuffer bytes, @Nullable Message message) {
        traffic.arrives(message, !closed);
        if (closed) {
            // Nobody will read it, and the sender is told so.
            sentFirstFin = false;
            send(() -> peer().breakWith(ErrorCode.ECONNRESET));
        } else {
            lastActiveNanos = faults.nanos();
            arrived.add(bytes);
            unread += bytes.remaining();
            waiters.wake();
            arrival.accept(this);
        }
    }

    private void deliverFin() {
        if (!closed) {
            ended = true;
            waiters.wake();
        }
    }

    public void shutInput() {
        inputShut = true;
        waiters.wake();
    }

    // Writing

    /// Whether a write does something: it takes bytes, or throws.
    public boolean canWrite() {
        return room() > 0 || closed || outputShut || broken != null;
    }

    /// How many bytes can be written without waiting.
    public int room() {
        return Math.max(0, Math.min(sendBuffer + peersBuffer(), windowLimit()) - underway);
    }

    private int windowLimit() {
        return peer == null ? Integer.MAX_VALUE : faults.windowLimit(this);
    }

    private int peersBuffer() {
        return peer == null ? RECEIVE_BUFFER : peer.receiveBuffer;
    }

    /// Whether a third of the send buffer is free: only then does Linux's `poll` ask for more.
    public boolean hasPlentyOfRoom() {
        return room() >= Math.min(sendBuffer, windowLimit()) / 3;
    }

    /// The bytes that the peer's kernel has not taken yet (`SIOCOUTQ`).
    public int unsent() {
        return peer == null ? 0 : underway - Math.min(peer.unread, peer.receiveBuffer);
    }

    /// As `SO_SNDBUF` and `SO_RCVBUF`.
    public void setBuffers(int send, int receive) {
        if (send != sendBuffer || receive != receiveBuffer) {
            sendBuffer = send;
            receiveBuffer = receive;
            waiters.wake();
            if (peer != null) {
                peer.waiters.wake();
            }
        }
    }

    /// Sends what there is room for, without waiting: the number of bytes.
    public int write(ByteBuffer from) throws SocketException {
        if (closed) {
            throw new SocketException("Socket closed");
        }
        if (outputShut || broken != null) {
            throw new SocketException(ErrorCode.EPIPE.message);
        }
        int size = Math.min(from.remaining(), room());
        if (size > 0) {
            byte[] bytes = new byte[size];
            from.get(bytes);
            if (conversation != null) {
                conversation.wrote(isClient, bytes);
            }
            underway += size;
            lastActiveNanos = faults.nanos();
            faults.transmit(this, bytes, note(bytes), /* isShort= */ from.hasRemaining());
        }
        return Math.max(0, size);
    }

    /// @param message the one that this segment completes
    /// @param delay null: it is not late
    void sendSegment(ByteBuffer bytes, @Nullable Message message, @Nullable Delay delay) {
        send(() -> peer().deliver(bytes, message), delay);
    }

    /// Ends the connection behind what was sent. Only a server may get a FIN, as from a client that has died: a client could take it for the
    /// end of a complete response.
    void breakOff(boolean prefersFin) {
        Endpoint receiver = peer();
        send(() -> {
            breakWith(ErrorCode.ECONNRESET);
            if (prefersFin && isClient) {
                receiver.deliverFin();
            } else {
                receiver.breakWith(ErrorCode.ECONNRESET);
            }
        });
        mute();
        receiver.isHalfOpen = true;
    }

    /// The message to which these bytes belong; null if it is not recorded.
    private @Nullable Message note(byte[] bytes) {
        if (written == null || !written.goesOnWith(bytes)) {
            written = traffic.begin(node.host, local.getPort(), peer().node.host, remote.getPort());
        }
        if (written != null) {
            written.add(bytes);
            if (out.delays()) {
                written.trouble = Message.Trouble.HELD;
            }
        }
        return written;
    }

    public void shutOutput() {
        if (!outputShut) {
            outputShut = true;
            if (conversation != null && !isClient) {
                conversation.serverClosed();
            }
            if (broken == null && !closed) {
                sentFirstFin = !ended;
                send(peer()::deliverFin);
            }
            waiters.wake();
        }
    }

    // The end

    /// Sets when it gives up on a peer behind a cut link.
    ///
    /// @param unansweredNanos how long what it has sent may wait (`TCP_USER_TIMEOUT`); 0: as long as usual
    /// @param silenceNanos how long it may hear nothing while it sends nothing (`SO_KEEPALIVE`); 0: for ever
    public void setTimeouts(long unansweredNanos, long silenceNanos) {
        out.patienceNanos = unansweredNanos;
        this.silenceNanos = silenceNanos;
    }

    /// As `TCP_KEEPIDLE` and `TCP_KEEPINTVL`. They apply if it has a [limit for silence][#setTimeouts].
    public void setKeepAlive(long idleNanos, long intervalNanos) {
        keepIdleNanos = idleNanos;
        keepIntervalNanos = intervalNanos;
    }

    /// A link has been cut, perhaps the one by which the peer answers probes.
    void onCut(Link cut) {
        if (silenceNanos > 0 && peer().out.isOf(cut)) {
            cut.afterCutOf(
                    silenceNanos,
                    node,
                    () -> {
                        if (!out.holdsSomething()) {
                            breakWith(ErrorCode.ETIMEDOUT);
                        }
                    });
        }
    }

    /// Closes it. A kernel resets a connection whose owner leaves bytes unread.
    ///
    /// @param abort as `SO_LINGER` with 0
    public void close(boolean abort) {
        if (closed) {
            return;
        }
        if (peer != null && broken == null) {
            if (abort || unread > 0) {
                sentFirstFin = false;
                out.forget();
                send(() -> peer().breakWith(ErrorCode.ECONNRESET));
            } else {
                shutOutput();
            }
        }
        closed = true;
        arrived.clear();
        unread = 0;
        live.remove(this);
        waiters.wake();
    }

    /// Whether it goes through `TIME_WAIT`: it has sent the first FIN, and no reset has followed.
    public boolean endsInTimeWait() {
        return sentFirstFin && broken == null && !peer().isBroken();
    }

    public boolean isClosed() {
        return closed;
    }

    void withhold(boolean on) {
        out.withhold(on);
    }

    public boolean isLocal() {
        return peer != null && peer.node.host == node.host;
    }

    public boolean isClient() {
        return isClient;
    }

    public String peerMachine() {
        return peer == null ? "" : peer.node.name;
    }

    /// The [decoded name][Event#decoded] of a write that is about to happen.
    ///
    /// @param head the first bytes of the write
    public String nameWrite(byte[] head, Supplier<byte[]> bytes) {
        if (isClient && !leadsToWatched() && isTlsApplicationData(head)) {
            return Event.ENCRYPTED_CALL;
        }
        if (conversation == null || !conversation.isDecoded()) {
            return "";
        }
        return isClient ? conversation.nameCall(bytes.get()) : conversation.nameReply();
    }

    /// The [access][Event#access] of the write that was [named][#nameWrite] last.
    public @Nullable Access accessOfWrite(byte[] head, int size) {
        if (conversation == null || !conversation.isDecoded()) {
            return isTlsControl(head, size) ? Access.NONE : Access.UNKNOWN;
        }
        return isClient ? conversation.accessOfCall() : null;
    }

    /// Whether its bytes so far belong to a protocol that is decoded.
    public boolean hasKnownProtocol() {
        return conversation != null && conversation.followsProtocol();
    }

    /// A record begins with its content type and the major version (RFC 8446, 5.1).
    private static boolean isTlsApplicationData(byte[] bytes) {
        return bytes.length > 1 && bytes[0] == 23 && bytes[1] == 3;
    }

    /// An alert, a handshake, or ChangeCipherSpec with the Finished of TLS 1.3, which have at most 80 bytes unless a request follows.
    private static boolean isTlsControl(byte[] head, int size) {
        return head.length > 1
                && head[1] == 3
                && (head[0] == 21 || head[0] == 22 || (head[0] == 20 && size <= 80));
    }

    public boolean leadsToWatched() {
        return peer != null && peer.node.isWatched;
    }

    /// Nothing that this end sends from now on arrives.
    void mute() {
        muted = true;
    }

    boolean isMuted() {
        return muted;
    }

    /// Something between both ends breaks the connection.
    void reset() {
        peer().breakWith(ErrorCode.ECONNRESET);
        breakWith(ErrorCode.ECONNRESET);
    }

    /// The connection is lost. What has arrived can still be read.
    void breakWith(ErrorCode why) {
        if (broken == null && !closed) {
            broken = why;
            out.forget();
            live.remove(this);
            waiters.wake();
        }
    }
}
