package dev.ordeal.workloads.cli.run;

import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.system.Download;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.cli.terminal.Interrupt;
import dev.ordeal.workloads.cli.terminal.LiveLine;
import dev.ordeal.workloads.cli.terminal.Output;
import dev.ordeal.workloads.cli.terminal.PluginsOption;
import dev.ordeal.workloads.cli.terminal.ProgressLine;
import dev.ordeal.workloads.cli.terminal.ResultsOption;
import dev.ordeal.workloads.cli.terminal.SystemLine;
import dev.ordeal.workloads.cli.terminal.WrongArgument;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.Session.Adaptation;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// What the commands `run` and `replay` have in common: they run a [Session], with progress lines and the verdict on the terminal.
final class RecordOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--json",
            description = "Print only JSON on standard output: the verdict as one object.")
    private boolean json;

    @Option(
            names = "--verbose",
            description =
                    "Print the full report of a violation: events, messages, checks and faults.")
    private boolean verbose;

    @Option(
            names = "--keep",
            description = "Keep the nodes' data after a valid run. By default it is deleted.")
    private boolean keep;

    @Option(
            names = "--private",
            description =
                    "Make the results directory, including earlier runs, readable only by you.")
    private boolean isPrivate;

    @Mixin RuleOptions rules;
    @Mixin private ResultsOption results;
    @Mixin PluginsOption plugins;

    private UnaryOperator<Session> debugging = session -> session;

    private boolean hasAnnouncedSystem;

    /// Whether runs may [choose their rate][Session#choosingRate].
    boolean choosesRate;

    boolean json() {
        return json;
    }

    boolean verbose() {
        return verbose;
    }

    /// Prints a violation, and what to do with it.
    void printViolation(JudgedRun judged, RunDirectory run) {
        PrintWriter messages = messages();
        messages.print(verbose ? judged.text() : judged.brief());
        messages.println("report: " + run.report());
        messages.println("to repeat it: " + Program.command("replay", run.plan()));
        messages.println("to keep it as a regression test: " + Program.command("keep", run.path()));
    }

    /// Where everything but the verdict is printed.
    PrintWriter messages() {
        return json ? command.commandLine().getErr() : out();
    }

    PrintWriter out() {
        return command.commandLine().getOut();
    }

    Path results() {
        Path folder = results.folder();
        if (isPrivate) {
            try {
                Files.createDirectories(folder);
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            } catch (IOException e) {
                throw RunDirectory.unwritable(folder, e);
            }
        }
        return folder;
    }

    /// @throws WrongArgument if the cluster cannot carry out the scenario
    int carryOut(Scenario scenario, String repeat, Adaptation adaptation) {
        return carryOut(scenario, repeat, adaptation, (directory, judged) -> Optional.empty());
    }

    /// @param note what else is to be said with the verdict of the finished run
    int carryOut(
            Scenario scenario,
            String repeat,
            Adaptation adaptation,
            BiFunction<RunDirectory, JudgedRun, Optional<String>> note) {
        Session session = begin(scenario, repeat);
        String what = ": the run up to now is checked within about 10 s";
        // A simulated run has no handler: it is short, and the same seed must give the same run.
        boolean simulated = scenario.spec().cluster() == ClusterKind.SIM;
        Cancellation interrupt = new Cancellation();
        Interrupt handler =
                simulated ? null : Interrupt.stopping(what, interrupt::cancel, messages());
        try (handler) {
            JudgedRun judged =
                    carryOut(
                            session.adapting(adaptation),
                            scenario,
                            repeat,
                            Executor.of(scenario, interrupt));
            JudgedRun noted =
                    note.apply(session.directory(), judged).map(judged::withNote).orElse(judged);

            if (json || judged.judgement().violated().isEmpty()) {
                noted.print(out(), json);
            } else {
                printViolation(noted, session.directory());
                if (Executor.of(scenario).isDeterministic() && scenario.strikes().size() > 1) {
                    out().println(
                                    "to find out which faults it needs: "
                                            + Program.command(
                                                    "shrink", session.directory().path()));
                }
                // Scripts take the verdict from the last line.
                out().println(judged.lastLine());
                out().flush();
            }
            return judged.exitCode();
        } catch (RuntimeException e) {
            if (e instanceof WrongArgument
                    || Failure.unwrapped(e) instanceof InvalidSystemException) {
                throw e; // Main reports a mistake of the user.
            }
            if (Failure.unwrapped(e) instanceof OldVersionException missing) {
                throw missing;
            }
            // If nothing was started, the folder with the log is gone.
            Path log = session.directory().toolLog();
            String logged = "ordeal: " + Failure.inOneLine(e) + Failure.where(e, log);
            boolean isLogged = Files.exists(log);
            String text = isLogged ? logged : Failure.inOneLineWithDetails(e, List.of(repeat));
            command.commandLine().getErr().println(text);
            return ExitCode.FAILED.number();
        }
    }

    /// Lets a debugger into the next run.
    void debuggedAt(int port, long atNanos) {
        debugging = session -> session.debuggedAt(port, atNanos);
    }

    Session begin(Scenario scenario, String repeat) {
        Session session = debugging.apply(Session.begin(scenario, results()));
        // logback-ordeal.xml reads this once, so the first of several runs has the log of all.
        System.setProperty("ordeal.tool.log", session.directory().toolLog().toString());
        return session.repeatedBy(repeat).choosingRate(choosesRate).withNotes(this::print);
    }

    JudgedRun carryOut(Session session, Scenario scenario, String repeat, Executor executor) {
        PrintWriter messages = messages();
        messages.println(repeat);
        announceSystem(scenario.spec());
        if (scenario.spec().cluster() != ClusterKind.DOCKER) {
            Systems.named(scenario.spec().system()).ifPresent(this::announceDownload);
        }
        Session.Watcher watcher =
                (time, runner) -> new LiveLine(time, runner, session::waitsFor, messages)::close;
        JudgedRun judged;
        try (ProgressLine line = new ProgressLine(messages)) {
            String seed = "seed " + scenario.spec().seed() + " ";
            judged =
                    executor.record(
                            session.withProgress(state -> line.printIfDue(seed + state))
                                    .watchedBy(watcher));
        }
        if (!keep && judged.exitCode() == 0) {
            session.directory().deleteNodeData();
        }
        return judged;
    }

    /// Names the tested system once, because a forgotten `--system` would otherwise look like a test of the user's own.
    synchronized void announceSystem(RunSpec spec) {
        if (hasAnnouncedSystem) {
            return;
        }
        hasAnnouncedSystem = true;
        messages().println(SystemLine.of(spec.systemName()));
        boolean isDefault =
                command.findOption("--system") != null
                        && !command.commandLine().getParseResult().hasMatchedOption("--system")
                        && spec.system().equals(RunSpec.DEFAULT_SYSTEM);
        if (isDefault
                && !command.name().equals("replay")
                && Files.isRegularFile(Path.of("ordeal.yaml"))) {
            messages()
                    .println(
                            "note: the ordeal.yaml in this directory is not used; to test its system, add --system ordeal.yaml");
        }
    }

    /// Announces a download, because it delays the start of the first node.
    void announceDownload(TestedSystem system) {
        if (system instanceof Downloaded downloaded && !downloaded.download().present()) {
            Download of = downloaded.download();
            messages().printf("%s is not in the cache: ", system.name());
            messages().printf("downloading %s (%s)%n", of.contents(), of.licence());
        }
    }

    private void print(String note) {
        if (Output.isTerminal()) {
            Output.eraseLine(messages());
        }
        messages().println(note);
    }
}
