package dev.ordeal.checker.data;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.lag.FinalRound;
import java.util.NavigableSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Tells to which [round of final reads][FinalRound] a read belongs, and who has answered it.
final class FinalRounds {
    private final History history;
    private final NavigableSet<Long> beginnings;

    FinalRounds(History history) {
        this.history = history;
        this.beginnings = FinalRound.allIn(history);
    }

    /// Whether the history says that its last reads came after the nodes had time to catch up.
    boolean exist() {
        return !beginnings.isEmpty();
    }

    /// The time at which the round of a read began; null if the read came before the first round.
    @Nullable Long beginningOf(int read) {
        return beginnings.floor(history.invokedNanos(read));
    }

    /// How long after the beginning of the first round a read began.
    long waitedNanos(int read) {
        return history.invokedNanos(read) - beginnings.first();
    }

    /// The node that answered, or the process if the history has no nodes.
    String reader(int read) {
        return Objects.requireNonNullElse(history.node(read), "process " + history.process(read));
    }
}
