package dev.ordeal.node.server;

import dev.ordeal.node.client.Request;
import dev.ordeal.node.client.Response;
import dev.ordeal.node.rpc.ServiceClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Does once what every node does after its start, so that the JVM can archive the classes for it: two of three members run in this
/// process, elect a leader, and answer clients and operators.
final class TrainingRun {
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private TrainingRun() {}

    /// The argument is a directory for the members' data.
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Thread.currentThread()
                .setUncaughtExceptionHandler((thread, failure) -> {
                    thread.getThreadGroup().uncaughtException(thread, failure);
                    Runtime.getRuntime().halt(1);
                });
        List<Integer> ports = freePorts(7);
        List<LocalMember> members =
                List.of(
                        new LocalMember(
                                "n1",
                                Path.of(arguments[0], "n1"),
                                ports.get(0),
                                ports.get(1),
                                ports.get(2)),
                        new LocalMember(
                                "n2",
                                Path.of(arguments[0], "n2"),
                                ports.get(3),
                                ports.get(4),
                                ports.get(5)));
        String peers =
                "n1=%s,n2=%s,n3=%s"
                        .formatted(
                                address(ports.get(0)),
                                address(ports.get(3)),
                                address(ports.get(6)));
        members.forEach(member -> member.start(peers));
        for (LocalMember member : members) {
            member.serveClient();
            for (String page :
                    List.of("/health", "/status", "/ping?peer=n1&token=t", "/pinged?token=t")) {
                member.serveOperator(page);
            }
        }
        // The members' shutdown hooks would race to end the process.
        Runtime.getRuntime().halt(0);
    }

    private static String address(int port) {
        return HOST + ":" + port;
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        while (sockets.size() < count) {
            sockets.add(new ServerSocket(0, 1, InetAddress.getAllByName(HOST)[0]));
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
        return sockets.stream().map(ServerSocket::getLocalPort).toList();
    }

    private record LocalMember(String id, Path data, int peerPort, int clientPort, int adminPort) {
        void start(String peers) {
            String[] flags = {
                "--id=" + id,
                "--peers=" + peers,
                "--listen-peer=" + address(peerPort),
                "--listen-client=" + address(clientPort),
                "--listen-admin=" + address(adminPort),
                "--data=" + data,
                "--admin-token=on",
                "--snapshot-entries=4"
            };
            Thread.ofPlatform().start(() -> Main.main(flags));
        }

        void serveClient() throws IOException, InterruptedException {
            try (ServiceClient client = new ServiceClient(HOST, clientPort)) {
                callUntilDone(client, new Request.Write(id, 1, "register", "1"));
                callUntilDone(client, new Request.Cas(id, 2, "register", "1", "2"));
                callUntilDone(client, new Request.Append(id, 3, "list", "1"));
                callUntilDone(client, new Request.Read("register"));
            }
        }

        void serveOperator(String page) throws IOException {
            String token = Files.readString(data.resolve("admin-token")).strip();
            String request =
                    "GET %s HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\nConnection: close\r\n\r\n"
                            .formatted(page, HOST, token);
            try (Socket socket = new Socket(InetAddress.getAllByName(HOST)[0], adminPort)) {
                socket.setSoTimeout((int) TIMEOUT.toMillis());
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                socket.getInputStream().readAllBytes();
            }
        }
    }

    private static void callUntilDone(ServiceClient client, Request request)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (System.nanoTime() - began < TIMEOUT.toNanos()) {
            CompletableFuture<Response> response = new CompletableFuture<>();
            client.call(request, Duration.ofSeconds(2), response::complete);
            if (response.join() instanceof Response.Done) {
                return;
            }
            Thread.sleep(50);
        }
        throw new IOException("the members did not answer " + request);
    }
}
