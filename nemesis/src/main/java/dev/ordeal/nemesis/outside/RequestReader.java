package dev.ordeal.nemesis.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/// Reads the HTTP/1.1 requests of one connection.
///
/// @param out takes `100 Continue`
record RequestReader(InputStream in, OutputStream out) {
    private static final int MAX_LINE_BYTES = 64 << 10;
    private static final int MAX_HEADERS = 1_000;
    private static final int MAX_BODY_BYTES = 16 << 20;
    private static final Pattern REQUEST_LINE =
            Pattern.compile("([A-Z]+) (?:https?://[^/ ]+)?([^ ]+) HTTP/1\\.([01])");

    /// @throws EOFException if the connection ends before a request is complete
    /// @throws ProtocolException if the request is malformed or too long
    StubRequest next() throws IOException {
        String first = line();
        Matcher words = REQUEST_LINE.matcher(first.isEmpty() ? line() : first);
        if (!words.matches()) {
            throw new ProtocolException("it is not HTTP/1.1");
        }
        Map<String, String> headers = headers();
        if ("100-continue".equalsIgnoreCase(headers.get("expect"))) {
            out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(UTF_8));
        }
        byte[] body =
                "chunked".equalsIgnoreCase(headers.get("transfer-encoding"))
                        ? chunks()
                        : bytes(length(headers.getOrDefault("content-length", "0"), 10));
        if ("gzip".equalsIgnoreCase(headers.get("content-encoding"))) {
            body = gunzip(body);
            requireSmall(body.length);
        }
        boolean isLast =
                words.group(3).equals("0")
                        || headers.getOrDefault("connection", "")
                                .toLowerCase(Locale.ROOT)
                                .contains("close");
        return new StubRequest(
                words.group(1), words.group(2), headers, new String(body, UTF_8), isLast);
    }

    private Map<String, String> headers() throws IOException {
        Map<String, String> headers = new TreeMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(':');
            if (colon < 1 || headers.size() == MAX_HEADERS) {
                throw new ProtocolException("its headers are malformed");
            }
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        return headers;
    }

    private byte[] chunks() throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int size; (size = length(line().split(";", 2)[0], 16)) > 0; ) {
            requireSmall(body.size() + (long) size);
            body.write(bytes(size));
            if (!line().isEmpty()) {
                throw new ProtocolException("a chunk is longer than its size");
            }
        }
        var unusedTrailers = headers();
        return body.toByteArray();
    }

    private static byte[] gunzip(byte[] body) throws ProtocolException {
        try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(body))) {
            return plain.readNBytes(MAX_BODY_BYTES + 1);
        } catch (IOException e) {
            throw new ProtocolException("its body is not gzip");
        }
    }

    private static int length(String text, int radix) throws ProtocolException {
        if (!text.strip().matches(radix == 16 ? "\\p{XDigit}{1,15}" : "\\d{1,18}")) {
            throw new ProtocolException("its length is not a number");
        }
        long length = Long.parseLong(text.strip(), radix);
        requireSmall(length);
        return (int) length;
    }

    private static void requireSmall(long length) throws ProtocolException {
        if (length > MAX_BODY_BYTES) {
            throw new ProtocolException("its body has more than 16 MiB");
        }
    }

    private byte[] bytes(int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException();
        }
        return bytes;
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            if (line.size() == MAX_LINE_BYTES) {
                throw new ProtocolException("a line has more than 64 KiB");
            }
            line.write(next);
        }
        return line.toString(UTF_8).stripTrailing();
    }
}
