package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.cli.terminal.Output;
import dev.ordeal.cli.terminal.RunProgress;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.cluster.OldVersionException;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.ExpectedTime;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.NextSteps;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// One run of `ordeal run` or `ordeal replay`, with its progress and its verdict on the terminal.
final class TerminalRun {
    private final RecordOptions terminal;
    private final Scenario scenario;
    private final String repeat;
    private final RunProgress progress;
    private final boolean choosesRate;
    private final Session session;

    /// Creates the directory of the run.
    ///
    /// @param repeat the command line that repeats the run
    /// @param options the session's options, to which this adds the command line and the terminal's listeners
    TerminalRun(RecordOptions terminal, Scenario scenario, String repeat, SessionOptions options) {
        this(terminal, scenario, repeat, options, terminal.messages());
    }

    /// The same with a writer for its progress.
    TerminalRun(
            RecordOptions terminal,
            Scenario scenario,
            String repeat,
            SessionOptions options,
            PrintWriter progressOut) {
        this.terminal = terminal;
        this.scenario = scenario;
        this.repeat = repeat;
        PrintWriter messages = terminal.messages();
        Consumer<String> notes = note -> printNote(messages, note);
        RunProgress line = new RunProgress(progressOut, notes);
        boolean showsErrors = scenario.spec().cluster() != ClusterKind.SIM;
        String seed =
                scenario.spec().cluster().isVirtual() ? "seed " + scenario.spec().seed() + " " : "";
        this.progress = line;
        this.choosesRate = options.setup().choosesRate();
        this.session =
                Session.begin(
                        scenario,
                        terminal.results(),
                        options.repeatedBy(repeat)
                                .withNotes(notes)
                                .withProgress(state -> line.show(seed + state))
                                .watchedBy(
                                        (time, runner) -> line.follow(time, runner, showsErrors)));
        // logback-ordeal.xml reads this once, so the first of several runs has the log of all.
        System.setProperty("ordeal.tool.log", session.directory().toolLog().toString());
    }

    RunDirectory directory() {
        return session.directory();
    }

    /// Runs the plan until it ends or the user interrupts it, prints the verdict, and returns the exit code.
    ///
    /// @throws WrongArgument if the cluster cannot run the plan
    int runAndPrintVerdict() {
        return runAndPrintVerdict(judged -> Optional.empty());
    }

    /// Runs the plan and prints the verdict like [#runAndPrintVerdict()], with the note that `note` derives from the result.
    int runAndPrintVerdict(Function<JudgedRun, Optional<String>> note) {
        Cancellation interrupt = new Cancellation();
        // A simulated run has no handler: it is short, and the same seed must give the same run.
        Interrupt handler =
                scenario.spec().cluster() == ClusterKind.SIM
                        ? null
                        : Interrupt.stopping(
                                ": the run up to now is checked within about 10 s",
                                interrupt::cancel,
                                terminal.messages());
        try (handler) {
            announce(repeat);
            terminal.messages().println(ExpectedTime.describe(scenario, choosesRate));
            JudgedRun judged = run(Executor.of(scenario, interrupt));
            printVerdict(note.apply(judged).map(judged::withNote).orElse(judged));
            return judged.exitCode();
        } catch (RuntimeException e) {
            if (e instanceof WrongArgument
                    || Failure.unwrapped(e) instanceof InvalidSystemException) {
                throw e; // Main reports a mistake of the user.
            }
            if (EnvironmentFailures.isShortage(e)) {
                throw e; // Main gives the verdict, as for a shortage before the run.
            }
            if (Failure.unwrapped(e) instanceof OldVersionException missing) {
                throw missing;
            }
            printFailure(e);
            return ExitCode.FAILED.number();
        }
    }

    /// Prints a command line, and what the run tests.
    void announce(String command) {
        terminal.messages().println(command);
        terminal.announceSystem(scenario.spec());
        if (scenario.spec().cluster() != ClusterKind.DOCKER) {
            Systems.named(scenario.spec().system()).ifPresent(terminal::announceDownload);
        }
    }

    /// Lets the executor record and judge the run. After a valid run it deletes the data of the nodes, unless the user keeps it.
    JudgedRun run(Executor executor) {
        JudgedRun judged;
        try (progress) {
            judged = executor.record(session);
        }
        session.dropDataIfValid(judged);
        return judged;
    }

    private void printVerdict(JudgedRun judged) {
        PrintWriter out = terminal.out();
        if (terminal.json() || judged.judgement().violated().isEmpty()) {
            if (terminal.json() || terminal.showsLists()) {
                judged.print(out, terminal.json());
            } else {
                judged.printBriefly(out, directory());
            }
            return;
        }
        terminal.printViolation(judged, directory());
        if (Executor.of(scenario).isDeterministic() && scenario.strikes().size() > 1) {
            out.println(NextSteps.shrink(directory()).toLine());
        }
        // Scripts take the verdict from the last line.
        out.println(judged.lastLine());
        out.flush();
    }

    /// Prints why the run failed, and where its log is. If no node was started, the directory with the log is gone.
    private void printFailure(RuntimeException failure) {
        Path log = directory().toolLog();
        terminal.err()
                .println(
                        Files.exists(log)
                                ? "ordeal: "
                                        + Failure.inOneLine(failure)
                                        + Failure.where(failure, log)
                                : Failure.inOneLineWithDetails(failure, List.of(repeat)));
    }

    private static void printNote(PrintWriter messages, String note) {
        if (Output.isTerminal()) {
            Output.eraseLine(messages);
        }
        messages.println(note);
    }
}
