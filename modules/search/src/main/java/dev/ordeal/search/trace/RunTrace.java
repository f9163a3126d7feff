package dev.ordeal.search.trace;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.virtual.protocol.Access;
import dev.ordeal.virtual.protocol.CallEffect;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.virtual.world.Events;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The events of a run, from which it makes the [RequestTrace] of any period. It leaves nothing out: its users rank the steps.
public final class RunTrace {
    /// The usual reads of text protocols that no decoder knows.
    private static final Pattern READING_WORD =
            Pattern.compile("\\w+ (to :\\d+ )?(GET|SELECT|SHOW|SCAN|KEYS|EXISTS)( .*)?");

    private final List<Event> events;
    private final boolean isApplication;

    /// Only the events of these nodes are steps. Occurrences are counted in each service.
    private final Map<String, String> serviceOfNode;

    private final Set<List<String>> decodedLinks = new HashSet<>();

    /// Each with its service.
    private final Set<List<String>> diskEvents = new HashSet<>();

    private RunTrace(List<Event> events, boolean isApplication, Map<String, String> serviceOfNode) {
        this.events = events;
        this.isApplication = isApplication;
        this.serviceOfNode = serviceOfNode;
        for (Event event : events) {
            if (isApplication && Event.isMessage(event.decoded())) {
                decodedLinks.add(List.of(event.machine(), event.peer()));
                decodedLinks.add(List.of(event.peer(), event.machine()));
            } else if (Event.isOfDisk(event.kind())) {
                diskEvents.add(List.of(service(event.machine()), name(event)));
            }
        }
    }

    public static RunTrace ofApplication(List<Event> events, Services services) {
        return new RunTrace(
                events,
                true,
                services.nodes().stream()
                        .collect(Collectors.toMap(NodeId::name, node -> services.of(node).name())));
    }

    /// Only these nodes, counted together, as the trigger of a strike at them counts.
    public static RunTrace at(List<NodeId> nodes, List<Event> events, boolean isApplication) {
        return new RunTrace(
                events,
                isApplication,
                nodes.stream().collect(Collectors.toMap(NodeId::name, node -> "")));
    }

    /// Whether it has all events up to this time. A very busy run keeps only its first ones.
    public boolean reaches(long nanos) {
        return events.size() < Events.MAX_RECORDED || nanos < events.getLast().nanos();
    }

    /// A period that belongs to no single request, so that all its steps count as late.
    public RequestTrace between(long fromNanos, long toNanos) {
        return ofRequest(fromNanos, fromNanos - 1, toNanos);
    }

    /// Includes both ends.
    public RequestTrace ofRequest(long sentNanos, long answeredNanos, long toNanos) {
        List<Event> period =
                events.stream()
                        .filter(event -> event.nanos() >= sentNanos && event.nanos() <= toNanos)
                        .toList();
        Occurrences occurrences = new Occurrences(period.stream().map(this::name));
        CallRoles roles = new CallRoles(period);
        Map<List<String>, Step> lastCalls = new HashMap<>();
        List<Step> steps = new ArrayList<>();
        for (Event event : period) {
            String service = service(event.machine());
            String name = name(event);
            Step.Kind kind = kind(event);
            Step call =
                    kind == Step.Kind.REPLY
                            ? lastCalls.get(List.of(event.peer(), event.machine()))
                            : null;
            Access access =
                    switch (kind) {
                        case CALL -> Objects.requireNonNullElse(event.access(), Access.UNKNOWN);
                        case REPLY -> call == null ? Access.UNKNOWN : call.access();
                        case ANSWER, DISK, NOISE -> Access.NONE;
                    };
            Role role =
                    switch (kind) {
                        case CALL -> probablyReads(event, name) ? Role.READ : roles.next(access);
                        case REPLY -> call == null ? Role.WRITE : call.role();
                        case ANSWER -> Role.ANSWER;
                        case DISK -> roleOnDisk(service, name);
                        case NOISE -> Role.INCIDENTAL;
                    };
            boolean isTraced = serviceOfNode.containsKey(event.machine());
            int nth = isTraced ? occurrences.next(service, event, name) : 0;
            Step step =
                    new Step(event, service, name, nth, kind, service(event.peer()), access, role);
            if (step.isCall()) {
                lastCalls.put(List.of(event.machine(), event.peer()), step);
            }
            if (isTraced) {
                steps.add(step);
            }
        }
        return new RequestTrace(steps, answeredNanos);
    }

