package dev.ordeal.workloads.run.recording;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.workloads.plan.Scenario;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// A small copy of the history so far, from which the runner decides whether to [extend the load][dev.ordeal.workloads.run.strikes.Overtime]. It has all events of
/// the faults, and the node, times and outcome of operations, but not the values that they returned.
///
/// It is evaluated while the load runs, so it must stay small. Of a long plan it keeps an even sample of the operations of each
/// node and kind. That only decides whether to strike again; the verdict is that of the whole history.
public final class Outline {
    /// About so many operations are kept, if there are three kinds of them.
    private static final int MAX_OPERATIONS = 200_000;

    private static final int USUAL_KINDS = 3;

    /// However long the run is, a short strike must contain some operations.
    private static final long MAX_SPACING_NANOS = 200_000_000L;

    private record Series(String node, String f) {}

    private final EventList events = new EventList();

    /// The least time between two operations of a series that are kept.
    private final long spacingNanos;

    private final Map<Series, Long> lastKeptNanos = new HashMap<>();

    /// The processes whose open operation is kept.
    private final Set<Long> keptProcesses = new HashSet<>();

    public Outline(Scenario scenario) {
        long series = (long) USUAL_KINDS * scenario.spec().nodes();
        long even = scenario.spec().time().toNanos() / MAX_OPERATIONS * series;
        boolean isLong = scenario.plan().arrivals().size() > MAX_OPERATIONS;
        spacingNanos = isLong ? Math.min(even, MAX_SPACING_NANOS) : 0;
    }

    /// Adds an event that is not part of an operation.
    void add(Consumer<HistoryLog> event) {
        events.add(event);
    }

    /// Adds the beginning of an operation, if it belongs to a probe or to the sample.
    void addInvocation(
            long nanos,
            long process,
            String node,
            String f,
            boolean isOfProbe,
            Consumer<HistoryLog> event) {
        Series series = new Series(node, f);
        Long last = lastKeptNanos.get(series);
        if (isOfProbe || last == null || nanos - last >= spacingNanos) {
            lastKeptNanos.put(series, nanos);
            keptProcesses.add(process);
            events.add(event);
        }
    }

    /// Adds the end of an operation, if its beginning was kept.
    void addCompletion(long process, Consumer<HistoryLog> event) {
        if (keptProcesses.remove(process)) {
            events.add(event);
        }
    }

    public History toHistory() {
        return events.toHistory();
    }
}
