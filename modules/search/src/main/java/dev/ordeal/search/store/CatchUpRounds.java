package dev.ordeal.search.store;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Compaction;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.search.Rng;
import dev.ordeal.search.coverage.Transfers;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.strategy.CatchUpStrikes;
import dev.ordeal.search.strategy.Weights;
import dev.ordeal.search.strategy.Window;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Draws the strikes of the rounds in which a node must catch up, at the events that earlier snapshot transfers have shown.
final class CatchUpRounds {
    private static final int MAX_KEPT_TRANSFERS = 16;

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

    private TransferEvidence strongest = TransferEvidence.NONE;

    /// Whether a search has replicas, and may choose the length of its tries and take nodes away.
    static boolean arePossibleIn(Space space) {
        return space.base().nodes() >= 3
                && !space.base().services().areNamed()
                && space.base().workload().own().isEmpty()
                && space.around() == null
                && space.pace() == null
                && !space.fixed().contains(Space.Part.TIME)
                && CatchUpStrikes.canUse(space.faults(space.base().nodes()));
    }

    /// Learns from a try with dense faults. Only its logs count, because much of its traffic looks like a transfer.
    void learnFromDenseFaults(Transfers seen) {
        if (TransferEvidence.of(seen) == TransferEvidence.LOG) {
            learn(seen);
        }
    }

    /// Learns from a try that had one fault at a time.
    void learn(Transfers seen) {
        TransferEvidence sign = TransferEvidence.of(seen);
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

    /// Keeps the laggard away for the first part of a busy round, and strikes while it catches up.
    List<Strike> drawStrikes(Window window, NodeId laggard) {
        Rng rng = window.rng();
        long absenceNanos = rng.between(window.lengthNanos() / 3, window.lengthNanos() / 2);
        List<String> events =
                transferEvents.isEmpty() ? CatchUpStrikes.LIKELY_EVENTS : rng.oneOf(transferEvents);
        return new CatchUpStrikes(window, absenceNanos, events).draw(laggard);
    }

    /// Draws mostly the smallest values of the settings that are about compaction.
    static Map<String, String> drawSettings(TestedSystem system, Rng rng) {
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
}
