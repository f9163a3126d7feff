package dev.ordeal.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import dev.ordeal.cli.terminal.CommandSource;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;

/// Arranges commands and long lists of options under headings. Picocli's argument groups would also change the parsing, and cannot span
/// mixins.
enum HelpLayout {
    /// Leaves out what is rarely needed, and what concerns only our own service and benchmarks.
    DEFAULT,
    COMPLETE;

    private record Group(String heading, List<String> names) {
        Group(String heading, String names) {
            this(heading, splitNames(names));
        }
    }

    private static final int MAX_OPTIONS_IN_SYNOPSIS = 7;
    private static final String OWN_SERVICE = "Options for Ordeal's own Raft service";

    private static final List<Group> COMMANDS =
            List.of(
                    new Group("Get started", "init try doctor systems cache"),
                    new Group("Find bugs", "run explore check nightly"),
                    new Group("Work on a bug", "replay shrink keep retest bisect"),
                    new Group("Inspect results", "results serve merge"));

    private static final List<Group> RUN_OPTIONS =
            List.of(
                    new Group(
                            "System",
                            "--system --cluster --hosts --nodes --version --mode --start-timeout --plugins -D"),
                    new Group(
                            "Search and seeds",
                            "--budget --tries --seed --seeds --keep-going --resume --search --known --around --shrink --shard --master"),
                    new Group("Faults", "--faults --upgrade-from --skip-unchanged --pace --disk"),
                    new Group(
                            "Load",
                            "--time --clients --rate --keys --fixed-keys --value-size --timeout"),
                    new Group(
                            "Checks and output",
                            "--claim --allow --ignore --stop-on-violation --json --verbose --results --keep --private --help"));

    private static final Group RARE_COMMANDS =
            new Group(
                    "Commands for other tools, proofs and plugins",
                    "timing export verify classpath");

    /// The options that few uses of any command need.
    private static final List<String> RARE_OPTIONS =
            splitNames("--plugins -D --shard --master --private --start-timeout --disk");

    /// The further rare options of each command whose help leaves some out.
    private static final Map<String, List<String>> RARE_OPTIONS_BY_COMMAND =
            Map.of(
                    "run",
                    splitNames(
                            "--mode --upgrade-from --skip-unchanged --pace --fixed-keys --value-size --timeout --claim --allow --stop-on-violation --keep"),
                    "explore",
                    splitNames(
                            "--mode --search --around --shrink --skip-unchanged --pace --time --clients --rate --keys --timeout --claim --allow --keep"),
                    "check",
                    splitNames(
                            "--linearizable-keys --sequential-keys --may-lose-commits --lock-expiry --nil --refusals --time-unit --sort --operations --fields --strict-types --answers --join --ignore --clock-skew --engine --graph --results"),
                    "replay",
                    splitNames("--hosts --claim --allow --keep"),
                    "retest",
                    splitNames("--hosts --claim --allow"),
                    "shrink",
                    splitNames("--hosts --claim --allow"));

    private static final List<String> OWN_SHRINK_OPTIONS =
            splitNames("--seed --workload --time --bug");

    private static List<String> splitNames(String names) {
        return List.of(names.split(" "));
    }

