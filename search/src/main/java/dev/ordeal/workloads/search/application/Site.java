package dev.ordeal.workloads.search.application;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.virtual.protocol.CallEffect;
import dev.ordeal.virtual.world.Event;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where a fault can fall: at a kind of event of one service.
///
/// @param service empty if the nodes are only numbered
/// @param event as a trigger names it, or [#IDLE] or [#UNDER_LOAD]
public record Site(String service, String event) implements Serializable {
    static final String IDLE = "while idle";
    static final String UNDER_LOAD = "under load";

    /// For the faults of the whole network, and of outside services.
    static final Site EVERYWHERE = new Site("all services", UNDER_LOAD);

    enum Kind {
        /// A request to another service, or a message between services that was not decoded.
        CALL,
        /// A decoded response to another service.
        REPLY,
        /// A response to a client.
        ANSWER,
        DISK,
        IDLE,
        LOAD,
        EVERYWHERE
    }

    /// The sites of the events in a span of time, each with the time of its first event.
    static Map<Site, Long> allOf(
            List<Event> events, Services services, long fromNanos, long toNanos) {
        Map<String, String> serviceOf = servicesByNode(services);
        Set<List<String>> decodedLinks =
                events.stream()
                        .filter(event -> Event.isMessage(event.decoded()))
                        .flatMap(event ->
                                Stream.of(
                                        List.of(event.machine(), event.peer()),
                                        List.of(event.peer(), event.machine())))
                        .collect(Collectors.toSet());
        Map<Site, Long> sites = new LinkedHashMap<>();
        for (Event event : events) {
            String service = serviceOf.get(event.machine());
            // What has no name in a decoded protocol is a handshake, a poll, a delivery or a part
            // of a message.
            boolean isNoise =
                    event.decoded().isEmpty()
                            && decodedLinks.contains(List.of(event.machine(), event.peer()));
            if (service != null
                    && !isNoise
                    && event.nanos() >= fromNanos
                    && event.nanos() < toNanos
                    && !event.kind().startsWith(Event.LOG + " ")) {
                sites.putIfAbsent(new Site(service, name(event)), event.nanos());
            }
        }
        return sites;
    }

    static Map<String, String> servicesByNode(Services services) {
        return services.nodes().stream()
                .collect(Collectors.toMap(NodeId::name, node -> services.of(node).name()));
    }

    /// All answers to clients are one site, and so are texts that differ only in size.
    private static String name(Event event) {
        String kind = event.kind();
        if (kind.startsWith(Event.ANSWER + " ") && !event.decoded().startsWith(Event.CALL)) {
            return Event.ANSWER + " *";
        }
        if (!event.decoded().isEmpty()) {
            return event.decoded();
        }
        if (!event.group().isEmpty()) {
            return event.group();
        }
        int size = kind.lastIndexOf(" <");
        return Event.isMessage(kind) && size > Event.SEND.length()
                ? kind.substring(0, size) + " *"
                : kind;
    }

    Kind kind() {
        if (event.equals(UNDER_LOAD)) {
            return equals(EVERYWHERE) ? Kind.EVERYWHERE : Kind.LOAD;
        }
        return switch (event.split(" ", 2)[0]) {
            case Event.SEND, Event.CALL -> Kind.CALL;
            case Event.REPLY -> Kind.REPLY;
            case Event.ANSWER -> Kind.ANSWER;
            default -> event.equals(IDLE) ? Kind.IDLE : Kind.DISK;
        };
    }

    /// Whether several messages of one request may have its name.
    boolean isAmbiguous() {
        return event.startsWith(Event.SEND + " ") || event.equals(Event.ENCRYPTED_CALL);
    }

    boolean hasEvent() {
        return !event.equals(IDLE) && !event.equals(UNDER_LOAD);
    }

    /// Whether it is known to change nothing, so that a fault there is less likely to matter.
    boolean onlyReads() {
        String[] words = event.split(" ", 2);
        return (words[0].equals(Event.CALL) || words[0].equals(Event.REPLY))
                && Set.of(CallEffect.READ, CallEffect.BEGIN).contains(CallEffect.of(words[1]));
    }
}
