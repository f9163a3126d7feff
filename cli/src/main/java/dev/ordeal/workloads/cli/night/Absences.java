package dev.ordeal.workloads.cli.night;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Sightings;
import java.util.List;
import java.util.Optional;

/// Decides what it means that a night did not see a violation. Runs on real nodes show a fault only now and then, so it can be luck.
record Absences(List<Night> earlier, Night tonight) {
    /// The greatest probability that a fault is still there, and all runs since its last sight were valid by chance.
    private static final double LUCK = 0.05;

    Absences {
        earlier = List.copyOf(earlier);
    }

    /// Whether the night tested for the violation at all. On real nodes, only a campaign that was valid throughout did.
    boolean tested(Sightings missed) {
        Night.Campaign it = campaign(tonight, missed).orElse(null);
        if (it == null || it.runs() == it.failed() || it.hasDoubts()) {
            return false;
        }
        return !it.kind().equals(Campaign.Kind.RUN.key()) || it.valid() == it.runs();
    }

    /// Whether the violation has been absent for longer than chance explains, and somebody has touched the system since.
    boolean lasts(Sightings missed) {
        Optional<Night.Campaign> now = campaign(tonight, missed).filter(Absences::onNodes);
        if (now.isEmpty()) {
            return true;
        }
        Sightings.Count count = missed.count();
        if (!tonight.revision().isEmpty() && tonight.revision().equals(count.last().revision())) {
            return false;
        }
        long before = 0;
        long valid = now.get().valid();
        for (Night night : earlier) {
            long runs = campaign(night, missed).map(Night.Campaign::runs).orElse(0L);
            if (night.night().compareTo(count.last().night()) > 0) {
                valid += runs;
            } else if (night.night().compareTo(count.first().night()) >= 0) {
                before += runs;
            }
        }
        double frequency = Math.min(1, (double) count.runs() / Math.max(1, before));
        return Math.pow(1 - frequency, (double) valid) <= LUCK;
    }

    private static boolean onNodes(Night.Campaign campaign) {
        return List.of(Campaign.Kind.RUN.key(), Campaign.Kind.EXPLORE.key())
                .contains(campaign.kind());
    }

    private static Optional<Night.Campaign> campaign(Night night, Sightings missed) {
        String name = missed.campaign();
        return night.campaigns().stream().filter(it -> it.name().equals(name)).findFirst();
    }
}
