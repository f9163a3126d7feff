package dev.ordeal.cli;

import static java.util.Objects.requireNonNullElse;

import dev.ordeal.checker.history.Printable;
import dev.ordeal.cli.check.CheckCommand;
import dev.ordeal.cli.check.VerifyCommand;
import dev.ordeal.cli.doctor.CacheCommand;
import dev.ordeal.cli.doctor.DoctorCommand;
import dev.ordeal.cli.doctor.SystemsCommand;
import dev.ordeal.cli.init.ClassPathCommand;
import dev.ordeal.cli.init.CompletionCommand;
import dev.ordeal.cli.init.InitCommand;
import dev.ordeal.cli.init.SchemaCommand;
import dev.ordeal.cli.night.BisectCommand;
import dev.ordeal.cli.night.NightlyCommand;
import dev.ordeal.cli.results.ExportCommand;
import dev.ordeal.cli.results.ResultsCommand;
import dev.ordeal.cli.results.ServeCommand;
import dev.ordeal.cli.results.TimingCommand;
import dev.ordeal.cli.run.ExploreCommand;
import dev.ordeal.cli.run.KeepCommand;
import dev.ordeal.cli.run.MergeCommand;
import dev.ordeal.cli.run.ReplayCommand;
import dev.ordeal.cli.run.RetestCommand;
import dev.ordeal.cli.run.RunCommand;
import dev.ordeal.cli.run.ShrinkCommand;
import dev.ordeal.cli.run.TryCommand;
import dev.ordeal.cli.terminal.BinaryOutput;
import dev.ordeal.cli.terminal.CommandSource;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.EndsProcess;
import dev.ordeal.cli.terminal.KeepOption;
import dev.ordeal.cli.terminal.Output;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.Closest;
import dev.ordeal.nemesis.system.DescriptionFiles;
import dev.ordeal.nemesis.system.InvalidSystemException;
import dev.ordeal.results.publish.Publication;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Help;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

@Command(
        name = "ordeal",
        description =
                "A Jepsen-style chaos tester and linearizability checker with deterministic simulation. It injects faults into a database or an application, and checks what the clients saw.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        footer = {
            "",
            "To test the built-in Raft service in Docker:",
            "  ordeal run register --cluster docker --faults partition,kill,pause,clock",
            "",
            "To find the bug in an example:",
            "  ordeal init --example store",
            "  ordeal explore register --system store/ordeal.yaml"
        })
public final class Main implements BinaryOutput {
    private static final Class<?>[] COMMANDS = {
        InitCommand.class,
        TryCommand.class,
        RunCommand.class,
        ExploreCommand.class,
        MergeCommand.class,
        ReplayCommand.class,
        ShrinkCommand.class,
        KeepCommand.class,
        RetestCommand.class,
        CheckCommand.class,
        VerifyCommand.class,
        TimingCommand.class,
        ResultsCommand.class,
        ServeCommand.class,
        ExportCommand.class,
        NightlyCommand.class,
        BisectCommand.class,
        DoctorCommand.class,
        SystemsCommand.class,
        CacheCommand.class,
        SchemaCommand.class,
        CompletionCommand.class,
        ClassPathCommand.class
    };

    /// Our names for the options of a Jepsen test.
    private static final Map<String, String> JEPSEN_OPTIONS =
            Map.of(
                    "--nemesis",
                    "--faults",
                    "--nemesis-interval",
                    "--pace",
                    "--time-limit",
                    "--time",
                    "--concurrency",
                    "--clients",
                    "--test-count",
                    "--seeds");

    /// The commands whose runs must all get the same version of a description.
    private static final Set<String> OF_ONE_DESCRIPTION =
            Set.of("run", "explore", "shrink", "retest", "nightly");

    /// The commands that end with a verdict, also if Ordeal runs out of disk space or memory.
    private static final Set<String> WITH_VERDICT =
            Set.of("run", "replay", "explore", "retest", "nightly", "check", "sim");

    static {
        // Picocli sorts options, and numbers its completion script, in the user's language.
        Locale.setDefault(Locale.ENGLISH);
    }

    @Mixin PluginsOption plugins;

    /// They need to start quickly, and no other command.
    private static Optional<Object> alone(String name) {
        return switch (name) {
            case "check" -> Optional.of(CheckCommand.class);
            case "try" -> Optional.of(TryCommand.class);
            case "run" -> Optional.of(RunCommand.class);
            case "explore" -> Optional.of(ExploreCommand.class);
            case "keep" -> Optional.of(KeepCommand.class);
            case "retest" -> Optional.of(RetestCommand.class);
            case "verify" -> Optional.of(VerifyCommand.class);
            case "results" -> Optional.of(ResultsCommand.class);
            case "timing" -> Optional.of(TimingCommand.class);
            case "export" -> Optional.of(ExportCommand.class);
            case "systems" -> Optional.of(SystemsCommand.class);
            case "cache" -> Optional.of(CacheCommand.class);
            case "init" -> Optional.of(InitCommand.class);
            case "classpath" -> Optional.of(ClassPathCommand.class);
            default ->
                    CommandSource.sources().stream()
                            .filter(source -> source.startsAlone(name))
                            .findFirst()
                            .map(source -> source.commands().get(name))
                            .map(Supplier::get);
        };
    }

