package dev.ordeal.cli.run;

import dev.ordeal.checker.linear.Plural;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.HostsOption;
import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.cli.terminal.KeepOption;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.ProgressLine;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.Shrunk;
import dev.ordeal.search.triage.Triage;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.StoredFindings;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "shrink",
        description = {
            "Reduces a run with a violation to a small run with the same kind of violation.",
            "With --cluster sim, it removes faults, operations, nodes and even disturbances of single messages.",
            "A run on --cluster virtual or one-jvm is shrunk on the same cluster. Each try takes seconds, so allow a few minutes.",
            "A run on real nodes is not deterministic, so it is retried many times with less time and fewer faults, keys and clients. The last line says how often the small run reproduced the violation.",
            "It prints step by step what happens in the smallest run, and records that run with its plan."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the violation was not reproduced, so there is nothing to shrink",
            "1:the violation was reproduced, and the smallest run was recorded",
            "2:time ran out before the violation was reproduced",
            "254:bad arguments, or a plan that cannot be read",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "Ctrl-C stops the search and keeps the smallest run so far.",
            "",
            "Example:",
            "  ordeal shrink results/latest"
        })
public final class ShrinkCommand extends OrdealCommand {
    /// The usual time limits.
    private static final Duration SIMULATED = Duration.ofMinutes(2);

    private static final Duration WITH_PROGRAMS = Duration.ofMinutes(10);

