package dev.ordeal.cli.run;

import static java.util.Objects.requireNonNullElse;

import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.Clusters;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.HostsOption;
import dev.ordeal.cli.terminal.MasterOption;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.ShardOption;
import dev.ordeal.cli.terminal.SystemOptions;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.nemesis.sim.SimulatedCluster;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.CallsOutside;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.ChecksTurnedOff;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.LoadVariant;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunChoices;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunFootprint;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SpareClients;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.plan.WrittenTest;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.RunLimit;
import dev.ordeal.workloads.session.RunLimit.Origin;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "run",
        description =
                "Runs a workload against a system, injects faults, and checks what the clients saw.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:valid",
            "1:violated",
            "2:undecided",
            "254:bad arguments",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "Examples:",
            "  ordeal run register --faults partition,kill,pause",
            "  ordeal run register --system store/ordeal.yaml --cluster virtual --faults partition --seeds 1..20",
            "",
            "Ctrl-C or SIGTERM stops the run within about 10 s, and checks what was recorded so far.",
            "To check a run again: ordeal check results/latest"
        })
public final class RunCommand extends OrdealCommand {
    private static final String DRAWN = "drawn";
    private static final String PLAIN = "plain";

    /// The options that choose the seeds, or divide or skip them. A suite must not have them, because a night chooses its seeds itself.
    public static final Set<String> OF_SEEDS =
            Set.of("--seed", "--seeds", "--keep-going", "--shard", "--master", "--skip-unchanged");

    /// The options that may differ between the shards of a campaign.
    private static final Set<String> LOCAL = Set.of("--results", "--plugins", "--start-timeout");

    @Parameters(
            paramLabel = "WORKLOAD",
            completionCandidates = Choices.Workloads.class,
            description = {
                "register: read, write and compare-and-set independent registers",
                "append: append to lists, and read them; at the end every list is read",
                "kv: read, write, compare-and-set, delete, increment and append to keys of a store",
                "sus: consensus: in each round, several clients propose a list, and exactly one is decided",
                "set: add to sets, and read them; at the end every set is read from every node",
                "queue: enqueue and dequeue; at the end the queues are emptied",
                "lock: acquire and release locks; some clients hold one longer than its lease",
                "ids: generate ids; each must be unique",
                "counter: increment and read counters",
                "bank: transfer money between accounts, and read all balances",
                "watch: write to keys, and watch them; watchers must see the writes in order",
                "list-append, rw-register: transactions, checked against the isolation level that the system claims",
                "operations, tests: the requests or test commands in your ordeal.yaml",
                "custom: the own operations of a Java test",
                "If the system does not support a workload, the error lists the ones it does."
            })
    private String workload;

    @Option(
            names = "--system",
            paramLabel = "NAME",
            completionCandidates = Choices.SystemNames.class,
            description =
                    "The system to test: your ordeal.yaml (see ordeal init), a name from ordeal systems, or a Java test as test:CLASS#METHOD, whose options replace the defaults. Default: ./ordeal.yaml for the workloads operations and tests, otherwise ordeal-raft, the built-in Raft service.")
    private @Nullable String system;

    @Option(
            names = "--version",
            paramLabel = "VERSION",
            description =
                    "The version of the system; ordeal systems lists them. It is downloaded if necessary.")
    private @Nullable String version;

    @Option(
            names = "--mode",
            paramLabel = "NAME",
            description =
                    "A mode of the system, such as serializable-reads for etcd; ordeal systems lists them. --reads X is short for --mode X-reads.")
    private @Nullable String mode;

    @Option(names = "--reads", paramLabel = "HOW", hidden = true)
    private @Nullable String reads;