    private String service(String node) {
        return serviceOfNode.getOrDefault(node, "");
    }

    private Step.Kind kind(Event event) {
        if (!Event.isMessage(event.kind())) {
            return Event.isOfDisk(event.kind()) ? Step.Kind.DISK : Step.Kind.NOISE;
        }
        Access access = event.access();
        if (event.decoded().isEmpty()
                && (access == null || !access.mayWrite())
                && decodedLinks.contains(List.of(event.machine(), event.peer()))) {
            return Step.Kind.NOISE;
        }
        if (event.isFromClient()) {
            return Step.Kind.CALL;
        }
        return event.kind().startsWith(Event.ANSWER) ? Step.Kind.ANSWER : Step.Kind.REPLY;
    }

    /// In an application, all answers to clients have one name, and so have texts that differ only in size.
    private String name(Event event) {
        String kind = event.kind();
        if (!isApplication || !Event.isMessage(kind)) {
            return event.recurringKind();
        }
        if (kind.startsWith(Event.ANSWER) && !event.isFromClient()) {
            return Event.ANSWER + " *";
        }
        if (!event.decoded().isEmpty()) {
            return event.decoded();
        }
        if (!event.group().isEmpty()) {
            return event.group();
        }
        int size = kind.lastIndexOf(" <");
        return size > Event.SEND.length() ? kind.substring(0, size) + " *" : kind;
    }

    /// This only ranks a call: its access stays unknown.
    private static boolean probablyReads(Event call, String name) {
        return call.decoded().isEmpty() && READING_WORD.matcher(name).matches();
    }

    /// A file is temporary if it has a random name or is deleted, and is never synced.
    private Role roleOnDisk(String service, String name) {
        if (name.startsWith("fsync ") || name.startsWith("rename ")) {
            return Role.SYNC;
        }
        String file = name.substring(name.indexOf(' ') + 1);
        Predicate<String> happens =
                verb -> diskEvents.contains(List.of(service, verb + " " + file));
        boolean isKept = happens.test("fsync") || happens.test("rename");
        return isKept || !(file.contains("?") || happens.test("unlink"))
                ? Role.FILE
                : Role.INCIDENTAL;
    }

    /// Counts events as triggers do: under each of their names, and under each wildcard that matches them.
    private static final class Occurrences {
        private final List<String> wildcards;
        private final Map<List<String>, Integer> counts = new HashMap<>();

        Occurrences(Stream<String> names) {
            wildcards = names.filter(name -> name.endsWith(" *")).distinct().toList();
        }

        int next(String service, Event event, String name) {
            Set<String> names =
                    new HashSet<>(List.of(event.kind(), event.decoded(), event.group()));
            wildcards.stream().filter(event::isNamed).forEach(names::add);
            names.forEach(each -> counts.merge(List.of(service, each), 1, Integer::sum));
            return Objects.requireNonNull(counts.get(List.of(service, name)));
        }
    }

    /// Places the calls of a period in their transactions.
    private static final class CallRoles {
        /// Without the end of its transaction in sight, a write may have taken effect at once, as in a MyISAM table.
        private final Set<Integer> ended;

        private final Set<Integer> haveWritten = new HashSet<>();

        CallRoles(List<Event> period) {
            ended =
                    period.stream()
                            .flatMap(event -> Stream.ofNullable(event.access()))
                            .filter(access ->
                                    access.commits() || access.effect() == CallEffect.ROLLBACK)
                            .map(Access::transaction)
                            .collect(Collectors.toSet());
        }

        Role next(Access call) {
            if (!call.mayWrite()) {
                return Role.READ;
            }
            if (call.effect() == CallEffect.COMMIT) {
                return Role.COMMIT;
            }
            if (call.commits() || !ended.contains(call.transaction())) {
                return Role.WRITE;
            }
            return haveWritten.add(call.transaction())
                    ? Role.FIRST_IN_TRANSACTION
                    : Role.LATER_IN_TRANSACTION;
        }
    }
}
