package dev.ordeal.search.planning;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// How large a state a search has given the store, and how often a node had to catch up from a snapshot.
///
/// @param loggedTransfers the transfers of a snapshot that a log has shown
/// @param trafficTransfers those that only the traffic has shown; they count if no log has shown any
/// @param advice what would cause a transfer; empty if the search does not aim at transfers
/// @param acceptedSizes the largest values and the number of keys whose trials were valid, in words
/// @param refusedSizes the same for the smallest whose trials were not
public record StateSummary(
        int loggedTransfers,
        int trafficTransfers,
        String advice,
        List<String> acceptedSizes,
        List<String> refusedSizes) {

    /// Adds that of another shard.
    public StateSummary plus(StateSummary other) {
        return new StateSummary(
                loggedTransfers + other.loggedTransfers,
                trafficTransfers + other.trafficTransfers,
                advice.isEmpty() ? other.advice : advice,
                Stream.concat(acceptedSizes.stream(), other.acceptedSizes.stream())
                        .distinct()
                        .toList(),
                Stream.concat(refusedSizes.stream(), other.refusedSizes.stream())
                        .distinct()
                        .toList());
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (loggedTransfers > 0) {
            lines.add("Snapshot transfers: %s, from the logs".formatted(loggedTransfers));
        } else if (trafficTransfers > 0) {
            lines.add("Snapshot transfers: about %s, from the traffic".formatted(trafficTransfers));
        } else if (!advice.isEmpty()) {
            lines.add("Snapshot transfers: none seen. To cause one, %s".formatted(advice));
        }
        List<String> sizes = new ArrayList<>();
        if (!acceptedSizes.isEmpty()) {
            sizes.add("up to " + String.join(" and ", acceptedSizes));
        }
        if (!refusedSizes.isEmpty()) {
            sizes.add("not " + String.join(" or ", refusedSizes) + ", which failed without faults");
        }
        if (!sizes.isEmpty()) {
            lines.add("Data sizes tested: " + String.join("; ", sizes));
        }
        return lines;
    }
}
