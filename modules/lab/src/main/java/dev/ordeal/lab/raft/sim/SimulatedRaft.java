package dev.ordeal.lab.raft.sim;

import dev.ordeal.lab.raft.OrdealRaft;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.Deployment;
import dev.ordeal.nemesis.simulated.Setting;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.member.HooksCatalog;
import dev.ordeal.node.member.Limits;
import dev.ordeal.node.raft.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// Our own Raft service in simulation: its real members, with logs and snapshots on simulated disks.
public final class SimulatedRaft implements SimulatedSystem {
    /// The bugs that the class path provides.
    private static final List<HooksCatalog> CATALOGS =
            ServiceLoader.load(HooksCatalog.class, HooksCatalog.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    @Override
    public String name() {
        return "ordeal-raft";
    }

    @Override
    public Deployment deploy(Setting setting, Tuning tuning, Optional<String> bug) {
        Supplier<Hooks> hooks = bug.isEmpty() ? () -> Hooks.NOTHING : planted(bug.get());
        return new RaftDeployment(setting, (RaftTuning) tuning, hooks);
    }

    private static Supplier<Hooks> planted(String bug) {
        HooksCatalog catalog =
                CATALOGS.stream()
                        .filter(it -> it.names().contains(bug))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException("there is no bug \"" + bug + "\""));
        return () -> catalog.create(bug).orElseThrow();
    }

    @Override
    public List<String> searchFor(String bug, String workload) {
        return List.of("sim", workload, "--bug", bug, "--seeds", "1..1000");
    }

    @Override
    public RaftTuning tuning() {
        return RaftTuning.defaults();
    }

    /// Leases for one of three seeds, unless a fault sets clocks wrong: leases allow only for clocks that drift.
    @Override
    public RaftTuning usual(long seed, boolean clockFaults) {
        return clockFaults ? tuning() : tuning().withLeasesFor(seed);
    }

    @Override
    public RaftTuning limited(
            Tuning tuning, int snapshotEntries, int maxSessions, int segmentBytes) {
        return ((RaftTuning) tuning)
                .withSnapshotEntries(snapshotEntries)
                .withLimits(maxSessions, segmentBytes);
    }

    @Override
    public List<String> bugs() {
        return CATALOGS.stream().flatMap(catalog -> catalog.names().stream()).toList();
    }

    @Override
    public List<String> harmlessBugs() {
        return CATALOGS.stream().flatMap(catalog -> catalog.harmless().stream()).toList();
    }

    @Override
    public RaftTuning drawn(RandomGenerator random) {
        // With the smallest size, each message has one entry. Snapshots travel in messages of this
        // size too, which would take too
        // long, so there are none then.
        int messageBytes = (int) pick(random, 1, 512, 512, 64 << 10, 64 << 10);
        int inFlight = (int) pick(random, 1, 3, 64);
        int snapshotEntries = messageBytes == 1 ? 10_000 : (int) pick(random, 3, 20, 100, 10_000);
        int electionMin = (int) pick(random, 8, 15, 25);
        return RaftTuning.of(
                new Settings(
                        electionMin,
                        electionMin + (int) pick(random, 2, 15, 30),
                        5,
                        messageBytes,
                        inFlight,
                        snapshotEntries));
    }

    @Override
    public RaftTuning fitted(
            Tuning drawn, Conditions conditions, boolean clockFaults, RandomGenerator random) {
        // Not drawn together with the rest, so that earlier seeds keep their runs.
        Duration sessionTimeout = Duration.ofSeconds(pick(random, 1, 5, 3_600));
        RaftTuning tuning = ((RaftTuning) drawn).withSessionTimeout(sessionTimeout);
        // A lease allows for clocks that drift, not for clocks that are wrong.
        boolean leases = random.nextBoolean() && !clockFaults;
        return leases ? tuning.withLeases(conditions) : tuning;
    }

    @Override
    public RaftTuning narrowed(Tuning tuning, RandomGenerator random) {
        RaftTuning wide = (RaftTuning) tuning;
        int sessions = (int) pick(random, wide.maxSessions(), 2, 8);
        int segmentBytes = (int) pick(random, wide.segmentBytes(), 400, 4_000);
        long uncommittedBytes = pick(random, wide.settings().uncommittedBytes(), 3_000, 30_000);
        // Drawn last, so that earlier seeds keep the rest of their runs.
        int bufferedBytes = (int) pick(random, wide.bufferedBytes(), 1, 500);
        Limits usual = wide.limits();
        Limits limits =
                new Limits(
                        (int) pick(random, usual.proposalBytes(), 0, 200),
                        (int) pick(random, usual.openRequests(), 6, 12),
                        pick(random, usual.openBytes(), 20_000, 60_000),
                        (int) pick(random, usual.openMessages(), 48, 64));
        return wide.with(wide.settings().withUncommittedBytes(uncommittedBytes))
                .withLimits(sessions, segmentBytes)
                .withLimits(bufferedBytes, limits);
    }

    private static long pick(RandomGenerator random, long... from) {
        return from[random.nextInt(from.length)];
    }

    @Override
    public Optional<TestedSystem> onRealNodes(
            Tuning tuning, long seed, boolean fsync, Optional<String> bug) {
        RaftTuning raft = (RaftTuning) tuning;
        return Optional.of(
                OrdealRaft.correct()
                        .withBug(bug.orElse(null))
                        .withFsync(fsync)
                        .withSeed(seed)
                        .withNodeSettings(raft.settings())
                        .withLimits(raft.sessions(), raft.segmentBytes()));
    }

    @Override
    public boolean realNodesFollow(Tuning tuning) {
        Settings wanted = ((RaftTuning) tuning).settings();
        return OrdealRaft.followed(wanted).equals(wanted);
    }

    @Override
    public boolean changesMembers() {
        return true;
    }

    @Override
    public boolean drawsElectionTimeouts() {
        return true;
    }
}
