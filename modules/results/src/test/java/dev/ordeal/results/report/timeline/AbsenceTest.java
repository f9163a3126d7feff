package dev.ordeal.results.report.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AbsenceTest {
    private static NodeEvent uses(long nanos, String members) {
        return new NodeEvent.Configuration(1, nanos, 0, 0, 0, members);
    }

    private static NodeEvent leads(long nanos, long term) {
        return new NodeEvent.Role(1, nanos, NodeEvent.Role.LEADER, term, null);
    }

    private static NodeStreams node(String name, NodeEvent... events) {
        return new NodeStreams(name, List.of(), List.of(events), List.of());
    }

    @Test
    void aNodeIsAbsentByTheConfigurationOfTheNewestLeaderEvenIfItNeverHearsOfIt() {
        List<NodeStreams> nodes =
                List.of(
                        node(
                                "n1",
                                uses(0, "n1 n2 n3"),
                                leads(10, 1),
                                uses(20, "n1 n2"),
                                uses(30, "n1 n2, learning n3"),
                                uses(50, "n1 n3")),
                        node("n2", uses(0, "n1 n2 n3"), leads(40, 2)),
                        node("n3", uses(0, "n1 n2 n3")));
        assertThat(Absence.allOf(nodes, 0, 100))
                .containsExactly(
                        new Absence("n3", "removed", 20, 30), new Absence("n3", "learner", 30, 40));
    }
}
