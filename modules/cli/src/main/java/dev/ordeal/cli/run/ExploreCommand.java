package dev.ordeal.cli.run;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.Interrupt;
import dev.ordeal.cli.terminal.MasterOption;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.ShardOption;
import dev.ordeal.cli.terminal.SystemOptions;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.results.report.NextStep;
import dev.ordeal.results.site.SearchPage;
import dev.ordeal.search.guided.Exploration;
import dev.ordeal.search.guided.Journal;
import dev.ordeal.search.guided.SearchDirectory;
import dev.ordeal.search.guided.SearchShard;
import dev.ordeal.search.guided.SearchSummary;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.triage.KnownBugs;
import dev.ordeal.workloads.campaign.Shard;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.WrittenTest;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.NextSteps;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "explore",
        description = {
            "Searches for bugs in a deterministic simulation, then shrinks and explains them.",
            "It makes many short runs (tries) in simulation. It chooses their faults, load and settings itself, guided by what earlier tries covered."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:valid",
            "1:violated",
            "2:undecided",
            "254:bad arguments",
            "255:the tool itself failed"
        },
        footer = {
            "",
            "Example:",
            "  ordeal explore --budget 10m",
            "",
            "Ctrl-C or SIGTERM stops the search, and --resume continues it."
        })
public final class ExploreCommand extends OrdealCommand {
    /// The options that say how far a search gets and where. A night chooses these itself.
    public static final Set<String> OF_EXTENT =
            Set.of(
                    "--seed",
                    "--budget",
                    "--tries",
                    "--resume",
                    "--search",
                    "--keep-going",
                    "--known",
                    "--class-of-plan",
                    "--shard",
                    "--master",
                    "--skip-unchanged");

    @Parameters(
            paramLabel = "WORKLOAD",
            arity = "0..1",
            completionCandidates = Choices.Workloads.class,
            description =
                    "The workload, such as register or operations. ordeal run --help lists them. Default: operations, or else the first workload of the system.")
    private @Nullable String workload;

    @Option(
            names = "--budget",
            paramLabel = "DURATION",
            defaultValue = "10m",
            description = "How long to search, on all cores. Default: ${DEFAULT-VALUE}.")
    private Duration budget;

    @Option(
            names = "--shrink",
            paramLabel = "DURATION",
            description =
                    "Roughly how long to spend shrinking and explaining a violation, even if the budget has run out. With 0s, it is only reproduced. Default: a quarter of the budget, from 30s to 2m; for an application half, up to 10m.")
    private @Nullable Duration shrink;

