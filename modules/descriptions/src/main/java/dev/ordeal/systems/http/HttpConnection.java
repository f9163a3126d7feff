package dev.ordeal.systems.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.system.Address;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// A connection to a server of HTTP/1.1 that carries one request at a time, on the caller's thread. The JDK's client hands each
/// request from thread to thread, which takes a sixth of a run of etcd in virtual time.
final class HttpConnection implements AutoCloseable {
    final Address server;
    private final SocketChannel channel = SocketChannel.open();
    private final Selector selector = Selector.open();
    private final InputStream in = new BufferedInputStream(new Incoming());

    /// When the time for the current request is over.
    private long deadlineNanos;

    HttpConnection(Address server, Duration timeout) throws IOException {
        this.server = server;
        deadlineNanos = System.nanoTime() + timeout.toNanos();
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            boolean isConnected =
                    channel.connect(new InetSocketAddress(server.host(), server.port()));
            while (!isConnected) {
                await(SelectionKey.OP_CONNECT);
                isConnected = channel.finishConnect();
            }
        } catch (UnresolvedAddressException e) {
            close();
            throw new UnknownHostException(server.host());
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Sends a request, and reads the head of its response.
    ///
    /// @param json the body; empty: there is none
    /// @param given further headers
    /// @throws HttpTimeoutException after the deadline, here or when the body is read
    Response ask(
            String method, String path, byte[] json, Map<String, String> given, long deadlineNanos)
            throws IOException {
        Map<String, String> headers = new TreeMap<>(given);
        if (json.length > 0) {
            headers.put("Content-Type", "application/json");
        }

        write(method, path, headers, json, deadlineNanos);
        return response(method, deadlineNanos);
    }

    /// Sends a request with any body. `Host` and `Content-Length` are added.
    void write(
            String method,
            String path,
            Map<String, String> headers,
            byte[] body,
            long deadlineNanos)
            throws IOException {
        this.deadlineNanos = deadlineNanos;
        StringBuilder head = new StringBuilder(method + " " + path + " HTTP/1.1\r\n");
        if (headers.keySet().stream().noneMatch("Host"::equalsIgnoreCase)) {
            head.append("Host: " + server + "\r\n");
        }
        headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        if (body.length > 0 || List.of("POST", "PUT", "PATCH").contains(method)) {
            head.append("Content-Length: " + body.length + "\r\n");
        }
        byte[] headBytes = (head + "\r\n").getBytes(UTF_8);
        ByteBuffer request = ByteBuffer.allocate(headBytes.length + body.length);
        channel.write(request.put(headBytes).put(body).flip());
        while (request.hasRemaining()) {
            await(SelectionKey.OP_WRITE);
            channel.write(request);
        }
    }

    /// Reads the head of the response to the request that was written.
    Response response(String method, long deadlineNanos) throws IOException {
        this.deadlineNanos = deadlineNanos;
        Response response;
        do {
            response = new Response(method.equals("HEAD"));
        } while (response.status / 100 == 1);
        return response;
    }

    /// Whether the server has left this idle connection open and silent. A request on a closed one would have an unknown outcome, and
    /// spare bytes would be taken for its response.
    boolean isStillOpen() {
        try {
            return in.available() == 0 && channel.read(ByteBuffer.allocate(1)) == 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        try (channel) {
            selector.close();
        } catch (IOException e) {
            // It is closed in any case.
        }
    }

    /// Waits until the channel may be ready for an operation.
    private void await(int operation) throws IOException {
        long left = deadlineNanos - System.nanoTime();
        if (left <= 0) {
            throw new HttpTimeoutException("request timed out");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        channel.register(selector, operation);
        selector.select(left / 1_000_000 + 1);
        selector.selectedKeys().clear();
    }

    /// The bytes from the server, until the deadline.
    private final class Incoming extends Bytes {
        @Override
        public int read(byte[] into, int offset, int most) throws IOException {
            int count = 0;
            while (count == 0 && most > 0) {
                await(SelectionKey.OP_READ);
                count = channel.read(ByteBuffer.wrap(into, offset, most));
            }
            return count;
        }
    }

    abstract static class Bytes extends InputStream {
        @Override
        public abstract int read(byte[] into, int offset, int most) throws IOException;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }
    }

    private String nextLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the node closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    private long number(String text, int radix) throws IOException {
        try {
            return Long.parseUnsignedLong(text.strip(), radix);
        } catch (NumberFormatException e) {
            throw new IOException(server + " does not answer in HTTP: " + text, e);
        }
    }

    /// The status of a response, and its body. Closing it closes the connection.
    final class Response extends Bytes {
        private static final long UNTIL_CLOSED = Long.MAX_VALUE;

        final int status;
        final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        final List<String> setCookies = new ArrayList<>();
        private boolean isLast;
        private boolean hasMoreChunks;

        /// Of the body, or of its current chunk.
        private long bytesLeft = UNTIL_CLOSED;

        private Response(boolean hasOnlyHead) throws IOException {
            String first = nextLine();
            String[] words = first.split(" ", 3);
            status = (int) number(words.length < 2 ? first : words[1], 10);
            isLast = !words[0].equals("HTTP/1.1");
            for (String line = nextLine(); !line.isEmpty(); line = nextLine()) {
                header(line);
            }
            boolean isEmpty = hasOnlyHead || status == 204 || status == 304;
            hasMoreChunks &= !isEmpty;
            if (hasMoreChunks || isEmpty) {
                bytesLeft = 0;
            }
            isLast |= isCloseDelimited();
        }

        /// Whether the body has no length, and ends with the connection.
        boolean isCloseDelimited() {
            return bytesLeft == UNTIL_CLOSED;
        }

        private void header(String line) throws IOException {
            int colon = line.indexOf(':');
            String name = line.substring(0, Math.max(colon, 0));
            headers.merge(
                    name,
                    line.substring(colon + 1).strip(),
                    (first, next) -> name.equalsIgnoreCase("Link") ? first + ", " + next : next);
            String value = line.substring(colon + 1).toLowerCase(Locale.ROOT);
            switch (name.toLowerCase(Locale.ROOT)) {
                case "content-length" -> bytesLeft = number(value, 10);
                case "transfer-encoding" -> hasMoreChunks = value.contains("chunked");
                case "set-cookie" -> setCookies.add(line.substring(colon + 1).strip());
                case "connection" -> isLast |= value.contains("close");
                default -> {}
            }
        }

        /// Whether the server takes no further request on this connection.
        boolean isLast() {
            return isLast;
        }

        @Override
        public int read(byte[] into, int offset, int most) throws IOException {
            if (most == 0) {
                return 0;
            }
            if (bytesLeft == 0 && hasMoreChunks) {
                beginChunk();
            }
            if (bytesLeft == 0) {
                return -1;
            }
            int count = in.read(into, offset, (int) Math.min(most, bytesLeft));
            if (bytesLeft == UNTIL_CLOSED) {
                return count;
            }
            if (count < 0) {
                throw new EOFException("the node closed the connection");
            }
            bytesLeft -= count;
            return count;
        }

        private void beginChunk() throws IOException {
            String line = nextLine();
            if (line.isEmpty()) {
                line = nextLine(); // The first one ended the chunk before.
            }
            bytesLeft = number(line.split(";", 2)[0], 16);
            hasMoreChunks = bytesLeft > 0;
            while (!hasMoreChunks && !line.isEmpty()) {
                line = nextLine(); // Trailers
            }
        }

        @Override
        public void close() {
            HttpConnection.this.close();
        }
    }
}
