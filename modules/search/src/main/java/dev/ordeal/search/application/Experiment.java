package dev.ordeal.search.application;

import dev.ordeal.nemesis.fault.Fault;
import java.util.SplittableRandom;

/// A combination of event and fault, for which the search plans an episode.
///
/// @param fault what strikes for this column at this point
/// @param isAfter whether the call is carried out first
/// @param second the kind of the requests that are sent during the fault
/// @param node the one that a [GridFault#CUT_FROM_PEERS] hits; otherwise empty
public record Experiment(
        EventPoint point,
        GridFault column,
        Fault fault,
        boolean isAfter,
        String second,
        String node) {
    /// What a try may combine. A restart would cure a service that an earlier fault has left stuck.
    public enum Group {
        OVERLAPS,
        DELAYS,
        RESTARTS,
        POWER
    }

    Group group() {
        return switch (column.stage) {
            case MILD -> Group.OVERLAPS;
            case SINGLE -> column.restarts() ? Group.RESTARTS : Group.DELAYS;
            case POWER -> Group.POWER;
        };
    }

    /// The event in words, with all that tells it from the others of its service and column.
    public String eventText() {
        return (isAfter ? "after " : "")
                + point.text()
                + (second.equals(point.operation()) ? "" : ", with " + second)
                + (node.isEmpty() || node.equals(point.service()) ? "" : " of " + node);
    }

    /// The same in every search of one build of the application.
    public String id() {
        return point.service() + "|" + eventText() + "|" + column.words();
    }

    /// Depends on less than the id, since the surveys of two shards may count differently.
    int shard(int shards) {
        String text = point.service() + "|" + point.site().event() + "|" + column.words();
        return new SplittableRandom(text.hashCode()).nextInt(shards);
    }
}
