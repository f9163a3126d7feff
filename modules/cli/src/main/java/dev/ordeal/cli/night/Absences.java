package dev.ordeal.cli.night;

import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Sightings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides what it means that a night did not see a violation. Runs on real nodes show a bug only now and then, so it can be luck.
///
/// @param earlier the last nights of the suite, from the first to the last
record Absences(List<Night> earlier, Night tonight) {
    /// The greatest probability that a bug is still there, and all runs since it was last seen missed it by chance.
    private static final double LUCK = 0.05;

    Absences {
        earlier = List.copyOf(earlier);
    }

    /// Whether the night tested for the violation at all.
    boolean tested(Sightings missed) {
        return campaign(tonight, missed)
                .filter(campaign -> decided(campaign) > 0 && !campaign.hasDoubts())
                // A skipped file may be the one with the bug. Seeds are tracked by
                // awaitsRepetition.
                .filter(campaign ->
                        kindOf(campaign).drawsSeeds() || campaign.tested().skipped().isEmpty())
                .isPresent();
    }

    /// Whether its seed or plan has yet to pass. A campaign that draws no seeds repeats all of its work every night.
    boolean awaitsRepetition(Sightings missed) {
        return !missed.trail().passed()
                && campaign(tonight, missed)
                        .filter(campaign -> kindOf(campaign).drawsSeeds())
                        .isPresent();
    }

    /// Whether the violation has been absent for longer than chance explains, and somebody has touched the system since.
    boolean lasts(Sightings missed) {
        Night.Campaign now = campaign(tonight, missed).orElseThrow();
        if (kindOf(now) != Campaign.Kind.RUN && kindOf(now) != Campaign.Kind.EXPLORE) {
            return true;
        }
        Sightings.Sight last = missed.count().last();
        if (!tonight.revision().isEmpty() && tonight.revision().equals(last.revision())) {
            return false;
        }
        long runsBefore = 0;
        long hits = 0;
        long runsSince = decided(now);
        for (Night night : earlier) {
            long runs = campaign(night, missed).map(Absences::decided).orElse(0L);
            if (Night.ORDER.compare(night.night(), last.night()) > 0) {
                runsSince += runs;
            } else if (Night.ORDER.compare(night.night(), missed.since().night()) >= 0) {
                runsBefore += runs;
                hits +=
                        night.signatures().stream()
                                .filter(seen -> seen.id().equals(missed.signature().id()))
                                .mapToLong(Night.Seen::runs)
                                .sum();
            }
        }
        double frequency = Math.min(1, (double) Math.max(1, hits) / Math.max(1, runsBefore));
        return Math.pow(1 - frequency, (double) runsSince) <= LUCK;
    }

    /// The last earlier night in which the campaign of a bug got verdicts; null if there was none.
    Sightings.@Nullable Sight lastTested(Sightings bug) {
        return earlier.reversed().stream()
                .filter(night -> campaign(night, bug).map(Absences::decided).orElse(0L) > 0)
                .map(Night::sight)
                .findFirst()
                .orElse(null);
    }

    private static long decided(Night.Campaign campaign) {
        return campaign.valid() + campaign.violated();
    }

    private static Campaign.Kind kindOf(Night.Campaign campaign) {
        return Campaign.Kind.valueOf(campaign.kind().toUpperCase(Locale.ROOT));
    }

    private static Optional<Night.Campaign> campaign(Night night, Sightings bug) {
        return night.campaigns().stream()
                .filter(campaign -> campaign.name().equals(bug.campaign()))
                .findFirst();
    }
}
