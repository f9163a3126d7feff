package dev.ordeal.virtual.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.virtual.protocol.Decoded.Purpose;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// HTTP/1.0 and 1.1 (RFC 9112). The text of a message is its first line, the headers that decide about retries and races, and its body.
final class Http implements Protocol {
    private static final Pattern REQUEST_LINE = Pattern.compile("([A-Z-]+ \\S+) HTTP/1\\.[01]");
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([0-9]{3}.*)");
    private static final Pattern END_OF_METHOD_OR_PATH = Pattern.compile("[ ?]");
    private static final Pattern SHOWN_HEADER =
            Pattern.compile("idempotency|^if-(none-)?match$|^location$");
    private static final Pattern SECRET_HEADER =
            Pattern.compile(
                    "(token|secret|password|api-?key|master-key|auth|[cx]srf|session|session-?id|jwt)$");

    /// RFC 9110, 9.2.1. Several paths may lead to the same data, so a call names none.
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    /// Shorter cookies are mostly preferences.
    private static final int MIN_SESSION_COOKIE = 16;

    private enum Part {
        FIRST_LINE,
        HEADERS,
        BODY,
        CHUNK_SIZE,
        CHUNK,
        TRAILERS,
        COMPLETE
    }

    private static final class Message {
        Part part = Part.FIRST_LINE;
        String head = "";
        final ByteArrayOutputStream body = new ByteArrayOutputStream();
        boolean isChunked;
        boolean isCompressed;

        /// Of the body or the chunk; negative: it ends with the connection.
        long bytesLeft = -1;

        String text() {
            String content =
                    isCompressed ? "(compressed)" : Texts.of(ByteBuffer.wrap(body.toByteArray()));
            return (head + " " + content).strip();
        }

        int status() {
            return Integer.parseInt(head.substring(0, 3));
        }
    }

    private final Consumer<Decoded> out;
    private final Deque<String> openMethods = new ArrayDeque<>();
    private Message request = new Message();
    private Message response = new Message();

    /// The server has responded before the body of the request was complete.
    private boolean isAnsweredEarly;

    Http(Consumer<Decoded> out) {
        this.out = out;
    }

    @Override
    public String name() {
        return "http";
    }

    @Override
    public boolean readClient(Input input) {
        boolean advanced = read(request, input);
        if (request.part == Part.COMPLETE) {
            if (!isAnsweredEarly) {
                emitRequest();
            }
            isAnsweredEarly = false;
            request = new Message();
        }
        return advanced;
    }

    @Override
    public boolean readServer(Input input) {
        boolean advanced = read(response, input);
        if (response.part == Part.COMPLETE) {
            int status = response.status();
            boolean isTunnel = status == 101 || "CONNECT".equals(openMethods.peek());
            if (status >= 200 || isTunnel) {
                emitResponse();
            }
            Protocol.require(!isTunnel, "no other protocol");
            response = new Message();
        }
        return advanced;
    }

    @Override
    public void serverClosed() {
        if (response.part == Part.BODY && response.bytesLeft < 0) {
            emitResponse();
            response = new Message();
        }
    }

    private void emitRequest() {
        String[] words = END_OF_METHOD_OR_PATH.split(request.head, 3);
        openMethods.add(words[0]);
        out.accept(
                new Decoded.Request(
                        words[0] + " " + Texts.withoutIds(words[1]),
                        request.text(),
                        Purpose.WORK,
                        Access.of(
                                SAFE_METHODS.contains(words[0])
                                        ? CallEffect.READ
                                        : CallEffect.WRITE,
                                Access.ANY)));
    }

    private void emitResponse() {
        if (openMethods.isEmpty() && request.part != Part.FIRST_LINE) {
            isAnsweredEarly = true;
            emitRequest();
        }
        if (openMethods.poll() != null) {
            out.accept(new Decoded.Response(response.text(), response.status() >= 400));
        }
    }

