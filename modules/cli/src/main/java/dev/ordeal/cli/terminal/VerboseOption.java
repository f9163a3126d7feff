package dev.ordeal.cli.terminal;

import java.io.PrintWriter;
import java.io.Writer;
import picocli.CommandLine.Option;

/// Chooses between the short output of a command and its full lists.
public final class VerboseOption {
    @Option(
            names = "--verbose",
            description =
                    "Print the full lists, such as the checks, faults and notes, and the whole report of a violation. ORDEAL_VERBOSE=1 turns on the lists.")
    private boolean verbose;

    /// Whether the user has typed the option, which also asks for the whole report of a violation.
    public boolean isGiven() {
        return verbose;
    }

    /// Returns the writer for lines that only the full output has. For the short form, it discards them.
    public PrintWriter forDetails(PrintWriter out) {
        return showsLists(out) ? out : new PrintWriter(Writer.nullWriter());
    }

    /// Whether a command prints its full lists to this writer. Only the standard streams get the short form: a caller that
    /// captures the output in its own writer wants to read all of it.
    public boolean showsLists(PrintWriter out) {
        return verbose || "1".equals(System.getenv("ORDEAL_VERBOSE")) || !(out instanceof Output);
    }
}
