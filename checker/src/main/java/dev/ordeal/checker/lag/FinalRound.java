package dev.ordeal.checker.lag;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The event with which a round of final reads begins. A round asks every node, and a key is read in further rounds
/// until it has settled or the time for that is over. So the last round of a key shows its final state.
public final class FinalRound {
    private FinalRound() {}

    public static NemesisEvent beginningAt(long timeNanos) {
        return OwnEvent.FINAL_READS.at(timeNanos, Map.of());
    }

    /// The times at which rounds began.
    public static NavigableSet<Long> allIn(History history) {
        return OwnEvent.FINAL_READS
                .streamIn(history)
                .map(Own::timeNanos)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
