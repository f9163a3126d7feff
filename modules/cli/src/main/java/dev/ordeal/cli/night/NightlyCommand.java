package dev.ordeal.cli.night;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ordeal.checker.io.TextFiles;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.cli.check.Rejudging;
import dev.ordeal.cli.run.MergedShards;
import dev.ordeal.cli.terminal.HostsOption;
import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.cli.terminal.KeepOption;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.ShardOption;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.descriptions.fetch.Commands;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.results.night.Night;
import dev.ordeal.results.night.Progress;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.search.guided.Journal;
import dev.ordeal.workloads.campaign.ShardedCampaign;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

@Command(
        name = "nightly",
        description = {
            "Runs a suite of tests, and reports which violations are new since earlier nights.",
            "To resume an interrupted run, repeat the command. docs/nightly.md explains suite files."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no violation, or only those that the suite lists under known",
            "1:a violation that is not listed, or a stored run whose verdict changed",
            "2:no such violation, but too little was tested",
            "254:bad arguments, or an invalid suite",
            "255:the environment of a campaign is broken, or the tool itself failed"
        },
        footer = {
            "",
            "Examples:",
            "  ordeal nightly suite.yaml --budget 10m",
            "  ordeal nightly --rejudge"
        })
public final class NightlyCommand extends OrdealCommand implements MergedShards {

    @Parameters(
            paramLabel = "SUITE",
            arity = "0..1",
            description = "The YAML file that lists the campaigns.")
    private @Nullable Path file;

    @Option(
            names = "--rejudge",
            description =
                    "First check the stored runs again, and report those whose verdict has changed. SUITE is then optional.")
    private boolean rejudge;

    @Option(
            names = "--budget",
            paramLabel = "DURATION",
            description = "The total time for all campaigns. Default: the suite's budget.")
    private @Nullable Duration budget;

    @Option(
            names = "--revision",
            paramLabel = "NAME",
            description =
                    "The revision of the tested system. Default: the Git commit of the current directory.")
    private @Nullable String revision;

    @Option(
            names = "--date",
            paramLabel = "DATE",
            converter = Dates.class,
            description =
                    "The date of the nightly run, which determines the fresh seeds. Default: today.")
    private @Nullable LocalDate date;

    static final class Dates implements ITypeConverter<LocalDate> {
        @Override
        public LocalDate convert(String text) {
            try {
                // Seeds and folders begin with a year of four digits.
                if (text.length() == "2027-03-31".length()) {
                    return LocalDate.parse(text);
                }
            } catch (DateTimeParseException e) {
                // The message below covers it.
            }
            throw new TypeConversionException("'" + text + "' is not a date like 2027-03-31");
        }
    }

