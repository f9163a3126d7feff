package dev.ordeal.cli.run;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.terminal.HostsOption;
import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.cli.terminal.JobSummary;
import dev.ordeal.cli.terminal.KeepOption;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.StoredTests;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.search.regression.Regression;
import dev.ordeal.search.regression.Retest;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "retest",
        description = {
            "Tests whether a bug that was found earlier is still there.",
            "It replays the plan. A changed program runs differently, so if the violation does not recur, it tries variants of the plan: faults at the calls that the program makes today, faults that outlast its timers, other nodes in the same roles, and more load."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:not found again",
            "1:still there, or another violation was found",
            "2:inconclusive",
            "254:bad arguments, or a file that cannot be read",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "Examples:",
            "  ordeal retest regressions",
            "  ordeal retest results/latest --tries 1000"
        })
public final class RetestCommand extends OrdealCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FINDING",
            converter = RunPath.class,
            description =
                    "A file written by ordeal keep, a plan.json, a directory of such files, or a run.")
    private List<Path> paths;

    @Option(
            names = "--system",
            paramLabel = "NAME",
            description = "Test this system or ordeal.yaml. Default: the one that the file names.")
    private @Nullable String system;

    @Mixin private RetestOptions options;
    @Mixin private VerboseOption verbose;
    @Mixin KeepOption keep;
    @Mixin private ResultsOption results;
    @Mixin HostsOption hosts;
    @Mixin private PluginsOption plugins;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<Path, Regression> findings = findings();
        findings.values()
                .forEach(finding -> HostsOption.requireIfNeeded(finding.plan().spec().cluster()));
        List<ExitCode> codes = new ArrayList<>();
        StringBuilder summary = new StringBuilder("### Regression tests\n\n");
        Cancellation cancellation = new Cancellation();
        Interrupt handler = Interrupt.stopping(" the retest", cancellation::cancel, out());
        try (handler) {
            for (Map.Entry<Path, Regression> finding : findings.entrySet()) {
                out().println("retesting " + finding.getKey());
                // The findings may be those of Java tests in different modules.
                StoredTests.prepare(Plans.file(finding.getKey()));
                Retest.Result result =
                        options.retest(finding.getValue(), results.folder(), cancellation, out());
                result.finding()
                        .ifPresent(found -> out().println("report: " + found.judged().report()));
                if (result.syscalls() > 0 && verbose.showsLists()) {
                    out().printf(Locale.ROOT, "system calls: %,d%n", result.syscalls());
                }
                out().println(Secrets.KNOWN.masked(result.sentence()));
                codes.add(result.exitCode());
                summary.append(
                        "- %s: %s\n"
                                .formatted(
                                        code(finding.getKey().toString()),
                                        code(result.sentence())));
            }
        }
        JobSummary.append(summary.toString());
        if (codes.size() > 1) {
            out().printf(
                            "%s findings: %s violated, %s undecided, %s not found again%n",
                            codes.size(),
                            Collections.frequency(codes, ExitCode.VIOLATED),
                            Collections.frequency(codes, ExitCode.UNDECIDED),
                            Collections.frequency(codes, ExitCode.VALID));
        }
        return ExitCode.worst(codes).number();
    }

    /// A sentence may quote a program, whose output is no Markdown.
    private static String code(String text) {
        return "`" + Printable.line(text).replace('`', '\'') + "`";
    }

    /// Reads all of them first, so that a mistake shows before the long part.
    private Map<Path, Regression> findings() {
        Map<Path, Regression> findings = new LinkedHashMap<>();
        for (Path path : paths) {
            List<Path> files = RunPath.isRun(path) ? List.of(path) : Plans.in(path);
            WrongArgument.when(files.isEmpty(), "%s has no .json file to retest", path);
            for (Path file : files) {
                Plans.loadPlugins(file, plugins);
                findings.put(
                        file,
                        Plans.finding(file, stored -> Objects.requireNonNullElse(system, stored)));
            }
        }
        return findings;
    }
}
