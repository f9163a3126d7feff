package dev.ordeal.descriptions;

import dev.ordeal.nemesis.system.Address;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// A connection to a node, which carries lines, texts whose length the line before them has, or bytes.
public class NodeSocket implements AutoCloseable {
    private static final String END = "\r\n";

    private final Socket socket = new Socket();
    protected final DataInputStream in;

    public NodeSocket(Address server, Duration timeout) throws IOException {
        try {
            socket.connect(new InetSocketAddress(server.host(), server.port()), millis(timeout));
            socket.setTcpNoDelay(true);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            waitFor(timeout);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Sets the time-out of the following reads. After a time-out, a later response may belong to an earlier request, so close the
    /// connection.
    public final void waitFor(Duration timeout) throws IOException {
        socket.setSoTimeout(millis(timeout));
    }

    protected static int millis(Duration duration) {
        return Math.max(1, Math.toIntExact(duration.toMillis()));
    }

    public final void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    public final void send(String... lines) throws IOException {
        send((String.join(END, lines) + END).getBytes(StandardCharsets.UTF_8));
    }

    /// The next line, without its line feed.
    public final String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the node closed the connection");
            }
            line.append((char) next);
        }
        int length = line.length();
        return line.substring(
                0, length > 0 && line.charAt(length - 1) == '\r' ? length - 1 : length);
    }

    /// The next text, which a line feed follows.
    ///
    /// @param length in bytes
    protected final String text(int length) throws IOException {
        byte[] bytes = in.readNBytes(length + END.length());
        if (bytes.length < length + END.length()) {
            throw new EOFException("the node closed the connection");
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }

    /// All that the server sends until it closes the connection.
    public final String rest() throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    protected static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    @Override
    public final void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // It is closed in any case.
        }
    }
}