    @Mixin private VerboseOption verbose;
    @Mixin private ShardOption shard;
    @Mixin KeepOption keep;
    @Mixin private ResultsOption results;
    @Mixin HostsOption hosts;
    @Mixin PluginsOption plugins;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (file == null) {
            if (!rejudge) {
                throw new WrongArgument(
                        "name a suite, such as suites/nightly.yaml; docs/nightly.md explains the file");
            }
            return judgeAgain().exitCode().number();
        }
        TestCampaigns tests = new TestCampaigns(commandLine().getParent());
        Suite suite = suite(file, tests);
        Path folder = results.folder();
        Cancellation stop = new Cancellation();
        NightWrites writes = new NightWrites(suite.budget(), stop, out());
        try (FileChannel channel = writes.repeatUntilDone(() -> openLockFile(folder));
                FileLock lock = channel.tryLock()) {
            WrongArgument.when(
                    lock == null, "another nightly run is using the results directory %s", folder);
            Rejudging judged = rejudge ? judgeAgain() : Rejudging.NOTHING;
            if (judged.left() > 0) {
                return judged.exitCode().number();
            }
            String text = TextFiles.decode(DescriptionFiles.read(file));
            Preparations preparations =
                    new Preparations(
                            judged.differences().stream().map(Object::toString).toList(),
                            tests.notes());
            NightReport report = carryOut(suite, text, preparations, writes, stop);
            Night night = report.night();
            writeUnlessDiskIsFull(() -> writeShard(night, text));
            report.reportToGitHub(out());
            if (verbose.showsLists()) {
                report.print(out());
            } else {
                report.printBriefly(out());
            }
            if (night.hasEnded()) {
                writeUnlessDiskIsFull(() -> deleteOldResults(suite, night));
            }
            return night.exitCode();
        }
    }

    private static FileChannel openLockFile(Path folder) throws IOException {
        Path nights =
                Files.createDirectories(PrivateFolders.createResults(folder).resolve("nights"));
        return FileChannel.open(nights.resolve("lock"), CREATE, WRITE);
    }

    /// Runs a step after the verdict, which a full disk must not replace.
    private void writeUnlessDiskIsFull(Turn.BlockingStep step)
            throws IOException, InterruptedException {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            if (!EnvironmentFailures.isShortage(e)) {
                throw e;
            }
            err().println("warning: " + EnvironmentFailures.describeShortage(e));
        }
    }

    private void deleteOldResults(Suite suite, Night night) throws IOException {
        ResultsSite site = new ResultsSite(results.folder());
        site.delete(site.beyond(suite.keep()));
        if (suite.keep().perBug() > 0) {
            deleteJournalsOf(night);
        }
    }

    /// They grow with each try, and the next night goes on from the corpus.
    private void deleteJournalsOf(Night night) throws IOException {
        for (Night.Campaign campaign : night.campaigns()) {
            for (String search : campaign.tested().searches()) {
                Journal.deleteTries(results.folder().resolve("searches").resolve(search));
            }
        }
    }

    /// The name of the file has no date, so that it replaces that of the night before.
    private void writeShard(Night night, String suiteText) throws IOException {
        if (shard.isGiven()) {
            shard.write(
                    "nightly",
                    Map.of(
                            "suite",
                            suiteText.hashCode(),
                            "revision",
                            night.revision(),
                            "date",
                            Night.dateOf(night.night()).toString()),
                    NightShard.of(night, Night.folder(results.folder(), night.night())),
                    results.folder(),
                    "nightly-" + night.suite().replaceAll("[^\\w.-]", "_"),
                    out());
        }
    }

    @Override
    public ExitCode merge(
            ShardedCampaign campaign, Path records, boolean showsLists, PrintWriter out) {
        return NightShard.merge(campaign, records, showsLists, out);
    }

    private Rejudging judgeAgain() {
        Rejudging judged = Rejudging.of(results.folder(), err());
        judged.print(out(), results.folder());
        return judged;
    }

    private Suite suite(Path path, TestCampaigns tests) throws IOException {
        WrongArgument.when(!Files.isReadable(path), "there is no suite %s", path);
        Suite suite = tests.expand(WrongArgument.ifRefused(() -> Suite.read(path)));
        for (Campaign campaign : suite.campaigns()) {
            campaign.requireValid(commandLine().getParent(), results.folder());
        }
        return shard.of(budget == null ? suite : suite.within(budget), Suite::partOf);
    }

    private NightReport carryOut(
            Suite suite,
            String text,
            Preparations preparations,
            NightWrites writes,
            Cancellation stop)
            throws IOException, InterruptedException {
        Nights nights = new Nights(results.folder());
        LocalDate day = date == null ? LocalDate.now(ZoneId.systemDefault()) : date;
        String tested = revision == null ? commit() : revision;
        String input = text + suite.budget() + shard.of("", (none, part) -> " " + part);
        Progress stored =
                writes.addIncidentsTo(
                        writes.repeatUntilDone(
                                () -> nights.begin(suite.name(), input, tested, day)));
        Progress begun = new StoredCommands(suite.campaigns(), results.folder()).relocate(stored);
        String name = begun.night().night();
        long done = begun.done().values().stream().mapToLong(Long::longValue).sum();
        String goesOn = " was interrupted, and resumes after " + Plural.of(done, "run");
        NightRun run =
                new NightRun(
                        writes.shorten(suite),
                        results.folder(),
                        out(),
                        verbose.forDetails(out()),
                        begun,
                        shard.orWhole(),
                        progress -> nights.publishUnfinished(progress, suite, preparations));
        stop.onCancel(run::stop);
        try (Interrupt interrupt =
                Interrupt.stopping(
                        " the night; the same command resumes it", stop::cancel, err())) {
            out().println("night " + name + (begun.done().isEmpty() ? "" : goesOn));
            Progress progress = run.run();
            boolean hasEnded = !interrupt.happened();
            try {
                return writes.repeatUntilDone(() ->
                        hasEnded
                                ? nights.end(writes.addIncidentsTo(progress), suite, preparations)
                                : nights.publishUnfinished(progress, suite, preparations));
            } catch (IOException | RuntimeException e) {
                if (!EnvironmentFailures.isShortage(e)) {
                    throw e;
                }
                err().println(
                                "the night could not be stored: "
                                        + EnvironmentFailures.describeShortage(e));
                return nights.judge(
                        writes.addIncidentsTo(progress),
                        suite,
                        preparations,
                        /* hasEnded= */ false);
            }
        }
    }

    private static String commit() {
        List<String> command = List.of("git", "rev-parse", "--short=12", "HEAD");
        try {
            return Commands.run(command, Path.of("."));
        } catch (IOException e) {
            return "";
        }
    }
}
