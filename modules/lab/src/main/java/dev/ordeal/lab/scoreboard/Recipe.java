package dev.ordeal.lab.scoreboard;

import dev.ordeal.lab.bug.Bug;
import dev.ordeal.lab.bug.Bugs;
import dev.ordeal.lab.raft.sim.RaftTuning;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.node.raft.Settings;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.LoadVariant;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.plan.Texts;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The settings of runs that search for one planted bug on real processes: the workload and the faults that expose this bug.
/// There is no time to try thousands of seeds with general settings, as in simulation.
///
/// @param workload the name of the workload
/// @param faults the faults, in the form of `--faults`
/// @param nodes the number of nodes
/// @param load the clients and their operations
/// @param pace the duration of strikes and the gaps between them
/// @param tuning the settings of the nodes
/// @param onlySimulated the reason why only a simulated cluster can expose the bug; null: a real one can
public record Recipe(
        String workload,
        String faults,
        int nodes,
        Load load,
        FaultPace pace,
        RaftTuning tuning,
        @Nullable String onlySimulated) {
    /// The clients and their operations.
    ///
    /// @param clients the number of clients; with more, some are still free while others wait for a node with a fault
    /// @param rate operations per second, by all clients together
    /// @param keys the number of keys; with fewer, more operations conflict
    /// @param mix the operations that are more frequent than usual
    /// @param values the kind of the written values
    /// @param retried the percentage of changes that clients repeat
    public record Load(
            int clients, double rate, int keys, OperationMix mix, Texts values, int retried) {
        private static final Load USUAL =
                new Load(
                        RunDefaults.CLIENTS, RunDefaults.RATE, RunDefaults.KEYS, OperationMix.NONE);

        /// A load with plain values and without repetitions.
        Load(int clients, double rate, int keys, OperationMix mix) {
            this(clients, rate, keys, mix, Texts.PLAIN, 0);
        }

        /// Many clients on few keys. Some are still free when others have waited long for a node with a fault.
        private static final Load MANY_CLIENTS = new Load(60, 150, 3, OperationMix.NONE);

        /// As many clients on one key, with many reads and few changes.
        private static final Load MANY_READS = new Load(60, 450, 1, OperationMix.READS);

        private Load onKeys(int otherKeys) {
            return new Load(clients, rate, otherKeys, mix, values, retried);
        }

        private Load with(Texts otherValues, int otherRetried) {
            return new Load(clients, rate, keys, mix, otherValues, otherRetried);
        }
    }

    private static final Duration RUN = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private static final int USUAL_NODES = 5;
    private static final RaftTuning USUAL_TUNING = RaftTuning.defaults();

    /// Short strikes and gaps, but long enough for nodes to restart, which takes a second.
    private static final FaultPace FAST = new FaultPace(0.35, 0.35);

    /// The shortest strikes that still leave time to inject and probe the fault.
    private static final FaultPace FASTEST = new FaultPace(0.1, 0.02);

    /// Long strikes, so that background faults are in force when other faults begin.
    private static final FaultPace SLOW = new FaultPace(2.5, 1);

    private static final String POWER =
            "needs a power loss within the milliseconds that a sync takes";
    private static final String MOMENT =
            "needs a node that is killed between two of its steps: real nodes do not report them";
    private static final String QUICK =
            "needs a node that restarts within a lease: real nodes take longer to start";
    private static final String REPEATED =
            "needs duplicated messages between nodes: real connections deliver each message once";
    private static final String INSIDE =
            "needs a view of each step: neither clients nor the records of the nodes show anything wrong";
    private static final String LATE =
            "needs old messages of a leader to arrive after newer ones: a real connection keeps the order of messages";

    private static final String REPLACED =
            "needs a member that returns with an empty disk: real nodes keep theirs";

    private static final String RESTLESS =
            "needs many equal runs, whose elections and messages are counted";

    /// The recipe for each planted bug, by its id.
    private static final Map<String, Recipe> RECIPES = recipes();

    private static Map<String, Recipe> recipes() {
        Map<String, Recipe> recipes = new TreeMap<>();
        // Votes
        recipes.put("vote-in-memory", of("register", "kill"));
        recipes.put("term-reset", of("append", "kill"));
        recipes.put("vote-reset", of("register", "network:slow,kill,partition:leader").fast());
        recipes.put(
                "vote-index-only",
                of("append", "network:flapping,partition:leader").with(3).fast());
        recipes.put("vote-duplicate", simulated(REPEATED));
        recipes.put(
                "vote-again",
                of("register", "network:slow,partition:leader").fast().simultaneousElections());
        recipes.put("vote-before-store", simulated(INSIDE));
        recipes.put("term-in-memory", simulated(INSIDE));
        recipes.put(
                "vote-stale-reply",
                of("register", "network:slow,partition:one-way")
                        .with(3)
                        .fast()
                        .simultaneousElections());
        recipes.put("quorum-half", of("register", "partition:halves").with(4));
        recipes.put("quorum-reachable", of("register", "partition:halves,partition:leader"));
        // Commit
        recipes.put(
                "figure-8",
                of("append", "network:slow,partition:leader")
                        .with(3)
                        .manyClients()
                        .fast()
                        .oneEntryPerMessage());
        recipes.put("ack-on-append", of("append", "partition:leader,kill:leader"));
        recipes.put(
                "commit-past-new",
                of("register", "network:slow,kill:leader").fast().oneEntryPerMessage());
        recipes.put("commit-before-fsync", simulated(POWER));
        recipes.put(
                "step-down-append",
                of("register", "membership:transfer,partition:leader")
                        .with(3)
                        .manyClients()
                        .fast());
        // With slow links, the log of the other nodes does not become longer than that of the
        // isolated leader.
        recipes.put(
                "no-prev-check",
                of("append", "network:slow,partition:leader").with(3).manyClients().fast());
        recipes.put("truncate-always", simulated(LATE));
        recipes.put("stale-answer", simulated(LATE));
        recipes.put(
                "keep-stale-suffix",
                of("append", "network:slow,pause:leader,kill:leader")
                        .with(3)
                        .manyClients()
                        .fast()
                        .oneEntryPerMessage());
        recipes.put(
                "match-too-high",
                of("append", "network:slow,kill:leader")
                        .with(3)
                        .manyClients()
                        .slow()
                        .oneEntryPerMessage());
        // Reads
        recipes.put("local-read", of("register", "partition:leader,pause:leader"));
        recipes.put("follower-read", of("register", "partition:one,partition:halves"));
        recipes.put(
                "read-before-noop",
                of("append", "network:slow,kill:leader,partition:leader")
                        .with(3)
                        .manyClients()
                        .fast()
                        .oneEntryPerMessage());
        recipes.put("read-before-apply", of("register", "kill:all,kill:leader").manyClients());
        recipes.put(
                "wall-clock-lease",
                of("register", "clock:leader-slow,clock:leader-freeze,partition:leader")
                        .manyClients()
                        .fast());
        recipes.put(
                "transfer-keeps-lease",
                of("register", "membership:transfer,partition:one-way")
                        .with(3)
                        .manyReads()
                        .fastest()
                        .withLongElectionTimeouts());
        recipes.put(
                "lease-too-long", of("register", "partition:leader").with(3).manyReads().fast());
        recipes.put("lease-forgotten", simulated(QUICK));
        recipes.put("lease-counts-from-start", simulated(INSIDE));
        recipes.put("refusal-names-old-round", simulated(LATE));
        // State machine, clients
        recipes.put("retry-twice", of("append", "network:duplicate"));
        recipes.put("sessions-not-in-snapshot", of("append", "kill,partition").frequentSnapshots());
        recipes.put("timeout-is-failure", of("register", "kill:leader"));
        recipes.put("cas-at-propose", of("register", "kill:leader").onKeys(2));
        recipes.put("apply-on-append", of("register", "partition:leader"));
        recipes.put("swapped-replies", of("register", "none"));
        recipes.put("second-declaration", of("sus", "kill:leader"));
        recipes.put("empty-is-absent", of("kv", "none"));
        recipes.put("retry-forgets-answer", of("register", "none").repeating());
        recipes.put("ended-session-goes-on", of("append", "none").repeating().fewSessions());
        // Snapshots
        recipes.put(
                "snapshot-length-16",
                of("register", "kill").loaded(Load.USUAL.with(Texts.LONG, 0)).frequentSnapshots());
        recipes.put(
                "snapshot-charset",
                of("register", "kill")
                        .loaded(Load.USUAL.with(Texts.SCRIPTS, 0))
                        .frequentSnapshots());
        recipes.put("snapshot-first-shard", of("register", "kill").onKeys(40).frequentSnapshots());
        recipes.put("install-merges", of("append", "partition:one,kill:one").frequentSnapshots());
        recipes.put(
                "install-skips-data", of("append", "partition:one,kill:one").frequentSnapshots());
        recipes.put("install-goes-back", simulated(LATE));
        recipes.put("snapshot-off-by-one", of("append", "kill").frequentSnapshots());
        recipes.put(
                "install-trusts-index",
                of("append", "partition:leader,network:slow")
                        .with(3)
                        .manyClients()
                        .fast()
                        .frequentSnapshots());
        recipes.put("install-log-first", simulated(MOMENT));
        recipes.put("install-drops-log", simulated(LATE));
        recipes.put("replay-all", of("append", "partition:leader,kill:leader").fast());
        // Membership
        recipes.put("outsider-stands", simulated(INSIDE));
        recipes.put("removed-leads", simulated(INSIDE));
        recipes.put("never-promoted", simulated(INSIDE));
        recipes.put("leads-alone", simulated(INSIDE));
        recipes.put("forgotten-reads", simulated(INSIDE));
        recipes.put("keeps-log-files", simulated(INSIDE));
        recipes.put("mark-before-sync", simulated(POWER));
        recipes.put("return-keeps-match", simulated(REPLACED));
        recipes.put("former-answers", simulated(REPLACED));
        recipes.put("refusal-keeps-term", simulated(INSIDE));
        recipes.put("snapshot-keeps-log", simulated(INSIDE));
        recipes.put("snapshot-not-synced", simulated(POWER));
        recipes.put("log-file-not-synced", simulated(POWER));
        recipes.put("full-disk-ends-snapshots", simulated(INSIDE));
        recipes.put("transfer-only-at-once", simulated(INSIDE));
        recipes.put("gives-up-early", simulated(INSIDE));
        recipes.put("confirms-less", simulated(INSIDE));
        recipes.put("reads-wait-longer", simulated(INSIDE));
        recipes.put("lease-unused", simulated(INSIDE));
        recipes.put("votes-once", simulated(INSIDE));
        recipes.put("waits-for-all", simulated(INSIDE));
        recipes.put("removed-in-silence", simulated(INSIDE));
        recipes.put("time-of-process", simulated(INSIDE));
        recipes.put("time-stands", simulated(INSIDE));
        recipes.put("transfer-trusts-term", simulated(INSIDE));
        recipes.put("needs-again", simulated(INSIDE));
        recipes.put("never-stands-again", simulated(INSIDE));
        recipes.put("address-lost", simulated(INSIDE));
        recipes.put("remembers-answers", simulated(INSIDE));
        recipes.put("hands-over-unasked", simulated(INSIDE));
        recipes.put("refusal-names-nobody", simulated(INSIDE));
        recipes.put("pre-vote-any-log", simulated(INSIDE));
        recipes.put("refuses-reads", simulated(INSIDE));
        // With slow links, a new leader needs longer for its first commit. The membership change
        // arrives before it.
        recipes.put(
                "single-change-no-noop",
                of("append", "network:slow,membership,partition:leader")
                        .fast()
                        .oneEntryPerMessage());
        // The isolated leader must remove all other nodes, so there are only three.
        recipes.put(
                "several-changes",
                of("append", "membership:several,partition:leader").with(3).fast());
        recipes.put(
                "config-not-undone",
                of("append", "membership:several,partition:leader")
                        .with(3)
                        .fast()
                        .oneEntryPerMessage());
        recipes.put(
                "learner-votes",
                of("append", "membership:several,partition:halves").with(4).fast());
        // Disk
        recipes.put("no-fsync", of("append", "power"));
        recipes.put("vote-no-fsync", simulated(POWER));
        recipes.put("no-checksum", of("append", "disk:flip,kill"));
        recipes.put("truncate-committed", of("append", "disk:flip,kill,partition:leader").with(3));
        Bugs.RESTLESS.forEach(bug -> recipes.put(bug.id(), simulated(RESTLESS)));
        return recipes;
    }

    /// The recipe for a planted bug.
    public static Recipe of(String bug) {
        return Objects.requireNonNull(RECIPES.get(bug), bug);
    }

    /// Selects a recipe for a test of the correct service, which must pass with every recipe. Successive seeds use successive
    /// recipes.
    public static Recipe inTurn(long seed) {
        List<Recipe> possible = possible();
        return possible.get((int) Math.floorMod(seed - 1, (long) possible.size()));
    }

    /// The recipes for bugs that real clusters can expose.
    static List<Recipe> possible() {
        return RECIPES.values().stream().filter(it -> it.onlySimulated == null).toList();
    }

    private Recipe fast() {
        return at(FAST);
    }

    private Recipe fastest() {
        return at(FASTEST);
    }

    private Recipe slow() {
        return at(SLOW);
    }

    private Recipe at(FaultPace otherPace) {
        return new Recipe(workload, faults, nodes, load, otherPace, tuning, onlySimulated);
    }

    /// Creates the scenario of one run.
    ///
    /// @param bug the planted bug; null: none
    public Scenario scenario(ClusterKind cluster, @Nullable Bug bug, long seed) {
        RunSpec spec =
                new RunSpec(
                        new SystemSpec(RunSpec.DEFAULT_SYSTEM, cluster, nodes)
                                .planting(bug == null ? null : bug.id()),
                        new LoadSpec(
                                Workload.named(workload).orElseThrow(),
                                RUN,
                                load.clients,
                                load.rate,
                                load.keys,
                                TIMEOUT),
                        Faults.parse(faults),
                        seed);
        return new Scenario(
                spec,
                Conditions.calm(tuning),
                List.of(),
                RunPlan.of(
                        spec,
                        load.mix,
                        pace,
                        new LoadVariant(load.values, Texts.PLAIN, 0, load.retried)));
    }

    /// The ids of the bugs with a recipe.
    static List<String> bugs() {
        return List.copyOf(RECIPES.keySet());
    }

    private static Recipe of(String workload, String faults) {
        return new Recipe(
                workload, faults, USUAL_NODES, Load.USUAL, FaultPace.USUAL, USUAL_TUNING, null);
    }

    private static Recipe simulated(String why) {
        return new Recipe(
                "register", "none", USUAL_NODES, Load.USUAL, FaultPace.USUAL, USUAL_TUNING, why);
    }

    private Recipe with(int otherNodes) {
        return new Recipe(workload, faults, otherNodes, load, pace, tuning, onlySimulated);
    }

    private Recipe onKeys(int otherKeys) {
        return loaded(load.onKeys(otherKeys));
    }

    private Recipe manyClients() {
        return loaded(Load.MANY_CLIENTS);
    }

    private Recipe manyReads() {
        return loaded(Load.MANY_READS);
    }

    private Recipe loaded(Load otherLoad) {
        return new Recipe(workload, faults, nodes, otherLoad, pace, tuning, onlySimulated);
    }

    /// Clients repeat half of their changes.
    private Recipe repeating() {
        return loaded(load.with(load.values, 50));
    }

    /// Nodes remember so few sessions that most end before a late repetition.
    private Recipe fewSessions() {
        return tuned(tuning.withLimits(4, tuning.segmentBytes()));
    }

    /// Nodes take snapshots so often that a node needs one after a short fault.
    private Recipe frequentSnapshots() {
        return tuned(tuning.settings().withSnapshotEntries(50));
    }

    /// Each message has one entry, and each waits for the answer to the last one. So a node that is behind receives old entries
    /// long before those of the current term.
    private Recipe oneEntryPerMessage() {
        return tuned(tuning.settings().withMessageBytes(1).withMessagesInFlight(1));
    }

    /// The election time-outs of the nodes differ little, so that several nodes start an election at the same time.
    private Recipe simultaneousElections() {
        int ticks = tuning.settings().electionTicksMin();
        return tuned(tuning.settings().withElectionTicks(ticks, ticks + 2));
    }

    /// Election time-outs are longer than usual and differ little. Leases are longer too.
    private Recipe withLongElectionTimeouts() {
        return tuned(tuning.settings().withElectionTicks(25, 27));
    }

    private Recipe tuned(Settings settings) {
        return tuned(tuning.with(settings));
    }

    private Recipe tuned(RaftTuning otherTuning) {
        return new Recipe(workload, faults, nodes, load, pace, otherTuning, onlySimulated);
    }
}
