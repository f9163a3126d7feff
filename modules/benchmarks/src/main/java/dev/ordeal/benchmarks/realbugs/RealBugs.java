package dev.ordeal.benchmarks.realbugs;

import dev.ordeal.benchmarks.realbugs.RealBug.Kind;
import java.time.Duration;
import java.util.List;

/// Lists the real bugs. To add one, add an entry here.
public final class RealBugs {
    private static final Duration SHORT = Duration.ofSeconds(20);

    /// Half a minute of real time, with the start of the JVM.
    private static final Duration VIRTUAL = Duration.ofSeconds(20);

    private static final String HALVES = "partition:halves";
    private static final Setting ETCD =
            new Setting(
                    "etcd", "register", "partition,pause", "process", 3, Duration.ofSeconds(30));
    private static final Setting ETCD_LOCKS =
            new Setting("etcd", "lock", "none", "process", 3, SHORT);
    private static final Setting ZOOKEEPER =
            new Setting("zookeeper", "register", "partition,pause", "netns", 3, SHORT);

    /// The bug shows if a server that missed writes returns before the leader dies, and becomes the next leader. Among servers
    /// with equal logs, the one with the highest number is elected. The new leader passes on its gap only if the gap is within
    /// the last 500 transactions, so the load is small.
    private static final Setting ZOOKEEPER_SET =
            new Setting(
                            "zookeeper@3.9.4",
                            "set",
                            "rolling-laggard:caught-up",
                            "process",
                            5,
                            Duration.ofSeconds(60))
                    .with(2, 15);

    private static final Setting JGROUPS_RAFT =
            new Setting("jgroups-raft@1.0.13", "register", "none", "process", 3, SHORT);

    /// After a restart, the member with the longest log becomes the leader. If the others lack its last entry, they accept no new one.
    private static final Setting JGROUPS_RESTART =
            new Setting("jgroups-raft@1.0.13", "register", "kill:all", "process", 3, SHORT);

    /// A leader that is cut off notices it only after seconds, so partitions last longer than usual.
    private static final Duration ISOLATED = Duration.ofSeconds(8);

    private static final Setting JGROUPS_ISOLATED =
            new Setting("jgroups-raft@1.1.4", "register", "partition:leader", "netns", 3, ISOLATED)
                    .with(4, 60);

    /// In virtual time: on real nodes, this version can stop answering after a partition, which is another bug.
    private static final Setting JGROUPS_NOT_ISOLATED =
            new Setting("jgroups-raft@1.0.13", "register", "partition:leader", "jvm", 3, ISOLATED)
                    .with(4, 60);

    /// The control waits for all replicas, so it answers only after Sentinel has turned the old primary into one.
    private static final Setting REDIS =
            new Setting("redis", "set", "partition:leader", "netns", 3, Duration.ofSeconds(30))
                    .paced(2, 30);

    private static final Setting RATIS =
            new Setting("ratis", "register", "partition,pause", "netns", 3, SHORT);

    private static final Setting NATS =
            new Setting("nats", "register", "partition", "netns", 3, SHORT);

    private static final Setting NATS_POWER =
            new Setting("nats", "set", "power:all", "process", 3, Duration.ofSeconds(10));

    /// Write skew needs transactions that overlap, so the rate keeps most clients busy.
    private static final Setting POSTGRES =
            new Setting(
                            "postgres@12.22",
                            "list-append",
                            "none",
                            "process",
                            1,
                            Duration.ofSeconds(40))
                    .with(1, 400);

    private static final Setting POSTGRES_STANDBY =
            new Setting("postgres-standby", "register", "pause", "process", 3, SHORT);
    private static final Setting MARIADB =
            new Setting("mariadb:snapshot-isolation", "list-append", "none", "process", 1, SHORT);

    private static final Setting GALERA =
            new Setting("galera", "list-append", "none", "process", 3, SHORT);

    /// Partitions last longer than usual, because members take seconds to notice that another one is unreachable. So do the gaps,
    /// or the control would answer nothing.
    private static final Setting HAZELCAST =
            new Setting(
                            "hazelcast@3.12.13",
                            "ids",
                            "partition:halves",
                            "netns",
                            3,
                            Duration.ofSeconds(45))
                    .paced(6, 30);

    private static final String HAZELCAST_ANALYSIS = "https://jepsen.io/analyses/hazelcast-3-8-3";

