package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.Clusters;
import dev.ordeal.cli.terminal.HostsOption;
import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.system.ClientSessions;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.virtual.ContainerNotes;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.TrialRun;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.run.Trial;
import dev.ordeal.workloads.session.SystemSecrets;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "try",
        description = {
            "Sends each operation of an ordeal.yaml once, to help you debug the file.",
            "It starts the system, injects no faults, shows the requests and responses, and evaluates your checks."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every operation succeeded or was refused, and no check failed",
            "1:a check is violated",
            "2:an operation failed or has an unknown outcome, a check is undecided, or no node leads",
            "254:bad arguments",
            "255:the system did not start, or the tool itself failed"
        },
        footer = {"", "Example:", "  ordeal try --system ordeal.yaml --cluster virtual"})
public final class TryCommand extends OrdealCommand {
    /// Of the plan from which a built-in workload takes one operation of each kind.
    private static final Duration PLANNED_TIME = Duration.ofSeconds(2);

    @Parameters(
            paramLabel = "WORKLOAD",
            arity = "0..1",
            completionCandidates = Choices.Workloads.class,
            description =
                    "The workload whose operations to send. Default: operations, or else the description's first workload.")
    private @Nullable String workload;

    @Option(
            names = "--system",
            paramLabel = "FILE",
            description = "The ordeal.yaml to try. Default: ${DEFAULT-VALUE}.")
    private String system = SystemDefault.DESCRIPTION;

    @Option(
            names = "--cluster",
            paramLabel = "KIND",
            completionCandidates = Clusters.class,
            description = "Where the nodes run, as for ordeal run, and with the same default.")
    private String cluster = Clusters.AUTO;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "10s",
            description = "How long to wait for a response. Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    @Option(
            names = "--start-timeout",
            paramLabel = "DURATION",
            defaultValue = "60s",
            description =
                    "How long the nodes may take to start and respond. Default: ${DEFAULT-VALUE}.")
    private Duration startTimeout;

    @Option(names = "--raw", description = "Show whole bodies, and do not mask tokens and cookies.")
    private boolean isRaw;

    @Mixin private ResultsOption results;
    @Mixin private HostsOption hosts;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    @Override
    public Integer call() throws IOException {
        Workload named = workload == null ? null : Choices.workload(workload);
        TestedSystem tested = Choices.system(system);
        WrongArgument.when(
                !(tested instanceof ClientSessions),
                "%s has no description to try: name an ordeal.yaml with --system",
                system);
        RunSpec spec = WrongArgument.ifRefused(() -> spec(tested, named));
        Scenario plan =
                Scenario.of(spec, Conditions.calm(Simulation.tuning(spec)))
                        .withRules(
                                RunRules.DEFAULT.withStartTimeout(startTimeout).withDateOf(spec));
        Path lastTry = results.folder().resolve("last-try");
        PrivateFolders.createIn(results.folder(), lastTry);
        Path nodes = lastTry.resolve("nodes");
        out().printf("starting %s with --cluster %s%n", tested.name(), spec.cluster().word());
        if (!isRaw) {
            SystemSecrets.register(system);
        }
        Cancellation cancellation = new Cancellation();
        Interrupt handler = Interrupt.stopping("", cancellation::cancel, out());
        Trial.Report report;
        try (handler) {
            report = TrialRun.run(plan, nodes, out()::println, cancellation);
        }
        TrialText text = new TrialText(report, isRaw);
        text.printEntries(out());
        out().println();
        text.printNotes(out(), new ContainerNotes(nodes).sentences());
        if (report.failure().isEmpty()) {
            text.printNotes(out(), TrialRun.suggestLogPatterns(spec, tested, nodes));
        }
        out().printf("logs of the nodes: %s%n", nodes);
        tested.claims().levels().keySet().stream()
                .filter(other -> !other.equals(spec.workload().name()))
                .forEach(other ->
                        out().printf(
                                        "to try the workload %s too, name it: ordeal try %s%n",
                                        other, other));
        return text.printSummary(out()).number();
    }

    private RunSpec spec(TestedSystem tested, @Nullable Workload named) {
        Workload chosen =
                Objects.requireNonNullElseGet(
                        named, () -> Choices.workload(SystemDefault.workloadOf(tested)));
        ClusterKind kind =
                cluster.equals(Clusters.AUTO)
                        ? RunCommand.defaultCluster(tested)
                        : Clusters.kind(cluster, ClusterKind.values());
        hosts.requireFor(kind);
        int nodes = kind.running(tested).usualNodes();
        boolean needsOtherKey =
                tested.ownLoad(chosen.name()).stream()
                        .flatMap(own -> own.load().stream())
                        .flatMap(operation -> operation.values().values().stream())
                        .anyMatch(OwnLoad.Drawn.OtherKey.class::isInstance);
        return new RunSpec(
                new SystemSpec(system, kind, nodes),
                new LoadSpec(
                        chosen,
                        PLANNED_TIME,
                        nodes,
                        RunDefaults.RATE,
                        needsOtherKey ? 2 : 1,
                        timeout),
                List.of(),
                /* seed= */ 1);
    }
}
