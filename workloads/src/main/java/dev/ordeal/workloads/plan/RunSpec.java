package dev.ordeal.workloads.plan;

import dev.ordeal.checker.StaleReadsCheck;
import dev.ordeal.checker.api.Internal;
import dev.ordeal.checker.declared.DeclaredCheck;
import dev.ordeal.checker.declared.RequestTemplates;
import dev.ordeal.checker.serial.SerialCheck;
import dev.ordeal.checker.serial.VersionCheck;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Partition;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.nemesis.outside.OutsideServices;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.CallsOutside;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.DescribedRequests;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.FinalChecks;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeEvidence;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.RepeatedRequests;
import dev.ordeal.nemesis.system.ReplaySetting;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.workloads.workload.DescribedWorkload;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The specification of a run. Its components are the options of `./ordeal run`.
///
/// @param system the name of the tested system, or of the file that describes it
/// @param faults the variants that strikes may use; empty: no faults
/// @param time the duration of load and faults, without healing, final reads and judging
/// @param clients the number of clients, each with at most one open operation; client `i` is connected to node `i mod nodes`
/// @param options the chosen values of [options that systems bring][TestedSystem#options], by name; a system ignores those of others
/// @param stopOnViolation whether a violation that is found during the load ends the load
/// @param upgradeFrom the version on which the nodes start if the plan has an [Upgrade]; null: none
public record RunSpec(
        Workload workload,
        String system,
        List<Fault> faults,
        Duration time,
        long seed,
        int nodes,
        int clients,
        double rate,
        int keys,
        Duration timeout,
        ClusterKind cluster,
        @Nullable String bug,
        Map<String, String> options,
        boolean stopOnViolation,
        @Nullable OldVersion upgradeFrom) {
    public static final String DEFAULT_SYSTEM = "ordeal-raft";
    public static final int MAX_CLIENTS = 1_000;
    public static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);

    /// The checks that need the streams of the nodes.
    public static final List<String> FROM_NODES = List.of("commit", "election");

    /// The option that plans and records have a field for.
    static final String FSYNC = "fsync";

    static final String OFF = "off";

    public enum ClusterKind {
        SIM,
        PROCESS,
        NETNS,
        DOCKER,
        /// Java programs in one JVM, in virtual time.
        JVM,
        /// Programs of any kind, each on a simulated machine, in virtual time.
        VIRTUAL,
        /// Nodes that are already running. The description of their system contains the commands that inject faults.
        ATTACH,
        /// As [#VIRTUAL], with the addresses of [#JVM].
        JVMS;

        /// The manual's word for [#VIRTUAL].
        public static final String SIMULATION = "simulation";

        public static Optional<ClusterKind> named(String name) {
            if (name.equals(SIMULATION)) {
                return Optional.of(VIRTUAL);
            }
            return Stream.of(values()).filter(kind -> kind.toString().equals(name)).findFirst();
        }

        /// Whether real programs run in virtual time. The tool's clients then run there, too, in a JVM of their own.
        public boolean isVirtual() {
            return this == JVM || this == JVMS || this == VIRTUAL;
        }

        /// Whether restarts, elections and answers take as long as the machine needs for them.
        public boolean isRealTime() {
            return this != SIM && !isVirtual();
        }

        /// A system as such a cluster runs it.
        public TestedSystem running(TestedSystem system) {
            return this == VIRTUAL ? system.inVirtualTime() : system;
        }

        /// Its name for `--cluster` and in messages. Files have [#toString].
        public String word() {
            return RunFacts.clusterWord(toString());
        }

        /// Whether its disks can be strict or lenient.
        public boolean hasDiskKinds() {
            return this == JVMS || this == VIRTUAL;
        }

        /// The time limit for a healed cluster to answer, and again for its nodes to agree. An election takes at most a second,
        /// but a loaded machine needs more. A simulated cluster may need longer, because its seed may allow only small messages,
        /// one at a time; in virtual time, waiting costs nothing.
        public Duration healing() {
            return this == SIM || isVirtual() ? Duration.ofMinutes(1) : Duration.ofSeconds(30);
        }

        @Override
        public String toString() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /// @throws IllegalArgumentException with a message for the user, which names the wrong option
    public RunSpec {
        faults = List.copyOf(faults);
        options = Collections.unmodifiableMap(new TreeMap<>(options));
        requireSystem(system, workload, nodes, cluster, bug, !OFF.equals(options.get(FSYNC)));
        if (nodes < 1 || nodes > ClusterSpec.MOST) {
            requireUpTo(
                    services(system, cluster, 1).areNamed()
                            ? Services.MOST_NODES
                            : ClusterSpec.MOST,
                    "--nodes",
                    nodes);
        }
        requireUpTo(MAX_CLIENTS, "--clients", clients);
        require(
                rate > 0 && rate <= 100_000,
                "--rate must be above 0 and at most 100000 operations a second, not " + rate);
        requireUpTo(100_000, "--keys", keys);
        require(
                time.toMillis() >= 1_000 && time.compareTo(Duration.ofHours(24)) <= 0,
                "--time must be 1s to 24h");
        require(
                timeout.toMillis() >= 10 && timeout.compareTo(MAX_TIMEOUT) <= 0,
                "--timeout must be 10ms to 1m");
        if (workload instanceof DescribedWorkload described) {
            workload = described.of(KnownSystems.named(system).orElseThrow(), keys);
            rate =
                    Math.min(
                            rate,
                            workload.own()
                                    .map(OwnLoad::pace)
                                    .map(OwnLoad.Pace::rate)
                                    .orElse(Integer.MAX_VALUE));
        }
        require(
                upgradeFrom != null || Upgrade.among(faults).isEmpty(),
                "the fault upgrade needs --upgrade-from");
        require(
                upgradeFrom == null
                        || !Set.of(ClusterKind.SIM, ClusterKind.ATTACH).contains(cluster),
                "--cluster %s cannot replace the programs of its nodes: for an upgrade, use --cluster virtual"
                        .formatted(cluster.word()));
        boolean cuts = faults.stream().anyMatch(Partition.class::isInstance);
        require(nodes > 1 || !cuts, "--faults partition needs at least 2 nodes");
        require(
                !workload.readsEveryNode()
                        || clients >= nodes
                        || clients >= services(system, cluster, nodes).clientNodes().size(),
                "%s reads from every node at the end: --clients must be at least %s, the number of nodes"
                        .formatted(workload.name(), nodes));
    }

    /// A run of one version.
    public RunSpec(
            Workload workload,
            String system,
            List<Fault> faults,
            Duration time,
            long seed,
            int nodes,
            int clients,
            double rate,
            int keys,
            Duration timeout,
            ClusterKind cluster,
            @Nullable String bug,
            Map<String, String> options,
            boolean stopOnViolation) {
        this(
                workload,
                system,
                faults,
                time,
                seed,
                nodes,
                clients,
                rate,
                keys,
                timeout,
                cluster,
                bug,
                options,
                stopOnViolation,
                null);
    }

    /// A run with the usual value of each option of its system but `fsync`.
    public RunSpec(
            Workload workload,
            String system,
            List<Fault> faults,
            Duration time,
            long seed,
            int nodes,
            int clients,
            double rate,
            int keys,
            Duration timeout,
            ClusterKind cluster,
            @Nullable String bug,
            boolean fsync,
            boolean stopOnViolation) {
        this(
                workload,
                system,
                faults,
                time,
                seed,
                nodes,
                clients,
                rate,
                keys,
                timeout,
                cluster,
                bug,
                fsync ? Map.of() : Map.of(FSYNC, OFF),
                stopOnViolation);
    }

    /// Whether nodes sync writes to disk before they answer, as far as an option says so.
    public boolean fsync() {
        return !OFF.equals(options.get(FSYNC));
    }

    private static void requireSystem(
            String system,
            Workload workload,
            int nodes,
            ClusterKind cluster,
            @Nullable String bug,
            boolean fsync) {
        boolean simulable = SimulatedSystems.named(system).isPresent();
        require(
                !simulable || cluster != ClusterKind.ATTACH,
                system + " is started by Ordeal: use --cluster process, netns, docker or sim");
        Optional<TestedSystem> found = KnownSystems.named(system);
        if (found.isEmpty() && simulable && cluster == ClusterKind.SIM) {
            return;
        }
        if (found.isEmpty()) {
            String names = String.join(", ", Systems.names());
            require(false, "there is no system \"" + system + "\"; choose from " + names);
        }
        TestedSystem known = cluster.running(found.get());
        require(
                cluster == ClusterKind.VIRTUAL || CallsOutside.of(known).isEmpty(),
                OutsideServices.NEEDS_VIRTUAL);
        require(
                cluster == ClusterKind.VIRTUAL || !(known instanceof FromImages),
                known.name()
                        + " runs its tests in images, which only the simulation does: use --cluster virtual");
        require(
                known instanceof Attached == (cluster == ClusterKind.ATTACH),
                known instanceof Attached
                        ? known.name()
                                + " is already running: leave out --cluster, or use --cluster attach; a compose file can also use --cluster virtual"
                        : "--cluster attach needs a system whose ordeal.yaml has attach or compose");
        known.whyNotNodes(nodes).ifPresent(why -> require(false, why));
        Set<String> claimed = known.claims().levels().keySet();
        require(
                claimed.contains(workload.name()),
                "%s cannot run %s: it supports %s"
                        .formatted(known.name(), workload.name(), String.join(", ", claimed)));
        require(
                Claims.readsMayLag(workload.name())
                        || !known.claims()
                                .of(workload.name())
                                .equals(Optional.of(Claims.STALE_READS)),
                "stale-reads can be claimed for register and kv, not for " + workload.name());
        require(
                simulable || cluster != ClusterKind.SIM,
                known.name()
                        + " is not written for --cluster sim: use --cluster simulation, which runs unmodified programs");
        require(simulable || bug == null, "--bug plants bugs in " + DEFAULT_SYSTEM + " only");
        require(simulable || fsync, "--fsync off is for " + DEFAULT_SYSTEM + " only");
    }

    private static void requireUpTo(int most, String option, int number) {
        require(
                number >= 1 && number <= most,
                "%s must be 1 to %s, not %s".formatted(option, most, number));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /// The names of the checks of the run: those of the workload, without checks that need streams that the nodes do not write.
    /// In simulation there is also the check of invariants, and clients of some systems can repeat their requests.
    public List<String> checks() {
        return checks("");
    }

    /// The checks for another level than the system claims, unless `claim` is empty.
    @Internal
    public List<String> checks(String claim) {
        TestedSystem known = KnownSystems.named(system).orElse(null);
        List<String> checks = new ArrayList<>(workloadChecks(claim));
        if (known != null && !(known instanceof NodeEvidence)) {
            checks.removeAll(FROM_NODES);
            // A single node has no other log to be compared with.
            Explorable.of(known).invariants().stream()
                    .filter(invariant -> services().nodes().size() > 1)
                    .flatMap(invariant -> invariant.check().stream())
                    .distinct()
                    .sorted()
                    .forEach(checks::add);
        }
        if (known instanceof RepeatedRequests && workload.longestText() > 0) {
            checks.add("repeated answers");
        }
        // Only chores change the revision without a value that clients can see.
        if (needs(Control.CHORE)
                && workload instanceof Register
                && staleReadsCheck(claim).isEmpty()
                && known != null
                && Explorable.of(known).hasRisingRevisions()) {
            checks.add("rising revisions");
        }
        checks.add(cluster == ClusterKind.SIM ? "invariants" : "nodes");
        if (versionComparison().isPresent()) {
            checks.add(VersionCheck.NAME);
        }
        checks.addAll(userChecks());
        return checks;
    }

    private List<String> workloadChecks(String claim) {
        return Optional.of(claim)
                .filter(level -> !level.isEmpty())
                .or(() -> KnownSystems.named(system).flatMap(it -> it.claims().of(workload.name())))
                .or(() -> SimulatedSystems.named(system).flatMap(it -> it.level(workload.name())))
                .map(workload::checks)
                .orElseGet(workload::checks);
    }

    Optional<String> staleReadsCheck(String claim) {
        return Claims.readsMayLag(workload.name())
                ? workloadChecks(claim).stream().filter(StaleReadsCheck::isName).findFirst()
                : Optional.empty();
    }

    /// How long a client waits for an operation. A test command has a limit of its own, and a moment to be killed in.
    public Duration operationTimeout() {
        return workload.own()
                .map(OwnLoad::pace)
                .map(pace -> pace.timeout().plusSeconds(5))
                .orElse(timeout);
    }

    /// The services and their nodes. It reads the description of the system again.
    public Services services() {
        return services(system, cluster, nodes);
    }

    private static Services services(String system, ClusterKind cluster, int nodes) {
        return KnownSystems.named(system)
                .map(cluster::running)
                .map(it -> it.services(nodes))
                .orElseGet(() -> Services.numbered(nodes, List.of()));
    }

    /// The names of the user's programs and declared checks, and the serial check if it is on.
    public List<String> userChecks() {
        return Stream.of(
                        checkPrograms().stream().map(CheckProgram::name),
                        finalChecks().declared().stream().map(DeclaredCheck::name),
                        finalChecks().serialCheck().stream().map(serial -> SerialCheck.NAME))
                .flatMap(names -> names)
                .toList();
    }

    /// Whether the system is an application: several services without a leader, or a single node with a load of its own.
    /// Three or more services that all serve a built-in workload are the peers of a replicated system instead.
    public boolean testsApplication() {
        return !(KnownSystems.named(system).orElse(null) instanceof Leadership)
                && hasShapeOfApplication();
    }

    /// The same for a plan whose rules may say that a leader in the logs does not count.
    boolean testsApplication(RunRules rules) {
        return (rules.has(ReplaySetting.NO_LEADER_FROM_LOGS) && findsLeaderInLogs())
                ? hasShapeOfApplication()
                : testsApplication();
    }

    private boolean hasShapeOfApplication() {
        List<Service> services = services().all();
        return workload.own().isPresent()
                ? services.size() > 1 || nodes == 1
                : services.size() > 1
                        && services.stream().filter(Service::takesClients).count() < 3;
    }

    /// Whether the leader is known only from what the nodes log.
    @Internal
    public boolean findsLeaderInLogs() {
        return KnownSystems.named(system).orElse(null) instanceof Leadership led
                && !led.leaderLines().isEmpty();
    }

    public FinalChecks finalChecks() {
        return workload.own().map(OwnLoad::checks).orElse(FinalChecks.NONE);
    }

    /// Empty unless the operations of the system are data.
    @Internal
    public Optional<RequestTemplates> requestTemplates() {
        return KnownSystems.named(system).orElse(null) instanceof DescribedRequests described
                ? Optional.of(described.requestTemplates())
                : Optional.empty();
    }

    /// What the [VersionCheck] sends and reads; empty unless the run upgrades an application with described operations.
    public Optional<SerialCheck> versionComparison() {
        return upgradeFrom != null
                        && workload.name().equals(OwnLoad.OPERATIONS)
                        && KnownSystems.named(system).orElse(null)
                                instanceof DescribedRequests described
                ? described.comparison()
                : Optional.empty();
    }

    /// The checks that are programs of the user.
    public List<CheckProgram> checkPrograms() {
        return KnownSystems.named(system).map(TestedSystem::checkPrograms).orElse(List.of());
    }

    /// Whether one of its faults needs this control.
    public boolean needs(Control control) {
        return faults.stream().anyMatch(fault -> fault.needs().contains(control));
    }

    /// Whether the record has the elections as the nodes themselves saw them.
    public boolean nodesRecordElections() {
        return cluster == ClusterKind.SIM
                || system.equals(DEFAULT_SYSTEM)
                || KnownSystems.named(system).orElse(null) instanceof NodeEvidence;
    }

    /// The names of the workload's operations that the system does not support.
    Set<String> lacking() {
        return KnownSystems.named(system)
                .<Set<String>>map(it -> it.claims().lacking())
                .orElse(Set.of());
    }

    /// The name of the system with version and mode. For a system with an `ordeal.yaml` it is the name in that file, not the name
    /// of the file.
    public String systemName() {
        // A file may be in a folder with the name of its system.
        String asked = system.split("[" + Systems.VERSION + Systems.MODE + "]", 2)[0];
        return KnownSystems.named(system)
                .map(TestedSystem::name)
                .filter(name -> !name.equals(asked))
                .orElse(system);
    }

    /// The last part of the run directory's name: the system unless it is our own, the workload, and the kinds of fault.
    public String title() {
        String prefix = systemName().replace(Systems.VERSION, "-").replace(Systems.MODE, "-") + "-";
        String kinds = faults.stream().map(Fault::kind).distinct().collect(Collectors.joining("+"));
        String ours = system.equals(DEFAULT_SYSTEM) ? "" : prefix;
        return ours + workload.name() + (faults.isEmpty() ? "-no-faults" : "-" + kinds);
    }

    public RunSpec on(ClusterKind kind) {
        return with(system, faults, time, seed, nodes, clients, kind, bug);
    }

    RunSpec of(String other) {
        return with(other, faults, time, seed, nodes, clients, cluster, bug);
    }

    public RunSpec planting(@Nullable String other) {
        return with(system, faults, time, seed, nodes, clients, cluster, other);
    }

    public RunSpec with(List<Fault> others) {
        return with(system, others, time, seed, nodes, clients, cluster, bug);
    }

    public RunSpec withTime(Duration other) {
        return with(system, faults, other, seed, nodes, clients, cluster, bug);
    }

    public RunSpec withClientPace(double otherRate, Duration otherTimeout) {
        return new RunSpec(
                workload,
                system,
                faults,
                time,
                seed,
                nodes,
                clients,
                otherRate,
                keys,
                otherTimeout,
                cluster,
                bug,
                options,
                stopOnViolation,
                upgradeFrom);
    }

    public RunSpec upgradingFrom(OldVersion old) {
        return new RunSpec(
                workload,
                system,
                faults,
                time,
                seed,
                nodes,
                clients,
                rate,
                keys,
                timeout,
                cluster,
                bug,
                options,
                stopOnViolation,
                old);
    }

    public RunSpec stoppingOnViolation() {
        return new RunSpec(
                workload,
                system,
                faults,
                time,
                seed,
                nodes,
                clients,
                rate,
                keys,
                timeout,
                cluster,
                bug,
                options,
                true,
                upgradeFrom);
    }

    public RunSpec withSeed(long other) {
        return with(system, faults, time, other, nodes, clients, cluster, bug);
    }

    RunSpec withSize(int fewerNodes, int fewerClients) {
        return with(system, faults, time, seed, fewerNodes, fewerClients, cluster, bug);
    }

    private RunSpec with(
            String system,
            List<Fault> faults,
            Duration time,
            long seed,
            int nodes,
            int clients,
            ClusterKind cluster,
            @Nullable String bug) {
        return new RunSpec(
                workload,
                system,
                faults,
                time,
                seed,
                nodes,
                clients,
                rate,
                keys,
                timeout,
                cluster,
                bug,
                options,
                stopOnViolation,
                upgradeFrom);
    }

    /// Whether this client only reads. That is the first client of each node, if nodes have several. The other clients of a
    /// deposed leader soon all wait for a change that it cannot commit; this one still sees whether its reads are stale.
    ///
    /// @param clientNodes the number of nodes to which clients connect
    public boolean onlyReads(int client, int clientNodes) {
        return clients >= 2 * clientNodes && client < clientNodes;
    }

    /// The same where clients connect to every node.
    public boolean onlyReads(int client) {
        return onlyReads(client, nodes);
    }
}
