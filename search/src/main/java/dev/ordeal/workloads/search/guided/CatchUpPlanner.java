package dev.ordeal.workloads.search.guided;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Kill;
import dev.ordeal.nemesis.fault.KillForGood;
import dev.ordeal.nemesis.fault.Takeover;
import dev.ordeal.nemesis.fault.Target;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.search.Rng;
import dev.ordeal.workloads.search.coverage.Candidate;
import dev.ordeal.workloads.search.coverage.Transfers;
import dev.ordeal.workloads.search.strategy.CatchUpStrikes;
import dev.ordeal.workloads.search.strategy.EventCatalog;
import dev.ordeal.workloads.search.strategy.Weights;
import dev.ordeal.workloads.search.strategy.Window;
import dev.ordeal.workloads.workload.OperationMix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Draws the tries in which a node must catch up. They have a load of their own: many writes while the node is away, so that the others
/// compact their logs. Later writes go to other keys, so that they overwrite nothing that the transfer may have damaged.
final class CatchUpPlanner {

    /// One of this many tries is such a try. Their numbers are odd, because the even ones may have [rounds][RoundPlanner].
    private static final int INTERVAL = 6;

    private static final int INTERVAL_WITH_TRANSFERS = 4;

    /// After this many such tries without a transfer, the search has them a quarter as often.
    private static final int PATIENT_TRIES = 8;

    private static final int MAX_EVENTS = 200;
    private static final int LATER_KEYS = 2;

    /// The names of settings and chores that may decide when a log is compacted.
    private static final Pattern COMPACTION =
            Pattern.compile("(?i)snap|compact|trailing|truncat|retain|retention|checkpoint");

    private final Swarm swarm;
    private final StateSizes sizes;
    private final EventCatalog events;
    private final TestedSystem system;

    /// Each kind as often as it was seen, so that those of every transfer are drawn most.
    private final List<String> transferEvents = new ArrayList<>();

    private boolean logsTransfers;
    private int learnedTries;

    CatchUpPlanner(Space space, Swarm swarm, StateSizes sizes, EventCatalog events) {
        this.swarm = swarm;
        this.sizes = sizes;
        this.events = events;
        this.system = space.system();
    }

    /// Takes a try of the generation that is over.
    void learn(int index, Transfers seen) {
        learnedTries = index + 1;
        // The traffic is a weaker sign than a log.
        if (seen.logged() > 0 && !logsTransfers) {
            logsTransfers = true;
            transferEvents.clear();
        }
        if (logsTransfers && seen.logged() == 0) {
            return;
        }
        seen.events().stream()
                .filter(kind -> transferEvents.size() < MAX_EVENTS)
                .forEach(transferEvents::add);
    }

