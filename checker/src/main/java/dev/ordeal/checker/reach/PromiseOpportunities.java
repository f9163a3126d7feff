package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.NodeCaughtUp;
import dev.ordeal.checker.history.History;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Counts the opportunities for the mistakes about [retries][Mistake#OF_RETRIES] and [members][Mistake#OF_MEMBERS] in a record.
final class PromiseOpportunities {
    private final Map<Mistake, Long> counts = new EnumMap<>(Mistake.class);
    private final List<NodeCaughtUp> catchUps;

    PromiseOpportunities(History history, Probing probing) {
        RetryResult.readAll(history)
                .forEach(result -> counts.merge(result.mistake(), result.requests(), Long::sum));
        catchUps = NodeCaughtUp.allIn(history);
        if (!Collections.disjoint(probing.mistakes(), Mistake.OF_MEMBERS)
                && probing.premises().contains(Premise.KEEPS_MEMBERS)) {
            MemberComparison members = new MemberComparison(history);
            counts.put(Mistake.MEMBERS_LOST_IN_RESTART, members.countKeptInRestarts());
            counts.put(Mistake.MEMBERS_LOST_IN_SNAPSHOT, members.countKeptInSnapshots());
        }
    }

    /// The opportunities of each mistake. One about retries that has had none is missing.
    Map<Mistake, Long> counts() {
        return Collections.unmodifiableMap(counts);
    }

    /// False if the probe of the members has let nodes catch up, but none of them by a snapshot.
    boolean maySendSnapshot() {
        return catchUps.isEmpty() || catchUps.stream().anyMatch(NodeCaughtUp::hadSnapshot);
    }
}
