package dev.ordeal.checker.nodes;

import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.events.FaultPeriods;
import dev.ordeal.checker.events.FaultPeriods.Period;
import dev.ordeal.checker.history.DataLoss;
import dev.ordeal.checker.history.NemesisEvent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides whether a logged term or vote had to be on the node's disk. Most programs log it first and save it afterwards,
/// and a crash in between does no harm. So it only counts once the node has run undisturbed for a while.
final class LoggedDurability implements ElectionRules.Durability {
    private static final long SAVING_NANOS = 1_000_000_000L;

    /// The faults after which a correct node may start without its data.
    private static final Set<String> ERASING =
            Set.of("file", "disk:flip", "membership", "replacement");

    private record Life(String node, int incarnation) {}

    private final FaultPeriods faults;
    private final Set<Integer> wipingStrikes;
    private final long originNanos;
    private final Map<Life, Long> endNanos = new HashMap<>();

    LoggedDurability(RunRecord run) {
        faults = new FaultPeriods(run.history());
        wipingStrikes = DataLoss.strikesIn(run.history());
        originNanos = run.expectations().originNanos();
        for (NodeStreams node : run.logged()) {
            for (NodeEvent event : node.events()) {
                if (event instanceof NodeEvent.Stopped) {
                    endNanos.put(
                            new Life(node.node(), event.incarnation()),
                            event.nanos() - originNanos);
                }
            }
        }
    }

    @Override
    public boolean isDurable(String node, NodeEvent event) {
        Long end = endNanos.get(new Life(node, event.incarnation()));
        if (end == null) {
            return false;
        }
        long calmSince = event.nanos() - originNanos;
        List<Period> later =
                faults.during(calmSince, Long.MAX_VALUE).stream()
                        .filter(period -> period.fault().nodes().contains(node))
                        .sorted(Comparator.comparingLong(Period::fromNanos))
                        .toList();
        for (Period period : later) {
            NemesisEvent.FaultRef fault = period.fault().fault();
            if (wipingStrikes.contains(fault.id())
                    || ERASING.contains(fault.kind())
                    || ERASING.contains(fault.kind() + ":" + fault.variant())) {
                return false;
            }
            if (period.fromNanos() - calmSince < SAVING_NANOS) {
                calmSince = Math.max(calmSince, period.toNanos());
            }
        }
        return end - calmSince >= SAVING_NANOS;
    }
}
