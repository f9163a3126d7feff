package dev.ordeal.search.store;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Kill;
import dev.ordeal.nemesis.fault.KillForGood;
import dev.ordeal.nemesis.fault.Takeover;
import dev.ordeal.nemesis.fault.Target;
import dev.ordeal.nemesis.system.Compaction;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.search.strategy.CatchUpStrikes;
import dev.ordeal.search.strategy.EventCatalog;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import dev.ordeal.virtual.world.Event;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// Draws the tries in which a node must catch up. They have [a load of their own][CatchUpLoad], and [strikes][CatchUpStrikes] at the
/// events that earlier transfers have shown.
final class CatchUpPlanner {

    /// After this many catch-up tries without a transfer, more of them [seem futile][#seemsFutile].
    private static final int PATIENT_TRIES = 6;

    /// One catch-up try in so many demotes its node by a snapshot, if the members allow that.
    private static final int TRIES_PER_DEMOTION = 4;

    /// The highest rate of operations, per time of an election.
    static final int MAX_WRITES_PER_ELECTION_TIME = 150;

    private static final int MAX_KEPT_TRANSFERS = 16;

    /// The bounds of [#leastWrites].
    private static final int MIN_WRITES = 100;

    private static final int MAX_WRITES = 700;

    private final Swarm swarm;
    private final StateSizes sizes;
    private final EventCatalog events;
    private final TestedSystem system;

    /// What has shown a transfer, from the weakest sign to the strongest.
    private enum TransferEvidence {
        NONE,
        TRAFFIC,
        LOG;

        static TransferEvidence of(Transfers seen) {
            if (seen.logged() > 0) {
                return LOG;
            }
            return seen.inTraffic() > 0 ? TRAFFIC : NONE;
        }
    }

    /// The kinds of event in each of the latest transfers with the strongest sign.
    private final List<List<String>> transferEvents = new ArrayList<>();

    /// An absence gets from this many operations to three times as many. The number rises after a try without a transfer and falls after
    /// one with it, so that it settles where about three tries in four have one.
    private double leastWrites = 200;

    private TransferEvidence strongest = TransferEvidence.NONE;
    private int finishedTries;

    CatchUpPlanner(Space space, Swarm swarm, StateSizes sizes, EventCatalog events) {
        this.swarm = swarm;
        this.sizes = sizes;
        this.events = events;
        this.system = space.system();
    }

    /// Takes a try of the generation that is over.
    ///
    /// @param wasCatchUpTry whether [#draw] has drawn that try
    void learn(boolean wasCatchUpTry, Transfers seen) {
        TransferEvidence sign = TransferEvidence.of(seen);
        if (wasCatchUpTry) {
            finishedTries++;
            double factor = sign == TransferEvidence.NONE ? 1.35 : 0.9;
            leastWrites = Math.clamp(factor * leastWrites, MIN_WRITES, MAX_WRITES);
        } else if (sign != TransferEvidence.LOG) {
            return; // With faults at all nodes, much else looks like a transfer.
        }
        if (sign.compareTo(strongest) > 0) {
            strongest = sign;
            transferEvents.clear();
        }
        if (sign == strongest && !seen.events().isEmpty()) {
            transferEvents.add(seen.events());
        }
        if (transferEvents.size() > MAX_KEPT_TRANSFERS) {
            transferEvents.removeFirst();
        }
    }

    boolean seemsFutile() {
        return strongest == TransferEvidence.NONE && finishedTries >= PATIENT_TRIES;
    }

    /// Draws the kinds of event of an earlier transfer, in their order.
    List<String> drawTransferEvents(Rng rng) {
        return transferEvents.isEmpty() ? CatchUpStrikes.LIKELY_EVENTS : rng.oneOf(transferEvents);
    }

    /// Whether a search has replicas, and may choose the length of its tries and take nodes away.
    static boolean isPossibleIn(Space space) {
        return space.base().nodes() >= 3
                && !space.base().services().areNamed()
                && space.base().workload().own().isEmpty()
                && space.around() == null
                && space.pace() == null
                && !space.fixed().contains(Space.Part.TIME)
                && CatchUpStrikes.canUse(space.faults(space.base().nodes()));
    }