    @Parameters(
            arity = "0..1",
            paramLabel = "PLAN|RUN",
            converter = RunPath.class,
            description =
                    "A plan.json, or a run: its directory, such as results/latest, or its name.")
    private @Nullable Path plan;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "Instead of PLAN|RUN: shrink the run that ordeal sim generates for this seed.")
    private @Nullable Long seed;

    @Option(
            names = "--workload",
            paramLabel = "WORKLOAD",
            description =
                    "With --seed: the workload: register, append or sus. Default: ${DEFAULT-VALUE}.")
    private String workload = "register";

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            description =
                    "With --seed: the duration of load and faults. Default: chosen by the seed.")
    private @Nullable Duration time;

    @Option(
            names = "--bug",
            paramLabel = "ID",
            completionCandidates = Choices.PlantedBugs.class,
            description = "With --seed: the bug to plant in every node. An unknown ID lists them.")
    private @Nullable String bug;

    @Option(
            names = "--tries",
            paramLabel = "N",
            description = "The maximum number of runs. Default: ${DEFAULT-VALUE}.")
    private int tries = 5000;

    @Option(
            names = "--budget",
            paramLabel = "DURATION",
            description = "The time limit. Default: 2m for --cluster sim, otherwise 10m.")
    private @Nullable Duration budget;

    @Mixin private RuleOptions rules;
    @Mixin KeepOption keep;
    @Mixin private ResultsOption results;
    @Mixin HostsOption hosts;
    @Mixin PluginsOption plugins;

    @Override
    public Integer call() {
        Scenario given = rules.addTo(scenario());
        ClusterKind kind = given.spec().cluster();
        boolean inJvm = kind.isVirtual();
        boolean isElsewhere = !inJvm && kind != ClusterKind.SIM;
        if (isElsewhere && SimulatedSystems.named(given.spec().system()).isEmpty()) {
            WrongArgument.when(
                    kind == ClusterKind.ATTACH,
                    "a run on attached nodes cannot be shrunk, because each try needs new nodes: let Ordeal start them, with --cluster virtual, process, netns or docker");
            HostsOption.requireIfNeeded(kind);
            return onRealNodes(given, recordedBug(given).orElse(null));
        }
        if (isElsewhere) {
            out().printf(
                            "this run was on a %s cluster; it is shrunk in simulation, where the same faults and operations may have other effects%n",
                            kind);
        }
        Scenario scenario = inJvm ? given : given.on(ClusterKind.SIM);

        BestPlan best = new BestPlan(results.folder(), out());
        Duration limit = Objects.requireNonNullElse(budget, inJvm ? WITH_PROGRAMS : SIMULATED);
        long startedNanos = System.nanoTime();
        Optional<Shrunk> shrunk;
        try {
            shrunk = shrink(scenario, limit, best);
        } catch (CancellationException e) {
            out().println(
                            "stopped before the whole plan was repeated, so nothing was shrunk: give it more time with --budget");
            return ExitCode.UNDECIDED.number();
        }
        if (shrunk.isPresent()) {
            best.keep(shrunk.get().scenario());
            int exitCode =
                    report(
                            scenario,
                            shrunk.get(),
                            shrunk.get().end() == Shrunk.End.STOPPED
                                    ? Duration.ZERO
                                    : limit.minusNanos(System.nanoTime() - startedNanos));
            best.delete();
            return exitCode;
        }
        Optional<BugId> real = isElsewhere ? recordedBug(given) : Optional.empty();
        if (real.isPresent()) {
            out().println("the run is not violated in simulation, so it is shrunk where it ran");
            return onRealNodes(given, real.get());
        }
        String valid = inJvm ? "any more" : "in simulation";
        String hint = isElsewhere ? "; ordeal replay repeats it on the cluster where it ran" : "";
        out().printf("the run is not violated %s: there is nothing to shrink%s%n", valid, hint);
        return 0;
    }

    /// Empty if only a plan is given, or its run is not violated.
    private Optional<BugId> recordedBug(Scenario given) {
        if (plan == null || !Files.isDirectory(plan)) {
            return Optional.empty();
        }
        RunDirectory run = RunDirectory.open(plan);
        return BugId.worst(given, StoredFindings.judge(run, JudgedRun.record(run)));
    }

    private int onRealNodes(Scenario given, @Nullable BugId bug) {
        return new RealShrinking(
                        given,
                        results.folder(),
                        tries,
                        Objects.requireNonNullElse(budget, WITH_PROGRAMS),
                        out())
                .carryOut(bug);
    }

    private Scenario scenario() {
        if ((plan == null) == (seed == null)) {
            throw new WrongArgument("name either a run (or its plan.json), or --seed N");
        }
        WrongArgument.when(tries < 1, "--tries must be 1 or more, not %s", tries);
        if (plan != null) {
            return Plans.given(plan, plugins);
        }
        Workload chosen = Choices.workload(workload);
        new Choices.PlantedBugs().require("bug", bug);
        return WrongArgument.ifRefused(
                () -> Draw.of(chosen, Objects.requireNonNull(seed), time, bug).scenario());
    }

    private Optional<Shrunk> shrink(Scenario scenario, Duration limit, BestPlan best) {
        Cancellation cancellation = new Cancellation();
        Interrupt interrupt =
                Interrupt.stopping(
                        " the search: the smallest run so far follows",
                        cancellation::cancel,
                        out());
        try (interrupt;
                ProgressLine line = new ProgressLine(out())) {
            Triage.Listener printer =
                    new Triage.Listener() {
                        @Override
                        public void progress(int done, Scenario smallest) {
                            best.keep(smallest);
                            line.printIfDue(inWords(done, smallest));
                        }
                    };
            return new Triage(results.folder(), cancellation)
                    .shrinking(tries, limit)
                    .watchedBy(printer)
                    .shrink(scenario, null);
        }
    }

    private static String inWords(int runs, Scenario smallest) {
        return "%s: %s, %s, %s"
                .formatted(
                        Plural.of(runs, "run"),
                        Plural.of(smallest.strikes().size(), "fault"),
                        Plural.of(smallest.plan().operationCount(), "operation"),
                        Plural.of(smallest.spec().nodes(), "node"));
    }

    /// Tests the cause in the time that is left, repeats the smallest run to record it, and returns the exit code.
    private int report(Scenario first, Shrunk shrunk, Duration left) {
        Scenario scenario = shrunk.scenario();
        Confirmed confirmed =
                new Triage(results.folder(), new Cancellation())
                        .explaining(left)
                        .watchedBy(
                                new Triage.Listener() {
                                    @Override
                                    public void note(String sentence) {
                                        out().println(sentence);
                                    }
                                })
                        .testCauseAndConfirm(shrunk)
                        .orElse(null);
        if (confirmed == null) {
            out().println(
                            "the smallest run was violated, but that was not reproduced in a new process");
            return ExitCode.UNDECIDED.number();
        }
        String replay = Program.command("replay", confirmed.directory().plan());
        JudgedRun judged = confirmed.judged();
        boolean isCalm = scenario.conditions().equals(Simulation.calm(scenario.spec()));
        RunPlan before = first.plan();
        String how = shrunk.end().inWords();
        out().printf("%s in %s: ", how, Plural.of(shrunk.runs(), "run"));
        out().printf("faults %s → %s, ", first.strikes().size(), shrunk.strikes());
        out().printf(
                        Locale.ROOT,
                        "operations %,d → %,d, ",
                        before.operationCount(),
                        shrunk.operations());
        out().printf("nodes %s → %s", first.spec().nodes(), scenario.spec().nodes());
        out().printf("%s%n%n", isCalm ? ", calm network and disks" : "");
        judged.story().forEach(out()::println);
        out().printf("%nreplay: %s%nreport: %s%n", replay, judged.report());
        return judged.exitCode();
    }
}
