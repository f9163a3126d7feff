package dev.ordeal.search.store;

import dev.ordeal.nemesis.fault.Takeover;
import dev.ordeal.search.Rng;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.workloads.plan.RunPlan.Period;
import dev.ordeal.workloads.workload.OperationMix;
import java.util.ArrayList;
import java.util.List;

/// The load of a try in which a node must catch up. Many writes arrive while the node is away, so that the others compact their logs.
///
/// A later write to a key would hide what the transfer has done to it, and the entries after the snapshot are such writes, too. So the
/// writes mostly move on from one group of keys to the next, and those after the transfer go to further keys. At the end, all are read.
///
/// @param times count from the beginning of the absence, which is an election and `earlierAbsence` after that of the load
/// @param earlierAbsence how long before that the node is away for a first time; 0: it is not
/// @param writes how many operations arrive during an absence
record CatchUpLoad(
        Space space, Takeover times, long electionNanos, long earlierAbsence, long writes) {

    private static final int KEY_GROUPS = 6;
    private static final int LATER_KEYS = 2;

    List<Period> draw(int drawnKeys, Rng rng) {
        boolean hasFixedKeys = space.fixed().contains(Space.Part.KEYS);
        int keys = hasFixedKeys ? space.base().keys() : drawnKeys;
        long start = electionNanos + earlierAbsence;
        double busyRate = computeRate(writes, times.returns());
        List<Period> periods = new ArrayList<>();

        // These give the node old values, which the snapshot must replace.
        long firstEnd = electionNanos + (earlierAbsence > 0 ? times.returns() : 0);
        periods.add(new Period(0, firstEnd, busyRate, OperationMix.CHANGES, 0, keys));

        int groups =
                keys >= KEY_GROUPS && rng.percent(Weights.CATCH_UP_KEY_GROUPS_PERCENT)
                        ? KEY_GROUPS
                        : 1;
        for (int group = 0; group < groups; group++) {
            int firstKey = keys * group / groups;
            periods.add(
                    new Period(
                            start + times.returns() * group / groups,
                            start + times.returns() * (group + 1) / groups,
                            busyRate,
                            OperationMix.CHANGES,
                            firstKey,
                            keys * (group + 1) / groups - firstKey));
        }

        long calmFrom = start + times.returns();
        int firstLaterKey = hasFixedKeys ? keys - 1 : keys;
        int laterKeys = hasFixedKeys ? 1 : LATER_KEYS;
        if (rng.percent(Weights.CATCH_UP_WRITES_IN_TRANSFER_PERCENT)) {
            // The sender may then take a newer snapshot during the transfer.
            Period last = periods.getLast();
            calmFrom += rng.logBetween(electionNanos / 8, 2 * electionNanos);
            periods.add(
                    new Period(
                            last.toNanos(),
                            calmFrom,
                            busyRate,
                            OperationMix.CHANGES,
                            last.firstKey(),
                            last.keys()));
        }

        // With few writes, the node takes no snapshot of its own that replaces the received one.
        long leads = start + times.leads();
        double calmRate = computeRate(rng.logBetween(16, 60), times.leads() - times.needed());
        periods.add(
                new Period(
                        calmFrom, leads, calmRate, OperationMix.CHANGES, firstLaterKey, laterKeys));

        // The reads go on beyond the end, as room for new tails.
        long leading = times.end() - times.leads();
        long readsEnd = leads + leading + Math.max(Window.SECOND, leading);
        periods.add(
                new Period(leads, readsEnd, computeRate(60, leading), OperationMix.READS, 0, keys));
        return periods;
    }

    /// The rate at which so many operations arrive in this time, unless the user has fixed one.
    private double computeRate(long operations, long nanos) {
        return space.either(Space.Part.RATE, space.base().rate(), operations * 1e9 / nanos);
    }
}
