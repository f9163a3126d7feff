package dev.ordeal.search.application;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.search.trace.Step;
import dev.ordeal.virtual.world.Event;
import java.io.Serializable;
import java.util.Map;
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

    static Site of(Step step) {
        return new Site(step.service(), step.event());
    }

    public static Map<String, String> servicesByNode(Services services) {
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
}
