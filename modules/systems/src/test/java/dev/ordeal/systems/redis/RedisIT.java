package dev.ordeal.systems.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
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
class RedisIT {
    private RunningSystem redis;

    LiveCluster create(ClusterSpec spec, EventLoop loop) {
        return ProcessCluster.create(spec, loop);
    }

    @BeforeAll
    void start(@TempDir Path folder) {
        redis = new RunningSystem(new Redis(), 3, folder, this::create);
    }

    @AfterAll
    void end() {
        if (redis != null) {
            redis.close();
        }
    }

    @Test
    void registersAreReadWrittenAndCompared() throws Exception {
        assertThat(redis.seen("n1", Operation.read("k1"))).isNull();
        redis.done("n2", Operation.cas("k1", null, "1"));
        assertThat(redis.invoke("n3", Operation.cas("k1", null, "2")))
                .isInstanceOf(Completion.Refused.class);
        assertThat(redis.invoke("n3", Operation.cas("k1", "2", "3")))
                .isInstanceOf(Completion.Refused.class);
        redis.done("n1", Operation.cas("k1", "1", "ä"));
        assertThat(redis.seen("n3", Operation.read("k1"))).isEqualTo("ä");
        redis.done("n2", Operation.write("k1", ""));
        assertThat(redis.seen("n1", Operation.read("k1"))).isEqualTo("");
    }

    @Test
    void setsQueuesIdsAndCountersAreWhatTheyAre() throws Exception {
        redis.done("n1", Operation.add("set1", "b"), Operation.add("set1", "a"));
        assertThat((List<?>) redis.seen("n2", Operation.read("set1")))
                .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.LIST)
                .containsExactlyInAnyOrder("a", "b");
        redis.done("n1", Operation.enqueue("queue1", "b"), Operation.enqueue("queue1", "a"));
        assertThat(redis.seen("n2", Operation.dequeue("queue1"))).isEqualTo("b");
        assertThat(redis.seen("n3", Operation.dequeue("queue1"))).isEqualTo("a");
        assertThat(redis.seen("n1", Operation.dequeue("queue1"))).isNull();
        assertThat(redis.seen("n1", Operation.generate("ids1")))
                .isNotEqualTo(redis.seen("n2", Operation.generate("ids1")));
        redis.done("n1", Operation.increment("counter1", 2), Operation.increment("counter1", 3));
        assertThat(redis.seen("n2", Operation.read("counter1"))).isEqualTo(5L);
    }

    @Test
    void whatAReplicaMayLackIsNotAcknowledged() throws Exception {
        Injection paused = new Injection.Paused(Set.of(new NodeId("n3")));
        redis.strike(paused);
        try {
            // Redis looks at what is late ten times a second.
            assertThat(redis.invoke("n1", Operation.add("set2", "a"), Duration.ofSeconds(3)))
                    .isInstanceOf(Completion.Unknown.class);
        } finally {
            redis.heal(paused);
        }
        assertThat(redis.seen("n1", Operation.read("set2"))).isEqualTo(List.of("a"));
    }
}