    /// @param number counts the catch-up tries from 0
    /// @param hadFailover whether the survey has shown that the system goes on without its leader
    Candidate draw(
            Space space, int nodes, long electionNanos, boolean hadFailover, int number, Rng rng) {
        int valueBytes = sizes.drawValueBytesOfLargeState(rng);
        long writes =
                Math.min(
                        rng.logBetween((long) leastWrites, 3 * (long) leastWrites),
                        StateSizes.computeMaxOperations(valueBytes) / 3);
        long absenceNanos =
                Math.max(
                        rng.logBetween(2 * electionNanos, 6 * electionNanos),
                        writes * electionNanos / MAX_WRITES_PER_ELECTION_TIME);
        long needed = absenceNanos + rng.logBetween(3 * electionNanos, 8 * electionNanos);
        long leads = needed + rng.between(3 * electionNanos, 5 * electionNanos);
        Takeover times =
                new Takeover(
                        absenceNanos,
                        needed,
                        leads,
                        leads + rng.between(3 * electionNanos, 5 * electionNanos));
        long earlierAbsence =
                strongest != TransferEvidence.NONE && rng.percent(Weights.CATCH_UP_TWICE_PERCENT)
                        ? absenceNanos + 4 * electionNanos
                        : 0;
        long startNanos = electionNanos + earlierAbsence;
        List<RunPlan.Period> periods =
                new CatchUpLoad(space, times, electionNanos, earlierAbsence, writes)
                        .draw(sizes.drawKeysOfLargeState(rng), rng);
        Scenario load =
                StateSizes.withValueSize(
                        swarm.inPeriods(
                                swarm.drawn(nodes, electionNanos, rng), periods, drawSettings(rng)),
                        valueBytes);
        // Slower machines would not keep up with the writes.
        Timing drawn = Objects.requireNonNull(load.timing());
        Timing timing =
                drawn.withSpeeds(
                        Math.min(drawn.latencyNanos(), electionNanos / 40),
                        Math.min(
                                drawn.syncNanos(),
                                electionNanos / (4 * MAX_WRITES_PER_ELECTION_TIME)));
        load = load.withTiming(timing);
        long endNanos = startNanos + times.end();
        Window window =
                new Window(
                        load.spec().with(space.faults(nodes)),
                        startNanos,
                        endNanos,
                        electionNanos,
                        timing,
                        /* pace= */ null,
                        events,
                        rng);
        boolean mayLoseNode =
                hadFailover
                        && system instanceof Leadership
                        && space.faults(nodes).contains(new Kill(Target.ONE))
                        && Explorable.of(system).tolerates().getOrDefault(KillForGood.NAME, true);
        List<String> kinds = drawTransferEvents(rng);
        if (valueBytes > 0) {
            kinds = adaptToLargeState(kinds);
        }
        CatchUpStrikes strikes =
                new CatchUpStrikes(window, times, earlierAbsence, kinds, mayLoseNode);
        boolean mayDemote = number % TRIES_PER_DEMOTION == 1;
        return new Candidate(load, endNanos).continued(0, strikes.draw(mayDemote), endNanos);
    }

    /// Predicts the events of a transfer with long values from those of another, which may have had a single small chunk. The kinds
    /// of its messages depend on their sizes, so only those of pieces of a stream are kept.
    private static List<String> adaptToLargeState(List<String> kinds) {
        List<String> adapted = new ArrayList<>();
        for (String kind : kinds) {
            if (kind.startsWith("write ") && Collections.frequency(kinds, kind) == 1) {
                adapted.addAll(Collections.nCopies(4, kind));
            } else if (!Event.isMessage(kind) || !kind.contains("<")) {
                adapted.add(kind);
            }
        }
        return adapted.isEmpty() ? CatchUpStrikes.LIKELY_EVENTS : adapted;
    }

    /// Draws mostly the smallest values of the settings that are about compaction.
    Map<String, String> drawSettings(Rng rng) {
        Map<String, String> settings = new TreeMap<>();
        Explorable.of(system)
                .settings()
                .forEach((name, values) -> {
                    if (Compaction.NAMES.matcher(name).find()
                            && rng.percent(Weights.CATCH_UP_SMALLEST_SETTING_PERCENT)) {
                        findSmallest(values).ifPresent(smallest -> settings.put(name, smallest));
                    }
                });
        return settings;
    }

    /// Finds the smallest positive number among the values of a setting.
    static Optional<String> findSmallest(List<String> values) {
        return values.stream()
                .filter(value -> value.matches("[1-9]\\d{0,17}"))
                .min(Comparator.comparingLong(Long::parseLong));
    }

    /// Says what would make the system transfer a snapshot, and how to name the line of its log that shows one.
    String advise() {
        return Compaction.adviseForSearch(system);
    }
}
