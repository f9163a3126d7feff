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
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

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

    /// The sites of the events whose times count, each with the time of its first event.
    static Map<Site, Long> allOf(List<Event> events, Services services, LongPredicate counts) {
        Map<Site, Long> sites = new LinkedHashMap<>();
        for (SiteEvent event : SiteEvent.allOf(events, services)) {
            if (counts.test(event.nanos())) {
                sites.putIfAbsent(event.site(), event.nanos());
            }
        }
        return sites;
    }

    static Map<String, String> servicesByNode(Services services) {
        return services.nodes().stream()
                .collect(Collectors.toMap(NodeId::name, node -> services.of(node).name()));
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
        return onlyReads(event);
    }

    public static boolean onlyReads(String event) {
        String[] words = event.split(" ", 2);
        return (words[0].equals(Event.CALL) || words[0].equals(Event.REPLY))
                && Set.of(CallEffect.READ, CallEffect.BEGIN).contains(CallEffect.of(words[1]));
    }
}
