package dev.ordeal.workloads.run.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DemandTargetsTest {
    /// Returns the nodes that get the writes, if every second client is in turn for one.
    private static List<NodeId> routeWrites(List<NodeId> nodes, int clients) {
        DemandTargets targets = new DemandTargets(nodes.size());
        List<NodeId> asked = new ArrayList<>();
        for (int write = 0; write < 60; write++) {
            NodeId inTurn = nodes.get(2 * write % clients % nodes.size());
            asked.add(targets.choose(nodes, null).orElse(inTurn));
            targets.noteAsked(asked.getLast());
        }
        return asked;
    }

    @Test
    void everyNodeIsAskedAgainAndAgainForAllNumbersOfNodesAndClients() {
        for (int count = 1; count <= 9; count++) {
            List<NodeId> nodes = NodeId.first(count);
            for (int clients = 1; clients <= 32; clients++) {
                assertThat(routeWrites(nodes, clients).subList(30, 60))
                        .as("%s nodes, %s clients", count, clients)
                        .containsAll(nodes);
            }
        }
    }

    @Test
    void eachNewLeaderIsAskedAtOnce() {
        List<NodeId> nodes = NodeId.first(3);
        DemandTargets targets = new DemandTargets(3);

        assertThat(targets.choose(nodes, nodes.get(1))).contains(nodes.get(1));
        targets.noteAsked(nodes.get(1));
        assertThat(targets.choose(nodes, nodes.get(1))).isEmpty();
        assertThat(targets.choose(nodes, nodes.get(2))).contains(nodes.get(2));
    }
}
