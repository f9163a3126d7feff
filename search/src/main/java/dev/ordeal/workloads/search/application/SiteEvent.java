package dev.ordeal.workloads.search.application;

import dev.ordeal.nemesis.system.Services;
import dev.ordeal.virtual.world.Event;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An event at which a fault can fall.
///
/// @param peer the service to which a message goes; otherwise empty
/// @param isFromClient whether it is a message of the side that opened the connection
public record SiteEvent(long nanos, Site site, String peer, boolean isFromClient) {
    static List<SiteEvent> allOf(List<Event> events, Services services) {
        Map<String, String> serviceOf = Site.servicesByNode(services);
        Set<List<String>> decodedLinks =
                events.stream()
                        .filter(event -> Event.isMessage(event.decoded()))
                        .flatMap(event ->
                                Stream.of(
                                        List.of(event.machine(), event.peer()),
                                        List.of(event.peer(), event.machine())))
                        .collect(Collectors.toSet());
        return events.stream()
                .filter(event ->
                        serviceOf.containsKey(event.machine())
                                && !event.kind().startsWith(Event.LOG + " "))
                // What has no name in a decoded protocol is a handshake, a poll, a delivery or a
                // part of a message.
                .filter(event ->
                        !event.decoded().isEmpty()
                                || !decodedLinks.contains(List.of(event.machine(), event.peer())))
                .map(event ->
                        new SiteEvent(
                                event.nanos(),
                                new Site(serviceOf.getOrDefault(event.machine(), ""), name(event)),
                                serviceOf.getOrDefault(event.peer(), ""),
                                event.isFromClient()))
                .toList();
    }

    /// All answers to clients are one site, and so are texts that differ only in size.
    public static String name(Event event) {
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

    boolean isCall() {
        return site.kind() == Site.Kind.CALL && isFromClient;
    }

    boolean isReply() {
        return site.kind() == Site.Kind.REPLY || (site.kind() == Site.Kind.CALL && !isFromClient);
    }

    /// Its sender and its receiver.
    List<String> link() {
        return List.of(site.service(), peer);
    }
}
