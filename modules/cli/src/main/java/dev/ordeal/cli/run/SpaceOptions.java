package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.Clusters;
import dev.ordeal.cli.terminal.ProjectTests;
import dev.ordeal.cli.terminal.SystemOptions;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.planning.Space;
import dev.ordeal.workloads.plan.ChecksTurnedOff;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.RunChoices;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.plan.WrittenTest;
import dev.ordeal.workloads.session.LiveClusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of `run` that narrow a search.
final class SpaceOptions {
    @Option(
            names = "--system",
            paramLabel = "NAME",
            completionCandidates = Choices.SystemNames.class,
            description =
                    "The system to test: your ordeal.yaml, a name from ordeal systems, or a Java test as test:CLASS#METHOD, whose options replace the defaults. Default: ./ordeal.yaml, or ordeal-raft if you name a built-in workload.")
    private @Nullable String system;

    @Option(names = "--version", paramLabel = "VERSION", description = "The version of the system.")
    private @Nullable String version;

    @Option(names = "--mode", paramLabel = "NAME", description = "A mode of the system.")
    private @Nullable String mode;

    @Option(
            names = "--around",
            paramLabel = "PLAN",
            description =
                    "Search variants of this plan.json, with different random choices and mutated faults. To test a fix, use ordeal retest.")
    private @Nullable Path around;

    @Option(
            names = "--faults",
            paramLabel = "LIST",
            completionCandidates = Choices.FaultKinds.class,
            description =
                    "Inject only these faults: any that ordeal run accepts in simulation, plus swizzle, starve, preempt, hold, fail and chore. Default: all faults that the system tolerates.")
    private @Nullable String faults;

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            description = "The duration of the load. Default: chosen for each try.")
    private @Nullable Duration time;

    @Option(
            names = "--pace",
            paramLabel = "DURATION[,GAP]",
            description =
                    "How long faults last, and the gap between randomly timed faults. Default: chosen for each try.")
    private String pace = "";

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "The number of nodes. Default: chosen for each try.")
    private @Nullable Integer nodes;

    @Option(
            names = "--clients",
            paramLabel = "N",
            description = "The number of clients. Default: chosen for each try.")
    private @Nullable Integer clients;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Operations started per second. Default: chosen for each try.")
    private @Nullable Double rate;

    @Option(
            names = "--keys",
            paramLabel = "N",
            description = "The number of keys. Default: chosen for each try.")
    private @Nullable Integer keys;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long a client waits for a response. Default: chosen for each try.")
    private @Nullable Duration timeout;

    @Option(
            names = "--disk",
            paramLabel = "KIND",
            description = "The kind of disk: strict or lenient. Default: chosen for each try.")
    private @Nullable String disk;

    @Option(
            names = "--bug",
            paramLabel = "ID",
            completionCandidates = Choices.PlantedBugs.class,
            description = "Plant this bug in every node of ordeal-raft.")
    private @Nullable String bug;

    @Mixin UpgradeOption upgrade;

    @Option(names = "--cluster", hidden = true)
    private String cluster = ClusterKind.VIRTUAL.toString();

    private String system(@Nullable String workload) {
        return system == null ? SystemDefault.forWorkload(workload) : system;
    }

    private String workload(@Nullable String typed) {
        return typed == null ? SystemDefault.workloadOf(Choices.system(system(null))) : typed;
    }

    /// @throws WrongArgument if an option is wrong
    Space space(
            @Nullable String workload, long seed, SystemOptions systemOptions, RuleOptions rules) {
        ClusterKind kind = Clusters.kind(cluster, ClusterKind.values());
        WrongArgument.when(
                !kind.hasDiskKinds(),
                "explore needs --cluster virtual; on %s, search with run --seeds",
                cluster);
        String name =
                SystemDefault.nameForSeed(
                        system(workload)
                                + (version == null ? "" : Systems.VERSION + version)
                                + (mode == null ? "" : Systems.MODE + mode),
                        seed);
        TestedSystem tested = WrongArgument.ifRefused(() -> kind.running(Choices.system(name)));
        new Choices.PlantedBugs().require("bug", bug);
        Set<Space.Part> fixed = EnumSet.noneOf(Space.Part.class);
        return WrongArgument.ifRefused(() -> {
            RunChoices chosen = listChoices(tested);
            String requested = chosen.faults();
            RunSpec calm =
                    new RunSpec(
                            new SystemSpec(
                                            name,
                                            kind,
                                            given(
                                                    chosen.nodes(),
                                                    tested.usualNodes(),
                                                    Space.Part.NODES,
                                                    fixed))
                                    .planting(bug)
                                    .withOptions(systemOptions.chosen(tested)),
                            new LoadSpec(
                                    Choices.workload(workload(workload), name),
                                    given(
                                            chosen.time(),
                                            Duration.ofSeconds(1),
                                            Space.Part.TIME,
                                            fixed),
                                    given(
                                            chosen.clients(),
                                            Services.MOST_NODES,
                                            Space.Part.CLIENTS,
                                            fixed),
                                    given(chosen.rate(), 1.0, Space.Part.RATE, fixed),
                                    given(chosen.keys(), 1, Space.Part.KEYS, fixed),
                                    given(
                                            chosen.timeout(),
                                            Duration.ofSeconds(1),
                                            Space.Part.TIMEOUT,
                                            fixed)),
                            List.of(),
                            seed);
            ChecksTurnedOff.requirePossibleQuorum(calm);
            RunSpec base =
                    upgrade.apply(
                            calm,
                            requested == null
                                    ? Space.defaultFaults(calm)
                                    : Tolerance.parse(requested, calm),
                            Upgrade.usual());
            LiveClusters.requireFaults(base);
            Scenario finding = finding(base);
            RunRules added =
                    rules.addTo(finding == null ? RunRules.DEFAULT : finding.rules(), base);
            boolean keepsKeys = tested instanceof WrittenTest test && test.hasFixedKeys();
            Space space =
                    new Space(
                            base,
                            (keepsKeys ? added : added.retiringKeysIfReadsLag(base))
                                    .withDateOf(base),
                            fixed,
                            chosen.pace(),
                            disk == null ? null : DiskOption.kind(disk),
                            finding);
            return requested == null ? space : space.requesting(requested);
        });
    }

    /// Returns the options that the user has typed. For a Java test, it adds those that the test has set.
    private RunChoices listChoices(TestedSystem tested) {
        FaultPace typedPace = pace.isEmpty() ? null : RunCommand.faultPace(pace);
        RunChoices typed =
                new RunChoices(faults, typedPace, nodes, time, clients, rate, keys, timeout);
        return tested instanceof WrittenTest test ? test.completeForSearch(typed) : typed;
    }

    /// Loads the system if it is a Java test of the working directory's build.
    void loadTest() {
        if (system != null) {
            ProjectTests.load(system);
        }
    }

    private @Nullable Scenario finding(RunSpec base) {
        if (around == null) {
            return null;
        }
        Scenario plan =
                Plans.read(Files.isDirectory(around) ? new RunDirectory(around).plan() : around);
        String planned = plan.spec().workload().name();
        WrongArgument.when(
                !planned.equals(base.workload().name()),
                "%s is a plan of the workload %s: name that one",
                around,
                planned);
        return plan.planting(null).on(base.cluster()).of(base.system()).planting(bug);
    }

    private static <T> T given(
            @Nullable T typed, T placeholder, Space.Part part, Set<Space.Part> fixed) {
        if (typed == null) {
            return placeholder;
        }
        fixed.add(part);
        return typed;
    }
}
