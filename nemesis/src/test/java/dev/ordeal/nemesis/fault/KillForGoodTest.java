package dev.ordeal.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// No search draws this fault, but stored plans have it.
final class KillForGoodTest {
    @Test
    void theNodeThatIsLostIsNeverTheLeader() {
        List<NodeId> nodes = NodeId.first(3);
        for (NodeId leader : nodes) {
            for (long seed = 0; seed < 30; seed++) {
                Course loss =
                        new KillForGood()
                                .drawCourse(nodes, Optional.of(leader), seed)
                                .orElseThrow();

                assertThat(loss.touched()).hasSize(1).doesNotContain(leader);
            }
        }
    }
}
