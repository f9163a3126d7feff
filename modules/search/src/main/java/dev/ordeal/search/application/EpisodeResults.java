package dev.ordeal.search.application;

import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import java.io.Serializable;
import java.util.List;

/// What has become of the episodes of a try. A journal stores these components.
///
/// @param begun how many of the first ones have run
/// @param reached the numbers of those whose fault took effect
/// @param earlyEnd why the others did not begin; empty if all did
public record EpisodeResults(int begun, List<Integer> reached, String earlyEnd)
        implements Serializable {
    public static final EpisodeResults NONE = new EpisodeResults(0, List.of(), "");

    static EpisodeResults of(History history, List<EpisodeRecord> episodes) {
        boolean isBroken = !episodes.isEmpty() && !episodes.getLast().problem().isEmpty();
        return new EpisodeResults(
                episodes.size(),
                episodes.stream()
                        .filter(EpisodeRecord::reached)
                        .map(EpisodeRecord::number)
                        .toList(),
                history.nemesis(NemesisEvent.LoadEnded.class)
                        .filter(end -> isBroken && end.isEarly())
                        .map(NemesisEvent.LoadEnded::reason)
                        .findFirst()
                        .orElse(""));
    }
}
