package dev.ordeal.lab.cli.swarm;

import dev.ordeal.cli.night.ComparedWork;
import dev.ordeal.cli.run.MergedShards;
import dev.ordeal.cli.run.Seeds;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.IgnoreOption;
import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.cli.terminal.MasterOption;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.ResultsOption;
import dev.ordeal.cli.terminal.ShardOption;
import dev.ordeal.cli.terminal.SystemLine;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.lab.swarm.SeedRange;
import dev.ordeal.lab.swarm.SeedResults;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.search.Search;
import dev.ordeal.workloads.campaign.ShardFile;
import dev.ordeal.workloads.campaign.ShardedCampaign;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "sim",
        description = {
            "Runs a workload on simulated clusters of our own service, in virtual time: one run for each seed.",
            "Each seed determines the cluster, the load, the faults, the network, the disks and the tuning. The same seed gives the same run, byte for byte."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the runs of all seeds are valid",
            "1:a run is violated",
            "2:none is violated, and one is undecided, the service was restless or differs from the other revision, or Ctrl-C ended it",
            "254:bad arguments",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "Runs that are violated, undecided or restless are recorded like those of ordeal run. Restless means that the service did much more work than our correct one, or that clients waited much longer."
        })
public final class SimCommand extends OrdealCommand implements ComparedWork, MergedShards {
    private static final long PROGRESS_NANOS = 5_000_000_000L;

    @Parameters(
            paramLabel = "WORKLOAD",
            description =
                    "One that our service offers, such as register, append or kv. ordeal run --help explains them.")
    private String workload;

    @Option(
            names = "--seeds",
            paramLabel = "N[..M]",
            defaultValue = "1..100",
            converter = Seeds.Reader.class,
            description = "One seed, or a range with both ends. Default: ${DEFAULT-VALUE}.")
    private Seeds seeds;

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            description =
                    "The duration of load and faults in each run. Default: chosen by the seed.")
    private @Nullable Duration time;

    @Option(
            names = "--bug",
            paramLabel = "ID",
            completionCandidates = Choices.PlantedBugs.class,
            description =
                    "Run our own service with this planted bug in every node; ordeal bugs lists the names.")
    private @Nullable String bug;

    @Option(
            names = "--keep-going",
            description = "Run all seeds. Without it, stop at the first violation.")
    private boolean keepGoing;

    @Mixin private VerboseOption verbose;
    @Mixin private IgnoreOption ignore;
    @Mixin private ShardOption shard;
    @Mixin private MasterOption master;
    @Mixin private ResultsOption results;

    @Option(
            names = "--against",
            paramLabel = "REVISION",
            description =
                    "Instead of checking the runs, compare them with those of another revision of this checkout, which is built first: elections, messages, memory and the like. This reveals small regressions that are otherwise lost in the variance between seeds.")
    private @Nullable String against;

    @Option(
            names = "--work",
            paramLabel = "FILE",
            description =
                    "Instead of checking the runs, write their events to this file, as --against needs them: a JSON list with an element for each seed.")
    private @Nullable Path work;

    @Override
    public Integer call() throws InterruptedException, IOException {
        Workload known = Choices.workload(workload);
        new Choices.PlantedBugs().require("bug", bug);
        Draw first = WrongArgument.ifRefused(() -> Draw.of(known, seeds.first(), time, bug));
        SeedRange all = range(ignore.checks(first.spec().checks()));
        Optional<Integer> elsewhere = master.answerElsewhere();
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        if (work != null) {
            OtherBuild.write(all, work);
            return 0;
        }
        return (against == null ? judge(all) : compare(against)).number();
    }

    private SeedRange range(List<String> ignored) {
        Long nanos = time == null ? null : time.toNanos();
        return new SeedRange(workload, seeds.first(), seeds.last(), nanos, bug, ignored, keepGoing);
    }

    private ExitCode judge(SeedRange all) throws InterruptedException {
        out().println(SystemLine.of(RunSpec.DEFAULT_SYSTEM));
        SeedReport report = new SeedReport(all, results.folder(), verbose.showsLists(), out());
        long began = System.nanoTime();
        AtomicLong reported = new AtomicLong(began);
        SeedRange ofShard = shard.of(all, SeedRange::of);
        String what = ": the verdict on the seeds up to now follows";
        Interrupt interrupt = Interrupt.stopping(what, out());
        Search.Listener<SeedResults> reportedNext =
                unit -> {
                    boolean more = report.add(unit);
                    long now = System.nanoTime();
                    if (now - reported.get() > PROGRESS_NANOS) {
                        reported.set(now);
                        report.printTotals(now - began, "a second");
                    }
                    return more && !interrupt.happened();
                };
        try (interrupt) {
            new Search(ClusterKind.SIM).on(master.campaign()).run(ofShard, ofShard, reportedNext);
        }
        report.printTotals(System.nanoTime() - began, "a second");
        report.printMissing();
        if (interrupt.happened()) {
            return report.printInterrupted();
        }
        String title = "sim-%s-%s-%s".formatted(workload, seeds.first(), seeds.last());
        shard.write("sim", all, report.total(), results.folder(), title, out());
        return report.printVerdict();
    }

    private ExitCode compare(String other) throws InterruptedException, IOException {
        List<String> differences;
        try {
            differences = differences();
        } catch (RecordException e) {
            throw new WrongArgument(e);
        }
        differences.forEach(what -> out().println("DIFFERENT: " + what));
        if (!differences.isEmpty()) {
            return ExitCode.UNDECIDED;
        }
        out().printf(
                        Locale.ROOT,
                        "nothing differs from %s beyond chance: %,d seeds%n",
                        other,
                        seeds.count());
        return ExitCode.VALID;
    }

    @Override
    public List<String> differences() throws InterruptedException, IOException {
        return OtherBuild.of(Objects.requireNonNull(against)).differences(range(List.of()));
    }

    @Override
    public ExitCode merge(
            ShardedCampaign campaign, Path records, boolean showsLists, PrintWriter out) {
        out.println(SystemLine.of(RunSpec.DEFAULT_SYSTEM));
        List<ShardFile> shards = campaign.shards();
        SeedRange all = shards.getFirst().work(SeedRange.class);
        SeedReport report = new SeedReport(all, records, showsLists, out);
        for (ShardFile each : shards) {
            if (!report.add(each.results(SeedResults.class))) {
                break;
            }
        }
        report.printTotals(report.total().workedNanos(), "a second on each core");
        return report.printVerdict();
    }
}
