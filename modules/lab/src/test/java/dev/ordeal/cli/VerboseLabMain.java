package dev.ordeal.cli;

import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;

/// Makes the command line of tests that read the full lists of a command.
public final class VerboseLabMain {
    private VerboseLabMain() {}

    /// Returns a command line that prints what it would with `ORDEAL_VERBOSE=1`, which a test cannot set in its own process.
    public static CommandLine commandLine() {
        CommandLine ordeal = Main.commandLine();
        IExecutionStrategy strategy = ordeal.getExecutionStrategy();
        return ordeal.setExecutionStrategy(parsed -> {
            parsed.asCommandLineList().stream()
                    .flatMap(command -> command.getCommandSpec().options().stream())
                    .filter(option -> option.longestName().equals("--verbose"))
                    .forEach(option -> option.setValue(true));
            return strategy.execute(parsed);
        });
    }
}
