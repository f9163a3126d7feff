package dev.ordeal.checker.commit;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.commit.Breaches.Breach;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import java.util.List;

/// What the rules find within the usual bounds.
final class Rules {
    private Rules() {}

    static List<Breach> ofLogs(History history, List<NodeStreams> nodes) {
        Breaches breaches = new Breaches(history);

        CommitRules.check(
                ClusterFacts.recorded(history, nodes), Bounds.defaults().start(), breaches);
        return breaches.first();
    }

    static List<Breach> ofElections(List<NodeStreams> nodes) {
        Breaches breaches = new Breaches(Histories.empty());
        ElectionRules.check(
                ClusterFacts.recorded(Histories.empty(), nodes),
                ElectionRules.Durability.RECORDED,
                Bounds.defaults().start(),
                breaches);
        return breaches.first();
    }
}