    public static final List<RealBug> ALL =
            List.of(
                    new RealBug(
                                    "zookeeper-4925",
                                    "a server that was behind never gets some acknowledged writes",
                                    Kind.FIXED,
                                    "https://issues.apache.org/jira/browse/ZOOKEEPER-4925",
                                    ZOOKEEPER_SET.of("zookeeper@3.9.3"),
                                    ZOOKEEPER_SET)
                            .bySeed(1, "rolling-laggard:caught-up", Duration.ofSeconds(60)),
                    new RealBug(
                                    "jgroups-raft-208",
                                    "a replicated state machine answers dirty reads",
                                    Kind.FIXED,
                                    "https://github.com/jgroups-extras/jgroups-raft/issues/208",
                                    JGROUPS_RAFT.of("jgroups-raft@1.0.10"),
                                    JGROUPS_RAFT)
                            .bySeed(1, "none", VIRTUAL),
                    new RealBug(
                                    "jgroups-raft-resend",
                                    "a leader resends missing entries only after a second without requests",
                                    Kind.OPEN,
                                    "https://github.com/jgroups-extras/jgroups-raft/issues/123",
                                    JGROUPS_RESTART,
                                    null)
                            .bySeed(1, "kill:all", VIRTUAL),
                    new RealBug(
                                    "jgroups-raft-isolated-leader",
                                    "a leader that is cut off from all others acknowledges writes",
                                    Kind.OPEN,
                                    "https://github.com/jgroups-extras/jgroups-raft/pull/372",
                                    JGROUPS_ISOLATED,
                                    JGROUPS_NOT_ISOLATED)
                            .bySeed(
                                    1,
                                    JGROUPS_ISOLATED
                                            .inVirtualTime("one-jvm", "partition:leader", ISOLATED)
                                            .paced(5, 1)),
                    new RealBug(
                                    "hazelcast-ids",
                                    "an atomic long gives the same id twice after a partition",
                                    Kind.FIXED,
                                    HAZELCAST_ANALYSIS,
                                    HAZELCAST.of("hazelcast@3.8.3"),
                                    HAZELCAST)
                            .bySeed(1, HALVES, VIRTUAL),
                    new RealBug(
                                    "hazelcast-lock",
                                    "both sides of a partition grant the same lock",
                                    Kind.FIXED,
                                    HAZELCAST_ANALYSIS,
                                    HAZELCAST.of("hazelcast@3.8.3").with("lock"),
                                    HAZELCAST.with("lock"))
                            .bySeed(4, HALVES, VIRTUAL),
                    new RealBug(
                                    "hazelcast-queue",
                                    "a queue gives an element twice, or loses it, when a partition heals",
                                    Kind.OPEN,
                                    HAZELCAST_ANALYSIS,
                                    HAZELCAST.of("hazelcast@3.8.3").with("queue"),
                                    null)
                            .bySeed(1, HALVES, VIRTUAL),
                    new RealBug(
                                    "postgres-write-skew",
                                    "serializable transactions show write skew",
                                    Kind.FIXED,
                                    "https://jepsen.io/analyses/postgresql-12.3",
                                    POSTGRES.of("postgres@12.3"),
                                    POSTGRES)
                            .bySeedOfPrograms(2, "none", Duration.ofSeconds(60)),
                    new RealBug(
                                    "mariadb-lost-update",
                                    "repeatable read loses updates",
                                    Kind.DOCUMENTED,
                                    "https://mariadb.com/kb/en/innodb-system-variables/#innodb_snapshot_isolation",
                                    MARIADB.of("mariadb:repeatable-read"),
                                    MARIADB)
                            .bySeedOfPrograms(1, "none", Duration.ofSeconds(1)),
                    new RealBug(
                            "galera-lost-update",
                            "repeatable read loses updates, also across nodes",
                            Kind.DOCUMENTED,
                            "https://mariadb.com/kb/en/innodb-system-variables/#innodb_snapshot_isolation",
                            GALERA.of("galera:repeatable-read"),
                            GALERA),
                    new RealBug(
                                    "postgres-repeatable-read",
                                    "repeatable read is snapshot isolation, and shows write skew",
                                    Kind.DOCUMENTED,
                                    "https://www.postgresql.org/docs/15/transaction-iso.html",
                                    POSTGRES.of("postgres:repeatable-read"),
                                    POSTGRES.of("postgres"))
                            .bySeedOfPrograms(1, "none", Duration.ofSeconds(3)),
                    new RealBug(
                            "postgres-standby-reads",
                            "a standby answers reads without the latest acknowledged writes",
                            Kind.DOCUMENTED,
                            "https://www.postgresql.org/docs/15/hot-standby.html",
                            POSTGRES_STANDBY.of("postgres-standby:standby-reads"),
                            POSTGRES_STANDBY),
                    new RealBug(
                                    "etcd-serializable-reads",
                                    "a node answers reads from its own state, which may be stale",
                                    Kind.DOCUMENTED,
                                    "https://etcd.io/docs/v3.4/learning/api_guarantees/",
                                    ETCD.of("etcd:serializable-reads"),
                                    ETCD)
                            .bySeedOfPrograms(1, "partition", Duration.ofSeconds(20)),
                    new RealBug(
                                    "etcd-lock-lease",
                                    "two clients hold a lock when the first one keeps it longer than its lease",
                                    Kind.DOCUMENTED,
                                    "https://github.com/etcd-io/etcd/issues/11456",
                                    ETCD_LOCKS.of("etcd:unfenced-locks"),
                                    ETCD_LOCKS)
                            .bySeedOfPrograms(1, "none", Duration.ofSeconds(5)),
                    new RealBug(
                                    "redis-failover",
                                    "a fail-over loses writes that the old primary acknowledged",
                                    Kind.DOCUMENTED,
                                    "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/",
                                    REDIS.of("redis:no-wait"),
                                    REDIS)
                            .bySeedOfPrograms(2, "partition:leader", Duration.ofSeconds(30)),
                    new RealBug(
                                    "nats-direct-reads",
                                    "any replica of a stream answers direct reads from its own state",
                                    Kind.DOCUMENTED,
                                    "https://github.com/nats-io/nats-architecture-and-design/blob/main/adr/ADR-31.md",
                                    NATS.of("nats:direct-reads"),
                                    NATS)
                            .bySeedOfPrograms(4, "partition", Duration.ofSeconds(30)),
                    new RealBug(
                                    "nats-power",
                                    "a stream is gone after all its servers lose power",
                                    Kind.DOCUMENTED,
                                    "https://github.com/nats-io/nats-server/issues/7564",
                                    NATS_POWER,
                                    null)
                            .bySeedOfPrograms(1, "power:all", Duration.ofSeconds(2)),
                    new RealBug(
                                    "zookeeper-local-reads",
                                    "a server answers reads from its own state",
                                    Kind.DOCUMENTED,
                                    "https://zookeeper.apache.org/doc/r3.9.4/zookeeperInternals.html",
                                    ZOOKEEPER.of("zookeeper:local-reads"),
                                    ZOOKEEPER)
                            .bySeed(1, "partition,pause", VIRTUAL),
                    new RealBug(
                                    "jgroups-raft-dirty-reads",
                                    "a member answers dirty reads from its own state",
                                    Kind.DOCUMENTED,
                                    "http://belaban.github.io/jgroups-raft/manual/index.html",
                                    JGROUPS_RAFT.of("jgroups-raft:dirty-reads"),
                                    JGROUPS_RAFT)
                            .bySeed(1, "none", VIRTUAL),
                    new RealBug(
                                    "ratis-stale-reads",
                                    "a server answers stale reads from its own state",
                                    Kind.DOCUMENTED,
                                    "https://github.com/apache/ratis/blob/master/ratis-docs/src/site/markdown/concept/core-concepts.md",
                                    RATIS.of("ratis:stale-reads"),
                                    RATIS)
                            // It cuts off a follower. A leader answers stale reads in both modes.
                            .bySeed(3, "partition:one", Duration.ofSeconds(3)),
                    new RealBug(
                                    "sofa-jraft-local-reads",
                                    "a member that does not ask for the read index answers from its own state",
                                    Kind.DOCUMENTED,
                                    "https://www.sofastack.tech/projects/sofa-jraft/jraft-user-guide/",
                                    RATIS.of("sofa-jraft:local-reads"),
                                    RATIS.of("sofa-jraft"))
                            .bySeed(1, "partition", VIRTUAL));

    private RealBugs() {}
}
