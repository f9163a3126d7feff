package dev.ordeal.cli.run;

import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.Program;
import dev.ordeal.workloads.session.RunOrigin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "keep",
        description = {
            "Saves a violation as a regression test: one small file for your repository.",
            "The file contains the plan and the expected violation, and does not depend on the results directory or on this machine. Run it with ordeal retest."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the file was written",
            "254:bad arguments, or the run has no violation",
            "255:the tool itself failed"
        },
        footer = {"", "Example:", "  ordeal keep results/latest regressions/stale-read.json"})
public final class KeepCommand extends OrdealCommand {
    /// A plan with more operations has probably not been shrunk.
    private static final int MANY_OPERATIONS = 200;

    @Parameters(
            index = "0",
            paramLabel = "RUN",
            converter = RunPath.class,
            description =
                    "A run with a violation: its directory, such as results/latest, or its name.")
    private Path run;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "A file that ends in .json, or a directory in which the file is named after the bug. Default: ${DEFAULT-VALUE}.")
    private Path target = Path.of("regressions");

    @Option(names = "--force", description = "Replace the file if it exists.")
    private boolean force;

    @Option(
            names = "--system",
            paramLabel = "FILE",
            description =
                    "The ordeal.yaml that the file is to test. Default: the one with which the run was made.")
    private @Nullable String system;

    @Mixin private PluginsOption plugins;

    @Override
    public Integer call() throws IOException {
        Plans.loadPlugins(run, plugins);
        Regression finding =
                Plans.finding(run, stored -> Objects.requireNonNullElse(system, stored));
        WrongArgument.when(
                Plans.runOf(run).isEmpty(),
                "%s is only a plan: run ordeal retest on it, and keep the run that it records",
                run);
        BugId bug = finding.expected();
        if (bug == null) {
            throw new WrongArgument("%s is not violated: there is nothing to keep", run);
        }
        requireSameSystem(finding.plan().spec());
        Path file =
                target.toString().endsWith(".json") ? target : target.resolve(bug.id() + ".json");
        WrongArgument.when(
                !force && Files.exists(file), "%s exists: name another file, or add --force", file);
        try {
            RegressionFile.write(finding, file);
        } catch (IllegalArgumentException e) {
            throw new WrongArgument(e);
        }
        out().printf("kept in %s: %s%n", file, bug.toSignature().titleWithoutFaults());
        RunOrigin.descriptionOf(finding.plan().spec())
                .ifPresent(description -> out().println("it tests " + description));
        int operations = finding.plan().plan().operationCount();
        if (operations > MANY_OPERATIONS) {
            out().printf(
                            "it has %s operations; for a smaller file, first run: %s%n",
                            operations, Program.command("shrink", run));
        }
        out().println("to test it: " + PluginsOption.formatCommand("retest", file));
        return 0;
    }

    /// Without the run's own description, that of the current directory stands in. A retest of another project would always pass.
    private void requireSameSystem(RunSpec spec) {
        if (system == null
                && RunOrigin.isDescription(spec.system())
                && Plans.ownDescription(run).isEmpty()) {
            String tested = Plans.runOf(run).orElseThrow().facts().system();
            WrongArgument.when(
                    !spec.systemName().equals(tested),
                    "the run tested %s, but %s describes %s: name the right description with --system",
                    tested,
                    spec.system(),
                    spec.systemName());
        }
    }
}
