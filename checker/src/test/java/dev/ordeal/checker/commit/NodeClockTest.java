package dev.ordeal.checker.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeClockTest {
    @Test
    void timesOfANodeOnAnotherKernelAreMovedToOurClock(@TempDir Path node) throws IOException {
        Files.writeString(
                node.resolve("applied.jsonl"),
                """
                {"node":"n1","incarnation":1,"nanos":50,"index":1,"term":1}
                """);
        Files.writeString(
                node.resolve("events.jsonl"),
                """
                {"node":"n1","incarnation":1,"nanos":20,"event":"term","term":1}
                """);
        Files.writeString(node.resolve(NodeStreams.CLOCK_AHEAD), "-1000\n");

        NodeStreams streams = NodeStreams.read("n1", node);

        assertThat(streams.applied().getFirst().nanos()).isEqualTo(1050);
        assertThat(streams.events().getFirst().nanos()).isEqualTo(1020);
    }
}
