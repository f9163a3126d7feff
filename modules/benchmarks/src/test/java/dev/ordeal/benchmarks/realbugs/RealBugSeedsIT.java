package dev.ordeal.benchmarks.realbugs;

import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.NewJvm;
import dev.ordeal.testing.Shard;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The seeds of `docs/reference/reproduced-bugs.md` find their bugs, and nothing where the bug is not.
@Tag("benchmark")
@Execution(ExecutionMode.CONCURRENT)
final class RealBugSeedsIT {
    /// The kind of violation that the seed of each bug shows.
    private static final Map<String, String> KINDS =
            Map.ofEntries(
                    entry("zookeeper-4925", "stale read of set"),
                    entry("jgroups-raft-208", "stale read"),
                    entry(
                            "jgroups-raft-resend",
                            "after the last fault was healed, the wait for the first successful read took"),
                    entry("jgroups-raft-isolated-leader", "stale read"),
                    entry("hazelcast-ids", "duplicate id"),
                    entry("hazelcast-lock", "two holders"),
                    entry("hazelcast-queue", "element twice"),
                    entry("postgres-write-skew", "write skew"),
                    entry("mariadb-lost-update", "read skew"),
                    entry("postgres-repeatable-read", "write skew"),
                    entry("etcd-serializable-reads", "stale read"),
                    entry("etcd-lock-lease", "two holders"),
                    entry("redis-failover", "lost element"),
                    entry("nats-direct-reads", "stale read"),
                    entry("nats-power", "no read was answered"),
                    entry("zookeeper-local-reads", "stale read"),
                    entry("jgroups-raft-dirty-reads", "stale read"),
                    entry("ratis-stale-reads", "stale read"),
                    entry("sofa-jraft-local-reads", "stale read"));

    @TempDir Path folder;

    static List<String> bugs() {
        return Shard.of(
                RealBugs.ALL.stream()
                        .filter(bug -> bug.bySeed() != null)
                        .map(RealBug::id)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void isFoundByItsSeed(String id) throws Exception {
        assumeTrue(System.getenv("ORDEAL_DOWNLOAD") != null, "it downloads the systems");
        RealBug bug =
                RealBugs.ALL.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
        assertThat(KINDS).containsKey(id);
        assertThat(run(requireNonNull(bug.bySeed()).command()))
                .as(id)
                .containsPattern("(?m)^VIOLATED: (.+; )?(data loss or )?" + KINDS.get(id))
                .endsWith("exit code 1");
        if (bug.quietCommand().isPresent()) {
            assertThat(run(bug.quietCommand().get())).as(id).endsWith("exit code 0");
        }
    }

    private String run(String command) throws Exception {
        return NewJvm.ordeal(folder, Stream.of(command.split(" ")).skip(1).toList());
    }
}
