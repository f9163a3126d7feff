package dev.ordeal.cli.results;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.files.TraceExport;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "export",
        description = {
            "Exports a run as a Perfetto trace, with every operation, fault and node role.",
            "Open it at https://ui.perfetto.dev, which reads the file on your machine, or in chrome://tracing.",
            "This is useful for long runs, where report.html shows only some of the operations."
        },
        footer = {"", "Example: ordeal export results/latest --as perfetto"})
public final class ExportCommand extends OrdealCommand {
    enum Format {
        perfetto
    }

    @Parameters(
            paramLabel = "RUN",
            converter = RunPath.class,
            description = "A run: its directory, such as results/latest, or its name.")
    private Path run;

    @Option(
            names = "--as",
            paramLabel = "FORMAT",
            description = "${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("UnusedVariable") // There is only one.
    private Format format = Format.perfetto;

    @Option(
            names = "--to",
            paramLabel = "FILE",
            description =
                    "The output file. It is compressed if its name ends with .gz. Default: trace.json.gz in the run directory.")
    private @Nullable Path to;

    @Override
    public Integer call() throws IOException {
        RunDirectory directory = RunDirectory.open(run);
        RunRecord record = JudgedRun.record(directory);
        Path file = directory.verdict();
        boolean isJudged = Files.exists(file);
        Judgement judgement = isJudged ? VerdictJson.read(file) : new Judgement(List.of());
        Path target = to == null ? directory.path().resolve("trace.json.gz") : to;
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(target));
                OutputStream trace =
                        target.toString().endsWith(".gz") ? new GZIPOutputStream(out) : out) {

            RunFacts facts = directory.facts();
            TraceExport.write(facts, record.history(), record.nodes(), judgement, trace);
        }
        out().printf(Locale.ROOT, "%s: %,d operations%n", target, record.history().size());
        return 0;
    }
}
