package dev.ordeal.virtual.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.net.httpserver.HttpServer;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;

/// Ordinary code with [java.net.Socket] and its relatives, for [NetworkTest].
@SuppressWarnings("AddressSelection") // names have one address each
public final class NetworkPrograms extends InSimulation {
    public static void main(String[] args) throws Exception {
        run(new NetworkPrograms(), args[0]);
    }

    /// Sends each line back in capital letters.
    private void echo(VirtualNode node, int port) {
        start(
                node,
                () -> {
                    try (ServerSocket server = new ServerSocket(port)) {
                        while (true) {
                            Socket socket = server.accept();
                            Thread.ofPlatform()
                                    .start(() -> {
                                        try (socket;
                                                DataInputStream in =
                                                        new DataInputStream(
                                                                socket.getInputStream());
                                                DataOutputStream out =
                                                        new DataOutputStream(
                                                                socket.getOutputStream())) {
                                            while (true) {
                                                out.writeUTF(
                                                        in.readUTF()
                                                                .toUpperCase(
                                                                        java.util.Locale.ROOT));
                                            }
                                        } catch (java.io.IOException e) {
                                            // The client has gone.
                                        }
                                    });
                        }
                    }
                });
    }

    private static String ask(Socket socket, String what) throws Exception {
        new DataOutputStream(socket.getOutputStream()).writeUTF(what);
        return new DataInputStream(socket.getInputStream()).readUTF();
    }

    public void addresses() {
        VirtualNode one = sim().node("one");
        sim().node("two");
        start(
                one,
                () -> {
                    say(InetAddress.getLocalHost());
                    say(InetAddress.getByName("two"));
                    say(InetAddress.getByName("TWO."));
                    say(InetAddress.getByName("localhost"));
                    say(InetAddress.getByAddress(new byte[] {10, 0, 0, 2}).getHostName());
                    sayThrown(() -> InetAddress.getByName("three"));
                    for (NetworkInterface each :
                            Collections.list(NetworkInterface.getNetworkInterfaces())) {
                        say(
                                each.getName()
                                        + " "
                                        + Collections.list(each.getInetAddresses())
                                        + " "
                                        + each.isLoopback()
                                        + " "
                                        + Collections.list(each.getSubInterfaces()));
                    }
                });
    }

    /// HttpURLConnection makes its sockets in another way than programs do.
    public void urls() {
        VirtualNode server = sim().node("server");
        start(
                server,
                () -> {
                    HttpServer http = HttpServer.create(new InetSocketAddress(7000), 0);
                    http.createContext(
                            "/",
                            exchange -> {
                                exchange.sendResponseHeaders(200, 5);
                                exchange.getResponseBody().write("hello".getBytes(US_ASCII));
                                exchange.close();
                            });
                    http.start();
                });
        start(
                sim().node("client"),
                () -> {
                    Thread.sleep(100);
                    try (InputStream in = URI.create("http://server:7000/").toURL().openStream()) {
                        say(new String(in.readAllBytes(), US_ASCII));
                    }
                });
    }

    public void echoes() {
        VirtualNode server = sim().node("server");
        VirtualNode client = sim().node("client");
        echo(server, 7000);
        start(
                client,
                () -> {
                    Thread.sleep(100);
                    try (Socket socket = new Socket("server", 7000)) {
                        say(ask(socket, "hello"));
                        say(socket.getRemoteSocketAddress() + " " + socket.getLocalAddress());
                        say(
                                socket.getTcpNoDelay()
                                        + " "
                                        + socket.getSoLinger()
                                        + " "
                                        + socket.getKeepAlive());
                        socket.setTcpNoDelay(true);
                        say(socket.getTcpNoDelay());
                    }
                    // Processes of one machine, as far as the program knows.
                    try (Socket socket = new Socket("127.0.0.1", 7000)) {
                        say(ask(socket, "local"));
                    }
                });
    }

    public void refusesAndTimesOut() {
        VirtualNode server = sim().node("server");
        VirtualNode client = sim().node("client");
        start(
                client,
                () -> {
                    sayThrown(() -> new Socket("server", 7000).close());
                    sayThrown(() -> new Socket("localhost", 7000).close());
                    try (ServerSocket own = new ServerSocket(0);
                            Socket socket = new Socket("localhost", own.getLocalPort())) {
                        say(own.getLocalPort() > 1024);
                        sayThrown(() -> new ServerSocket(own.getLocalPort()).close());
                        socket.setSoTimeout(250);
                        sayMillis(() -> sayThrown(() -> socket.getInputStream().read()));
                        own.setSoTimeout(100);
                        own.accept().close();
                        sayThrown(own::accept);
                    }
                    cut(client, server, true);
                    sayMillis(() ->
                            sayThrown(() -> {
                                Socket socket = new Socket();
                                socket.connect(new InetSocketAddress("server", 7000), 500);
                            }));
                    sayMillis(() -> sayThrown(() -> new Socket("server", 7000).close()));
                });
    }

