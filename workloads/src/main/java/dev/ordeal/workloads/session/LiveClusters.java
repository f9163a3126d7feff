package dev.ordeal.workloads.session;

import dev.ordeal.nemesis.attached.AttachedCluster;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.NodeVersions;
import dev.ordeal.nemesis.cluster.UserCache;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.docker.DockerCluster;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.netns.NetnsCluster;
import dev.ordeal.nemesis.process.ProcessCluster;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.nemesis.ssh.SshCluster;
import dev.ordeal.nemesis.system.ContainerImage;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.SystemOption;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.JvmCluster;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.workload.JavaTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

public final class LiveClusters {
    /// They need nodes with disks of their own.
    private static final List<Control> OF_DISKS =
            List.of(Control.POWER, Control.FILL_DISK, Control.FAIL_SYNC, Control.SLOW_DISK);

    private LiveClusters() {}

    public static LiveCluster create(ClusterKind kind, ClusterSpec spec, EventLoop loop) {
        // A virtual cluster is created inside its simulation, after its options were asked for.
        if (kind.isRealTime()) {
            UserCache.markInUse();
        }
        spec.systems().forEach(system -> RunPreferences.of(system).reportSecretsTo(spec.secrets()));
        return switch (kind) {
            case SIM ->
                    throw new IllegalArgumentException("simulated nodes do not run in real time");
            case PROCESS -> ProcessCluster.create(spec, loop);
            case NETNS -> NetnsCluster.create(spec, loop);
            case DOCKER ->
                    spec.system() instanceof JavaTest test
                            ? test.createLauncher()
                                    .map(launcher -> DockerCluster.create(spec, loop, launcher))
                                    .orElseGet(() -> DockerCluster.create(spec, loop))
                            : DockerCluster.create(spec, loop);
            case SSH -> SshCluster.create(spec, loop);
            case ONE_JVM -> JvmCluster.create(spec, loop);
            case VIRTUAL ->
                    LinuxCluster.create(spec, loop, LinuxCluster.Addresses.fitting(spec.system()));
            case JVMS -> LinuxCluster.create(spec, loop, LinuxCluster.Addresses.LOOPBACK);
            case ATTACH -> AttachedCluster.create(spec, loop);
        };
    }

    /// The options of the JVM in which such a cluster runs in virtual time.
    public static List<String> options(ClusterKind kind, ClusterSpec spec) {
        UserCache.markInUse();
        List<String> options =
                new ArrayList<>(
                        kind == ClusterKind.ONE_JVM
                                ? JvmCluster.options(spec)
                                : LinuxCluster.options(spec));
        if (spec.system() instanceof JavaTest test) {
            options.addAll(test.jvmOptions());
        }
        return options;
    }

    public static ClusterSpec spec(Scenario scenario, Path directory) {
        RunSpec spec = scenario.spec();
        ClusterSpec wanted =
                new ClusterSpec(spec.nodes(), directory, system(scenario), spec.seed())
                        .withDiskKind(scenario.disk())
                        .withStartTimeout(scenario.rules().waits().startTimeout())
                        .allowing(scenario.rules().judging().allowedFailures())
                        .failingOn(scenario.rules().judging().keptLogLines())
                        .withSelfChecks(
                                new ClusterSpec.SelfChecks(
                                        scenario.rules().settings().enablesAssertions(),
                                        /* countsAssertionErrors= */ !spec.testsApplication()));
        // A simulation shows nothing itself: its parent process reads the secrets from the record.
        Consumer<String> onSecret = spec.cluster().isVirtual() ? secret -> {} : Secrets.KNOWN::add;
        Map<String, Boolean> declared = RunPreferences.of(wanted.system()).secretNames();
        // A description shows the settings of its nodes before the run. An adapter does not.
        wanted =
                wanted.withSecrets(
                        RunOrigin.isDescription(spec.system())
                                ? RecordedSecrets.createSink(wanted.directory(), declared, onSecret)
                                : RecordedSecrets.createSinkWithSettings(
                                        wanted.directory(), declared, onSecret));
        if (scenario.plan().upgrade().isPresent()) {
            wanted = wanted.upgrading(versions(spec, wanted.system()));
        }
        if (scenario.plan().needs(Control.CLOCK)) {
            wanted = wanted.withClocks();
        }
        return needsDisks(scenario) ? wanted.withDisks() : wanted;
    }

    /// Whether one of its strikes hits a disk or its power.
    public static boolean needsDisks(Scenario scenario) {
        return OF_DISKS.stream().anyMatch(scenario.plan()::needs);
    }

