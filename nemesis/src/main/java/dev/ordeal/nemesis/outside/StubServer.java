package dev.ordeal.nemesis.outside;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// Serves the routes of one host, by HTTP and HTTPS. It runs as a process of a simulation, where its sockets, threads and clock are
/// virtual. The JDK's HTTP server would hide failed handshakes, and its timers would keep an idle simulation busy.
public record StubServer(
        String host, OutsideServices services, CallLog log, RandomGenerator random) {
    /// The first byte of a TLS connection.
    private static final int HANDSHAKE_RECORD = 22;

    private static final int BACKLOG = 4096;

    /// Opens the ports, and serves them until the process ends.
    public void listen(InetAddress address, SSLContext tls) throws IOException {
        List<Integer> ports =
                services.routes().stream()
                        .filter(route -> route.host().equals(host))
                        .flatMap(route -> route.ports().stream())
                        .distinct()
                        .toList();
        for (int port : ports) {
            ServerSocket listener = new ServerSocket(port, BACKLOG, address);
            Thread.startVirtualThread(() -> accept(listener, tls));
        }
    }

    private void accept(ServerSocket listener, SSLContext tls) {
        try (listener) {
            while (true) {
                Socket socket = listener.accept();
                Thread.startVirtualThread(() -> serve(socket, tls));
            }
        } catch (IOException e) {
            log.problem(host + " stopped accepting connections: " + e);
        }
    }

    private void serve(Socket socket, SSLContext tls) {
        CallLog.Ends ends =
                new CallLog.Ends(
                        socket.getInetAddress().getHostName(),
                        socket.getPort(),
                        host,
                        socket.getLocalPort());
        try (socket) {
            byte[] first = socket.getInputStream().readNBytes(1);
            InputStream consumed = new ByteArrayInputStream(first);
            if (first.length == 0 || first[0] != HANDSHAKE_RECORD) {
                answerRequests(
                        new SequenceInputStream(consumed, socket.getInputStream()),
                        socket.getOutputStream(),
                        ends);
                return;
            }
            try (SSLSocket secure =
                    (SSLSocket) tls.getSocketFactory().createSocket(socket, consumed, true)) {
                handshake(secure, ends);
                answerRequests(secure.getInputStream(), secure.getOutputStream(), ends);
            }
        } catch (IOException e) {
            // The client has gone. An incomplete request has no effect.
        } catch (RuntimeException e) {
            log.problem(host + " could not answer a request: " + e);
        }
    }

    private void handshake(SSLSocket socket, CallLog.Ends ends) throws IOException {
        socket.setHandshakeApplicationProtocolSelector(
                (_, offered) -> offered.contains("http/1.1") ? "http/1.1" : "");
        try {
            socket.startHandshake();
        } catch (IOException e) {
            log.handshakeEnded(ends, false);
            throw e;
        }
        log.handshakeEnded(ends, true);
        // Whether a cached session can be resumed depends on the garbage collector.
        socket.getSession().invalidate();
    }

    /// Returns when the connection is to be closed.
    void answerRequests(InputStream in, OutputStream out, CallLog.Ends ends) throws IOException {
        RequestReader requests = new RequestReader(new BufferedInputStream(in), out);
        try {
            boolean staysOpen = true;
            while (staysOpen) {
                staysOpen = answer(requests.next(), out, ends);
            }
        } catch (ProtocolException e) {
            String why = String.valueOf(e.getMessage());
            log.problem(
                    "%s answered 400 to a request from %s: %s".formatted(host, ends.from(), why));
            out.write(StubResponse.error(400, why).encode(false, true));
        }
    }

    /// Returns whether the connection stays open.
    private boolean answer(StubRequest request, OutputStream out, CallLog.Ends ends)
            throws IOException {
        OutsideServices.Handled handled = services.handle(host, ends.toPort(), request, random);
        ObjectNode call = log.arrived(System.nanoTime(), ends, request, handled);
        Outage outage = handled.outage();
        if (outage != null && outage.failure == OutsideFailure.LOST) {
            return false;
        }
        if (outage != null && outage.failure == OutsideFailure.LATE) {
            outage.ended.join();
        }
        out.write(handled.response().encode(request.method().equals("HEAD"), request.isLast()));
        log.answered(System.nanoTime(), call);
        return !request.isLast();
    }
}