    @SuppressWarnings("try") // closes before the end on purpose
    public void halfCloses() {
        VirtualNode node = sim().node("one");
        start(
                node,
                () -> {
                    try (ServerSocket server = new ServerSocket(7000);
                            Socket client = new Socket("localhost", 7000);
                            Socket accepted = server.accept()) {
                        client.getOutputStream().write("question".getBytes(StandardCharsets.UTF_8));
                        client.shutdownOutput();
                        say(
                                new String(
                                        accepted.getInputStream().readAllBytes(),
                                        StandardCharsets.UTF_8));
                        accepted.getOutputStream().write("answer".getBytes(StandardCharsets.UTF_8));
                        accepted.close();
                        say(
                                new String(
                                        client.getInputStream().readAllBytes(),
                                        StandardCharsets.UTF_8));
                        sayThrown(() -> client.getOutputStream().write(1));
                    }
                });
    }

    public void pushesBack() {
        VirtualNode node = sim().node("one");
        start(
                node,
                () -> {
                    try (ServerSocket server = new ServerSocket(7000);
                            Socket client = new Socket("localhost", 7000);
                            Socket accepted = server.accept()) {
                        int[] written = new int[1];
                        Thread writer =
                                Thread.ofPlatform()
                                        .start(() -> {
                                            try {
                                                for (int i = 0; i < 4_000; i++) {
                                                    client.getOutputStream().write(new byte[1_024]);
                                                    written[0]++;
                                                }
                                                client.shutdownOutput();
                                            } catch (java.io.IOException e) {
                                                say(e);
                                            }
                                        });
                        Thread.sleep(1_000);
                        say(written[0]);
                        try (InputStream in = accepted.getInputStream()) {
                            say(in.readAllBytes().length);
                        }
                        writer.join();
                        say(written[0]);
                    }
                });
    }

    public void crashes() {
        VirtualNode server = sim().node("server");
        VirtualNode client = sim().node("client");
        echo(server, 7000);
        sim().world.after(1_000_000_000L, () -> sim().world.crash(server));
        start(
                client,
                () -> {
                    Thread.sleep(100);
                    Socket socket = new Socket("server", 7000);
                    say(ask(socket, "before"));
                    say(socket.getInputStream().read());
                    socket.getOutputStream().write(1);
                    Thread.sleep(100);
                    sayThrown(() -> socket.getOutputStream().write(1));
                    sayThrown(() -> new Socket("server", 7000).close());
                    echo(sim().restart(server), 7000);
                    Thread.sleep(100);
                    say(ask(new Socket("server", 7000), "after"));
                });
    }

    public void cutsAndHeals() {
        VirtualNode server = sim().node("server");
        VirtualNode client = sim().node("client");
        echo(server, 7000);
        start(
                client,
                () -> {
                    Thread.sleep(100);
                    Socket socket = new Socket("server", 7000);
                    say(ask(socket, "open"));
                    // Requests arrive, answers do not.
                    sim().world.net.cutOne(server, client, true);
                    socket.setSoTimeout(2_000);
                    sayThrown(() -> ask(socket, "held"));
                    sim().world.net.cutOne(server, client, false);
                    say(new DataInputStream(socket.getInputStream()).readUTF());
                    sim().world.net.delay(client, server, Duration.ofMillis(300));
                    sayMillis(() -> say(ask(socket, "late")));
                    sim().world.net.delay(client, server, Duration.ZERO);
                });
    }

    private void cut(VirtualNode one, VirtualNode other, boolean on) {
        sim().world.net.cutOne(one, other, on);
        sim().world.net.cutOne(other, one, on);
    }

    public void datagrams() {
        VirtualNode one = sim().node("one");
        VirtualNode two = sim().node("two");
        start(
                two,
                () -> {
                    try (DatagramSocket socket = new DatagramSocket(9000)) {
                        DatagramPacket packet = new DatagramPacket(new byte[100], 100);
                        socket.receive(packet);
                        say(
                                new String(
                                                packet.getData(),
                                                0,
                                                packet.getLength(),
                                                StandardCharsets.UTF_8)
                                        + " from "
                                        + packet.getAddress());
                        socket.send(packet);
                        socket.setSoTimeout(1_000);
                        sayThrown(() -> socket.receive(packet));
                    }
                });
        for (VirtualNode each : java.util.List.of(one, two)) {
            start(
                    each,
                    () -> {
                        try (MulticastSocket socket = new MulticastSocket(9100)) {
                            socket.joinGroup(new InetSocketAddress("230.0.0.1", 9100), null);
                            DatagramPacket packet = new DatagramPacket(new byte[100], 100);
                            socket.receive(packet);
                            say("all: " + packet.getLength());
                        }
                    });
        }
        start(
                one,
                () -> {
                    Thread.sleep(100);
                    try (DatagramSocket socket = new DatagramSocket()) {
                        byte[] bytes = "ping".getBytes(StandardCharsets.UTF_8);
                        socket.send(
                                new DatagramPacket(bytes, 4, InetAddress.getByName("two"), 9000));
                        DatagramPacket packet = new DatagramPacket(new byte[3], 3);
                        socket.receive(packet);
                        say(
                                new String(packet.getData(), StandardCharsets.UTF_8)
                                        + " from port "
                                        + packet.getPort());
                        cut(one, two, true);
                        socket.send(
                                new DatagramPacket(bytes, 4, InetAddress.getByName("two"), 9000));
                        cut(one, two, false);
                        socket.send(
                                new DatagramPacket(
                                        bytes, 4, InetAddress.getByName("230.0.0.1"), 9100));
                    }
                });
    }
}
