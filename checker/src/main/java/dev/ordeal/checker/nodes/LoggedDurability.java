package dev.ordeal.checker.nodes;

import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.commit.ElectionRules;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.events.FaultPeriods;
import dev.ordeal.checker.events.FaultPeriods.Period;
import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.checker.history.DataLoss;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.reach.StrikeStart;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Decides whether a node may forget a term or vote that it has logged. Most programs log it first and save it afterwards, and a crash
/// in between does no harm. So it counts once the node has run undisturbed for a while, and until a fault erases the node's data.
final class LoggedDurability implements ElectionRules.Durability {
    private static final long SAVING_NANOS = 1_000_000_000L;

    /// The time that an injection may have taken if the record does not say when it began.
    private static final long UNRECORDED_INJECTION_NANOS = 60_000_000_000L;

    private record Life(String node, int incarnation) {}

    private final FaultPeriods faults;
    private final Set<Integer> wipingStrikes;
    private final Map<Integer, Long> strikeStartNanos;
    private final long originNanos;
    private final Map<Life, Long> endNanos = new HashMap<>();

    /// For each excuse, a sentence for each event at which it was needed.
    private final Map<Excuse, Map<NodeEvent, String>> excused = new EnumMap<>(Excuse.class);

    LoggedDurability(RunRecord run) {
        faults = new FaultPeriods(run.history());
        wipingStrikes = DataLoss.strikesIn(run.history());
        strikeStartNanos = StrikeStart.findTimes(run.history());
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
        return true;
    }

    @Override
    public boolean excusesLoss(String node, NodeEvent forgotten, NodeEvent later) {
        List<Period> periods =
                faults.during(forgotten.nanos() - originNanos, Long.MAX_VALUE).stream()
                        .filter(period -> period.fault().nodes().contains(node))
                        .sorted(Comparator.comparingLong(Period::fromNanos))
                        .toList();
        Optional<Period> erasing =
                periods.stream()
                        .filter(period ->
                                erases(period) && findStart(period) <= later.nanos() - originNanos)
                        .findFirst();
        if (erasing.isEmpty() && hadTimeToSave(node, forgotten, periods)) {
            return false;
        }
        String sentence =
                "%s forgot what it had logged in term %s%s"
                        .formatted(
                                node,
                                forgotten.currentTerm(),
                                erasing.map(period ->
                                                ", after the fault "
                                                        + period.fault().fault().fault())
                                        .orElse(""));
        excused.computeIfAbsent(
                        erasing.isPresent() ? Excuse.DATA_ERASED : Excuse.NOT_SAVED_YET,
                        first -> new LinkedHashMap<>())
                .putIfAbsent(later, Invariants.timed(sentence, later.nanos() - originNanos));
        return true;
    }

    /// Quotes the first use of each excuse so far.
    List<String> quoteExcuses() {
        return excused.entrySet().stream()
                .map(uses ->
                        uses.getKey()
                                .quote(
                                        uses.getValue().values().iterator().next(),
                                        uses.getValue().size() - 1))
                .toList();
    }

    /// Whether a correct node may start without its data after this fault. A node that is removed may have to rejoin with an empty disk.
    private boolean erases(Period period) {
        return wipingStrikes.contains(period.fault().fault().id())
                || period.fault()
                        .effects()
                        .hasAny(
                                StrikeEffect.DAMAGES_DATA,
                                StrikeEffect.ERASES_DATA,
                                StrikeEffect.CHANGES_MEMBERS);
    }

    /// A fault is recorded when its injection is complete, which may include the restart of its node.
    private long findStart(Period period) {
        return strikeStartNanos.getOrDefault(
                period.fault().fault().id(), period.fromNanos() - UNRECORDED_INJECTION_NANOS);
    }

    /// @param periods the faults of the node that had not ended before the event, in the order of time
    private boolean hadTimeToSave(String node, NodeEvent event, List<Period> periods) {
        Long end = endNanos.get(new Life(node, event.incarnation()));
        long calmSince = event.nanos() - originNanos;
        for (Period period : periods) {
            if (period.fromNanos() - calmSince < SAVING_NANOS) {
                calmSince = Math.max(calmSince, period.toNanos());
            }
        }
        return end != null && end - calmSince >= SAVING_NANOS;
    }
}
