package dev.ordeal.workloads.plan;

import dev.ordeal.applicationchecks.declared.DeclaredCheck;
import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.applicationchecks.serial.VersionCheck;
import dev.ordeal.checker.Check;
import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.data.Durability;
import dev.ordeal.checker.data.HeldLocks;
import dev.ordeal.checker.data.StaleReadsCheck;
import dev.ordeal.checker.nodes.MemberChanges;
import dev.ordeal.checker.nodes.RemovedNodes;
import dev.ordeal.checker.nodes.RepeatedAnswers;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.DescribedRequests;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.FinalChecks;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.NodeEvidence;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The specification of a run: the options of `./ordeal run`, from which its plan is drawn. It has an accessor for each component of
/// its two parts.
///
/// @param faults the variants that strikes may use; empty: no faults
/// @param stopOnViolation whether a violation that is found during the load ends the load
public record RunSpec(
        SystemSpec target, LoadSpec load, List<Fault> faults, long seed, boolean stopOnViolation) {
    public static final String DEFAULT_SYSTEM = "ordeal-raft";
    public static final int MAX_CLIENTS = 1_000;
    public static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);

    /// The checks that need the streams of the nodes.
    public static final List<String> FROM_NODES = List.of("commit", "election");

    public enum ClusterKind {
        SIM,
        PROCESS,
        NETNS,
        DOCKER,

        /// Hosts that `ssh` reaches. Which ones is no part of a plan.
        SSH,
        /// Java programs in one JVM, in virtual time.
        ONE_JVM,
        /// Programs of any kind, each on a simulated machine, in virtual time.
        VIRTUAL,
        /// Nodes that are already running. The description of their system contains the commands that inject faults.
        ATTACH,
        /// As [#VIRTUAL], with the addresses of [#ONE_JVM].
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
            return this == ONE_JVM || this == JVMS || this == VIRTUAL;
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

        /// Returns how long a fault must last to show that a healthy majority does not serve. That is longer than the limit, because
        /// the majority may serve for a moment, and other faults may end late.
        public long computeStallNanos() {
            return Reach.computeStallLimit(healing().toNanos()) + Duration.ofSeconds(10).toNanos();
        }

        /// Its name in plans and records.
        @Override
        public String toString() {
            return this == ONE_JVM ? "jvm" : name().toLowerCase(Locale.ROOT);
        }
    }

    /// @throws IllegalArgumentException with a message for the user, which names the wrong option
    public RunSpec {
        faults = List.copyOf(faults);
        SpecValidation.requireSystem(target, load.workload());
        SpecValidation.requireNodeCount(target);
        load = load.describedBy(target.name());
        SpecValidation.requireFaultsFit(target, faults);
        SpecValidation.requireEnoughClients(target, load);
    }

    /// A run that goes on after a violation.
    public RunSpec(SystemSpec target, LoadSpec load, List<Fault> faults, long seed) {
        this(target, load, faults, seed, /* stopOnViolation= */ false);
    }

    public String system() {
        return target.name();
    }

    public ClusterKind cluster() {
        return target.cluster();
    }

    public int nodes() {
        return target.nodes();
    }

    public @Nullable String bug() {
        return target.bug();
    }

    public Map<String, String> options() {
        return target.options();
    }

    public boolean fsync() {
        return target.fsync();
    }

    public @Nullable OldVersion upgradeFrom() {
        return target.upgradeFrom();
    }

    public Workload workload() {
        return load.workload();
    }

    public Duration time() {
        return load.time();
    }

    public int clients() {
        return load.clients();
    }

    public double rate() {
        return load.rate();
    }

    public int keys() {
        return load.keys();
    }

    public Duration timeout() {
        return load.timeout();
    }

    /// The names of the checks of the run: those of the workload, without checks that need streams that the nodes do not write.
    /// In simulation there is also the check of invariants, and clients of some systems can repeat their requests.
    public List<String> checks() {
        return checks("");
    }

    /// The checks for another level than the system claims, unless `claim` is empty.
    public List<String> checks(String claim) {
        TestedSystem known = KnownSystems.named(system()).orElse(null);
        List<String> checks = new ArrayList<>(workloadChecks(claim));
        if (known instanceof JavaTest test && test.modelCheck().isPresent()) {
            checks.removeIf(check -> CheckRole.ofBuiltIn(check) == CheckRole.HISTORY);
            checks.addFirst(test.modelCheck().get().name());
        }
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
        if (RetryPlanner.isPromisedFor(this)) {
            checks.add(RepeatedAnswers.NAME);
        }
        // Only chores change the revision without a value that clients can see.
        if (needs(Control.CHORE)
                && workload() instanceof Register
                && staleReadsCheck(claim).isEmpty()
                && known != null
                && Explorable.of(known).hasRisingRevisions()) {
            checks.add("rising revisions");
        }
        if (known instanceof Membership members) {
            checks.add(RemovedNodes.NAME);
            if (!members.changesMembersByItself() && !known.claims().mayLoseCommits()) {
                checks.add(MemberChanges.NAME);
            }
        }
        checks.add(cluster() == ClusterKind.SIM ? "invariants" : "nodes");
        if (versionComparison().isPresent()) {
            checks.add(VersionCheck.NAME);
        }
        checks.addAll(userChecks());
        return checks;
    }

    List<String> workloadChecks(String claim) {
        return Optional.of(claim)
                .filter(level -> !level.isEmpty())
                .or(() ->
                        KnownSystems.named(system())
                                .flatMap(it -> it.claims().of(workload().name())))
                .or(() ->
                        SimulatedSystems.named(system()).flatMap(it -> it.level(workload().name())))
                .map(workload()::checks)
                .orElseGet(workload()::checks)
                .stream()
                .map(this::fitToClaims)
                .toList();
    }

    /// Replaces a check of the workload by the one for what the system states about its commits and its locks.
    private String fitToClaims(String check) {
        return switch (check) {
            case Durability.NAME ->
                    findClaims().filter(Claims::mayLoseCommits).isPresent()
                            ? Durability.WAIVED
                            : check;
            case HeldLocks.NAME ->
                    findClaims()
                            .map(Claims::lockExpiry)
                            .or(() ->
                                    SimulatedSystems.named(system())
                                            .map(SimulatedSystem::lockExpiry))
                            .map(HeldLocks::name)
                            .orElse(check);
            default -> check;
        };
    }

    private Optional<Claims> findClaims() {
        return KnownSystems.named(system()).map(TestedSystem::claims);
    }

    Optional<String> staleReadsCheck(String claim) {
        return Claims.readsMayLag(workload().name())
                ? workloadChecks(claim).stream().filter(StaleReadsCheck::isName).findFirst()
                : Optional.empty();
    }

    /// How long a client waits for an operation. A test command has a limit of its own, and a moment to be killed in.
    public Duration operationTimeout() {
        return workload()
                .own()
                .map(OwnLoad::pace)
                .map(pace -> pace.timeout().plusSeconds(5))
                .orElse(timeout());
    }

    /// The services and their nodes. It reads the description of the system again.
    public Services services() {
        return target.services();
    }

    /// The names of the user's programs and declared checks, and the serial check if it is on.
    public List<String> userChecks() {
        return Stream.of(
                        checkPrograms().stream().map(CheckProgram::name),
                        JavaTest.named(system()).stream()
                                .flatMap(test -> test.addedChecks().stream())
                                .map(Check::name),
                        finalChecks().declared().stream().map(DeclaredCheck::name),
                        finalChecks().serialCheck().stream().map(serial -> SerialCheck.NAME))
                .flatMap(names -> names)
                .toList();
    }

    /// Whether the system is an application: several services without a leader, or a single node with a load of its own.
    /// Three or more services that all serve a built-in workload are the peers of a replicated system instead.
    public boolean testsApplication() {
        if (KnownSystems.named(system()).orElse(null) instanceof Leadership) {
            return false;
        }
        List<Service> services = services().all();
        return workload().own().isPresent()
                ? services.size() > 1 || nodes() == 1
                : services.size() > 1
                        && services.stream().filter(Service::takesClients).count() < 3;
    }

    /// Whether the leader is known only from what the nodes log.
    public boolean findsLeaderInLogs() {
        return KnownSystems.named(system()).orElse(null) instanceof Leadership led
                && !led.leaderLines().isEmpty();
    }

    public FinalChecks finalChecks() {
        return workload().own().map(OwnLoad::checks).orElse(FinalChecks.NONE);
    }

    /// Empty unless the operations of the system are data.
    public Optional<RequestTemplates> requestTemplates() {
        return KnownSystems.named(system()).orElse(null) instanceof DescribedRequests described
                ? Optional.of(described.requestTemplates())
                : Optional.empty();
    }

    /// What the [VersionCheck] sends and reads; empty unless the run upgrades an application with described operations.
    public Optional<SerialCheck> versionComparison() {
        return upgradeFrom() != null
                        && workload().name().equals(OwnLoad.OPERATIONS)
                        && KnownSystems.named(system()).orElse(null)
                                instanceof DescribedRequests described
                ? described.comparison()
                : Optional.empty();
    }

    /// The checks that are programs of the user.
    public List<CheckProgram> checkPrograms() {
        return KnownSystems.named(system()).map(TestedSystem::checkPrograms).orElse(List.of());
    }

    /// Whether one of its faults needs this control.
    public boolean needs(Control control) {
        return faults.stream().anyMatch(fault -> fault.needs().contains(control));
    }

    /// Whether the record has the elections as the nodes themselves saw them.
    public boolean nodesRecordElections() {
        return cluster() == ClusterKind.SIM
                || system().equals(DEFAULT_SYSTEM)
                || KnownSystems.named(system()).orElse(null) instanceof NodeEvidence;
    }

    /// The names of the workload's operations that the system does not support.
    public Set<String> lacking() {
        return KnownSystems.named(system())
                .<Set<String>>map(it -> it.claims().lacking())
                .orElse(Set.of());
    }

    /// The name of the system with version and mode. For a system with an `ordeal.yaml` it is the name in that file, not the name
    /// of the file.
    public String systemName() {
        // A file may be in a folder with the name of its system.
        String asked = system().split("[" + Systems.VERSION + Systems.MODE + "]", 2)[0];
        return KnownSystems.named(system())
                .map(TestedSystem::name)
                .filter(name -> !name.equals(asked))
                .orElse(system());
    }

    /// The last part of the run directory's name: the system unless it is our own, the workload, and the kinds of fault.
    public String title() {
        String prefix = systemName().replace(Systems.VERSION, "-").replace(Systems.MODE, "-") + "-";
        String kinds = faults.stream().map(Fault::kind).distinct().collect(Collectors.joining("+"));
        String ours = system().equals(DEFAULT_SYSTEM) ? "" : prefix;
        return ours + workload().name() + (faults.isEmpty() ? "-no-faults" : "-" + kinds);
    }

    public RunSpec on(ClusterKind kind) {
        return with(target.on(kind), load);
    }

    RunSpec of(String other) {
        return with(target.named(other), load);
    }

    public RunSpec planting(@Nullable String other) {
        return with(target.planting(other), load);
    }

    public RunSpec upgradingFrom(OldVersion old) {
        return with(target.upgradingFrom(old), load);
    }

    public RunSpec withTime(Duration other) {
        return with(target, load.withTime(other));
    }

    public RunSpec withClientPace(double rate, Duration timeout) {
        return with(target, load.withPace(rate, timeout));
    }

    RunSpec withSize(int nodes, int clients) {
        return with(target.withNodes(nodes), load.withClients(clients));
    }

    public RunSpec with(List<Fault> others) {
        return new RunSpec(target, load, others, seed, stopOnViolation);
    }

    public RunSpec withSeed(long other) {
        return new RunSpec(target, load, faults, other, stopOnViolation);
    }

    public RunSpec stoppingOnViolation() {
        return new RunSpec(target, load, faults, seed, true);
    }

    private RunSpec with(SystemSpec otherTarget, LoadSpec otherLoad) {
        return new RunSpec(otherTarget, otherLoad, faults, seed, stopOnViolation);
    }

    /// Whether this client only reads. That is the first client of each node, if nodes have several. The other clients of a
    /// deposed leader soon all wait for a change that it cannot commit; this one still sees whether its reads are stale.
    ///
    /// @param clientNodes the number of nodes to which clients connect
    public boolean onlyReads(int client, int clientNodes) {
        return clients() >= 2 * clientNodes && client < clientNodes;
    }

    /// The same where clients connect to every node.
    public boolean onlyReads(int client) {
        return onlyReads(client, nodes());
    }
}