    @Option(
            names = "--faults",
            paramLabel = "LIST",
            completionCandidates = Choices.FaultKinds.class,
            description = {
                "The faults to inject, separated by commas. A kind such as kill selects all variants that the cluster supports, kill:leader selects one variant, and pause:api targets one service. Default: none.",
                "partition: one, leader, halves, majority-ring, one-way; only if named: bridge, no-route, follower",
                "kill: one, leader, minority, all; only if named: follower (a process crash)",
                "stop: one, leader, all, rolling (SIGTERM, then a restart)",
                "upgrade: rolling, all; only if named: rollback (they need --upgrade-from)",
                "pause: one, leader; only if named: follower",
                "gc-pause: one, leader",
                "outside: lost, late, 429, 503 (for the stubs in ordeal.yaml)",
                "rolling-laggard: leader, caught-up; only if named: takes-over",
                "membership: remove-one, remove-leader, transfer, several; only if named: demote",
                "replacement (a member leaves, loses its data, and joins again)",
                "wipe: one, leader; only if named: follower (a member loses its data)",
                "election-storm",
                "network: slow, slow-link, flapping, duplicate (client requests), lossy (needs --cluster netns, containers or a simulation), reorder (needs --cluster netns or a simulation), throttled (needs --cluster netns), reset, late (both need --cluster virtual or one-jvm); with a size: lossy:5%%, slow:100ms, slow-link:1s",
                "disk: flip, full, fail, slow (on real nodes, all but the first need root)",
                "file: flip, truncate (for the data_files in ordeal.yaml)",
                "power: one, leader, minority, all; only if named: follower (a power failure, which loses unsynced writes; on real nodes, it needs root)",
                "clock: fast, slow, jump, freeze; only if named: back, far-ahead, far-back; each also for the leader: leader-fast, …",
                "tcp: split, small-buffers, break, forget; and power:silent (they need --cluster virtual or one-jvm)",
                "chore:NAME, and the names under faults in ordeal.yaml",
                "--cluster sim supports all of these except chores, faults of your own, wipe, no-route, upgrade, outside, throttled, reset, late, disk:fail, file, tcp, power:silent, and the clock faults that must be named."
            })
    private String faults = "none";

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            defaultValue = "30s",
            description =
                    "The duration of load and faults: 30s, 2m, 1h. Default: ${DEFAULT-VALUE}.")
    private Duration time;

    @Option(
            names = "--pace",
            paramLabel = "DURATION[,GAP]",
            description =
                    "Roughly how long each fault lasts, and the gap before the next one. A single duration sets both. Default: faults of mostly under 2s, and gaps of about 500ms (in real time, about 1s plus the time for restarts).")
    private String pace = "";

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "The random seed. The same seed plans the same operations and faults at the same times. Default: random.")
    private @Nullable Long seed;

    @Option(
            names = "--seeds",
            paramLabel = "N[..M]",
            converter = Seeds.Reader.class,
            description =
                    "Run once for each seed: sequentially, or on all cores in simulation. It exits with the worst exit code. Each entry of --faults must take effect in at least one run. --json prints one line per run, and one for the runs that never started.")
    private @Nullable Seeds seeds;

    @Option(names = "--keep-going", description = "With --seeds: continue after a violation.")
    private boolean keepGoing;

    @Mixin private ShardOption shard;
    @Mixin private MasterOption master;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description =
                    "The number of nodes, 1 to 9. Default: set by the system; 3 for an ordeal.yaml without nodes, and 5 for most built-in systems.")
    private @Nullable Integer nodes;

    @Option(
            names = "--clients",
            paramLabel = "N",
            description =
                    "The number of clients, spread over the nodes. Each has at most one operation in flight. Default: enough for the rate on real nodes, otherwise ${DEFAULT-VALUE}.")
    private int clients = RunDefaults.CLIENTS;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "" + RunDefaults.RATE,
            description =
                    "Operations started per second, across all clients. Default: ${DEFAULT-VALUE}; on real nodes, as much of that as they sustain. A rate that you set is not adapted.")
    private double rate;

    @Option(
            names = "--keys",
            paramLabel = "N",
            description =
                    "The number of keys in use at one time. In a long run of a built-in workload, fresh keys replace old ones. Default: ${DEFAULT-VALUE}.")
    private int keys = RunDefaults.KEYS;

    @Option(
            names = "--value-size",
            paramLabel = "SIZE",
            description =
                    "Pad each value to this size: 200, 4KB, 1MB. The history keeps the short values. Default: a few bytes.")
    private @Nullable String valueSize;

    @Option(
            names = "--fixed-keys",
            description =
                    "Keep the same keys for the whole run, although unknown outcomes may then weaken the check.")
    private boolean fixedKeys;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = RunDefaults.TIMEOUT_SECONDS + "s",
            description = "How long a client waits for a response. Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    @Option(
            names = "--cluster",
            paramLabel = "KIND",
            completionCandidates = Clusters.class,
            description = {
                "Where the nodes run. Default: the cluster that the ordeal.yaml names, virtual for one with services or outside, attach for one with attach or compose, otherwise ${DEFAULT-VALUE}, or netns for some built-in systems.",
                "process: as local processes.",
                "netns: as local processes, each in its own network namespace (Linux).",
                "docker: in containers.",
                "ssh: on the hosts of --hosts.",
                "attach: they are already running.",
                "sim: a deterministic simulator for systems that are written for it, such as ordeal-raft. A seed repeats the run byte for byte.",
                "simulation, or virtual: a deterministic simulation of unmodified programs (Linux).",
                "one-jvm: the same for Java programs, all in one JVM. It is faster, but only emulates processes.",
                "jvms: like virtual, but all nodes are at 127.0.0.1, each with its own ports.",
                "jvm: jvms if this machine supports it, otherwise one-jvm.",
                "auto: whichever of the first three can inject most of the requested faults on this machine."
            })
    private String cluster = RunDefaults.CLUSTER.toString();

    @Option(
            names = "--bug",
            paramLabel = "ID",
            completionCandidates = Choices.PlantedBugs.class,
            description =
                    "Plant this bug in every node, for systems with planted bugs such as ordeal-raft. An unknown ID lists them.")
    private @Nullable String bug;

    @Mixin private UpgradeOption upgrade;

    @Mixin private DiskOption disk;
    @Mixin private HostsOption hosts;
    @Mixin private SystemOptions systemOptions;

    @Option(
            names = "--load",
            paramLabel = "KIND",
            description = {
                "drawn (default): half of the seeds add long values, non-ASCII keys and values, or client retries. Only for ordeal-raft.",
                "plain: short values in ASCII, and each request is sent once."
            })
    private String load = DRAWN;

    @Option(
            names = "--stop-on-violation",
            description =
                    "Stop the load at the first violation. The history is checked each time it has grown by 50 %%. Healing, final reads and the final check still follow.")
    private boolean stopOnViolation;

    @Mixin private RecordOptions record;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    @Override
    public Integer call() throws InterruptedException {
        if (seeds != null) {
            return runSeeds(seeds);
        }
        WrongArgument.when(
                keepGoing || shard.isGiven() || master.isGiven(),
                "--keep-going, --shard and --master are for several runs: add --seeds 1..20");
        RunSpec spec = spec();
        requireRoom(spec, record.results(), /* forAnySeed= */ false);
        if (!upgrade.prepare(spec, record, out())) {
            return ExitCode.VALID.number();
        }
        return new TerminalRun(record, scenario(spec), repeat(spec), sessionOptions())
                .runAndPrintVerdict();
    }

    /// Runs each seed of the range, or of this shard of it, prints the summary, and returns the worst exit code.
    private int runSeeds(Seeds range) throws InterruptedException {
        WrongArgument.when(seed != null, "--seed is for one run, and --seeds for several");
        RunSpec first = spec(range.first());
        Optional<Integer> elsewhere = master.answerElsewhere();
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        requireRoom(first, record.results(), /* forAnySeed= */ true);
        if (!upgrade.prepare(first, record, out())) {
            return ExitCode.VALID.number();
        }
        Seeds ofShard = shard.of(range, Seeds::of);
        SeriesPrinter printer =
                new SeriesPrinter(record, formatSeriesCommand(ofShard), ofShard.count());
        // The machine of another shard may have the faults, so a shard only counts its runs as
        // "not run".
        SeveralRuns runs =
                new SeveralRuns(
                        record,
                        this,
                        printer,
                        keepGoing,
                        shard.isGiven()
                                ? sessionOptions().adapting(LiveClusters::requireFaults)
                                : sessionOptions());
        Campaign machines = master.isGiven() ? master.machines() : null;
        SeveralResults results = runs.carryOut(ofShard, machines, first.cluster());
        if (record.json()) {
            results.notRun().ifPresent(out()::println);
        }
        ExitCode worst = printer.printEnd(results, /* isWhole= */ !shard.isGiven());
        String command = String.join(" ", listTypedArguments(LOCAL));
        Map<String, Object> work = Map.of("command", command, "seeds", range);
        String title = "run-%s-%s-%s".formatted(first.title(), range.first(), range.last());
        shard.write("run", work, results, record.results(), title, record.messages());
        return worst.number();
    }

    private String formatSeriesCommand(Seeds range) {
        return "%s --seeds %s..%s%s"
                .formatted(
                        PluginsOption.formatCommand(listTypedArguments(Set.of())),
                        range.first(),
                        range.last(),
                        keepGoing ? " --keep-going" : "");
    }

    /// Builds the command with which a worker runs the seed `number`.
    WorkerRun buildWorkerRun(long number) {
        List<String> arguments = listTypedArguments(Set.of());
        arguments.addAll(List.of("--seeds", Long.toString(number), "--json"));
        Class<?> ordeal = commandLine().getCommandSpec().root().userObject().getClass();
        return new WorkerRun(ordeal, Path.of("").toAbsolutePath().toString(), arguments);
    }

    /// Refuses a run that would exhaust the heap, or the disk with these results.
    ///
    /// @param forAnySeed whether it must also fit with the load of every other seed
    public void requireRoom(RunSpec spec, Path results, boolean forAnySeed) {
        boolean drawsLoad = !load.equals(PLAIN) && LoadVariant.mayDrawLongTexts(spec);
        LoadVariant ofSeed = LoadVariant.drawn(spec.workload(), LoadVariant.random(spec.seed()));
        boolean hasLongValues = drawsLoad && (forAnySeed || ofSeed.hasLongTexts());
        String claim = record.rules.addTo(RunRules.DEFAULT, spec).judging().claim();
        RunLimit.of(results)
                .findRefusal(
                        new RunFootprint(spec, claim, keepsKeys(spec), hasLongValues),
                        drawsLoad ? Origin.COMMAND_LINE_WITH_DRAWN_LOAD : Origin.COMMAND_LINE)
                .ifPresent(refusal -> {
                    throw new WrongArgument(refusal);
                });
    }

    /// Plans the operations, strikes and probes of a run.
    public Scenario scenario(RunSpec spec) {
        Conditions calm = Conditions.calm(buildTuning(spec));
        RunChoices choices = listChoices(spec.system());
        FaultPace faultPace = requireNonNullElse(choices.pace(), FaultPace.USUAL);
        Scenario scenario =
                load.equals(PLAIN)
                        ? Scenario.of(spec, calm)
                                .with(RunPlan.of(spec, OperationMix.NONE, faultPace))
                        : Scenario.drawn(spec, calm, faultPace);
        WrongArgument.when(
                !pace.isEmpty() && !spec.faults().isEmpty() && scenario.plan().strikes().isEmpty(),
                "no fault of --pace fits into --time: use a longer time, or shorter faults");
        if (choices.clients() == null) {
            scenario = SpareClients.addedTo(scenario);
        }
        scenario = record.rules.addTo(scenario);
        if (valueSize != null) {
            scenario =
                    scenario.withRules(
                            scenario.rules().withValueBytes(ValueSize.parse(valueSize, spec)));
        }
        boolean keepsKeys = keepsKeys(spec);
        if (!keepsKeys) {
            scenario = scenario.retiringKeysIfLong();
        }
        scenario =
                new ProbePlanner(
                                Goals.requesting(
                                        requireNonNullElse(choices.faults(), faults), scenario))
                        .addProbes(faultPace, keepsKeys);
        return disk.applyTo(scenario.withDisk(DiskKind.drawn(spec.seed())));
    }

    private SessionOptions sessionOptions() {
        return SessionOptions.DEFAULT
                .choosingRate(leavesRateOpen())
                .adapting(RunCommand::requireFaults);
    }

    public boolean leavesRateOpen() {
        return listChoices(requireNonNullElse(system, RunSpec.DEFAULT_SYSTEM)).rate() == null;
    }

    private boolean keepsKeys(RunSpec spec) {
        return fixedKeys
                || WrittenTest.named(spec.system()).filter(WrittenTest::hasFixedKeys).isPresent();
    }

    /// Returns the options that the user has typed. For a Java test, it adds those that the test has set.
    private RunChoices listChoices(String systemName) {
        RunChoices typed =
                new RunChoices(
                        ifTyped("--faults", faults),
                        pace.isEmpty() ? null : faultPace(pace),
                        nodes,
                        ifTyped("--time", time),
                        ifTyped("--clients", clients),
                        ifTyped("--rate", rate),
                        ifTyped("--keys", keys),
                        ifTyped("--timeout", timeout));
        return WrittenTest.named(systemName).map(test -> test.completeForRun(typed)).orElse(typed);
    }

    private <T> @Nullable T ifTyped(String option, T value) {
        return commandLine().getParseResult().hasMatchedOption(option) ? value : null;
    }

    static FaultPace faultPace(String pace) {
        try {
            Stream<String> words = Stream.of(pace.split(",", 2));
            List<Duration> durations = words.map(new Durations()::convert).toList();
            return FaultPace.of(durations.getFirst(), durations.getLast());
        } catch (IllegalArgumentException | TypeConversionException e) {
            throw new WrongArgument(
                    "--pace must be one or two durations, such as 5s or 10s,2s, not \"%s\": %s",
                    pace, e.getMessage());
        }
    }

    private Tuning buildTuning(RunSpec spec) {
        Tuning tuning = Simulation.tuning(spec);
        return SimulatedSystems.named(spec.system())
                .map(simulated ->
                        simulated.withOptions(
                                tuning, systemOptions.values(Choices.system(spec.system()))))
                .orElse(tuning);
    }

    private static Scenario requireFaults(Scenario scenario, Cluster cluster) {
        return WrongArgument.ifRefused(() -> LiveClusters.requireFaults(scenario, cluster));
    }

    static ClusterKind defaultCluster(TestedSystem tested) {
        if (tested instanceof WrittenTest test) {
            return test.chosenCluster();
        }
        Optional<String> described = RunPreferences.of(tested).cluster();
        if (described.isPresent()) {
            return Clusters.kind(described.get(), ClusterKind.values());
        }
        if (!CallsOutside.of(tested).isEmpty()) {
            return ClusterKind.VIRTUAL;
        }
        if (tested instanceof Attached) {
            return ClusterKind.ATTACH;
        }
        return tested.services(tested.usualNodes()).areNamed()
                ? ClusterKind.VIRTUAL
                : RunDefaults.CLUSTER;
    }

    /// Returns the kind of cluster that `--cluster` names, or chooses one if the option is missing or `auto`.
    private ClusterKind chooseCluster(String systemName, TestedSystem tested, String requested) {
        if (!commandLine().getParseResult().hasMatchedOption("--cluster")) {
            return upgrade.isGiven() && tested.inVirtualTime() instanceof FromImages
                    ? ClusterKind.VIRTUAL
                    : defaultCluster(tested);
        }
        if (cluster.equals(Clusters.AUTO) && !CallsOutside.of(tested).isEmpty()) {
            return ClusterKind.VIRTUAL;
        }
        if (!cluster.equals(Clusters.AUTO)) {
            return Clusters.kind(cluster, ClusterKind.values());
        }
        Supplier<TestedSystem> system = () -> Systems.named(systemName).orElseThrow();
        return LiveClusters.best(system, Faults.parse(requested, tested));
    }

    /// Returns those of the faults that this kind of cluster can inject into the system.
    private static List<Fault> filterSupported(
            ClusterKind kind, String systemName, List<Fault> faults) {
        if (faults.isEmpty()) {
            return faults;
        }
        if (kind != ClusterKind.SIM) {
            return LiveClusters.possible(kind, Systems.named(systemName).orElseThrow(), faults);
        }
        Optional<SimulatedSystem> system = SimulatedSystems.named(systemName);
        Predicate<Fault> isPossible =
                fault ->
                        system.filter(simulated -> SimulatedCluster.supports(simulated, fault))
                                .isPresent();
        return faults.stream().filter(isPossible).toList();
    }

    /// Builds the specification from the options, with a random seed unless `--seed` is given.
    public RunSpec spec() {
        return spec(seed == null ? new SecureRandom().nextInt(1_000_000_000) : seed);
    }

    RunSpec spec(long chosenSeed) {
        WrongArgument.when(
                mode != null && reads != null, "--reads %s is a mode: leave out --mode", reads);
        // The default way of reading is not a mode.
        String chosen = reads == null || reads.equals("linearizable") ? mode : reads + "-reads";
        String named = system == null ? SystemDefault.forWorkload(workload) : system;
        String inVersion = version == null ? named : named + Systems.VERSION + version;
        String systemName =
                SystemDefault.nameForSeed(
                        chosen == null ? inVersion : inVersion + Systems.MODE + chosen, chosenSeed);
        Workload chosenWorkload = Choices.workload(workload, systemName);
        TestedSystem tested = Choices.system(systemName);
        new Choices.PlantedBugs().require("bug", bug);
        new Choices(() -> List.of(DRAWN, PLAIN)).requireFor("--load", load);
        Map<String, String> options = systemOptions.chosen(tested);
        return WrongArgument.ifRefused(() -> {
            RunChoices choices = listChoices(systemName);
            String requested = requireNonNullElse(choices.faults(), faults);
            ClusterKind kind = chooseCluster(systemName, tested, requested);
            hosts.requireFor(kind);
            TestedSystem running = kind.running(tested);
            Integer chosenNodes = choices.nodes();
            Services services =
                    running.services(
                            chosenNodes == null
                                    ? running.usualNodes()
                                    : Math.clamp(chosenNodes, 1, Services.MOST_NODES));
            List<Fault> own = Faults.ownOf(running);
            List<Fault> possible =
                    filterSupported(
                            kind,
                            systemName,
                            Faults.parse(requested, fault -> true, services, own));
            RunSpec calm =
                    new RunSpec(
                            new SystemSpec(
                                            systemName,
                                            kind,
                                            requireNonNullElse(chosenNodes, running.usualNodes()))
                                    .planting(bug)
                                    .withOptions(options),
                            new LoadSpec(
                                    chosenWorkload,
                                    requireNonNullElse(choices.time(), time),
                                    requireNonNullElse(choices.clients(), clients),
                                    requireNonNullElse(choices.rate(), rate),
                                    requireNonNullElse(choices.keys(), keys),
                                    requireNonNullElse(choices.timeout(), timeout)),
                            List.of(),
                            chosenSeed,
                            stopOnViolation);
            ChecksTurnedOff.requirePossibleQuorum(calm);
            return upgrade.apply(
                    calm,
                    Faults.parse(requested, possible::contains, services, own),
                    List.of(new Upgrade(Upgrade.Style.ROLLING)));
        });
    }

    /// Returns the command line that repeats the run, with its seed.
    public String repeat(RunSpec spec) {
        return PluginsOption.formatCommand(listTypedArguments(Set.of())) + " --seed " + spec.seed();
    }

    /// Returns the arguments as the user typed them, without the options about seeds and those in `leftOut`.
    private List<String> listTypedArguments(Set<String> leftOut) {
        return TypedOptions.after(
                List.of("run", workload),
                commandLine(),
                name -> OF_SEEDS.contains(name) || leftOut.contains(name));
    }
}
