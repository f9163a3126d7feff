package dev.ordeal.descriptions.http;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.IdentityInputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.LazyLaxLineParser;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.message.RequestLine;

/// A connection to a server of HTTP/1.1 that carries one request at a time, on the caller's thread. The JDK's client hands each
/// request from thread to thread, which takes a sixth of a run of etcd in virtual time.
public final class HttpConnection implements AutoCloseable {
    private static final int BUFFER_BYTES = 8192;

    final Endpoint server;
    private final TimedChannel channel;
    private final InputStream in;
    private final OutputStream out;
    private final SessionInputBufferImpl buffer = new SessionInputBufferImpl(BUFFER_BYTES);

    /// The same bytes as [#in], for whatever must not end with the connection. HttpCore would take a head that is cut off for a whole one.
    private final InputStream unfinished =
            new BulkInput() {
                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                    int count = in.read(into, offset, length);
                    if (count < 0) {
                        throw new EOFException("the node closed the connection");
                    }
                    return count;
                }
            };

    /// Connects, and completes the handshake of TLS. If that fails, nothing of a request has been sent.
    HttpConnection(Endpoint server, Duration timeout) throws IOException {
        this.server = server;
        channel = new TimedChannel(server.address(), System.nanoTime() + timeout.toNanos());
        try {
            Tls tls = server.tls();
            Socket secure = tls == null ? null : tls.shakeHands(channel, server.address());
            in = secure == null ? channel.in : secure.getInputStream();
            out = secure == null ? channel.out : secure.getOutputStream();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /// Sends a request in one piece, and returns it for [#readResponse]. `Host` and `Content-Length` are added.
    ClassicHttpRequest write(
            String method,
            String path,
            Map<String, String> headers,
            byte[] body,
            long deadlineNanos)
            throws IOException {
        channel.setDeadline(deadlineNanos);
        ClassicHttpRequest request = new BasicClassicHttpRequest(method, null, null, path);
        if (headers.keySet().stream().noneMatch("Host"::equalsIgnoreCase)) {
            request.addHeader("Host", server.address());
        }
        headers.forEach(request::addHeader);
        if (body.length > 0 || List.of("POST", "PUT", "PATCH").contains(method)) {
            request.addHeader("Content-Length", body.length);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        writeLine(new RequestLine(request).toString(), bytes);
        for (Header header : request.getHeaders()) {
            writeLine(header.getName() + ": " + header.getValue(), bytes);
        }
        writeLine("", bytes);
        bytes.writeBytes(body);
        bytes.writeTo(out);
        out.flush();
        return request;
    }

    /// Writes a line of the head. HttpCore's writer would replace some bytes that a cookie may have.
    private static void writeLine(String line, ByteArrayOutputStream bytes) {
        bytes.writeBytes(HeaderText.encode(line));
        bytes.write('\r');
        bytes.write('\n');
    }

    /// Reads the head of the response to the request that was written.
    ///
    /// @throws HttpTimeoutException after the deadline, here or when the body is read
    Response readResponse(ClassicHttpRequest request, long deadlineNanos) throws IOException {
        channel.setDeadline(deadlineNanos);
        try {
            var parser =
                    new DefaultHttpResponseParser(
                            Http1Config.DEFAULT, LazyLaxLineParser.INSTANCE, null);
            HttpResponse head;
            do {
                head = parser.parse(buffer, unfinished);
            } while (head.getCode() / 100 == 1);
            return new Response(request, head);
        } catch (HttpException | IllegalArgumentException e) {
            throw new IOException(
                    server.address() + " does not answer in HTTP: " + e.getMessage(), e);
        }
    }

    /// Whether the server has left this idle connection open and silent. A request on a closed one would have an unknown outcome, and
    /// spare bytes would be taken for its response.
    boolean isStillOpen() {
        try {
            return !buffer.hasBufferedData() && in.available() == 0 && channel.isSilent();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        channel.close();
    }

    /// The status of a response, and its body. Closing it closes the connection.
    public final class Response extends FilterInputStream {
        public final int status;
        final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        final List<String> setCookies;

        /// Whether the server takes no further request on this connection.
        final boolean isLast;

        private Response(ClassicHttpRequest request, HttpResponse head) {
            super(InputStream.nullInputStream());
            status = head.getCode();
            for (Header header : head.getHeaders()) {
                boolean isList = header.getName().equalsIgnoreCase("Link");
                headers.merge(
                        header.getName(),
                        HeaderText.decode(header.getValue()),
                        (first, next) -> isList ? first + ", " + next : next);
            }
            setCookies =
                    Stream.of(head.getHeaders("Set-Cookie"))
                            .map(header -> HeaderText.decode(header.getValue()))
                            .toList();
            isLast = !DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, head, null);
            if (MessageSupport.canResponseHaveBody(request.getMethod(), head)) {
                in = openBody();
            }
        }

        private InputStream openBody() {
            String coding = headers.getOrDefault("Transfer-Encoding", "");
            if (coding.toLowerCase(Locale.ROOT).contains("chunked")) {
                return new ChunkedInputStream(buffer, unfinished);
            }
            String length = headers.get("Content-Length");
            return length == null
                    ? new IdentityInputStream(buffer, HttpConnection.this.in)
                    : new ContentLengthInputStream(buffer, unfinished, Long.parseLong(length));
        }

        HttpConnection connection() {
            return HttpConnection.this;
        }

        /// Whether the body has no length, and ends with the connection.
        boolean isCloseDelimited() {
            return in instanceof IdentityInputStream;
        }

        @Override
        public void close() {
            HttpConnection.this.close();
        }
    }
}
