package dev.ordeal.systems.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.systems.RunningSystem;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PostgresStandbyIT {
    @Test
    void standbysReplayWhatThePrimaryCommits(@TempDir Path folder) throws Exception {
        try (RunningSystem postgres =
                new RunningSystem(
                        new PostgresStandby().inMode("standby-reads"),
                        3,
                        folder,
                        ProcessCluster::create)) {
            postgres.done("n1", Operation.cas("k1", null, "1"));
            assertThat(postgres.invoke("n2", Operation.cas("k1", null, "2")))
                    .isInstanceOf(Completion.Refused.class);
            postgres.done("n3", Operation.cas("k1", "1", "3"), Operation.write("k2", "4"));
            for (String node : new String[] {"n1", "n2", "n3"}) {
                // A standby has it a moment later.
                postgres.becomes(node, Operation.read("k2"), "4");
                assertThat(postgres.seen(node, Operation.read("k1"))).isEqualTo("3");
            }
        }
    }
}
