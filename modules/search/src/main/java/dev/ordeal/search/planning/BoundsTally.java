package dev.ordeal.search.planning;

import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.planning.Measurements.Timer;
import dev.ordeal.search.serial.SerialSummary;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Adds up the [Measurements] of tries to the bounds of their search. A try without a verdict extends no bound.
public final class BoundsTally {
    private final Set<Timer> timers = new LinkedHashSet<>();
    private int loggedTransfers;
    private int trafficTransfers;
    private long activeNanos;
    private long longestFaultNanos;
    private long longestUptimeNanos;

    public void add(Observation seen) {
        activeNanos += seen.activeNanos();
        Measurements measured = seen.measurements();
        if (!seen.hasVerdict()) {
            return;
        }
        Transfers transfers =
                Objects.requireNonNullElse(measured.store().transfers(), Transfers.NONE);
        loggedTransfers += transfers.logged();
        trafficTransfers += transfers.inTraffic();
        timers.addAll(measured.timers());
        longestFaultNanos = Math.max(longestFaultNanos, measured.longestFaultNanos());
        longestUptimeNanos = Math.max(longestUptimeNanos, measured.longestUptimeNanos());
    }

    public boolean lacks(Timer timer) {
        return !timers.contains(timer);
    }

    /// Adds the transfers of snapshots to what a planner knows about the state of a store.
    public StateSummary describeState(
            String advice, List<String> acceptedSizes, List<String> refusedSizes) {
        return new StateSummary(
                loggedTransfers, trafficTransfers, advice, acceptedSizes, refusedSizes);
    }

    public SearchBounds describeStore(
            Space space, Account account, StateSummary state, String busiestThread) {
        return new SearchBounds(
                activeNanos,
                longestFaultNanos,
                longestUptimeNanos,
                listTimers(),
                space.faultsOff(),
                /* grid= */ List.of(),
                /* leftOutEvents= */ 0,
                /* secondsLeft= */ 0,
                space.checksSerially() ? SerialSummary.OF_REPLICATED_SYSTEM : null,
                account,
                state,
                busiestThread);
    }

    public SearchBounds describeApplication(
            Space space, Account account, List<SearchBounds.Cell> grid, int leftOutEvents) {
        return new SearchBounds(
                activeNanos,
                longestFaultNanos,
                longestUptimeNanos,
                listTimers(),
                space.faultsOff(),
                grid,
                leftOutEvents,
                /* secondsLeft= */ 0,
                space.checksSerially() ? SerialSummary.of(account) : null,
                account,
                describeState("", List.of(), List.of()),
                /* busiestThread= */ "");
    }

    /// Lists each timer once, as fired if it has fired in any try.
    private List<Timer> listTimers() {
        return timers.stream()
                .filter(timer ->
                        timer.fired() || lacks(new Timer(timer.service(), timer.nanos(), true)))
                .toList();
    }
}
