package dev.ordeal.search.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem.Port;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.ConnectionDecoder;
import dev.ordeal.virtual.protocol.Decoded;
import dev.ordeal.virtual.protocol.DecoderMemory;
import dev.ordeal.virtual.world.Event;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes the events of an application, one in each nanosecond. Calls to `db` and `cache` go through the real decoders.
public final class Calls {
    public static final Services SERVICES =
            new Services(
                    Stream.of("proxy", "api", "db", "cache")
                            .map(name -> Service.of(name, 1, List.of(new Port("client", 8000))))
                            .toList());

    public final List<Event> events = new ArrayList<>();

    private final DecoderMemory memory = new DecoderMemory();
    private final ConnectionDecoder postgres = new ConnectionDecoder(memory);
    private final ConnectionDecoder redis = new ConnectionDecoder(memory);

    public Calls() {
        postgres.decode(true, "\0\0\0\20\0\3\0\0user\0u\0\0".getBytes(UTF_8));
        redis.decode(true, "PING\r\n".getBytes(UTF_8));
    }

    /// Each is SQL in lower case, a pipeline of Redis commands with semicolons between them, an HTTP request, or `TLS`.
    public Calls send(String... calls) {
        for (String call : calls) {
            if (call.equals("TLS")) {
                undecoded("api", "db", "send to :5432 <64", Access.UNKNOWN);
            } else if (call.contains(" /")) {
                http("api", "db", call);
            } else if (Character.isLowerCase(call.charAt(0))) {
                byte[] query =
                        ByteBuffer.allocate(call.length() + 6)
                                .put((byte) 'Q')
                                .putInt(call.length() + 5)
                                .put(call.getBytes(UTF_8))
                                .array();
                add("api", "db", postgres.decode(true, query));
            } else {
                add(
                        "api",
                        "cache",
                        redis.decode(true, (call.replace("; ", "\r\n") + "\r\n").getBytes(UTF_8)));
            }
        }
        return this;
    }

    public Calls http(String from, String to, String request) {
        add(
                from,
                to,
                new ConnectionDecoder(memory)
                        .decode(true, (request + " HTTP/1.1\r\n\r\n").getBytes(UTF_8)));
        return this;
    }

    private void add(String from, String to, List<Decoded> decoded) {
        List<Decoded.Request> requests = decoded.stream().map(Decoded.Request.class::cast).toList();
        events.add(
                new Event(
                        nextNanos(),
                        from,
                        "send Q",
                        "",
                        "call " + requests.getFirst().name(),
                        "send to :5432 <512",
                        to,
                        true,
                        requests.stream()
                                .map(Decoded.Request::access)
                                .reduce(Access::and)
                                .orElseThrow()));
    }

    public Calls undecoded(String from, String to, String group, @Nullable Access access) {
        events.add(
                new Event(
                        nextNanos(),
                        from,
                        "send " + nextNanos(),
                        "",
                        "",
                        group,
                        to,
                        group.contains(" to "),
                        access));
        return this;
    }

    /// The response of a node to the client's HTTP request.
    public Calls answer(String node, String request) {
        events.add(
                new Event(
                        nextNanos(),
                        node,
                        "answer HTTP",
                        "",
                        "reply " + request,
                        "",
                        "",
                        false,
                        null));
        return this;
    }

    /// Disk calls and lines of the log.
    public Calls local(String node, String... kinds) {
        for (String kind : kinds) {
            events.add(new Event(nextNanos(), node, kind, ""));
        }
        return this;
    }

    private long nextNanos() {
        return events.size() + 1L;
    }

    public RequestTrace trace() {
        return answeredAfter(events.size());
    }

    public RequestTrace answeredAfter(int count) {
        return RunTrace.ofApplication(events, SERVICES).ofRequest(0, count, events.size());
    }
}