    @Option(
            names = "--tries",
            paramLabel = "N",
            description = "Stop after this many tries, unless the budget runs out first.")
    private long mostTries = Long.MAX_VALUE;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "The same seed gives the same tries on any number of cores. Default: random.")
    private @Nullable Long seed;

    @Option(
            names = "--keep-going",
            description = "Continue after a violation, and report each distinct bug once.")
    private boolean keepGoing;

    @Option(
            names = "--resume",
            description =
                    "Continue the latest search with the same options and --seed. The programs under test must be unchanged.")
    private boolean resumes;

    @Option(
            names = "--search",
            paramLabel = "N",
            description =
                    "With --resume: continue the Nth search with these options and this seed, instead of the latest.")
    private @Nullable Integer searchNumber;

    @Option(
            names = "--known",
            paramLabel = "ID",
            split = ",",
            description =
                    "The ids of known bugs, as printed by explore or nightly. They are listed, but do not stop or fail the search.")
    private List<String> knownIds = List.of();

    /// For `real-bugs`, which has no time to shrink, and must tell a symptom with a power failure from the same without one.
    @Option(names = "--class-of-plan", hidden = true)
    private boolean takesClassOfPlan;

    @Mixin private SpaceOptions narrowing;
    @Mixin private SystemOptions systemOptions;
    @Mixin private ShardOption shard;
    @Mixin private MasterOption master;
    @Mixin private RecordOptions record;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    @Override
    public Integer call() throws InterruptedException {
        WrongArgument.when(
                !budget.isPositive() || mostTries < 1, "--budget and --tries must be above 0");
        WrongArgument.when(
                seed == null && (resumes || shard.isGiven()), "--resume and --shard need --seed");
        WrongArgument.when(searchNumber != null && !resumes, "--search is only for --resume");
        knownIds.forEach(id ->
                WrongArgument.when(
                        !id.matches("[0-9a-f]{10}"),
                        "--known: a bug id must be ten hexadecimal digits, not \"%s\"",
                        id));
        long chosen = seed == null ? new SecureRandom().nextInt(1_000_000_000) : seed;
        // Shards do not communicate: each has a seed of its own, and its part of the episodes.
        Space space =
                space(
                        shard.of(
                                chosen,
                                (first, part) -> first + (part.number() - 1) * 1_000_000_000L));
        Optional<Integer> elsewhere = master.answerElsewhere();
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        PrintWriter messages = record.messages();
        if (!narrowing.upgrade.prepare(space.base(), record, out())) {
            return ExitCode.VALID.number();
        }
        KnownBugs known = new KnownBugs(knownIds);
        String repeat =
                PluginsOption.formatCommand(typed(Set.of("--seed", "--resume", "--search")))
                        + " --seed "
                        + chosen;
        LinuxCluster.requireMachine();
        SearchDirectory directory =
                resumes ? findEarlierSearch(space) : createDirectory(space, record.results());
        NextStep resume =
                new NextStep(
                        "to resume",
                        "%s --search %s --seed %s --resume"
                                .formatted(
                                        PluginsOption.formatCommand(
                                                typed(
                                                        Set.of(
                                                                "--seed",
                                                                "--resume",
                                                                "--search",
                                                                "--tries"))),
                                        directory.number(),
                                        chosen));
        SearchSummary summary;
        SearchPrinter printer = new SearchPrinter(record, keepGoing);
        try (Journal journal = openJournal(space, directory.path());
                printer) {
            Exploration exploration =
                    new Exploration(space, journal, record.results(), known, printer);
            exploration.offer(List.of(NextSteps.repeatSearchWith(repeat), resume));
            if (takesClassOfPlan) {
                exploration.withoutShrinking();
            }
            messages.println(
                    PluginsOption.formatCommand(typed(Set.of("--seed"))) + " --seed " + chosen);
            messages.println("search report: " + SearchPage.file(directory.path()));
            record.announceSystem(space.base());
            record.announceDownload(Choices.system(space.base().system()));
            Interrupt handler = Interrupt.stopping(" the search", exploration::interrupt, messages);
            try (handler) {
                summary =
                        exploration.run(
                                master.campaign(), budget, shrinking(space, budget), mostTries);
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            if (!printer.hasFound() || !EnvironmentFailures.isShortage(e)) {
                throw e;
            }
            messages.println(
                    "VIOLATED: the search has found the bugs above, and then had to end: "
                            + EnvironmentFailures.describeShortage(e));
            return ExitCode.VIOLATED.number();
        }
        printer.printSummary(summary);
        known.notes().forEach(note -> messages.println("note: " + Printable.line(note)));
        if (!record.showsLists()) {
            messages.println("search report: " + SearchPage.file(directory.path()));
        }
        messages.println(resume.toLine());
        shard.write(
                "explore",
                Map.of("command", identity(), "seed", chosen),
                SearchShard.of(summary, directory.path()).toJson(),
                record.results(),
                "explore-" + title(space, chosen),
                messages);
        if (record.json()) {
            out().println(SearchText.json(summary));
        }
        messages.println(SearchText.verdict(summary));
        return summary.exitCode().number();
    }

    /// The time for each violation of a search with this budget. One try of an application can take minutes.
    public Duration shrinking(Space space, Duration ofSearch) {
        long seconds =
                Space.isApplication(space.base())
                        ? Math.clamp(ofSearch.toSeconds() / 2, 30, 600)
                        : Math.clamp(ofSearch.toSeconds() / 4, 30, 120);
        return Optional.ofNullable(shrink)
                .or(() -> WrittenTest.named(space.base().system()).flatMap(WrittenTest::shrinking))
                .orElse(Duration.ofSeconds(seconds));
    }

    /// Lets this thread read the plans of the system, if that is a Java test of the working directory's build.
    public void loadTest() {
        narrowing.loadTest();
    }

    /// Parses the arguments of `ordeal explore`, without running that command.
    public static ExploreCommand parse(String... arguments) {
        ExploreCommand explore = new ExploreCommand();
        new CommandLine(explore)
                .registerConverter(Duration.class, new Durations())
                .parseArgs(arguments);
        return explore;
    }

    /// What the options let a search draw.
    ///
    /// @throws WrongArgument if one is wrong
    public Space space(long chosenSeed) {
        return narrowing.space(workload, chosenSeed, systemOptions, record.rules);
    }

    /// Creates the directory of a new search with these options.
    public SearchDirectory createDirectory(Space space, Path results) {
        return SearchDirectory.create(results, title(space, space.base().seed()));
    }

    /// Finds the search that `--resume` continues.
    private SearchDirectory findEarlierSearch(Space space) {
        List<SearchDirectory> searches =
                SearchDirectory.listResumable(record.results(), title(space, space.base().seed()));
        WrongArgument.when(
                searches.isEmpty(),
                "%s has no search with these options and this seed: leave out --resume",
                record.results());
        return searches.reversed().stream()
                .filter(search -> searchNumber == null || search.number() == searchNumber)
                .findFirst()
                .orElseThrow(() ->
                        new WrongArgument(
                                "%s has no search %s with these options and this seed, only %s",
                                record.results(),
                                searchNumber,
                                searches.stream().map(SearchDirectory::number).toList()));
    }

    /// The file in which nights keep the corpus of searches with these options.
    public Path corpusFile(Space space, Shard part, Path results) {
        String suffix =
                part.equals(Shard.WHOLE) ? "" : "-%s-of-%s".formatted(part.number(), part.of());
        return results.resolve("corpus").resolve(title(space) + suffix + ".json.gz");
    }

    private Journal openJournal(Space space, Path directory) {
        return WrongArgument.ifRefused(() ->
                resumes
                        ? Journal.resume(directory, space.base(), record.messages()::println)
                        : Journal.begin(directory, space.base(), shard.orWhole(), null));
    }

    /// Adds the rules of these options to a stored plan, which may be too old to have any, and gives it the date of the description.
    public Scenario withRules(Scenario stored) {
        return record.rules.addTo(stored).withDescribedDate();
    }

    private String title(Space space, long ofSeed) {
        return title(space) + "-" + ofSeed;
    }

    /// The same for all seeds and shards of a search with these options.
    public String title(Space space) {
        String subject = space.base().with(List.of()).title().replace("-no-faults", "");
        return subject + "-" + HexFormat.of().toHexDigits(identity().hashCode());
    }

    /// The options that decide about the tries.
    private String identity() {
        Set<String> leftOut = new HashSet<>(OF_EXTENT);
        leftOut.addAll(List.of("--shrink", "--results", "--plugins", "--private", "--keep"));
        return String.join(" ", typed(leftOut));
    }

    private List<String> typed(Set<String> leftOut) {
        return TypedOptions.after(
                workload == null ? List.of("explore") : List.of("explore", workload),
                commandLine(),
                leftOut::contains);
    }
}
