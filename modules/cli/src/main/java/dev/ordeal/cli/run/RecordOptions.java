package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.KeepOption;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.SystemLine;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.nemesis.system.Download;
import dev.ordeal.nemesis.system.Downloaded;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.NextSteps;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The options that the commands `run` and `replay` share, and the terminal on which their [runs][TerminalRun] print.
final class RecordOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--json",
            description = "Print only JSON on standard output: the verdict as one object.")
    private boolean json;

    @Mixin private VerboseOption verbose;

    @Mixin KeepOption keep;

    @Option(
            names = "--private",
            description = "Also make a results directory that already exists readable only by you.")
    private boolean isPrivate;

    @Mixin RuleOptions rules;
    @Mixin private ResultsOption results;
    @Mixin PluginsOption plugins;

    private boolean hasAnnouncedSystem;

    boolean json() {
        return json;
    }

    boolean verbose() {
        return verbose.isGiven();
    }

    boolean showsLists() {
        return verbose.showsLists();
    }

    /// Prints a violation, and what to do with it.
    void printViolation(JudgedRun judged, RunDirectory run) {
        printViolation(verbose() ? judged.text() : judged.brief(), judged, run);
    }

    /// The same with another text for the violation.
    void printViolation(String text, JudgedRun judged, RunDirectory run) {
        PrintWriter messages = messages();
        messages.print(text);
        if (judged.report() != null) {
            messages.println("report: " + run.report());
        }
        messages.println(NextSteps.repeat(run).toLine());
        messages.println(NextSteps.keep(run).toLine());
    }

    /// Where everything but the verdict is printed.
    PrintWriter messages() {
        return json ? err() : out();
    }

    PrintWriter out() {
        return command.commandLine().getOut();
    }

    PrintWriter err() {
        return command.commandLine().getErr();
    }

    /// Returns the results directory, after making it private if the user asks for that.
    Path results() {
        Path folder = results.folder();
        if (isPrivate) {
            try {
                Files.setPosixFilePermissions(
                        PrivateFolders.createResults(folder),
                        PosixFilePermissions.fromString("rwx------"));
            } catch (IOException e) {
                throw RunDirectory.unwritable(folder, e);
            }
        }
        return folder;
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
}