    private boolean read(Message message, Input input) {
        if (message.part == Part.BODY || message.part == Part.CHUNK) {
            readBody(message, input);
            return true;
        }
        String line = input.line();
        if (line == null) {
            return false;
        }
        if (line.isEmpty()) {
            message.part =
                    switch (message.part) {
                        case HEADERS -> afterHeaders(message);
                        case TRAILERS -> Part.COMPLETE;
                        case FIRST_LINE, BODY, CHUNK_SIZE, CHUNK, COMPLETE -> message.part;
                    };
        } else if (message.part == Part.FIRST_LINE) {
            Matcher first = (message.equals(request) ? REQUEST_LINE : STATUS_LINE).matcher(line);
            Protocol.require(first.matches(), "HTTP/1");
            message.head = first.group(1).strip();
            message.part = Part.HEADERS;
        } else if (message.part == Part.HEADERS) {
            readHeader(message, line);
        } else if (message.part == Part.CHUNK_SIZE) {
            message.bytesLeft = Long.parseUnsignedLong(line.split(";", 2)[0].strip(), 16);
            message.part = message.bytesLeft == 0 ? Part.TRAILERS : Part.CHUNK;
        }
        return true;
    }

    private static void readBody(Message message, Input input) {
        int length =
                message.bytesLeft < 0
                        ? input.available()
                        : (int) Math.min(input.available(), message.bytesLeft);
        ByteBuffer bytes = Objects.requireNonNull(input.take(length));
        message.body.writeBytes(
                Input.bytes(Input.field(bytes, Texts.MAX_VALUE + 1 - message.body.size())));
        message.bytesLeft -= length;
        if (message.bytesLeft == 0) {
            message.part = message.isChunked ? Part.CHUNK_SIZE : Part.COMPLETE;
        }
    }

    private Part afterHeaders(Message message) {
        boolean isRequest = message.equals(request);
        if (!isRequest && forbidsBody(message.status())) {
            return Part.COMPLETE;
        }
        if (message.isChunked) {
            return Part.CHUNK_SIZE;
        }
        return message.bytesLeft == 0 || (isRequest && message.bytesLeft < 0)
                ? Part.COMPLETE
                : Part.BODY;
    }

    private boolean forbidsBody(int status) {
        String method = openMethods.peek();
        return status < 200
                || status == 204
                || status == 304
                || "HEAD".equals(method)
                || "CONNECT".equals(method);
    }

    private void readHeader(Message message, String line) {
        int colon = line.indexOf(':');
        String name = line.substring(0, Math.max(0, colon)).toLowerCase(Locale.ROOT);
        String value = line.substring(colon + 1).strip();
        switch (name) {
            case "content-length" -> message.bytesLeft = Long.parseUnsignedLong(value);
            case "transfer-encoding" ->
                    message.isChunked = value.toLowerCase(Locale.ROOT).endsWith("chunked");
            case "content-encoding" -> message.isCompressed = !value.equals("identity");
            case "authorization", "proxy-authorization" -> readAuthorization(value);
            case "cookie" -> List.of(value.split(";", -1)).forEach(this::readCookie);
            case "set-cookie" -> readCookie(value.split(";", 2)[0]);
            default -> {
                if (SHOWN_HEADER.matcher(name).find()) {
                    message.head = Texts.cut(message.head + " [" + line + "]", Texts.MAX_TEXT);
                } else if (SECRET_HEADER.matcher(name).find()) {
                    out.accept(new Decoded.Credential(value));
                }
            }
        }
    }

    private void readAuthorization(String value) {
        String token = value.substring(value.indexOf(' ') + 1);
        out.accept(new Decoded.Credential(token));
        if (value.matches("(?i)basic [a-z0-9+/]+={0,2}") && token.length() % 4 == 0) {
            String login = new String(Base64.getDecoder().decode(token), UTF_8);
            // Some APIs take their key as the user, with an empty password.
            out.accept(new Decoded.Credential(login.replaceFirst("^[^:]*:(?=.)|:$", "")));
        }
    }

    private void readCookie(String cookie) {
        String value = cookie.substring(cookie.indexOf('=') + 1).strip();
        if (value.length() >= MIN_SESSION_COOKIE) {
            out.accept(new Decoded.Credential(value));
        }
    }
}
