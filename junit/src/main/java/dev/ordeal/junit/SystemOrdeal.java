package dev.ordeal.junit;

import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunFootprint;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SpareClients;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.regression.Regression;
import dev.ordeal.workloads.regression.RegressionFile;
import dev.ordeal.workloads.regression.Retest;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.RunLimit;
import dev.ordeal.workloads.session.RunOrigin;
import dev.ordeal.workloads.triage.Confirmed;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Tests a whole replicated system, like `ordeal run`: it starts the nodes, clients work, faults strike and are lifted, and the
/// record is judged.
public final class SystemOrdeal {
    private final TestedSystem system;
    private final @Nullable Path description;
    private final long seed;
    private final Path folder;
    private final @Nullable Path plan;
    private String workload = "register";
    private String faults = "none";
    private Duration time = Duration.ofSeconds(10);
    private FaultPace pace = FaultPace.USUAL;
    private Duration timeout = Duration.ofSeconds(RunDefaults.TIMEOUT_SECONDS);
    private int nodes;
    private OptionalInt clients = OptionalInt.empty();
    private OptionalDouble rate = OptionalDouble.empty();
    private int keys = RunDefaults.KEYS;
    private boolean hasFixedKeys;
    private ClusterKind cluster = RunDefaults.CLUSTER;
    private final List<String> allowed = new ArrayList<>();
    private SessionOptions.ClusterFactory clusters = LiveClusters::create;
    private boolean isBuiltIn;
    private @Nullable String bug;
    @Nullable JudgedRun judged;
    Retest.@Nullable Result retested;

    /// @param description of the system; null if the test has created it
    /// @param plan the file of a finding to retest instead of running the seed; null: none
    SystemOrdeal(
            TestedSystem system,
            @Nullable Path description,
            long seed,
            Path folder,
            @Nullable Path plan) {
        this.system = system;
        this.description = description;
        this.seed = seed;
        this.folder = folder;
        this.plan = plan;
        this.nodes = system.usualNodes();
    }

    /// Sets the workload; by default `register`.
    public SystemOrdeal workload(String name) {
        workload = name;
        return this;
    }

    /// Sets the faults, as `ordeal run --faults` takes them: `partition,kill:one`. By default there are none.
    public SystemOrdeal faults(String list) {
        faults = list;
        return this;
    }

    /// Sets the length of the load and the faults; by default 10 s, without healing and judging.
    public SystemOrdeal time(Duration duration) {
        time = duration;
        return this;
    }

    /// Sets about how long each fault lasts, and the gap before the next one, as `ordeal run --pace` does.
    public SystemOrdeal pace(Duration lasting, Duration gap) {
        pace = FaultPace.of(lasting, gap);
        return this;
    }

    /// Sets the clients' time-out; by default 1 s.
    public SystemOrdeal timeout(Duration duration) {
        timeout = duration;
        return this;
    }

    public SystemOrdeal nodes(int number) {
        nodes = number;
        return this;
    }

    public SystemOrdeal clients(int number) {
        clients = OptionalInt.of(number);
        return this;
    }

    /// Sets the operations in a second, of all clients together. By default it is 150, or as much of that as real nodes sustain.
    public SystemOrdeal rate(double perSecond) {
        rate = OptionalDouble.of(perSecond);
        return this;
    }

    public SystemOrdeal keys(int number) {
        keys = number;
        return this;
    }

    /// Keeps the same keys for the whole run, however long it is.
    public SystemOrdeal fixedKeys() {
        hasFixedKeys = true;
        return this;
    }

    /// Sets the kind of cluster, as `ordeal run --cluster` takes it; by default `process`. Virtual time needs [Ordeal#nodes].
    public SystemOrdeal cluster(String kind) {
        if (kind.equals("jvm") || kind.equals("one-jvm")) {
            throw new IllegalArgumentException(
                    "a test runs nodes in simulation with ordeal.nodes(…), not with cluster(\""
                            + kind
                            + "\")");
        }
        String problem = "there is no cluster \"" + kind + "\"";
        cluster = ClusterKind.named(kind).orElseThrow(() -> new IllegalArgumentException(problem));
        return this;
    }

    /// Names failures that nodes may have, as `ordeal run --allow` takes them.
    public SystemOrdeal allow(String... texts) {
        allowed.addAll(List.of(texts));
        return this;
    }

    /// Stores the system's own name and its planted bug in the plan, so that the command line can replay it.
    SystemOrdeal builtIn(@Nullable String plantedBug) {
        isBuiltIn = true;
        bug = plantedBug;
        return this;
    }

    SystemOrdeal on(SessionOptions.ClusterFactory factory) {
        clusters = factory;
        return this;
    }

