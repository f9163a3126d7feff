package dev.ordeal.cli.terminal;

import java.io.PrintWriter;
import java.io.Writer;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Chooses between the short output of a command and its full lists.
public final class VerboseOption {
    private static final String NAME = "--verbose";

    @Option(
            names = NAME,
            // Otherwise the option would invert a default of true.
            fallbackValue = "true",
            description =
                    "Print the full lists, such as the checks, faults and notes, and the whole report of a violation. ORDEAL_VERBOSE=1 turns on the lists.")
    private boolean verbose;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /// Makes the full lists the default of every command of this command line, as `ORDEAL_VERBOSE=1` asks.
    public static CommandLine showingLists(CommandLine ordeal) {
        return ordeal.setDefaultValueProvider(argument ->
                argument instanceof OptionSpec option && option.longestName().equals(NAME)
                        ? "true"
                        : null);
    }

    /// Whether the user has typed the option, which also asks for the whole report of a violation.
    public boolean isGiven() {
        return command.commandLine().getParseResult().hasMatchedOption(NAME);
    }

    /// Returns the writer for lines that only the full output has. For the short form, it discards them.
    public PrintWriter forDetails(PrintWriter out) {
        return showsLists() ? out : new PrintWriter(Writer.nullWriter());
    }

    /// Whether the command prints its full lists.
    public boolean showsLists() {
        return verbose;
    }
}
