package dev.ordeal.cli.terminal;

import dev.ordeal.nemesis.cluster.KeptData;
import java.util.function.IntSupplier;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/// The option `--keep`. It applies to every record that its command makes, also to those of shrinking and of repetitions.
public final class KeepOption {
    private static final String NAME = "--keep";

    @Option(
            names = NAME,
            description =
                    "Keep all data of the nodes. By default a valid run keeps none, and others 20 MB for each node.")
    boolean keep;

    /// Runs a command, with [KeptData#KEEP_ALL] set meanwhile if it has this option.
    public static int applyDuring(ParseResult parsed, IntSupplier command) {
        if (!parsed.hasMatchedOption(NAME)) {
            return command.getAsInt();
        }
        System.setProperty(KeptData.KEEP_ALL, "true");
        try {
            return command.getAsInt();
        } finally {
            System.clearProperty(KeptData.KEEP_ALL);
        }
    }
}
