package dev.ordeal.nemesis.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class LoggedLeaderTest {
    private final LoggedLeader leader =
            new LoggedLeader(List.of(Pattern.compile("leads term (\\d+)")));

    private List<String> leadersAfter(String node, String line) {
        leader.read(new NodeId(node), pattern -> pattern.matcher(line).results().findFirst());
        return NodeId.first(3).stream()
                .filter(each -> leader.statusOf(each).leads())
                .map(NodeId::name)
                .toList();
    }

    @Test
    void theNewestTermLeadsUntilItsNodeRestarts() {
        assertThat(leadersAfter("n1", "leads term 2")).containsExactly("n1");
        assertThat(leadersAfter("n2", "leads term 4")).containsExactly("n2");
        assertThat(leadersAfter("n3", "leads term 3")).containsExactly("n2");

        leader.noteStart(new NodeId("n2"));

        assertThat(leadersAfter("n2", "starting")).isEmpty();
        assertThat(leadersAfter("n1", "leads term 1")).containsExactly("n1");
    }
}
