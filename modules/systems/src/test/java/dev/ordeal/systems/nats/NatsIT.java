package dev.ordeal.systems.nats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.systems.RunningSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NatsIT {
    private RunningSystem nats;

    @BeforeAll
    void start(@TempDir Path folder) {
        nats = new RunningSystem(new Nats(), 3, folder, ProcessCluster::create);
    }

    @AfterAll
    void end() {
        if (nats != null) {
            nats.close();
        }
    }

    @Test
    void registersAreReadAndWritten() throws Exception {
        assertThat(nats.seen("n1", Operation.read("k1"))).isNull();
        nats.done("n2", Operation.write("k1", "1"), Operation.write("k1", "ä"));
        assertThat(nats.seen("n3", Operation.read("k1"))).isEqualTo("ä");
        nats.done("n1", Operation.write("k1", ""));
        assertThat(nats.seen("n2", Operation.read("k1"))).isEqualTo("");
    }

    @Test
    void setsGrowAndIdsDiffer() throws Exception {
        assertThat(nats.seen("n1", Operation.read("set1"))).isEqualTo(List.of());
        nats.done("n1", Operation.add("set1", "7"), Operation.add("set1", "10"));
        assertThat((List<?>) nats.seen("n3", Operation.read("set1")))
                .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.LIST)
                .containsExactlyInAnyOrder("7", "10");
        assertThat(nats.seen("n1", Operation.generate("ids1")))
                .isInstanceOf(Long.class)
                .isNotEqualTo(nats.seen("n2", Operation.generate("ids1")));
    }

    @Test
    void withoutMostReplicasNothingIsAcknowledged() throws Exception {
        Injection paused = new Injection.Paused(Set.of(new NodeId("n2"), new NodeId("n3")));
        nats.strike(paused);
        try {
            assertThat(nats.invoke("n1", Operation.add("set2", "1"), Duration.ofMillis(500)))
                    .isNotInstanceOf(Completion.Ok.class);
        } catch (java.net.SocketTimeoutException e) {
            // Nobody answered, which a run records as unknown.
        }
        nats.heal(paused);
    }
}
