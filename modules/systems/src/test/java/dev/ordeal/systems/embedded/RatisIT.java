package dev.ordeal.systems.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.systems.RunningSystem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Ratis as three processes of this machine.
@Timeout(180)
final class RatisIT {
    @Test
    void aServerThatWasKilledKnowsAllThatWasWritten(@TempDir Path folder) throws Exception {
        try (RunningSystem ratis =
                new RunningSystem(new Ratis(), 3, folder, ProcessCluster::create)) {
            ratis.done("n1", Operation.cas("k", null, "a"));
            assertThat(ratis.invoke("n1", Operation.cas("k", null, "b")))
                    .isInstanceOf(Completion.Refused.class);
            ratis.done("n1", Operation.cas("k", "a", "c"));
            Injection killed = new Injection.Killed(List.of(new NodeId("n2")));
            ratis.strike(killed);
            ratis.heal(killed);
            assertThat(ratis.seen("n2", Operation.read("k"))).isEqualTo("c");
            assertThat(ratis.seen("n2", Operation.read("absent"))).isNull();
        }
    }
}
