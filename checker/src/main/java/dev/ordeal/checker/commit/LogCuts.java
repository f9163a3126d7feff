package dev.ordeal.checker.commit;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/// The places in the log of one node at which a line may have been cut: where its process died, and while its disk had a fault.
/// Times are on the clock of the node's facts.
final class LogCuts {
    private record Window(long fromNanos, long toNanos) {}

    private final NavigableMap<Integer, NavigableSet<Long>> lineNanosByLife = new TreeMap<>();
    private final List<Window> diskFaults = new ArrayList<>();

    /// The latest time at which the node was killed or ended by itself.
    private long lastDeathNanos = Long.MIN_VALUE;

    /// @param originNanos the clock of the facts at time 0 of the history
    LogCuts(History history, NodeStreams node, long originNanos) {
        node.applied().forEach(applied -> addLine(applied.incarnation(), applied.nanos()));
        for (NodeEvent event : node.events()) {
            if (event instanceof NodeEvent.Stopped) {
                lineNanosByLife.putIfAbsent(event.incarnation() + 1, new TreeSet<>());
            } else {
                addLine(event.incarnation(), event.nanos());
            }
        }
        Map<Object, Long> diskFaultStarts = new HashMap<>();
        for (NemesisEvent event : history.nemesis()) {
            long nanos = originNanos + event.timeNanos();
            if (event instanceof NemesisEvent.NodeFailed failed
                    && failed.hasEnded()
                    && failed.node().equals(node.node())) {
                lastDeathNanos = nanos;
            } else if (event instanceof NemesisEvent.FaultInjected injected
                    && injected.nodes().contains(node.node())) {
                StrikeEffects effects = injected.effects();
                if (effects.endsProcess() || effects.has(StrikeEffect.FAILS_DISK_CALL)) {
                    lastDeathNanos = nanos;
                }
                if (effects.hasAny(
                        StrikeEffect.SLOWS_DISK,
                        StrikeEffect.FAILS_DISK,
                        StrikeEffect.DAMAGES_DATA)) {
                    diskFaultStarts.put(injected.fault().strike(), nanos);
                }
            } else if (event instanceof NemesisEvent.FaultLifted lifted
                    && diskFaultStarts.containsKey(lifted.fault().strike())) {
                diskFaults.add(new Window(diskFaultStarts.remove(lifted.fault().strike()), nanos));
            }
        }
        diskFaultStarts
                .values()
                .forEach(start -> diskFaults.add(new Window(start, Long.MAX_VALUE)));
    }

    private void addLine(int life, long nanos) {
        lineNanosByLife.computeIfAbsent(life, first -> new TreeSet<>()).add(nanos);
    }

    /// Whether the line that was read at this time may have been cut. The first line after a restart or a fault counts too,
    /// because it completes the fragment that was left in the log.
    boolean mayHaveCut(int life, long nanos) {
        NavigableSet<Long> lines = Objects.requireNonNull(lineNanosByLife.get(life));
        long previousNanos = Objects.requireNonNullElse(lines.lower(nanos), Long.MIN_VALUE);
        boolean hasDied = life < lineNanosByLife.lastKey() || lastDeathNanos > previousNanos;
        return (nanos == lines.last() && hasDied)
                || (nanos == lines.first() && life > 1)
                || diskFaults.stream()
                        .anyMatch(fault ->
                                fault.fromNanos <= nanos && previousNanos <= fault.toNanos);
    }
}
