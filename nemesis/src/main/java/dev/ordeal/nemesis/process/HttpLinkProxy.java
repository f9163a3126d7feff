package dev.ordeal.nemesis.process;

import static java.util.stream.Collectors.joining;

import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The HTTP proxy of one node. It hands each connection over to the [LinkProxy], for the link to its host. Each connection carries one request,
/// because a client could otherwise send requests for several hosts, and so for several links, over one connection.
final class HttpLinkProxy {
    /// With what was read beyond it, a head must fit into the buffer of a link.
    private static final int MAX_HEAD = 32 * 1024;

    private static final int READ_BYTES = 2048;
    private static final String END_OF_HEAD = "\r\n\r\n";
    private static final Pattern CONNECTION_FIELD = Pattern.compile("(?i)(proxy-)?connection:");

    /// @param doors finds the proxy's port for a host; empty: there is no such host
    static ServerSocketChannel open(LinkProxy links, Function<String, Optional<Address>> doors)
            throws IOException {
        return Splice.serve(client -> serve(client, links, doors));
    }

    private static void serve(
            SocketChannel client, LinkProxy links, Function<String, Optional<Address>> doors) {
        try {
            String received = readThroughHead(client);
            int bodyStart = received.indexOf(END_OF_HEAD) + END_OF_HEAD.length();
            Head head = Head.parse(received.substring(0, bodyStart));
            Optional<Address> door = doors.apply(head.host());
            if (door.isEmpty()) {
                refuse(client);
                return;
            }
            if (head.tunnel()) {
                say(client, "HTTP/1.1 200 Connection established\r\n\r\n");
            }
            String beginning = head.forwarded() + received.substring(bodyStart);
            links.adopt(door.get(), client, beginning.getBytes(StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            Splice.close(client);
        }
    }

    /// Returns the head of a request, and as much of its body as has come with it.
    private static String readThroughHead(SocketChannel client) throws IOException {
        StringBuilder received = new StringBuilder();
        ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES);
        while (received.indexOf(END_OF_HEAD) < 0) {
            if (received.length() >= MAX_HEAD || client.read(buffer.clear()) < 0) {
                throw new IOException("the head of the request is incomplete or too long");
            }
            received.append(
                    new String(buffer.array(), 0, buffer.position(), StandardCharsets.ISO_8859_1));
        }
        return received.toString();
    }

    private static void refuse(SocketChannel client) throws IOException {
        try (client) {
            say(client, "HTTP/1.1 502 Bad Gateway\r\n\r\n");
            client.shutdownOutput();
            // The client would not read the answer if the rest of its request were refused.
            Channels.newInputStream(client).transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void say(SocketChannel to, String text) throws IOException {
        to.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /// The head of an HTTP request to a proxy, and its form for the target. With `CONNECT` it asks for a tunnel.
    record Head(String host, boolean tunnel, String forwarded) {
        static Head parse(String text) throws IOException {
            List<String> lines = text.lines().filter(line -> !line.isEmpty()).toList();
            String[] request = lines.isEmpty() ? new String[0] : lines.getFirst().split(" ", -1);
            if (request.length != 3) {
                throw new IOException("not a request: " + text.strip());
            }
            if (request[0].equals("CONNECT")) {
                return new Head(request[1].substring(0, request[1].lastIndexOf(':')), true, "");
            }
            URI uri;
            try {
                uri = URI.create(request[1]);
            } catch (IllegalArgumentException e) {
                throw new IOException("not an address: " + request[1], e);
            }
            if (uri.getHost() == null) {
                throw new IOException("not an address of a host: " + request[1]);
            }
            String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
            String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
            String fields =
                    lines.stream()
                            .skip(1)
                            .filter(line -> !CONNECTION_FIELD.matcher(line).lookingAt())
                            .map(line -> line + "\r\n")
                            .collect(joining());
            String head = request[0] + " " + path + query + " " + request[2] + "\r\n" + fields;
            return new Head(uri.getHost(), false, head + "Connection: close\r\n\r\n");
        }
    }
}
