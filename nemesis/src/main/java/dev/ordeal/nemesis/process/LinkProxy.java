package dev.ordeal.nemesis.process;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// Forwards the bytes between nodes, and holds them back on links that are cut.
///
/// Node A reaches B through a port of this proxy, which forwards to B's real port. So the data from A to B is the requests on
/// connections that A opened and the responses on those that B opened. Cutting A→B holds back both and nothing else:
///
/// ```
///            A opened it                      B opened it
///   A ====requests==|X|      B        A      |====requests==== B
///   A ====answers============ B        A      |X|==answers===== B     (A's answers to B)
/// ```
///
/// A cut behaves as on a real network, as far as a process can see. A live connection loses and reorders no byte: after healing,
/// the proxy delivers everything that it held back, and the ends of connections. A connection that is opened during a cut in either
/// direction is established after healing (the opener's operating system believes earlier that it is established, which cannot be
/// changed without privileges). The proxy holds only [#BUFFER] bytes for each connection and direction. Then it stops reading, and
/// the sender's own buffers fill up.
///
/// A slow link delivers each byte with the same delay, in order. It carries at most one buffer in that time. When it is no longer
/// slow, it delivers everything at once.
///
/// One thread owns all state. When [#cut(Set)] returns, the links are cut and no further byte passes.
public final class LinkProxy implements AutoCloseable {

    private static final int BUFFER = 64 * 1024;

    /// How often one flow is served before the others get their turn.
    private static final int TURN = 8;

    private final Selector selector;
    private final Thread thread = RunThreads.platform("links").unstarted(this::run);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Set<Connection> connections = new HashSet<>();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private Set<Link> cut = Set.of();
    private Map<Link, Long> delays = Map.of();

    /// The connections and bytes of the nodes on each link.
    private final Map<Link, Long> traffic = new HashMap<>();

    /// Returns what it receives. It is the far end of probes, because we do not speak the protocol of every system.
    private final ServerSocketChannel echo;

    private final Address echoAddress;

    private record Route(Link link, Address target) {}

    /// Where each port of this proxy leads.
    private final Map<Address, Route> routes = new ConcurrentHashMap<>();

    /// Where probes enter each link.
    private final Map<Link, Address> echoDoors = new HashMap<>();

    private LinkProxy(Selector selector) throws IOException {
        this.selector = selector;
        this.echo = Splice.serve(client -> Splice.pump(client, client));
        this.echoAddress = Splice.address(echo);
    }

    public static LinkProxy open() throws IOException {
        LinkProxy proxy = new LinkProxy(Selector.open());
        proxy.thread.start();
        return proxy;
    }

    /// Opens a port of 127.0.0.1 at which `link.from()` reaches `link.to()`, whose real address is `target`.
    public Address listen(Link link, Address target) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            server.configureBlocking(false);
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            onThread(() -> {
                traffic.putIfAbsent(link, 0L);
                register(server, SelectionKey.OP_ACCEPT, () -> accept(server, link, target));
            });
            routes.put(Splice.address(server), new Route(link, target));
            return Splice.address(server);
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /// Takes over a connection as if it had been opened to this port of the proxy, and had begun with these bytes.
    void adopt(Address door, SocketChannel near, byte[] beginning) throws IOException {
        Route route = Objects.requireNonNull(routes.get(door));
        prepare(near);
        tasks.add(() -> {
            Connection connection = new Connection(route.link, route.target, near);
            connection.requests.held.put(beginning);
            connection.requests.received(beginning.length);
            connections.add(connection);
            connection.proceed();
        });
        selector.wakeup();
    }

