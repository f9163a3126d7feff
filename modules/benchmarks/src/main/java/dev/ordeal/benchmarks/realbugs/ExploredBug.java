package dev.ordeal.benchmarks.realbugs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A real bug that `ordeal explore` is to find without being told where.
///
/// @param thread the URL of its report
/// @param symptom a regular expression for the number of nodes and the [cause][dev.ordeal.search.guided.Discovery#cause] of its violation, because a version can have several bugs
/// @param control a version without it; null: none is known
public record ExploredBug(
        String id,
        String what,
        String thread,
        String workload,
        String symptom,
        Release faulty,
        @Nullable Release control,
        Evidence evidence) {
    ExploredBug(
            String id,
            String what,
            String thread,
            String workload,
            String symptom,
            Release faulty,
            @Nullable Release control) {
        this(id, what, thread, workload, symptom, faulty, control, Evidence.symptomOnly(""));
    }

    /// A version of a system.
    public record Release(String system, String version) {
        @Override
        public String toString() {
            return system + " " + version;
        }
    }

    private static final String ETCD = "https://github.com/etcd-io/etcd/issues/";
    private static final String ZOOKEEPER = "https://issues.apache.org/jira/browse/ZOOKEEPER-";

    static final List<ExploredBug> OF_STORES =
            List.of(
                    new ExploredBug(
                            "etcd-20418",
                            "a deposed leader answers a stale read",
                            ETCD + "20418",
                            "register",
                            "nodes, .*stale read",
                            etcd("3.4.23"),
                            etcd("3.4.16")),
                    new ExploredBug(
                            "etcd-14370",
                            "a single node answers before its fsync",
                            ETCD + "14370",
                            "register",
                            "1 node, linearizable",
                            etcd("3.4.16"),
                            etcd("3.4.23")),
                    new ExploredBug(
                            "etcd-10219",
                            "a node cannot restart after it crashed while receiving a snapshot",
                            ETCD + "10219",
                            "register",
                            "out of range",
                            etcd("3.4.7"),
                            etcd("3.4.9")),
                    new ExploredBug(
                            "etcd-17780",
                            "the revision decreases after a crash during a compaction",
                            ETCD + "17780",
                            "register",
                            "rising revisions",
                            etcd("3.4.23"),
                            null),
                    new ExploredBug(
                            "zookeeper-4925-untold",
                            "a server that was behind lacks acknowledged writes",
                            ZOOKEEPER + "4925",
                            "set",
                            // After one, every version can have a gap in its log.
                            "nodes, set(?!.*power failure)",
                            zooKeeper("3.9.3"),
                            zooKeeper("3.9.4")),
                    new ExploredBug(
                            "zookeeper-4785",
                            "a follower takes a new epoch before its entries",
                            ZOOKEEPER + "4785",
                            "set",
                            "nodes, set",
                            zooKeeper("3.9.1"),
                            zooKeeper("3.9.4")),
                    new ExploredBug(
                            "zookeeper-4269",
                            "a server cannot restart after it crashed while updating its epoch files",
                            ZOOKEEPER + "4269",
                            "register",
                            "current epoch",
                            zooKeeper("3.6.2"),
                            zooKeeper("3.6.3")),
                    new ExploredBug(
                            "redis-9678",
                            "with I/O threads, an answer before the fsync",
                            "https://github.com/redis/redis/pull/9678",
                            "register",
                            "lost write",
                            new Release("redis", "6.2.6"),
                            new Release("redis", "7.0.0")));

    public static List<ExploredBug> all() {
        return Stream.concat(OF_STORES.stream(), ApplicationBugs.ALL.stream()).toList();
    }

    /// Whether the violation with this symptom and this record is this bug.
    boolean explains(String seenSymptom, Path run) throws IOException {
        return Pattern.compile(symptom).matcher(seenSymptom).find() && evidence.isIn(run);
    }

    private static Release etcd(String version) {
        return new Release("etcd", version);
    }

    private static Release zooKeeper(String version) {
        return new Release("zookeeper", version);
    }
}
