package dev.ordeal.cli;

import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.Closest;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "help", description = "Shows the help of a command, or lists the commands.")
final class HelpCommand extends OrdealCommand {
    @Parameters(paramLabel = "COMMAND", description = "A command, such as run or results list.")
    private List<String> names = List.of();

    @Option(
            names = "--all",
            description =
                    "Include the rarely needed commands and options, and those for Ordeal's own Raft service and benchmarks.")
    private boolean showAll;

    @Override
    public Integer call() {
        CommandLine command = commandLine().getParent();
        (showAll ? HelpLayout.COMPLETE : HelpLayout.DEFAULT).applyTo(command);
        for (String name : names) {
            Map<String, CommandLine> subcommands = command.getSubcommands();
            if (subcommands.isEmpty()) {
                break;
            }
            command = subcommands.get(name);
            if (command == null) {
                throw new WrongArgument(
                        "there is no command \"%s\".%s",
                        name, Closest.suggestion(name, subcommands.keySet()));
            }
        }
        command.usage(out());
        return 0;
    }
}