    /// Whether a byte that is sent over the link comes back in time.
    public boolean carries(Link link, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Address door = echoDoor(link);
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(door.host(), door.port()), millis(timeout));
            socket.getOutputStream().write('?');
            socket.setSoTimeout(millis(Duration.ofNanos(deadline - System.nanoTime())));
            return socket.getInputStream().read() == '?';
        } catch (SocketException | SocketTimeoutException e) {
            return false;
        }
    }

    private synchronized Address echoDoor(Link link) throws IOException {
        Address door = echoDoors.get(link);
        if (door == null) {
            door = listen(link, echoAddress);
            echoDoors.put(link, door);
        }
        return door;
    }

    /// Not 0, which would be for ever.
    private static int millis(Duration time) {
        return Math.max(1, Math.toIntExact(time.toMillis()));
    }

    /// Cuts exactly these links, and opens all others.
    public void cut(Set<Link> links) {
        Set<Link> copy = Set.copyOf(links);
        onThread(() -> {
            cut = copy;
            List.copyOf(connections).forEach(Connection::proceed);
        });
    }

    /// Delays exactly these links, each by this number of nanoseconds.
    void delay(Map<Link, Long> nanos) {
        Map<Link, Long> copy = Map.copyOf(nanos);
        onThread(() -> {
            delays = copy;
            List.copyOf(connections).forEach(Connection::changeDelay);
        });
    }

    /// For each link, a number that grows when a node uses it or tries to. Probes are not counted.
    Map<Link, Long> traffic() {
        Map<Link, Long> counters = new HashMap<>();
        onThread(() -> {
            connections.forEach(Connection::countTraffic);
            counters.putAll(traffic);
        });
        return counters;
    }

    /// The number of connections that are established or waiting.
    int connections() {
        int[] count = new int[1];
        onThread(() -> count[0] = connections.size());
        return count[0];
    }

    /// Closes every port and connection.
    @Override
    public void close() {
        Splice.close(echo);
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Runs a task on the owning thread, and returns when it has run. Throws if the proxy is closed or has failed.
    void onThread(Runnable task) {
        CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
        tasks.add(() -> {
            try {
                task.run();
                done.complete(null);
            } catch (RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        selector.wakeup();
        // The thread has ended and will not run the rest. Nobody must wait for it.
        CompletableFuture.anyOf(done, ended).join();
        if (!done.isDone()) {
            throw new IllegalStateException("the links between the nodes are closed");
        }
        done.join();
    }

    private void run() {
        try (selector) {
            while (!Thread.currentThread().isInterrupted()) {
                // Delayed data are looked at every millisecond; 0 is for ever.
                long wait = delays.isEmpty() ? 0 : 1;
                selector.select(key -> ((Runnable) key.attachment()).run(), wait);
                if (!delays.isEmpty()) {
                    List.copyOf(connections).stream()
                            .filter(Connection::isLate)
                            .forEach(Connection::proceed);
                }

                for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                    task.run();
                }
            }
            for (SelectionKey key : List.copyOf(selector.keys())) {
                key.channel().close();
            }
        } catch (IOException | RuntimeException e) {
            new ToolLog(LinkProxy.class).error("the links between the nodes broke", e);
            throw new IllegalStateException(e);
        } finally {
            ended.complete(null);
        }
    }

    /// @param ready called when the channel is
    private SelectionKey register(SelectableChannel channel, int operations, Runnable ready) {
        try {
            return channel.register(selector, operations, ready);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocketChannel server, Link link, Address target) {
        try {
            for (SocketChannel near = server.accept(); near != null; near = server.accept()) {
                prepare(near);
                Connection connection = new Connection(link, target, near);
                connections.add(connection);
                connection.proceed();
            }
        } catch (IOException e) {
            // There are no free descriptors, or the opener has closed the connection and knows it.
            new ToolLog(LinkProxy.class)
                    .warn("{}: a connection was not accepted: {}", link, e.getMessage());
        }
    }

    /// A connection that `link.from()` opened. It waits until the link is open, then connects, then forwards.
    private final class Connection {
        private final Link link;
        private final Address target;
        private final Flow requests;

        /// Null until the link is open.
        private @Nullable Flow answers;

        Connection(Link link, Address target, SocketChannel near) {
            this.link = link;
            this.target = target;
            this.requests = new Flow(link, near, 0, this::proceed);
            count(link, 1);
            count(link.reverse(), 1);
        }

        private void count(Link used, long amount) {
            if (!target.equals(echoAddress)) {
                traffic.merge(used, amount, Long::sum);
            }
        }

        void countTraffic() {
            flows().forEach(flow -> count(flow.link, flow.takeUncounted()));
        }

        private List<Flow> flows() {
            return answers == null ? List.of(requests) : List.of(requests, answers);
        }

        void changeDelay() {
            flows().forEach(Flow::changeDelay);
            proceed();
        }

        boolean isLate() {
            return flows().stream().anyMatch(flow -> !flow.late.isEmpty());
        }

        /// Does everything that is possible now, and registers for the rest.
        void proceed() {
            if (!requests.source.isOpen()) {
                // Both ends were ready at the same time, and handling the first one closed both.
                return;
            }
            try {
                if (answers == null) {
                    await();
                }
                if (answers != null && answers.source.finishConnect()) {
                    carry(answers);
                }
            } catch (IOException e) {
                reset();
            }
        }

        private void await() throws IOException {
            // Until the far side knows of the connection, its end concerns only the opener.
            requests.read();
            if (requests.ended) {
                reset();
            } else if (cut.contains(link) || cut.contains(link.reverse())) {
                requests.key.interestOps(requests.hasRoom() ? SelectionKey.OP_READ : 0);
            } else {
                requests.key.interestOps(0);
                SocketChannel far = SocketChannel.open();
                prepare(far);
                answers = new Flow(link.reverse(), far, SelectionKey.OP_CONNECT, this::proceed);
                far.connect(new InetSocketAddress(target.host(), target.port()));
            }
        }

        private void carry(Flow back) throws IOException {
            requests.pump(back);
            back.pump(requests);
            // Handling the first direction may have ended the second one.
            requests.pump(back);
            if (requests.finished && back.finished) {
                close();
                return;
            }
            requests.key.interestOps(requests.readInterest() | back.writeInterest());
            back.key.interestOps(back.readInterest() | requests.writeInterest());
        }

        private void reset() {
            countTraffic();
            connections.remove(this);
            flows().forEach(flow -> Splice.reset(flow.source));
        }

        private void close() {
            countTraffic();
            connections.remove(this);
            flows().forEach(flow -> Splice.close(flow.source));
        }
    }

    private static void prepare(SocketChannel channel) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    private record Late(int bytes, long untilNanos) {}

    /// What one end of a connection sends to the other.
    private final class Flow {
        private final Link link;
        private final SocketChannel source;
        private final SelectionKey key;
        private final ByteBuffer held = ByteBuffer.allocateDirect(BUFFER);

        /// The delayed part at the end of the held data, with its times.
        private final Deque<Late> late = new ArrayDeque<>();

        /// The source has sent its last byte; `broken`: the connection was reset.
        private boolean ended;

        private boolean broken;

        /// The other side has received the end.
        private boolean finished;

        /// False from a read that has emptied the socket until the selector reports it again.
        private boolean mayBeReadable = true;

        private long uncounted;

        Flow(Link link, SocketChannel source, int interest, Runnable onReady) {
            this.link = link;
            this.source = source;
            this.key =
                    register(
                            source,
                            interest,
                            () -> {
                                mayBeReadable = true;
                                onReady.run();
                            });
        }

        /// The bytes that the source has sent since this was last asked, including those that wait in front of a cut.
        long takeUncounted() {
            if (cut.contains(link) && source.isConnected()) {
                mayBeReadable = true;
                read();
            }
            long bytes = uncounted;
            uncounted = 0;
            return bytes;
        }

        boolean hasRoom() {
            return held.hasRemaining();
        }

        int readInterest() {
            return !cut.contains(link) && !ended && hasRoom() ? SelectionKey.OP_READ : 0;
        }

        int writeInterest() {
            return !cut.contains(link) && due(held.position()) > 0 ? SelectionKey.OP_WRITE : 0;
        }

        /// Data that came while the link was delayed is free when the link is not delayed any more.
        void changeDelay() {
            if (!delays.containsKey(link)) {
                late.clear();
            }
        }

        /// How much of the `all` held bytes may pass.
        private int due(int all) {
            while (!late.isEmpty() && late.element().untilNanos - System.nanoTime() <= 0) {
                late.remove();
            }
            return late.isEmpty() ? all : all - late.stream().mapToInt(Late::bytes).sum();
        }

        /// Reads what the source has sent, as far as there is room, and returns whether that was anything.
        boolean read() {
            if (ended || !mayBeReadable) {
                return false;
            }
            try {
                int count = source.read(held);
                ended = count < 0;
                mayBeReadable = !hasRoom();
                received(count);
                return count > 0;
            } catch (IOException e) {
                ended = true;
                broken = true;
                return false;
            }
        }

        /// Notes that this many bytes were added to the held ones.
        void received(int count) {
            uncounted += Math.max(0, count);
            Long delay = delays.get(link);
            if (count > 0 && delay != null) {
                late.add(new Late(count, System.nanoTime() + delay));
            }
        }

        /// Moves bytes, and the end of the flow after them, as far as possible now. Throws if the source reset the connection.
        void pump(Flow reverse) throws IOException {
            if (cut.contains(link) || finished) {
                return;
            }
            for (int turn = 0; turn < TURN; turn++) {
                boolean more = read();
                if (held.position() > 0 && !write(reverse)) {
                    return;
                }
                if (ended && held.position() == 0) {
                    finished = true;
                    if (broken) {
                        throw new IOException("broken by " + link.from());
                    }
                    reverse.source.shutdownOutput();
                    return;
                }
                if (!more) {
                    return;
                }
            }
        }

        /// @return whether the other side is still open
        private boolean write(Flow reverse) {
            try {
                int all = held.position();
                held.position(0).limit(due(all));
                reverse.source.write(held);
                held.limit(all).compact();
                return true;
            } catch (IOException e) {
                // The other side is closed. Its own direction reports that, and the source still
                // has to
                // receive it there.
                held.clear();
                late.clear();
                ended = true;
                finished = true;
                reverse.ended = true;
                reverse.broken = true;
                reverse.finished = false;
                return false;
            }
        }
    }
}
