package dev.ordeal.cli.run;

import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.cli.terminal.BinaryOutput;
import dev.ordeal.cli.terminal.Clusters;
import dev.ordeal.cli.terminal.HostsOption;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.NodeVisit;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.Disturbance;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.OldSystems;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.ReplayComparison;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replay",
        description = {
            "Repeats an earlier run from its plan, and checks it again.",
            "A simulated run (--cluster virtual, one-jvm or sim) repeats byte for byte. A note confirms this, or says where the replay diverges and what has changed. On real processes and in Docker, only the operations, the faults and their times repeat, and Ordeal lists the parts of the plan that it cannot repeat."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:valid",
            "1:violated",
            "2:undecided",
            "254:bad arguments, or a plan that cannot be read",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "Examples:",
            "  ordeal replay results/latest",
            "  ordeal replay plan.json --cluster process",
            "  ordeal replay results/latest --debug 5005 --at 1.719s",
            "  ordeal replay results/latest --at 2.1s --exec redis -- redis-cli get stock",
            "  ordeal replay results/latest --at 2.1s --exec n1 -- gcore {pid}"
        })
public final class ReplayCommand extends OrdealCommand {
    /// So that the operation has not begun.
    private static final long BEFORE_NANOS = 1_000;

    private static final String ANOTHER_RUN =
            "For debugging, all nodes run as Java programs in one JVM. The plan is the same, but the history will differ. To debug the exact run of a report, find the violation with --cluster one-jvm.";

    private static final String OLDER_PLAN =
            "note: an older Ordeal stored this plan. The replay has its operations and faults, but its history may differ";