    boolean plans(int index, Space space) {
        int interval = INTERVAL_WITH_TRANSFERS;
        if (transferEvents.isEmpty()) {
            interval = learnedTries > PATIENT_TRIES * INTERVAL ? 4 * INTERVAL : INTERVAL;
        }
        return index % interval == interval - 1 && isPossibleIn(space);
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

    /// @param hadFailover whether the survey has shown that the system goes on without its leader
    Candidate draw(Space space, int nodes, long electionNanos, boolean hadFailover, Rng rng) {
        // Without a transfer so far, the system may need more writes until it compacts.
        long writes =
                rng.logBetween(
                        100, transferEvents.isEmpty() && learnedTries > INTERVAL ? 2_000 : 600);
        long absenceNanos =
                Math.max(
                        rng.logBetween(2 * electionNanos, 6 * electionNanos),
                        writes * electionNanos / 150);
        long needed = absenceNanos + rng.logBetween(3 * electionNanos, 8 * electionNanos);
        long leads = needed + rng.between(3 * electionNanos, 5 * electionNanos);
        Takeover times =
                new Takeover(
                        absenceNanos,
                        needed,
                        leads,
                        leads + rng.between(3 * electionNanos, 5 * electionNanos));
        int keys =
                sizes.drawKeys(Weights.CATCH_UP_MANY_KEYS_PERCENT, rng)
                        .orElse((int) rng.between(12, 36));
        double rate =
                space.either(Space.Part.RATE, space.base().rate(), writes * 1e9 / absenceNanos);
        Scenario load =
                swarm.inPeriods(
                        swarm.drawn(nodes, electionNanos, rng),
                        periods(space, times, electionNanos, rate, keys, rng),
                        drawSettings(rng));
        load = sizes.withDrawnValueSize(load, Weights.CATCH_UP_LONG_VALUES_PERCENT, rng);
        long endNanos = electionNanos + times.end();
        Window window =
                new Window(
                        load.spec().with(space.faults(nodes)),
                        electionNanos,
                        endNanos,
                        electionNanos,
                        Objects.requireNonNullElse(load.timing(), Timing.CALM),
                        /* pace= */ null,
                        events,
                        rng);
        boolean mayLoseNode =
                hadFailover
                        && system instanceof Leadership
                        && space.faults(nodes).contains(new Kill(Target.ONE))
                        && Explorable.of(system).tolerates().getOrDefault(KillForGood.NAME, true);
        return new Candidate(load, endNanos)
                .continued(
                        0,
                        new CatchUpStrikes(window, times, List.copyOf(transferEvents), mayLoseNode)
                                .draw(),
                        endNanos);
    }

    /// Writes to the keys until the laggard is back, or until it is needed; writes to other keys; reads of the first ones.
    private static List<RunPlan.Period> periods(
            Space space, Takeover times, long startNanos, double rate, int drawnKeys, Rng rng) {
        boolean hasFixedKeys = space.fixed().contains(Space.Part.KEYS);
        int keys = hasFixedKeys ? space.base().keys() : drawnKeys;
        double calmRate =
                space.either(Space.Part.RATE, rate, 60e9 / (times.leads() - times.needed()));
        long busyUntil =
                startNanos
                        + (rng.percent(Weights.CATCH_UP_WRITES_IN_TRANSFER_PERCENT)
                                ? times.returns() + rng.logBetween(startNanos / 8, 2 * startNanos)
                                : times.returns());
        long leadsNanos = startNanos + times.leads();
        return List.of(
                new RunPlan.Period(0, busyUntil, rate, OperationMix.CHANGES, 0, keys),
                new RunPlan.Period(
                        busyUntil,
                        leadsNanos,
                        calmRate,
                        OperationMix.CHANGES,
                        hasFixedKeys ? 0 : keys,
                        hasFixedKeys ? 1 : LATER_KEYS),
                // It goes on beyond the end, as room for new tails.
                new RunPlan.Period(
                        leadsNanos,
                        startNanos
                                + times.end()
                                + Math.max(Window.SECOND, times.end() - times.leads()),
                        calmRate,
                        OperationMix.READS,
                        0,
                        keys));
    }

    /// Mostly the smallest values of the settings that are about compaction.
    private Map<String, String> drawSettings(Rng rng) {
        Map<String, String> settings = new TreeMap<>();
        Explorable.of(system)
                .settings()
                .forEach((name, values) -> {
                    if (COMPACTION.matcher(name).find()
                            && rng.percent(Weights.CATCH_UP_SMALLEST_SETTING_PERCENT)) {
                        values.stream()
                                .filter(value -> value.matches("[1-9]\\d{0,17}"))
                                .min(Comparator.comparingLong(Long::parseLong))
                                .ifPresent(smallest -> settings.put(name, smallest));
                    }
                });
        return settings;
    }

    /// Says what would make the system transfer a snapshot.
    String advise() {
        Explorable explorable = Explorable.of(system);
        Optional<String> setting =
                explorable.settings().keySet().stream()
                        .filter(COMPACTION.asPredicate())
                        .findFirst();
        Optional<String> chore =
                explorable.chores().stream().filter(COMPACTION.asPredicate()).findFirst();
        return setting.map(name ->
                        "give the setting %s a smaller value, and add one for the entries that a log keeps after a snapshot"
                                .formatted(name))
                .or(() ->
                        chore.map(name ->
                                "let the chore %s drop the entries that a snapshot covers, or add a setting for that"
                                        .formatted(name)))
                .orElse(
                        "add a setting that compacts the log early, as in  settings: {SNAPSHOT_ENTRIES: [10000, 20]},  or a chore that takes a snapshot");
    }
}
