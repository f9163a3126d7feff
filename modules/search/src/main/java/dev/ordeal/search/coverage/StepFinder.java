package dev.ordeal.search.coverage;

import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.virtual.world.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the distinct steps of a store's activities among their events. A step is a disk call, or a message or log line that is typical of
/// the activity. A loop contributes its first turns, and not each of them.
final class StepFinder {
    /// A kind of event is ordinary if a second of load without faults has it in at least this many of its ten slices. A snapshot has
    /// many events too, but all at one time.
    private static final int MIN_ORDINARY_SLICES = 4;

    private static final long SLICE_NANOS = 100_000_000;

    /// A later event of one kind is no step, because its number differs from run to run.
    private static final int MAX_NTH = 8;

    /// The first node with a kind of call has one role, such as leader or candidate, and the second has the other.
    private static final int ROLES = 2;

    private static final int MAX_MESSAGES = 4;
    private static final int MAX_LINES = 2;

    private final List<Event> healthy;
    private final Set<String> ordinaryKinds;
    private final Set<String> ordinarySorts;

    /// @param healthy the events of a second of load without faults
    StepFinder(List<Event> healthy) {
        this.healthy = healthy;
        Map<String, Set<Long>> slicesByKind = new HashMap<>();
        for (Event event : healthy) {
            slicesByKind
                    .computeIfAbsent(event.recurringKind(), kind -> new HashSet<>())
                    .add(event.nanos() / SLICE_NANOS);
        }
        slicesByKind.values().removeIf(slices -> slices.size() < MIN_ORDINARY_SLICES);
        ordinaryKinds = slicesByKind.keySet();
        ordinarySorts = ordinaryKinds.stream().map(Shapes::withoutSize).collect(Collectors.toSet());
    }

    private boolean isOrdinary(Event event) {
        return ordinaryKinds.contains(event.recurringKind());
    }

    private static boolean isSend(Event event) {
        return event.kind().startsWith(Event.SEND + " ");
    }

    private static boolean isDiskCall(Event event) {
        return Event.isOfDisk(event.kind());
    }

    List<ActivityStep> findInAppend() {
        List<Event> ordinary = healthy.stream().filter(this::isOrdinary).toList();
        List<ActivityStep> steps = findDiskSteps(Activity.APPEND, ordinary, 0);
        nameMessages(ordinary.stream().filter(StepFinder::isSend))
                .limit(MAX_MESSAGES)
                .forEach(name -> steps.add(new ActivityStep(Activity.APPEND, name, 1)));
        return steps;
    }

    /// Finds the disk calls of the first node that does more than append.
    ///
    /// @param events those of a load with many writes
    List<ActivityStep> findInSnapshot(List<Event> events) {
        List<Event> rare =
                events.stream().filter(event -> isDiskCall(event) && !isOrdinary(event)).toList();
        return rare.isEmpty()
                ? List.of()
                : findDiskSteps(
                        Activity.SNAPSHOT, filterByNode(rare, rare.getFirst().machine()), 0);
    }

    /// Finds the steps of an activity that a strike has caused, and during which no requests arrive.
    List<ActivityStep> findAfter(Strike cause, Activity activity, List<Event> events) {
        if (!activity.isOfChosenNode()) {
            return activity == Activity.ELECTION
                    ? findInElection(events)
                    : findDiskSteps(activity, events, 0);
        }
        Course course = cause.course();
        if (course == null || course.nodes().isEmpty()) {
            return List.of(); // The strike was added to the plan later.
        }
        String node = course.nodes().iterator().next().name();
        List<Event> own = filterByNode(events, node);
        // A node has recovered when it sends its first message.
        List<Event> recovery = own.stream().takeWhile(event -> !isSend(event)).toList();
        // The last calls come first, because the earliest are often those of a runtime.
        return activity == Activity.RESTART
                ? findDiskSteps(activity, recovery, 0).reversed()
                : findInTransfer(events, own, recovery.size());
    }

