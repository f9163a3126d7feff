package dev.ordeal.cli.check;

import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.VerdictJson.Recorded;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.Start;
import dev.ordeal.checker.history.ClientFiles;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.judge.Verification;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.StoredSecrets;
import java.io.UncheckedIOException;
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
        name = "verify",
        description = {
            "Verifies a recorded verdict against its history.",
            "For a valid history it replays the witness, an order of all operations, on the model. For a violation it tries all orders of the core, the few operations that prove it. All other checks are run again.",
            "The explanations in the report are not verified."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the verdict is confirmed",
            "1:the verdict is wrong",
            "254:bad arguments, or nothing to verify",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "Examples:",
            "  ordeal verify results/latest",
            "  ordeal check history.jsonl --model register --json > verdict.json",
            "  ordeal verify history.jsonl --model register --verdict verdict.json"
        })
public final class VerifyCommand extends OrdealCommand {
    @Parameters(
            paramLabel = "PATH",
            converter = RunPath.class,
            description = {
                "A run with its verdict.json: its directory or its name.",
                "Or a history file, with --verdict, --model and the other options that you gave to ordeal check."
            })
    private Path path;

    @Option(
            names = "--verdict",
            paramLabel = "FILE",
            description = "The output of ordeal check --json for this history.")
    private @Nullable Path verdict;

    @Mixin private PromiseOptions promise;
    @Mixin PluginsOption plugins;
    @Mixin private HistoryFiles files;

    @Override
    public Integer call() {
        files.validate();
        Optional<String> check = promise.check();
        boolean run = Files.isDirectory(path) && ClientFiles.in(path).isEmpty();
        String lacks =
                " is not a run directory: for a history, add --verdict FILE and --model MODEL";
        String surplus = "a run has its own verdict: leave out --verdict and --model";
        if (run == (verdict != null) || run == check.isPresent()) {
            throw new WrongArgument(run ? surplus : path + lacks);
        }
        RunRecord record;
        Path file;
        boolean isOldRun = false;
        try {
            if (verdict == null) {
                RunDirectory directory = RunDirectory.open(path);
                StoredSecrets.register(directory);
                file = directory.verdict();
                record = JudgedRun.record(directory);
                isOldRun = directory.predatesBounds();
            } else {
                file = verdict;
                String name = check.orElseThrow();
                Start start = Start.of(name, files.read(path, name));
                List<String> checks = promise.others().select(start.check(), start.history());
                record = new RunRecord(start.history(), List.of(), checks, Expectations.none());
            }
        } catch (RecordException | UncheckedIOException e) {
            throw new WrongArgument(Failure.inOneLine(e));
        } catch (HistoryFormatException e) {
            throw new WrongArgument("%s: %s", path, e.getMessage());
        }
        if (!Files.isRegularFile(file)) {
            throw new WrongArgument("there is no %s to verify: create it with ordeal check", file);
        }
        try {
            return verified(file, record, isOldRun);
        } catch (IllegalArgumentException e) {
            out().println("NOT CONFIRMED: " + Failure.oneLine(String.valueOf(e.getMessage())));
            return 1;
        }
    }

    /// @throws IllegalArgumentException if the verdict contradicts itself
    private int verified(Path file, RunRecord run, boolean isOldRun) {
        Recorded claimed = claimed(file);
        List<Verification> all =
                Verification.of(claimed.judgement(), run, Bounds.defaults(), isOldRun);
        String follows = claimed.judgement().verdict().label();
        if (!claimed.verdict().equals(follows)) {
            throw new IllegalArgumentException(
                    "the verdict is " + claimed.verdict() + ", but its findings are " + follows);
        }
        List<String> objections = new ArrayList<>();
        List<String> verdicts = new ArrayList<>();
        Table table = new Table("check", "recorded", "confirmed", "how");
        for (Verification it : all) {
            table.row(
                    it.check(), it.verdict(), it.objection().isPresent() ? "no" : "yes", it.how());
            verdicts.add(it.check() + " is " + it.verdict());
            String recorded = it.check() + ", recorded as " + it.verdict() + ": ";
            it.objection().ifPresent(why -> objections.add(recorded + Failure.oneLine(why)));
        }
        String every = verdicts.isEmpty() ? "nothing was checked" : String.join(", ", verdicts);
        boolean confirmed = objections.isEmpty();
        out().println(
                        confirmed
                                ? "CONFIRMED: " + every
                                : "NOT CONFIRMED: " + objections.getFirst());
        out().println();
        table.print(out(), false);
        return confirmed ? 0 : 1;
    }

    /// The verdict for this history; the file may contain verdicts for several.
    private Recorded claimed(Path file) {
        List<Recorded> all = VerdictJson.readAll(file);
        List<Recorded> here = new ArrayList<>(all);
        here.removeIf(one -> all.size() > 1 && !path.equals(Path.of(one.path())));
        if (here.size() != 1) {
            throw new IllegalArgumentException(
                    "%s has %s verdicts, of which %s are about %s"
                            .formatted(file, all.size(), here.size(), path));
        }
        return here.getFirst();
    }
}