    private static TestedSystem system(Scenario scenario) {
        RunSpec spec = scenario.spec();
        Tuning tuning = scenario.conditions().tuning();
        Optional<String> bug = Optional.ofNullable(spec.bug());
        TestedSystem system =
                SimulatedSystems.named(spec.system())
                        .flatMap(it -> it.onRealNodes(tuning, spec.seed(), spec.fsync(), bug))
                        .or(() -> Systems.named(spec.system()))
                        .orElseThrow();
        return configured(system, spec);
    }

    static NodeVersions versions(RunSpec spec, TestedSystem current) {
        return new NodeVersions(
                configured(OldSystems.named(spec, current), spec),
                current,
                spec.nodes(),
                switch (Objects.requireNonNull(spec.upgradeFrom()).runs()) {
                    case BOTH -> null;
                    case ONLY_OLD -> NodeVersions.Version.OLD;
                    case ONLY_NEW -> NodeVersions.Version.NEW;
                });
    }

    static TestedSystem configured(TestedSystem system, RunSpec spec) {
        Map<String, String> settings = new TreeMap<>(spec.options());
        settings.keySet().retainAll(Explorable.of(system).settings().keySet());
        return spec.cluster()
                .running(settings.isEmpty() ? system : Explorable.of(system).withSettings(settings))
                .withOptions(SystemOption.values(system.options(), spec.options()));
    }

    /// Selects the kind of cluster that can run the system on this machine and inject the most of these faults. Among equal ones
    /// it prefers network namespaces, then processes, then containers.
    ///
    /// @param system creates a new instance at each call
    public static ClusterKind best(Supplier<TestedSystem> system, List<Fault> faults) {
        return best(system, faults, NetnsCluster.whyNot().isEmpty());
    }

    /// @param netns whether this machine can create network namespaces
    static ClusterKind best(Supplier<TestedSystem> system, List<Fault> faults, boolean netns) {
        return Stream.of(ClusterKind.NETNS, ClusterKind.PROCESS, ClusterKind.DOCKER)
                .filter(kind -> netns || kind != ClusterKind.NETNS)
                .filter(kind -> kind != ClusterKind.PROCESS || !system.get().services(1).areNamed())
                .filter(kind ->
                        kind == ClusterKind.DOCKER
                                ? system.get() instanceof ContainerImage container
                                        && container.hasImage()
                                : system.get().whyNotInstalled().isEmpty())
                .max(Comparator.comparingLong(kind -> possible(kind, system.get(), faults).size()))
                .orElse(ClusterKind.PROCESS);
    }

    /// Returns the scenario unchanged.
    ///
    /// @throws RunException if the cluster cannot inject one of its faults
    public static Scenario requireFaults(Scenario scenario, Cluster cluster) {
        requireFaults(scenario.spec(), cluster);
        return scenario;
    }

    private static void requireFaults(RunSpec spec, Cluster cluster) {
        for (Fault fault : spec.faults()) {
            cluster.whyUnsupported(fault)
                    .ifPresent(why -> {
                        String what =
                                "the "
                                        + spec.cluster().word()
                                        + " cluster cannot inject "
                                        + fault.text();
                        throw new RunException(what + ": " + why);
                    });
        }
    }

    /// Checks that the cluster of a run can inject its faults. It creates the cluster, but does not start it.
    ///
    /// @throws RunException if it cannot inject one of them
    public static void requireFaults(RunSpec spec) {
        if (spec.cluster() == ClusterKind.SIM || spec.faults().isEmpty()) {
            return;
        }
        TestedSystem system = Systems.named(spec.system()).orElseThrow();
        try (LiveCluster cluster = neverStarted(spec.cluster(), system)) {
            requireFaults(spec, cluster);
        }
    }

    private static LiveCluster neverStarted(ClusterKind kind, TestedSystem system) {
        ClusterSpec spec = new ClusterSpec(1, Path.of("never-started"), kind.running(system));
        return create(kind, spec, new EventLoop());
    }

    /// Returns those of the faults that such a cluster can inject. It creates the cluster, but does not start it.
    ///
    /// @param system a new instance, which this method closes
    public static List<Fault> possible(ClusterKind kind, TestedSystem system, List<Fault> faults) {
        try (LiveCluster cluster = neverStarted(kind, system)) {
            return faults.stream().filter(it -> cluster.whyUnsupported(it).isEmpty()).toList();
        }
    }
}