    /// Runs the test and judges the record. A failure is [thrown][OrdealTest] when the test ends.
    ///
    /// @throws ClusterException if the system does not run, or the faults cannot be injected
    public void run() {
        String name = Instances.add(system);
        try {
            if (plan != null) {
                retest(plan, name);
                return;
            }
            Scenario scenario = scenario(isBuiltIn ? system.name() : name);
            judged =
                    Executor.of(scenario)
                            .record(
                                    Session.begin(
                                            scenario.withRules(scenario.rules().allowing(allowed)),
                                            folder,
                                            SessionOptions.DEFAULT
                                                    .repeatedBy("-Dordeal.seed=" + seed)
                                                    .on(clusters)
                                                    .choosingRate(rate.isEmpty())
                                                    .adapting(this::possible)));
        } finally {
            Instances.remove(name);
        }
    }

    private Scenario scenario(String name) {
        String problem = "there is no workload \"" + workload + "\"";
        RunSpec spec =
                new RunSpec(
                        new SystemSpec(name, cluster, nodes).planting(bug),
                        new LoadSpec(
                                Workload.named(workload)
                                        .orElseThrow(() -> new IllegalArgumentException(problem)),
                                time,
                                clients.orElse(RunDefaults.CLIENTS),
                                rate.orElse(RunDefaults.RATE),
                                keys,
                                timeout),
                        Faults.parse(faults, system),
                        seed);
        RunFootprint footprint =
                new RunFootprint(spec, "", hasFixedKeys, /* hasLongValues= */ false);
        RunLimit.of(folder)
                .findRefusal(footprint, RunLimit.Origin.JUNIT)
                .ifPresent(refusal -> {
                    throw new IllegalArgumentException(refusal);
                });
        return planned(spec, Conditions.calm(SimulatedSystems.tuning(name)));
    }

    private Scenario planned(RunSpec spec, Conditions conditions) {
        Scenario scenario =
                Scenario.of(spec, conditions).with(RunPlan.of(spec, OperationMix.NONE, pace));
        if (clients.isEmpty()) {
            scenario = SpareClients.addedTo(scenario);
        }
        return Goals.requesting(faults, hasFixedKeys ? scenario : scenario.retiringKeysIfLong());
    }

    private void retest(Path file, String instanceName) {
        Regression finding = RegressionFile.read(file, stored -> nameFor(stored, instanceName));
        // Real nodes can use the very instance that the test has configured.
        boolean usesInstance =
                description == null && !Executor.of(finding.plan()).isDeterministic();
        Scenario stored = usesInstance ? finding.plan().of(instanceName) : finding.plan();
        if (stored.spec().cluster().isVirtual() && stored.spec().system().equals(instanceName)) {
            throw new IllegalArgumentException(
                    file
                            + " runs in simulation, in another process, which must find the system: use ordeal.system(Path) with its ordeal.yaml, or list its class in META-INF/services");
        }
        Retest retest = new Retest(folder, new Cancellation());
        if (usesInstance && system instanceof AutoCloseable) {
            retest.atMost(1); // Its first cluster closes it.
        }
        try {
            retested = retest.run(finding.with(stored.withRules(stored.rules().allowing(allowed))));
            judged = retested.finding().map(Confirmed::judged).orElse(null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("the retest of " + file + " was interrupted", e);
        }
    }

    /// Prefers a name by which other processes find the system.
    private String nameFor(String stored, String instanceName) {
        if (description != null) {
            return description.toString();
        }
        boolean isSame =
                !RunOrigin.isDescription(stored)
                        && Systems.named(stored)
                                .filter(named -> named.getClass() == system.getClass())
                                .isPresent();
        return isSame ? stored : instanceName;
    }

    /// The scenario with the faults that the cluster can inject: a kind is short for all its variants that are possible there.
    private Scenario possible(Scenario scenario, Cluster nodes) {
        RunSpec spec = clients.isEmpty() ? SpareClients.removedFrom(scenario) : scenario.spec();
        List<Fault> possible =
                Faults.parse(
                        faults,
                        fault -> nodes.whyUnsupported(fault).isEmpty(),
                        system.services(system.usualNodes()),
                        Faults.ownOf(system));
        for (Fault fault : possible) {
            nodes.whyUnsupported(fault)
                    .ifPresent(why -> {
                        throw new ClusterException(
                                "%s is not possible: %s".formatted(fault.text(), why));
                    });
        }
        boolean isSame = possible.equals(spec.faults());
        return isSame
                ? scenario
                : planned(spec.with(possible), scenario.conditions()).withRules(scenario.rules());
    }
}