    /// Of the log lines, the last ones count, with which the new leader begins its work.
    private List<ActivityStep> findInElection(List<Event> events) {
        List<ActivityStep> steps = findDiskSteps(Activity.ELECTION, events, 0);
        List<Event> unusual = events.stream().filter(event -> !isOrdinary(event)).toList();
        Set<String> voters =
                events.stream()
                        .filter(StepFinder::isDiskCall)
                        .map(Event::machine)
                        .collect(Collectors.toSet());
        List<String> lines =
                unusual.stream()
                        .filter(event ->
                                !event.line().isEmpty() && voters.contains(event.machine()))
                        .map(Event::kind)
                        .distinct()
                        .toList();
        Stream<String> messages = nameMessages(unusual.stream().filter(StepFinder::isSend));
        List<ActivityStep> others =
                Stream.concat(
                                lines.reversed().stream().limit(MAX_LINES),
                                messages.limit(MAX_MESSAGES))
                        .map(name -> new ActivityStep(Activity.ELECTION, name, 1))
                        .toList();
        steps.addAll(0, others);
        return steps;
    }

    /// Finds the disk calls of the receiver, and the last unusual message before them. Empty if the receiver has only appended.
    ///
    /// @param recoveryEvents how many of the receiver's first events belong to its restart
    private List<ActivityStep> findInTransfer(
            List<Event> all, List<Event> ofReceiver, int recoveryEvents) {
        Event firstRare =
                ofReceiver.stream()
                        .skip(recoveryEvents)
                        .filter(event -> isDiskCall(event) && !isOrdinary(event))
                        .findFirst()
                        .orElse(null);
        if (firstRare == null) {
            return List.of();
        }
        List<ActivityStep> steps = findDiskSteps(Activity.TRANSFER, ofReceiver, recoveryEvents);
        nameMessages(
                        all.stream()
                                .takeWhile(event -> event.nanos() <= firstRare.nanos())
                                .filter(event -> event.peer().equals(firstRare.machine()))
                                .filter(event -> isSend(event) && !isOrdinary(event)))
                .reduce((earlier, later) -> later)
                .ifPresent(name -> steps.add(new ActivityStep(Activity.TRANSFER, name, 1)));
        return steps;
    }

    private static List<Event> filterByNode(List<Event> events, String node) {
        return events.stream().filter(event -> event.machine().equals(node)).toList();
    }

    /// Returns the distinct names of these messages. A name includes the size only if that tells the message from an ordinary one.
    private Stream<String> nameMessages(Stream<Event> messages) {
        return messages.map(Event::kind)
                .map(kind -> {
                    String sort = Shapes.withoutSize(kind);
                    return sort.equals(kind) || ordinarySorts.contains(sort) ? kind : sort + " *";
                })
                .distinct();
    }

    /// Finds the first disk call of each kind at a node. Unless the events repeat the whole activity, the second counts too, as a vote
    /// after a term does, and so does any that follows a new kind of call.
    ///
    /// @param skipped how many of the first events are only counted
    private static List<ActivityStep> findDiskSteps(
            Activity activity, List<Event> events, int skipped) {
        boolean isRepeated = activity == Activity.APPEND || activity == Activity.SNAPSHOT;
        Map<String, Integer> counts = new HashMap<>();
        events.subList(0, skipped).forEach(it -> counts.merge(it.recurringKind(), 1, Integer::sum));
        Map<List<String>, Integer> countsAtNode = new HashMap<>();
        Map<String, Set<String>> nodesByKind = new HashMap<>();
        Map<String, String> previousKinds = new HashMap<>();
        Set<List<String>> pairs = new HashSet<>();
        List<ActivityStep> steps = new ArrayList<>();
        for (Event event : events.subList(skipped, events.size())) {
            if (!isDiskCall(event)) {
                continue;
            }
            String kind = event.recurringKind();
            int nth = counts.merge(kind, 1, Integer::sum);
            int nthAtNode = countsAtNode.merge(List.of(event.machine(), kind), 1, Integer::sum);
            String previous = Objects.toString(previousKinds.put(event.machine(), kind), "");
            boolean followsNewKind = pairs.add(List.of(event.machine(), previous, kind));
            Set<String> nodes = nodesByKind.computeIfAbsent(kind, first -> new HashSet<>());
            if (nodes.size() < ROLES) {
                nodes.add(event.machine());
            }
            boolean isDistinct =
                    nthAtNode == 1 || (!isRepeated && (nthAtNode == 2 || followsNewKind));
            if (isDistinct && nth <= MAX_NTH && nodes.contains(event.machine())) {
                steps.add(new ActivityStep(activity, kind, nth));
            }
        }
        return steps;
    }
}
