package dev.ordeal.cli.night;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The campaigns of a night that have not ended. They take their turns in the order of the suite, except that one which the environment
/// has stopped lets the others go first until its pause is over.
final class CampaignQueue {
    private final List<Campaign> open;
    private final Map<Campaign, Backoff> backoffs = new HashMap<>();
    private final Map<Campaign, Long> dueNanos = new HashMap<>();

    CampaignQueue(List<Campaign> campaigns) {
        open = new ArrayList<>(campaigns);
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /// Returns the first campaign that is due, or else the one whose pause ends first.
    Campaign findNext(long nowNanos) {
        return Collections.min(
                open, Comparator.comparing(campaign -> pauseLeft(campaign, nowNanos)));
    }

    Duration pauseLeft(Campaign campaign, long nowNanos) {
        return Duration.ofNanos(Math.max(0, dueNanos.getOrDefault(campaign, nowNanos) - nowNanos));
    }

    /// Lets a campaign pause, and returns for how long.
    ///
    /// @param hasAdvanced whether it has finished a run since its last pause
    Duration postpone(Campaign campaign, boolean hasAdvanced, Duration timeLeft, long nowNanos) {
        Backoff backoff = backoffs.computeIfAbsent(campaign, first -> new Backoff());
        if (hasAdvanced) {
            backoff.reset();
        }
        Duration pause = backoff.nextPause(timeLeft);
        dueNanos.put(campaign, nowNanos + pause.toNanos());
        return pause;
    }

    void remove(Campaign campaign) {
        open.remove(campaign);
    }
}
