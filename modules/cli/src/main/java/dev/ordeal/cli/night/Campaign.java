package dev.ordeal.cli.night;

import dev.ordeal.cli.run.ExploreCommand;
import dev.ordeal.cli.run.Plans;
import dev.ordeal.cli.run.RunCommand;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.CommandSource;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.ProjectTests;
import dev.ordeal.cli.terminal.StoredTests;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.search.regression.RegressionFile;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.control.RunException;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.JavaTest;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.PicocliException;

/// @param weight its part of the budget, relative to the other campaigns
/// @param subjects the workloads, or what the kind says
/// @param options of the command with the name of the kind; each combination of their values is tested
record Campaign(
        String name,
        Kind kind,
        int weight,
        long maxRuns,
        List<String> subjects,
        Map<String, List<String>> options) {
    Campaign {
        subjects = List.copyOf(subjects);
        options = Map.copyOf(options);
    }

    /// The options that a campaign of simulations may set. A night chooses the seeds itself.
    private static final Set<String> OF_SEEDS = Set.of("time", "bug", "against");

    enum Kind {
        SIM,
        RUN,
        EXPLORE,
        /// Classes or methods of Java tests. Before a night begins, [TestCampaigns] makes a campaign of runs or searches of each.
        TEST,
        /// Folders or files with plans whose runs must be valid.
        PLANS,
        /// The scoreboard of planted bugs, on a kind of cluster.
        SCOREBOARD,
        /// The board of real bugs: its rows, or `all`.
        BOARD;

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean drawsSeeds() {
            return switch (this) {
                case SIM, RUN, EXPLORE, TEST -> true;
                case PLANS, SCOREBOARD, BOARD -> false;
            };
        }

        /// Whether a suite may set this option of the command, named without dashes.
        boolean allowsOption(String option) {
            return switch (this) {
                case SIM -> OF_SEEDS.contains(option);
                case EXPLORE -> !ExploreCommand.OF_EXTENT.contains("--" + option);
                case RUN -> !RunCommand.OF_SEEDS.contains("--" + option);
                case TEST ->
                        !option.equals("system")
                                && (RUN.allowsOption(option) || EXPLORE.allowsOption(option));
                case SCOREBOARD, BOARD -> true;
                case PLANS -> false;
            };
        }

        /// The name of the command that carries it out.
        String command() {
            return CommandSource.sources().stream()
                    .flatMap(source -> Stream.ofNullable(source.campaigns().get(key())))
                    .findFirst()
                    .orElse(key());
        }
    }

    void requireValid(CommandLine ordeal, Path results) throws IOException {
        if (kind != Kind.PLANS) {
            requireOptions(ordeal.getSubcommands().get(kind.command()));
        }
        ProjectTests.unload();
        try {
            requireOneModule();
            switch (kind) {
                case SIM -> {
                    new Choices.PlantedBugs().require("bug", bug());
                    workloads().forEach(it -> draw(it, 1));
                }
                case RUN -> {
                    for (List<String> arguments : combinations()) {
                        RunCommand run = run(arguments);
                        RunSpec spec = run.spec();
                        LiveClusters.requireFaults(spec);
                        run.requireRoom(spec, results, /* forAnySeed= */ true);
                    }
                }
                case EXPLORE -> combinations().forEach(arguments -> explore(arguments).space(1));
                case TEST ->
                        throw new IllegalStateException("the tests of " + name + " are not listed");
                case PLANS -> requirePlans();
                case SCOREBOARD, BOARD -> {
                    var _ = search(Path.of(""), ordeal.getOut());
                }
            }
        } catch (PicocliException | IllegalArgumentException | RecordException | RunException e) {
            throw new WrongArgument("the campaign \"%s\": %s".formatted(name, e.getMessage()), e);
        }
    }

    private void requireOptions(@Nullable CommandLine command) {
        if (command == null && kind == Kind.BOARD) {
            throw new WrongArgument(
                    "the campaign \"%s\": the search for real bugs is only in a clone of Ordeal's repository",
                    name);
        }
        if (command == null) {
            throw new WrongArgument(
                    "the campaign \"%s\": this ordeal has no command %s", name, kind.command());
        }
        for (String option : options.keySet()) {
            if (command.getCommandSpec().findOption("--" + option) == null
                    || !kind.allowsOption(option)) {
                throw new WrongArgument(
                        "the campaign \"%s\" has the key %s, which is not an option of ordeal %s that a suite can set",
                        name, option, kind.command());
            }
        }
    }

    /// Refuses Java tests of several modules. The runs of a campaign overlap, and this JVM has the properties of only one module.
    private void requireOneModule() {
        List<String> systems = options.getOrDefault("system", List.of());
        if (systems.size() > 1 && !options.containsKey("plugins")) {
            Set<Path> modules = new HashSet<>();
            for (String system : systems.stream().filter(ProjectTests::needsBuild).toList()) {
                ProjectTests.load(system);
                modules.add(JavaTest.projectDirectory());
            }
            WrongArgument.when(
                    modules.size() > 1,
                    "its systems are tests of several modules: list them under the key test");
        }
    }

    private void requirePlans() {
        for (String subject : subjects) {
            List<Path> plans = Plans.in(Path.of(subject));
            String problem = "the directory %s has no plan (no .json file)";
            WrongArgument.when(plans.isEmpty(), problem, subject);
            for (Path plan : plans) {
                StoredTests.prepare(plan);
                RegressionFile.read(plan);
            }
        }
    }

    List<Path> plans() {
        return subjects.stream().flatMap(it -> Plans.in(Path.of(it)).stream()).toList();
    }

    BugSearch search(Path results, PrintWriter out) throws IOException {
        BugSearch.Command command = (BugSearch.Command) command();
        List<String> arguments = new ArrayList<>(List.of("--results", results.toString()));
        new TreeMap<>(options)
                .forEach((name, all) ->
                        arguments.addAll(List.of("--" + name, String.join(",", all))));
        arguments.addAll(command.choosing(subjects));
        parse(new CommandLine(command).setOut(out), arguments);
        return command.inParts();
    }

    /// The command and its arguments that search for one bug of this campaign.
    List<String> ofBug(String bug) {
        List<String> arguments = new ArrayList<>(List.of(kind.command()));
        arguments.addAll(((BugSearch.Command) command()).choosingOne(subjects, bug));
        return arguments;
    }

    /// The command of another jar that carries out this kind.
    private Object command() {
        return Objects.requireNonNull(
                        CommandSource.commandsOf(CommandSource.sources()).get(kind.command()))
                .get();
    }

    static RunCommand run(List<String> arguments) {
        RunCommand run = new RunCommand();
        parse(new CommandLine(run), arguments);
        return run;
    }

    static ExploreCommand explore(List<String> arguments) {
        ExploreCommand explore = new ExploreCommand();
        parse(new CommandLine(explore), arguments);
        return explore;
    }

    private static void parse(CommandLine command, List<String> arguments) {
        command.registerConverter(Duration.class, new Durations());
        command.parseArgs(arguments.toArray(String[]::new));
    }

    /// The duration of load and faults in a simulated run; null: drawn from the seed.
    private @Nullable Duration time() {
        String typed = option("time");
        return typed == null ? null : new Durations().convert(typed);
    }

    @Nullable String bug() {
        return option("bug");
    }

    List<Workload> workloads() {
        return subjects.stream().map(Choices::workload).toList();
    }

    Draw draw(Workload workload, long seed) {
        return Draw.of(workload, seed, time(), bug());
    }

    /// The arguments of its command for seeds of this campaign.
    List<String> ofSeeds(String workload, String seeds) {
        List<String> arguments = new ArrayList<>(List.of(workload, "--seeds", seeds));
        Stream.of("bug", "time")
                .filter(options::containsKey)
                .forEach(name -> {
                    arguments.addAll(List.of("--" + name, Objects.requireNonNull(option(name))));
                });
        return arguments;
    }

    /// How the work in some seeds differs from that of the revision that `against` names.
    List<String> differences(String workload, String seeds, String against)
            throws IOException, InterruptedException {
        ComparedWork command = (ComparedWork) command();
        List<String> arguments = ofSeeds(workload, seeds);
        arguments.addAll(List.of("--against", against));
        parse(new CommandLine(command), arguments);
        return command.differences();
    }

    @Nullable String option(String name) {
        return options.containsKey(name) ? options.get(name).getFirst() : null;
    }

    List<List<String>> combinations() {
        List<List<String>> all = subjects.stream().map(List::of).toList();
        for (Map.Entry<String, List<String>> option : new TreeMap<>(options).entrySet()) {
            List<List<String>> longer = new ArrayList<>();
            for (List<String> arguments : all) {
                for (String value : option.getValue()) {
                    Stream<String> added = Stream.of("--" + option.getKey(), value);
                    longer.add(Stream.concat(arguments.stream(), added).toList());
                }
            }
            all = longer;
        }
        return all;
    }
}