    void applyTo(CommandLine ordeal) {
        ordeal.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, this::commands);
        for (CommandLine command : ordeal.getSubcommands().values()) {
            var spec = command.getCommandSpec();
            if (spec.options().size() > MAX_OPTIONS_IN_SYNOPSIS) {
                spec.usageMessage().abbreviateSynopsis(true);
            }
            if (RARE_OPTIONS_BY_COMMAND.containsKey(spec.name())) {
                command.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, this::options);
            }
        }
    }

    private static List<String> ownRunOptions() {
        Stream<String> declared =
                Systems.named(RunSpec.DEFAULT_SYSTEM).stream()
                        .flatMap(system -> system.options().stream())
                        .map(option -> "--" + option.name());
        return Stream.concat(Stream.of("--bug", "--load"), declared).toList();
    }

    private String options(Help help) {
        String command = help.commandSpec().name();
        boolean plansRuns = command.equals("run") || command.equals("explore");
        Map<String, OptionSpec> options = new LinkedHashMap<>();
        help.commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .forEach(option ->
                        options.put(
                                option.longestName(),
                                this == DEFAULT && command.equals("run") ? brief(option) : option));
        Map<String, OptionSpec> ofOwnService =
                take(
                        options,
                        switch (command) {
                            case "run", "explore" -> ownRunOptions();
                            case "shrink" -> OWN_SHRINK_OPTIONS;
                            default -> List.of();
                        });
        if (this == DEFAULT) {
            RARE_OPTIONS.forEach(options::remove);
            RARE_OPTIONS_BY_COMMAND.getOrDefault(command, List.of()).forEach(options::remove);
        }
        Function<Map<String, OptionSpec>, String> table =
                rows -> help.optionListExcludingGroups(new ArrayList<>(rows.values()));
        String listed =
                plansRuns
                        ? sections(options, RUN_OPTIONS, "Other options", table)
                        : section("Options", options, table);
        return listed
                + (this == COMPLETE
                        ? section(OWN_SERVICE, ofOwnService, table)
                        : "%nMore options: ordeal help --all %s%n".formatted(command));
    }

    /// An option of `run` without the variants of faults, and without the clusters that few need.
    private static OptionSpec brief(OptionSpec option) {
        String[] lines = option.description();
        return switch (option.longestName()) {
            case "--faults" ->
                    option.toBuilder()
                            .description(
                                    lines[0],
                                    "The kinds: " + String.join(", ", Faults.kinds()) + ".",
                                    "Their variants: ordeal help --all run")
                            .build();
            case "--cluster" ->
                    option.toBuilder()
                            .description(
                                    Stream.of(
                                                    Stream.of(
                                                            "Where the nodes run. Default: what the system needs, usually process."),
                                                    Stream.of(lines)
                                                            .filter(line ->
                                                                    line.matches(
                                                                            "(process|docker|ssh|sim|simulation)[:,] .*")),
                                                    Stream.of(
                                                            "Further clusters: ordeal help --all run"))
                                            .flatMap(Function.identity())
                                            .toArray(String[]::new))
                            .build();
            default -> option;
        };
    }

    private String commands(Help help) {
        // Picocli's keys include aliases.
        Map<String, Help> commands = new LinkedHashMap<>();
        help.subcommands()
                .values()
                .forEach(command -> commands.put(command.commandSpec().name(), command));
        List<CommandSource> sources = CommandSource.sources();
        List<String> internal =
                sources.stream()
                        .filter(CommandSource::isInternal)
                        .flatMap(source -> source.commands().keySet().stream())
                        .toList();
        String last =
                internalSection(
                        "Commands for Ordeal's own Raft service and benchmarks",
                        take(commands, withRelatives(internal, sources)),
                        help::commandList);
        String rare =
                internalSection(
                        RARE_COMMANDS.heading,
                        take(commands, RARE_COMMANDS.names),
                        help::commandList);
        List<String> order = new ArrayList<>(commands.keySet());
        List<Group> groups =
                COMMANDS.stream()
                        .map(group -> new Group(group.heading, withRelatives(group.names, sources)))
                        .toList();
        return sections(
                        take(commands, withRelatives(order, sources)),
                        groups,
                        "Other commands",
                        help::commandList)
                + rare
                + last;
    }

    /// Puts the commands of other jars after the ones that they belong to.
    private static List<String> withRelatives(List<String> commands, List<CommandSource> sources) {
        List<String> names = new ArrayList<>(commands);
        for (CommandSource source : sources) {
            source.listedAfter()
                    .forEach((name, relative) -> {
                        if (names.contains(relative)) {
                            names.remove(name);
                            names.add(names.indexOf(relative) + 1, name);
                        }
                    });
        }
        return names;
    }

    private <T> String internalSection(
            String heading, Map<String, T> rows, Function<Map<String, T>, String> table) {
        return this == COMPLETE || rows.isEmpty()
                ? section(heading, rows, table)
                : "%n%s: ordeal help --all%n".formatted(heading);
    }

    /// @param otherHeading for the rows that are in no group, such as those of plugins
    private static <T> String sections(
            Map<String, T> rows,
            List<Group> groups,
            String otherHeading,
            Function<Map<String, T>, String> table) {
        StringBuilder text = new StringBuilder();
        groups.forEach(
                group -> text.append(section(group.heading, take(rows, group.names), table)));
        return text + section(otherHeading, rows, table);
    }

    private static <T> String section(
            String heading, Map<String, T> rows, Function<Map<String, T>, String> table) {
        return rows.isEmpty() ? "" : "%n%s:%n%s".formatted(heading, table.apply(rows));
    }

    /// Removes the rows with these names, and returns them in that order.
    private static <T> Map<String, T> take(Map<String, T> rows, Collection<String> names) {
        Map<String, T> taken = new LinkedHashMap<>();
        names.stream()
                .filter(rows::containsKey)
                .forEach(name -> taken.put(name, rows.remove(name)));
        return taken;
    }
}