    @Parameters(
            index = "0",
            paramLabel = "PLAN|RUN",
            converter = RunPath.class,
            description =
                    "A plan.json, or a run: its directory, such as results/latest, or its name.")
    private Path plan;

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "For --exec, after --: a program and its arguments.")
    private List<String> command = List.of();

    @Option(
            names = "--exec",
            paramLabel = "NODE",
            description =
                    "Replay up to --at, run COMMAND on this node, and exit with its exit code. Needs --cluster virtual. A COMMAND that contains {pid} runs on the host instead, and gets the id of the node's suspended process.")
    private @Nullable String exec;

    @Option(
            names = "--cluster",
            paramLabel = "KIND",
            description = "The kind of cluster, as for ordeal run. Default: the plan's.")
    private @Nullable String cluster;

    @Option(
            names = "--debug",
            paramLabel = "PORT",
            description =
                    "Wait for a Java debugger on this local port before the first node starts. Needs --cluster one-jvm. Virtual time stops at breakpoints, so debugging does not change the run.")
    private @Nullable Integer debug;

    @Option(
            names = "--at",
            paramLabel = "TIME|#N",
            description =
                    "Where --exec or --debug stops: a time such as 1.719s, or the start of an operation such as '#149'. The report shows both.")
    private @Nullable String at;

    @Mixin private DiskOption disk;
    @Mixin private HostsOption hosts;
    @Mixin private RecordOptions record;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            return replay();
        } catch (OldVersionException e) {
            record.messages().println("UNDECIDED: " + e.getMessage());
            return ExitCode.UNDECIDED.number();
        }
    }

    private int replay() throws IOException, InterruptedException {
        WrongArgument.when(
                exec == null
                        ? !command.isEmpty()
                        : command.isEmpty() || at == null || debug != null,
                "to run a command on a node, write  RUN --at 2.1s --exec NODE -- COMMAND, without --debug");
        Scenario recorded = Plans.givenHere(plan, record.plugins);
        String described = recorded.spec().system();
        String own = Plans.ownSystem(plan, described);
        if (!own.equals(described)) {
            record.messages()
                    .printf(
                            "replaying with %s of this directory; the run was made with %s%n",
                            described, own);
        }
        if (PlanJson.isOlder(Plans.file(plan))) {
            record.messages().println(OLDER_PLAN);
        }
        ClusterKind kind = recorded.spec().cluster();
        if (cluster != null) {
            kind = Clusters.kind(cluster, ClusterKind.values());
        }
        HostsOption.requireIfNeeded(kind);
        if (hosts.isGiven() && kind != ClusterKind.SSH) {
            record.messages()
                    .printf(
                            "note: the cluster is %s; to use the hosts, add --cluster ssh%n",
                            kind.word());
        }
        String onCluster = cluster == null ? "" : " --cluster " + cluster;
        if (debug != null && kind.isVirtual()) {
            kind = ClusterKind.ONE_JVM;
            onCluster = " --cluster " + Clusters.ONE_JVM;
            if (recorded.spec().cluster() != ClusterKind.ONE_JVM) {
                record.messages().println(ANOTHER_RUN);
            }
        }
        String repeat = formatCommand("replay", Plans.file(plan)) + onCluster + disk.typed();
        WrongArgument.when(
                at != null && debug == null && exec == null,
                "--at is for --debug 5005 or --exec NODE");
        SessionOptions options = SessionOptions.DEFAULT.adapting(this::repeatable);
        if (debug != null) {
            WrongArgument.when(
                    kind != ClusterKind.ONE_JVM,
                    "--debug is for Java programs in simulation: add --cluster one-jvm"
                            + " (docs/reference/debugging.md has other programs)");
            WrongArgument.when(debug < 1 || debug > 65_535, "--debug must be a port, such as 5005");
            options =
                    options.debugging(
                            new SessionOptions.DebuggerStop(debug, at == null ? 0 : nanos(at)));
        }
        Scenario scenario = record.rules.addTo(disk.applyTo(on(kind, recorded))).enablingTriggers();
        WrongArgument.when(
                scenario.hasTriggers() && scenario.timing() == null,
                "a fault of this plan waits for an event, which needs --cluster virtual");
        if (recorded.disk() == DiskKind.STRICT
                && !kind.hasDiskKinds()
                && LiveClusters.needsDisks(recorded)) {
            record.messages()
                    .println("not repeated: the strict disk, which needs --cluster virtual");
        }
        OldSystems.prepare(scenario.spec(), record.messages()::println);
        Optional<RunDirectory> original = Plans.runOf(plan);
        if (exec != null && at != null) {
            BinaryOutput root = (BinaryOutput) commandLine().getCommandSpec().root().userObject();
            return new ReplayExec(
                            scenario,
                            original.orElse(null),
                            new NodeVisit(nanos(at), exec, command),
                            root.binaryOutput(),
                            err())
                    .carryOut();
        }
        TerminalRun replay = new TerminalRun(record, scenario, repeat, options);
        return replay.runAndPrintVerdict(judged ->
                note(
                        recorded,
                        scenario,
                        original.map(run -> new ReplayComparison(run, replay.directory()))
                                .orElse(null),
                        judged));
    }

    /// @param runs null if there is only a plan
    private Optional<String> note(
            Scenario recorded,
            Scenario replayed,
            @Nullable ReplayComparison runs,
            JudgedRun judged) {
        Optional<String> comparison =
                Optional.ofNullable(runs).map(both -> comparison(recorded, replayed, both));
        if (judged.exitCode() == ExitCode.VIOLATED.number()
                || (runs != null && runs.difference(/* isBeginning= */ false).isEmpty())) {
            return comparison;
        }
        Path stored = runs == null ? plan : runs.recorded().path();
        return Optional.of(
                comparison.map(sentence -> sentence + ". One").orElse("one")
                        + " replay without a violation proves little, because another program or release of Ordeal runs a plan differently. To test a fix: "
                        + formatCommand("retest", stored));
    }

    /// Formats a command for the replayed plan. A plan without a record does not name its plugins, so the command does.
    private String formatCommand(String name, Path path) {
        return Plans.runOf(plan).isPresent()
                ? Program.command(name, path)
                : PluginsOption.formatCommand(name, path);
    }

    private static Scenario on(ClusterKind kind, Scenario recorded) {
        Optional<TestedSystem> system = Systems.named(recorded.spec().system());
        WrongArgument.when(
                kind != recorded.spec().cluster()
                        && system.filter(Attached.class::isInstance)
                                        .map(TestedSystem::inVirtualTime)
                                        .orElse(null)
                                instanceof FromImages,
                "a compose file has different nodes in simulation and in Docker, so a plan cannot move between them: use ordeal run");
        return WrongArgument.ifRefused(() -> recorded.on(kind));
    }

    private static String comparison(Scenario recorded, Scenario replayed, ReplayComparison runs) {
        ClusterKind kind = replayed.spec().cluster();
        if (kind != ClusterKind.SIM && !kind.isVirtual()) {
            return "on real nodes, a replay follows the recorded plan but produces a different history";
        }
        if (kind != recorded.spec().cluster() || replayed.disk() != recorded.disk()) {
            return "with a different cluster or disk, a replay follows the recorded plan but is not compared with the recorded run";
        }
        return runs.sentence();
    }

    /// The time of the run that the user names.
    private long nanos(String typed) {
        if (typed.matches("\\d{1,6}(\\.\\d{1,9})? ?s")) {
            return new BigDecimal(typed.replaceFirst(" ?s", "")).movePointRight(9).longValueExact();
        }
        if (!typed.matches("#\\d{1,9}")) {
            throw new WrongArgument(
                    "--at must be a time, such as 1.719s, or an operation, such as '#149', not \"%s\"",
                    typed);
        }
        Path history = Plans.file(plan).resolveSibling("history.jsonl");
        WrongArgument.when(
                !Files.exists(history), "--at %s needs a run, and not only its plan", typed);
        History recorded = Histories.readWritten(history);
        int number = Integer.parseInt(typed.substring(1));
        WrongArgument.when(
                number >= recorded.size(),
                "--at %s: the run has %s operations",
                typed,
                recorded.size());
        return Math.max(0, recorded.invokedNanos(number) - BEFORE_NANOS);
    }

    private Scenario repeatable(Scenario scenario, Cluster nodes) {
        if (scenario.spec().cluster() == ClusterKind.SIM) {
            return scenario;
        }
        PrintWriter messages = record.messages();
        notRepeated(scenario.spec().system(), scenario.conditions(), scenario.spec().cluster())
                .ifPresent(messages::println);
        List<?> deliveries = scenario.deliveries();
        if (!deliveries.isEmpty()) {
            messages.printf(
                    "not repeated: the planned delivery of %s single messages (%s, …), which needs a simulated network%n",
                    deliveries.size(), deliveries.getFirst());
        }
        List<Strike> strikes = new ArrayList<>();
        for (Strike strike : scenario.strikes()) {
            Optional<String> why = nodes.whyUnsupported(strike.fault());
            if (why.isPresent()) {
                String what = "fault %s, %s".formatted(strike.id(), strike.fault().text());
                messages.println("not repeated: " + what + ": " + why.get());
            } else if (strike.fault().aimsAtTheLeader() && strike.course() != null) {
                messages.printf(
                        "fault %s, %s, hits the leader at that time, which may be a different node than in the recorded run%n",
                        strike.id(), strike.fault().text());
                strikes.add(strike.open());
            } else {
                strikes.add(strike);
            }
        }
        Scenario rest = scenario.delivering(List.of()).withStrikes(strikes);
        RunPlan plan = rest.plan().withMoreDemands(rest.spec().workload());
        boolean isWhole = strikes.size() == scenario.strikes().size();
        return rest.with(isWhole ? plan.requesting(scenario.plan().requests()) : plan);
    }

    /// One line about the simulated conditions that this kind of cluster cannot repeat; empty if it can repeat all.
    static Optional<String> notRepeated(String name, Conditions conditions, ClusterKind kind) {
        Optional<SimulatedSystem> system = SimulatedSystems.named(name);
        Tuning tuning = conditions.tuning();
        boolean sameSettings = system.filter(it -> it.realNodesFollow(tuning)).isPresent();
        Tuning usual = system.map(SimulatedSystem::tuning).orElse(tuning);
        List<String> disturbances =
                Disturbance.of(conditions, Conditions.calm(usual)).stream()
                        .filter(one -> !(sameSettings && one.figure().equals("settings")))
                        .map(Disturbance::toString)
                        .toList();
        return disturbances.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "not repeated: simulated conditions (%s). The %s cluster has its own network and disks; from the plan it takes leases, the snapshot interval, the size and number of messages, and the election timeout unless that is shorter than the default"
                                .formatted(String.join(", ", disturbances), kind.word()));
    }
}
