package dev.ordeal.virtual.agent;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.concurrent.Executors;

/// Ordinary code with channels and selectors, for [ChannelTest].
@SuppressWarnings("AddressSelection") // names have one address each
public final class ChannelPrograms extends InSimulation {
    public static void main(String[] args) throws Exception {
        run(new ChannelPrograms(), args[0]);
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(ByteBuffer buffer) {
        return StandardCharsets.UTF_8.decode(buffer.flip()).toString();
    }

    /// One thread serves all clients, as most servers do.
    public void selects() {
        VirtualNode server = sim().node("server");
        start(
                server,
                () -> {
                    try (Selector selector = Selector.open();
                            ServerSocketChannel acceptor = ServerSocketChannel.open()) {
                        acceptor.bind(new InetSocketAddress(7000))
                                .configureBlocking(false)
                                .register(selector, SelectionKey.OP_ACCEPT);
                        for (int served = 0; served < 3; ) {
                            selector.select();
                            for (Iterator<SelectionKey> keys = selector.selectedKeys().iterator();
                                    keys.hasNext(); ) {
                                SelectionKey key = keys.next();
                                keys.remove();
                                if (key.isAcceptable()) {
                                    acceptor.accept()
                                            .configureBlocking(false)
                                            .register(
                                                    selector,
                                                    SelectionKey.OP_READ,
                                                    ByteBuffer.allocate(100));
                                } else if (key.isReadable()) {
                                    ByteBuffer buffer = (ByteBuffer) key.attachment();
                                    if (((SocketChannel) key.channel()).read(buffer) < 0) {
                                        key.channel().close();
                                        served++;
                                    } else {
                                        key.interestOps(SelectionKey.OP_WRITE);
                                    }
                                } else if (key.isWritable()) {
                                    ByteBuffer buffer = (ByteBuffer) key.attachment();
                                    ((SocketChannel) key.channel()).write(buffer.flip());
                                    key.interestOps(SelectionKey.OP_READ);
                                    buffer.compact();
                                }
                            }
                        }
                        say("served, keys left: " + selector.keys().size());
                    }
                });
        for (int i = 0; i < 3; i++) {
            String name = "client" + i;
            start(
                    sim().node(name),
                    () -> {
                        Thread.sleep(100);
                        try (Selector selector = Selector.open();
                                SocketChannel channel = SocketChannel.open()) {
                            channel.configureBlocking(false);
                            say(channel.connect(new InetSocketAddress("server", 7000)));
                            SelectionKey key = channel.register(selector, SelectionKey.OP_CONNECT);
                            selector.select();
                            say(key.isConnectable() + " " + channel.finishConnect());
                            channel.write(new ByteBuffer[] {bytes(name), bytes("!")});
                            key.interestOps(SelectionKey.OP_READ);
                            ByteBuffer head = ByteBuffer.allocate(6);
                            ByteBuffer rest = ByteBuffer.allocate(10);
                            while (rest.position() < 2) {
                                selector.select();
                                channel.read(new ByteBuffer[] {head, rest});
                            }
                            say(text(head) + " " + text(rest));
                        }
                    });
        }
    }

    public void wakesAndCloses() {
        VirtualNode node = sim().node("one");
        start(
                node,
                () -> {
                    Selector selector = Selector.open();
                    say(selector.selectNow());
                    sayMillis(() -> selector.select(200));
                    selector.wakeup();
                    sayMillis(selector::select);
                    Thread.ofPlatform()
                            .start(() -> {
                                sleep(50);
                                selector.wakeup();
                            });
                    sayMillis(selector::select);
                    Thread selecting = Thread.currentThread();
                    Thread.ofPlatform()
                            .start(() -> {
                                sleep(70);
                                selecting.interrupt();
                            });
                    sayMillis(selector::select);
                    say(Thread.interrupted());
                    Thread.ofPlatform()
                            .start(() -> {
                                sleep(90);
                                sayThrown(selector::close);
                            });
                    sayMillis(selector::select);
                    sayThrown(selector::select);
                });
    }

    private static void sleep(int millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public void closesWhileItWaits() {
        VirtualNode node = sim().node("one");
        start(
                node,
                () -> {
                    try (ServerSocketChannel server =
                            ServerSocketChannel.open().bind(new InetSocketAddress(7000))) {
                        SocketChannel client =
                                SocketChannel.open(new InetSocketAddress("localhost", 7000));
                        SocketChannel accepted = server.accept();
                        Thread.ofPlatform()
                                .start(() -> {
                                    sleep(10);
                                    sayThrown(client::close);
                                });
                        sayThrown(() -> client.read(ByteBuffer.allocate(1)));
                        say(accepted.read(ByteBuffer.allocate(1)));
                        Thread accepting = Thread.currentThread();
                        Thread.ofPlatform()
                                .start(() -> {
                                    sleep(10);
                                    accepting.interrupt();
                                });
                        sayThrown(server::accept);
                        say(Thread.interrupted() + " " + server.isOpen());
                        sayThrown(
                                () -> SocketChannel.open(new InetSocketAddress("localhost", 7000)));
                    }
                });
    }

    public void fills() {
        VirtualNode node = sim().node("one");
        start(
                node,
                () -> {
                    try (ServerSocketChannel server = ServerSocketChannel.open().bind(null);
                            SocketChannel client = SocketChannel.open(server.getLocalAddress());
                            SocketChannel accepted = server.accept();
                            Selector selector = Selector.open()) {
                        client.configureBlocking(false);
                        int all = 0;
                        for (int count;
                                (count = client.write(ByteBuffer.allocate(100_000))) > 0; ) {
                            all += count;
                        }
                        say(all);
                        client.register(selector, SelectionKey.OP_WRITE);
                        say(selector.select(100));
                        ByteBuffer some = ByteBuffer.allocate(5_000);
                        accepted.read(some);
                        say(some.position() + " " + selector.select(100));
                        say(client.write(ByteBuffer.allocate(100_000)));
                    }
                });
    }

    public void pipes() {
        start(
                sim().node("one"),
                () -> {
                    Pipe pipe = Pipe.open();
                    pipe.sink().write(bytes("through"));
                    ByteBuffer buffer = ByteBuffer.allocate(100);
                    pipe.source().read(buffer);
                    say(text(buffer));
                    pipe.sink().close();
                    say(pipe.source().read(ByteBuffer.allocate(1)));
                });
    }

    public void packets() {
        start(
                sim().node("one"),
                () -> {
                    try (DatagramChannel to =
                                    DatagramChannel.open().bind(new InetSocketAddress(9000));
                            DatagramChannel from = DatagramChannel.open();
                            Selector selector = Selector.open()) {
                        to.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                        say(selector.selectNow() + " " + to.receive(ByteBuffer.allocate(1)));
                        from.connect(new InetSocketAddress("localhost", 9000));
                        from.write(bytes("packet"));
                        say(selector.select());
                        ByteBuffer buffer = ByteBuffer.allocate(4);
                        say(from.getLocalAddress() != null && to.receive(buffer) != null);
                        say(text(buffer));
                    }
                    sayThrown(AsynchronousSocketChannel::open);
                });
    }

    /// The JDK's own server and client.
    public void http() {
        VirtualNode server = sim().node("server");
        start(
                server,
                () -> {
                    HttpServer http = HttpServer.create(new InetSocketAddress(8080), 0);
                    http.createContext(
                            "/",
                            exchange -> {
                                byte[] answer =
                                        ("you sent "
                                                        + new String(
                                                                exchange.getRequestBody()
                                                                        .readAllBytes(),
                                                                StandardCharsets.UTF_8))
                                                .getBytes(StandardCharsets.UTF_8);
                                exchange.sendResponseHeaders(200, answer.length);
                                exchange.getResponseBody().write(answer);
                                exchange.close();
                            });
                    http.setExecutor(Executors.newFixedThreadPool(2));
                    http.start();
                });
        start(
                sim().node("client"),
                () -> {
                    Thread.sleep(500);
                    HttpClient client = HttpClient.newHttpClient();
                    for (String what : new String[] {"one", "two"}) {
                        HttpRequest request =
                                HttpRequest.newBuilder(URI.create("http://server:8080/"))
                                        .POST(HttpRequest.BodyPublishers.ofString(what))
                                        .build();
                        say(client.send(request, HttpResponse.BodyHandlers.ofString()).body());
                    }
                    sim().world.crash(server);
                    sayThrown(() ->
                            client.send(
                                    HttpRequest.newBuilder(URI.create("http://server:8080/"))
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString()));
                    // Its thread would otherwise wait for the garbage collector.
                    client.shutdownNow();
                });
    }
}
