package dev.ordeal.nemesis.docker;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A Unix socket in front of the machine's Docker engine, which can fail as an engine does. Only its own clients notice that.
final class EngineRelay implements AutoCloseable {
    private static final Pattern REQUEST =
            Pattern.compile("(GET|HEAD|POST|PUT|DELETE) (/v[0-9.]+)?(/[^ ?]*)\\S* HTTP/1\\.1\r\n");
    private static final String ERROR = "{\"message\":\"the relay has refused it\"}";

    enum Failure {
        /// The request gets an internal error, and is not carried out.
        ERROR,

        /// The request is never answered.
        HANG,

        /// The request is carried out, but its connection breaks before the response.
        DISCONNECT
    }

    /// Lets one request fail.
    ///
    /// @param occurrence which request of this kind, from 1
    record Injection(String kind, int occurrence, Failure failure) {}

    private final Path socket;
    private final Set<SocketChannel> connections = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    final Set<String> unversionedPaths = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Injection injection;
    private volatile boolean isFrozen;
    private @Nullable ServerSocketChannel listener;

    EngineRelay(Path directory) throws IOException {
        socket = directory.resolve("engine.sock");
        open();
    }

    /// The value of `DOCKER_HOST` for its clients.
    String address() {
        return "unix://" + socket;
    }

    /// The number of requests of each kind so far, such as `POST /containers/*/kill`.
    Map<String, Integer> counts() {
        return new TreeMap<>(counts);
    }

    void inject(Injection one) {
        injection = one;
    }

    /// While it is frozen, it accepts connections and passes nothing on.
    void setFrozen(boolean frozen) {
        isFrozen = frozen;
    }

    void open() throws IOException {
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                        .bind(UnixDomainSocketAddress.of(socket), 256);
        listener = server;
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    SocketChannel client = server.accept();
                    Thread.startVirtualThread(() -> relay(client));
                }
            } catch (IOException closed) {
                // The relay is closed.
            }
        });
    }

    private void relay(SocketChannel client) {
        String engineSocket =
                System.getenv()
                        .getOrDefault("DOCKER_HOST", "/var/run/docker.sock")
                        .replace("unix://", "");
        connections.add(client);
        AtomicBoolean losesResponse = new AtomicBoolean();
        try (client;
                SocketChannel engine =
                        SocketChannel.open(UnixDomainSocketAddress.of(engineSocket))) {
            Thread responses =
                    Thread.startVirtualThread(() -> copyResponses(engine, client, losesResponse));
            try {
                copyRequests(client, engine, losesResponse);
            } finally {
                engine.shutdownOutput();
            }
            responses.join();
        } catch (IOException | InterruptedException ended) {
            // One side has closed the connection.
        } finally {
            connections.remove(client);
        }
    }

    /// Clients wait for a response before their next request, so each request begins with a read of its own.
    private void copyRequests(
            SocketChannel client, SocketChannel engine, AtomicBoolean losesResponse)
            throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(64 << 10);
        boolean hangs = false;
        while (client.read(bytes.clear()) >= 0) {
            Failure failure =
                    chooseFailure(
                            new String(
                                    bytes.array(),
                                    0,
                                    bytes.position(),
                                    StandardCharsets.ISO_8859_1));
            hangs |= isFrozen || failure == Failure.HANG;
            if (failure == Failure.ERROR) {
                String response =
                        "HTTP/1.1 500 Internal Server Error\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s"
                                .formatted(ERROR.length(), ERROR);
                client.write(StandardCharsets.UTF_8.encode(response));
                hangs = true; // The rest of the request is dropped.
            } else if (failure == Failure.DISCONNECT) {
                losesResponse.set(true);
            }
            if (!hangs) {
                engine.write(bytes.flip());
            }
        }
    }

    private @Nullable Failure chooseFailure(String text) {
        Matcher request = REQUEST.matcher(text);
        if (!request.lookingAt()) {
            return null;
        }
        if (request.group(2) == null) {
            unversionedPaths.add(request.group(3));
        }
        String kind =
                request.group(1)
                        + " "
                        + request.group(3)
                                .replaceFirst("^/(\\w+)/(?!(json|create)$)[^/]+", "/$1/*");
        int occurrence = counts.merge(kind, 1, Integer::sum);
        Injection planned = injection;
        return planned != null && planned.kind.equals(kind) && planned.occurrence == occurrence
                ? planned.failure
                : null;
    }

    private void copyResponses(
            SocketChannel engine, SocketChannel client, AtomicBoolean losesResponse) {
        ByteBuffer bytes = ByteBuffer.allocate(64 << 10);
        try (client) {
            while (engine.read(bytes.clear()) >= 0 && !losesResponse.get()) {
                if (!isFrozen) {
                    client.write(bytes.flip());
                }
            }
        } catch (IOException ended) {
            // One side has closed the connection.
        }
    }

    /// Breaks all connections, and refuses new ones until it is [opened][#open] again.
    @Override
    public void close() throws IOException {
        if (listener != null) {
            listener.close();
        }
        Files.deleteIfExists(socket);
        for (SocketChannel connection : connections) {
            connection.close();
        }
    }
}