    public static void main(String[] arguments) {
        run(arguments, SignalMessage.register());
    }

    /// Runs a command, and ends the program.
    static void run(String[] arguments, SignalMessage signalled) {
        if (arguments.length > 0 && arguments[0].startsWith("--plugins")) {
            try {
                // They may bring the command.
                var _ = new CommandLine(new Main()).parseArgs(arguments);
            } catch (ParameterException wrong) {
                // Reported below, where all commands are known.
            }
        }
        Optional<Object> alone = alone(arguments.length == 0 ? "" : arguments[0]);
        if (alone.orElse(null) instanceof EndsProcess) {
            signalled.withdraw();
        }
        PrintWriter err = new Output(System.err);
        LostThreads lostThreads = new LostThreads();
        Thread.setDefaultUncaughtExceptionHandler(lostThreads);
        int exitCode =
                alone.map(it -> commandLine(List.of(it), List.of()))
                        .orElseGet(Main::commandLine)
                        .setOut(new Output(System.out))
                        .setErr(err)
                        .setExecutionStrategy(Main::executeInOwnProcess)
                        // Output shows control characters, those of colours too.
                        .setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF))
                        .execute(arguments);
        signalled.withdraw();
        System.exit(lostThreads.review(exitCode, err));
    }

    public static CommandLine commandLine() {
        List<Object> all = new ArrayList<>(List.of(COMMANDS));
        List<CommandSource> sources = CommandSource.sources();
        CommandSource.commandsOf(sources).values().forEach(command -> all.add(command.get()));
        all.add(HelpCommand.class);
        return commandLine(all, sources);
    }

    private static CommandLine commandLine(List<Object> commands, List<CommandSource> sources) {
        CommandLine ordeal = new CommandLine(new Main());
        commands.forEach(ordeal::addSubcommand);
        for (CommandSource source : sources) {
            source.subcommands()
                    .forEach((name, added) ->
                            added.forEach(
                                    Objects.requireNonNull(ordeal.getSubcommands().get(name), name)
                                            ::addSubcommand));
        }
        ordeal.getCommandSpec().version(Ordeal.version());
        HelpLayout.DEFAULT.applyTo(ordeal);
        if ("1".equals(System.getenv("ORDEAL_VERBOSE"))) {
            VerboseOption.showingLists(ordeal);
        }
        return ordeal.registerConverter(Duration.class, new Durations())
                .setUsageHelpWidth(110)
                .setExecutionStrategy(Main::execute)
                .setParameterExceptionHandler(Main::reportBadArguments)
                .setExecutionExceptionHandler(Main::reportFailure)
                .setExitCodeExceptionMapper(failure -> ExitCode.FAILED.number());
    }

    private static int executeInOwnProcess(ParseResult whole) {
        if (whole.hasSubcommand()
                && OF_ONE_DESCRIPTION.contains(whole.subcommand().commandSpec().name())) {
            DescriptionFiles.pin();
        }
        return execute(whole);
    }

    /// Runs the command. A group of commands, such as `client`, only prints its usage.
    private static int execute(ParseResult whole) {
        ParseResult last = whole;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        CommandLine command = last.commandSpec().commandLine();
        boolean isGroup = !command.getSubcommands().isEmpty();
        if (isGroup && !last.unmatched().isEmpty()) {
            // picocli ignores them if there is a --help.
            throw new UnmatchedArgumentException(command, last.unmatched());
        }
        if (isGroup && !last.isUsageHelpRequested() && !last.isVersionHelpRequested()) {
            command.usage(command.getErr());
            return ExitCode.BAD_ARGUMENTS.number();
        }
        Secrets.KNOWN.addCommand(whole.expandedArgs());
        // Some file systems round the time of a file down.
        Instant start = Instant.now().minusSeconds(2);
        try {
            return KeepOption.applyDuring(last, () -> new CommandLine.RunLast().execute(whole));
        } catch (Error e) {
            // picocli handles only exceptions, and Java would end with 1, which means violated.
            throw new ExecutionException(command, e.toString(), e);
        } finally {
            recordQuotedSecrets(command, start);
        }
    }

    /// Tells a later `results publish` which secrets the command has stored in its results directory. A failure must not replace the
    /// command's verdict.
    private static void recordQuotedSecrets(CommandLine command, Instant start) {
        OptionSpec option = command.getCommandSpec().findOption("--results");
        if (Secrets.KNOWN.isEmpty()
                || option == null
                || !(option.getValue() instanceof Path results)) {
            return;
        }
        try {
            new Publication(results).recordQuotedSecrets(start);
        } catch (IOException | RecordException | OutOfMemoryError e) {
            command.getErr()
                    .println(
                            "warning: publish these results only with the variables of this command, because their secrets could not be listed: "
                                    + Failure.inOneLine(e));
        }
    }

    private static int reportBadArguments(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        if (wrong.getCause() instanceof InvalidSystemException invalid) {
            return Ordeal.print(invalid, command.getErr());
        }
        List<String> typed = List.of(arguments);
        String unknown = unknown(wrong, typed).orElse("");
        String problem = unknown.isEmpty() ? oneLine(wrong, typed) : unknown(command, unknown);
        String name = command.getCommandSpec().qualifiedName();
        command.getErr().printf("ordeal: %s (see '%s --help')%n", problem, name);
        return ExitCode.BAD_ARGUMENTS.number();
    }

    private static Optional<String> unknown(ParameterException wrong, List<String> arguments) {
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        Stream<String> options = arguments.stream().filter(it -> it.startsWith("--"));
        return switch (wrong) {
            case UnmatchedArgumentException it -> it.getUnmatched().stream().findFirst();
            // A mistyped option is the more likely mistake than a missing parameter.
            case MissingParameterException missing ->
                    options.filter(it -> command.findOption(option(it)) == null).findFirst();
            default -> Optional.empty();
        };
    }

    private static String option(String argument) {
        return argument.split("=", 2)[0];
    }

    private static String unknown(CommandLine command, String argument) {
        if (argument.startsWith("-")) {
            List<String> options =
                    command.getCommandSpec().options().stream()
                            .filter(known -> !known.hidden())
                            .flatMap(known -> Stream.of(known.names()))
                            .toList();
            String typed = option(argument);
            return unknown(
                    "there is no option " + typed,
                    JEPSEN_OPTIONS.getOrDefault(typed, typed),
                    options);
        }
        String quoted = '"' + argument + '"';
        Set<String> commands = command.getSubcommands().keySet();
        String surplus = Printable.line(quoted + " is one argument too many");
        String missing = "there is no command " + quoted;
        return commands.isEmpty() ? surplus : unknown(missing, argument, commands);
    }

    private static String unknown(String problem, String typed, Collection<String> choices) {
        String guess = Closest.suggestion(typed, choices);
        return Printable.line(problem) + (guess.isEmpty() ? "" : "." + guess);
    }

    private static int reportFailure(Exception failure, CommandLine command, ParseResult parsed) {
        if (failure instanceof WrongArgument) {
            String[] typed = parsed.originalArgs().toArray(String[]::new);
            var wrong = new ParameterException(command, failure.getMessage(), failure.getCause());
            return reportBadArguments(wrong, typed);
        }
        if (Failure.unwrapped(failure) instanceof InvalidSystemException invalid) {
            return Ordeal.print(invalid, command.getErr());
        }
        if (WITH_VERDICT.contains(command.getCommandName())
                && EnvironmentFailures.isShortage(failure)) {
            JudgedRun.ofShortage(failure)
                    .print(command.getOut(), command.getParseResult().hasMatchedOption("--json"));
            return ExitCode.UNDECIDED.number();
        }
        command.getErr().println(Failure.inOneLineWithDetails(failure, parsed.originalArgs()));
        return ExitCode.FAILED.number();
    }

    /// What picocli says about values that it cannot convert, in words for users.
    private static final Map<String, String> WORDS =
            Map.of(
                    " is not an int$", " is not a whole number up to " + Integer.MAX_VALUE,
                    " is not a long$", " is not a whole number up to " + Long.MAX_VALUE,
                    " is not a double$", " is not a number",
                    "^Invalid value for positional .*: (?=\\d+ runs have )", "",
                    "^Value for option .*\\((.*)\\) should be in KEY=VALUE format but was (.*)$",
                            "'$2' is not $1");

    /// Line feeds of arguments are shown, those of the message itself become spaces.
    private static String oneLine(Exception wrong, List<String> arguments) {
        String message = requireNonNullElse(wrong.getMessage(), wrong.getClass().getSimpleName());
        for (String argument : arguments) {
            if (!argument.isBlank()) {
                message = message.replace(argument, Printable.line(argument));
            }
        }
        message = message.strip().replaceAll("\\s*\\R\\s*", " ");
        for (Map.Entry<String, String> words : WORDS.entrySet()) {
            message = message.replaceFirst(words.getKey(), words.getValue());
        }
        return message;
    }

    @Override
    public PrintStream binaryOutput() {
        return System.out;
    }
}
