package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The partitions of a history. They tell whether a write could have reached the node that answered a read.
public final class Partitions {
    /// @param untilNanos [Long#MAX_VALUE] if it was never healed
    private record Cut(long sinceNanos, long untilNanos, List<Direction> links) {}

    private final History history;
    private final Set<String> nodes = new HashSet<>();
    private final List<Cut> cuts = new ArrayList<>();

    Partitions(History history) {
        this.history = history;
        IntStream.range(0, history.size())
                .mapToObj(history::node)
                .filter(Objects::nonNull)
                .forEach(nodes::add);
        Set<Object> withoutEffect = findStrikesWithoutEffect(history);
        Map<Object, NemesisEvent.FaultInjected> inForce = new HashMap<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultInjected injected
                    && !injected.cut().isEmpty()
                    && !withoutEffect.contains(injected.fault().strike())) {
                injected.cut().forEach(link -> nodes.addAll(List.of(link.from(), link.to())));
                addCut(inForce.put(injected.fault().strike(), injected), event.timeNanos());
            } else if (event instanceof NemesisEvent.FaultLifted lifted) {
                addCut(inForce.remove(lifted.fault().strike()), event.timeNanos());
            }
        }
        inForce.values().forEach(injected -> addCut(injected, Long.MAX_VALUE));
    }

    /// Finds the strikes that were probed, and had no effect.
    public static Set<Object> findStrikesWithoutEffect(History history) {
        Set<Object> without = new HashSet<>();
        Set<Object> effective = new HashSet<>();
        for (NemesisEvent event : history.nemesis()) {
            if (event instanceof NemesisEvent.FaultProbed it) {
                (it.effective() ? effective : without).add(it.fault().strike());
            }
        }
        without.removeAll(effective);
        return without;
    }

    private void addCut(NemesisEvent.@Nullable FaultInjected injected, long untilNanos) {
        if (injected != null) {
            cuts.add(new Cut(injected.timeNanos(), untilNanos, injected.cut()));
        }
    }

    /// Whether a write was made in the majority, and no path led from there to the node of a read until that read had ended.
    boolean separates(int write, int read) {
        String writer = history.answeringNode(write);
        String reader = history.answeringNode(read);
        if (writer == null || reader == null) {
            return false;
        }
        long beganNanos = history.invokedNanos(write);
        Predicate<Cut> lastsThroughBoth =
                cut -> cut.sinceNanos <= beganNanos && cut.untilNanos >= history.lastNanos(read);
        Predicate<Cut> overlapsWrite =
                cut -> cut.sinceNanos <= history.lastNanos(write) && cut.untilNanos >= beganNanos;
        return !findReachable(writer, lastsThroughBoth).contains(reader)
                && 2 * findReachable(writer, overlapsWrite).size() > nodes.size();
    }

    /// Finds the nodes that the messages of one node can reach, also by way of others.
    private Set<String> findReachable(String start, Predicate<Cut> isInForce) {
        Set<Direction> broken =
                cuts.stream()
                        .filter(isInForce)
                        .flatMap(cut -> cut.links.stream())
                        .collect(Collectors.toSet());
        Set<String> reached = new HashSet<>(Set.of(start));
        Deque<String> senders = new ArrayDeque<>(reached);
        while (!senders.isEmpty()) {
            String sender = senders.remove();
            for (String node : nodes) {
                if (!broken.contains(new Direction(sender, node)) && reached.add(node)) {
                    senders.add(node);
                }
            }
        }
        return reached;
    }
}
