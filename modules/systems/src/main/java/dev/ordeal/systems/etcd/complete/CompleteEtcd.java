package dev.ordeal.systems.etcd.complete;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.data.LockExpiry;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.descriptions.fetch.Fetched;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.DataFiles;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.systems.etcd.Etcd;
import dev.ordeal.systems.http.JsonApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// etcd with its weak modes, its leader, its members, an image for containers, and all kinds of data.
public final class CompleteEtcd extends Etcd
        implements Membership, ContainerImage, DataFiles, SelfContained, Explorable {
    /// The mode in which a node answers reads from its own state. etcd documents that they may be stale.
    private static final String SERIALIZABLE_READS = "serializable-reads";

    /// The mode in which the owner of a lock relies on its lease, and does not check at the release whether it still held the lock.
    private static final String UNFENCED_LOCKS = "unfenced-locks";

    private final String mode;
    private final Map<String, String> settings;

    public CompleteEtcd() {
        this("", Map.of());
    }

    private CompleteEtcd(String mode, Map<String, String> settings) {
        this.settings = settings;
        this.mode = mode;
    }

    @Override
    public Map<String, String> modes() {
        return Map.of(
                SERIALIZABLE_READS,
                "a node answers reads from its own state; etcd documents that they may be stale",
                UNFENCED_LOCKS,
                "the owner of a lock relies on its lease and not on the fencing token; etcd documents that two clients may then hold it");
    }

    @Override
    public TestedSystem inMode(String mode) {
        return new CompleteEtcd(mode, settings);
    }

    /// As environment variables, which a version that does not know them ignores.
    @Override
    public SortedMap<String, List<String>> settings() {
        return new TreeMap<>(
                Map.of(
                        "ETCD_SNAPSHOT_COUNT",
                        List.of("100000", "100", "20", "5"),
                        "ETCD_PRE_VOTE",
                        List.of("false", "true"),
                        "ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT",
                        List.of("1000", "1")));
    }

    /// After a power failure between the creation of its WAL and the fsync of its first entries, a single node knows no members and never
    /// leads. Nothing was acknowledged by then, and every long search would end undecided.
    @Override
    public Map<String, Boolean> tolerates() {
        return Map.of(FIRST_START, false);
    }

    @Override
    public TestedSystem withSettings(Map<String, String> values) {
        return new CompleteEtcd(mode, new TreeMap<>(values));
    }

    @Override
    public Launch launch(Placement node) {
        Launch launch = super.launch(node);
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            launch = launch.env(setting.getKey(), setting.getValue());
        }
        return launch;
    }

    @Override
    public boolean hasRisingRevisions() {
        return !mode.equals(SERIALIZABLE_READS);
    }

    @Override
    public List<String> chores() {
        return EtcdChores.NAMES;
    }

    /// A watch cannot begin at a revision that was compacted.
    @Override
    public boolean spoils(String chore, String workload) {
        return workload.equals("watch") && !chore.equals("defragment");
    }

    @Override
    public void doChore(String chore, Placement node, Duration timeout) throws IOException {
        new EtcdChores(new JsonApi(node.address(CLIENT), "/v3/", "/v3beta/"), timeout)
                .carryOut(chore);
    }

    @Override
    public Map<String, String> milestones() {
        return Map.of(
                "a snapshot was taken",
                "saved snapshot",
                "a snapshot was installed",
                "restored snapshot",
                "a follower dropped entries",
                "found conflict at index");
    }

    @Override
    public Client open(Placement node, long process) {
        boolean serializable = mode.equals(SERIALIZABLE_READS);
        return new EtcdRecipes(node.address(CLIENT), serializable, !mode.equals(UNFENCED_LOCKS));
    }

    @Override
    public Claims claims() {
        return Claims.linearizable(
                        "register", "set", "queue", "lock", "ids", "counter", "bank", "watch")
                .withLockExpiry(LockExpiry.lease(Duration.ofSeconds(EtcdRecipes.LEASE_SECONDS)));
    }

    @Override
    public Optional<String> whyNotInstalled() {
        return Commands.installed("etcd").isPresent()
                ? Optional.empty()
                : Optional.of(
                        "etcd is not installed on this machine: apt-get install etcd-server, or use --cluster docker");
    }

    @Override
    public NodeStatus status(Placement node, Duration timeout) throws IOException {
        JsonApi api = new JsonApi(node.address(CLIENT), "/v3/", "/v3beta/");
        JsonNode status = api.post("/v3/maintenance/status", Map.of(), timeout);
        String leader = status.path("leader").asText("0");
        return NodeStatus.of(
                node.id(),
                leader.equals(status.path("header").path("member_id").asText()),
                status.path("raftTerm").asLong(),
                status.path("raftAppliedIndex").asLong());
    }

    @Override
    public NodeStatus addMembersTo(NodeStatus status, Placement leader, Duration timeout)
            throws IOException {
        return openMembers(leader, timeout).addTo(status);
    }

    @Override
    public boolean change(Placement by, Change change, Duration timeout) throws IOException {
        return openMembers(by, timeout).change(change);
    }

    @Override
    public boolean addsLearners() {
        return true;
    }

    @Override
    public boolean addLearner(Placement by, Change.Add addition, Duration timeout)
            throws IOException {
        return openMembers(by, timeout).add(addition.address(), /* promotes= */ false);
    }

    private static EtcdMembers openMembers(Placement node, Duration timeout) {
        return new EtcdMembers(new JsonApi(node.address(CLIENT), "/v3/", "/v3beta/"), timeout);
    }

    /// etcd bans the ID of a removed member for good, and a data directory keeps its ID.
    @Override
    public boolean rejoinsWithData() {
        return false;
    }

    @Override
    public Launch launchToJoin(Placement node, NodeId leader) {
        return launch(node).env("ETCD_INITIAL_CLUSTER_STATE", "existing");
    }

    @Override
    public List<String> dataFiles(NodeId node) {
        return List.of("member/wal/*.wal", "member/snap/*");
    }

    /// Contains this machine's etcd, so that the image can be built without a package server.
    @Override
    public Path imageFolder() {
        try {
            Path folder = Files.createDirectories(Fetched.userCache().resolve("etcd.image"));
            String dockerfile = Fetched.resource(CompleteEtcd.class, "Dockerfile");
            Files.writeString(folder.resolve("Dockerfile"), dockerfile);
            Path copy = folder.resolve("etcd");
            Files.deleteIfExists(copy);
            Optional<Path> program = Commands.installed("etcd");
            if (program.isPresent()) {
                Files.copy(program.get().toRealPath(), copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException("the directory of etcd's image cannot be made", e);
        }
    }

    @Override
    public Failover failover() {
        return Failover.AUTOMATIC;
    }
}
